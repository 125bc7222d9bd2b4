<script setup lang="ts">
import { computed } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import ListExportButtons from '../../common/ListExportButtons.vue'
import { fetchAllPages, type ExportColumn } from '../../common/list-export'
import { getDataOrThrow } from '../../common/client'
import { bank } from '../api-client'
import {
  formatCount,
  formatMonthDayTime,
  batchSubmitterLabel,
  batchStatusBadge,
  type ImportBatch,
} from './labels'

const props = defineProps<{ batches: ImportBatch[] }>()
const correctedIds = computed(() => new Set(props.batches.map((b) => b.mends)))

type BatchWithOutcome = ImportBatch & { result: string }
const COLUMNS: ExportColumn<BatchWithOutcome>[] = [
  ['文件', (batch) => batch.name],
  ['结果', (batch) => batch.result],
  ['内容', (batch) => batch.kind],
  ['提交日期', (batch) => batch.given_at, 'date'],
  ['提交人', (batch) => batchSubmitterLabel(batch)],
  ['行数', (batch) => batch.rows, 'number'],
  ['已接收', (batch) => batch.accepted, 'number'],
  ['重复', (batch) => batch.repeated, 'number'],
]
const fetchAllBatchesForExport = async (): Promise<BatchWithOutcome[]> => {
  const all = await fetchAllPages<ImportBatch>(async (last) => {
    const params = { query: { before: last?.id } }
    return (await getDataOrThrow(bank.GET('/api/intake/batches', { params }))).batches
  })
  const corrected = new Set(all.map((b) => b.mends))
  return all.map((b) => ({ ...b, result: batchStatusBadge(b, corrected.has(b.id)).word }))
}
</script>

<template>
  <div class="wide" role="region" aria-labelledby="recent" tabindex="0">
    <table>
      <thead>
        <tr>
          <th>文件</th>
          <th>结果</th>
          <th>内容</th>
          <th>提交时间</th>
          <th>提交人</th>
          <th class="right">行数</th>
          <th class="right">已接收</th>
          <th class="right">重复</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="b in batches" :key="b.id">
          <td class="name" translate="no">
            <RouterLink :to="`/intake/${b.id}`">{{ b.name }}</RouterLink>
          </td>
          <td class="nowrap">
            <StatusBadge :tone="batchStatusBadge(b, correctedIds.has(b.id)).tone" plain>{{
              batchStatusBadge(b, correctedIds.has(b.id)).word
            }}</StatusBadge>
          </td>
          <td class="nowrap">{{ b.kind ?? '—' }}</td>
          <td class="num">{{ b.given_at ? formatMonthDayTime(b.given_at) : '—' }}</td>
          <td class="nowrap">{{ batchSubmitterLabel(b) }}</td>
          <td class="num right">{{ formatCount(b.rows) }}</td>
          <td class="num right">{{ formatCount(b.accepted) }}</td>
          <td class="num right">{{ formatCount(b.repeated) }}</td>
        </tr>
      </tbody>
    </table>
    <ListExportButtons
      name="提交记录"
      :rows="fetchAllBatchesForExport"
      :columns="COLUMNS"
      class="in-panel"
      small
    />
  </div>
</template>

<style scoped>
.wide {
  overflow-x: auto;
}
table {
  font-size: var(--t-table);
}
th {
  background: var(--sunk);
  color: var(--ink-3);
  border-block: 1px solid var(--line);
  white-space: nowrap;
}
th,
td {
  height: var(--row);
  padding: 4px 12px;
}
th:first-child,
td:first-child {
  padding-left: 20px;
}
tbody tr + tr td {
  border-top: 1px solid var(--line);
}
.name {
  min-width: 180px;
  max-width: 420px;
  overflow-wrap: anywhere;
}
</style>
