<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import ActionButtons from '../ui/ActionButtons.vue'
import type { PageAction, Values } from '../ui/types'
import { sendHandIns } from './hand-ins'

/** The button 登记已提交 for the chosen suits. Those that are refused stay listed with the reason. */
const props = defineProps<{ references: string[] }>()
const emit = defineEmits<{ changed: []; done: [says: string] }>()
const refused = ref<{ reference: string; why: string }[]>([])
watch(
  () => props.references.join(),
  () => (refused.value = []),
)

const act = computed((): PageAction => ({
  key: 'hand-in',
  name: '登记已提交',
  says: `将 ${props.references.length} 件案件按下载的版本登记为已提交法院。下载过多个版本的，请在案件页登记。`,
  with: { references: props.references },
  fields: [
    { key: 'on', label: '法院收件日', kind: 'date', optional: false },
    {
      key: 'way',
      label: '提交方式',
      kind: 'choice',
      choices: ['立案窗口', '人民法院在线服务', '邮寄'],
      optional: true,
    },
  ],
}))
const handIn = async (action: PageAction, values: Values) => {
  const result = await sendHandIns(action, values)
  const says = `已登记 ${result.filed.length} 件。`
  refused.value = result.refused
  if (!result.refused.length) return emit('done', says)
  emit('changed')
  return result.filed.length ? says : ''
}
</script>

<template>
  <ActionButtons :acts="[act]" :run="handIn" />
  <ul v-if="refused.length" role="alert" tabindex="0" class="urgent">
    <li v-for="{ reference, why } in refused" :key="reference">
      <RouterLink :to="`/suits/${reference}`">{{ reference }}</RouterLink> 未登记：{{ why }}
    </li>
  </ul>
</template>

<style scoped>
.acts:has(form) {
  order: 1;
  flex: 1 0 100%;
}
ul {
  order: 1;
  flex: 1 0 100%;
  max-height: 200px;
  overflow: auto;
  font-size: var(--t-table);
}
</style>
