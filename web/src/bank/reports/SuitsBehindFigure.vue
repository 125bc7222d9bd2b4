<script setup lang="ts">
import { computed } from 'vue'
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
import { MEASURES, RATE_BASE, toExportColumn, suitPagePath, formatColumnValue } from './suit-report'

/** This page lists the suits that make up one figure of the report on filed suits. */
const { from, to, by, key, figure, name } = useRoute().query as Values
const fetchSuitsBehindFigure = (rowLimit?: 'all') =>
  getDataOrThrow(
    bank.GET('/api/reports/suits', {
      params: { query: { from, to, by, key, figure, rows: rowLimit } },
    }),
  )
const { data, error, reload } = useLoad(fetchSuitsBehindFigure)
const fetchAllSuitsForExport = async () => (await fetchSuitsBehindFigure('all')).rows
type ReportedSuitRow = Awaited<ReturnType<typeof fetchAllSuitsForExport>>[number]

const OF_ONE_SUIT = [...MEASURES, RATE_BASE].filter(
  (one) => one.type || one.figure.endsWith('_days'),
)
const shown = OF_ONE_SUIT.filter((one) => ['claimed', 'recovered', figure].includes(one.figure))
const chosen = [...MEASURES, RATE_BASE].find((one) => one.figure === figure)
const filter = joinFilterLabels(
  from && to && `${from} 至 ${to} 起诉`,
  name,
  chosen && `指标：${chosen.name}`,
)
const count = computed(() => data.value?.total.suits ?? 0)
const COLUMNS: ExportColumn<ReportedSuitRow>[] = [
  ['借款人', (row) => row.suit.borrower],
  ['合同编号', (row) => row.suit.contract_no],
  ['法院', (row) => row.suit.court],
  ['案号', (row) => row.suit.case_number],
  ['支行', (row) => row.suit.sub_branch],
  ['经办人', (row) => row.officer],
  ['起诉日期', (row) => (row.is_by_acceptance ? '' : row.filed_on), 'date'],
  ['阶段', (row) => caseStageLabel(row.progress)],
  ...shown.map(toExportColumn),
]
</script>

<template>
  <PageHeader :title="data ? `案件明细：${count} 件` : '案件明细'">
    <template #before>
      <RouterLink :to="{ path: '/reports/filed', query: { from, to, by } }">返回报表</RouterLink>
    </template>
    {{ filter }}
    <b v-if="data && count > data.rows.length"
      >仅列出前 {{ data.rows.length }} 件，合计、导出和打印含全部案件。</b
    >
    <template #do>
      <ListExportButtons
        v-if="count"
        name="报表案件明细"
        :rows="fetchAllSuitsForExport"
        :columns="COLUMNS"
        :filter="filter"
      />
    </template>
  </PageHeader>
  <section class="panel wide" tabindex="0" aria-label="案件明细">
    <EmptyState v-if="error" kind="error" title="案件明细加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <EmptyState v-else-if="!data" kind="loading" />
    <EmptyState v-else-if="!count" kind="empty" title="无符合条件的案件" />
    <table v-else class="sheet">
      <thead>
        <tr>
          <th>借款人</th>
          <th>法院和案号</th>
          <th>起诉日期</th>
          <th>阶段</th>
          <th v-for="measure in shown" :key="measure.name" class="right">{{ measure.name }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in data.rows" :key="row.suit.reference">
          <td>
            <RouterLink :to="suitPagePath(row.suit)">{{
              row.suit.borrower || row.suit.reference
            }}</RouterLink>
            <p class="note">{{ row.suit.sub_branch }} {{ row.officer }}</p>
          </td>
          <td>
            {{ row.suit.court }}
            <p class="note">{{ row.suit.case_number }}</p>
          </td>
          <td class="num">
            {{ row.filed_on }}
            <p v-if="row.is_by_acceptance" class="note">立案日</p>
          </td>
          <td class="nowrap">
            <StatusBadge :tone="row.progress.tone" plain>{{
              caseStageLabel(row.progress)
            }}</StatusBadge>
          </td>
          <td v-for="measure in shown" :key="measure.name" class="right num">
            {{ formatColumnValue(row.figures, measure) }}
          </td>
        </tr>
        <tr class="sum">
          <th scope="row" colspan="4">
            合计{{ figure?.endsWith('_days') ? '（用时为中位数）' : '' }}
          </th>
          <td v-for="measure in shown" :key="measure.name" class="right num">
            {{ formatColumnValue(data.total, measure) }}
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>
