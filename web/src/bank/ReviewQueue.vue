<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import { hasPendingAction, sendAttemptCount } from '../common/pending-actions'
import { getDataOrThrow } from '../common/client'
import { daysBetween, formatYuan, formatYuanOrUnknown } from '../common/format'
import { useLoad } from '../common/use-load'
import { hasPermission, session } from '../common/session'
import { bank } from './api-client'
import type { WaiverAwaitingReview } from './deadlines/types'
import { usePolledData } from './polling'
import { hasPendingMotionDecision, type Motion } from './motions/motions'
import ActionButtons from './ui/ActionButtons.vue'
import PageHeader from './ui/PageHeader.vue'
import Worklist from './ui/Worklist.vue'
import { sendAction } from './ui/send-action'
import type { PageAction, WorklistGroup, WorklistEntry } from './ui/types'
import DraftDecision from './review/DraftDecision.vue'
import MotionDecision from './review/MotionDecision.vue'
import WaiverDecision from './review/WaiverDecision.vue'
import { awaitsBulkReview } from './review/applications'
import {
  BULK_APPROVAL_PAGE,
  approveDraftsInBulk,
  isDraftDecided,
  draftVersionKey,
} from './review/decisions'
import {
  filingKindLabel,
  describeBulkConfirmation,
  describeCloseReviewReasons,
  type DraftAwaitingReview,
} from './review/draft-labels'
import { DECLARE_DUE, describeAmountTotal } from './suits/rows'
import { useMenuCounts, type ApiSchemas } from './menu-counts'

/**
 * This page shows a reviewer the drafted suits one after another. Routine drafts can be approved in
 * bulk, but only after all drafts that the server marked for close review are decided.
 */
const route = useRoute()
const router = useRouter()
const menuCounts = useMenuCounts()
const queue = usePolledData('/api/reviews', () => bank.GET('/api/reviews'))
const fetchMotionsToReview = (rowLimit?: 'all') =>
  getDataOrThrow(
    bank.GET('/api/motions', { params: { query: { state: 'review', rows: rowLimit } } }),
  )
const motionQueue = useLoad(() => fetchMotionsToReview(), 60)
watch(sendAttemptCount, () =>
  Promise.all([queue.reload(), motionQueue.reload(), menuCounts.reload()]),
)

/** A draft's row shows its deadline only within this many days, and otherwise its amount. */
const NEAR_DAYS = 30
const draftToWorklistItem = (draft: DraftAwaitingReview) => ({
  key: draft.reference,
  number: draft.reference,
  amount: draft.total,
  title: draft.borrower ?? draft.reference,
  due:
    draft.due && daysBetween(session.value!.today, draft.due) <= NEAR_DAYS ? draft.due : undefined,
  when: `起诉金额 ${formatYuanOrUnknown(draft.total)}`,
  state: draft.marks.length ? filingKindLabel(draft) : undefined,
  says: describeCloseReviewReasons(draft) || (draft.declares_due ? DECLARE_DUE : ''),
  draft,
})
const buildDraftGroup = (
  name: string,
  { rows, n }: ApiSchemas['ReviewGroup'] = { rows: [], n: 0 },
) => {
  const items = rows.filter((draft) => !isDraftDecided(draft)).map(draftToWorklistItem)
  return { name, items, n: n - rows.length + items.length }
}
const [CLOSE, USUAL] = ['重点复核', '与模板一致']
const close = computed(() => buildDraftGroup(CLOSE, queue.data.value?.close))
const usual = computed(() => buildDraftGroup(USUAL, queue.data.value?.usual))
const fetchWaiversToReview = (rowLimit?: 'all') =>
  getDataOrThrow(bank.GET('/api/waivers', { params: { query: { rows: rowLimit } } }))
const waiverQueue = useLoad(() => fetchWaiversToReview(), 60)
const waiversToWorklistItems = (list: WaiverAwaitingReview[] = []) =>
  (hasPermission('suit.confirm') ? list : []).map((waiver) => ({
    key: waiver.entry.record,
    title: waiver.borrower,
    due: waiver.row?.last,
    state: waiver.entry.title,
    waiver,
  }))
