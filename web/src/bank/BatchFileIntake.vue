<script setup lang="ts">
import { computed, onUnmounted, ref, shallowRef, watch } from 'vue'
import EmptyState from '../common/EmptyState.vue'
import { getDataOrThrow } from '../common/client'
import { useLoad } from '../common/use-load'
import { hasPermission } from '../common/session'
import { bank } from './api-client'
import BatchTable from './intake/BatchTable.vue'
import BatchFileDropArea from './intake/BatchFileDropArea.vue'
import UnmatchedRecords from './intake/UnmatchedRecords.vue'
import {
  formatCount,
  isBatchInProgress,
  unrecordedRowCount,
  type ImportBatch,
} from './intake/labels'

const { data, error, isLoading, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/intake/batches')),
)
const { data: known } = useLoad(() => getDataOrThrow(bank.GET('/api/intake/names')))
/** The older batch files that the user has loaded in addition to the first page of the list. */
const olderBatches = shallowRef<ImportBatch[]>([])
const hasOlder = ref(false)
watch(data, (now) => {
  if (olderBatches.value.length === 0) hasOlder.value = now?.has_more ?? false
})
const all = computed(() => {
  const newest = data.value?.batches ?? []
  const last = newest.at(-1)?.id ?? 0
  return [...newest, ...olderBatches.value.filter((b) => b.id < last)]
})

const loadOlderBatches = async () => {
  const query = { before: all.value.at(-1)?.id }
  const more = await getDataOrThrow(bank.GET('/api/intake/batches', { params: { query } }))
  olderBatches.value = [...olderBatches.value, ...more.batches]
  hasOlder.value = more.has_more
}

/** The batches with rejected rows that nobody has resubmitted yet. */
const uncorrectedBatches = computed(() => {
  const correctedIds = new Set(all.value.map((b) => b.mends))
  return all.value.filter((b) => unrecordedRowCount(b) > 0 && !correctedIds.has(b.id))
})
const heading = computed(() => {
  const rows = uncorrectedBatches.value.reduce((n, b) => n + unrecordedRowCount(b), 0)
  if (all.value.some(isBatchInProgress)) return '正在读取文件'
  if (rows > 0) return `${uncorrectedBatches.value.length} 批文件中有 ${formatCount(rows)} 行未接收`
  return all.value.length > 0 ? '已提交的数据均已接收' : '数据接入'
})

// Poll quickly while a file is being read, and otherwise slowly, for files from other channels.
let timer = 0
const scheduleBatchListReload = () => {
  clearTimeout(timer)
  timer = window.setTimeout(reload, all.value.some(isBatchInProgress) ? 1000 : 15000)
}
watch([data, error, isLoading], () => isLoading.value || scheduleBatchListReload())
onUnmounted(() => clearTimeout(timer))
</script>

<template>
  <h1 aria-live="polite">{{ heading }}</h1>
  <p class="soft context">核心系统导出的文件经逐行校验后封存、存证。校验通过的行不受错误行影响。</p>
  <p v-if="hasPermission('suit.enter')" class="by-hand no-print">
    现有贷款和案件的 Excel 表格及扫描件，请在<RouterLink to="/suits/import"
      >导入贷款和案件</RouterLink
    >中上传，无须事先配置。
  </p>
  <BatchFileDropArea :kinds="known?.names ?? []" @handed="reload" />
  <p v-if="hasPermission('loan.find')" class="by-hand soft no-print">
    系统未报送的还款、利率调整和通知，请在<RouterLink to="/loans">贷款查询</RouterLink
    >中打开该笔贷款补录。
  </p>
  <UnmatchedRecords />
  <section class="panel" aria-labelledby="recent">
    <h2 id="recent">最近提交的文件</h2>
    <EmptyState v-if="error" kind="error" title="列表刷新失败" :says="error">
      <el-button @click="reload">重试</el-button>
    </EmptyState>
    <EmptyState v-if="!data && !error" kind="loading" />
    <EmptyState
      v-else-if="data && all.length === 0"
      kind="empty"
      title="暂无提交记录"
      says="请在上方选择文件；通过命令或收件目录提交的文件也在此列示。"
    />
    <BatchTable v-else-if="all.length > 0" :batches="all" />
    <p v-if="hasOlder" class="foot">
      <el-button link type="primary" @click="loadOlderBatches">查看更早记录</el-button>
    </p>
  </section>
  <details v-if="known" class="names">
    <summary>文件命名规则</summary>
    <p class="soft">
      系统按文件名前缀识别类型，前缀后加下划线、日期和序号，例如
      <code>{{ known.names[0]?.begins }}_20261221_1.txt</code
      >。其他文件名首次上传时需选择类型，此后自动沿用。
    </p>
    <dl>
      <div v-for="n in known.names" :key="n.begins">
        <dt class="mono" translate="no">{{ n.begins }}_</dt>
        <dd>{{ n.kind }}</dd>
      </div>
    </dl>
  </details>
</template>

<style scoped>
.context {
  margin: 4px 0 var(--s4);
}
.by-hand {
  margin-bottom: var(--s4);
}
h2 {
  padding: 14px 20px 12px;
}
.foot {
  padding: 10px 20px;
  border-top: 1px solid var(--line);
}
.names {
  margin-top: var(--s4);
  font-size: var(--t-table);
}
summary {
  cursor: pointer;
  color: var(--brand);
}
dl {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(250px, 1fr));
  gap: 4px 24px;
  margin-top: 8px;
}
dl div {
  display: flex;
  gap: 10px;
  justify-content: space-between;
  border-bottom: 1px solid var(--line);
}
</style>
