<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { longDate } from '../../common/format'
import { joinFilterLabels, type ExportColumn } from '../../common/list-export'
import ListExportButtons from '../../common/ListExportButtons.vue'
import { useLoad } from '../../common/use-load'
import StatusBadge from '../../common/StatusBadge.vue'
import { bank } from '../api-client'
import {
  formatCount,
  unrecordedRowCount,
  splitIntoProblemAndFix,
  type ImportBatchDetail,
} from './labels'

/**
 * Shows the rejected rows as they are in the file, each with all its validation errors. With
 * `noticed`, shows instead the rows that were recorded with a warning.
 */
const props = defineProps<{ batch: ImportBatchDetail; noticed?: boolean }>()
const id = props.noticed ? 'noticed' : 'refused'
const storedRowCount = computed(() => (props.noticed ? props.batch.noticed : props.batch.kept) ?? 0)
/**
 * If a file has more columns than this, only the first three and those with errors are shown at
 * first.
 */
const MAX_COLUMNS_SHOWN = 8

const fetchRowsFromOffset = (offset: number) => {
  const params = { path: { id: props.batch.id }, query: { from: offset } }
  return props.noticed
    ? getDataOrThrow(bank.GET('/api/intake/batches/{id}/noticed', { params }))
    : getDataOrThrow(bank.GET('/api/intake/batches/{id}/rows', { params }))
}
const { data, error, reload } = useLoad(() => fetchRowsFromOffset(0))
const further = shallowRef<NonNullable<typeof data.value>['rows']>([])
const rows = computed(() => [...(data.value?.rows ?? []), ...further.value])
const loadMoreRows = async () => {
  further.value = [...further.value, ...(await fetchRowsFromOffset(rows.value.length)).rows]
}

const wantsAll = ref(false)
const columns = computed(() => {
  const all = (data.value?.columns ?? []).map((name, at) => ({ name, at }))
  if (wantsAll.value || all.length <= MAX_COLUMNS_SHOWN) return all
  const wrong = new Set(rows.value.flatMap((r) => r.defects.map((d) => d.cell)))
  return all.filter(({ at }) => at < 3 || wrong.has(at))
})
const hidden = computed(() => (data.value?.columns.length ?? 0) - columns.value.length)
/** Whether a column holds amounts, which are right-aligned. */
const isAmountColumn = (columnIndex: number) =>
  rows.value.some((r) => /^-?[\d,]+\.\d+$/.test(r.cells[columnIndex] ?? ''))
const rest = computed(() => storedRowCount.value - rows.value.length)

type RowError = { line: number; column?: string | null; problem: string; fix: string }
const FINDING_COLUMNS: ExportColumn<RowError>[] = [
  ['行', (one) => one.line, 'number'],
  ['列', (one) => one.column],
  ['问题', (one) => one.problem],
  ['处理办法', (one) => one.fix],
]
const fetchRowErrors = async (): Promise<RowError[]> => {
  const all: typeof rows.value = []
  for (
    let page = await fetchRowsFromOffset(0);
    page.rows.length;
    page = await fetchRowsFromOffset(all.length)
  )
    all.push(...page.rows)
  return all.flatMap(({ line, defects }) =>
    defects.map((d) => ({ line, column: d.column, ...splitIntoProblemAndFix(d) })),
  )
}
</script>

