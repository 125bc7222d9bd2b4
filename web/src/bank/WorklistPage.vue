<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import { getDataOrThrow } from '../common/client'
import { useLoad } from '../common/use-load'
import { bank } from './api-client'
import ActionButtons from './ui/ActionButtons.vue'
import PageHeader from './ui/PageHeader.vue'
import WorklistItem from './ui/WorklistItem.vue'
import Worklist from './ui/Worklist.vue'
import { sendAction } from './ui/send-action'
import type { PageAction, FilesByField, Values } from './ui/types'
import { useMenuCounts } from './menu-counts'

/**
 * A generic page for a list of work items, such as complaints. The server supplies all texts (API
 * schema `Process`), so a new kind of list needs only a route. `?item=` selects an item.
 */
const props = defineProps<{
  source:
    | '/api/agreements'
    | '/api/callers'
    | '/api/consents'
    | '/api/exports'
    | `/api/${'grievances' | 'compensations' | 'incidents' | 'exit'}`
  name: string
}>()
const { data, error, reload } = useLoad(() => getDataOrThrow(bank.GET(props.source)))
const emit = defineEmits<{ answer: [answer: unknown] }>()
const menuCounts = useMenuCounts()
const chosen = ref(useRoute().query.item?.toString())
const text = ref('')
watch(
  () => props.source,
  () => {
    data.value = undefined
    text.value = ''
    void reload()
  },
)

const SEARCH_FROM = 10
const count = computed(() => data.value?.groups.flatMap(({ items }) => items).length ?? 0)
const groups = computed(() =>
  (data.value?.groups ?? []).map(({ name, items }) => ({
    name,
    // The compensation list includes the reserve fund as an item. Unlike a claim, it has no number.
    items: items
      .map((one) => (one.key === 'fund' ? { ...one, number: '' } : one))
      .filter(({ title, number, says }) =>
        [title, number, says].join(' ').includes(text.value.trim()),
      ),
  })),
)
const makeWorklistActionSender =
  (url: string) => async (action: PageAction, values: Values, files: FilesByField) => {
    const answer = await sendAction<{ says?: string; number?: unknown }>(url, action, values, files)
    emit('answer', answer)
    void menuCounts.reload()
    await reload()
    if (typeof answer.number === 'string') chosen.value = answer.number
    return answer.says
  }
</script>

<template>
  <EmptyState v-if="error" kind="error" :title="`${name}加载失败`" :says="error">
    <el-button size="small" @click="reload">重试</el-button>
  </EmptyState>
  <EmptyState v-else-if="!data" kind="loading" />
  <template v-if="data">
    <PageHeader :title="data.title">
      {{ data.context }}
      <template #do
        ><ActionButtons :acts="data.begin" :about="source" :run="makeWorklistActionSender(source)"
      /></template>
    </PageHeader>
    <section v-if="!count" class="panel">
      <h2 class="sr">清单</h2>
      <EmptyState kind="empty" :title="`暂无${name}`" says="有待办理的事项时，将在此列示。" />
    </section>
    <Worklist v-else v-model="chosen" :groups="groups" :label="`${name}清单`" :filter="text.trim()">
      <template v-if="text || count >= SEARCH_FROM" #above>
        <div class="find">
          <el-input v-model="text" clearable placeholder="名称或编号" aria-label="名称或编号" />
        </div>
      </template>
      <template #default="{ item }">
        <WorklistItem :item="item">
          <slot name="actions" :item="item" :reload="reload" />
          <ActionButtons
            :key="item.key"
            :acts="item.acts"
            :about="`${source}/${item.key}`"
            :run="makeWorklistActionSender(`${source}/${item.key}/events`)"
          />
        </WorklistItem>
      </template>
    </Worklist>
  </template>
</template>

<style scoped>
.find {
  padding: 10px 12px;
  border-bottom: 1px solid var(--line);
}
</style>
