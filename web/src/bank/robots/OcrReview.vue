<script setup lang="ts">
import { computed, nextTick, onUnmounted, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import { hasPendingAction, sendAttemptCount } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { keepInput } from '../../common/unsaved-input'
import { bank } from '../api-client'
import DocumentKindSelector from './DocumentKindSelector.vue'
import ScannedPageViewer from './ScannedPageViewer.vue'
import { queueScanDecision, fetchNextScanReviewPath, scanReviewPath } from './scan-decisions'
import { SCAN_BADGES, type ApiSchemas } from './labels'

/**
 * This page shows a scanned document next to its OCR results, for the user to confirm or correct.
 * Enter moves to the next doubtful field. After the last one, Enter confirms the document unless a
 * value fails validation, and opens the next document. Correcting a recorded document needs a
 * reason.
 */
const route = useRoute()
const router = useRouter()
const id = computed(() => Number(route.params.id))
const {
  data: paper,
  error,
  reload,
  startPolling,
} = useLoad(() =>
  getDataOrThrow(bank.GET('/api/recognitions/{id}', { params: { path: { id: id.value } } })),
)
watch([id, sendAttemptCount], reload)
startPolling(2, () => paper.value?.state === 'waiting')

const isOpen = computed(() => paper.value?.state === 'open')
const isCorrecting = ref(false)
const isDecided = computed(() => !!paper.value && hasPendingAction(scanReviewPath(paper.value)))
const canType = computed(() => (isOpen.value || isCorrecting.value) && !isDecided.value)
const reason = ref('')
const pages = computed(() =>
  isOpen.value ? (paper.value?.pages ?? []) : (paper.value?.recorded_pages ?? []),
)
const texts = ref<Record<string, string>>({})
const inputName = ref('')
keepInput(inputName, { texts, reason, isCorrecting }, 'scans')
const at = ref(0)
const inputs = ref<HTMLTextAreaElement[]>([])
const fields = computed(() => paper.value?.fields ?? [])
const isFirstFieldOfNextDocument = (fieldIndex: number) =>
  fieldIndex > 0 && fields.value[fieldIndex]?.place !== fields.value[fieldIndex - 1]?.place
/** The indexes of the fields that the user has visited. */
const visited = ref(new Set<number>())
const unseen = computed(() =>
  fields.value.flatMap((field, i) => (field.check && !visited.value.has(i) ? [i] : [])),
)
const markFieldVisited = (fieldIndex: number) => {
  at.value = fieldIndex
  visited.value.add(fieldIndex)
}
const focusField = async (fieldIndex: number) => {
  markFieldVisited(fieldIndex)
  await nextTick()
  inputs.value[fieldIndex]?.focus()
}
/**
 * Input is ignored for this long after a new document appears, because such an early Enter or click
 * was meant for the previous document.
 */
const INPUT_GUARD_MS = 700
const isNew = ref(true)
let inputGuardTimer = 0
onUnmounted(() => clearTimeout(inputGuardTimer))
const failed = ref('')
/** The server's validation errors for the current texts. */
const validationErrors = ref<ApiSchemas['RecognitionFault'][]>([])
const doubt = ref('')
const scanVersionKey = (scan?: ApiSchemas['RecognitionDetail']) =>
  scan && [scan.id, scan.kind, scan.state, scan.record].join()
watch(paper, (now, before) => {
  if (!now || scanVersionKey(now) === scanVersionKey(before)) return
  isNew.value = true
  clearTimeout(inputGuardTimer)
  inputGuardTimer = window.setTimeout(() => (isNew.value = false), INPUT_GUARD_MS)
  inputName.value = reason.value = ''
  texts.value = Object.fromEntries(now.fields.map((f) => [f.name, f.text]))
  isCorrecting.value = false
  inputName.value = scanVersionKey(now)!
  const isAsRead = isOpen.value && !now.fields.some(isFieldEdited)
  validationErrors.value = isAsRead ? (now.faults ?? []) : []
  failed.value = doubt.value = ''
  visited.value = new Set()
  if (isOpen.value) void focusField(unseen.value[0] ?? 0)
})
const fieldValidationError = (field: ApiSchemas['RecognitionField']) =>
  validationErrors.value.find((fault) => fault.name === field.name)?.why
const fieldErrorOrWarning = (field: ApiSchemas['RecognitionField']) =>
  fieldValidationError(field) ?? (isOpen.value && !isFieldEdited(field) ? field.check : '')
const isFieldEdited = (field: ApiSchemas['RecognitionField']) =>
  (texts.value[field.name] ?? '').trim() !== field.text
const isContested = computed(() => validationErrors.value.length > 0 || !!doubt.value)
/**
 * Clears the validation errors on each edit. The user can thus confirm a value despite an error
 * only if the server found that error in the current text.
 */
const clearValidationErrors = () => {
  validationErrors.value = []
  failed.value = doubt.value = ''
}

const isSending = ref(false)
/**
 * Whether the scan cannot be confirmed now, for example while a request is running or while the
 * next scan is still loading.
 */
const isBusy = computed(
  () => isSending.value || isNew.value || !canType.value || paper.value?.id !== id.value,
)
const queueDecisionAndOpenNextScan = async (
  actionLabel: string,
  verb: 'confirm' | 'drop',
  body: object,
) => {
  const decided = paper.value!
  queueScanDecision(decided, actionLabel, verb, body)
  if (isCorrecting.value) return
  const next = await fetchNextScanReviewPath()
  if (route.path === scanReviewPath(decided) && isDecided.value) await router.push(next)
}
const buildEditedFieldsBody = () => ({
  fields: Object.fromEntries(
    fields.value.filter(isFieldEdited).map((f) => [f.name, texts.value[f.name]!.trim()]),
  ),
  ...(isCorrecting.value ? { record: paper.value!.record } : {}),
})
const validateCorrectionInput = () => {
  if (!isCorrecting.value) return ''
  if (!fields.value.some(isFieldEdited)) return '尚未修改：请先更正识别有误的项目'
  return reason.value.trim() ? '' : '请填写更正原因'
}
const confirmOrCorrectScan = (extraBody: object) =>
  isCorrecting.value
    ? queueDecisionAndOpenNextScan('更正', 'confirm', {
        ...buildEditedFieldsBody(),
        ...extraBody,
        reason: reason.value.trim(),
      })
    : queueDecisionAndOpenNextScan('存证', 'confirm', { ...buildEditedFieldsBody(), ...extraBody })
const validateAndConfirmScan = async () => {
  if (isBusy.value || (failed.value = validateCorrectionInput())) return
  isSending.value = true
  try {
    const body = { id: id.value, ...buildEditedFieldsBody() }
    const found = await getDataOrThrow(bank.POST('/api/recognitions/check', { body }))
    if (JSON.stringify(body) !== JSON.stringify({ id: id.value, ...buildEditedFieldsBody() }))
      return
    validationErrors.value = found.faults
    doubt.value = found.doubt
    if (!isContested.value) return await confirmOrCorrectScan({})
    failed.value = found.faults.length
      ? `${found.faults.map((f) => f.name).join('、')}未通过校验，尚未存证。请对照图片逐位核对。`
      : `尚未存证。${found.doubt}。`
    if (found.faults.length) await focusField(fields.value.findIndex(fieldValidationError))
  } catch (refused) {
    failed.value = (refused as Error).message
  } finally {
    isSending.value = false
  }
}
const confirmDespiteErrors = () => {
  if (isBusy.value || (failed.value = validateCorrectionInput())) return
  void confirmOrCorrectScan({ as_is: validationErrors.value.map((fault) => fault.name) })
}
const focusNextDoubtfulFieldOrConfirm = () => {
  if (isBusy.value) return
  const next = unseen.value.find((i) => i > at.value) ?? unseen.value[0]
  if (next === undefined) void validateAndConfirmScan()
  else void focusField(next)
}
const discardScan = () =>
  isBusy.value || queueDecisionAndOpenNextScan('不予采用', 'drop', { reason: '立案无需该材料' })
const startCorrection = () => {
  isCorrecting.value = true
  void focusField(
    Math.max(
      0,
      fields.value.findIndex((f) => paper.value?.as_is?.includes(f.name)),
    ),
  )
}
const cancelCorrection = () => {
  isCorrecting.value = false
  texts.value = Object.fromEntries(fields.value.map((field) => [field.name, field.text]))
  clearValidationErrors()
}
/** Runs OCR again with another document kind. The page stays on this document. */
const rerunOcrAsKind = async (documentKind: string) => {
  if (isBusy.value) return
  isSending.value = true
  failed.value = ''
  const body = { id: id.value, kind: documentKind as 'id_front' }
  await getDataOrThrow(bank.POST('/api/recognitions/confirm', { body })).catch(
    (refused: Error) => (failed.value = refused.message),
  )
  await reload()
  isSending.value = false
}
const heading = computed(() => {
  const { label, state, fields } = paper.value!
  if (state === 'waiting') return fields.length ? '正在重新识别' : '正在识别'
  if (isDecided.value) return `${label}：已确认，即将发出`
  if (isCorrecting.value) return `${label}：更正`
  if (state !== 'open') return `${label}：${SCAN_BADGES[state].word}`
  const doubts = fields.filter((field) => field.check).length
  return `${label}：${doubts ? `${doubts} 项需对照图片核对` : '请确认'}`
})
</script>

<template>
  <EmptyState v-if="error" class="panel" kind="error" title="材料加载失败" :says="error">
    <el-button size="small" @click="reload">重试</el-button>
  </EmptyState>
  <section v-if="!paper && !error" class="panel"><EmptyState kind="loading" /></section>
  <template v-if="paper">
    <p class="crumb no-print">
      <RouterLink to="/robots/recognitions">识别待确认</RouterLink> / 合同
      <span class="num">{{ paper.contract_no }}</span>
    </p>
    <div class="top">
      <div>
        <h1 aria-live="polite">{{ heading }}</h1>
        <p class="soft" translate="no">
          {{ paper.source }}，{{ paper.name
          }}<template v-if="paper.record"
            >，证据编号 <span class="num">{{ paper.record }}</span></template
          >
        </p>
      </div>
      <DocumentKindSelector v-if="isOpen" :paper="paper" :is-busy="isBusy" @read="rerunOcrAsKind" />
      <el-button
        v-if="paper.state === 'recorded' && !isCorrecting"
        class="no-print"
        @click="startCorrection"
        >更正</el-button
      >
    </div>
    <p v-if="paper.why" class="panel why">{{ paper.why }}</p>
    <p v-if="paper.state === 'recorded' && paper.as_is?.length" class="panel why">
      {{ paper.as_is.join('、') }}未通过校验，{{ paper.person }}已按原样确认。
    </p>
    <p v-for="one in paper.corrections" :key="one.record" class="soft mended">
      {{ one.person }}已更正：{{ one.reason }}。原证据
      <span class="num" translate="no">{{ one.record }}</span> 仍予保留。
    </p>
    <section v-if="paper.state === 'waiting'" class="panel">
      <EmptyState
        kind="empty"
        title="识别完成后可在此继续核对"
        says="可离开本页，或先核对其他材料。"
      />
    </section>
    <div v-else class="cols">
      <ScannedPageViewer
        v-if="pages.length"
        :pages="pages"
        :fields="paper.fields"
        :at="at"
        @pick="(i) => (canType ? focusField(i) : (at = i))"
      />
      <form class="panel" @submit.prevent>
        <ol>
          <li v-for="(field, i) in fields" :key="field.name" :class="{ on: i === at }">
            <h2 v-if="isFirstFieldOfNextDocument(i)">{{ field.place || paper.label }}</h2>
            <label :for="`field${i}`">{{ field.label }}</label>
            <textarea
              :id="`field${i}`"
              ref="inputs"
              v-model="texts[field.name]"
              rows="1"
              :aria-label="field.name"
              :readonly="!canType"
              :class="{ doubt: fieldErrorOrWarning(field), wrong: fieldValidationError(field) }"
              :aria-invalid="!!fieldValidationError(field)"
              autocomplete="off"
              spellcheck="false"
              :aria-describedby="fieldErrorOrWarning(field) ? `check${i}` : undefined"
              @focus="markFieldVisited(i)"
              @input="clearValidationErrors"
              @keydown.enter.prevent="focusNextDoubtfulFieldOrConfirm"
            />
            <p v-if="fieldErrorOrWarning(field)" :id="`check${i}`" class="check">
              {{ fieldErrorOrWarning(field) }}
            </p>
          </li>
          <li v-if="isCorrecting">
            <label for="reason">更正原因</label>
            <textarea
              id="reason"
              v-model="reason"
              rows="1"
              maxlength="200"
              :readonly="!canType"
              @input="failed = ''"
              @keydown.enter.prevent="validateAndConfirmScan"
            />
          </li>
        </ol>
        <p v-if="!fields.length" class="note none">
          未识别出内容。<template v-if="isOpen">请选择正确的材料类型，或不予采用。</template>
        </p>
        <p v-for="(remark, i) in paper.remarks" :key="i" class="note none">
          第 {{ remark.page }} 页另有文字“{{ remark.text }}”，未计入任何项目。
        </p>
        <p v-if="failed" class="failed" role="alert">{{ failed }}</p>
        <div v-if="canType" class="acts">
          <el-button v-if="isCorrecting" @click="cancelCorrection">取消</el-button>
          <el-button v-else :disabled="isBusy" @click="discardScan">不予采用</el-button>
          <el-button v-if="isContested" :disabled="isBusy" @click="confirmDespiteErrors"
            >与原件一致，按原样存证</el-button
          >
          <el-button
            type="primary"
            :loading="isSending"
            :disabled="isBusy || !fields.length || isContested"
            @click="validateAndConfirmScan"
            >{{ isCorrecting ? '更正并重新存证' : '确认无误并存证' }}</el-button
          >
        </div>
        <p v-if="canType && isContested" class="note keys">
          识别有误的请更正。与原件一致的，请点击“按原样存证”，存证记录将予注明。
        </p>
        <p v-else-if="canType && isOpen" class="note keys">
          <kbd>Enter</kbd> 下一处<template v-if="!unseen.length"
            >（已是最后一处，按下即确认）</template
          >
        </p>
      </form>
    </div>
  </template>
</template>

<style scoped>
.crumb {
  margin-bottom: 4px;
  color: var(--ink-3);
  font-size: var(--t-table);
}
.top {
  display: flex;
  justify-content: space-between;
  align-items: flex-end;
  flex-wrap: wrap;
  gap: 8px var(--s4);
  margin-bottom: var(--s4);
}
.why {
  margin-bottom: var(--s4);
  padding: 10px var(--s4);
  background: var(--warn-soft);
}
.cols {
  display: grid;
  grid-template-columns: minmax(0, 1.4fr) minmax(320px, 1fr);
  gap: var(--s4);
  align-items: start;
}
form {
  padding: 8px 0 12px;
}
li {
  display: grid;
  grid-template-columns: 110px minmax(0, 1fr);
  gap: 2px 12px;
  align-items: center;
  padding: 5px var(--s4);
  border-left: 3px solid transparent;
}
li.on {
  border-color: var(--brand);
  background: var(--brand-soft);
}
h2 {
  grid-column: 1 / -1;
  margin: 4px 0;
  padding-top: 8px;
  border-top: 1px solid var(--line-strong);
  font-size: var(--t-table);
}
label {
  color: var(--ink-2);
  font-size: var(--t-table);
}
textarea {
  display: block;
  width: 100%;
  min-height: 34px;
  padding: 5px 10px;
  field-sizing: content;
  resize: none;
  border: 1px solid var(--line);
  border-radius: var(--radius);
  background: var(--paper);
  color: var(--ink);
  font: inherit;
}
textarea.doubt {
  border-color: var(--warn);
}
textarea.wrong {
  border-color: var(--bad);
}
.wrong + .check {
  color: var(--bad);
}
.mended {
  margin-bottom: var(--s4);
  overflow-wrap: anywhere;
}
li.on textarea {
  font-size: 18px;
}
.check {
  grid-column: 2;
  color: var(--warn);
  font-size: var(--t-table);
}
.failed,
.none,
.keys {
  padding: 8px var(--s4) 0;
}
.failed {
  color: var(--bad);
}
.acts {
  padding: 12px var(--s4) 0;
  display: flex;
  flex-wrap: wrap;
  justify-content: flex-end;
  gap: 8px;
}
.acts .el-button {
  margin: 0;
}
kbd {
  font: 11px/18px var(--sans);
  padding: 0 5px;
  border: 1px solid var(--line-strong);
  border-radius: 3px;
  background: var(--sunk);
}
@media (max-width: 1000px) {
  .cols {
    grid-template-columns: minmax(0, 1fr);
  }
}
@media (max-width: 500px) {
  li {
    grid-template-columns: minmax(0, 1fr);
  }
  .check {
    grid-column: 1;
  }
}
</style>
