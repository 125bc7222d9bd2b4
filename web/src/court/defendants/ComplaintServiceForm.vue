<script setup lang="ts">
import { ref } from 'vue'
import DayField from '../../common/DayField.vue'
import { session } from '../../common/session'
import {
  queuePartyDomicileStep,
  queueDocketStep,
  type CaseKeyAndVersion,
} from '../cases/case-actions'
import PartyDomicileQuestion from '../cases/PartyDomicileQuestion.vue'
import ActionFormPanel from '../ui/ActionFormPanel.vue'
import { SERVICE_METHODS } from '../cases/case-queries'

/** The form for entering the date on which the complaint was served on a defendant. */
const props = defineProps<{
  courtCase: CaseKeyAndVersion
  defendant: { place: number; name: string; label?: string; domicile_question?: string }
}>()
const emit = defineEmits<{ close: [] }>()
const on = ref('')
const text = ref('')
const domicile = ref('')
const recordServiceOfComplaint = () => {
  const step = { code: 'served', party: props.defendant.place, on: on.value, text: text.value }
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
    says="该被告的答辩期自送达次日起算。公告送达的，请在公告期满后登记。"
    @send="recordServiceOfComplaint"
  >
    <div class="fields">
      <label>送达日期<DayField v-model="on" :latest="session?.today" /></label>
      <label>送达方式（选填）<input v-model="text" list="ways" maxlength="100" /></label>
      <datalist id="ways">
        <option v-for="(word, way) in SERVICE_METHODS" :key="way" :value="`${word}送达`" />
      </datalist>
      <PartyDomicileQuestion
        v-if="defendant.domicile_question"
        v-model="domicile"
        :name="defendant.label ?? defendant.name"
        :why="defendant.domicile_question"
      />
    </div>
    <template #send>
      <el-button type="primary" native-type="submit" :disabled="!on">登记送达</el-button>
      <el-button @click="$emit('close')">取消</el-button>
    </template>
  </ActionFormPanel>
</template>

<style scoped src="../ui/form-fields.css"></style>
