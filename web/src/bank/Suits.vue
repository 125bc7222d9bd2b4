<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import StatusBadge from '../common/StatusBadge.vue'
import { getDataOrThrow } from '../common/client'
import { formatDateWithYearIfFar, daysBetween, daysLeftText, formatYuan } from '../common/format'
import { useKeyboardShortcuts } from '../common/keyboard'
import { useLoad } from '../common/use-load'
import { isPrinting } from '../common/print'
import { hasPermission, session } from '../common/session'
import { useVirtualScroll } from '../common/virtual-scroll'
import ListExportButtons from '../common/ListExportButtons.vue'
import { joinFilterLabels, type ExportColumn } from '../common/list-export'
import { bank } from './api-client'
import ReassignBar from './officers/ReassignBar.vue'
import { useSuitSelection } from './officers/suit-selection'
import { useRobotCollection } from './robots/collection-request'
import BulkDrafting from './suits/BulkDrafting.vue'
import SuitListFilters from './suits/SuitListFilters.vue'
import LoanScreeningResults from './suits/LoanScreeningResults.vue'
import { useUrlSyncedFilter } from './suits/url-filter'
import { draftSuitsForLoans, drafting } from './suits/drafting'
import {
  VIEWS,
  matchesSuitListFilter,
  loanToListRow,
  suitToListRow,
  type ListedLoan,
  type SuitListRow,
} from './suits/rows'
import { useVisibleColumns } from './suits/columns'
import { useRowCursor } from './suits/row-cursor'

/**
 * ROW_HEIGHT is in px and must match the CSS. SPARE_ROWS is the number of rows drawn beyond the
 * viewport, enough to make up for the height of an expanded row.
 */
const ROW_HEIGHT = 38,
  SPARE_ROWS = 20
/** A limitation or guarantee period that ends within this many days is shown in red. */
const SOON_DAYS = 7

const router = useRouter()
const today = computed(() => session.value!.today)
const mayDraft = computed(() => hasPermission('suit.draft'))
const mayReassign = computed(() => hasPermission('suit.assign'))
const hasTicks = computed(() => (mayDraft.value || mayReassign.value) && !isPrinting.value)
const { data, error, reload } = useLoad(() => getDataOrThrow(bank.GET('/api/suits')), 300)

const filter = useUrlSyncedFilter()
const all = computed(() => [
  ...(data.value?.loans.map(loanToListRow) ?? []),
  ...(data.value?.suits.map(suitToListRow) ?? []),
])
const found = computed(() =>
  all.value.filter((row) => matchesSuitListFilter(row, filter.value, today.value)),
)
const resetFilter = () =>
  (filter.value = { view: 'all', stage: '', text: '', branch: '', within: 0, officer: 0 })

/**
 * 'loans' or 'suits' if the current filter shows only that kind of row, and otherwise undefined.
 */
const onlyRowKind = computed(() =>
  filter.value.stage || filter.value.officer
    ? 'suits'
    : VIEWS.find(({ key }) => key === filter.value.view)?.of,
)
const RESULT_HEADINGS = { loans: '筛查结果', suits: '案号', both: '筛查结果或案号' }
/**
 * The width in px of the case stage column, which fits the longest label. It is 0 if only loans are
 * listed, because loans have no stage.
 */
const stageWidth = computed(() => {
  if (onlyRowKind.value === 'loans') return 0
  return (
    52 + 12 * all.value.reduce((n, row) => Math.max(n, row.suit ? row.state.word.length : 0), 3)
  )
})
const visibleColumns = useVisibleColumns(stageWidth)
const body = ref<HTMLElement>()
const { first, shown, before, after } = useVirtualScroll(found, ROW_HEIGHT, body, SPARE_ROWS)
const open = ref<string>()
const toggleScreeningDetails = (row?: SuitListRow) => {
  if (row?.loan) open.value = open.value === row.key ? undefined : row.key
}
const openSuitOrExpandLoan = (row?: SuitListRow) =>
  row?.suit ? void router.push(`/suits/${row.suit.reference}`) : toggleScreeningDetails(row)
const { cursor, move } = useRowCursor(found, ROW_HEIGHT, body)
watch(filter, () => (cursor.value = 0), { deep: true })

