<script setup lang="ts">
import { computed, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import ListExportButtons from '../../common/ListExportButtons.vue'
import { getDataOrThrow } from '../../common/client'
import { longDate, formatYuan } from '../../common/format'
import type { ExportColumn } from '../../common/list-export'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import PageHeader from '../ui/PageHeader.vue'
import ViewTabs from '../ui/ViewTabs.vue'
import type { Values } from '../ui/types'
import FigureTable from './FigureTable.vue'
import MonthlyClaimsChart from './MonthlyClaimsChart.vue'
import PeriodForm from './PeriodForm.vue'
import {
  GROUPING_LABELS,
  EFFORTS,
  MEASURES,
  RESULTS,
  toExportColumn,
  sortedReportRows,
  formatPercentage,
  isCashUnknown,
  buildSuitReportTable,
  RATE_BASE,
  linkToFigureSuits,
  type ReportGrouping,
  type SuitReportRow,
} from './suit-report'

const VIEWS: { key: ReportGrouping; name: string }[] = [
  { key: 'month', name: '按月' },
  { key: 'branch', name: '按支行' },
  { key: 'officer', name: '按经办' },
  { key: 'court', name: '按法院' },
]
/** The report's period and grouping are in the URL, so that the back button restores them. */
const route = useRoute()
const router = useRouter()
const grouping = computed(() => VIEWS.find(({ key }) => key === route.query.by)?.key ?? 'month')
const updateUrlQuery = (query: Values) => router.replace({ query: { ...route.query, ...query } })
const fetchFiledSuitsReport = ({ from, to }: Values) =>
  getDataOrThrow(bank.GET('/api/reports', { params: { query: { from, to } } }))
const {
  data: report,
  error,
  reload,
} = useLoad(() => fetchFiledSuitsReport(route.query as Values), 60)
watch([() => route.query.from, () => route.query.to], reload)

const period = computed(
  () => report.value && `${longDate(report.value.from)}至${longDate(report.value.to)}`,
)
const title = computed(() => {
  const {
    suits,
    recovered = '0.00',
    priced_recovered,
    claimed,
    rate_base,
  } = report.value?.total ?? {}
  const share = formatPercentage(priced_recovered, rate_base)
  if (!suits) return '诉讼报表'
  if (isCashUnknown(report.value!.total)) return share ? `收回率 ${share}%` : '收回金额不详'
  const words = priced_recovered === recovered && rate_base === claimed ? '占起诉金额的' : '收回率'
  return `已收回 ${formatYuan(recovered)} 元${share === undefined ? '' : `，${words} ${share}%`}`
})

/**
 * The sub-branch or court with the longest time from filing to acceptance. It is reported only if
 * that time exceeds the legal seven days and is at least twice the overall time. Groups of fewer
 * than three suits are ignored.
 */
const slowest = computed(() => {
  const all = report.value
  if (!all) return undefined
  return (['branch', 'court'] as const)
    .flatMap((by) =>
      sortedReportRows(all, by).map((line) => ({ by, line, days: line.figures.accept_days ?? 0 })),
    )
    .filter(
      ({ line, days }) =>
        line.figures.suits! >= 3 && days > 7 && days >= 2 * all.total.accept_days!,
    )
    .sort((a, b) => b.days - a.days)[0]
})
const columns = computed<ExportColumn<SuitReportRow>[]>(() => [
  [GROUPING_LABELS[grouping.value], (line) => line.name],
  ...[...MEASURES, RATE_BASE].map(toExportColumn),
])
</script>

<template>
  <PageHeader :title="title">
    <template #before><RouterLink to="/reports">返回清收报表</RouterLink></template>
    <template v-if="report">
      {{ period }}起诉 {{ report.total.suits }} 件，{{ formatYuan(report.total.claimed!) }} 元。
      <span v-if="report.undated">另有 {{ report.undated }} 件起诉日和立案日不详，未计入。</span>
      <span v-if="report.total.provisional"
        >待核定的欠款暂计 {{ formatYuan(report.total.provisional) }} 元，未计入胜诉未收。</span
      >
      <RouterLink v-if="report.total.unpriced" :to="linkToFigureSuits(report, 'unpriced')"
        >{{ report.total.unpriced }} 件无起诉金额，不计入收回率基数</RouterLink
      >
      <RouterLink v-if="report.total.unrated" :to="linkToFigureSuits(report, 'unrated')"
        >{{ report.total.unrated }} 件此前已收回的金额不详，不计入收回率</RouterLink
      >
      <RouterLink
        v-else-if="report.total.rate_base !== report.total.claimed"
        :to="linkToFigureSuits(report, 'rate_base')"
        >再次起诉的债权在收回率中只计一次</RouterLink
      >
      <span v-if="report.total.unknown_cash"
        >{{ report.total.unknown_cash }} 件导入案件的“收回”只含逐笔登记的回款。</span
      >
      <span v-if="report.total.recovered_before"
        >收回率另含此前已收回的 {{ formatYuan(report.total.recovered_before) }} 元。</span
      >
      <span v-if="report.left" class="soon">数据正在更新，请稍后刷新。</span>
    </template>
    <template #do>
      <PeriodForm :period="report" :check="fetchFiledSuitsReport" />
      <ListExportButtons
        v-if="report?.total.suits"
        name="诉讼报表"
        :rows="sortedReportRows(report, grouping)"
        :total="{ key: '', name: '', figures: report.total }"
        :columns="columns"
        :filter="period"
      />
    </template>
  </PageHeader>
  <EmptyState v-if="error" kind="error" title="报表加载失败" :says="error">
    <el-button size="small" @click="reload">重试</el-button>
  </EmptyState>
  <EmptyState v-else-if="!report" kind="loading" />
  <EmptyState
    v-else-if="!report.total.suits"
    kind="empty"
    title="该期间无起诉案件"
    says="法院收件后，案件计入报表。"
  />
  <template v-else>
    <p v-if="slowest" class="panel remark">
      <b>{{ slowest.line.name }}</b> 立案用时 {{ slowest.days }} 天，全部案件为
      {{ report.total.accept_days }} 天。
      <RouterLink :to="linkToFigureSuits(report, 'accept_days', slowest.by, slowest.line)"
        >查看案件</RouterLink
      >
    </p>
    <ViewTabs
      :model-value="grouping"
      :views="VIEWS"
      label="分组方式"
      @update:model-value="(by) => updateUrlQuery({ by })"
    />
    <section class="panel">
      <MonthlyClaimsChart v-if="grouping === 'month'" :report="report" />
      <FigureTable
        :head="GROUPING_LABELS[grouping]"
        :columns="RESULTS"
        :rows="buildSuitReportTable(report, grouping, RESULTS)"
        label="起诉和收回"
      />
    </section>
    <h2>费用和用时 <span class="note">用时为已完成该阶段案件的中位数</span></h2>
    <section class="panel">
      <FigureTable
        :head="GROUPING_LABELS[grouping]"
        :columns="EFFORTS"
        :rows="buildSuitReportTable(report, grouping, EFFORTS)"
        label="费用和用时"
      />
    </section>
  </template>
</template>

<style scoped>
.remark {
  padding: 10px 16px;
  margin-bottom: var(--s3);
  border-left: 3px solid var(--warn);
}
.says p a + a {
  margin-left: 8px;
}
h2 {
  margin: 20px 0 8px;
}
h2 .note {
  margin-left: 8px;
  font-weight: 400;
}
</style>
