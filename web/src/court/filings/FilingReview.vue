<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { sendAttemptCount } from '../../common/pending-actions'
import EmptyState from '../../common/EmptyState.vue'
import LoanRecordsCompleteness from '../../common/LoanRecordsCompleteness.vue'
import { getDataOrThrow } from '../../common/client'
import StatusBadge from '../../common/StatusBadge.vue'
import CourtDocument from '../../common/CourtDocument.vue'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { useLoad } from '../../common/use-load'
import { session } from '../../common/session'
import ConfirmAcceptance from './ConfirmAcceptance.vue'
import RequestSupplement from './RequestSupplement.vue'
import SupplementRequestPane from './SupplementRequestPane.vue'
import ChecksPane from './ChecksPane.vue'
import CorrectCase from './CorrectCase.vue'
import Corrections from './Corrections.vue'
import EvidencePane from './EvidencePane.vue'
import FiledPapers from './FiledPapers.vue'
import FilingHeader from './FilingHeader.vue'
import IssuePaper, { type PaperAction } from '../cases/IssuePaper.vue'
import MatchCaseNumber from './MatchCaseNumber.vue'
import TransferFiling from './TransferFiling.vue'
import LostDocketEntries from './LostDocketEntries.vue'
import UpholdCase from './UpholdCase.vue'
import { problemsOf } from './filing-problems'
import { casePagePath } from '../cases/cases'
import { court } from '../client'
import { closeDropdowns } from '../ui/dropdowns'
import {
  queueCorrection,
  queueFilingAction,
  isDecided,
  isPending,
  sendPaper,
  type Correction,
  type FilingActionRequest,
} from './pending-actions'
import { defendantsOf, useLinkedPanes } from './review'
import { inOrder, filingPath, queue, queueHome } from './queue'

const props = defineProps<{ organisation: string; reference: string }>()
const router = useRouter()
const path = computed(() => ({ organisation: props.organisation, reference: props.reference }))
const { data, error, isLoading, reload, startPolling } = useLoad(() =>
  getDataOrThrow(
    court.GET('/api/filings/{organisation}/{reference}', { params: { path: path.value } }),
  ),
)
const { chosen, litChecks, litItems, pickCheck, pickFigure, pickItem, begin } = useLinkedPanes(data)
const panes = ref<HTMLElement>()
const sheet = ref<
  '' | 'supplement' | 'transfer' | 'ruling' | 'notice' | 'open' | 'case' | 'correct' | 'uphold'
>('')
const isSending = ref(false)
const HEAD = 44 // the height of a pane's header, in px

watch(path, () => {
  data.value = undefined
  sheet.value = ''
  void reload()
})
watch(sendAttemptCount, reload)
watch(sheet, () => closeDropdowns())
let seen = ''
watch(data, (filing) => {
  const now = filing ? `${filing.organisation}/${filing.reference}/${filing.version}` : ''
  if (now && now !== seen) begin()
  seen = now || seen
})
// Each pane scrolls its own highlighted part into view. The page itself does not scroll.
watch(chosen, async () => {
  await nextTick()
  for (const pane of panes.value?.querySelectorAll('section') ?? []) {
    const part = pane.querySelector('.lit, .on, .marked')?.getBoundingClientRect()
    const { top, bottom, height } = pane.getBoundingClientRect()
    if (part && (part.top < top + HEAD || part.bottom > bottom))
      pane.scrollTop += part.top - top - height / 3
  }
})
// Poll for the case number, which the case system assigns a few seconds after registration.
startPolling(3, () => data.value?.view === 'approved')

const name = computed(() => defendantsOf(data.value))
const fileAt = (sm3: string) => `/api${filingPath(path.value)}/files/${sm3}`

// A user who arrives by a direct link has no queue yet, so load the default one.
if (queue.value.length === 0)
  void court
    .GET('/api/inbox', { params: { query: { view: 'decide' } } })
    .then((answer) => (queue.value = inOrder(answer.data?.filings ?? [])))
const place = computed(() =>
  queue.value.findIndex(
    (f) => f.reference === props.reference && f.organisation === props.organisation,
  ),
)
const step = (n: number) => {
  const to = queue.value[place.value + n]
  if (to) void router.push(filingPath(to))
}
const openNext = () => {
  const rest = [...queue.value.slice(place.value + 1), ...queue.value.slice(0, place.value + 1)]
  const next = rest.find((f) => f.view === 'decide' && !isDecided(f))
  void router.push(next ? filingPath(next) : queueHome.value)
}

const can = (act: string) =>
  !isPending(path.value) && (data.value?.acts.some((allowed) => allowed === act) ?? false)
