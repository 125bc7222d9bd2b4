<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import StatusCountChart from '../common/StatusCountChart.vue'
import { sendAttemptCount } from '../common/pending-actions'
import { daysBetween, formatYuan } from '../common/format'
import { useKeyboardShortcuts } from '../common/keyboard'
import { hasPermission, session } from '../common/session'
import {
  CASE_STATES,
  RECORDS_CHANGED_BADGE,
  STAGES_AT_COURT,
  filingListBadge,
} from '../common/case-states'
import ListExportButtons from '../common/ListExportButtons.vue'
import { joinFilterLabels, type ExportColumn } from '../common/list-export'
import FiledCaseDetails from './FiledCaseDetails.vue'
import FiledCaseTable from './FiledCaseTable.vue'
import SubmitSuits from './SubmitSuits.vue'
import { bank } from './api-client'
import { usePolledData } from './polling'
import OfficerFilter from './officers/OfficerFilter.vue'
import { useMenuCounts, type ApiSchemas } from './menu-counts'

type FiledCase = ApiSchemas['FiledCase']

const filingList = usePolledData(
  '/api/filings',
  () => bank.GET('/api/filings'),
  (shown, news) => {
    if (!news.gone) return news
    const updatedReferences = new Set([...news.gone, ...news.cases.map((c) => c.reference)])
    return {
      ...news,
      cases: [...news.cases, ...shown.cases.filter((c) => !updatedReferences.has(c.reference))],
    }
  },
)
const counts = useMenuCounts()
const route = useRoute()
const router = useRouter()
const today = computed(() => session.value!.today)

/**
 * Reads a URL parameter. The filter and the selected case are in the URL, so that links and the
 * back button restore them.
 */
const getQueryParam = (name: string) => route.query[name] as string | undefined
const updateUrlQuery = (query: Record<string, string | undefined>) =>
  router.replace({ query: { ...route.query, ...query } })
const batch = computed(() => getQueryParam('batch'))
const stage = computed(() => getQueryParam('stage') ?? null)

const STAGES = Object.keys(CASE_STATES).flatMap((s) =>
  s === 'filed' ? ['fee_sent', s, ...STAGES_AT_COURT, 'awaiting_money'] : s,
)
const caseStatusKey = (filedCase: FiledCase) => filingListBadge(filedCase).key
const cases = computed(() => filingList.data.value?.cases ?? [])
const officer = computed(() => Number(getQueryParam('officer')) || 0)
const inBatch = computed(() =>
  cases.value.filter(
    (c) =>
      (batch.value === undefined || c.batch === batch.value) &&
      (!officer.value || c.officer_id === officer.value),
  ),
)
/**
 * The filter that shows only cases with a certain kind of update since yesterday. The to-do list
 * sets it through the URL parameter `news`.
 */
const recentUpdateFilter = computed(() => {
  const news = getQueryParam('news')
  if (!news) return undefined
  const what = counts.data.value?.since.find((line) => line.link.endsWith(`=${news}`))?.what
  const fits = (c: FiledCase) => !!c.news?.[news] && daysBetween(c.news[news], today.value) <= 1
  return { says: `昨日以来${what ?? '有新进展'}`, fits }
})
const states = computed(() => ({
  ...CASE_STATES,
  ...Object.fromEntries(cases.value.map(filingListBadge).map((state) => [state.key, state])),
}))
const units = computed(() => {
  const counts = new Map(STAGES.map((s) => [s, 0]))
  for (const key of inBatch.value.map(caseStatusKey)) counts.set(key, counts.get(key)! + 1)
  return [...counts]
})
/**
 * The filtered cases. Those waiting for the bank come first, then those waiting for the court, then
 * finished ones. Cases in the same state are sorted by their nearest deadline.
 */
const rows = computed(() =>
  inBatch.value
    .filter(
      (c) =>
        (!stage.value || caseStatusKey(c) === stage.value) &&
        (!recentUpdateFilter.value || recentUpdateFilter.value.fits(c)),
    )
    .sort(
      (a, b) =>
        STAGES.indexOf(caseStatusKey(a)) - STAGES.indexOf(caseStatusKey(b)) ||
        (a.due_on ?? a.review_by ?? '9').localeCompare(b.due_on ?? b.review_by ?? '9') ||
        a.reference.localeCompare(b.reference),
    ),
)
// Clear the status filter once no case has that status any more, so that the user sees the cases in
// their new status instead of an empty list.
watch(cases, (now, before) => {
  const has = (list: FiledCase[]) => list.some((c) => caseStatusKey(c) === stage.value)
  if (has(before) && !has(now)) void updateUrlQuery({ stage: undefined })
})
const ready = computed(() => rows.value.filter((c) => c.stage === 'ready' && !c.is_changed))
const waiting = computed(() => inBatch.value.filter((c) => c.waits_for_bank).length)
watch(waiting, () => counts.reload())
/**
 * The heading's prefix while a batch or officer filter is active. It explains why the heading
 * counts fewer waiting cases than the menu, which ignores filters.
 */
