<script setup lang="ts">
import { computed, ref } from 'vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { postForm } from '../../common/client'
import { monthDay } from '../../common/format'
import { keepDialogInput } from '../../common/unsaved-input'
import {
  defendantDocumentUrl,
  defendantsPagePath,
  queueDefendantAction,
  isDefendantActionPending,
  type Defendant,
  type CaseDefendants,
} from './defendant-actions'
import PdfFilePicker from '../ui/PdfFilePicker.vue'
import { useFormSubmission } from '../ui/form-submission'

/**
 * The form with which the judge grants or refuses a defendant's request. A decision with an
 * attached PDF is sent at once and has no undo period.
 */
const props = defineProps<{
  courtCase: CaseDefendants
  defendant: Defendant
  paper: Defendant['papers'][number]
}>()
const reason = ref('')
const file = ref<File>()
keepDialogInput(`request ${props.defendant.place} ${props.paper.number}`, { reason, file })
const { isSending, refusal, attempt } = useFormSubmission()
const isBusy = computed(
  () =>
    isSending.value ||
    isDefendantActionPending(props.courtCase, props.defendant, {
      act: 'decide',
      paper: props.paper.number,
    }),
)
const decideDefendantRequest = (granted: boolean) => {
  const { courtCase, defendant, paper } = props
  const order = { act: 'decide', paper: paper.number, granted, text: reason.value } as const
  if (!file.value)
    return queueDefendantAction(
      courtCase,
      defendant,
      `${granted ? '准许' : '不准许'}“${paper.title}”`,
      order,
    )
  const form = new FormData()
  form.append('event', JSON.stringify(order))
  form.append('paper/1', file.value)
  void attempt(async () => {
    await postForm(`/api/with-files${defendantsPagePath(courtCase)}/${defendant.place}`, form)
    sendAttemptCount.value++
  })
}
</script>

<template>
  <div>
    <p>
      {{ defendant.label }} {{ monthDay(paper.came_on) }}
      <a
        :href="defendantDocumentUrl(courtCase, defendant, paper.number)"
        target="_blank"
        rel="noopener"
        >{{ paper.title }}</a
      >
      <template v-if="paper.ruling !== 'open'"
        >（{{ paper.ruling === 'granted' ? '现为准许' : '现为不准许' }}）</template
      >
    </p>
    <p class="soft">{{ paper.text }}</p>
    <div class="fields">
      <label class="wide"
        >理由（不准许的必填，被告可见）<input v-model.trim="reason" maxlength="500"
      /></label>
    </div>
    <PdfFilePicker v-model="file" document-name="文书" />
    <p class="note">文书选填。决定和文书随即告知该被告和原告。</p>
    <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
    <el-button :disabled="isBusy" @click="decideDefendantRequest(true)">准许</el-button>
    <el-button :disabled="isBusy || !reason" @click="decideDefendantRequest(false)"
      >不准许</el-button
    >
  </div>
</template>

<style scoped src="../ui/form-fields.css"></style>
<style scoped>
:deep(.file) {
  flex-wrap: wrap;
}
.note {
  margin-bottom: 8px;
}
</style>
