<script setup lang="ts">
import { computed, onUnmounted, ref, shallowRef, watch } from 'vue'
import Blank from '../common/Blank.vue'
import { taken } from '../common/client'
import { useLoad } from '../common/load'
import { may } from '../common/session'
import { bank } from './client'
import Batches from './intake/Batches.vue'
import Drop from './intake/Drop.vue'
import Strays from './intake/Strays.vue'
import { count, isUnderWay, notTaken, type Batch } from './intake/words'

const { data, error, isLoading, reload } = useLoad(() => taken(bank.GET('/api/intake/batches')))
const { data: known } = useLoad(() => taken(bank.GET('/api/intake/names')))
/** Pages behind the first. */
const older = shallowRef<Batch[]>([])
const hasOlder = ref(false)
watch(data, (now) => {
  if (older.value.length === 0) hasOlder.value = now?.has_more ?? false
})
const all = computed(() => {
  const newest = data.value?.batches ?? []
  const last = newest.at(-1)?.id ?? 0
  return [...newest, ...older.value.filter((b) => b.id < last)]
})

const showOlder = async () => {
  const query = { before: all.value.at(-1)?.id }
  const more = await taken(bank.GET('/api/intake/batches', { params: { query } }))
  older.value = [...older.value, ...more.batches]
  hasOlder.value = more.has_more
}

/** Rows that somebody has handed in again are not asked for any more. */
const open = computed(() => {
  const mended = new Set(all.value.map((b) => b.mends))
  return all.value.filter((b) => notTaken(b) > 0 && !mended.has(b.id))
})
const heading = computed(() => {
  const rows = open.value.reduce((n, b) => n + notTaken(b), 0)
  if (all.value.some(isUnderWay)) return '正在读交来的文件'
  if (rows > 0) return `${open.value.length} 批文件里有 ${count(rows)} 行没有收下`
  return all.value.length > 0 ? '交来的行都已经收下' : '数据接入'
})

// Quickly while something is read, slowly for what comes by other ways.
let timer = 0
const lookAgain = () => {
  clearTimeout(timer)
  timer = window.setTimeout(reload, all.value.some(isUnderWay) ? 1000 : 15000)
}
watch([data, error, isLoading], () => isLoading.value || lookAgain())
onUnmounted(() => clearTimeout(timer))
</script>

<template>
  <h1 aria-live="polite">{{ heading }}</h1>
  <p class="soft context">核心系统导出的文件，逐行核对后封存、上链。好的行不受坏行影响。</p>
  <Drop :kinds="known?.names ?? []" @handed="reload" />
  <p v-if="may('loan.find')" class="by-hand soft no-print">
    系统没有送来的还款、利率调整、通知，在<RouterLink to="/loans">贷款与证据</RouterLink
    >里打开那笔贷款补记。
  </p>
  <Strays />
  <section class="panel" aria-labelledby="recent">
    <h2 id="recent">最近交来的文件</h2>
    <Blank v-if="error" kind="error" title="没有取到最新的列表" :says="error">
      <el-button @click="reload">再取一次</el-button>
    </Blank>
    <Blank v-if="!data && !error" kind="loading" />
    <Blank
      v-else-if="data && all.length === 0"
      kind="empty"
      title="还没有交来过文件"
      says="在上面选择文件；用命令提交的，和放进收件目录的，也会列在这里。"
    />
    <Batches v-else-if="all.length > 0" :batches="all" />
    <p v-if="hasOlder" class="foot">
      <el-button link type="primary" @click="showOlder">再往前</el-button>
    </p>
  </section>
  <details v-if="known" class="names">
    <summary>文件名怎样写</summary>
    <p class="soft">
      文件按名称的开头认出，后面加下划线和日期、序号，例如
      {{ known.names[0]?.begins }}_20261221_1.txt。别的名称会问您这是什么，以后就记住了。
    </p>
    <dl>
      <div v-for="n in known.names" :key="n.begins">
        <dt class="mono">{{ n.begins }}_</dt>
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
