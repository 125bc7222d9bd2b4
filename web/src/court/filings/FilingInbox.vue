<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import HolidayNote from '../../common/HolidayNote.vue'
import EmptyState from '../../common/EmptyState.vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { daysBetween, daysLeftText, monthDay, chineseWeekday } from '../../common/format'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { useLoad } from '../../common/use-load'
import { hasPermission, session } from '../../common/session'
import ListExportButtons from '../../common/ListExportButtons.vue'
import { joinFilterLabels, type ExportColumn } from '../../common/list-export'
import AppealedCaseList from '../appeals/AppealedCaseList.vue'
import { court } from '../client'
import FilingRow from './FilingRow.vue'
import TransferredFilings from './TransferredFilings.vue'
import {
  filingDueDate,
  sortFilingsByUrgency,
  filingPagePath,
  reviewQueue,
  reviewReturnPath,
  filingStateLabel,
  type FilingSummary,
} from './review-queue'

type InboxTab = FilingSummary['view'] | 'told'
const props = defineProps<{ view: InboxTab }>()
/** The hint for an empty list, which explains how filings arrive in it. */
const EMPTY_LIST_HINTS: Record<InboxTab, string> = {
  decide: '申请人在线提交的申请将自动列于此处。',
  supplement: '已要求补正的申请将列于此处。',
  approved: '已登记立案、待办案系统分配案号的申请将列于此处。',
  told: '平台由旧备份恢复后，已告知申请人但平台缺失的流程节点将列于此处。',
  notice: '办案系统已分配案号但未提供受理案件通知书的案件将列于此处。',
  ruling: '当事人申请撤诉或立案人员提请法官审查的已立案案件将列于此处。',
  accepted: '办案系统已分配案号的案件将列于此处。',
  closed: '已退回、不予受理或撤回的申请将列于此处。',
}
const router = useRouter()
const today = computed(() => session.value?.today ?? '')
/**
 * The text that the user typed in the search box of the page header. The search covers all of this
 * court's filings.
 */
const searchText = computed(() =>
  String(router.currentRoute.value.query.q ?? router.options.history.state.sought ?? ''),
)

const fetchFilings = (rows?: 'all') => {
  const body = { q: searchText.value }
  return body.q
    ? getDataOrThrow(court.POST('/api/inbox/find', { params: { query: { rows } }, body }))
    : getDataOrThrow(court.GET('/api/inbox', { params: { query: { view: props.view, rows } } }))
}
const { data, error, isLoading, reload } = useLoad(() => fetchFilings(), 30)
/** The number of search results that this court has transferred to other courts. */
const transferredCount = ref(0)
const appealedCount = ref(0)
const kind = ref('')
const selectedIndex = ref(0)
const ROWS_PER_PAGE = 200
const shownLimit = ref(ROWS_PER_PAGE)
watch([() => props.view, searchText], () => {
  data.value = undefined
  kind.value = ''
  selectedIndex.value = 0
  shownLimit.value = ROWS_PER_PAGE
  void reload()
})
watch(sendAttemptCount, reload)

const all = computed(() => data.value?.filings ?? [])
const isGroupedByDueDate = computed(() => !searchText.value && /decide|supplement/.test(props.view))
const kinds = computed(() => {
  const found = new Map(all.value.map((f) => [f.kind, f.kind_label]))
  return [...found].map(([code, name]) => ({
    code,
    name,
    n: all.value.filter((f) => f.kind === code).length,
  }))
})
const filterAndSortFilings = (filings: FilingSummary[]) => {
  const chosen = filings.filter((f) => !kind.value || f.kind === kind.value)
  return isGroupedByDueDate.value ? sortFilingsByUrgency(chosen) : chosen
}
const found = computed(() => filterAndSortFilings(all.value))
watch(found, (filings) => (reviewQueue.value = filings), { immediate: true })
reviewReturnPath.value = '/'

