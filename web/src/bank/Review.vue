<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import { hasPendingAction, sendAttemptCount } from '../common/pending-actions'
import { getDataOrThrow } from '../common/client'
import { daysBetween, formatYuan, formatYuanOrUnknown } from '../common/format'
import { useLoad } from '../common/use-load'
import { hasPermission, session } from '../common/session'
import { bank } from './client'
import type { Waiver } from './deadlines/types'
import { usePolled } from './polling'
import { isDecided as isMotionDecided, type Motion } from './motions/motions'
import ActionButtons from './ui/ActionButtons.vue'
import PageHeader from './ui/PageHeader.vue'
import Worklist from './ui/Worklist.vue'
import type { Action, Group, Item } from './ui/types'
import Decision from './review/Decision.vue'
import MotionDecision from './review/MotionDecision.vue'
import WaiverDecision from './review/WaiverDecision.vue'
import { TOGETHER, approveTogether, isDecided, keyOf } from './review/decisions'
import { kindOf, badgesOf, type Waiting } from './review/badges'
import { sumText } from './suits/rows'
import { useToday, type Schemas } from './today'

/**
 * The reviewer's queue, which shows one draft after another. Routine drafts can be approved
 * together once those that the server marked for close review are decided.
 */
const route = useRoute()
const router = useRouter()
const today = useToday()
const queue = usePolled('/api/reviews', () => bank.GET('/api/reviews'))
const fetchMotions = (rows?: 'all') =>
  getDataOrThrow(bank.GET('/api/motions', { params: { query: { state: 'review', rows } } }))
const moved = useLoad(() => fetchMotions(), 60)
watch(sendAttemptCount, () => Promise.all([queue.reload(), moved.reload(), today.reload()]))

/** A deadline further ahead than this is not shown. The row shows the amount instead. */
const NEAR_DAYS = 30
const itemOf = (draft: Waiting) => ({
  key: draft.reference,
  number: draft.reference,
  amount: draft.total,
  title: draft.borrower ?? draft.reference,
  due:
    draft.due && daysBetween(session.value!.today, draft.due) <= NEAR_DAYS ? draft.due : undefined,
  when: `起诉金额 ${formatYuanOrUnknown(draft.total)}`,
  state: draft.marks.length ? kindOf(draft) : undefined,
  says: badgesOf(draft),
  draft,
})
const groupOf = (name: string, { rows, n }: Schemas['ReviewGroup'] = { rows: [], n: 0 }) => {
  const items = rows.filter((draft) => !isDecided(draft)).map(itemOf)
  return { name, items, n: n - rows.length + items.length }
}
const [CLOSE, USUAL] = ['重点复核', '与模板一致']
const close = computed(() => groupOf(CLOSE, queue.data.value?.close))
const usual = computed(() => groupOf(USUAL, queue.data.value?.usual))
const fetchWaivers = (rows?: 'all') =>
  getDataOrThrow(bank.GET('/api/waivers', { params: { query: { rows } } }))
const asked = useLoad(() => fetchWaivers(), 60)
const waiversOf = (list: Waiver[] = []) =>
  (hasPermission('suit.confirm') ? list : []).map((waiver) => ({
    key: waiver.entry.record,
    title: waiver.borrower,
    due: waiver.row?.last,
    state: waiver.entry.title,
    waiver,
  }))
const motionsOf = (list: Motion[] = []) =>
  list
    .filter((motion) => motion.acts.some((act) => act.key === 'return') && !isMotionDecided(motion))
    .map((motion) => ({
      key: motion.reference,
      number: motion.reference,
      title: motion.borrower,
      when: motion.amount && `申请金额 ${formatYuan(motion.amount)} 元`,
      amount: motion.amount,
      state: motion.title,
      motion,
    }))
const waivers = computed(() => waiversOf(asked.data.value?.waivers))
const motions = computed(() => motionsOf(moved.data.value?.motions))
const groupsOf = (
  drafts: typeof queue.data.value,
  motionList: typeof moved.data.value,
  waiverList: typeof asked.data.value,
): Group<Item & { draft?: Waiting; waiver?: Waiver; motion?: Motion }>[] => {
  const all = waiversOf(waiverList?.waivers)
  return [
    {
      name: motionList?.has_more ? '申请（仅列出最早的部分）' : '申请',
      items: motionsOf(motionList?.motions),
    },
    groupOf(CLOSE, drafts?.close),
    { name: '转让、核销', items: all.filter(({ waiver }) => waiver.is_status) },
    {
      name: waiverList?.has_more ? '放弃办理（仅列出最早的部分）' : '放弃办理',
      items: all.filter(({ waiver }) => !waiver.is_status),
    },
    groupOf(USUAL, drafts?.usual),
  ]
}
const groups = computed(() => groupsOf(queue.data.value, moved.data.value, asked.data.value))
const fetchAll = async () => {
  const drafts = await getDataOrThrow(
    bank.GET('/api/reviews', { params: { query: { rows: 'all' } } }),
  )
  return groupsOf(drafts, await fetchMotions('all'), await fetchWaivers('all'))
}
const items = computed(() => groups.value.flatMap((group) => group.items))
const waiting = computed(
  () => close.value.n + usual.value.n + waivers.value.length + motions.value.length,
)

