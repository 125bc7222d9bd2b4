<script setup lang="ts">
/** How far a preview or an import has come. */
defineProps<{ done: number; total: number; label: string }>()
const grouped = (n: number) => n.toLocaleString('en-US')
</script>

<template>
  <span class="progress"
    ><progress :value="done" :max="total" :aria-label="label" />已处理 {{ grouped(done) }} /
    {{ grouped(total) }} 项</span
  >
</template>

<style scoped>
.progress {
  white-space: nowrap;
}
progress {
  margin-right: 8px;
  accent-color: var(--brand);
  vertical-align: middle;
}
</style>
