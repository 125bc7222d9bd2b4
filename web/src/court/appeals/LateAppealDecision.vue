<script setup lang="ts">
import { ref } from 'vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { postForm, postJson } from '../../common/client'
import { longDate } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import { keepDialogInput } from '../../common/unsaved-input'
import { mayActInCase, type CourtCase } from '../cases/case-actions'
import {
  defendantDocumentUrl,
  defendantsPagePath,
  defendantActionsUrl,
} from '../defendants/defendant-actions'
import PdfFilePicker from '../ui/PdfFilePicker.vue'
import { useFormSubmission } from '../ui/form-submission'

/** A defendant's late appeal, and the judge's decision on it. */
const props = defineProps<{
  courtCase: CourtCase
  late: NonNullable<CourtCase['appeals']>['late'][number]
}>()
const reason = ref('')
const file = ref<File>()
keepDialogInput(`late appeal ${props.late.place} ${props.late.paper} ${props.late.is_refused}`, {
  reason,
  file,
})
const { isSending, refusal, attempt } = useFormSubmission()
const decideLateAppeal = (granted: boolean) =>
  attempt(async () => {
    const { courtCase, late } = props
    const order = { act: 'admit', paper: late.paper, granted, text: reason.value }
    if (file.value) {
      const form = new FormData()
      form.append('event', JSON.stringify(order))
      form.append('paper/1', file.value)
      await postForm(`/api/with-files${defendantsPagePath(courtCase)}/${late.place}`, form)
    } else await postJson(defendantActionsUrl(courtCase, late), order)
    sendAttemptCount.value++
  })
</script>

<template>
  <div role="group" :aria-label="`${late.label}逾期上诉`">
    <p>
      <StatusBadge tone="warn">{{
        late.is_refused ? '逾期上诉，不准许' : '逾期上诉，待法官决定'
      }}</StatusBadge>
      {{ late.label }}的上诉期至{{ longDate(late.last_day) }}，{{ longDate(late.came_on) }}提交
      <a :href="defendantDocumentUrl(courtCase, late, late.paper)" target="_blank" rel="noopener"
        >上诉状</a
      >
    </p>
    <p v-if="late.reason" class="soft">理由：{{ late.reason }}</p>
    <details v-if="mayActInCase(courtCase, 'desk.rule')" class="no-print" :open="!late.is_refused">
      <summary>{{ late.is_refused ? '更正决定' : '作出决定' }}</summary>
      <div class="fields">
        <label class="wide"
          >理由（不准许的必填，被告可见）<input v-model.trim="reason" maxlength="500"
        /></label>
      </div>
      <PdfFilePicker v-model="file" document-name="文书" />
      <p class="note">
        文书选填。决定随即告知该被告和原告。准许的，上诉记入流程记录，已登记的生效同时撤销。
      </p>
      <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
      <el-button :disabled="isSending" @click="decideLateAppeal(true)">准许上诉</el-button>
      <el-button :disabled="isSending || !reason" @click="decideLateAppeal(false)"
        >不准许</el-button
      >
    </details>
  </div>
</template>

<style scoped src="../ui/form-fields.css"></style>
<style scoped>
:deep(.file) {
  flex-wrap: wrap;
}
summary,
.note {
  margin: 8px 0;
}
</style>
