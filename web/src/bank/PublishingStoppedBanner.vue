<script setup lang="ts">
import { useRoute } from 'vue-router'
import { getDataOrThrow } from '../common/client'
import { useLoad } from '../common/use-load'
import { bank } from './api-client'

/**
 * This banner appears on every page while new evidence records cannot be published on the chain. It
 * states the cause, the effect and the remedy.
 */
const route = useRoute()
const { data } = useLoad(() => getDataOrThrow(bank.GET('/api/publishing')), 30)
</script>

<template>
  <div class="stop" role="status" :hidden="!data?.stop">
    <template v-if="data?.stop">
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M8 2.500v7M8 12.400v.6" /></svg>
      <div>
        <h2>{{ data.stop.title }}</h2>
        <p>{{ data.stop.effect }}{{ data.stop.remedy }}</p>
      </div>
      <RouterLink v-if="data.stop.cause === 'behind' && route.path !== '/restored'" to="/restored"
        >办理接管</RouterLink
      >
    </template>
  </div>
</template>

<style scoped>
.stop {
  display: flex;
  gap: 12px;
  align-items: center;
  margin-bottom: var(--s4);
  padding: 12px var(--s4);
  border-left: 3px solid var(--warn);
  background: var(--warn-soft);
}
.stop[hidden] {
  display: none;
}
svg {
  flex: none;
  width: 18px;
  stroke: var(--warn);
  stroke-width: 2.2;
  stroke-linecap: round;
}
a {
  flex: none;
}
h2 {
  font-size: var(--t-body);
}
p {
  color: var(--ink-2);
  font-size: var(--t-table);
  overflow-wrap: anywhere;
}
</style>