const filterPrefix = computed(
  () => `${batch.value === undefined ? '' : '本批次'}${officer.value ? '该经办人名下' : ''}`,
)
const heading = computed(() =>
  !filingList.data.value
    ? '批量立案'
    : waiting.value
      ? `${filterPrefix.value} ${waiting.value} 件案件待本行处理`.trim()
      : cases.value.length
        ? `${filterPrefix.value}暂无待本行处理的案件`
        : '暂无已提交的案件',
)
const chosenBatch = computed(() =>
  filingList.data.value?.batches.find((b) => b.name === batch.value),
)
const fees = computed(() => sumAmounts(inBatch.value.map((c) => c.fee_open)))

/** Adds decimal strings as whole fen, never as floating-point numbers. */
const sumAmounts = (amounts: string[]): string => {
  const fen = amounts.reduce((sum, a) => sum + BigInt(a.replace('.', '')), 0n)
  const digits = fen.toString().padStart(3, '0')
  return `${digits.slice(0, -2)}.${digits.slice(-2)}`
}

const selectedCase = computed(
  () => rows.value.find((c) => c.reference === getQueryParam('case')) ?? rows.value[0],
)
const selectCase = (filedCase: FiledCase | undefined) =>
  filedCase && updateUrlQuery({ case: filedCase.reference })
const moveCaseSelection = (step: number) => {
  const i = rows.value.findIndex((c) => c === selectedCase.value)
  void selectCase(rows.value[Math.min(rows.value.length - 1, Math.max(0, i + step))])
}
useKeyboardShortcuts({
  j: () => moveCaseSelection(1),
  k: () => moveCaseSelection(-1),
  Escape: () => updateUrlQuery({ stage: undefined }),
})

/** The cases that the user has excluded from the bulk submission. */
const omitted = ref(new Set<string>())
watch([batch, stage, officer], () => (omitted.value = new Set()))
const toggleBulkExclusion = (reference: string) => {
  const next = new Set(omitted.value)
  if (!next.delete(reference)) next.add(reference)
  omitted.value = next
}
const reloadCasesAndCounts = () => Promise.all([filingList.reload(), counts.reload()])
watch(sendAttemptCount, reloadCasesAndCounts)

const COLUMNS: ExportColumn<FiledCase>[] = [
  ['被告', (one) => one.borrower],
  ['案件编号', (one) => one.reference],
  ['标的额（元）', (one) => (one.total === '0.00' ? '不明' : one.total), 'money'],
  ['状态', (one) => (one.is_changed ? RECORDS_CHANGED_BADGE : filingListBadge(one)).word],
  ['本行期限', (one) => one.due_on, 'date'],
  ['案号或问题', (one) => one.says],
  ['法院首次收件', (one) => one.received_on, 'date'],
  ['法院审查截止日', (one) => one.review_by, 'date'],
  ['经办人', (one) => one.officer],
]
</script>

