<script setup lang="ts">
import { ref, watch } from 'vue'
import { hasPendingAction } from '../common/pending-actions'
import { queueCourtSubmission } from './queue-court-submission'
import UnsealedWarning from './seals/UnsealedWarning.vue'

/** The form that submits approved suits to their courts as a named batch. A bank that cannot
 * send them gets a hint instead, since its two buttons are in the bar of the chosen suits. */
const props = defineProps<{ ready: string[]; name: string; isByHand?: boolean }>()

const name = ref(props.name)
watch(
  () => props.name,
  (next, before) => name.value === before && (name.value = next),
)

const PAGE = '/suits?view=filing&stage=ready'
const queueBatchSubmission = () => {
  const batch = name.value.trim()
  queueCourtSubmission(
    { references: props.ready, batch },
    {
      name: `${batch} ${props.ready.length} 件`,
      page: PAGE,
      before: { url: `/api/suits/${props.ready[0]}`, says: { filed: null } },
    },
  )
}
</script>

<template>
  <div v-if="isByHand" class="bar no-print">
    <span class="soft">请勾选案件，下载立案材料；提交法院后，再勾选并登记已提交。</span>
    <UnsealedWarning :references="ready" />
  </div>
  <form v-else class="bar no-print" @submit.prevent="queueBatchSubmission">
    <label for="batch-name">批次名称</label>
    <el-input id="batch-name" v-model="name" maxlength="20" />
    <span class="soft">只提交部分案件的，请先勾选。</span>
    <UnsealedWarning :references="ready" />
    <el-button
      type="primary"
      native-type="submit"
      :disabled="!ready.length || hasPendingAction(PAGE)"
      >向法院提交 {{ ready.length }} 件</el-button
    >
  </form>
</template>

<style scoped>
.el-input {
  width: 220px;
}
.el-button {
  margin-left: auto;
}
</style>
