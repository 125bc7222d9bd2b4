<script setup lang="ts">
import Mark from '../../common/Mark.vue'

/** What an older platform of the courts gets wrong. The server words it, and nobody confirms it. */
defineProps<{ warnings?: string[] }>()
</script>

<template>
  <p v-for="warning in warnings" :key="warning" role="status">
    <Mark tone="warn" plain>注意</Mark> {{ warning }}
  </p>
</template>