<template>
  <div class="top">
    <div>
      <h1>{{ heading }}</h1>
      <p v-if="chosenBatch" class="soft">
        {{ chosenBatch.name || '单件提交' }}&emsp;{{ chosenBatch.courts.join('，') }}&emsp;标的额
        <span class="num">{{ formatYuan(chosenBatch.total) }}</span> 元
      </p>
      <p v-else-if="cases.length" class="soft">
        {{ inBatch.length }} 件案件&emsp;标的额
        <span class="num">{{ formatYuan(sumAmounts(inBatch.map((c) => c.total))) }}</span> 元
      </p>
    </div>
    <OfficerFilter
      class="push"
      :model-value="officer"
      @update:model-value="
        (id) => updateUrlQuery({ officer: id ? String(id) : undefined, case: undefined })
      "
    />
    <ListExportButtons
      v-if="rows.length"
      name="批量立案"
      :rows="rows"
      :columns="COLUMNS"
      :filter="
        joinFilterLabels(
          batch,
          officer && `${rows[0]?.officer}经办`,
          stage && states[stage]?.word,
          recentUpdateFilter?.says,
        )
      "
    />
  </div>

  <EmptyState
    v-if="filingList.error.value"
    class="panel"
    kind="error"
    title="案件加载失败"
    :says="filingList.error.value + (cases.length ? ' 以下为上次加载的内容。' : '')"
  >
    <el-button @click="filingList.reload">重试</el-button>
  </EmptyState>
  <section v-if="!filingList.data.value && !filingList.error.value" class="panel">
    <EmptyState kind="loading" />
  </section>

  <template v-if="filingList.data.value">
    <nav v-if="filingList.data.value.batches.length" class="batches no-print" aria-label="批次">
      <RouterLink
        :to="{ query: { officer: getQueryParam('officer') } }"
        :aria-current="batch === undefined ? 'true' : undefined"
        >全部 <span class="num">{{ cases.length }}</span></RouterLink
      >
      <RouterLink
        v-for="one in filingList.data.value.batches"
        :key="one.name"
        :to="{ query: { batch: one.name, officer: getQueryParam('officer') } }"
        :aria-current="batch === one.name ? 'true' : undefined"
        >{{ one.name || '单件提交' }}
        <span class="num">{{ one.counts.reduce((n, c) => n + c.n, 0) }}</span></RouterLink
      >
    </nav>
    <section v-if="inBatch.length" class="panel whole">
      <StatusCountChart
        :counts="units"
        :states="states"
        filter
        :model-value="stage"
        @update:model-value="(s) => updateUrlQuery({ stage: s ?? undefined, case: undefined })"
      />
      <dl v-if="fees !== '0.00'">
        <dt>待缴诉讼费</dt>
        <dd class="num">{{ formatYuan(fees) }}</dd>
      </dl>
    </section>
    <p v-if="recentUpdateFilter" class="asked">
      仅显示{{ recentUpdateFilter.says }}的 {{ rows.length }} 件。<RouterLink
        :to="{ query: {} }"
        class="no-print"
        >查看全部</RouterLink
      >
    </p>
    <SubmitSuits
      v-if="hasPermission('suit.file') && ready.length"
      :ready="ready.filter((c) => !omitted.has(c.reference)).map((c) => c.reference)"
      :name="filingList.data.value.new_batch"
    />
    <section v-if="!rows.length" class="panel">
      <EmptyState
        v-if="cases.length"
        kind="empty"
        title="暂无符合条件的案件"
        :says="`${batch === undefined ? '全部批次' : batch || '单件提交'}，${stage ? (states[stage]?.word ?? '所选状态') : '全部状态'}`"
      >
        <el-button @click="router.replace({ query: {} })">清除条件</el-button>
      </EmptyState>
      <EmptyState
        v-else
        kind="empty"
        title="暂无案件"
        says="起诉材料复核通过后自动列入本页，由经办人提交法院。"
      />
    </section>
    <div v-else class="cols">
      <FiledCaseTable
        :rows="rows"
        :today="today"
        :at="selectedCase?.reference"
        :omitted="hasPermission('suit.file') ? omitted : undefined"
        @open="selectCase"
        @toggle="toggleBulkExclusion"
      />
      <FiledCaseDetails
        v-if="selectedCase"
        :key="selectedCase.reference"
        :reference="selectedCase.reference"
        :stage="selectedCase.stage"
        :today="today"
        @changed="reloadCasesAndCounts"
      />
    </div>
  </template>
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
.asked {
  margin-bottom: var(--s3);
}
.batches {
  display: flex;
  gap: var(--s2);
  margin-bottom: var(--s3);
  overflow-x: auto;
  padding: 3px;
}
.batches a {
  padding: 3px 12px;
  border: 1px solid var(--line);
  border-radius: 15px;
  background: var(--paper);
  color: var(--ink-2);
  font-size: var(--t-table);
  text-decoration: none;
  white-space: nowrap;
}
.batches a[aria-current] {
  border-color: var(--brand);
  background: var(--brand-soft);
  color: var(--brand-dark);
  font-weight: 600;
}
.whole {
  display: flex;
  justify-content: space-between;
  align-items: center;
  gap: 20px;
  padding: 4px 20px 0 8px;
  margin-bottom: var(--s4);
  overflow-x: auto;
}
.whole dl {
  text-align: right;
  white-space: nowrap;
}
dt {
  font-size: 12px;
  color: var(--ink-3);
}
dd {
  font-size: 17px;
  font-weight: 600;
}
.cols {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 320px;
  gap: var(--s4);
  align-items: start;
}
@media (max-width: 1280px) {
  .cols {
    grid-template-columns: minmax(0, 1fr) 280px;
  }
}
@media (max-width: 900px) {
  .cols {
    grid-template-columns: minmax(0, 1fr);
  }
}
@media print {
  .cols {
    display: block;
  }
}
</style>
