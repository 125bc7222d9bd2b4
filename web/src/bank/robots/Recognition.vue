<script setup lang="ts">
import { computed, nextTick, onUnmounted, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import { hasPendingAction, sendAttemptCount } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../client'
import PaperKind from './PaperKind.vue'
import Scan from './Scan.vue'
import { queueDecision, nextPage, pageOf, previousInput } from './scan-decisions'
import { PAPER_STATES, type Schemas } from './labels'

/**
 * Shows a scanned document next to its OCR results. A doubtful field is focused and enlarged. Enter
 * moves to the next doubtful field, and after the last one to the next document. Enter never
 * confirms a value that fails validation. A document that is already recorded can be corrected,
 * with a reason.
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
const isMending = ref(false)
const isDecided = computed(() => !!paper.value && hasPendingAction(pageOf(paper.value)))
const canType = computed(() => (isOpen.value || isMending.value) && !isDecided.value)
const reason = ref('')
const pages = computed(() =>
  isOpen.value ? (paper.value?.pages ?? []) : (paper.value?.recorded_pages ?? []),
)
const texts = ref<Record<string, string>>({})
const at = ref(0)
const inputs = ref<HTMLTextAreaElement[]>([])
const fields = computed(() => paper.value?.fields ?? [])
const beginsPaper = (i: number) => i > 0 && fields.value[i]?.place !== fields.value[i - 1]?.place
/** The indexes of the fields that the user has visited. */
const visited = ref(new Set<number>())
const unseen = computed(() =>
  fields.value.flatMap((field, i) => (field.check && !visited.value.has(i) ? [i] : [])),
)
const visit = (i: number) => {
  at.value = i
  visited.value.add(i)
}
const focus = async (i: number) => {
  visit(i)
  await nextTick()
  inputs.value[i]?.focus()
}
/**
 * Input is ignored for this long after a new document appears, because such an early Enter or click
 * was meant for the previous document.
 */
const GLANCE_MS = 700
const isNew = ref(true)
let glance = 0
onUnmounted(() => clearTimeout(glance))
const failed = ref('')
/** The server's validation errors for the current texts. */
const faults = ref<Schemas['RecognitionFault'][]>([])
const doubt = ref('')
const stageOf = (p?: Schemas['RecognitionDetail']) => p && [p.id, p.kind, p.state, p.record].join()
watch(paper, (now, before) => {
  if (!now || stageOf(now) === stageOf(before)) return
  isNew.value = true
  clearTimeout(glance)
  glance = window.setTimeout(() => (isNew.value = false), GLANCE_MS)
  const typed = previousInput(now)
  texts.value = { ...Object.fromEntries(now.fields.map((f) => [f.name, f.text])), ...typed.fields }
  reason.value = typed.reason ?? ''
  isMending.value = now.state === 'recorded' && !!typed.fields
  faults.value = isOpen.value && !typed.fields ? (now.faults ?? []) : []
  failed.value = doubt.value = ''
  visited.value = new Set()
  if (isOpen.value) void focus(unseen.value[0] ?? 0)
})
const faultOf = (field: Schemas['RecognitionField']) =>
  faults.value.find((fault) => fault.name === field.name)?.why
const noteOf = (field: Schemas['RecognitionField']) =>
  faultOf(field) ?? (isOpen.value && !changed(field) ? field.check : '')
const changed = (field: Schemas['RecognitionField']) =>
  (texts.value[field.name] ?? '').trim() !== field.text
const isContested = computed(() => faults.value.length > 0 || !!doubt.value)
/**
 * Clears the validation errors on each edit, so that the user can override (照原样) only errors
 * that the server found in the current text.
 */
const typing = () => {
  faults.value = []
  failed.value = doubt.value = ''
}

const isSending = ref(false)
/** Blocks confirming, also while the previous document is still shown and the next one loads. */
const isBusy = computed(
  () => isSending.value || isNew.value || !canType.value || paper.value?.id !== id.value,
)
const decide = async (says: string, verb: 'confirm' | 'drop', body: object) => {
  const decided = paper.value!
  queueDecision(decided, says, verb, body)
  if (isMending.value) return
  const next = await nextPage()
  if (route.path === pageOf(decided) && isDecided.value) await router.push(next)
}
const answer = () => ({
  fields: Object.fromEntries(
    fields.value.filter(changed).map((f) => [f.name, texts.value[f.name]!.trim()]),
  ),
  ...(isMending.value ? { record: paper.value!.record } : {}),
})
const lacking = () => {
  if (!isMending.value) return ''
  if (!fields.value.some(changed)) return '尚未修改：请先更正识别有误的项目'
  return reason.value.trim() ? '' : '请填写更正原因'
}
const fix = (more: object) =>
  isMending.value
    ? decide('更正', 'confirm', { ...answer(), ...more, reason: reason.value.trim() })
    : decide('存证', 'confirm', { ...answer(), ...more })
const confirm = async () => {
  if (isBusy.value || (failed.value = lacking())) return
  isSending.value = true
  try {
    const body = { id: id.value, ...answer() }
    const found = await getDataOrThrow(bank.POST('/api/recognitions/check', { body }))
    if (JSON.stringify(body) !== JSON.stringify({ id: id.value, ...answer() })) return
    faults.value = found.faults
    doubt.value = found.doubt
    if (!isContested.value) return await fix({})
    failed.value = found.faults.length
      ? `${found.faults.map((f) => f.name).join('、')}未通过校验，尚未存证。请对照图片逐位核对。`
      : `尚未存证。${found.doubt}。`
    if (found.faults.length) await focus(fields.value.findIndex(faultOf))
  } catch (refused) {
    failed.value = (refused as Error).message
  } finally {
    isSending.value = false
  }
}
const confirmAsIs = () => {
  if (isBusy.value || (failed.value = lacking())) return
  void fix({ as_is: faults.value.map((fault) => fault.name) })
}
const nextUnseen = () => {
  if (isBusy.value) return
  const next = unseen.value.find((i) => i > at.value) ?? unseen.value[0]
  if (next === undefined) void confirm()
  else void focus(next)
}
const drop = () => isBusy.value || decide('不予采用', 'drop', { reason: '立案无需该材料' })
const correct = () => {
  isMending.value = true
  void focus(
    Math.max(
      0,
      fields.value.findIndex((f) => paper.value?.as_is?.includes(f.name)),
    ),
  )
}
const leaveAsItIs = () => {
  isMending.value = false
  texts.value = Object.fromEntries(fields.value.map((field) => [field.name, field.text]))
  typing()
}
/** Runs OCR again with another document kind. The page stays on this document. */
const readAs = async (kind: string) => {
  if (isBusy.value) return
  isSending.value = true
  failed.value = ''
  const body = { id: id.value, kind: kind as 'id_front' }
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
  if (isMending.value) return `${label}：更正`
  if (state !== 'open') return `${label}：${PAPER_STATES[state].word}`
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
      <PaperKind v-if="isOpen" :paper="paper" :is-busy="isBusy" @read="readAs" />
      <el-button v-if="paper.state === 'recorded' && !isMending" class="no-print" @click="correct"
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
      <Scan
        v-if="pages.length"
        :pages="pages"
        :fields="paper.fields"
        :at="at"
        @pick="(i) => (canType ? focus(i) : (at = i))"
      />
      <form class="panel" @submit.prevent>
        <ol>
          <li v-for="(field, i) in fields" :key="field.name" :class="{ on: i === at }">
            <h2 v-if="beginsPaper(i)">{{ field.place || paper.label }}</h2>
            <label :for="`field${i}`">{{ field.label }}</label>
            <textarea
              :id="`field${i}`"
              ref="inputs"
              v-model="texts[field.name]"
              rows="1"
              :aria-label="field.name"
              :readonly="!canType"
              :class="{ doubt: noteOf(field), wrong: faultOf(field) }"
              :aria-invalid="!!faultOf(field)"
              autocomplete="off"
              spellcheck="false"
              :aria-describedby="noteOf(field) ? `check${i}` : undefined"
              @focus="visit(i)"
              @input="typing"
              @keydown.enter.prevent="nextUnseen"
            />
            <p v-if="noteOf(field)" :id="`check${i}`" class="check">{{ noteOf(field) }}</p>
          </li>
          <li v-if="isMending">
            <label for="reason">更正原因</label>
            <textarea
              id="reason"
              v-model="reason"
              rows="1"
              maxlength="200"
              :readonly="!canType"
              @input="failed = ''"
              @keydown.enter.prevent="confirm"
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
          <el-button v-if="isMending" @click="leaveAsItIs">取消</el-button>
          <el-button v-else :disabled="isBusy" @click="drop">不予采用</el-button>
          <el-button v-if="isContested" :disabled="isBusy" @click="confirmAsIs"
            >与原件一致，按原样存证</el-button
          >
          <el-button
            type="primary"
            :loading="isSending"
            :disabled="isBusy || !fields.length || isContested"
            @click="confirm"
            >{{ isMending ? '更正并重新存证' : '确认无误并存证' }}</el-button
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
