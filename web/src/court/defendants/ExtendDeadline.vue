<script setup lang="ts">
import { ref } from 'vue'
import DayField from '../../common/DayField.vue'
import { keepDialogInput } from '../../common/unsaved-input'
import { queueDefendantAction, type Defendant, type CaseDefendants } from './defendant-actions'
import ActionFormPanel from '../ui/ActionFormPanel.vue'

const props = defineProps<{ courtCase: CaseDefendants; defendant: Defendant }>()
const emit = defineEmits<{ close: [] }>()
const what = ref('')
const until = ref('')
keepDialogInput(`extend ${props.defendant.place}`, { what, until })
const submitDeadlineExtension = () => {
  queueDefendantAction(props.courtCase, props.defendant, '延长期限', {
    act: 'extend',
    what: what.value,
    until: until.value,
  })
  emit('close')
}
</script>

<template>
  <ActionFormPanel
    name="延长期限"
    :title="`延长${defendant.label}的期限`"
    says="新的届满日仅适用于该被告，不能早于原届满日。"
    @send="submitDeadlineExtension"
  >
    <div class="fields">
      <label
        >期限类型<select v-model="what">
          <option value="answer">答辩期</option>
          <option value="proof">举证期限</option>
        </select></label
      >
      <label>届满日<DayField v-model="until" /></label>
    </div>
    <template #send>
      <el-button type="primary" native-type="submit" :disabled="!what || !until"
        >延长期限</el-button
      >
      <el-button @click="$emit('close')">取消</el-button>
    </template>
  </ActionFormPanel>
</template>

<style scoped src="../ui/form-fields.css"></style>