const robots = useRobotCollection()
const chosen = ref(new Map<string, ListedLoan>())
/**
 * Sets the selected loans. It also clears the results of the last bulk action, because they are
 * shown in place of the bulk action bar.
 */
const setSelectedLoans = (loansById: Map<string, ListedLoan>) => {
  chosen.value = loansById
  if (drafting.isRunning) return
  drafting.results = []
  robots.clearOutcome()
}
const draftable = computed(() =>
  [...chosen.value.values()].filter((loan) => loanToListRow(loan).view !== 'stop'),
)
const listedSuits = computed(() => found.value.flatMap((row) => row.suit?.reference ?? []))
const suitSelection = reactive(useSuitSelection(listedSuits))
// Loans and suits have different bulk actions, so only one of the two is selected at a time.
watch(
  () => suitSelection.chosen.size,
  (n) => n && setSelectedLoans(new Map()),
)
watch(
  () => chosen.value.size,
  (n) => n && suitSelection.clear(),
)
const toggleRowSelection = (row?: SuitListRow) => {
  if (row?.suit && mayReassign.value) suitSelection.toggle(row.key)
  if (!row?.loan || !mayDraft.value) return
  const next = new Map(chosen.value)
  if (!next.delete(row.key)) next.set(row.key, row.loan)
  setSelectedLoans(next)
}
const ready = computed(() => found.value.filter((row) => row.view === 'ready'))
const hasAllReady = computed(
  () => ready.value.length > 0 && ready.value.every((row) => chosen.value.has(row.key)),
)
const toggleAllLoansReadyToSue = () => {
  const next = new Map(chosen.value)
  const had = hasAllReady.value
  for (const row of ready.value)
    if (had) next.delete(row.key)
    else next.set(row.key, row.loan!)
  setSelectedLoans(next)
}
/**
 * The number of selected loans that the filter hides. Bulk actions include these loans, so the bulk
 * action bar warns about them.
 */
const hiddenSelectedCount = computed(() => {
  const seen = new Set(found.value.map((row) => row.key))
  return [...chosen.value.keys()].filter((key) => !seen.has(key)).length
})
// Deselect the loans that have been drafted or repaid meanwhile.
watch(data, (now) => {
  const there = new Map(now?.loans.map((loan) => [loan.id, loan]))
  chosen.value = new Map(
    [...chosen.value].flatMap(([id]) => (there.has(id) ? [[id, there.get(id)!]] : [])),
  )
})

const draftSuitsAndReload = async (
  loans: ListedLoan[],
  overrideReasons?: Record<string, string>,
) => {
  if (drafting.isRunning) return
  await draftSuitsForLoans(loans, overrideReasons)
  chosen.value = new Map()
  await reload()
}
/**
 * The reason that the pre-suit check gives when a loan lacks required data. Robots can collect such
 * data.
 */
const MISSING_DATA_REASON = '缺少必填内容'
const lacking = computed(() =>
  found.value.filter((row) => row.loan && row.reason === MISSING_DATA_REASON),
)
const requestRobotCollection = async (rows: { contractNo: string }[]) => {
  if (await robots.collect(rows.map((row) => row.contractNo))) chosen.value = new Map()
}
useKeyboardShortcuts({
  j: () => move(1),
  k: () => move(-1),
  x: () => toggleRowSelection(found.value[cursor.value]),
  ' ': () => toggleScreeningDetails(found.value[cursor.value]),
  Enter: () => openSuitOrExpandLoan(found.value[cursor.value]),
  Escape: () => (open.value = undefined),
})
const title = computed(() =>
  data.value?.counts.ready ? `${data.value.counts.ready} 笔逾期贷款可起诉` : '诉讼案件',
)

const COLUMNS: ExportColumn<SuitListRow>[] = [
  ['借款人', (row) => row.borrower],
  ['合同号', (row) => row.contractNo],
  ['欠款（元）', (row) => row.total, 'money'],
  ['金额说明', (row) => row.totalLabel],
  ['逾期起始日', (row) => row.since, 'date'],
  ['状态', (row) => row.state.word],
  ['案号或说明', (row) => row.reason],
  ['最早届满', (row) => row.expiry?.on, 'date'],
  ['届满事项', (row) => row.expiry && (row.expiry.guarantor ? '保证期间' : '诉讼时效')],
  ['支行', (row) => row.branch],
  ['经办人', (row) => row.suit?.officer],
]
const conditions = computed(() => {
  const { view, stage, text, branch, within, officer } = filter.value
  return joinFilterLabels(
    VIEWS.find(({ key }) => key === view)?.name,
    stage && '按阶段筛选',
    branch,
    officer && `${found.value[0]?.suit?.officer ?? ''}经办`,
    within && `${within} 天内届满`,
    text && `含“${text}”`,
    data.value?.left && `另有 ${data.value.left} 笔筛查中`,
  )
})
</script>

