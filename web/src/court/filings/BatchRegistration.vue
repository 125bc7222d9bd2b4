<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import type { components } from '../../api/court'
import { queueAction, hasPendingAction, sendAttemptCount } from '../../common/pending-actions'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { monthDay, formatYuan } from '../../common/format'
import { useKeyboardShortcuts } from '../../common/keyboard'
import type { ExportColumn } from '../../common/list-export'
import ListExportButtons from '../../common/ListExportButtons.vue'
import { useLoad } from '../../common/use-load'
import StatusBadge from '../../common/StatusBadge.vue'
import { court } from '../client'
import { isFilingDecided } from './filing-actions'
import {
  filingDueDate,
  abbreviatePartyNames,
  filingPagePath,
  reviewQueue,
  reviewReturnPath,
  type FilingSummary,
} from './review-queue'

/**
 * This page registers filings in bulk. The server draws a sample from one filer's suits that have
 * no warnings. The clerk reviews the sample, and then accepts the rest with one action.
 */
type ApiSchemas = components['schemas']
type FilingBatch = ApiSchemas['Batch']
const router = useRouter()
const { data, error, isLoading, reload } = useLoad(
  () => getDataOrThrow(court.GET('/api/batches')),
  30,
)
watch(sendAttemptCount, reload)
const refusal = ref('')
const isDrawing = ref(false)

const batchPagePath = (batch: FilingBatch) => `/batches?batch=${batch.id}`
const undecidedFilings = (filings: FilingSummary[]) =>
  filings.filter((filing) => !isFilingDecided(filing))
const filerName = (filing: FilingSummary) => filing.plaintiffs[0] ?? filing.organisation
const sampleReviewStatusText = (batch: FilingBatch) =>
  batch.result === 'failed'
    ? '抽查未通过，须逐件审查'
    : `抽查 ${batch.drawn} 件，已登记 ${batch.passed} 件`

const drawSampleOfFilings = async (organisation: string) => {
  if (isDrawing.value) return
  isDrawing.value = true
  refusal.value = ''
  await getDataOrThrow(court.POST('/api/batches', { body: { organisation } })).catch(
    (refused: Error) => (refusal.value = refused.message),
  )
  await reload()
  isDrawing.value = false
}
const startReviewOfFilings = (filings: FilingSummary[], first = filings[0]!) => {
  reviewQueue.value = filings
  reviewReturnPath.value = '/batches'
  void router.push(filingPagePath(first))
}
const acceptFilingsOfBatch = (batch: FilingBatch, filings: FilingSummary[]) => {
  const first = filings[0]!
  queueAction({
    says: `批量登记 ${filings.length} 件`,
    name: filerName(first),
    page: batchPagePath(batch),
    url: '/api/batches/accept',
    body: { batch: batch.id, references: filings.map((filing) => filing.reference) },
    before: { url: `/api${filingPagePath(first)}`, says: { version: first.version } },
    refusalsIn: ({ accepted, skipped }: ApiSchemas['BatchAccepted']) =>
      skipped.length ? [`已登记 ${accepted} 件；${skipped.join('、')} 已有变更，请逐件查看。`] : [],
  })
}

/**
 * Returns the button for the clerk's next action on a batch of filings, or undefined while the
 * clerk's decisions on it are still being sent.
 */
const nextActionForBatch = (batch: FilingBatch) => {
  const [samples, rest] = [undecidedFilings(batch.samples), undecidedFilings(batch.rest)]
  if (hasPendingAction(batchPagePath(batch)) || !rest.length) return undefined
  if (batch.result === 'passed')
    return {
      name: `登记其余 ${rest.length} 件`,
      key: 'A',
      run: () => acceptFilingsOfBatch(batch, rest),
    }
  if (batch.result === 'failed')
    return {
      name: '逐件审查',
      key: 'Enter',
      run: () => startReviewOfFilings([...samples, ...rest]),
    }
  if (!samples.length) return undefined
  return { name: '审查抽中的申请', key: 'Enter', run: () => startReviewOfFilings(samples) }
}
const cards = computed(() => [
  ...(data.value?.batches ?? []).map((batch) => ({
    id: String(batch.id),
    title: `${filerName(batch.rest[0]!)}，本批 ${batch.size} 件`,
    action: nextActionForBatch(batch),
    batch,
  })),
  ...(data.value?.filers ?? []).map(({ organisation, first, count }) => ({
    id: organisation,
    title: `${filerName(first)}，${count} 件无提示`,
    action: { name: '抽取样本', key: 'Enter', run: () => void drawSampleOfFilings(organisation) },
    batch: undefined,
  })),
])
const countImported = (batch: FilingBatch) =>
  [...batch.samples, ...batch.rest].filter((filing) => filing.imported).length
const leftOut = computed(() => data.value?.left_out.rows ?? [])
const findBatchCardByShortcut = (shortcutKey: string) =>
  cards.value.find((card) => card.action?.key === shortcutKey)
useKeyboardShortcuts({
  Enter: () => findBatchCardByShortcut('Enter')?.action?.run(),
  a: () => findBatchCardByShortcut('A')?.action?.run(),
  Escape: () => router.push('/'),
})

