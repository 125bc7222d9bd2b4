<script setup lang="ts">
import { useRoute } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import ListExportButtons from '../../common/ListExportButtons.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { getDataOrThrow } from '../../common/client'
import { joinFilterLabels, type ExportColumn } from '../../common/list-export'
import { useLoad } from '../../common/use-load'
import { caseStageLabel } from '../../common/case-states'
import { bank } from '../client'
import PageHeader from '../ui/PageHeader.vue'
import type { Values } from '../ui/types'
import { pageOfSuit } from './figures'
import {
  NAMES,
  PARTS,
  STOCK,
  columnOf,
  textOf,
  withoutUnusedColumns,
  type RecoveryFigureKey,
} from './recoveries'

/** The receipts, filings, decisions, fees or open suits behind one sum of the recovery report. */
const { from, to, by, key, name, ...query } = useRoute().query as Values
const figure = (query.figure ?? 'receipts') as RecoveryFigureKey
const ask = (rows?: 'all') =>
  getDataOrThrow(
    bank.GET('/api/reports/recoveries/events', {
      params: { query: { from, to, by, key, figure, rows } },
    }),
  )
const { data, error, reload } = useLoad(ask)
const fetchAll = async () => (await ask('all')).rows
type Row = Awaited<ReturnType<typeof fetchAll>>[number]

interface List {
  name: string
  unit: string
  /** The header of the date column. Absent for a list whose rows have no date. */
  day?: string
  opens: RecoveryFigureKey[]
  sums: RecoveryFigureKey[]
}
const RECEIPTS: List = {
  name: '回款明细',
  unit: '笔',
  day: '到账日',
  opens: ['receipts', ...PARTS],
  sums: PARTS,
}
const LISTS: List[] = [
  { name: '起诉明细', unit: '件', day: '收件日', opens: ['filed', 'claimed'], sums: ['claimed'] },
  {
    name: '裁判明细',
    unit: '件',
    day: '裁判日',
    opens: ['decided', 'awarded', 'unentered'],
    sums: ['awarded'],
  },
  { name: '诉讼费明细', unit: '笔', day: '缴费日', opens: ['fees'], sums: ['fees'] },
  { name: '诉讼费明细', unit: '笔', opens: ['undated_fees'], sums: ['undated_fees'] },
  { name: '在办案件明细', unit: '件', opens: STOCK, sums: ['owed', 'owed_principal'] },
]
const list = LISTS.find(({ opens }) => opens.includes(figure)) ?? RECEIPTS
const filter = joinFilterLabels(
  list.day && from && to && `${from} 至 ${to}`,
  name,
  figure in NAMES && `指标：${NAMES[figure]}`,
)
const basisOf = ({ receipt, figures }: Partial<Row>) => {
  if (!receipt || figures?.unsplit === figures?.cash) return ''
  return receipt.is_judged ? '判项' : '合同'
}

/**
 * A row of the table. All fields but the figures are optional, because the totals have no others.
 */
type EventTableRow = Partial<Row> & Pick<Row, 'figures'>
const DAY: ExportColumn<EventTableRow>[] = list.day ? [[list.day, (row) => row.on, 'date']] : []
const OF_RECEIPT: ExportColumn<EventTableRow>[] = [
  ['款项类型', (row) => row.receipt?.way],
  ['付款人', (row) => row.receipt?.payer],
  ['抵充依据', basisOf],
  ['核心交易流水号', (row) => row.receipt?.number],
  ['证据编号', (row) => row.receipt?.record],
]
const COLUMNS: ExportColumn<EventTableRow>[] = [
  ['借款人', (row) => row.suit?.borrower],
  ['合同编号', (row) => row.suit?.contract_no],
  ['法院', (row) => row.suit?.court],
  ['案号', (row) => row.suit?.case_number],
  ['支行', (row) => row.suit?.sub_branch],
  ['经办人', (row) => row.officer],
  ['当前阶段', (row) => row.progress && caseStageLabel(row.progress)],
  ...DAY,
  ...list.sums.map(columnOf),
  ...(list === RECEIPTS ? OF_RECEIPT : []),
]
</script>

<template>
  <PageHeader :title="data ? `${list.name}：${data.count} ${list.unit}` : list.name">
    <template #before>
      <RouterLink :to="{ path: '/reports', query: { from, to, by } }">返回报表</RouterLink>
    </template>
    {{ filter }}
    <b v-if="data && data.count > data.rows.length"
      >仅列出前 {{ data.rows.length }} {{ list.unit }}，合计、导出和打印含全部。</b
    >
    <template #do>
      <ListExportButtons
        v-if="data?.count"
        :name="list.name"
        :rows="fetchAll"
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
          <th v-if="list.day">{{ list.day }}</th>
          <th>{{ list === RECEIPTS ? '款项类型' : '当前阶段' }}</th>
          <th v-for="sum in withoutUnusedColumns(list.sums, data.total)" :key="sum" class="right">
            {{ NAMES[sum] }}
          </th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(row, i) in data.rows" :key="i">
          <td>
            <RouterLink :to="pageOfSuit(row.suit)">{{
              row.suit.borrower || row.suit.contract_no
            }}</RouterLink>
            <p class="note">{{ row.suit.sub_branch }} {{ row.officer }}</p>
          </td>
          <td>
            {{ row.suit.court }}
            <p class="note">{{ row.suit.case_number }}</p>
          </td>
          <td v-if="list.day" class="num">{{ row.on }}</td>
          <td v-if="row.receipt">
            {{ row.receipt.way }} {{ row.receipt.payer }}
            <p v-if="basisOf(row)" class="note">按{{ basisOf(row) }}抵充</p>
          </td>
          <td v-else class="nowrap">
            <StatusBadge :tone="row.progress.tone" plain>{{
              caseStageLabel(row.progress)
            }}</StatusBadge>
          </td>
          <td
            v-for="sum in withoutUnusedColumns(list.sums, data.total)"
            :key="sum"
            class="right num"
          >
            {{ textOf(row.figures, sum) }}
          </td>
        </tr>
        <tr class="sum">
          <th scope="row" :colspan="list.day ? 4 : 3">合计</th>
          <td
            v-for="sum in withoutUnusedColumns(list.sums, data.total)"
            :key="sum"
            class="right num"
          >
            {{ textOf(data.total, sum) }}
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>
