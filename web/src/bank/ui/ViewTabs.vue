<script setup lang="ts">
import { useKeyboardShortcuts } from '../../common/keyboard'

/** Tabs that switch between a few views. The keys 1, 2, 3 … select them. */
const props = defineProps<{ views: { key: string; name: string; n?: number }[]; label: string }>()
const at = defineModel<string>({ required: true })
useKeyboardShortcuts(
  Object.fromEntries(props.views.map((view, i) => [`${i + 1}`, () => (at.value = view.key)])),
)
</script>

<template>
  <div class="views no-print" role="group" :aria-label="label">
    <button
      v-for="(view, i) in views"
      :key="view.key"
      type="button"
      :class="{ on: at === view.key }"
      :aria-pressed="at === view.key"
      :aria-keyshortcuts="`${i + 1}`"
      :title="`快捷键 ${i + 1}`"
      @click="at = view.key"
    >
      {{ view.name }} <b v-if="view.n !== undefined" class="num">{{ view.n }}</b>
    </button>
  </div>
</template>

<style scoped>
.views {
  display: flex;
  gap: 4px;
  overflow-x: auto;
}
button {
  border: 0;
  background: none;
  cursor: pointer;
  height: 42px;
  padding: 0 14px;
  border-bottom: 3px solid transparent;
  color: var(--ink-2);
  white-space: nowrap;
}
.on {
  border-color: var(--brand);
  color: var(--brand-dark);
  font-weight: 600;
}
b {
  font-weight: 500;
  color: var(--ink-3);
}
</style>
