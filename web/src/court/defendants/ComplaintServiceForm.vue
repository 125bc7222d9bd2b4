<script setup lang="ts">
import { ref } from 'vue'
import DayField from '../../common/DayField.vue'
import { session } from '../../common/session'
import { keepDialogInput } from '../../common/unsaved-input'
import {
  queuePartyDomicileStep,
  queueDocketStep,
  type CaseKeyAndVersion,
} from '../cases/case-actions'
import PartyDomicileQuestion from '../cases/PartyDomicileQuestion.vue'
import ActionFormPanel from '../ui/ActionFormPanel.vue'
import {
  PUBLICATION_RULE,
  SERVICE_METHODS,
  serviceDayLabel,
  serviceMembers,
} from '../cases/service'

/** The form for entering the date on which the complaint was served on a defendant. */
const props = defineProps<{
  courtCase: CaseKeyAndVersion
  defendant: { place: number; name: string; label?: string; domicile_question?: string }
}>()
const emit = defineEmits<{ close: [] }>()
const on = ref('')
const way = ref('')
const domicile = ref('')
const subject = `${props.courtCase.organisation}/${props.courtCase.reference}`
keepDialogInput(`serve ${subject} ${props.defendant.place}`, { on, way, domicile })
const recordServiceOfComplaint = () => {
  const step = {
    code: 'served',
    party: props.defendant.place,
    ...serviceMembers(on.value, way.value),
  }
  const caseForDefendant = { ...props.courtCase, defendants: [props.defendant.name] }
  if (domicile.value)
    queuePartyDomicileStep(caseForDefendant, props.defendant.place, domicile.value)
  queueDocketStep(caseForDefendant, '登记送达', step)
  emit('close')
}
</script>

<template>
  <ActionFormPanel
    name="登记送达"
    :title="`登记起诉状送达${defendant.label ?? defendant.name}`"
    :says="`该被告的答辩期自送达次日起算。公告${PUBLICATION_RULE}`"
    @send="recordServiceOfComplaint"
  >
    <div class="fields">
      <label
        >送达方式<select v-model="way">
          <option value="" disabled>请选择</option>
          <option v-for="(word, method) in SERVICE_METHODS" :key="method" :value="method">
            {{ word }}
          </option>
        </select></label
      >
      <label>{{ serviceDayLabel(way) }}<DayField v-model="on" :latest="session?.today" /></label>
      <PartyDomicileQuestion
        v-if="defendant.domicile_question"
        v-model="domicile"
        :name="defendant.label ?? defendant.name"
        :why="defendant.domicile_question"
      />
    </div>
    <template #send>
      <el-button type="primary" native-type="submit" :disabled="!on || !way">登记送达</el-button>
      <el-button @click="$emit('close')">取消</el-button>
    </template>
  </ActionFormPanel>
</template>

<style scoped src="../ui/form-fields.css"></style>
