<script setup lang="ts">
/**
 * This component shows a text and marks the names in it, such as file names, so that browsers do
 * not auto-translate them. `names` is a pattern with one capturing group that matches those names.
 */
defineProps<{ text: string; names?: RegExp }>()
const DOTTED = /([\w-]+(?:[./][\w-]+)+)/
</script>

<template>
  <template v-for="(part, i) in text.split(names ?? DOTTED)" :key="i">
    <span v-if="i % 2" translate="no">{{ part }}</span><template v-else>{{ part }}</template>
  </template>
</template>