const shown = computed(() => found.value.slice(0, shownLimit.value))
const days = computed(() => {
  const groups = new Map<string, FilingSummary[]>()
  for (const f of shown.value) {
    const due = isGroupedByDueDate.value ? filingDueDate(f) : ''
    groups.set(due, [...(groups.get(due) ?? []), f])
  }
  return [...groups].map(([due, rows]) => ({
    due,
    rows,
    n: due ? daysBetween(today.value, due) : 99,
    all: found.value.filter((f) => !due || filingDueDate(f) === due).length,
  }))
})

const urgent = computed(() => all.value.filter((f) => f.due && f.due <= today.value))
const heading = computed(() => {
  const n = data.value?.total ?? 0
  if (searchText.value && !n && appealedCount.value) return `找到二审案件 ${appealedCount.value} 件`
  if (searchText.value && !n && transferredCount.value)
    return `${transferredCount.value} 件已移送其他法院`
  if (searchText.value) return n > 0 ? `找到 ${n} 件` : '无匹配结果'
  if (props.view === 'supplement') return n > 0 ? `${n} 件待补正` : '暂无待补正的申请'
  if (props.view === 'approved')
    return n > 0 ? `${n} 件已同意立案，待分配案号` : '暂无待分配案号的申请'
  if (props.view === 'told') return n > 0 ? `${n} 件待补登` : '暂无待补登的申请'
  if (props.view === 'notice') return n > 0 ? `${n} 件待发受理案件通知书` : '暂无待发的通知书'
  if (props.view === 'ruling') return n > 0 ? `${n} 件有申请待裁定` : '暂无待裁定的申请'
  if (props.view === 'accepted') return n > 0 ? `已立案 ${n} 件` : '暂无已立案案件'
  if (props.view === 'closed') return n > 0 ? `${n} 件退回、不予受理或撤回` : '暂无退回或撤回的申请'
  if (urgent.value.length > 0) return `${urgent.value.length} 件须今日作出决定`
  return n > 0 ? '暂无今日到期的申请' : '暂无待审查的申请'
})
const context = computed(() => {
  if (searchText.value) return `在本院全部申请中查找“${searchText.value}”。`
  if (props.view === 'supplement') return '收到补正材料后，申请返回立案审查，7 日审查期重新起算。'
  if (props.view === 'approved') return '案号由办案系统分配，通常需数秒，分配后在此显示。'
  if (props.view === 'told')
    return '平台数据库由旧备份恢复，这些流程节点曾告知申请人。请逐件核实后补登或否认。'
  if (props.view === 'notice') return '上传已盖章的通知书，原告即可收到。'
  if (props.view === 'ruling') return '作出裁定前，案件继续审理。'
  if (props.view !== 'decide' || all.value.length === 0) return ''
  if (urgent.value.length === 0) {
    const first = sortFilingsByUrgency(all.value)[0]!
    return `${all.value.length} 件在审查期内，最早于${monthDay(filingDueDate(first))}届满，${daysLeftText(today.value, filingDueDate(first))}。`
  }
  const hinted = urgent.value.filter((f) => f.hints.length > 0).length
  const how = hinted === 0 ? '' : `其中 ${hinted} 件有提示，已优先排列。`
  return `审查期限于今日届满。${how}系统无法核对的事项，每件均需人工审查。`
})

const openFiling = (filing?: FilingSummary) => filing && void router.push(filingPagePath(filing))
const moveRowSelection = (offset: number) => {
  selectedIndex.value = Math.max(0, Math.min(shown.value.length - 1, selectedIndex.value + offset))
  document.getElementById(`row-${selectedIndex.value}`)?.scrollIntoView({ block: 'nearest' })
}
const canBatch = computed(
  () => props.view === 'decide' && !searchText.value && hasPermission('desk.decide'),
)
useKeyboardShortcuts({
  b: () => canBatch.value && router.push('/batches'),
  j: () => moveRowSelection(1),
  k: () => moveRowSelection(-1),
  Enter: () => openFiling(shown.value[selectedIndex.value]),
})
const dueDateHeading = (dueDate: string, daysLeft: number) =>
  daysLeft < 0
    ? '已超期'
    : daysLeft === 0
      ? '今日到期'
      : `${monthDay(dueDate)}，星期${chineseWeekday(dueDate)}到期`

