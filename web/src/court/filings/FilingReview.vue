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
import { hasPermission, session } from '../../common/session'
import { keepOpenForm } from '../../common/unsaved-input'
import ConfirmFilingAcceptance from './ConfirmFilingAcceptance.vue'
import SupplementRequestForm from './SupplementRequestForm.vue'
import SupplementRequestPane from './SupplementRequestPane.vue'
import AutomaticChecksPane from './AutomaticChecksPane.vue'
import CorrectRegistrationForm from './CorrectRegistrationForm.vue'
import RegistrationCorrections from './RegistrationCorrections.vue'
import EvidencePane from './EvidencePane.vue'
import FiledDocuments from './FiledDocuments.vue'
import FilingHeader from './FilingHeader.vue'
import RulingOrNoticeForm, { type RulingOrNoticeOption } from '../cases/RulingOrNoticeForm.vue'
import ExistingCaseNumberForm from './ExistingCaseNumberForm.vue'
import TransferFiling from './TransferFiling.vue'
import LostDocketEntries from './LostDocketEntries.vue'
import LetCaseProceedForm from './LetCaseProceedForm.vue'
import ManualCaseSystemTasks from '../case-system/ManualCaseSystemTasks.vue'
import { describeFilingProblems } from './filing-problems'
import { casePagePath } from '../cases/case-actions'
import { court } from '../client'
import { closeDropdowns } from '../ui/dropdowns'
import {
  queueRegistrationCorrection,
  queueFilingAction,
  isFilingDecided,
  hasPendingFilingAction,
  sendRulingOrNotice,
  type RegistrationCorrection,
  type FilingActionRequest,
} from './filing-actions'
import { abbreviateDefendantNames, useLinkedReviewPanes } from './filing-review'
import { sortFilingsByUrgency, filingPagePath, reviewQueue, reviewReturnPath } from './review-queue'

const props = defineProps<{ organisation: string; reference: string }>()
const router = useRouter()
const path = computed(() => ({ organisation: props.organisation, reference: props.reference }))
const { data, error, isLoading, reload, startPolling } = useLoad(() =>
  getDataOrThrow(
    court.GET('/api/filings/{organisation}/{reference}', { params: { path: path.value } }),
  ),
)
const {
  chosen,
  highlightedChecks,
  highlightedExhibits,
  pickCheck,
  pickFigure,
  pickExhibit,
  selectWorstProblem,
} = useLinkedReviewPanes(data)
const panes = ref<HTMLElement>()
const openForm = ref<
  '' | 'supplement' | 'transfer' | 'ruling' | 'notice' | 'open' | 'case' | 'correct' | 'uphold'
>('')
const isSending = ref(false)
keepOpenForm('filing', { openForm })
const PANE_HEADER_HEIGHT = 44 // the height of a pane's header, in px

watch(sendAttemptCount, reload)
watch(openForm, () => closeDropdowns())
// A colleague may have decided the filing while the user looked at another page.
watch(
  data,
  (filing) => {
    const isDecision = ['supplement', 'transfer'].includes(openForm.value)
    if (isDecision && !filing?.acts.some((act) => act === openForm.value)) openForm.value = ''
  },
  { once: true },
)
let seen = ''
watch(data, (filing) => {
  const now = filing ? `${filing.organisation}/${filing.reference}/${filing.version}` : ''
  if (now && now !== seen) selectWorstProblem()
  seen = now || seen
})
// When the selection changes, scroll each of the three panes to its highlighted item. The page
// itself does not scroll.
watch(chosen, async () => {
  await nextTick()
  for (const pane of panes.value?.querySelectorAll('section') ?? []) {
    const part = pane.querySelector('.lit, .on, .marked')?.getBoundingClientRect()
    const { top, bottom, height } = pane.getBoundingClientRect()
    if (part && (part.top < top + PANE_HEADER_HEIGHT || part.bottom > bottom))
      pane.scrollTop += part.top - top - height / 3
  }
})
// Poll for the case number, which the case system assigns a few seconds after registration.
startPolling(3, () => data.value?.view === 'approved')

