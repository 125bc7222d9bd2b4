<script lang="ts">
export interface MenuItem {
  name: string
  /** Why the item cannot be chosen now. */
  not?: string
  /** A line is drawn above the item. */
  beginsGroup?: boolean
  /** Choosing the item changes the menu, which therefore stays open. */
  keepsOpen?: boolean
}
</script>

<script setup lang="ts" generic="Item extends MenuItem">
import { nextTick, ref } from 'vue'

/** A button that opens a menu. `isCompact` draws it as three dots, for the end of a row. */
const props = defineProps<{ name: string; items: Item[]; isCompact?: boolean }>()
const emit = defineEmits<{ choose: [item: Item]; open: [] }>()
const ONE_COLUMN_MAX = 12
const isOpen = ref(false)
const root = ref<HTMLElement>()
const entries = () => [...root.value!.querySelectorAll<HTMLElement>('[role=menuitem]')]

const open = async () => {
  emit('open')
  isOpen.value = true
  await nextTick()
  entries()[0]?.focus()
}
const close = () => {
  isOpen.value = false
  root.value!.querySelector('button')!.focus()
}
const closeIfLeft = ({ relatedTarget }: FocusEvent) => {
  if (!root.value?.contains(relatedTarget as Node | null)) isOpen.value = false
}
const move = (by: number) => {
  if (!isOpen.value) return open()
  const all = entries()
  all[(all.indexOf(document.activeElement as HTMLElement) + by + all.length) % all.length]?.focus()
}
const choose = (item: Item) => {
  if (item.not) return
  if (item.keepsOpen) entries()[props.items.indexOf(item)]?.focus()
  else close()
  emit('choose', item)
}
</script>

<template>
  <div
    ref="root"
    class="menu no-print"
    @focusout="closeIfLeft"
    @keydown.down.prevent="move(1)"
    @keydown.up.prevent="move(-1)"
    @keydown.esc.stop="close"
    @mousedown.prevent
  >
    <button
      v-if="isCompact"
      type="button"
      class="dots"
      aria-haspopup="menu"
      :aria-label="name"
      :aria-expanded="isOpen"
      @click="isOpen ? close() : open()"
    >
      <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M3 8h.01M8 8h.01M13 8h.01" /></svg>
    </button>
    <el-button
      v-else
      aria-haspopup="menu"
      :aria-expanded="isOpen"
      @click="isOpen ? close() : open()"
      >{{ name }}<i
    /></el-button>
    <div
      v-if="isOpen"
      role="menu"
      :aria-label="name"
      :class="{ long: items.length > ONE_COLUMN_MAX }"
    >
      <template v-for="(item, i) in items" :key="i">
        <hr v-if="item.beginsGroup && i > 0" />
        <button
          type="button"
          role="menuitem"
          :tabindex="i ? -1 : 0"
          :aria-disabled="!!item.not"
          @click="choose(item)"
        >
          {{ item.name }}<small v-if="item.not" class="note">{{ item.not }}</small>
        </button></template
      >
    </div>
  </div>
</template>

<style scoped>
.menu {
  position: relative;
}
i {
  margin-left: 6px;
  border: 4px solid transparent;
  border-top-color: currentColor;
  border-bottom: 0;
}
.dots {
  display: block;
  width: 26px;
  height: 24px;
  padding: 4px 5px;
  border: 0;
  border-radius: var(--radius);
  background: none;
  color: var(--ink-2);
  cursor: pointer;
}
svg {
  display: block;
  stroke: currentColor;
  stroke-width: 2.2;
  stroke-linecap: round;
}
[role='menu'] {
  position: absolute;
  z-index: 20;
  top: calc(100% + 4px);
  right: 0;
  display: grid;
  width: max-content;
  min-width: 140px;
  max-width: 90vw;
  max-height: 72vh;
  overflow-y: auto;
  padding: 4px;
  background: var(--paper);
  border: 1px solid var(--line);
  border-radius: var(--radius-panel);
  box-shadow: 0 6px 20px rgb(23 33 43 / 16%);
}
.long {
  grid-template-columns: auto auto;
}
[role='menuitem'] {
  padding: 5px 12px;
  border: 0;
  border-radius: var(--radius);
  background: none;
  text-align: left;
  cursor: pointer;
  outline-offset: -3px;
}
hr {
  grid-column: 1 / -1;
  width: 100%;
  margin: 4px 0;
  border: 0;
  border-top: 1px solid var(--line);
}
.dots:hover,
[role='menuitem']:hover {
  background: var(--brand-soft);
}
[aria-disabled='true'] {
  color: var(--ink-3);
  cursor: default;
}
small {
  display: block;
  max-width: 20em;
}
@media (max-width: 720px) {
  .menu:not(:has(.dots)) {
    position: static;
  }
}
</style>
