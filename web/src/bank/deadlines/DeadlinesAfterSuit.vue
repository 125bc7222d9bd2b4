<script setup lang="ts">
import { computed } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import ActionButtons from '../ui/ActionButtons.vue'
import { deadlineKey } from './types'

/** Lists the bank's deadlines after a suit has ended without a judgment, one sentence each. */
const props = defineProps<{ reference: string }>()
const { data, error } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/suits/{id}/days', { params: { path: { id: props.reference } } })),
)
const rows = computed(() => data.value?.rows.filter((row) => row.who === 'bank') ?? [])
const again = computed(() => [{ key: 'again', name: '重新起诉', to: `/suits/${props.reference}` }])
</script>

<template>
  <EmptyState v-if="error" kind="error" title="期限加载失败" :says="error" />
  <section v-else-if="data" aria-label="期限">
    <p v-for="row in rows" :key="deadlineKey(row)" :class="{ urgent: row.level === 'red' }">
      {{ row.says }}
    </p>
    <p v-for="ask in data.asks" :key="ask.suit + ask.says" class="urgent">{{ ask.says }}</p>
    <ActionButtons v-if="rows.some((row) => row.code === 'limitation')" :acts="again" small />
  </section>
</template>

<style scoped>
section {
  display: grid;
  gap: 6px;
  margin-top: 12px;
  font-size: var(--t-table);
}
</style>