const name = computed(() => abbreviateDefendantNames(data.value))
const filingFileUrl = (sm3Hash: string) => `/api${filingPagePath(path.value)}/files/${sm3Hash}`

// A user who opens a filing by a direct link has no review queue yet, so fill the queue with the
// filings that await a decision.
if (reviewQueue.value.length === 0)
  void court
    .GET('/api/inbox', { params: { query: { view: 'decide' } } })
    .then((answer) => (reviewQueue.value = sortFilingsByUrgency(answer.data?.filings ?? [])))
const queueIndex = computed(() =>
  reviewQueue.value.findIndex(
    (f) => f.reference === props.reference && f.organisation === props.organisation,
  ),
)
const openAdjacentFiling = (offset: number) => {
  const to = reviewQueue.value[queueIndex.value + offset]
  if (to) void router.push(filingPagePath(to))
}
const openNextUndecidedFiling = () => {
  const rest = [
    ...reviewQueue.value.slice(queueIndex.value + 1),
    ...reviewQueue.value.slice(0, queueIndex.value + 1),
  ]
  const next = rest.find((f) => f.view === 'decide' && !isFilingDecided(f))
  void router.push(next ? filingPagePath(next) : reviewReturnPath.value)
}

const isFilingActionAllowed = (action: string) =>
  !hasPendingFilingAction(path.value) &&
  (data.value?.acts.some((allowed) => allowed === action) ?? false)
const filingAtDisplayedVersion = () => ({
  ...path.value,
  version: data.value!.version,
  name: name.value,
})
const decideFilingAndOpenNext = (actionLabel: string, request: FilingActionRequest) => {
  if (hasPendingFilingAction(path.value)) return
  queueFilingAction(filingAtDisplayedVersion(), actionLabel, request)
  openForm.value = ''
  openNextUndecidedFiling()
}
const registration = computed(() =>
  hasPendingFilingAction(path.value) ? undefined : data.value?.registration,
)
const correctRegistration = (actionLabel: string, correction: RegistrationCorrection) => {
  if (hasPendingFilingAction(path.value)) return
  queueRegistrationCorrection(filingAtDisplayedVersion(), actionLabel, correction)
  openForm.value = ''
  if (correction.court) void router.push('/transfers')
}
const letCaseProceedAfterReferral = (reason: string) => {
  if (hasPendingFilingAction(path.value)) return
  queueFilingAction(filingAtDisplayedVersion(), '继续审理', { act: 'uphold', text: reason })
  openForm.value = ''
}
const restoreOrRejectLostEntry = (
  act: 'enter' | 'reject',
  lostEntry: { id: number; label: string },
) =>
  queueFilingAction(
    filingAtDisplayedVersion(),
    `${act === 'enter' ? '补登' : '否认'}“${lostEntry.label}”`,
    {
      act,
      entry: lostEntry.id,
    },
  )
const issueRulingOrNotice = async (action: RulingOrNoticeOption, note: string, pdf: File) => {
  isSending.value = true
  if (
    await sendRulingOrNotice(
      { ...filingAtDisplayedVersion(), ...action.request },
      action,
      note,
      pdf,
    )
  )
    openForm.value = ''
  isSending.value = false
}
const RULINGS: Record<string, string> = {
  refuse: '裁定不予受理',
  withdraw: '裁定准许撤诉',
  'deem-withdrawn': '裁定按撤诉处理',
}
/** The rulings that the judge can make. Those on pending motions come first. */
const rulings = computed<RulingOrNoticeOption[]>(() => [
  ...(data.value?.requests ?? []).flatMap((request) => [
    { act: 'grant' as const, name: `裁定准许${request.kind_label}`, request },
    { act: 'refuse' as const, name: `裁定不准许${request.kind_label}`, request },
  ]),
  ...(registration.value?.can_rule ? [{ act: 'dismiss' as const, name: '裁定驳回起诉' }] : []),
  ...(data.value?.acts ?? [])
    .filter((a) => a in RULINGS && !(a === 'withdraw' && data.value?.requests.length))
    .map((a) => ({ act: a as RulingOrNoticeOption['act'], name: RULINGS[a]! })),
])
const NOTICE: RulingOrNoticeOption[] = [{ act: 'notice', name: '发出通知书' }]
const toggleActionForm = (formName: 'supplement' | 'transfer') =>
  isFilingActionAllowed(formName) && (openForm.value = openForm.value === formName ? '' : formName)
