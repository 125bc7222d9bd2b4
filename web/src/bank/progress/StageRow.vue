<script setup lang="ts">
/** One stage of a suit: its state and actions, and beside them its steps or its paper. */
defineProps<{ name: string }>()
</script>

<template>
  <section class="stage" :aria-label="name">
    <h2>{{ name }}</h2>
    <div v-if="$slots.state" class="what">
      <p class="state"><slot name="state" /></p>
      <slot />
    </div>
    <slot name="beside" />
  </section>
</template>

<style scoped>
.stage {
  display: grid;
  grid-template-columns: 64px minmax(0, 1fr) minmax(0, 1fr);
  gap: 8px 20px;
  align-items: start;
  padding: 12px 20px;
}
.stage + .stage {
  border-top: 1px solid var(--line);
}
h2 {
  font-size: var(--t-body);
}
h2 + :deep(:last-child) {
  grid-column: 2 / -1;
}
.stage:has(form):has(> .steps) > :deep(:not(h2)) {
  grid-column: 2 / -1;
}
.what {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 6px;
  font-size: var(--t-table);
}
.state {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 12px;
  align-items: center;
}
.what :deep(dt) {
  max-width: 16em;
  white-space: normal;
}
.what :deep(.less) {
  color: var(--bad);
  font-weight: 600;
}
@media (max-width: 900px) {
  .stage > :deep(*) {
    grid-column: 1 / -1 !important;
  }
}
</style>
