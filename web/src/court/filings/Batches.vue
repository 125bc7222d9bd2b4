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
import { isDecided } from './pending-actions'
import { dueOf, nameOf, filingPath, queue, queueHome, type Filing } from './queue'

/**
 * Batch registration. The server draws a sample of a filer's suits that have no warnings. The clerk
 * reviews the sample, and then accepts the rest with one action.
 */
type Schemas = components['schemas']
type Batch = Schemas['Batch']
const router = useRouter()
const { data, error, isLoading, reload } = useLoad(
  () => getDataOrThrow(court.GET('/api/batches')),
  30,
)
watch(sendAttemptCount, reload)
const refusal = ref('')
const isDrawing = ref(false)

const pageOf = (batch: Batch) => `/batches?batch=${batch.id}`
const undecided = (filings: Filing[]) => filings.filter((filing) => !isDecided(filing))
const filerOf = (filing: Filing) => filing.plaintiffs[0] ?? filing.organisation
const stateOf = (batch: Batch) =>
  batch.result === 'failed'
    ? '抽查未通过，须逐件审查'
    : `抽查 ${batch.drawn} 件，已登记 ${batch.passed} 件`

const draw = async (organisation: string) => {
  if (isDrawing.value) return
  isDrawing.value = true
  refusal.value = ''
  await getDataOrThrow(court.POST('/api/batches', { body: { organisation } })).catch(
    (refused: Error) => (refusal.value = refused.message),
  )
  await reload()
  isDrawing.value = false
}
const review = (filings: Filing[], first = filings[0]!) => {
  queue.value = filings
  queueHome.value = '/batches'
  void router.push(filingPath(first))
}
const accept = (batch: Batch, filings: Filing[]) => {
  const first = filings[0]!
  queueAction({
    says: `批量登记 ${filings.length} 件`,
    name: filerOf(first),
    page: pageOf(batch),
    url: '/api/batches/accept',
    body: { batch: batch.id, references: filings.map((filing) => filing.reference) },
    before: { url: `/api${filingPath(first)}`, says: { version: first.version } },
    refusalsIn: ({ accepted, skipped }: Schemas['BatchAccepted']) =>
      skipped.length ? [`已登记 ${accepted} 件；${skipped.join('、')} 已有变更，请逐件查看。`] : [],
  })
}

/** A batch's next action, or undefined while its decisions are still being sent. */
const actionOf = (batch: Batch) => {
  const [samples, rest] = [undecided(batch.samples), undecided(batch.rest)]
  if (hasPendingAction(pageOf(batch)) || !rest.length) return undefined
  if (batch.result === 'passed')
    return { name: `登记其余 ${rest.length} 件`, key: 'A', run: () => accept(batch, rest) }
  if (batch.result === 'failed')
    return { name: '逐件审查', key: 'Enter', run: () => review([...samples, ...rest]) }
  if (!samples.length) return undefined
  return { name: '审查抽中的申请', key: 'Enter', run: () => review(samples) }
}
const cards = computed(() => [
  ...(data.value?.batches ?? []).map((batch) => ({
    id: String(batch.id),
    title: `${filerOf(batch.rest[0]!)}，本批 ${batch.size} 件`,
    action: actionOf(batch),
    batch,
  })),
  ...(data.value?.filers ?? []).map(({ organisation, first, count }) => ({
    id: organisation,
    title: `${filerOf(first)}，${count} 件无提示`,
    action: { name: '抽取样本', key: 'Enter', run: () => void draw(organisation) },
    batch: undefined,
  })),
])
const cardOfKey = (key: string) => cards.value.find((card) => card.action?.key === key)
useKeyboardShortcuts({
  Enter: () => cardOfKey('Enter')?.action?.run(),
  a: () => cardOfKey('A')?.action?.run(),
  Escape: () => router.push('/'),
})

const columnsOf = (batch: Batch): ExportColumn<Filing>[] => [
  ['被告', (filing) => filing.defendants.join('、')],
  ['编号', (filing) => filing.reference],
  ['标的额（元）', (filing) => filing.amount, 'money'],
  ['审查期限', dueOf, 'date'],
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
        stateOf(batch)
      }}</StatusBadge>
      <el-button v-if="action" type="primary" @click="action.run"
        >{{ action.name
        }}<kbd v-if="cardOfKey(action.key)?.id === id">{{ action.key }}</kbd></el-button
      >
      <span v-else class="soft">已决定，即将发出</span>
    </div>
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
            <a :href="filingPath(filing)" @click.exact.prevent="review(filings, filing)">{{
              nameOf(filing.defendants)
            }}</a>
          </td>
          <td class="num soft">{{ filing.reference }}</td>
          <td class="num right">{{ filing.amount && formatYuan(filing.amount) }}</td>
          <td class="num">{{ monthDay(dueOf(filing)) }}</td>
          <td><b v-if="part === 0">抽中</b></td>
        </tr>
      </tbody>
    </table>
    <ListExportButtons
      v-if="batch"
      name="批量登记"
      :rows="[...batch.samples, ...batch.rest]"
      :columns="columnsOf(batch)"
      :filter="title"
      class="in-panel"
      small
    />
  </section>
</template>

<style scoped src="../cases/cases.css"></style>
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
