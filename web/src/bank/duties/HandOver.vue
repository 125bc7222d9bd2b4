<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { taken } from '../../common/client'
import { useLoad } from '../../common/load'
import { bank } from '../client'
import type { Whose } from '../today'

/** Hands the duties of a row's key to a colleague; the key `mine` names all that he has. */
const props = defineProps<{ duty: string; whose: Whose; owner?: number }>()
const emit = defineEmits<{ done: [says: string]; close: [] }>()
const named = () => ({ key: props.duty, duties: props.whose })
const { data: found, error } = useLoad(() =>
  taken(bank.GET('/api/today/colleagues', { params: { query: named() } })),
)
const takers = computed(() => found.value?.colleagues.filter(({ id }) => id !== props.owner))
const to = ref<number | ''>('')
const isSending = ref(false)
const list = ref<HTMLSelectElement>()
watch(found, () => nextTick(() => list.value?.focus()))

const send = async () => {
  if (to.value === '') return
  isSending.value = true
  try {
    const body = { ...named(), to: to.value }
    emit('done', (await taken(bank.POST('/api/today/hand', { body }))).says)
  } catch (refused) {
    error.value = (refused as Error).message
  } finally {
    isSending.value = false
  }
}
</script>

<template>
  <form class="hand no-print" @submit.prevent="send">
    <template v-if="found">
      <label
        >{{ found.n > 1 ? `这 ${found.n} 件事` : '这件事' }}交给
        <select ref="list" v-model="to" required>
          <option value="" disabled>请选</option>
          <option v-for="one in takers" :key="one.id" :value="one.id">
            {{ one.person }}（{{ one.place }}{{ one.n < found.n ? `，能办 ${one.n} 件` : '' }}）
          </option>
          <option v-if="owner !== 0" :value="0">没有人办</option>
        </select></label
      >
      <el-button type="primary" native-type="submit" :loading="isSending">转交</el-button>
    </template>
    <span v-else-if="!error" class="note" role="status">正在找能办的同事</span>
    <el-button @click="emit('close')">先不办</el-button>
    <p v-if="error" class="urgent" role="alert">{{ error }}</p>
    <p v-else-if="duty === 'mine'" class="note">只转交现在列出的事，以后新来的仍归起草人。</p>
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