const COLUMNS: ExportColumn<FilingSummary>[] = [
  ['被告', (f) => f.defendants.join('、')],
  ['原告', (f) => f.plaintiffs.join('、')],
  ['案号或编号', (f) => f.case_number ?? f.reference],
  ['类型', (f) => f.kind_label],
  ['标的额（元）', (f) => f.amount, 'money'],
  ['状态', (f) => filingStateLabel(f)],
  ['提示', (f) => f.hints.map((hint) => hint.text).join('；')],
  ['收件日期', (f) => f.received_at, 'date'],
  ['截止日期', (f) => (isGroupedByDueDate.value ? filingDueDate(f) : ''), 'date'],
]
const fetchRowsForExport = async () => filterAndSortFilings((await fetchFilings('all')).filings)
</script>

<template>
  <div class="top">
    <div>
      <h1>{{ data ? heading : '立案审查' }}</h1>
      <p class="soft">{{ context }}</p>
    </div>
    <ListExportButtons
      v-if="shown.length"
      name="立案申请"
      :rows="fetchRowsForExport"
      :columns="COLUMNS"
      class="push"
      :filter="joinFilterLabels(searchText && `含“${searchText}”`, kind && found[0]?.kind_label)"
    />
    <el-button v-if="canBatch && shown.length" class="batch" @click="router.push('/batches')"
      >批量登记<kbd>B</kbd></el-button
    >
    <el-button
      v-if="view === 'notice' && !searchText && shown.length"
      type="primary"
      @click="router.push('/cases/pretrial?stage=notice')"
      >批量发送</el-button
    >
    <el-button
      v-if="view === 'decide' && shown.length"
      type="primary"
      @click="openFiling(shown[selectedIndex])"
      >开始审查<kbd>Enter</kbd></el-button
    >
  </div>

  <section
    v-if="!searchText || all.length || !(transferredCount || appealedCount)"
    class="panel"
    aria-label="申请"
  >
    <EmptyState v-if="error" kind="error" title="最新申请加载失败" :says="error"
      ><el-button @click="reload">重试</el-button></EmptyState
    >
    <EmptyState v-if="!data && isLoading" kind="loading" />
    <EmptyState
      v-else-if="data && !all.length"
      kind="empty"
      :title="heading"
      :says="
        searchText
          ? '名称、案号可仅输入一部分；证件号码、合同编号、证据编号至少输入连续 6 位。查找范围不含其他法院的申请。'
          : EMPTY_LIST_HINTS[view]
      "
      ><el-button v-if="searchText" @click="router.push('/')">返回立案审查</el-button></EmptyState
    >
    <template v-else-if="data">
      <div v-if="kinds.length > 1" class="kinds" role="group" aria-label="按类型">
        <button type="button" :aria-pressed="!kind" :class="{ on: !kind }" @click="kind = ''">
          全部 <b class="num">{{ all.length }}</b>
        </button>
        <button
          v-for="k in kinds"
          :key="k.code"
          type="button"
          :aria-pressed="kind === k.code"
          :class="{ on: kind === k.code }"
          @click="kind = k.code"
        >
          {{ k.name }} <b class="num">{{ k.n }}</b>
        </button>
      </div>
      <div class="wide" tabindex="0" role="region" aria-label="申请列表">
        <table>
          <thead>
            <tr>
              <th>被告</th>
              <th>原告</th>
              <th>类型</th>
              <th class="right">标的额（元）</th>
              <th>证据核验</th>
              <th>{{ view === 'decide' && !searchText ? '提示' : '状态' }}</th>
              <th>收件时间</th>
            </tr>
          </thead>
          <tbody v-for="d in days" :key="d.due">
            <tr v-if="d.due" class="day" :class="{ today: d.n <= 0, soon: d.n > 0 && d.n <= 2 }">
              <th colspan="7" scope="rowgroup">
                <span>{{ dueDateHeading(d.due, d.n) }}</span><span v-if="d.n > 0"
                  >{{ daysLeftText(today, d.due) }}<HolidayNote :on="d.due" short /></span
                ><span class="num">{{ d.all }} 件</span>
              </th>
            </tr>
            <FilingRow
              v-for="f in d.rows"
              :id="`row-${shown.indexOf(f)}`"
              :key="`${f.organisation}/${f.reference}`"
              :filing="f"
              :is-selected="shown[selectedIndex] === f"
              @click="selectedIndex = shown.indexOf(f)"
            />
          </tbody>
        </table>
      </div>
      <p v-if="found.length > shown.length" class="more">
        <el-button @click="shownLimit += ROWS_PER_PAGE"
          >再显示 {{ ROWS_PER_PAGE }} 件，共 {{ found.length }} 件</el-button
        >
      </p>
      <p v-else-if="data.total > all.length" class="more note">
        共 {{ data.total }} 件，当前显示{{ view === 'decide' ? '期限最近' : '最近收到' }}的
        {{ all.length }} 件。其余请使用上方的查找。
      </p>
    </template>
  </section>
  <AppealedCaseList v-if="searchText" v-model:found="appealedCount" :search-text="searchText" />
  <TransferredFilings
    v-if="searchText"
    v-model:found="transferredCount"
    :search-text="searchText"
  />
  <p v-if="shown.length" class="note keys no-print">
    <kbd>J</kbd><kbd>K</kbd> 上下移动，<kbd>Enter</kbd> 打开。<template v-if="view === 'decide'"
      >7
      日审查期自收件次日起算，届满日遇休息日顺延；补正后重新起算（民事诉讼法第一百二十六条）。</template
    >
  </p>
