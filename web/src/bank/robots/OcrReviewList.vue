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
import { bank } from '../api-client'
import { scanReviewPath } from './scan-decisions'
import { SCAN_BADGES, type ApiSchemas } from './labels'

/**
 * One scan in this list. Scans whose OCR results need confirming come before recently finished
 * ones.
 */
type ScanSummary = ApiSchemas['Recognition']
const router = useRouter()
const route = useRoute()
/**
 * The contract number to filter by. With this filter, the list also includes old, finished scans.
 */
const contract = computed(() => String(route.query.contract ?? '') || undefined)
const sought = ref(contract.value ?? '')
const applyContractFilter = () =>
  router.replace({ query: { contract: sought.value.trim() || undefined } })
const fetchScans = (rowLimit?: 'all') =>
  getDataOrThrow(
    bank.GET('/api/recognitions', {
      params: { query: { contract_no: contract.value, rows: rowLimit } },
    }),
  )
const { data, error, reload } = useLoad(() => fetchScans(), 10)
watch([contract, sendAttemptCount], reload)
const scans = computed(() => data.value?.recognitions ?? [])
const first = computed(() =>
  scans.value.find((p) => p.state === 'open' && !hasPendingAction(scanReviewPath(p))),
)
const waiting = computed(
  () =>
    (data.value?.open ?? 0) -
    scans.value.filter((p) => p.state === 'open' && hasPendingAction(scanReviewPath(p))).length,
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
const scanStatusNote = (scan: ScanSummary) =>
  scan.why || (scan.state === 'open' && scan.doubts ? `${scan.doubts} 项待核对` : '')
const cursor = ref(0)
const moveRowCursor = (step: number) =>
  (cursor.value = Math.max(0, Math.min(scans.value.length - 1, cursor.value + step)))
const openScanReview = (scan?: ScanSummary) => scan && void router.push(scanReviewPath(scan))
useKeyboardShortcuts({
  j: () => moveRowCursor(1),
  k: () => moveRowCursor(-1),
  Enter: () => openScanReview(scans.value[cursor.value]),
})

const COLUMNS: ExportColumn<ScanSummary>[] = [
  ['材料', (paper) => paper.label],
  ['文件', (paper) => paper.name],
  ['借款人', (paper) => paper.borrower],
  ['合同号', (paper) => paper.contract_no],
  ['来源', (paper) => paper.source],
  ['结果', (paper) => SCAN_BADGES[paper.state].word],
  ['说明', (paper) => scanStatusNote(paper)],
]
const fetchAllScansForExport = async () => (await fetchScans('all')).recognitions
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
    <el-button v-if="first" type="primary" @click="openScanReview(first)">开始核对</el-button>
  </div>
  <form class="seek no-print" @submit.prevent="applyContractFilter">
    <el-input
      v-model="sought"
      clearable
      aria-label="合同编号"
      placeholder="合同编号：查询历史或待更正的材料"
      @clear="applyContractFilter"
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
      v-if="!scans.length"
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
        <tr v-for="(paper, i) in scans" :key="paper.id" :class="{ cursor: i === cursor }">
          <td>
            <RouterLink :to="scanReviewPath(paper)">{{ paper.label }}</RouterLink>
            <span class="note" translate="no">{{ paper.name }}</span>
          </td>
          <td class="extra">
            {{ paper.borrower }}
            <span class="num" :class="{ note: paper.borrower }">{{ paper.contract_no }}</span>
          </td>
          <td class="soft extra" translate="no">{{ paper.source }}</td>
          <td>
            <StatusBadge v-if="hasPendingAction(scanReviewPath(paper))" tone="info"
              >即将发出</StatusBadge
            >
            <StatusBadge v-else :tone="SCAN_BADGES[paper.state].tone">{{
              SCAN_BADGES[paper.state].word
            }}</StatusBadge>
            <span class="soft says">{{ scanStatusNote(paper) }}</span>
          </td>
        </tr>
      </tbody>
    </table>
    <ListExportButtons
      v-if="scans.length"
      name="识别材料"
      :rows="fetchAllScansForExport"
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
