<script setup lang="ts">
import { onUnmounted, watch } from 'vue'
import { session } from '../common/session'
import { businessStatus, reloadBusinessStatus } from './business-status'

/**
 * The banner on every page while new business is suspended. The banner also polls the suspension
 * status, which other pages share.
 */
const EVERY_MS = 30_000
watch(session, reloadBusinessStatus, { immediate: true })
const timer = setInterval(() => void (document.hidden || reloadBusinessStatus()), EVERY_MS)
onUnmounted(() => clearInterval(timer))
</script>

<template>
  <p v-if="businessStatus?.since" class="stopped" role="status">
    <b>新业务已暂停</b>（自
    {{ businessStatus.since.slice(0, 16).replace('T', ' ') }}
    起）。已提交法院的案件和期限将满的贷款照常办理。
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