</template>

<style scoped>
.top {
  display: flex;
  justify-content: space-between;
  align-items: flex-end;
  gap: var(--s4);
  margin-bottom: var(--s4);
  flex-wrap: wrap;
}
.batch {
  margin-right: -12px;
}
kbd {
  font: 11px/16px var(--sans);
  padding: 0 5px;
  border: 1px solid currentColor;
  border-radius: 3px;
  margin-left: 6px;
}
.keys {
  margin-top: 10px;
}
.keys kbd {
  margin: 0 3px 0 0;
}
.kinds {
  display: flex;
  padding: 0 8px;
  border-bottom: 1px solid var(--line);
  overflow-x: auto;
}
.kinds button {
  border: 0;
  border-bottom: 3px solid transparent;
  background: none;
  height: 46px;
  padding: 0 14px;
  white-space: nowrap;
  cursor: pointer;
  color: var(--ink-2);
}
.kinds b {
  font-weight: 500;
  color: var(--ink-3);
}
.kinds .on {
  border-color: var(--brand);
  color: var(--brand-dark);
  font-weight: 600;
}
.wide {
  overflow-x: auto;
}
table {
  font-size: 13px;
}
thead th {
  color: var(--ink-3);
}
th {
  height: 36px;
  padding: 0 12px;
  white-space: nowrap;
}
th:first-child {
  padding-left: 20px;
}
.day th {
  height: 32px;
  background: var(--sunk);
  border-top: 1px solid var(--line);
  font-weight: 600;
}
.day span + span {
  margin-left: 14px;
  font-weight: 400;
  color: var(--ink-2);
}
.today th {
  background: var(--bad-soft);
  color: var(--bad);
}
.today span + span {
  color: var(--bad);
}
.soon th {
  background: var(--warn-soft);
  color: var(--warn);
}
.soon span + span {
  color: var(--warn);
}
@media (max-width: 1000px) {
  th:nth-child(2),
  th:nth-child(3),
  th:nth-child(7) {
    display: none;
  }
}
@media (max-width: 700px) {
  th {
    padding: 0 8px;
  }
  th:first-child {
    padding-left: 12px;
  }
  th:nth-child(4),
  th:nth-child(5) {
    display: none;
  }
}
.more {
  padding: 14px;
  text-align: center;
  border-top: 1px solid var(--line);
}
</style>
