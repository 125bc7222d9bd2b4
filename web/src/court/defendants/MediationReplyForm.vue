<script setup lang="ts">
import { ref, watch } from 'vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { postForm } from '../../common/client'
import DayField from '../../common/DayField.vue'
import { session } from '../../common/session'
import { keepDialogInput } from '../../common/unsaved-input'
import type { CourtCase } from '../cases/case-actions'
import { defendantsPagePath } from './defendant-actions'
import PdfFilePicker from '../ui/PdfFilePicker.vue'
import { useFormSubmission } from '../ui/form-submission'
import ActionFormPanel from '../ui/ActionFormPanel.vue'

/**
 * The clerk's form for a defendant's reply to a mediation request (调解书), taken from a written
 * reply or from the transcript.
 */
const props = defineProps<{
  courtCase: CourtCase
  defendant: { place: number; label: string }
  request: string
}>()
const emit = defineEmits<{ close: [] }>()
const on = ref('')
const agrees = ref<boolean>()
const isInCourt = ref(false)
const text = ref('')
const scan = ref<File>()
keepDialogInput(`reply ${props.defendant.place}`, { on, agrees, isInCourt, text, scan })
const { isSending, refusal, attempt } = useFormSubmission()
watch(scan, () => (refusal.value = ''))
const submitMediationReply = () =>
  attempt(async () => {
    if (!scan.value) return
    const event = {
      act: 'settlement_reply',
      request: props.request,
      on: on.value,
      agrees: agrees.value,
      is_in_court: isInCourt.value,
      text: agrees.value ? undefined : text.value,
    }
    const form = new FormData()
    form.append('event', JSON.stringify(event))
    form.append('paper/1', scan.value)
    await postForm(
      `/api/with-files${defendantsPagePath(props.courtCase)}/${props.defendant.place}`,
      form,
    )
    sendAttemptCount.value++
    emit('close')
  })
</script>

<template>
  <ActionFormPanel
    name="登记意见"
    :title="`登记${defendant.label}对调解方案的意见`"
    says="登记后即出具回执，并连同扫描件发送原告。附条件的同意按不同意登记；代理人须有特别授权。多次表态的，以日期最晚的为准，同一日以最后登记的为准。"
    @send="submitMediationReply"
  >
    <div class="fields">
      <label>收到或表态日期<DayField v-model="on" :latest="session?.today" /></label>
      <div class="choices wide" role="group" aria-label="方式">
        方式<label><input v-model="isInCourt" type="radio" :value="false" /> 书面</label
        ><label><input v-model="isInCourt" type="radio" :value="true" /> 当庭</label>
      </div>
      <div class="choices wide" role="group" aria-label="意见">
        意见<label><input v-model="agrees" type="radio" :value="true" /> 同意</label
        ><label><input v-model="agrees" type="radio" :value="false" /> 不同意</label>
      </div>
      <label v-if="agrees === false" class="wide"
        >理由（选填）<textarea v-model="text" rows="2" maxlength="2000" />
      </label>
    </div>
    <PdfFilePicker v-model="scan" :document-name="isInCourt ? '笔录' : '扫描件'" takes-pictures />
    <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
    <template #send>
      <el-button
        type="primary"
        native-type="submit"
        :disabled="!on || agrees === undefined || !scan"
        :loading="isSending"
        >登记并出具回执</el-button
      >
      <el-button @click="$emit('close')">取消</el-button>
    </template>
  </ActionFormPanel>
</template>

<style scoped src="../ui/form-fields.css"></style>
