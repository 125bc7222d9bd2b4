<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import type { AssigneeFilter } from '../menu-counts'

/**
 * The form that reassigns to-do items to a colleague. `duty` is the key of one row of the to-do
 * list, or `mine` for all of the user's items.
 */
const props = defineProps<{ duty: string; whose: AssigneeFilter; owner?: number }>()
const emit = defineEmits<{ done: [says: string]; close: [] }>()
const selectedTodosQuery = () => ({ key: props.duty, duties: props.whose })
const { data: found, error } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/today/colleagues', { params: { query: selectedTodosQuery() } })),
)
const candidates = computed(() => found.value?.colleagues.filter(({ id }) => id !== props.owner))
const to = ref<number | ''>('')
const isSending = ref(false)
const list = ref<HTMLSelectElement>()
watch(found, () => nextTick(() => list.value?.focus()))

const reassignTodos = async () => {
  if (to.value === '') return
  isSending.value = true
  try {
    const body = { ...selectedTodosQuery(), to: to.value }
    emit('done', (await getDataOrThrow(bank.POST('/api/today/hand', { body }))).says)
  } catch (refused) {
    error.value = (refused as Error).message
  } finally {
    isSending.value = false
  }
}
</script>

<template>
  <form class="hand no-print" @submit.prevent="reassignTodos">
    <template v-if="found">
      <label
        >{{ found.n > 1 ? `将 ${found.n} 项待办` : '将本项待办' }}转办给
        <select ref="list" v-model="to" required>
          <option value="" disabled>请选择</option>
          <option v-for="one in candidates" :key="one.id" :value="one.id">
            {{ one.person }}（{{ one.place }}{{ one.n < found.n ? `，可办理 ${one.n} 件` : '' }}）
          </option>
          <option v-if="owner !== 0" :value="0">未分配</option>
        </select></label
      >
      <el-button type="primary" native-type="submit" :loading="isSending">转办</el-button>
    </template>
    <span v-else-if="!error" class="note" role="status">正在查询可办理人员</span>
    <el-button @click="emit('close')">取消</el-button>
    <p v-if="error" class="urgent" role="alert">{{ error }}</p>
    <p v-else-if="duty === 'mine'" class="note">
      只转办现有的待办。更换案件的经办人，请在“诉讼案件”中勾选后移交。
    </p>
  </form>
</template>

<style scoped>
.hand {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 12px;
  padding: 10px var(--s4);
  background: var(--sunk);
}
.el-button {
  margin: 0;
}
select {
  max-width: 100%;
  height: 32px;
  margin-left: 8px;
  padding: 0 6px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  background: var(--paper);
  font: inherit;
}
</style>
