<script setup lang="ts">
import DeadlineBadge from '../ui/DeadlineBadge.vue'
import type { ApiSchemas } from '../menu-counts'

/** Lists the deadlines of customer complaints and other work items, the earliest first. */
defineProps<{ items: ApiSchemas['WorkDue'][] }>()
</script>

<template>
  <section class="panel" aria-label="工单期限">
    <h2 class="band">工单期限</h2>
    <ul>
      <li v-for="due in items" :key="due.list + due.key">
        <DeadlineBadge :on="due.on" :hour="due.hour" />
        <RouterLink :to="{ path: `/${due.list}`, query: { item: due.key } }">{{
          due.what
        }}</RouterLink>
        <span class="note num">{{ due.key }}</span>
      </li>
    </ul>
  </section>
</template>

<style scoped>
li {
  display: grid;
  grid-template-columns: 140px 1fr auto;
  gap: 12px;
  align-items: center;
  justify-items: start;
  padding: 7px 16px;
}
li + li {
  border-top: 1px solid var(--line);
}
</style>
