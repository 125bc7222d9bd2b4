<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import type { components } from '../../api/court'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { daysBetween, monthDay } from '../../common/format'
import type { ExportColumn } from '../../common/list-export'
import ListExportButtons from '../../common/ListExportButtons.vue'
import { useLoad } from '../../common/use-load'
import StatusBadge from '../../common/StatusBadge.vue'
import { session } from '../../common/session'
import { court } from '../client'
import { abbreviatePartyNames } from '../filings/review-queue'

/**
 * A category of cases in the supervisor's time-limit report, such as "service is overdue". The
 * report counts each category by court or clerk, and a click on a count lists its cases.
 */
type TimeLimitCategory = components['schemas']['LateKind']
type CourtOrClerkCounts = components['schemas']['Late']['rows'][number]
const NAMES: Record<TimeLimitCategory, string> = {
  late: '立案超期',
  unserved: '送达超期',
  unforwarded: '转送超期',
  unsent: '报送超期',
  unimported: '导入超期',
  open: '正在审查',
  registered: '到期先行立案',
  twice: '补正两次以上',
  returned: '退回或不予受理',
  out: '移出',
  into: '移入',
}
const OVERDUE: TimeLimitCategory[] = ['late', 'unserved', 'unforwarded', 'unsent', 'unimported']
const UNITS: Record<string, string> = { high: '辖区', basic: '经办人' }
const PAGE_SIZE = 50

const choice = shallowRef<{ kind: TimeLimitCategory; row?: string; skip: number }>({
  kind: 'late',
  skip: 0,
})
const { data, error, isLoading, reload } = useLoad(async () => {
  const query = choice.value
  return { ...query, ...(await getDataOrThrow(court.GET('/api/late', { params: { query } }))) }
}, 60)
watch(choice, reload)
const shiftCaseListPage = (rowOffset: number) =>
  (choice.value = { ...choice.value, skip: data.value!.skip + rowOffset })

const rows = computed(() => data.value?.rows ?? [])
const sumCaseCounts = (countRows: CourtOrClerkCounts[], ...categories: TimeLimitCategory[]) =>
  countRows.flatMap((row) => categories.map((kind) => row[kind])).reduce((a, b) => a + b, 0)
const tableRows = computed(() => [
  ...rows.value.map((row) => ({ row: row.name, some: [row] })),
  { row: undefined, some: rows.value },
])
// After the first load, list the cases of the first category that has any.
watch(
  data,
  () => {
    const kind = (Object.keys(NAMES) as TimeLimitCategory[]).find((one) =>
      sumCaseCounts(rows.value, one),
    )
    if (kind && kind !== 'late') choice.value = { kind, skip: 0 }
  },
  { once: true },
)
const heading = computed(() => {
  const overdue = (row: CourtOrClerkCounts) => sumCaseCounts([row], ...OVERDUE)
  const [most] = [...rows.value].sort((a, b) => overdue(b) - overdue(a))
  const due = data.value?.next_due
  if (most && overdue(most))
    return `${sumCaseCounts(rows.value, ...OVERDUE)} 件已超期，其中${most.name} ${overdue(most)} 件`
  return `暂无超期案件${due ? `，审查期最早于${monthDay(due)}届满` : ''}`
})

type CaseCountRow = (typeof tableRows.value)[number]
const unit = computed(() => UNITS[data.value?.tier ?? ''] ?? '法院')
const countColumns = computed((): ExportColumn<CaseCountRow>[] => [
  [unit.value, (line) => line.row],
  ...(Object.keys(NAMES) as TimeLimitCategory[]).map((kind): ExportColumn<CaseCountRow> => [
    NAMES[kind],
    (line) => sumCaseCounts(line.some, kind),
    'number',
  ]),
])
const dateColumnTitle = computed(() =>
  [...OVERDUE, 'open'].includes(data.value!.kind) ? '期限' : '日期',
)
const listColumns = computed((): ExportColumn<components['schemas']['Late']['list'][number]>[] => [
  [dateColumnTitle.value, (one) => one.on, 'date'],
  ['被告', (one) => one.defendants.join('、')],
  ['案号或编号', (one) => one.case_number ?? one.reference],
  ['法院', (one) => one.court],
  ['经办人', (one) => one.person],
  ['情况', (one) => one.why],
])
const fetchRowsForExport = async () => {
  const query = { kind: data.value!.kind, row: data.value!.row, rows: 'all' as const }
  return (await getDataOrThrow(court.GET('/api/late', { params: { query } }))).list
}
</script>

