<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import ListExportButtons from '../common/ListExportButtons.vue'
import { joinFilterLabels } from '../common/list-export'
import { hasPermission, session } from '../common/session'
import { keepOpenForm } from '../common/unsaved-input'
import FiledCaseDetails from './FiledCaseDetails.vue'
import SubmitSuits from './SubmitSuits.vue'
import { useMenuCounts } from './menu-counts'
import BulkProgress from './progress/BulkProgress.vue'
import type { ProgressStep } from './progress/table'
import { mayStartCollection } from './robots/attention-counts'
import { useRobotCollection } from './robots/collection-request'
import BulkActions from './suits/BulkActions.vue'
import CaseTable from './suits/CaseTable.vue'
import EmptyList from './suits/EmptyList.vue'
import HearingAttendee from './suits/HearingAttendee.vue'
import ListTotal from './suits/ListTotal.vue'
import LoanScreeningResults from './suits/LoanScreeningResults.vue'
import SuitListFilters from './suits/SuitListFilters.vue'
import { draftSuitsForLoans, drafting } from './suits/drafting'
import { useListedMemos } from './suits/memos'
import { describeMeasure, type ListedLoan, type SuitListRow as Row } from './suits/rows'
import { parseSort, sortAfterClick, sortRows } from './suits/sorting'
import { useCaseSources } from './suits/sources'
import { describeCaveats, describeRecovered, describeTotal, totalOf } from './suits/total'
import { NO_FILTER, WHOLE_TAB, useUrlSyncedFilter } from './suits/url-filter'
import * as views from './suits/views'
import ActionButtons from './ui/ActionButtons.vue'
import PageHeader from './ui/PageHeader.vue'
import ViewTabs from './ui/ViewTabs.vue'
import WorklistItem from './ui/WorklistItem.vue'
import { sendAction } from './ui/send-action'
import type { PageAction, Values } from './ui/types'

/** The one list of overdue loans and suits. suits/views.ts describes its tabs. */
const today = computed(() => session.value!.today)
const { filter, change } = useUrlSyncedFilter()
const view = computed(() => views.viewOfFilter(filter.value))
const chosen = shallowRef(new Set<string>())
const { answers, rows, error, isLoaded, reload } = useCaseSources(
  computed(() => view.value.key),
  filter,
  chosen,
)

const branches = computed(() => [...new Set(rows.value.map((row) => row.branch))].filter(Boolean))
const courts = computed(() =>
  [...new Set(rows.value.flatMap((row) => row.court || []))].sort((a, b) =>
    a.localeCompare(b, 'zh'),
  ),
)
const memos = useListedMemos(() => !!filter.value.q)
const filtered = computed(() =>
  views.filterRows(rows.value, filter.value, today.value, memos.searchTextOf),
)
const tabs = computed(() =>
  views.VIEWS.filter((tab) => !tab.isFilter).map((tab) => ({
    ...tab,
    n: answers.value.list && filtered.value.filter((row) => views.isInView(row, tab)).length,
  })),
)
const router = useRouter()
const openTab = (key: string) =>
  key === views.PROPERTY_TAB.key
    ? router.push(views.PROPERTY_TAB.path)
    : change({ ...WHOLE_TAB, view: key })
const inView = computed(() =>
  views.rowsOfView(filtered.value, view.value, filter.value, today.value),
)
const sort = computed(() => parseSort(filter.value.sort, view.value))
const found = computed(() => {
  const { stage } = filter.value
  const inStage = inView.value.filter((row) => !stage || views.isInStage(row, stage))
  return isLoaded.value ? sortRows(inStage, view.value, sort.value) : []
})
const total = computed(() => totalOf(found.value))
const recovered = computed(() => describeRecovered(found.value))
const caveats = computed(() =>
  [view.value.sums?.(found.value, answers.value) || [], describeCaveats(found.value)].flat(),
)
// When the last case leaves the chosen stage, show the cases in their new stages.
watch([found, filter], ([now, asked], [before, askedBefore]) => {
  if (asked === askedBefore && asked.stage && before.length && !now.length) change({ stage: '' })
})

const open = ref<string>()
const findRow = (key?: string) =>
  key ? rows.value.find((row) => row.key === key || row.settlement?.key === key) : undefined
const linked = computed(() => findRow(filter.value.case))
watch([filter, () => linked.value?.key], ([, key]) => (open.value = key))
/** A linked case stands first, in whatever stage. So does an open one that has left the tab. */
const listed = computed(() => {
  const opened = findRow(open.value)
  const top = [linked.value, opened && !found.value.includes(opened) && opened]
  return [...new Set([...top.flatMap((row) => row || []), ...found.value])]
})

