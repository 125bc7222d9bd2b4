<script setup lang="ts">
import { onMounted, onUnmounted, ref } from 'vue'

/**
 * A panel with the form for one action on a filing or case. It takes the keyboard focus when it
 * opens and gives it back when it closes. It is not modal, so the user can still undo earlier
 * actions.
 */
defineProps<{ name: string; title: string; says: string }>()
defineEmits<{ send: [] }>()
const form = ref<HTMLFormElement>()
const before = document.activeElement as HTMLElement | null
onMounted(() => form.value?.querySelector<HTMLElement>('input, button:enabled')?.focus())
onUnmounted(() => document.activeElement === document.body && before?.focus())
</script>

<template>
  <form
    ref="form"
    class="sheet panel"
    role="dialog"
    :aria-label="name"
    @submit.prevent="$emit('send')"
  >
    <h2>{{ title }}</h2>
    <p class="soft">{{ says }}</p>
    <slot />
    <div class="send"><slot name="send" /></div>
    <slot name="note" />
  </form>
</template>

<style scoped>
.sheet {
  position: fixed;
  right: 24px;
  bottom: calc(20px + var(--held-height, 0px));
  z-index: 10;
  width: 700px;
  max-width: calc(100vw - 32px);
  max-height: calc(100vh - 80px - var(--held-height, 0px));
  overflow: auto;
  padding: 18px 20px;
  box-shadow: 0 8px 32px rgb(23 33 43 / 0.25);
}
.soft + .send {
  margin-top: 10px;
}
.send {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  margin-bottom: 10px;
}
.send :deep(> .el-input) {
  flex: 1 1 200px;
  width: auto;
}
.send :deep(.el-button + .el-button) {
  margin: 0;
}
.sheet :deep(kbd) {
  font: 11px/16px var(--sans);
  padding: 0 5px;
  border: 1px solid currentColor;
  border-radius: 3px;
  margin-left: 8px;
}
@media (max-width: 700px) {
  .sheet {
    right: 16px;
  }
}
</style>
