<script setup lang="ts">
import { computed } from 'vue'
import type { Tone } from './StatusBadge.vue'
import { CASE_STATES } from './case-states'
/**
 * This component charts a set of items as one small cell each, grouped by state. If `filter` is
 * true, each group is a button that filters by its state.
 */
const props = withDefaults(
  defineProps<{
    counts: [string, number][]
    modelValue?: string | null
    filter?: boolean
    states?: Record<string, { word: string; tone: Tone }>
  }>(),
  { modelValue: null, states: () => CASE_STATES },
)
defineEmits<{ 'update:modelValue': [state: string | null] }>()
/** Above this number of items, several items share a cell, so that all states stay visible. */
const CELLS_MAX = 60
const itemsPerCell = computed(() =>
  Math.max(1, Math.ceil(props.counts.reduce((sum, [, n]) => sum + n, 0) / CELLS_MAX)),
)
</script>

<template>
  <div class="units" :class="{ filter }">
    <component
      :is="filter ? 'button' : 'div'"
      v-for="[state, n] in counts.filter((c) => c[1])"
      :key="state"
      class="group"
      :class="[
        states[state]!.tone,
        { on: modelValue === state, off: modelValue && modelValue !== state },
      ]"
      :type="filter ? 'button' : undefined"
      :aria-pressed="filter ? modelValue === state : undefined"
      :title="`${states[state]!.word} ${n} 件`"
      @click="filter && $emit('update:modelValue', modelValue === state ? null : state)"
    >
      <span class="cells" aria-hidden="true"
        ><i v-for="i in Math.ceil(n / itemsPerCell)" :key="i"
      /></span>
      <span class="label"
        ><b class="num">{{ n }}</b> {{ states[state]!.word }}</span
      >
    </component>
  </div>
</template>

<style scoped>
.units {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 10px;
}
.group {
  display: inline-flex;
  align-items: center;
  gap: 6px;
  border: 0;
  background: none;
  padding: 0;
  text-align: left;
}
.cells {
  display: inline-flex;
  gap: 1px;
}
.cells i {
  width: 3px;
  height: 12px;
  background: currentColor;
}
.label {
  color: var(--ink-2);
  font-size: var(--t-note);
  white-space: nowrap;
}
.label b {
  color: var(--ink);
  font-weight: 600;
}
.ok {
  color: #4d9373;
}
.warn {
  color: #c98a1b;
}
.bad {
  color: var(--bad);
}
.info {
  color: #4f88b5;
}
.wait {
  color: #8b98a3;
}
.filter {
  flex-wrap: nowrap;
  gap: 4px;
}
.filter .group {
  flex-direction: column;
  align-items: stretch;
  gap: 8px;
  padding: 10px 8px 8px;
  border-bottom: 3px solid transparent;
  border-radius: var(--radius) var(--radius) 0 0;
  cursor: pointer;
  min-width: 78px;
}
.filter .group:hover {
  background: var(--sunk);
}
.filter .on {
  background: var(--brand-soft);
  border-bottom-color: var(--brand);
}
.filter .cells {
  gap: 2px;
}
.filter .cells i {
  width: 11px;
  height: 18px;
  border-radius: 1px;
}
.filter .label {
  font-size: var(--t-table);
}
.filter .label b {
  font-size: 18px;
}
</style>
