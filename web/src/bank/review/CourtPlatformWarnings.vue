<script setup lang="ts">
import StatusBadge from '../../common/StatusBadge.vue'

/**
 * Shows warnings about known faults in an older version of the court's platform. The reviewer need
 * not confirm them.
 */
defineProps<{ warnings?: string[] }>()
</script>

<template>
  <p v-for="warning in warnings" :key="warning" role="status">
    <StatusBadge tone="warn" plain>注意</StatusBadge> {{ warning }}
  </p>
</template>
