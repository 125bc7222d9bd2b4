<script setup lang="ts">
import { computed, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import ListExportButtons from '../common/ListExportButtons.vue'
import { getDataOrThrow } from '../common/client'
import { longDate, monthDay } from '../common/format'
import type { ExportColumn } from '../common/list-export'
import { useLoad } from '../common/use-load'
import { hasPermission, session } from '../common/session'
import { bank } from './api-client'
import PageHeader from './ui/PageHeader.vue'
import ViewTabs from './ui/ViewTabs.vue'
import type { Values } from './ui/types'
import FigureTable from './reports/FigureTable.vue'
import PeriodForm from './reports/PeriodForm.vue'
import ReportChart from './reports/ReportChart.vue'
import { monthlyCashBars, openDebtBars } from './reports/report-bars'
import { formatYearMonth } from './reports/suit-report'
import {
  GROUPING_LABELS,
  FIGURE_LABELS,
  CASH,
  FEES,
  PARTS,
  STEPS,
  STOCK,
  STOPPED,
  ADJUSTMENTS,
  IN_KIND,
  LEDGER,
  buildFigureCells,
  figureToExportColumn,
  linkToFigureEvents,
  sortedRecoveryRows,
  monthToDatePeriod,
  buildRecoveryTable,
  formatRecoveryFigure,
  presetReportPeriods,
  withoutUnusedColumns,
  yearToDatePeriod,
  type RecoveryGrouping,
  type RecoveryFigureKey,
  type RecoveryReportRow,
} from './reports/recovery-report'

/**
 * The groupings of the debt recovery report. The report counts each event, such as a payment, on
 * the day on which it happened.
 */
const VIEWS: { key: RecoveryGrouping; name: string }[] = [
  { key: 'month', name: '按月' },
  { key: 'branch', name: '按支行' },
  { key: 'officer', name: '按经办' },
  { key: 'stage', name: '在办案件' },
]
/** The report's period and grouping are in the URL, so that the back button restores them. */
const route = useRoute()
const router = useRouter()
const grouping = computed(() => VIEWS.find(({ key }) => key === route.query.by)?.key ?? 'month')
const updateUrlQuery = (query: Values) => router.replace({ query: { ...route.query, ...query } })
const fetchRecoveryReport = ({ from, to }: Values) =>
  getDataOrThrow(bank.GET('/api/reports/recoveries', { params: { query: { from, to } } }))
const {
  data: report,
  error,
  reload,
} = useLoad(() => fetchRecoveryReport(route.query as Values), 60)
watch([() => route.query.from, () => route.query.to], reload)

const today = computed(() => session.value!.today)
const period = computed(
  () => report.value && `${longDate(report.value.from)}至${longDate(report.value.to)}`,
)
const title = computed(() => {
  const total = report.value?.total
  if (!total) return '清收报表'
  const cash =
    total.unknown_cash && !total.all_cash
      ? '期间收回不详'
      : `期间收回${total.unknown_cash ? '至少' : ''} ${formatRecoveryFigure(total, 'all_cash')} 元`
  const doubt = total.in_doubt
    ? `，另有 ${formatRecoveryFigure(total, 'in_doubt')} 元可能重复，待核对`
    : ''
  return total.unknown_cash && Number(total.book_fall) > 0
    ? `${cash}${doubt}，账面本金减少 ${formatRecoveryFigure(total, 'book_fall')} 元`
    : cash + doubt
})
const columnHeadersFor = (figures: RecoveryFigureKey[]) =>
  figures.map((figure) => ({ name: FIGURE_LABELS[figure] }))

const soFarColumns = computed(() =>
  withoutUnusedColumns(
    [
      'all_cash',
      'in_doubt',
      'book_fall',
      'unknown_cash',
      'all_principal',
      'filed',
      'decided',
      'awarded',
      'net_fees',
    ],
    { ...report.value!.month_so_far, ...report.value!.year_so_far },
  ),
)
const soFar = computed(() => {
  const { to, month_so_far, year_so_far } = report.value!
  return [
    { name: formatYearMonth(to.slice(0, 7)), days: monthToDatePeriod(to), figures: month_so_far },
    { name: `${to.slice(0, 4)}年累计`, days: yearToDatePeriod(to), figures: year_so_far },
  ].map(({ name, days, figures }) => ({
    name,
    cells: buildFigureCells(figures, soFarColumns.value, (figure) =>
      linkToFigureEvents(days, figure),
    ),
  }))
})

/** A month can be unknown although its year is known. */
const seen = computed((): RecoveryReportRow['figures'] =>
  Object.assign(
    {},
    ...(report.value?.[grouping.value] ?? []).map((row) => row.figures),
    report.value?.total,
  ),
)
const tables = computed((): { name: string; says: string; figures: RecoveryFigureKey[] }[] => {
  const { stopped, raised, lowered, in_kind } = report.value?.total ?? {}
  const undated = report.value?.undated
  if (grouping.value === 'stage')
    return [
      {
        name: '在办案件',
        says: '截至今日，与所选期间无关',
        figures: stopped ? [...STOCK, ...STOPPED] : STOCK,
      },
    ]
  const isOfOfficers = grouping.value === 'officer'
  return [
    {
      name: '现金收回',
      says: `全部逾期贷款，按到账当日的状态分列${seen.value.book_fall ? '；账面本金减少按余额的日期统计，不含核销和转让，不与现金相加' : ''}`,
      figures: [...CASH, ...withoutUnusedColumns(['in_doubt', 'book_fall', ...LEDGER], seen.value)],
    },
    {
      name: '诉讼案件回款',
      says: isOfOfficers ? '计入到账当日的经办人' : '按到账日统计，含已核销的案件',
      figures: isOfOfficers ? ['receipts', ...PARTS] : ['receipts', ...PARTS, 'rate_cash'],
    },
    ...(in_kind
      ? [{ name: '以物抵债', says: '按裁定生效日统计，不计入收回', figures: IN_KIND }]
      : []),
    {
      name: '起诉和裁判',
      says: `按收件日（不详的按立案日）和裁判日统计${undated ? `，${undated} 件因两日均不详未计入起诉` : ''}`,
      figures: STEPS,
    },
    { name: '诉讼费用', says: '按缴费日和退费到账日统计', figures: FEES },
    ...(raised || lowered
      ? [{ name: '余额核定的调整', says: '按核定基准日统计，不计入收回', figures: ADJUSTMENTS }]
      : []),
  ]
})
const shown = computed(() =>
  tables.value.map((table) => ({
    ...table,
    figures: withoutUnusedColumns(table.figures, seen.value),
  })),
)
const columns = computed<ExportColumn<RecoveryReportRow>[]>(() => [
  [GROUPING_LABELS[grouping.value], (line) => line.name],
  ...tables.value.flatMap(({ figures }) => figures.map(figureToExportColumn)),
])
</script>

<template>
  <PageHeader :title="title">
    <template v-if="report">
      {{ period }}。今日在办 {{ report.total.open ?? 0 }} 件。
      <span v-if="report.left" class="soon">数据正在更新，请稍后刷新。</span>
    </template>
    <template #do>
      <PeriodForm :period="report" :check="fetchRecoveryReport" />
      <ListExportButtons
        v-if="report?.[grouping].length"
        :name="grouping === 'stage' ? '在办案件统计' : '清收报表'"
        :rows="sortedRecoveryRows(report, grouping)"
        :total="{ key: '', name: '', figures: report.total }"
        :columns="columns"
        :filter="grouping === 'stage' ? `截至${longDate(today)}` : period"
      />
    </template>
  </PageHeader>
  <p class="links no-print">
    <span class="soft">统计期间</span>
    <RouterLink
      v-for="(days, name) in presetReportPeriods(today)"
      :key="name"
      :to="{ query: { ...route.query, ...days } }"
      replace
      >{{ name }}</RouterLink
    >
    <RouterLink class="other" to="/reports/filed">按起诉时间统计</RouterLink>
  </p>
  <EmptyState v-if="error" kind="error" title="报表加载失败" :says="error">
    <el-button size="small" @click="reload">重试</el-button>
  </EmptyState>
  <EmptyState v-else-if="!report" kind="loading" />
  <template v-else>
    <section class="panel so-far">
      <FigureTable
        :head="`截至${monthDay(report.to)}`"
        :columns="columnHeadersFor(soFarColumns)"
        :rows="soFar"
        label="当月和当年"
      />
    </section>
    <p v-if="report.total.undated_fees" class="note">
      <RouterLink :to="linkToFigureEvents(report, 'undated_fees')"
        >另有
        {{ formatRecoveryFigure(report.total, 'undated_fees') }} 元诉讼费的缴费日期不明</RouterLink
      >，未计入任何期间。
    </p>
    <p v-if="seen.unknown_cash || seen.ledger_cash" class="note">
      <template v-if="report.payments_since"
        >{{
          longDate(report.payments_since)
        }}起按登记的回款计；导入前、该日之前，以及余额减少而未登记回款的，收回不详。</template
      >
      <template v-else
        >导入前和最近一份台账之后的收回不详；已在本系统逐笔登记回款的，请复核人<RouterLink
          v-if="hasPermission('setting.change')"
          to="/settings?form=payments"
          >设置起始日</RouterLink
        ><template v-else>在“设置”中填写起始日</template>。</template
      >
      台账收回是前后两份台账的累计收回之差，不含已登记的回款；“本年收回”中月份不详的只计入全年。
    </p>
    <p v-if="report.unrated" class="note">
      {{ report.unrated }}
      件案件的起诉金额或截至期末的收回金额不详，未计入累计收回率：可在案件页的“更多”中登记。
    </p>
    <ReportChart
      v-if="report.monthly_cash.some(Number)"
      title="各月收回现金"
      head="月份"
      :bars="monthlyCashBars(report)"
    />
    <ReportChart
      v-if="report.stage.length"
      title="各阶段今日欠款"
      head="阶段"
      :bars="openDebtBars(report)"
    />
    <ViewTabs
      :model-value="grouping"
      :views="VIEWS"
      label="分组方式"
      @update:model-value="(by) => updateUrlQuery({ by })"
    />
    <EmptyState
      v-if="!report[grouping].length"
      kind="empty"
      :title="grouping === 'stage' ? '暂无在办案件' : '该期间无回款、起诉和裁判'"
      says="逾期贷款有还款，或法院收件后，即计入报表。"
    />
    <template v-for="{ name, says, figures } in shown" v-else :key="name">
      <h2>
        {{ name }} <span class="note">{{ says }}</span>
      </h2>
      <section class="panel">
        <FigureTable
          :head="GROUPING_LABELS[grouping]"
          :columns="columnHeadersFor(figures)"
          :rows="buildRecoveryTable(report, grouping, figures)"
          :label="name"
        />
      </section>
    </template>
  </template>
</template>

<style scoped>
.links {
  display: flex;
  margin-bottom: var(--s3);
}
.links a {
  margin-left: var(--s4);
}
.links .other {
  margin-left: auto;
}
.so-far {
  margin-bottom: var(--s3);
}
h2 {
  margin: 16px 0 8px;
}
h2 .note {
  margin-left: 8px;
  font-weight: 400;
}
</style>