const seenVersion = () => ({ ...path.value, version: data.value!.version, name: name.value })
const decide = (says: string, order: FilingActionRequest) => {
  sheet.value = ''
  if (isPending(path.value)) return
  queueFilingAction(seenVersion(), says, order)
  openNext()
}
const registration = computed(() => (isPending(path.value) ? undefined : data.value?.registration))
const correct = (says: string, correction: Correction) => {
  sheet.value = ''
  if (isPending(path.value)) return
  queueCorrection(seenVersion(), says, correction)
  if (correction.court) void router.push('/transfers')
}
const uphold = (text: string) => {
  sheet.value = ''
  if (!isPending(path.value)) queueFilingAction(seenVersion(), '继续审理', { act: 'uphold', text })
}
const enter = (act: 'enter' | 'reject', told: { id: number; label: string }) =>
  queueFilingAction(seenVersion(), `${act === 'enter' ? '补登' : '否认'}“${told.label}”`, {
    act,
    entry: told.id,
  })
const issuePaper = async (act: PaperAction, text: string, paper: File) => {
  isSending.value = true
  if (await sendPaper({ ...seenVersion(), ...act.request }, act, text, paper)) sheet.value = ''
  isSending.value = false
}
const RULINGS: Record<string, string> = {
  refuse: '裁定不予受理',
  withdraw: '裁定准许撤诉',
  'deem-withdrawn': '裁定按撤诉处理',
}
/** The rulings that the judge can make. Those on pending motions come first. */
const rulings = computed<PaperAction[]>(() => [
  ...(data.value?.requests ?? []).flatMap((request) => [
    { act: 'grant' as const, name: `裁定准许${request.kind_label}`, request },
    { act: 'refuse' as const, name: `裁定不准许${request.kind_label}`, request },
  ]),
  ...(registration.value?.can_rule ? [{ act: 'dismiss' as const, name: '裁定驳回起诉' }] : []),
  ...(data.value?.acts ?? [])
    .filter((a) => a in RULINGS && !(a === 'withdraw' && data.value?.requests.length))
    .map((a) => ({ act: a as PaperAction['act'], name: RULINGS[a]! })),
])
const NOTICE: PaperAction[] = [{ act: 'notice', name: '发出通知书' }]
const toggle = (which: 'supplement' | 'transfer') =>
  can(which) && (sheet.value = sheet.value === which ? '' : which)
const open = computed(() => (data.value ? problemsOf(data.value) : []))
/** A docket note about the problems that were still open at registration. */
const remark = computed(() =>
  open.value.length ? `登记时的核对结果：${data.value?.heading.says}` : undefined,
)
const acceptAnyway = () => {
  if (data.value?.cases.length) sheet.value = 'case'
  else decide('登记立案', { act: 'accept', text: remark.value })
}
const accept = () => {
  if (!can('accept') || sheet.value) return
  if (open.value.length) sheet.value = 'open'
  else acceptAnyway()
}
useKeyboardShortcuts({
  a: accept,
  s: () => toggle('supplement'),
  t: () => toggle('transfer'),
  j: () => step(1),
  k: () => step(-1),
  Escape: () => !closeDropdowns() && !sheet.value && router.push(queueHome.value),
})
</script>

