<script setup lang="ts">
import { useRoute } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import ListExportButtons from '../../common/ListExportButtons.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { getDataOrThrow } from '../../common/client'
import { joinFilterLabels, type ExportColumn } from '../../common/list-export'
import { useLoad } from '../../common/use-load'
import { caseStageLabel } from '../../common/case-states'
import { bank } from '../api-client'
import PageHeader from '../ui/PageHeader.vue'
import type { Values } from '../ui/types'
import { suitPagePath } from './suit-report'
import {
  FIGURE_LABELS,
  ADJUSTMENTS,
  CASH,
  FEES,
  IN_KIND,
  PARTS,
  STOCK,
  STOPPED,
  figureToExportColumn,
  formatRecoveryFigure,
  withoutUnusedColumns,
  type RecoveryFigureKey,
} from './recovery-report'

/**
 * This page lists the payments received, filings, decisions, fees or open suits that make up one
 * figure of the debt recovery report.
 */
const { from, to, by, key, name, ...query } = useRoute().query as Values
const figure = (query.figure ?? 'receipts') as RecoveryFigureKey
const fetchRecoveryEvents = (rowLimit?: 'all') =>
  getDataOrThrow(
    bank.GET('/api/reports/recoveries/events', {
      params: { query: { from, to, by, key, figure, rows: rowLimit } },
    }),
  )
const { data, error, reload } = useLoad(fetchRecoveryEvents)
const fetchAllRecoveryEvents = async () => (await fetchRecoveryEvents('all')).rows
type RecoveryEvent = Awaited<ReturnType<typeof fetchAllRecoveryEvents>>[number]

interface EventListLayout {
  name: string
  countUnit: string
  /** The header of the date column. Absent for a list whose rows have no date. */
  dateHeader?: string
  openedByFigures: RecoveryFigureKey[]
  sumColumns: RecoveryFigureKey[]
}
const RECEIPTS: EventListLayout = {
  name: '回款明细',
  countUnit: '笔',
  dateHeader: '到账日',
  openedByFigures: ['receipts', ...PARTS],
  sumColumns: PARTS,
}
const ALL_RECEIPTS: EventListLayout = {
  ...RECEIPTS,
  openedByFigures: [...CASH, 'ledger_cash', 'year_cash'],
  sumColumns: [...CASH, 'ledger_cash', 'year_cash'],
}
const LISTS: EventListLayout[] = [
  ALL_RECEIPTS,
  { ...RECEIPTS, name: '可能重复的回款', openedByFigures: ['in_doubt'], sumColumns: ['in_doubt'] },
  {
    name: '收回不详的案件',
    countUnit: '件',
    openedByFigures: ['unknown_cash'],
    sumColumns: ['all_cash'],
  },
  {
    name: '账面本金减少明细',
    countUnit: '笔',
    dateHeader: '余额日期',
    openedByFigures: ['book_fall'],
    sumColumns: ['book_fall'],
  },
  {
    name: '起诉明细',
    countUnit: '件',
    dateHeader: '收件日',
    openedByFigures: ['filed', 'claimed'],
    sumColumns: ['claimed'],
  },
  {
    name: '裁判明细',
    countUnit: '件',
    dateHeader: '裁判日',
    openedByFigures: ['decided', 'awarded', 'unentered'],
    sumColumns: ['awarded'],
  },
  {
    name: '诉讼费明细',
    countUnit: '笔',
    dateHeader: '缴费日',
    openedByFigures: ['fees'],
    sumColumns: ['fees'],
  },
  {
    name: '缴费和退费明细',
    countUnit: '笔',
    dateHeader: '缴费或到账日',
    openedByFigures: FEES,
    sumColumns: FEES,
  },
  {
    name: '诉讼费明细',
    countUnit: '笔',
    openedByFigures: ['undated_fees'],
    sumColumns: ['undated_fees'],
  },
  {
    name: '在办案件明细',
    countUnit: '件',
    openedByFigures: STOCK,
    sumColumns: ['owed', 'owed_principal'],
  },
  {
    name: '待核定案件明细',
    countUnit: '件',
    openedByFigures: STOPPED,
    sumColumns: ['provisional'],
  },
  {
    name: '以物抵债明细',
    countUnit: '笔',
    dateHeader: '裁定生效日',
    openedByFigures: IN_KIND,
    sumColumns: IN_KIND,
  },
  {
    name: '核定调整明细',
    countUnit: '笔',
    dateHeader: '核定基准日',
    openedByFigures: ADJUSTMENTS,
    sumColumns: ADJUSTMENTS,
  },
]
const list = LISTS.find(({ openedByFigures }) => openedByFigures.includes(figure)) ?? RECEIPTS
const isOfReceipts = [RECEIPTS, ALL_RECEIPTS].includes(list)
const filter = joinFilterLabels(
  list.dateHeader && from && to && `${from} 至 ${to}`,
  name,
  figure in FIGURE_LABELS && `指标：${FIGURE_LABELS[figure]}`,
)
const paymentAllocationBasis = ({ receipt, figures }: Partial<RecoveryEvent>) => {
  if (!receipt || figures?.unsplit === figures?.all_cash) return ''
  return receipt.is_judged ? '判项' : '合同'
}

