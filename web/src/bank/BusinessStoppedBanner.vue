<script setup lang="ts">
import { onUnmounted, watch } from 'vue'
import { session } from '../common/session'
import { businessStatus, reloadBusinessStatus } from './business-status'

/**
 * The banner on every page while new business is suspended or the service has ended. The banner also polls the suspension
 * status, which other pages share.
 */
const EVERY_MS = 30_000
watch(session, reloadBusinessStatus, { immediate: true })
const timer = setInterval(() => void (document.hidden || reloadBusinessStatus()), EVERY_MS)
onUnmounted(() => clearInterval(timer))
</script>

<template>
  <p v-if="businessStatus?.ended_on" class="stopped" role="status">
    <b>本服务已终止</b>（自 {{ businessStatus.ended_on }}
    起）。不再接收还款数据和新的案件，各页的欠款不再准确，请以核心系统为准。
  </p>
  <p v-else-if="businessStatus?.since" class="stopped" role="status">
    <b>新业务已暂停</b>（自
    {{ businessStatus.since.slice(0, 16).replace('T', ' ') }}
    起）。法院已收件的案件和期限将满的贷款照常办理。
  </p>
</template>

<style scoped>
.stopped {
  margin-bottom: var(--s4);
  padding: 12px var(--s4);
  border-left: 3px solid var(--warn);
  background: var(--warn-soft);
}
</style>
