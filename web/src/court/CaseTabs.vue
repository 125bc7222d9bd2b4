<script setup lang="ts">
import { caseAt } from './cases'
import { defendantsAt, type CasePath } from './defendants'
import { placeOf } from './queue'

defineProps<{ one: CasePath }>()
</script>

<template>
  <nav class="tabs no-print" aria-label="本案">
    <RouterLink :to="caseAt(one)">案件进展</RouterLink>
    <RouterLink :to="`${caseAt(one)}/contest`">争议焦点</RouterLink>
    <RouterLink :to="defendantsAt(one)">被告材料</RouterLink>
    <RouterLink :to="placeOf(one)">起诉状和证据</RouterLink>
  </nav>
</template>

<style scoped>
.tabs {
  display: flex;
  flex-wrap: wrap;
  gap: 0 24px;
  margin: 8px 0 16px;
  border-bottom: 1px solid var(--line);
}
a {
  padding: 6px 0;
  color: var(--ink-2);
  text-decoration: none;
}
a[aria-current] {
  border-bottom: 2px solid var(--brand);
  color: var(--brand);
  font-weight: 600;
}
</style>
