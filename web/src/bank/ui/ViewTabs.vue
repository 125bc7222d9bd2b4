<script setup lang="ts">
import { digitShortcuts, useKeyboardShortcuts } from '../../common/keyboard'

/** Tabs for a few views, chosen with the keys 1, 2, 3 …. `panel` is the ID of their tab panel. */
type View = { key: string; name: string; n?: number }
const props = defineProps<{ views: View[]; label: string; panel?: string }>()
const at = defineModel<string>({ required: true })
useKeyboardShortcuts(digitShortcuts((i) => (at.value = props.views[i]?.key ?? at.value)))
</script>

<template>
  <div class="views no-print" :role="panel ? 'tablist' : 'group'" :aria-label="label">
    <button
      v-for="(view, i) in views"
      :key="view.key"
      type="button"
      :class="{ on: at === view.key }"
      :role="panel && 'tab'"
      :aria-controls="panel"
      v-bind="{ [panel ? 'aria-selected' : 'aria-pressed']: at === view.key }"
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