<template>
  <EmptyState v-if="error" kind="error" title="统计加载失败" :says="error"
    ><el-button @click="reload">重试</el-button></EmptyState
  >
  <EmptyState v-if="!data && isLoading" kind="loading" />
  <template v-if="data">
    <ListExportButtons
      name="审限统计"
      :rows="tableRows.slice(0, -1)"
      :total="tableRows[tableRows.length - 1]"
      :columns="countColumns"
      filter="前六项为当前，其余为近 30 日"
      class="beside-title"
    />
    <h1>{{ heading }}</h1>
    <p class="soft">点击数字查看明细。超期不影响诉讼时效，首次提交日已记录。</p>
    <div class="panel counts" tabindex="0" role="region" aria-label="统计">
      <table class="grid">
        <thead>
          <tr>
            <th scope="col" rowspan="2">{{ unit }}</th>
            <th scope="colgroup" colspan="6" class="span">当前</th>
            <th scope="colgroup" colspan="5" class="span">近 30 日</th>
          </tr>
          <tr>
            <th v-for="name in NAMES" :key="name" scope="col" class="count">{{ name }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="{ row, some } in tableRows" :key="row ?? ''">
            <th scope="row">{{ row ?? '合计' }}</th>
            <td v-for="(name, kind) in NAMES" :key="kind" class="num count">
              <button
                v-if="sumCaseCounts(some, kind)"
                type="button"
                :class="{ hot: OVERDUE.includes(kind) }"
                :aria-pressed="choice.kind === kind && choice.row === row"
                :aria-label="`${row ?? '合计'}，${name} ${sumCaseCounts(some, kind)} 件`"
                @click="choice = { kind, row, skip: 0 }"
              >
                {{ sumCaseCounts(some, kind) }}
              </button>
              <span v-else class="soft">0</span>
            </td>
          </tr>
        </tbody>
      </table>
    </div>

    <ListExportButtons
      v-if="data.total"
      :name="`${NAMES[data.kind]}明细`"
      :rows="fetchRowsForExport"
      :columns="listColumns"
      :filter="data.row"
      class="beside-title"
      small
    />
    <h2 aria-live="polite">
      {{ data.row && `${data.row}：` }}{{ NAMES[data.kind] }} {{ data.total }} 件
    </h2>
    <table v-if="data.list.length" class="panel grid list" aria-label="明细">
      <thead>
        <tr>
          <th scope="col">{{ dateColumnTitle }}</th>
          <th scope="col">被告和编号</th>
          <th scope="col">法院和经办人</th>
          <th scope="col">情况</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(one, i) in data.list" :key="i">
          <td class="num day">
            {{ monthDay(one.on) }}
            <StatusBadge v-if="session && OVERDUE.includes(data.kind)" tone="bad" clock
              >超期 {{ daysBetween(one.on, session.today) }} 日</StatusBadge
            >
          </td>
          <td>
            <b>{{ abbreviatePartyNames(one.defendants) }}</b>
            <span class="num soft">{{ one.case_number ?? one.reference }}</span>
          </td>
          <td>{{ one.court }} {{ one.person ?? '无人经办' }}</td>
          <td class="soft">{{ one.why }}</td>
        </tr>
      </tbody>
    </table>
    <p v-if="data.skip || data.total > PAGE_SIZE" class="pages no-print">
      <el-button :disabled="!data.skip" @click="shiftCaseListPage(-PAGE_SIZE)">上一页</el-button>
      <el-button
        :disabled="data.skip + PAGE_SIZE >= data.total"
        @click="shiftCaseListPage(PAGE_SIZE)"
        >下一页</el-button
      >
    </p>
  </template>
</template>

<style scoped src="./case-tables.css"></style>
<style scoped>
.counts {
  margin: 16px 0 24px;
  overflow-x: auto;
}
.counts tbody th {
  background: none;
  color: var(--ink);
  font-size: 14px;
}
.grid .count,
.grid .span {
  padding: 6px 8px;
  text-align: center;
  vertical-align: middle;
  white-space: nowrap;
}
.span {
  border-left: 1px solid var(--line);
}
.count button {
  min-width: 36px;
  height: 28px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  background: none;
  font-weight: 600;
  cursor: pointer;
}
.count .hot {
  border-color: var(--bad);
  color: var(--bad);
}
.count [aria-pressed='true'] {
  background: var(--brand-soft);
  box-shadow: 0 0 0 1px currentColor;
}
h2 {
  margin-bottom: 8px;
}
td b {
  margin-right: 8px;
}
.day {
  white-space: nowrap;
}
.pages {
  margin-top: 12px;
  text-align: center;
}
@media (max-width: 700px) {
  .list thead {
    display: none;
  }
  .list tr {
    display: block;
    padding: 8px 0;
  }
  .list tr + tr {
    border-top: 1px solid var(--line);
  }
  .list td {
    display: block;
    padding: 1px 12px;
    border: 0;
  }
}
</style>
