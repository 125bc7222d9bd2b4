<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { hasPendingAction, sendAttemptCount } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { useLoad } from '../../common/use-load'
import ListExportButtons from '../../common/ListExportButtons.vue'
import type { ExportColumn } from '../../common/list-export'
import { bank } from '../client'
import Tabs from './Tabs.vue'
import { pageOf } from './scan-decisions'
import { PAPER_STATES, type Schemas } from './labels'

/** Lists the scans whose OCR results need confirming, followed by the recently finished ones. */
type Paper = Schemas['Recognition']
const router = useRouter()
const route = useRoute()
/** The contract filter. With it, the loan's scans are listed however long ago they were decided. */
const contract = computed(() => String(route.query.contract ?? '') || undefined)
const sought = ref(contract.value ?? '')
const search = () => router.replace({ query: { contract: sought.value.trim() || undefined } })
const ask = (rows?: 'all') =>
  getDataOrThrow(
    bank.GET('/api/recognitions', { params: { query: { contract_no: contract.value, rows } } }),
  )
const { data, error, reload } = useLoad(() => ask(), 10)
watch([contract, sendAttemptCount], reload)
const papers = computed(() => data.value?.recognitions ?? [])
const first = computed(() =>
  papers.value.find((p) => p.state === 'open' && !hasPendingAction(pageOf(p))),
)
const waiting = computed(
  () =>
    (data.value?.open ?? 0) -
    papers.value.filter((p) => p.state === 'open' && hasPendingAction(pageOf(p))).length,
)
/** Scans are waiting, but OCR is unavailable. */
const isHalted = computed(() => !!data.value?.halt && data.value.reading > 0)
const heading = computed(() =>
  !data.value
    ? '识别待确认'
    : waiting.value
      ? `${waiting.value} 份材料待确认`
      : data.value.reading
        ? isHalted.value
          ? `${data.value.reading} 份材料待识别`
          : `正在识别 ${data.value.reading} 份材料`
        : '暂无待确认的材料',
)
const describe = (paper: Paper) =>
  paper.why || (paper.state === 'open' && paper.doubts ? `${paper.doubts} 项待核对` : '')
const cursor = ref(0)
const move = (n: number) =>
  (cursor.value = Math.max(0, Math.min(papers.value.length - 1, cursor.value + n)))
const open = (paper?: Paper) => paper && void router.push(pageOf(paper))
useKeyboardShortcuts({
  j: () => move(1),
  k: () => move(-1),
  Enter: () => open(papers.value[cursor.value]),
})

const COLUMNS: ExportColumn<Paper>[] = [
  ['材料', (paper) => paper.label],
  ['文件', (paper) => paper.name],
  ['借款人', (paper) => paper.borrower],
  ['合同号', (paper) => paper.contract_no],
  ['来源', (paper) => paper.source],
  ['结果', (paper) => PAPER_STATES[paper.state].word],
  ['说明', (paper) => describe(paper)],
]
const fetchAll = async () => (await ask('all')).recognitions
</script>

<template>
  <div class="top">
    <div>
      <h1>{{ heading }}</h1>
      <p class="soft">
        扫描件文字由系统识别。存疑的项目请对照图片核对，确认后存证。<template
          v-if="data?.open && data.reading && !isHalted"
          >另有 {{ data.reading }} 份识别中。</template
        >
      </p>
    </div>
    <el-button v-if="first" type="primary" @click="open(first)">开始核对</el-button>
  </div>
  <Tabs />
  <form class="seek no-print" @submit.prevent="search">
    <el-input
      v-model="sought"
      clearable
      aria-label="合同编号"
      placeholder="合同编号：查询历史或待更正的材料"
      @clear="search"
    />
    <el-button native-type="submit">查询材料</el-button>
  </form>
  <p v-if="isHalted" class="panel halt" role="status">
    系统无法识别材料：{{ data?.halt }}。请联系管理员，问题解决后将自动继续识别。
  </p>
  <EmptyState v-if="error" class="panel" kind="error" title="材料加载失败" :says="error">
    <el-button size="small" @click="reload">重试</el-button>
  </EmptyState>
  <section v-if="!data && !error" class="panel"><EmptyState kind="loading" /></section>
  <section v-if="data" class="panel" aria-label="材料">
    <EmptyState
      v-if="!papers.length"
      kind="empty"
      :title="
        contract ? '该合同编号下暂无扫描件' : data.reading ? '识别完成后在此列示' : '暂无识别记录'
      "
      says="机器人从影像平台获取且尚未存证的扫描件在此识别。"
    />
    <table v-else>
      <thead>
        <tr>
          <th>材料</th>
          <th class="extra">贷款</th>
          <th class="extra">来源</th>
          <th>结果</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(paper, i) in papers" :key="paper.id" :class="{ cursor: i === cursor }">
          <td>
            <RouterLink :to="pageOf(paper)">{{ paper.label }}</RouterLink>
            <span class="note" translate="no">{{ paper.name }}</span>
          </td>
          <td class="extra">
            {{ paper.borrower }}
            <span class="num" :class="{ note: paper.borrower }">{{ paper.contract_no }}</span>
          </td>
          <td class="soft extra" translate="no">{{ paper.source }}</td>
          <td>
            <StatusBadge v-if="hasPendingAction(pageOf(paper))" tone="info">即将发出</StatusBadge>
            <StatusBadge v-else :tone="PAPER_STATES[paper.state].tone">{{
              PAPER_STATES[paper.state].word
            }}</StatusBadge>
            <span class="soft says">{{ describe(paper) }}</span>
          </td>
        </tr>
      </tbody>
    </table>
    <ListExportButtons
      v-if="papers.length"
      name="识别材料"
      :rows="fetchAll"
      :columns="COLUMNS"
      class="in-panel"
      small
      :filter="contract || '待确认和近期办结'"
    />
  </section>
</template>

<style scoped>
.top {
  display: flex;
  justify-content: space-between;
  align-items: flex-end;
  flex-wrap: wrap;
  gap: var(--s4);
  margin-bottom: var(--s4);
}
.seek {
  display: flex;
  gap: 8px;
  max-width: 420px;
  margin-bottom: var(--s4);
}
.halt {
  margin-bottom: var(--s4);
  padding: 10px var(--s4);
  background: var(--warn-soft);
  overflow-wrap: anywhere;
}
table {
  font-size: var(--t-table);
}
th {
  color: var(--ink-3);
  background: var(--sunk);
}
th,
td {
  padding: 9px 10px;
  overflow-wrap: anywhere;
}
th:first-child,
td:first-child {
  padding-left: var(--s4);
}
tbody tr + tr td {
  border-top: 1px solid #e8ecef;
}
td .note {
  display: block;
}
.says {
  margin-left: 8px;
}
tr.cursor {
  background: var(--brand-soft);
}
tr.cursor td:first-child {
  box-shadow: inset 3px 0 var(--brand);
}
@media (max-width: 700px) {
  .extra {
    display: none;
  }
}
</style>