const openProblems = computed(() => (data.value ? describeFilingProblems(data.value) : []))
/** The note that is added to the docket if the filing has open problems or imported evidence. */
const remark = computed(() =>
  openProblems.value.length || data.value?.evidence.some((item) => item.fixing?.is_imported)
    ? `登记时的核对结果：${data.value?.heading.says}`
    : undefined,
)
const acceptFilingDespiteProblems = () => {
  if (data.value?.cases.length) openForm.value = 'case'
  else decideFilingAndOpenNext('登记立案', { act: 'accept', text: remark.value })
}
const acceptFilingOrAskToConfirm = () => {
  if (!isFilingActionAllowed('accept') || openForm.value) return
  if (openProblems.value.length) openForm.value = 'open'
  else acceptFilingDespiteProblems()
}
useKeyboardShortcuts({
  a: acceptFilingOrAskToConfirm,
  s: () => toggleActionForm('supplement'),
  t: () => toggleActionForm('transfer'),
  j: () => openAdjacentFiling(1),
  k: () => openAdjacentFiling(-1),
  Escape: () => !closeDropdowns() && !openForm.value && router.push(reviewReturnPath.value),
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
      <div v-if="reviewQueue.length > 1" class="pager">
        <button
          type="button"
          data-moves
          :disabled="queueIndex <= 0"
          title="上一件"
          @click="openAdjacentFiling(-1)"
        >
          ‹<kbd>K</kbd><span class="sr">上一件</span>
        </button>
        <span v-if="queueIndex >= 0" class="num"
          >{{ queueIndex + 1 }} / {{ reviewQueue.length }}</span
        >
        <button
          type="button"
          data-moves
          :disabled="queueIndex >= reviewQueue.length - 1"
          title="下一件"
          @click="openAdjacentFiling(1)"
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
        v-if="isFilingActionAllowed('transfer')"
        :aria-expanded="openForm === 'transfer'"
        @click="toggleActionForm('transfer')"
        >移送<kbd>T</kbd></el-button
      >
      <el-button
        v-if="isFilingActionAllowed('supplement')"
        :aria-expanded="openForm === 'supplement'"
        @click="toggleActionForm('supplement')"
        >要求补正<kbd>S</kbd></el-button
      >
      <el-button
        v-if="isFilingActionAllowed('return')"
        @click="decideFilingAndOpenNext('退回', { act: 'return' })"
        >退回</el-button
      >
      <el-button
        v-if="isFilingActionAllowed('accept')"
        type="primary"
        @click="acceptFilingOrAskToConfirm"
        >登记立案<kbd>A</kbd></el-button
      >
      <el-button
        v-if="rulings.length"
        :aria-expanded="openForm === 'ruling'"
        @click="openForm = 'ruling'"
        >作出裁定</el-button
      >
      <el-button
        v-if="isFilingActionAllowed('notice')"
        :aria-expanded="openForm === 'notice'"
        @click="openForm = 'notice'"
        >发受理案件通知书</el-button
      >
      <el-button
        v-if="registration?.can_rule"
        :aria-expanded="openForm === 'uphold'"
        @click="openForm = 'uphold'"
        >继续审理</el-button
      >
      <el-button
        v-if="registration?.can_correct"
        :aria-expanded="openForm === 'correct'"
        @click="openForm = 'correct'"
        >更正登记</el-button
      >
    </FilingHeader>

    <p class="first">
      <StatusBadge :tone="data.heading.tone" plain>{{ data.heading.says }}</StatusBadge>
    </p>

    <ManualCaseSystemTasks
      v-if="data.view === 'approved'"
      v-bind="path"
      :can-accept="hasPermission('desk.decide')"
      class="case-system-tasks"
      @new-case="decideFilingAndOpenNext('另取案号', { act: 'accept', case: 'new' })"
    />
    <RegistrationCorrections :filing="data" />
    <LostDocketEntries
      v-if="data.told.length"
      :entries="data.told"
      :is-action-pending="hasPendingFilingAction(path)"
      :file-url="filingFileUrl"
      @decide="restoreOrRejectLostEntry"
    />

    <div ref="panes" class="panes">
      <section class="panel" aria-label="核对结果" tabindex="0">
        <h2>核对结果</h2>
        <SupplementRequestPane v-if="data.asked" :request="data.asked" :file-url="filingFileUrl" />
        <AutomaticChecksPane
          :checks="data.checks"
          :highlighted="highlightedChecks"
          @pick="pickCheck"
        />
        <div
          v-if="data.records && (data.records.result !== 'none' || data.records.uncounted)"
          class="records"
        >
          <h3>还款记录完整性</h3>
          <LoanRecordsCompleteness :records="data.records" />
        </div>
      </section>
      <section class="panel" aria-label="起诉状" tabindex="0">
        <h2>
          起诉状
          <FiledDocuments :filing="data" :file-url="filingFileUrl" />
        </h2>
        <CourtDocument
          v-if="data.complaint"
          :paper="data.complaint"
          :active="chosen.jsonPointers"
          :marked="chosen.complaintRows"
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
        <EvidencePane
          :filing="data"
          :highlighted="highlightedExhibits"
          :file-url="filingFileUrl"
          @pick="pickExhibit"
        />
      </section>
    </div>

    <ConfirmFilingAcceptance
      v-if="openForm === 'open'"
      :open-problems="openProblems"
      :can-request-supplement="isFilingActionAllowed('supplement')"
      @send="acceptFilingDespiteProblems"
      @ask="openForm = 'supplement'"
      @close="openForm = ''"
    />
    <SupplementRequestForm
      v-if="openForm === 'supplement'"
      :filing="data"
      @send="decideFilingAndOpenNext('要求补正', { act: 'supplement', ...$event })"
      @close="openForm = ''"
    />
    <CorrectRegistrationForm
      v-if="openForm === 'correct'"
      :filing="data"
      @send="correctRegistration"
      @close="openForm = ''"
    />
    <LetCaseProceedForm
      v-if="openForm === 'uphold'"
      @send="letCaseProceedAfterReferral"
      @close="openForm = ''"
    />
    <ExistingCaseNumberForm
      v-if="openForm === 'case'"
      :cases="data.cases"
      @send="decideFilingAndOpenNext('登记立案', { act: 'accept', case: $event, text: remark })"
      @close="openForm = ''"
    />
    <TransferFiling
      v-if="openForm === 'transfer'"
      :filing="data"
      @send="(body, to) => decideFilingAndOpenNext(`移送${to}`, { act: 'transfer', ...body })"
      @close="openForm = ''"
    />
    <RulingOrNoticeForm
      v-if="openForm === 'ruling'"
      title="作出裁定"
      says="裁定书将随案发送给当事人，发出后不能撤销。"
      document-name="裁定书"
      :acts="rulings"
      :is-sending="isSending"
      @send="issueRulingOrNotice"
      @close="openForm = ''"
    />
    <RulingOrNoticeForm
      v-if="openForm === 'notice'"
      title="发受理案件通知书"
      says="办案系统未提供通知书。请选择已盖章的通知书，原告即可收到，发出后不能撤销。"
      document-name="通知书"
      :acts="NOTICE"
      :is-sending="isSending"
      @send="issueRulingOrNotice"
      @close="openForm = ''"
    />
  </template>
</template>

<style scoped src="./filing-review.css"></style>
