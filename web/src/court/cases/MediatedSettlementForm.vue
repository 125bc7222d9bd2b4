<script lang="ts">
/**
 * The settlement terms that the judge typed for each downloaded draft. They refill the form when
 * the judge returns to upload the sealed document. The terms may name people, so they are kept only
 * in memory.
 */
const termsOfDownloadedDrafts = new Map<string, Values>()
</script>

<script setup lang="ts">
import { computed, onMounted, ref, shallowRef, watch } from 'vue'
import type { components } from '../../api/court'
import type { Field, Values } from '../../bank/ui/types'
import { sendAttemptCount } from '../../common/pending-actions'
import { postForm, downloadResponseAsFile, getDataOrThrow } from '../../common/client'
import OperativePartForm from '../../common/paper-form/OperativePartForm.vue'
import type { CheckValues } from '../../common/paper-form/paper-check'
import StatusBadge from '../../common/StatusBadge.vue'
import { session } from '../../common/session'
import { keepDialogInput } from '../../common/unsaved-input'
import { casePagePath, type CourtCase } from './case-actions'
import { court } from '../client'
import PdfFilePicker from '../ui/PdfFilePicker.vue'

/**
 * The form for issuing a court-mediated settlement (出具调解书): the judge enters the terms,
 * downloads the draft, and uploads the sealed document.
 */
const props = defineProps<{ courtCase: CourtCase }>()
const emit = defineEmits<{ close: [] }>()
const url = computed(() => `${casePagePath(props.courtCase)}/mediation`)
const key = computed(() =>
  [session.value?.user, url.value, props.courtCase.settlement?.reference].join(),
)
const offered = ref<components['schemas']['MediationForm']>()
const form = shallowRef<components['schemas']['MediationForm']>()
const paper = ref<File>()
const paperReason = ref('')
keepDialogInput('mediation paper', { paper, paperReason })
const error = ref('')
const keysOf = (fields: Field[] = []) => fields.map((field) => field.key).join()

/**
 * Reloads the form and its warnings after the case changes. The user's input stays, unless the form
 * now has different fields.
 */
const loadSettlementForm = async () => {
  const path = { organisation: props.courtCase.organisation, reference: props.courtCase.reference }
  try {
    offered.value = await getDataOrThrow(
      court.GET('/api/cases/{organisation}/{reference}/mediation', { params: { path } }),
    )
    error.value = ''
  } catch (refused) {
    error.value = (refused as Error).message
    return
  }
  const { fields } = offered.value
  const typed = termsOfDownloadedDrafts.get(key.value)
  if (keysOf(fields) === keysOf(form.value?.fields)) return
  form.value = {
    ...offered.value,
    fields: fields.map((f) => ({ ...f, known: typed?.[f.key] ?? f.known })),
  }
}
watch(() => props.courtCase.version, loadSettlementForm)
onMounted(loadSettlementForm)

const downloadSettlementDraft = async (answers: Values) => {
  const name = `${props.courtCase.case_number ?? props.courtCase.reference}民事调解书草稿.docx`
  await downloadResponseAsFile(`/api${url.value}/draft`, answers, name)
  termsOfDownloadedDrafts.set(key.value, answers)
}
const postWithPaper = (route: string, event: object, file: File) => {
  const body = new FormData()
  body.append('event', JSON.stringify({ ...event, paper_reason: paperReason.value }))
  body.append('paper/1', file)
  return postForm(`/api/with-files${route}`, body)
}
const compareWithPaper = computed<CheckValues | undefined>(() => {
  const file = paper.value
  return (
    file &&
    ((answers) =>
      postWithPaper(`${url.value}/comparison`, answers, file) as ReturnType<CheckValues>)
  )
})
const issueMediatedSettlement = async (answers: Values) => {
  if (!paper.value) throw new Error('请先选择已盖章的调解书（PDF）。')
  const event = { ...answers, version: offered.value?.version }
  await postWithPaper(url.value, event, paper.value).finally(() => sendAttemptCount.value++)
  termsOfDownloadedDrafts.delete(key.value)
  scrollTo(0, 0)
}
</script>

<template>
  <section class="panel mediation no-print" aria-label="出具调解书">
    <h2>出具调解书</h2>
    <p v-if="error" class="refusal" role="alert">{{ error }}</p>
    <OperativePartForm
      v-if="form"
      :key="keysOf(form.fields)"
      :form="form"
      name="出具调解书"
      :send="issueMediatedSettlement"
      :check="compareWithPaper"
      @done="emit('close')"
      @close="emit('close')"
    >
      <p class="soft">
        请核对条款，选择各被告的责任和诉讼费的负担，再下载草稿。签发盖章后在此上传。
      </p>
      <template #end="{ attempt }">
        <p v-for="warning in offered?.warnings" :key="warning">
          <StatusBadge tone="warn" plain class="says">{{ warning }}</StatusBadge>
        </p>
        <p><el-button @click="attempt(downloadSettlementDraft)">下载调解书草稿</el-button></p>
        <PdfFilePicker
          v-model="paper"
          v-model:reason="paperReason"
          document-name="已盖章的调解书"
        />
        <p class="soft">出具后，调解书和条款即发送原告，被告在送达后可见。</p>
      </template>
    </OperativePartForm>
  </section>
</template>

<style scoped>
.mediation {
  display: grid;
  gap: 10px;
  padding: 14px 16px;
}
.says {
  white-space: normal;
}
.refusal {
  color: var(--bad);
}
</style>
