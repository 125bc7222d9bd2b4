<script setup lang="ts" generic="Row">
import { nextTick, onUnmounted, ref, shallowRef } from 'vue'
import { formatYuan } from './format'
import {
  downloadTableAsExcel,
  recordPrintoutInAuditLog,
  buildExportTable,
  type ExportColumn,
  type ExportTable,
  type ShowProgress,
} from './list-export'

/** The buttons that save a list for Excel and print it, with all rows that pass its filter. */
const props = defineProps<{
  /**
   * The list's name. It goes into the file name and the audit log, so it must not name a customer.
   */
  name: string
  /**
   * The rows, or a function that fetches them all if the page holds only part of the list. It may
   * tell how far it is.
   */
  rows: Row[] | ((showProgress: ShowProgress) => Promise<Row[]>)
  columns: ExportColumn<Row>[]
  /** Replaces `columns` in a printout, if they are too many for a page. */
  printedColumns?: ExportColumn<Row>[]
  /** The row of totals. Its first column is replaced by the label 合计 (total). */
  total?: Row
  /** The labels of the signature lines at the end of the printout. */
  signatures?: string[]
  filter?: string
  small?: boolean
}>()
/** The most rows that can be printed at once, because browsers stall on longer tables. */
const PRINTED_ROWS_MAX = 20_000

const running = shallowRef<unknown>()
const refusal = ref('')
const progress = ref('')
const showProgress: ShowProgress = (done, all) => {
  progress.value = `正在读取：${done.toLocaleString('en')} / ${all.toLocaleString('en')} 件`
}
const runExport = async (output: (table: ExportTable) => Promise<void>) => {
  if (running.value) return
  running.value = output
  refusal.value = ''
  try {
    const { name, filter, rows, total } = props
    const all = Array.isArray(rows) ? rows : await rows(showProgress)
    progress.value &&= '正在生成文件…'
    // Fetching the rows may have added columns.
    const columns = (output === printTable && props.printedColumns) || props.columns
    await output(buildExportTable(name, filter, columns, all, total))
  } catch (refused) {
    refusal.value = (refused as Error).message
  }
  running.value = undefined
  progress.value = ''
}

const printed = shallowRef<ExportTable & { stamp: string }>()
const removePrintLayout = () => {
  printed.value = undefined
  document.body.classList.remove('prints-list')
}
onUnmounted(removePrintLayout)
const printTable = async (table: ExportTable) => {
  if (table.rows.length > PRINTED_ROWS_MAX)
    throw new Error(`单次至多打印 ${PRINTED_ROWS_MAX} 行：请缩小筛选范围，或导出后打印。`)
  printed.value = { ...table, stamp: await recordPrintoutInAuditLog(table) }
  document.body.classList.add('prints-list')
  addEventListener('afterprint', removePrintLayout, { once: true })
  await nextTick()
  window.print()
}
const formatCell = (type: string, text = '') =>
  type === 'money' && /^-?[\d.]+$/.test(text) ? formatYuan(text) : text
</script>

<template>
  <div class="list-output no-print">
    <el-button
      :size="small ? 'small' : undefined"
      :loading="running === downloadTableAsExcel"
      @click="runExport(downloadTableAsExcel)"
      >导出 Excel</el-button
    >
    <el-button
      :size="small ? 'small' : undefined"
      :loading="running === printTable"
      @click="runExport(printTable)"
      >打印清单</el-button
    >
    <span v-if="progress" class="note" role="status">{{ progress }}</span>
    <span v-if="refusal" class="urgent" role="alert">{{ refusal }}</span>
    <Teleport v-if="printed" to="body">
      <table class="printed-list">
        <thead>
          <tr>
            <td :colspan="printed.columns.length">
              <b>{{ printed.title }}</b>{{ printed.stamp }}
            </td>
          </tr>
          <tr>
            <th v-for="(column, k) in printed.columns" :key="k">{{ column.name }}</th>
          </tr>
        </thead>
        <tbody>
          <tr
            v-for="(row, i) in printed.total ? [...printed.rows, printed.total] : printed.rows"
            :key="i"
            :class="{ total: row === printed.total }"
          >
            <td v-for="({ type }, k) in printed.columns" :key="k" :data-type="type">
              {{ formatCell(type, row[k]) }}
            </td>
          </tr>
          <tr v-if="signatures" class="signatures">
            <td :colspan="printed.columns.length" data-type="text">
              <span v-for="signer in signatures" :key="signer">{{ signer }}：</span>
            </td>
          </tr>
        </tbody>
      </table>
    </Teleport>
  </div>
</template>

<style>
.list-output {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px;
}
.list-output .el-button + .el-button {
  margin: 0;
}
.list-output.beside-title {
  float: right;
}
.list-output.in-panel {
  justify-content: flex-end;
  padding: 8px 16px;
  border-top: 1px solid var(--line);
}
.printed-list {
  display: none;
}
@page list {
  size: A4 landscape;
}
@media print {
  .prints-list {
    page: list;
  }
  .prints-list > :not(.printed-list) {
    display: none !important;
  }
  .printed-list {
    display: table;
    width: 100%;
    border-collapse: collapse;
    font-size: 8.5pt;
    line-height: 1.35;
  }
  .printed-list b {
    display: block;
    font-size: 13pt;
  }
  .printed-list thead td {
    padding-bottom: 6px;
  }
  .printed-list th,
  .printed-list tbody td {
    padding: 3px 5px;
    border: 1px solid #999;
  }
  .printed-list [data-type='text'] {
    min-width: 5.5em;
    overflow-wrap: anywhere;
  }
  .printed-list tbody td:not([data-type='text']) {
    text-align: right;
    white-space: nowrap;
  }
  .printed-list .total {
    font-weight: 600;
  }
  .printed-list .signatures td {
    padding-top: 16mm;
    border: 0;
    font-size: 10.5pt;
  }
  .printed-list .signatures span {
    display: inline-block;
    width: 55mm;
  }
}
</style>
