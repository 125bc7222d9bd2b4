<script setup lang="ts">
import { watch } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import CourtDocument from '../../common/CourtDocument.vue'
import { court } from '../client'
import type { CaseDispute } from './disputed-issues'

/** The steps of the claim's recalculation, reloaded after each of the judge's findings. */
const props = defineProps<{ dispute: CaseDispute }>()
const { data, error, reload } = useLoad(() => {
  const { organisation, reference } = props.dispute
  return getDataOrThrow(
    court.GET('/api/cases/{organisation}/{reference}/calculation', {
      params: { path: { organisation, reference } },
    }),
  )
})
watch(() => props.dispute, reload)
</script>

<template>
  <EmptyState v-if="error" kind="error" title="计算过程加载失败" :says="error"
    ><el-button @click="reload">重试</el-button></EmptyState
  >
  <CourtDocument v-else-if="data" :paper="data" />
  <EmptyState v-else kind="loading" />
</template>