<template>
  <EmptyState v-if="error" kind="error" title="申请加载失败" :says="error"
    ><el-button @click="reload">重试</el-button
    ><el-button @click="router.push('/')">返回立案审查</el-button></EmptyState
  >
  <EmptyState v-if="!data && isLoading" kind="loading" />
  <template v-if="data">
    <FilingHeader :filing="data" :name="name" :today="session?.today ?? ''">
      <div v-if="queue.length > 1" class="pager">
        <button type="button" data-moves :disabled="place <= 0" title="上一件" @click="step(-1)">
          ‹<kbd>K</kbd><span class="sr">上一件</span>
        </button>
        <span v-if="place >= 0" class="num">{{ place + 1 }} / {{ queue.length }}</span>
        <button
          type="button"
          data-moves
          :disabled="place >= queue.length - 1"
          title="下一件"
          @click="step(1)"
        >
          <kbd>J</kbd>›<span class="sr">下一件</span>
        </button>
      </div>
      <el-button
        v-if="data.case_number || data.requests.length"
        @click="router.push(casePagePath(path))"
        >案件进展</el-button
      >
      <el-button
        v-if="can('transfer')"
        :aria-expanded="sheet === 'transfer'"
        @click="toggle('transfer')"
        >移送<kbd>T</kbd></el-button
      >
      <el-button
        v-if="can('supplement')"
        :aria-expanded="sheet === 'supplement'"
        @click="toggle('supplement')"
        >要求补正<kbd>S</kbd></el-button
      >
      <el-button v-if="can('return')" @click="decide('退回', { act: 'return' })">退回</el-button>
      <el-button v-if="can('accept')" type="primary" @click="accept"
        >登记立案<kbd>A</kbd></el-button
      >
      <el-button v-if="rulings.length" :aria-expanded="sheet === 'ruling'" @click="sheet = 'ruling'"
        >作出裁定</el-button
      >
      <el-button v-if="can('notice')" :aria-expanded="sheet === 'notice'" @click="sheet = 'notice'"
        >发受理案件通知书</el-button
      >
      <el-button
        v-if="registration?.can_rule"
        :aria-expanded="sheet === 'uphold'"
        @click="sheet = 'uphold'"
        >继续审理</el-button
      >
      <el-button
        v-if="registration?.can_correct"
        :aria-expanded="sheet === 'correct'"
        @click="sheet = 'correct'"
        >更正登记</el-button
      >
    </FilingHeader>

    <p class="first">
      <StatusBadge :tone="data.heading.tone" plain>{{ data.heading.says }}</StatusBadge>
    </p>

    <Corrections :filing="data" />
    <LostDocketEntries
      v-if="data.told.length"
      :told="data.told"
      :is-held="isPending(path)"
      :file-at="fileAt"
      @decide="enter"
    />

    <div ref="panes" class="panes">
      <section class="panel" aria-label="核对结果" tabindex="0">
        <h2>核对结果</h2>
        <SupplementRequestPane v-if="data.asked" :asked="data.asked" :file-at="fileAt" />
        <ChecksPane :checks="data.checks" :lit="litChecks" @pick="pickCheck" />
        <div v-if="data.records && data.records.result !== 'none'" class="records">
          <h3>还款记录完整性</h3>
          <LoanRecordsCompleteness :records="data.records" />
        </div>
      </section>
      <section class="panel" aria-label="起诉状" tabindex="0">
        <h2>
          起诉状
          <FiledPapers :filing="data" :file-at="fileAt" />
        </h2>
        <CourtDocument
          v-if="data.complaint"
          :paper="data.complaint"
          :active="chosen.sources"
          :marked="chosen.rows"
          @pick="pickFigure"
        />
        <EmptyState
          v-else
          kind="partial"
          title="无法按要素生成起诉状"
          says="请打开上方的原件审查；其余各项不受影响。"
        />
      </section>
      <section class="panel" aria-label="证据" tabindex="0">
        <h2>证据 {{ data.evidence.length }} 份</h2>
        <EvidencePane :filing="data" :lit="litItems" :file-at="fileAt" @pick="pickItem" />
      </section>
    </div>

    <ConfirmAcceptance
      v-if="sheet === 'open'"
      :open="open"
      :can-ask="can('supplement')"
      @send="acceptAnyway"
      @ask="sheet = 'supplement'"
      @close="sheet = ''"
    />
    <RequestSupplement
      v-if="sheet === 'supplement'"
      :filing="data"
      @send="decide('要求补正', { act: 'supplement', ...$event })"
      @close="sheet = ''"
    />
    <CorrectCase v-if="sheet === 'correct'" :filing="data" @send="correct" @close="sheet = ''" />
    <UpholdCase v-if="sheet === 'uphold'" @send="uphold" @close="sheet = ''" />
    <MatchCaseNumber
      v-if="sheet === 'case'"
      :cases="data.cases"
      @send="decide('登记立案', { act: 'accept', case: $event, text: remark })"
      @close="sheet = ''"
    />
    <TransferFiling
      v-if="sheet === 'transfer'"
      :filing="data"
      @send="(body, to) => decide(`移送${to}`, { act: 'transfer', ...body })"
      @close="sheet = ''"
    />
    <IssuePaper
      v-if="sheet === 'ruling'"
      title="作出裁定"
      says="裁定书将随案发送给当事人，发出后不能撤销。"
      paper="裁定书"
      :acts="rulings"
      :is-sending="isSending"
      @send="issuePaper"
      @close="sheet = ''"
    />
    <IssuePaper
      v-if="sheet === 'notice'"
      title="发受理案件通知书"
      says="办案系统未提供通知书。请选择已盖章的通知书，原告即可收到，发出后不能撤销。"
      paper="通知书"
      :acts="NOTICE"
      :is-sending="isSending"
      @send="issuePaper"
      @close="sheet = ''"
    />
  </template>
</template>

<style scoped src="./review.css"></style>
