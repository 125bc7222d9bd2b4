<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import DayField from '../../common/DayField.vue'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { session } from '../../common/session'
import { keepDialogInput } from '../../common/unsaved-input'
import { sendDocketStepWithFile } from '../cases/case-actions'
import PdfFilePicker from '../ui/PdfFilePicker.vue'
import ActionFormPanel from '../ui/ActionFormPanel.vue'
import type { CourtRuling, CaseRulingsData } from '../cases/case-queries'

/** The form for entering a jurisdiction ruling of this or the higher court, with its PDF. */
const props = defineProps<{
  courtCase: CaseRulingsData
  title: string
  isFinal?: boolean
  known: Partial<Pick<CourtRuling, 'party' | 'on' | 'result' | 'court'>>
}>()
const emit = defineEmits<{ close: [] }>()
const today = session.value?.today ?? ''
const input = reactive({
  on: props.known.on ?? today,
  result: props.known.result ?? '',
  court: props.known.court ?? '',
  paper_reason: '',
})
const paper = ref<File>()
keepDialogInput(`jurisdiction ${props.title} ${props.known.party}`, { input, paper })
const isSending = ref(false)
const isTransfer = computed(() => input.result === 'transferred')
const isComplete = computed(
  () => !!input.on && !!input.result && !!paper.value && (!isTransfer.value || !!input.court),
)
const submitJurisdictionRuling = async () => {
  if (!isComplete.value || isSending.value) return
  const step = {
    ...input,
    code: props.isFinal ? 'jurisdiction_final' : 'jurisdiction_decided',
    party: props.known.party ?? '',
    court: isTransfer.value ? input.court : '',
  }
  isSending.value = true
  if (await sendDocketStepWithFile(props.courtCase, '登记管辖裁定', step, paper.value!))
    emit('close')
  isSending.value = false
}
useKeyboardShortcuts({ Escape: () => emit('close') })
</script>

<template>
  <ActionFormPanel
    name="登记管辖裁定"
    :title="title"
    says="登记后原告即可查看；被告在登记送达后方可查看。登记有误的，可在流程记录中撤销。"
    @send="submitJurisdictionRuling"
  >
    <div class="fields">
      <fieldset class="choices wide" aria-label="裁定结果">
        <label><input v-model="input.result" type="radio" value="rejected" /> 驳回异议</label>
        <label
          ><input v-model="input.result" type="radio" value="transferred" /> 移送其他法院</label
        >
      </fieldset>
      <label>裁定日期<DayField v-model="input.on" :latest="today" /></label>
      <label v-if="isTransfer"
        >受移送法院（全称）<input v-model.trim="input.court" list="courts" maxlength="60"
      /></label>
      <datalist id="courts">
        <option v-for="name in courtCase.courts" :key="name" :value="name" />
      </datalist>
    </div>
    <p v-if="isTransfer" class="soft">已排定的开庭随即失效。裁定生效后，由立案人员移送案件。</p>
    <PdfFilePicker v-model="paper" v-model:reason="input.paper_reason" document-name="裁定书" />
    <template #send>
      <el-button type="primary" native-type="submit" :disabled="!isComplete" :loading="isSending"
        >登记并发出裁定书</el-button
      >
      <el-button @click="$emit('close')">取消</el-button>
    </template>
  </ActionFormPanel>
</template>

<style scoped src="../ui/form-fields.css"></style>
