<script setup lang="ts">
import { computed, watch } from 'vue'
import { sendAttemptCount } from '../../common/pending-actions'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { longDate, formatYuan } from '../../common/format'
import { useLoad } from '../../common/use-load'
import ListExportButtons from '../../common/ListExportButtons.vue'
import type { ExportColumn } from '../../common/list-export'
import { casePagePath } from '../cases/case-actions'
import { court } from '../client'
import { abbreviatePartyNames } from '../filings/review-queue'
import { rememberIfCaseIsOnAppeal } from './appealed-cases'

/** Lists the cases on appeal from lower courts, as a page of its own or within search results. */
const props = defineProps<{ searchText?: string }>()
const found = defineModel<number>('found')
const fetchAppealedCases = (rows?: 'all') =>
  getDataOrThrow(
    court.POST('/api/appeals/find', {
      params: { query: { rows } },
      body: { q: props.searchText ?? '' },
    }),
  )
const { data, error, isLoading, reload } = useLoad(() => fetchAppealedCases(), 60)
watch([() => props.searchText, sendAttemptCount], reload)
watch(data, (now) => (found.value = now ? now.open.total + now.done.total : 0))
const GROUPS = [
  ['open', '在办'],
  ['done', '已办结'],
] as const
const groups = computed(() =>
  GROUPS.flatMap(([key, name]) => (data.value?.[key].total ? [{ name, ...data.value[key] }] : [])),
)
watch(groups, (now) => now.flatMap((g) => g.rows).forEach(rememberIfCaseIsOnAppeal))
const fetchRowsForExport = async () => {
  const all = await fetchAppealedCases('all')
  return GROUPS.flatMap(([key]) => all[key].rows)
}
const COLUMNS: ExportColumn<Awaited<ReturnType<typeof fetchRowsForExport>>[number]>[] = [
  ['报送日期', (one) => one.sent_on, 'date'],
  ['状态', (one) => one.next],
  ['一审法院', (one) => one.court],
  ['一审案号', (one) => one.case_number ?? one.reference],
  ['上诉人', (one) => one.appellants.join('、')],
  ['原告', (one) => one.plaintiff],
  ['被告', (one) => one.defendants.join('、')],
  ['标的额（元）', (one) => one.amount, 'money'],
  ['二审案号', (one) => one.appeal_number],
]
</script>

<template>
  <EmptyState v-if="error" kind="error" title="二审案件加载失败" :says="error"
    ><el-button @click="reload">重试</el-button></EmptyState
  >
  <template v-if="!searchText">
    <EmptyState v-if="!data && isLoading" kind="loading" />
    <ListExportButtons
      v-if="groups.length"
      name="二审案件"
      :rows="fetchRowsForExport"
      :columns="COLUMNS"
      class="beside-title"
    />
    <h1 v-if="data">
      {{ data.open.total ? `在办二审案件 ${data.open.total} 件` : '暂无在办的二审案件' }}
    </h1>
  </template>
  <table v-if="groups.length" class="panel grid" aria-label="二审案件">
    <tbody v-for="g in groups" :key="g.name">
      <tr>
        <th colspan="3" scope="rowgroup">
          {{ g.name }}二审案件 {{ g.total }} 件<template v-if="g.total > g.rows.length"
            >，仅列出 {{ g.rows.length }} 件，其余请使用查找</template
          >
        </th>
      </tr>
      <tr v-for="one in g.rows" :key="casePagePath(one)">
        <td>
          <RouterLink :to="casePagePath(one)">{{
            one.appeal_number ?? one.case_number ?? one.reference
          }}</RouterLink>
          <p v-if="one.appeal_number" class="soft">一审 {{ one.case_number }}</p>
          <p class="soft">{{ one.court }}</p>
        </td>
        <td>
          {{ one.plaintiff }} 诉 {{ abbreviatePartyNames(one.defendants) }}
          <p class="soft">
            <span v-if="one.appellants.length">上诉人 {{ one.appellants.join('、') }}</span>
            <span v-if="one.amount" class="num">标的额 {{ formatYuan(one.amount) }} 元</span>
          </p>
        </td>
        <td>
          <b>{{ one.next }}</b>
          <p class="soft num">{{ longDate(one.sent_on) }}报送</p>
        </td>
      </tr>
    </tbody>
  </table>
  <section v-else-if="data && !searchText" class="panel">
    <EmptyState
      kind="empty"
      title="暂无二审案件"
      says="下级法院报送二审后，此处列出案件，可查阅案卷。"
    />
  </section>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped>
.panel {
  margin-top: var(--s4);
}
table {
  table-layout: fixed;
}
.grid th {
  white-space: normal;
}
p span {
  display: inline-block;
  margin-right: 16px;
}
@media (max-width: 600px) {
  table,
  tbody,
  tr,
  .grid th,
  .grid td {
    display: block;
    height: auto;
  }
  .grid td:not(:last-child) {
    padding-bottom: 0;
    border-bottom: 0;
  }
}
</style>