/* --- The selected draft. It is kept in the URL, so that undo can return to it ----------------- */

const at = ref<string>()
const isSeeking = ref(false)
const notThere = ref('')
/**
 * Selects a draft. The server lists only the first few hundred, plus any that the user has opened.
 */
const findDraft = async (reference: unknown) => {
  if (typeof reference !== 'string' || reference === at.value) return
  notThere.value = ''
  if (!items.value.some((item) => item.key === reference)) {
    isSeeking.value = true
    await getDataOrThrow(
      bank.GET('/api/reviews/{reference}', { params: { path: { reference } } }),
    ).then(queue.reload, (refused: Error) => (notThere.value = `${reference}：${refused.message}`))
    isSeeking.value = false
  }
  at.value = reference
}
watch(() => route.query.suit, findDraft, { immediate: true })
watch(
  () => route.query.motion,
  (reference) => typeof reference === 'string' && (at.value = reference),
  { immediate: true },
)
watch(at, (key) => {
  const isAmong = (list: Item[]) => list.some((item) => item.key === key)
  const motion = isAmong(motions.value) ? key : undefined
  const suit = motion || isAmong(waivers.value) ? undefined : key
  if (route.path === '/review') void router.replace({ query: { suit, motion } })
})

/** Selects the next undecided draft in the server's order, or at the end the previous one. */
const openNext = (from: Waiting) => {
  const { close, usual } = queue.data.value!
  const all = [...close.rows, ...usual.rows]
  const i = all.findIndex((draft) => draft.reference === from.reference)
  const order = [...all.slice(i + 1), ...all.slice(0, i).reverse()]
  at.value = order.find((draft) => !isDecided(draft))?.reference
  notThere.value = ''
}

/* --- Bulk approval ---------------------------------------------------------------------------- */

const TOGETHER_MAX = 200
const batch = computed(() => usual.value.items.slice(0, TOGETHER_MAX).map((item) => item.draft))
const notYet = computed(() => {
  if (close.value.n) return `请先完成 ${close.value.n} 件重点复核`
  return queue.data.value?.close.n || hasPendingAction(TOGETHER)
    ? '上一操作发出后即可办理'
    : undefined
})
/** The bulk approval. Its key lists its drafts, so the open form closes if a new draft arrives. */
const together = computed<Action>(() => ({
  key: batch.value.map(keyOf).join(),
  name: `批准${usual.value.n > batch.value.length ? '前' : '这'} ${batch.value.length} 件`,
  says: `起诉金额合计 ${sumText(batch.value.map((draft) => draft.total))}。均无补充内容、更正或待确认的提醒。每件均记录由您批准。`,
  main: !notYet.value,
  not: notYet.value,
}))
const approveAll = () => {
  if (notYet.value) return Promise.reject(new Error(`${notYet.value}。`))
  approveTogether(batch.value)
  at.value = undefined
  return Promise.resolve()
}

const title = computed(() => {
  if (!queue.data.value || !hasPermission('suit.review')) return '复核'
  return waiting.value ? `${waiting.value} 件待复核` : '暂无待复核的起诉材料'
})
/** The number of pending decisions, such as repayment plans, that are made on other pages. */
const elsewhere = computed(() => {
  const counts = today.data.value?.counts
  return Math.max(counts?.decisions ?? 0, counts?.worklists ?? 0)
})
/**
 * The to-do tasks that ask the reviewer for a confirmation. Each is decided on its case's own page,
 * next to the changed records.
 */
const confirming = computed(() =>
  today.data.value?.groups.flatMap((group) => group.tasks).filter((t) => t.kind === 'confirm'),
)
</script>

<template>
  <PageHeader :title="title">
    <template v-if="waiting && queue.data.value?.due"
      >其中 {{ queue.data.value.due }} 件须于今日 24:00 前提交法院。</template
    >
    <template v-if="today.data.value?.counts.worklists"
      >另有
      <RouterLink to="/today">{{ today.data.value.counts.worklists }} 项和解审批或工单</RouterLink
      >待办理。</template
    >
    <template v-for="task in confirming" :key="task.link"
      >另有 <RouterLink :to="task.link">{{ task.title }}</RouterLink>。</template
    >
  </PageHeader>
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
    v-if="asked.error.value"
    class="panel above"
    kind="error"
    title="“放弃办理”加载失败"
    :says="asked.error.value"
  />
  <EmptyState
    v-if="moved.error.value"
    class="panel above"
    kind="error"
    title="申请加载失败"
    :says="moved.error.value"
  />
  <section
    v-if="isSeeking || [queue, moved].some((one) => !one.data.value && !one.error.value)"
    class="panel"
  >
    <EmptyState kind="loading" />
  </section>
  <Worklist
    v-else-if="items.length"
    v-model="at"
    :groups="groups"
    :fetch-all="fetchAll"
    label="待复核"
  >
    <template #below>
      <div v-if="batch.length" class="together">
        <ActionButtons :acts="[together]" small :run="approveAll" />
      </div>
    </template>
    <template #default="{ item }">
      <Decision
        v-if="item.draft"
        :key="keyOf(item.draft)"
        :draft="item.draft"
        @decided="openNext(item.draft)"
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
        @decided="asked.reload"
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
    <EmptyState
      v-else-if="elsewhere"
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
