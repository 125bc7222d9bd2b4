<script setup lang="ts">
import { hasPermission } from '../../common/session'
import { useUnconfirmedScanCount } from './attention-counts'

/** The tabs of the robots' pages. */
const PAGES = [
  ['/robots', '任务监控'],
  ...(hasPermission('scan.read') ? [['/robots/recognitions', '识别待确认']] : []),
  ['/robots/flows', '流程列表'],
]
const scans = useUnconfirmedScanCount()
</script>

<template>
  <nav class="tabs no-print" aria-label="RPA 机器人">
    <RouterLink v-for="[to, name] in PAGES" :key="to" :to="to!"
      >{{ name
      }}<b v-if="scans && to === '/robots/recognitions'" class="num">{{ scans }}</b></RouterLink
    >
  </nav>
</template>

<style scoped>
.tabs {
  display: flex;
  gap: var(--s5);
  margin-bottom: var(--s4);
  border-bottom: 1px solid var(--line);
}
a {
  padding: 0 2px 8px;
  border-bottom: 3px solid transparent;
  color: var(--ink-2);
  text-decoration: none;
  white-space: nowrap;
}
b {
  margin-left: 6px;
  color: var(--bad);
}
a[aria-current] {
  border-color: var(--brand);
  color: var(--brand-dark);
  font-weight: 600;
}
</style>
