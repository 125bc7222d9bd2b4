<script setup lang="ts">
import { nextTick, ref, watch } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { bank } from '../api-client'
import ActionButtons from '../ui/ActionButtons.vue'
import { sendAction } from '../ui/send-action'
import type { PageAction, Values } from '../ui/types'
import { reassignmentCount } from './reassignments'

/**
 * The button and form for reassigning suits to another officer. The form is fetched on demand,
 * because the eligible officers depend on the suits' sub-branches.
 */
const props = defineProps<{ suits: string[]; isOpenedByParent?: boolean; isSecondary?: boolean }>()
const emit = defineEmits<{ done: [says: string] }>()
const act = ref<PageAction>()
const refusal = ref('')
const isAsking = ref(false)
const form = ref<InstanceType<typeof ActionButtons>>()
const closeReassignForm = () => ((act.value = undefined), (refusal.value = ''))
watch(() => props.suits.join(), closeReassignForm)

const openReassignForm = async () => {
  closeReassignForm()
  isAsking.value = true
  try {
    act.value = await getDataOrThrow(
      bank.POST('/api/handovers/form', { body: { suits: props.suits } }),
    )
    await nextTick()
    await form.value?.ensureActionFormOpen(act.value)
  } catch (refused) {
    refusal.value = (refused as Error).message
  }
  isAsking.value = false
}
if (props.isOpenedByParent) void openReassignForm()
const reassignSuits = async (action: PageAction, values: Values) => {
  const named = { ...action, with: { suits: props.suits } }
  emit('done', (await sendAction<{ says: string }>('/api/handovers', named, values)).says)
  reassignmentCount.value++
}
</script>

<template>
  <div class="hand-cases no-print" :class="{ open: act || refusal }">
    <ActionButtons
      v-if="act"
      ref="form"
      :acts="[act]"
      :run="reassignSuits"
      @close="closeReassignForm"
    />
    <el-button
      v-else-if="!isOpenedByParent"
      :type="isSecondary ? 'default' : 'primary'"
      :loading="isAsking"
      @click="openReassignForm"
      >移交案件</el-button
    >
    <span v-if="refusal" class="urgent" role="alert">{{ refusal }}</span>
  </div>
</template>

<style scoped>
.open {
  flex: 1 0 100%;
  order: 1;
  margin-top: 6px;
}
.urgent {
  margin-left: 12px;
}
</style>