const motionsToWorklistItems = (list: Motion[] = []) =>
  list
    .filter(
      (motion) =>
        motion.acts.some((action) => action.key === 'return') && !hasPendingMotionDecision(motion),
    )
    .map((motion) => ({
      key: motion.reference,
      number: motion.reference,
      title: motion.borrower,
      when: motion.amount && `申请金额 ${formatYuan(motion.amount)} 元`,
      amount: motion.amount,
      state: motion.title,
      motion,
    }))
const waivers = computed(() => waiversToWorklistItems(waiverQueue.data.value?.waivers))
const motions = computed(() => motionsToWorklistItems(motionQueue.data.value?.motions))
const buildReviewGroups = (
  drafts: typeof queue.data.value,
  motionList: typeof motionQueue.data.value,
  waiverList: typeof waiverQueue.data.value,
): WorklistGroup<
  WorklistEntry & { draft?: DraftAwaitingReview; waiver?: WaiverAwaitingReview; motion?: Motion }
>[] => {
  const all = waiversToWorklistItems(waiverList?.waivers)
  return [
    {
      name: motionList?.has_more ? '申请（仅列出最早的部分）' : '申请',
      items: motionsToWorklistItems(motionList?.motions),
    },
    buildDraftGroup(CLOSE, drafts?.close),
    { name: '转让、核销、余额', items: all.filter(({ waiver }) => waiver.is_status) },
    {
      name: waiverList?.has_more ? '放弃办理（仅列出最早的部分）' : '放弃办理',
      items: all.filter(({ waiver }) => !waiver.is_status),
    },
    buildDraftGroup(USUAL, drafts?.usual),
  ]
}
const groups = computed(() =>
  buildReviewGroups(queue.data.value, motionQueue.data.value, waiverQueue.data.value),
)
const fetchFullReviewQueue = async () => {
  const drafts = await getDataOrThrow(
    bank.GET('/api/reviews', { params: { query: { rows: 'all' } } }),
  )
  return buildReviewGroups(
    drafts,
    await fetchMotionsToReview('all'),
    await fetchWaiversToReview('all'),
  )
}
const items = computed(() => groups.value.flatMap((group) => group.items))
const waiting = computed(
  () => close.value.n + usual.value.n + waivers.value.length + motions.value.length,
)

/* --- The selected draft. It is kept in the URL, so that undo can return to it ----------------- */

const selectedKey = ref<string>()
const isSeeking = ref(false)
const notThere = ref('')
/**
 * Selects a draft in the review queue. The server lists only the first few hundred drafts, plus any
 * that the user has opened, so an unlisted draft is fetched first.
 */
const selectDraftByReference = async (reference: unknown) => {
  if (typeof reference !== 'string' || reference === selectedKey.value) return
  notThere.value = ''
  if (!items.value.some((item) => item.key === reference)) {
    isSeeking.value = true
    await getDataOrThrow(
      bank.GET('/api/reviews/{reference}', { params: { path: { reference } } }),
    ).then(queue.reload, (refused: Error) => (notThere.value = `${reference}：${refused.message}`))
    isSeeking.value = false
  }
  selectedKey.value = reference
}
watch(() => route.query.suit, selectDraftByReference, { immediate: true })
watch(
  () => route.query.motion,
  (reference) => typeof reference === 'string' && (selectedKey.value = reference),
  { immediate: true },
)
watch(selectedKey, (key) => {
  const isAmong = (list: WorklistEntry[]) => list.some((item) => item.key === key)
  const motion = isAmong(motions.value) ? key : undefined
  const suit = motion || isAmong(waivers.value) ? undefined : key
  if (route.path === '/review') void router.replace({ query: { suit, motion } })
})

/** Selects the next undecided draft in the queue, or the nearest earlier one if none follows. */
const selectNextUndecidedDraft = (current: DraftAwaitingReview) => {
  const { close, usual } = queue.data.value!
  const all = [...close.rows, ...usual.rows]
  const i = all.findIndex((draft) => draft.reference === current.reference)
  const order = [...all.slice(i + 1), ...all.slice(0, i).reverse()]
  selectedKey.value = order.find((draft) => !isDraftDecided(draft))?.reference
  notThere.value = ''
}

/* --- Bulk approval ---------------------------------------------------------------------------- */

