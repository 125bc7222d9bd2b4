<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { useLoad } from '../../common/use-load'
import { useMenuCounts } from '../menu-counts'
import { fetchSingleTodos } from '../todos/single-todos'
import PageHeader from '../ui/PageHeader.vue'
import JudgmentDecision from './JudgmentDecision.vue'

/** Shows a reviewer the entered judgments that await him, one after another. */
const { data, error, reload } = useLoad(async () => {
  const todos = await fetchSingleTodos({ order: 'kind', duties: 'mine' })
  return todos.flatMap(({ code, suit, who }) =>
    code === 'part_review' && suit ? { suit, who } : [],
  )
})
const confirmed = reactive(new Set<string>())
const waiting = computed(() => (data.value ?? []).filter(({ suit }) => !confirmed.has(suit)))
const skipped = ref(0)
const current = computed(() => waiting.value[skipped.value])
const lastConfirmed = ref<{ suit: string; who: string }>()
const menuCounts = useMenuCounts()
const onConfirmed = () => {
  lastConfirmed.value = current.value
  confirmed.add(current.value!.suit)
  void menuCounts.reload()
}
</script>

<template>
  <PageHeader title="复核判项">
    <span role="status"
      ><template v-if="lastConfirmed"
        >已确认<RouterLink :to="`/suits/${lastConfirmed.suit}`">{{ lastConfirmed.who }}</RouterLink
        >的判项。</template
      ><template v-if="current">尚余 {{ waiting.length }} 件。</template></span
    >
    <template #do><RouterLink to="/review">返回复核</RouterLink></template>
  </PageHeader>
  <EmptyState v-if="error" class="panel" kind="error" title="列表加载失败" :says="error">
    <el-button size="small" @click="reload">重试</el-button>
  </EmptyState>
  <EmptyState v-else-if="!data" class="panel" kind="loading" />
  <JudgmentDecision
    v-else-if="current"
    :key="current.suit"
    v-bind="current"
    @confirmed="onConfirmed"
    @skip="skipped++"
  />
  <EmptyState v-else-if="skipped" class="panel" kind="partial" :title="`已跳过 ${skipped} 件`">
    <el-button @click="skipped = 0">查看跳过的判项</el-button>
  </EmptyState>
  <EmptyState v-else class="panel" kind="empty" title="暂无待复核的判项" />
</template>