const robots = useRobotCollection()
const chosenRows = computed(() => rows.value.filter((row) => chosen.value.has(row.key)))
const chosenListed = computed(() => listed.value.filter((row) => chosen.value.has(row.key)))
/** Loans and suits have different bulk actions, so only one of the two is chosen at a time. */
const choose = (some: Row[], isChosen: boolean) => {
  const keys = new Set(!some[0]?.loan === !chosenRows.value[0]?.loan ? chosen.value : [])
  for (const { key } of some) keys[isChosen ? 'add' : 'delete'](key)
  chosen.value = keys
  if (!drafting.isRunning) drafting.results = []
  robots.clearOutcome()
}
const listedSuits = computed(() =>
  listed.value.filter((row) => !row.loan && row.view && hasPermission('suit.assign')),
)
const clearChoice = () => (chosen.value = new Set())
const isReadyToFile = ({ filing }: Row) => filing?.stage === 'ready' && !filing.is_changed
const toFile = computed(() =>
  (chosenRows.value[0]?.suit ? chosenListed : found).value.filter(isReadyToFile),
)

/** The table of 登记进展 replaces the list. The cases stay chosen, so that the next step follows. */
const progress = shallowRef<{ step: ProgressStep; suits: Row[]; otherNames: string[] }>()
keepOpenForm('progress', { progress })
const openProgress = (step: ProgressStep) => {
  const inOrder = new Set([...chosenListed.value, ...chosenRows.value])
  const others = rows.value.filter((row) => row.suit && row.view !== 'ended' && !inOrder.has(row))
  progress.value = {
    step,
    suits: [...inOrder],
    otherNames: others.map((row) => row.borrower),
  }
}
/** The server's list learns of a new entry a moment later. */
const LIST_LAG_MS = 2000
const progressOutcome = ref('')
const closeProgress = (says: string) => {
  progress.value = undefined
  progressOutcome.value = says
  scrollTo(0, 0)
  reload()
  setTimeout(reload, LIST_LAG_MS)
}
watch([chosen, filter], () => (progressOutcome.value = ''))

const draft = async (loans: ListedLoan[], overrideReasons?: Record<string, string>) => {
  if (drafting.isRunning) return
  await draftSuitsForLoans(loans, overrideReasons)
  clearChoice()
  reload()
}
const lacking = computed(() => found.value.filter((row) => row.loan?.reason === '缺少必填内容'))
const collect = async (some: Row[]) => {
  if (await robots.collect(some.map((row) => row.contractNo))) clearChoice()
}
const settle = (loan: string) => async (action: PageAction, values: Values) => {
  await sendAction(`/api/settlements/${loan}/events`, action, values)
  reload()
}

const heading = computed(() => {
  const kind = answers.value.todos?.[0]?.kind
  if (kind) return `${kind} ${found.value.length} 件`
  return isLoaded.value ? view.value.heading?.(found.value, answers.value) : undefined
})
const name = computed(() => (view.value.key === 'all' ? '诉讼案件' : view.value.name))
const menuCounts = useMenuCounts()
/** Names the event or the row of 待办事项 whose cases are shown. */
const selectionLabel = computed(() => {
  const { news, todo } = filter.value
  if (todo) return `有“${answers.value.todos?.[0]?.kind ?? '所选'}”待办`
  const line = menuCounts.data.value?.since.find(({ link }) => link.endsWith(`=${news}`))
  return news && `昨日以来${line?.what ?? '有新进展'}`
})
const conditions = computed(() => {
  const { stage, batch, q, branch, court, idle, within, officer } = filter.value
  return joinFilterLabels(
    stage && '按阶段筛选',
    batch,
    selectionLabel.value,
    branch,
    court,
    idle && `${idle} 个月无进展`,
    views.RECOVERIES[filter.value.recovered]?.name,
    officer && `${found.value[0]?.suit?.officer ?? ''}经办`,
    within && `${within} 天内到期`,
    q && `含“${q}”`,
  )
})
const unscreened = computed(() =>
  answers.value.list?.left ? `另有 ${answers.value.list.left} 笔筛查中` : '',
)
</script>