<template>
  <section class="panel" :class="{ noticed }" :aria-labelledby="id">
    <div class="cap">
      <h2 :id="id">{{ noticed ? '已接收，请核对' : '未接收的行' }}</h2>
      <p v-if="noticed" class="soft">这些行已登记。确有错误的，请提交更正文件。</p>
      <p v-else class="soft">
        校验通过的行不受影响。请下载后在表格中修改，仅上传这些行；重复的行将自动识别。
      </p>
      <el-button v-if="hidden > 0 || wantsAll" link type="primary" @click="wantsAll = !wantsAll">
        {{ wantsAll ? '仅显示有误的列' : `再显示 ${hidden} 列` }}
      </el-button>
    </div>
    <EmptyState v-if="error" kind="error" title="明细加载失败" :says="error">
      <el-button @click="reload">重试</el-button>
    </EmptyState>
    <EmptyState v-else-if="!data" kind="loading" />
    <div v-else class="wide" role="region" :aria-labelledby="id" tabindex="0">
      <table>
        <thead>
          <tr>
            <th class="right">行</th>
            <th v-for="c in columns" :key="c.at" :class="{ right: isAmountColumn(c.at) }">
              {{ c.name }}
            </th>
          </tr>
        </thead>
        <tbody v-for="(r, n) in rows" :key="n">
          <tr>
            <td class="right num soft">{{ r.line }}</td>
            <td v-if="r.cells.length === 0" :colspan="columns.length" class="soft">
              本行无法拆分单元格
            </td>
            <td
              v-for="c in r.cells.length > 0 ? columns : []"
              :key="c.at"
              :class="{ right: isAmountColumn(c.at), long: (r.cells[c.at] ?? '').length > 24 }"
            >
              <span :class="{ wrong: r.defects.some((d) => d.cell === c.at) }">{{
                r.cells[c.at] || (r.defects.some((d) => d.cell === c.at) ? '空' : '')
              }}</span>
            </td>
          </tr>
          <tr v-for="(d, i) in r.defects" :key="i" class="why">
            <td />
            <td :colspan="columns.length">
              <div>
                <StatusBadge :tone="noticed ? 'warn' : 'bad'" plain
                  >{{ d.column ? `${d.column}：` : ''
                  }}{{ splitIntoProblemAndFix(d).problem }}</StatusBadge
                ><span class="fix">{{ splitIntoProblemAndFix(d).fix }}</span>
              </div>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
    <p class="foot note">
      <el-button v-if="rest > 0" link type="primary" @click="loadMoreRows">
        再显示 {{ formatCount(Math.min(rest, 200)) }} 行
      </el-button>
      <template v-if="!noticed && storedRowCount < unrecordedRowCount(batch)">
        仅保留前 {{ formatCount(storedRowCount) }} 行，其余请在原文件中修改。
      </template>
      <template v-if="batch.kept_until">
        这些行加密保存，{{ longDate(batch.kept_until) }}删除。
      </template>
    </p>
    <ListExportButtons
      v-if="rows.length"
      :name="noticed ? '待核对的行' : '未接收的行'"
      :rows="fetchRowErrors"
      :columns="FINDING_COLUMNS"
      :filter="
        joinFilterLabels(
          batch.name,
          !noticed && storedRowCount < unrecordedRowCount(batch) && `仅保留前 ${storedRowCount} 行`,
        )
      "
      class="in-panel"
      small
    />
  </section>
</template>

<style scoped>
.cap {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 16px;
  align-items: baseline;
  padding: 14px 20px 12px;
}
.cap p {
  font-size: var(--t-table);
}
.cap .el-button {
  margin-left: auto;
}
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
  padding: 7px 12px;
}
td {
  white-space: nowrap;
}
.long {
  min-width: 240px;
  max-width: 340px;
  overflow-wrap: anywhere;
  white-space: normal;
}
th:first-child {
  width: 60px;
}
tbody + tbody tr:first-child td {
  border-top: 1px solid var(--line);
}
.wrong {
  margin: 0 -6px;
  padding: 2px 6px;
  border-radius: 3px;
  background: var(--bad-soft);
  box-shadow: inset 0 -2px var(--bad);
  color: var(--bad);
  font-weight: 600;
}
.noticed {
  margin-top: var(--s4);
}
.noticed .wrong {
  background: var(--warn-soft);
  box-shadow: inset 0 -2px var(--warn);
  color: inherit;
}
.why td {
  white-space: normal;
  padding-top: 0;
  padding-bottom: 8px;
}
/* Keeps the error text visible while the table scrolls sideways. */
.why div {
  position: sticky;
  left: 12px;
  width: fit-content;
  max-width: min(900px, calc(100vw - 90px));
}
.why :deep(.mark) {
  white-space: normal;
}
.fix {
  margin-left: 14px;
  color: var(--ink-2);
}
.foot {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 16px;
  align-items: center;
  padding: 10px 20px;
  border-top: 1px solid var(--line);
}
</style>
