<script setup lang="ts">
import type { components } from '../../api/bank'
import EmptyState from '../../common/EmptyState.vue'
import ListExportButtons from '../../common/ListExportButtons.vue'
import { getDataOrThrow } from '../../common/client'
import { formatYuan } from '../../common/format'
import type { ExportColumn } from '../../common/list-export'
import { hasPermission } from '../../common/session'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import { suitPagePath } from './suit-report'

/** A case's account, or the row of totals, which has only the sums. */
type Row = Partial<components['schemas']['FeeAccount']>
const PARTS = [
  ['paid', '已缴'],
  ['borne', '本行负担'],
  ['owed', '被告应付'],
  ['refunded', '已退'],
  ['due', '法院应退'],
] as const
const COLUMNS: ExportColumn<Row>[] = [
  ['法院', (row) => row.suit?.court],
  ['案号', (row) => row.suit?.case_number],
  ['被告', (row) => row.suit?.borrower],
  ...PARTS.map(([key, name]): ExportColumn<Row> => [`${name}（元）`, (row) => row[key], 'money']),
  ['备注', (row) => (row.is_due_unknown ? '应退金额不详' : undefined)],
]

const fetchAccounts = (rows?: 'all') =>
  getDataOrThrow(bank.GET('/api/fees/accounts', { params: { query: { rows } } }))
const { data, error, reload } = useLoad(() => fetchAccounts(), 60)
const fetchAll = async (): Promise<Row[]> => (await fetchAccounts('all')).accounts
</script>

<template>
  <section class="panel wide" tabindex="0" aria-label="费用去向">
    <EmptyState v-if="error" kind="error" title="费用去向加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <EmptyState v-else-if="!data" kind="loading" />
    <EmptyState v-else-if="!data.accounts.length" kind="empty" title="暂无已缴费的案件" />
    <template v-else>
      <p class="above">
        <span v-if="data.has_more" class="note"
          >仅列出 {{ data.accounts.length }} 件，合计和导出包括全部案件。</span
        >
        <ListExportButtons
          name="诉讼费用去向"
          :rows="fetchAll"
          :total="data.total"
          :columns="COLUMNS"
          small
        />
      </p>
      <table class="sheet">
        <thead>
          <tr>
            <th>法院</th>
            <th>案号</th>
            <th>被告</th>
            <th v-for="[key, name] in PARTS" :key="key" class="right">{{ name }}（元）</th>
          </tr>
        </thead>
        <tbody>
          <tr class="sum">
            <th scope="row" colspan="3">合计</th>
            <td v-for="[key] in PARTS" :key="key" class="right num">
              {{ formatYuan(data.total[key]) }}
            </td>
          </tr>
          <tr v-for="row in data.accounts" :key="row.suit.reference">
            <td>{{ row.suit.court }}</td>
            <td class="num">{{ row.suit.case_number }}</td>
            <td>
              <RouterLink v-if="hasPermission('suit.read')" :to="suitPagePath(row.suit)">{{
                row.suit.borrower || row.suit.reference
              }}</RouterLink>
              <template v-else>{{ row.suit.borrower }}</template>
            </td>
            <td v-for="[key] in PARTS" :key="key" class="right num">
              {{ key === 'due' && row.is_due_unknown ? '不详' : formatYuan(row[key]) }}
            </td>
          </tr>
        </tbody>
      </table>
    </template>
  </section>
</template>

<style scoped>
.above {
  display: flex;
  gap: var(--s2);
  align-items: center;
  justify-content: flex-end;
  margin: var(--s2);
}
</style>