<template>
  <BulkProgress v-if="progress" v-bind="progress" @close="closeProgress" />
  <PageHeader v-else :title="heading ?? name">
    <template #do>
      <template v-if="view.key === 'hearing' && found.length">
        <a v-if="answers.hearing?.mine" href="/api/hearings/calendar?whose=mine" download
          >导出本人日历（{{ answers.hearing.mine }} 场）</a
        >
        <a href="/api/hearings/calendar" download>导出全部日历</a>
      </template>
      <RouterLink v-else to="/suits/import">导入贷款和案件</RouterLink>
      <el-button
        v-if="mayStartCollection && lacking.length"
        :loading="robots.isSending.value"
        @click="collect(lacking)"
        >采集缺失信息（{{ lacking.length }} 件）</el-button
      >
      <ListExportButtons
        v-if="found.length"
        :name="name"
        :rows="(showProgress) => memos.prepareExport(found, showProgress)"
        :columns="memos.addColumns(views.exportedColumns(view))"
        :printed-columns="views.printedColumns(view)"
        :filter="
          joinFilterLabels(conditions, unscreened, describeTotal(total), recovered, ...caveats)
        "
      />
    </template>
  </PageHeader>
  <section v-if="!progress" class="panel" aria-label="诉讼案件">
    <ViewTabs
      :model-value="view.isFilter ? 'all' : view.key"
      :views="[...tabs, views.PROPERTY_TAB]"
      label="贷款和案件分类"
      @update:model-value="openTab"
    />
    <SuitListFilters
      :filter="filter"
      :rows="inView"
      :branches="branches"
      :courts="courts"
      :batches="view.key === 'filing' ? answers.filing?.batches : undefined"
      @change="change"
    />
    <EmptyState v-if="error" kind="error" title="列表加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <EmptyState
      v-if="filter.q && memos.error.value"
      kind="error"
      title="备注加载失败，未在备注中查找"
      :says="memos.error.value"
    >
      <el-button size="small" @click="memos.load">重试</el-button>
    </EmptyState>
    <EmptyState
      v-if="unscreened"
      kind="partial"
      :title="unscreened"
      says="列表尚不完整，请稍后刷新。"
    >
      <el-button size="small" @click="reload">刷新</el-button>
    </EmptyState>
    <p v-if="progressOutcome" class="bar" role="status">{{ progressOutcome }}</p>
    <p v-if="selectionLabel && isLoaded" class="bar">
      仅显示{{ selectionLabel }}的 {{ found.length }} 件。
      <button type="button" class="link" @click="change(WHOLE_TAB)">查看全部</button>
    </p>
    <SubmitSuits
      v-if="view.key === 'filing' && hasPermission('suit.file') && found.some(isReadyToFile)"
      :ready="toFile.map((row) => row.key)"
      :name="answers.filing!.new_batch"
      :is-by-hand="answers.filing!.is_by_hand"
    />
    <ListTotal
      v-if="found.length"
      :count="found.length"
      :total="total"
      :recovered="recovered"
      :caveats="caveats"
    />
    <CaseTable
      v-if="isLoaded && listed.length"
      v-slot="{ row }"
      v-model:open="open"
      :rows="listed"
      :view="view"
      :filter="filter"
      :chosen="chosen"
      :sort="sort"
      @choose="choose"
      @sort="(column) => change({ sort: sortAfterClick(sort, column) })"
    >
      <HearingAttendee
        v-if="view.key === 'hearing' && row.hearing"
        :hearing="row.hearing"
        @changed="reload"
      />
      <WorklistItem v-else-if="view.key === 'settlement' && row.settlement" :item="row.settlement">
        <ActionButtons
          :acts="row.settlement.acts"
          :about="row.settlement.key"
          :run="settle(row.settlement.key)"
        />
      </WorklistItem>
      <ul v-else-if="view.key.startsWith('enforc') && row.enforcement?.measures.length">
        <li v-for="(one, i) in row.enforcement.measures" :key="i">{{ describeMeasure(one) }}</li>
      </ul>
      <LoanScreeningResults
        v-else-if="row.loan"
        :id="row.key"
        @draft="(why) => draft([row.loan!], why)"
      />
      <FiledCaseDetails
        v-else-if="row.filing || row.suit?.filed || row.stage === 'ready'"
        :reference="row.key"
        :stage="row.filing?.stage ?? row.stage"
        :is-by-hand="answers.filing?.is_by_hand"
        :today="today"
        @changed="reload"
      />
      <RouterLink v-else :to="`/suits/${row.key}`">查看案件</RouterLink>
    </CaseTable>
    <EmptyList v-else-if="isLoaded && !memos.isLoading.value && !conditions" />
    <EmptyState
      v-else-if="isLoaded && !memos.isLoading.value"
      kind="empty"
      title="暂无符合条件的案件"
      :says="conditions"
    >
      <el-button @click="change(NO_FILTER)">清除条件</el-button>
    </EmptyState>
    <EmptyState v-else-if="!error" kind="loading" />
  </section>
  <BulkActions
    v-if="!progress"
    :chosen="chosenRows"
    :hidden="chosenRows.length - chosenListed.length"
    :listed-suits="listedSuits.length"
    :is-in-filing-tab="view.key === 'filing'"
    :robots="robots"
    @collect="collect(chosenRows)"
    @draft="draft"
    @progress="openProgress"
    @changed="reload"
    @choose-suits="choose(listedSuits, true)"
    @clear="clearChoice"
  />
</template>
