<script setup lang="ts">
import { computed, ref } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { hasPermission, session } from '../../common/session'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import { sendAction } from '../ui/send-action'

/** The words of a loan's due memos. They are encrypted, so the to-do list itself has none. */
const props = defineProps<{ loan: string }>()
const emit = defineEmits<{ done: [says: string] }>()
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/suits/{id}/memos', { params: { path: { id: props.loan } } })),
)
const due = computed(() =>
  data.value?.memos.filter((m) => m.due_on && m.due_on <= session.value!.today && !m.is_done),
)
const refusal = ref('')
const tickOff = async (memo: number) => {
  const action = { key: 'done', name: '办结' }
  refusal.value = ''
  try {
    await sendAction(`/api/suits/${props.loan}/memos`, action, { memo: String(memo) })
    emit('done', '备注已办结。')
  } catch (refused) {
    refusal.value = (refused as Error).message
  }
  await reload()
}
</script>

<template>
  <div class="memos">
    <p v-for="{ id, text } in due" :key="id">
      <span class="words" :title="text" translate="no">{{ text }}</span>
      <button
        v-if="hasPermission('suit.enter')"
        type="button"
        class="link no-print"
        @click="tickOff(id)"
      >
        办结
      </button>
    </p>
    <p v-if="error || refusal" class="words urgent" role="alert">{{ error || refusal }}</p>
  </div>
</template>

<style scoped>
/* The memos take only the room that the debtor's name leaves. */
.memos {
  flex: 99 1 8em;
  min-width: 0;
}
p {
  display: flex;
  gap: 8px;
}
.words {
  min-width: 0;
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
button {
  flex: none;
}
</style>
