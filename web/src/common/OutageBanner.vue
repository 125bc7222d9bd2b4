<script setup lang="ts">
import { isInOutage } from './database-outage'

/**
 * The banner for a database outage. It stays visible below the top bar, because the button that the
 * user pressed may be far down the page.
 */
defineProps<{ title: string; says: string }>()
</script>

<template>
  <div v-if="isInOutage" class="outage no-print" role="alert">
    <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M8 2.500v7M8 12.400v.6" /></svg>
    <div>
      <b>{{ title }}</b>
      <p>{{ says }}</p>
    </div>
  </div>
</template>

<style scoped>
.outage {
  position: sticky;
  top: 3.25rem;
  z-index: 19;
  display: flex;
  gap: 12px;
  align-items: center;
  margin-bottom: var(--s4);
  padding: 12px var(--s4);
  border-left: 3px solid var(--warn);
  background: var(--warn-soft);
}
svg {
  flex: none;
  width: 18px;
  stroke: var(--warn);
  stroke-width: 2.2;
  stroke-linecap: round;
}
p {
  color: var(--ink-2);
}
</style>