/**
 * A row of the exported table. Only `figures` is required, because the totals row has nothing else.
 */
type EventOrTotalRow = Partial<RecoveryEvent> & Pick<RecoveryEvent, 'figures'>
const DAY: ExportColumn<EventOrTotalRow>[] = list.dateHeader
  ? [[list.dateHeader, (row) => row.on, 'date']]
  : []
const OF_RECEIPT: ExportColumn<EventOrTotalRow>[] = [
  ['款项类型', (row) => row.receipt?.way ?? (row.suit && '台账收回')],
  ['付款人', (row) => row.receipt?.payer],
  ['抵充依据', paymentAllocationBasis],
  ['核心交易流水号', (row) => row.receipt?.number],
  ['证据编号', (row) => row.receipt?.record],
  ['核销后收回', (row) => row.receipt && (row.figures.written_off_cash ? '是' : '否')],
]
const COLUMNS: ExportColumn<EventOrTotalRow>[] = [
  ['借款人', (row) => row.suit?.borrower],
  ['合同编号', (row) => row.suit?.contract_no],
  ['法院', (row) => row.suit?.court],
  ['案号', (row) => row.suit?.case_number],
  ['支行', (row) => row.suit?.sub_branch],
  ['经办人', (row) => row.officer],
  ['当前阶段', (row) => row.progress && caseStageLabel(row.progress)],
  ...DAY,
  ...list.sumColumns.map(figureToExportColumn),
  ...(isOfReceipts ? OF_RECEIPT : []),
]
</script>

<template>
  <PageHeader :title="data ? `${list.name}：${data.count} ${list.countUnit}` : list.name">
    <template #before>
      <RouterLink :to="{ path: '/reports', query: { from, to, by } }">返回报表</RouterLink>
    </template>
    {{ filter }}
    <b v-if="data && data.count > data.rows.length"
      >仅列出前 {{ data.rows.length }} {{ list.countUnit }}，合计、导出和打印含全部。</b
    >
    <template #do>
      <ListExportButtons
        v-if="data?.count"
        :name="list.name"
        :rows="fetchAllRecoveryEvents"
        :total="{ figures: data.total }"
        :columns="COLUMNS"
        :filter="filter"
      />
    </template>
  </PageHeader>
  <section class="panel wide" tabindex="0" :aria-label="list.name">
    <EmptyState v-if="error" kind="error" title="明细加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <EmptyState v-else-if="!data" kind="loading" />
    <EmptyState v-else-if="!data.count" kind="empty" title="无符合条件的记录" />
    <table v-else class="sheet">
      <thead>
        <tr>
          <th>借款人</th>
          <th>法院和案号</th>
          <th v-if="list.dateHeader">{{ list.dateHeader }}</th>
          <th>{{ isOfReceipts ? '款项类型' : '当前阶段' }}</th>
          <th
            v-for="sum in withoutUnusedColumns(list.sumColumns, data.total)"
            :key="sum"
            class="right"
          >
            {{ FIGURE_LABELS[sum] }}
          </th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(row, i) in data.rows" :key="i">
          <td>
            <RouterLink
              :to="row.suit.reference ? suitPagePath(row.suit) : `/loans/${row.suit.loan}`"
              >{{ row.suit.borrower || row.suit.contract_no }}</RouterLink
            >
            <p class="note">{{ row.suit.sub_branch }} {{ row.officer }}</p>
          </td>
          <td>
            {{ row.suit.reference ? row.suit.court : '未起诉' }}
            <p class="note">{{ row.suit.case_number }}</p>
          </td>
          <td v-if="list.dateHeader" class="num">{{ row.on }}</td>
          <td v-if="row.receipt">
            {{ row.receipt.way }} {{ row.receipt.payer }}
            <p v-if="row.figures.written_off_cash" class="note">核销后收回</p>
            <p v-if="paymentAllocationBasis(row)" class="note">
              按{{ paymentAllocationBasis(row) }}抵充
            </p>
          </td>
          <td v-else-if="isOfReceipts">台账收回</td>
          <td v-else-if="row.progress" class="nowrap">
            <StatusBadge :tone="row.progress.tone" plain>{{
              caseStageLabel(row.progress)
            }}</StatusBadge>
          </td>
          <td v-else />
          <td
            v-for="sum in withoutUnusedColumns(list.sumColumns, data.total)"
            :key="sum"
            class="right num"
          >
            {{ formatRecoveryFigure(row.figures, sum) }}
          </td>
        </tr>
        <tr class="sum">
          <th scope="row" :colspan="list.dateHeader ? 4 : 3">合计</th>
          <td
            v-for="sum in withoutUnusedColumns(list.sumColumns, data.total)"
            :key="sum"
            class="right num"
          >
            {{ formatRecoveryFigure(data.total, sum) }}
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>