const batchExportColumns = (batch: FilingBatch): ExportColumn<FilingSummary>[] => [
  ['被告', (filing) => filing.defendants.join('、')],
  ['编号', (filing) => filing.reference],
  ['标的额（元）', (filing) => filing.amount, 'money'],
  ['审查期限', filingDueDate, 'date'],
  ['抽查', (filing) => (batch.samples.includes(filing) ? '抽中' : '')],
]
</script>

<template>
  <h1>批量登记</h1>
  <p class="soft">
    系统随机抽取十分之一（至少 3 件），另加标的额最大的 1
    件。抽中的申请逐件审查并全部登记后，其余可一并登记。
  </p>
  <EmptyState v-if="error" kind="error" title="批次加载失败" :says="error"
    ><el-button @click="reload">重试</el-button></EmptyState
  >
  <EmptyState v-if="refusal" kind="error" title="抽样失败" :says="refusal" />
  <EmptyState v-if="!data && isLoading" kind="loading" />
  <section v-else-if="data && !cards.length" class="panel">
    <EmptyState
      kind="empty"
      title="暂无可批量登记的申请"
      says="同一申请人有 5 件以上申请通过证据核验且无提示时，将列于此处。"
      ><el-button @click="router.push('/')">返回立案审查</el-button></EmptyState
    >
  </section>
  <section v-for="{ id, title, action, batch } in cards" :key="id" class="panel">
    <div class="head">
      <h2>{{ title }}</h2>
      <StatusBadge v-if="batch" :tone="batch.result === 'failed' ? 'warn' : 'info'" role="status">{{
        sampleReviewStatusText(batch)
      }}</StatusBadge>
      <el-button v-if="action" type="primary" @click="action.run"
        >{{ action.name
        }}<kbd v-if="findBatchCardByShortcut(action.key)?.id === id">{{
          action.key
        }}</kbd></el-button
      >
      <span v-else class="soft">已决定，即将发出</span>
    </div>
    <p v-if="batch && countImported(batch)" class="imported soft">
      下列
      {{ countImported(batch) }}
      件的证据涉及原告事后导入，不影响登记立案。该情况随案保留，由法官审查其真实性。
    </p>
    <table v-if="batch" class="grid" :aria-label="title">
      <thead>
        <tr>
          <th scope="col">被告</th>
          <th scope="col">编号</th>
          <th scope="col" class="right">标的额（元）</th>
          <th scope="col">审查期限</th>
          <th scope="col">抽查</th>
        </tr>
      </thead>
      <tbody v-for="(filings, part) in [batch.samples, batch.rest]" :key="part">
        <tr v-for="filing in filings" :key="filing.reference">
          <td>
            <a
              :href="filingPagePath(filing)"
              @click.exact.prevent="startReviewOfFilings(filings, filing)"
              >{{ abbreviatePartyNames(filing.defendants) }}</a
            >
          </td>
          <td class="num soft">{{ filing.reference }}</td>
          <td class="num right">{{ filing.amount && formatYuan(filing.amount) }}</td>
          <td class="num">{{ monthDay(filingDueDate(filing)) }}</td>
          <td><b v-if="part === 0">抽中</b></td>
        </tr>
      </tbody>
    </table>
    <ListExportButtons
      v-if="batch"
      name="批量登记"
      :rows="[...batch.samples, ...batch.rest]"
      :columns="batchExportColumns(batch)"
      :filter="title"
      class="in-panel"
      small
    />
  </section>
  <section v-if="data && leftOut.length" class="panel">
    <div class="head">
      <h2>
        {{ data.left_out.total }} 件须逐件审查<span
          v-if="data.left_out.total > leftOut.length"
          class="note"
          >（仅列出 {{ leftOut.length }} 件）</span
        >
      </h2>
      <span class="soft">不参加批量登记</span>
    </div>
    <table class="grid left-out" aria-label="须逐件审查的申请">
      <thead>
        <tr>
          <th scope="col">被告</th>
          <th scope="col">编号</th>
          <th scope="col">原因</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ filing, reason } in leftOut" :key="filingPagePath(filing)">
          <td>
            <a
              :href="filingPagePath(filing)"
              @click.exact.prevent="
                startReviewOfFilings(
                  leftOut.map((one) => one.filing),
                  filing,
                )
              "
              >{{ abbreviatePartyNames(filing.defendants) }}</a
            >
          </td>
          <td class="num soft">{{ filing.reference }}</td>
          <td>
            {{ reason }}
            <p v-for="({ text }, i) in filing.hints" :key="i" class="soft">{{ text }}</p>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped>
.panel {
  margin-top: var(--s4);
}
.head {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 16px;
  padding: 12px;
}
.imported {
  padding: 0 12px 12px;
}
.left-out {
  table-layout: fixed;
}
.left-out th:last-child {
  width: 50%;
}
.head > :last-child {
  margin-left: auto;
}
@media (max-width: 700px) {
  .grid tr > :nth-child(2),
  .grid tr > :nth-child(4) {
    display: none;
  }
}
kbd {
  font: 11px/16px var(--sans);
  padding: 0 5px;
  border: 1px solid currentColor;
  border-radius: 3px;
  margin-left: 6px;
}
</style>