<template>
  <div class="top">
    <h1>{{ title }}</h1>
    <p class="soft context">逾期贷款每日自动筛查，按期限届满先后排序。</p>
    <RouterLink to="/suits/import" class="no-print">导入存量案件</RouterLink>
    <el-button
      v-if="hasPermission('robot.collect') && lacking.length"
      class="no-print"
      :loading="robots.isSending.value"
      @click="requestRobotCollection(lacking)"
      >采集缺失信息（{{ lacking.length }} 件）</el-button
    >
    <ListExportButtons
      v-if="found.length"
      name="诉讼案件"
      :rows="found"
      :columns="COLUMNS"
      :filter="conditions"
    />
  </div>
  <section class="panel" aria-label="诉讼案件">
    <SuitListFilters v-model="filter" :rows="all" />
    <EmptyState v-if="error" kind="error" title="列表加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <EmptyState
      v-if="data?.left"
      kind="partial"
      :title="`另有 ${data.left} 笔筛查中`"
      says="列表尚不完整：当前显示上次筛查的结果，新增逾期贷款稍后列出。"
    >
      <el-button size="small" @click="reload">刷新</el-button>
    </EmptyState>
    <EmptyState v-if="!data && !error" kind="loading" />
    <table v-if="found.length" :aria-rowcount="found.length + 1">
      <caption v-if="visibleColumns.end && session?.holidays_until" class="note">
        {{
          session.holidays_until + 1
        }}
        年起的节假日安排尚未公布，其间的届满日可能顺延。
      </caption>
      <colgroup>
        <col v-if="hasTicks" class="c-tick" />
        <col class="c-name" />
        <col v-if="visibleColumns.no" class="c-no" />
        <col class="c-sum" />
        <col v-if="visibleColumns.days" class="c-days" />
        <col v-if="stageWidth" :style="{ width: isPrinting ? '10%' : `${stageWidth}px` }" />
        <col />
        <col v-if="visibleColumns.officer" class="c-officer" />
        <col v-if="visibleColumns.end" class="c-end" />
        <col v-if="visibleColumns.branch" class="c-branch" />
      </colgroup>
      <thead>
        <tr aria-rowindex="1">
          <th v-if="hasTicks" class="tick">
            <input
              v-if="onlyRowKind === 'suits' || !mayDraft"
              type="checkbox"
              :checked="suitSelection.hasAll"
              :disabled="!mayReassign || !listedSuits.length"
              aria-label="全选当前列出的案件"
              @change="suitSelection.toggleAll"
            />
            <input
              v-else
              type="checkbox"
              :checked="hasAllReady"
              :disabled="!ready.length"
              aria-label="全选当前列出的可起诉贷款"
              @change="toggleAllLoansReadyToSue"
            />
          </th>
          <th>借款人</th>
          <th v-if="visibleColumns.no">合同号</th>
          <th class="right">欠款（元）</th>
          <th v-if="visibleColumns.days" class="right">逾期</th>
          <th v-if="stageWidth">案件阶段</th>
          <th>{{ RESULT_HEADINGS[onlyRowKind ?? 'both'] }}</th>
          <th v-if="visibleColumns.officer">经办人</th>
          <th v-if="visibleColumns.end">最早届满</th>
          <th v-if="visibleColumns.branch">支行</th>
        </tr>
      </thead>
      <tbody ref="body">
        <tr v-if="before" class="space" :style="{ height: `${before}px` }" aria-hidden="true" />
        <template v-for="(row, i) in shown" :key="row.key">
          <tr
            :class="{
              cursor: first + i === cursor,
              chosen: chosen.has(row.key) || suitSelection.chosen.has(row.key),
            }"
            :aria-rowindex="first + i + 2"
            @click="cursor = first + i"
          >
            <td v-if="hasTicks" class="tick">
              <input
                v-if="row.suit && mayReassign"
                type="checkbox"
                :checked="suitSelection.chosen.has(row.key)"
                :aria-label="`移交${row.borrower}一案`"
                @change="toggleRowSelection(row)"
              />
              <input
                v-else-if="row.loan && mayDraft"
                type="checkbox"
                :checked="chosen.has(row.key)"
                :aria-label="`选中${row.borrower}`"
                @change="toggleRowSelection(row)"
              />
            </td>
            <td class="name" :title="row.borrower">
              <RouterLink v-if="row.suit" :to="`/suits/${row.suit.reference}`">{{
                row.borrower
              }}</RouterLink><template v-else>{{ row.borrower }}</template>
            </td>
            <td v-if="visibleColumns.no" class="num soft" :title="row.contractNo">
              {{ row.contractNo }}
            </td>
            <td class="right num sum">
              <span v-if="row.totalLabel" class="note">{{ row.totalLabel }}&ensp;</span
              >{{ row.total ? formatYuan(row.total) : '' }}
            </td>
            <td v-if="visibleColumns.days" class="right num">
              {{ row.since ? `${daysBetween(row.since, today)} 天` : '' }}
            </td>
            <td v-if="stageWidth" class="stage">
              <StatusBadge v-if="row.suit" :tone="row.state.tone">{{ row.state.word }}</StatusBadge>
              <span v-else class="soft">未起草</span>
            </td>
            <td class="result" :title="row.reason">
              <button
                v-if="row.loan"
                type="button"
                :aria-expanded="open === row.key"
                @click="toggleScreeningDetails(row)"
              >
                <StatusBadge :tone="row.state.tone">{{ row.state.word }}</StatusBadge><span>{{
                  row.reason
                }}</span>
              </button>
              <span v-else class="soft">{{ row.reason }}</span>
            </td>
            <td v-if="visibleColumns.officer" :title="row.suit?.officer">
              {{ row.suit?.officer }}
            </td>
            <td v-if="visibleColumns.end" class="end">
              <template v-if="row.expiry">
                <span class="num">{{ formatDateWithYearIfFar(today, row.expiry.on) }}</span>
                <span
                  :class="daysBetween(today, row.expiry.on) <= SOON_DAYS ? 'urgent' : 'soft'"
                  :title="row.expiry.guarantor"
                  >{{ row.expiry.guarantor ? '保证期间' : '诉讼时效'
                  }}<template v-if="daysBetween(today, row.expiry.on) <= 90"
                    >，{{ daysLeftText(today, row.expiry.on) }}</template
                  ></span
                >
              </template>
            </td>
            <td v-if="visibleColumns.branch" class="soft" :title="row.branch">{{ row.branch }}</td>
          </tr>
          <tr v-if="row.loan && open === row.key" class="detail">
            <td v-if="hasTicks" />
            <td :colspan="visibleColumns.columns">
              <LoanScreeningResults
                :id="row.loan.id"
                @draft="(why) => draftSuitsAndReload([row.loan!], why)"
              />
            </td>
          </tr>
        </template>
        <tr v-if="after" class="space" :style="{ height: `${after}px` }" aria-hidden="true" />
      </tbody>
    </table>
    <EmptyState
      v-else-if="data && !all.length"
      kind="empty"
      :title="data.left ? '筛查尚未完成' : '存证记录中暂无需起诉的贷款'"
      says="贷款逾期并催收后，将自动在此列示。"
    />
    <EmptyState
      v-else-if="data"
      kind="empty"
      title="暂无符合条件的案件"
      says="请放宽条件，或查看全部。"
    >
      <el-button @click="resetFilter">清除条件</el-button>
    </EmptyState>
  </section>
  <BulkDrafting
    :chosen="[...chosen.values()]"
    :hidden="hiddenSelectedCount"
    :stopped="chosen.size - draftable.length"
    :robots="robots"
    @collect="requestRobotCollection([...chosen.values()].map(loanToListRow))"
    @draft="draftSuitsAndReload(draftable)"
    @clear="chosen = new Map()"
  />
  <ReassignBar
    :suits="[...suitSelection.chosen]"
    :hidden="suitSelection.hidden"
    @done="reload"
    @clear="suitSelection.clear"
  />
</template>

<style scoped src="./suits/list.css"></style>
