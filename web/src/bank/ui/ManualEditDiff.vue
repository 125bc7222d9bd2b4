<script setup lang="ts">
import { computed } from 'vue'
import { diffTexts } from './text-diff'

/** Shows a manual edit as struck and underlined text, with its author, time and reason. */
const props = defineProps<{ before: string; after: string; by?: string; why?: string }>()
const pieces = computed(() => diffTexts(props.before, props.after))
</script>

<template>
  <div>
    <p class="text">
      <template v-for="(piece, i) in pieces" :key="i">
        <del v-if="piece.kind === 'out'"><span class="sr">删除</span>{{ piece.text }}</del>
        <ins v-else-if="piece.kind === 'in'"><span class="sr">新增</span>{{ piece.text }}</ins>
        <template v-else>{{ piece.text }}</template>
      </template>
    </p>
    <p v-if="by || why" class="note">{{ [by, why].filter(Boolean).join('，') }}</p>
  </div>
</template>

<style scoped>
.text {
  overflow-wrap: anywhere;
}
del {
  color: var(--bad);
  background: var(--bad-soft);
}
ins {
  color: var(--ok);
  background: var(--ok-soft);
  text-decoration-thickness: 1px;
  text-underline-offset: 3px;
}
</style>