const BULK_APPROVAL_MAX = 200
const batch = computed(() =>
  usual.value.items.slice(0, BULK_APPROVAL_MAX).map((item) => item.draft),
)
const notYet = computed(() => {
  if (close.value.n) return `请先完成 ${close.value.n} 件重点复核`
  return queue.data.value?.close.n || hasPendingAction(BULK_APPROVAL_PAGE)
    ? '上一操作发出后即可办理'
    : undefined
})
/**
 * The action that approves all routine drafts at once. Its key is made of the drafts' keys, so an
 * open confirmation form closes if a new draft arrives.
 */
const bulkApprovalAction = computed<PageAction>(() => ({
  key: batch.value.map(draftVersionKey).join(),
  name: `批准${usual.value.n > batch.value.length ? '前' : '这'} ${batch.value.length} 件`,
  says: `起诉金额合计 ${describeAmountTotal(batch.value.map((draft) => draft.total))}。均无补充内容、更正或须逐件确认的提醒。批准即确认：${describeBulkConfirmation(batch.value)}。每件均记录由您批准。`,
  main: !notYet.value,
  not: notYet.value,
}))
const approveRoutineDrafts = () => {
  if (notYet.value) return Promise.reject(new Error(`${notYet.value}。`))
  approveDraftsInBulk(batch.value)
  selectedKey.value = undefined
  return Promise.resolve()
}

/** The requests not to appeal a judgment that grants the whole claim, with their approvals. */
const fullWins = computed(() =>
  waivers.value.flatMap(({ waiver }) => {
    const confirm = waiver.entry.acts.find((action) => action.key === 'confirm' && !action.not)
    return waiver.is_full_win && confirm ? [{ waiver, confirm }] : []
  }),
)
const fullWinsAction = computed<PageAction>(() => ({
  key: fullWins.value.map(({ waiver }) => waiver.entry.record).join(),
  name: `同意 ${fullWins.value.length} 件不上诉`,
  says: `${fullWins.value.map(({ waiver }) => waiver.borrower).join('、')}各案的判决均支持全部请求，且法院已将判项与文书主文逐字比对一致。每件均记录由您同意。`,
}))
const unapproved = ref('')
const approveFullWins = async () => {
  const refusals: string[] = []
  for (const { waiver, confirm } of fullWins.value)
    await sendAction(`/api/suits/${waiver.loan}/days`, confirm).catch((refused: Error) =>
      refusals.push(`${waiver.borrower}：${refused.message}`),
    )
  unapproved.value = refusals.join('；')
  await Promise.all([waiverQueue.reload(), menuCounts.reload()])
}

const hasApplications = computed(
  () => motions.value.filter(({ motion }) => awaitsBulkReview(motion)).length > 1,
)

const title = computed(() => {
  if (!queue.data.value || !hasPermission('suit.review')) return '复核'
  return waiting.value ? `${waiting.value} 件待复核` : '暂无待复核的起诉材料'
})
/** The number of approvals, such as of repayment plans, that await this user on other pages. */
const decisionsElsewhere = computed(() => {
  const counts = menuCounts.data.value?.counts
  return Math.max(counts?.decisions ?? 0, counts?.worklists ?? 0)
})
const imports = useLoad(() => getDataOrThrow(bank.GET('/api/case-imports')))
const hasWaitingImport = computed(() =>
  imports.data.value?.imports.some(({ state, is_own }) => state === 'waiting' && !is_own),
)
/**
 * The to-do tasks that ask the reviewer to confirm that a suit continues although its records have
 * changed. They are shown as links, because each is decided on its case's own page.
 */
const confirmationTasks = computed(() =>
  menuCounts.data.value?.groups.flatMap((group) => group.tasks).filter((t) => t.kind === 'confirm'),
)
/** The number of entered judgments that await a reviewer. Only the to-do list knows them. */
const { data: judgments } = useLoad(async () => {
  const query = { order: 'kind', duties: 'mine' } as const
  const { duties = [] } = await getDataOrThrow(bank.GET('/api/today', { params: { query } }))
  return duties.reduce((sum, { code, n }) => (code === 'part_review' ? sum + n : sum), 0)
}, 60)
</script>

