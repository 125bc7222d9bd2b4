<script setup lang="ts">
import { ref, watch } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import ReassignCases from './ReassignCases.vue'

/**
 * The bar below a list that reassigns the selected suits to another officer. `hidden` counts the
 * selected suits that the list's filter hides.
 */
const props = defineProps<{ suits: string[]; hidden: number }>()
const emit = defineEmits<{ done: []; clear: [] }>()
const statusMessage = ref('')
watch(
  () => props.suits.length,
  (n) => n && (statusMessage.value = ''),
)
const onSuitsReassigned = (message: string) => {
  statusMessage.value = message
  emit('clear')
  emit('done')
}
</script>

<template>
  <section v-if="suits.length || statusMessage" class="hand-bar no-print" aria-label="批量移交">
    <template v-if="suits.length">
      <span
        >已选 <b class="num">{{ suits.length }}</b> 件案件<span v-if="hidden" class="soon"
          >，其中 {{ hidden }} 件不在当前条件内</span
        ></span
      >
      <ReassignCases :suits="suits" @done="onSuitsReassigned" />
      <el-button text @click="emit('clear')">取消选择</el-button>
    </template>
    <template v-else>
      <StatusBadge tone="ok" plain role="status">{{ statusMessage }}</StatusBadge>
      <el-button text @click="statusMessage = ''">收起</el-button>
    </template>
  </section>
</template>

<style scoped>
.hand-bar {
  position: sticky;
  bottom: 12px;
  z-index: 5;
  margin-top: var(--s3);
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 16px;
  padding: 10px 16px;
  background: var(--paper);
  border: 1px solid var(--brand);
  border-radius: var(--radius-panel);
  box-shadow: 0 4px 16px rgb(23 33 43 / 0.16);
}
</style>
