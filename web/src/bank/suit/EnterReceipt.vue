<script setup lang="ts">
import { nextTick, ref, shallowRef } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { bank } from '../api-client'
import ActionButtons from '../ui/ActionButtons.vue'
import { sendAction } from '../ui/send-action'
import type { PageAction, Values } from '../ui/types'

/**
 * The form 登记回款, with its result. The parent draws the button, which calls `open`. The form is
 * fetched only then, so that it costs the case's page nothing.
 */
const props = defineProps<{ reference: string }>()
const emit = defineEmits<{ changed: [] }>()

const act = shallowRef<PageAction>()
const form = ref<InstanceType<typeof ActionButtons>>()
const outcome = ref<{ says: string; isRefusal?: boolean }>()
const open = async () => {
  outcome.value = undefined
  try {
    const params = { path: { id: props.reference } }
    act.value = (await getDataOrThrow(bank.GET('/api/suits/{id}/judged', { params }))).receipt
    if (!act.value) throw new Error('本案尚未起诉：请在贷款页面补录还款。')
  } catch (error) {
    outcome.value = { says: (error as Error).message, isRefusal: true }
    return
  }
  await nextTick()
  await form.value?.ensureActionFormOpen(act.value)
}
const save = async (action: PageAction, values: Values) => {
  const { says = '' } = await sendAction(`/api/suits/${props.reference}/judged`, action, values)
  outcome.value = { says }
  emit('changed')
}
defineExpose({ open })
</script>

<template>
  <div v-if="act || outcome" class="receipt no-print">
    <ActionButtons v-if="act" ref="form" :acts="[act]" :run="save" @close="act = undefined" />
    <p
      v-if="outcome"
      :class="outcome.isRefusal ? 'urgent' : 'soft'"
      :role="outcome.isRefusal ? 'alert' : 'status'"
    >
      {{ outcome.says }}
    </p>
  </div>
</template>

<style scoped>
.receipt {
  margin-bottom: var(--s3);
}
</style>