<template>
  <PageHeader :title="title">
    <template v-if="waiting && queue.data.value?.due"
      >其中 {{ queue.data.value.due }} 件须于今日 24:00 前提交法院。</template
    >
    <template v-if="menuCounts.data.value?.counts.worklists"
      >另有
      <RouterLink to="/today"
        >{{ menuCounts.data.value.counts.worklists }} 项和解审批或工单</RouterLink
      >待办理。</template
    >
    <template v-for="task in confirmationTasks" :key="task.link"
      >另有 <RouterLink :to="task.link">{{ task.title }}</RouterLink>。</template
    >
    <template v-if="judgments">另有 {{ judgments }} 件判项待复核。</template>
    <template #do>
      <RouterLink v-if="judgments" to="/review/judgments">复核判项</RouterLink>
      <RouterLink v-if="hasApplications" to="/review/applications">批量批准执行申请</RouterLink>
      <ActionButtons v-if="fullWins.length > 1" :acts="[fullWinsAction]" :run="approveFullWins" />
    </template>
  </PageHeader>
  <EmptyState
    v-if="unapproved"
    class="panel above"
    kind="partial"
    title="部分不上诉申请未能同意"
    :says="unapproved"
  />
  <EmptyState
    v-if="notThere"
    class="panel above"
    kind="partial"
    title="无法打开指定的案件"
    :says="notThere"
  />
  <EmptyState
    v-if="queue.error.value"
    class="panel above"
    kind="error"
    title="列表加载失败"
    :says="queue.error.value"
  >
    <el-button size="small" @click="queue.reload">重试</el-button>
  </EmptyState>
  <EmptyState
    v-if="waiverQueue.error.value"
    class="panel above"
    kind="error"
    title="“放弃办理”加载失败"
    :says="waiverQueue.error.value"
  />
  <EmptyState
    v-if="motionQueue.error.value"
    class="panel above"
    kind="error"
    title="申请加载失败"
    :says="motionQueue.error.value"
  />
  <section
    v-if="isSeeking || [queue, motionQueue].some((one) => !one.data.value && !one.error.value)"
    class="panel"
  >
    <EmptyState kind="loading" />
  </section>
  <Worklist
    v-else-if="items.length"
    v-model="selectedKey"
    :groups="groups"
    :fetch-all="fetchFullReviewQueue"
    label="待复核"
  >
    <template #below>
      <div v-if="batch.length" class="together">
        <ActionButtons :acts="[bulkApprovalAction]" small :run="approveRoutineDrafts" />
      </div>
    </template>
    <template #default="{ item }">
      <DraftDecision
        v-if="item.draft"
        :key="draftVersionKey(item.draft)"
        :draft="item.draft"
        @decided="selectNextUndecidedDraft(item.draft)"
      />
      <MotionDecision
        v-else-if="item.motion"
        :key="`${item.key} ${item.motion.version}`"
        :motion="item.motion"
      />
      <WaiverDecision
        v-else-if="item.waiver"
        :key="item.key"
        :waiver="item.waiver"
        @decided="waiverQueue.reload"
      />
    </template>
  </Worklist>
  <section v-else-if="queue.data.value" class="panel">
    <EmptyState
      v-if="!hasPermission('suit.review')"
      kind="empty"
      title="复核由复核人办理"
      says="本人起草的案件，可在“诉讼案件”中查看进度。"
    />
    <EmptyState
      v-else-if="waiting"
      kind="empty"
      title="当前列表已处理完毕"
      says="操作发出后，将继续列出后续案件。"
    />
    <EmptyState v-else-if="judgments" kind="partial" title="另有判项待复核">
      <RouterLink to="/review/judgments">对照文书确认</RouterLink>
    </EmptyState>
    <EmptyState
      v-else-if="hasWaitingImport"
      kind="partial"
      title="另有导入待复核"
      says="导入的贷款和案件不在本页复核。"
    >
      <RouterLink to="/suits/import">查看导入记录</RouterLink>
    </EmptyState>
    <EmptyState
      v-else-if="decisionsElsewhere"
      kind="partial"
      title="另有事项待办理"
      says="还款方案等事项不在本页办理，已列入“待办事项”。"
    >
      <RouterLink to="/today">查看待办事项</RouterLink>
    </EmptyState>
    <EmptyState v-else kind="empty" title="已全部复核" says="经办人起草或修改的案件将在此列示。" />
  </section>
</template>

<style scoped>
.above {
  margin-bottom: var(--s4);
}
.together {
  position: sticky;
  bottom: 0;
  padding: 12px 14px;
  border-top: 1px solid var(--line);
  background: var(--paper);
}
</style>
