<script setup lang="ts">
import StatusBadge from '../../common/StatusBadge.vue'
import type { DocumentSealingStatus } from './sealing'

/** Shows whether a document has been sealed. */
defineProps<{ paper?: DocumentSealingStatus }>()
</script>

<template>
  <StatusBadge v-if="paper?.state === 'sealed'" tone="ok" plain>已盖章</StatusBadge>
  <StatusBadge v-else-if="paper?.state === 'open'" tone="warn" plain>{{ paper.word }}</StatusBadge>
  <span v-else-if="paper" class="note">{{ paper.word }}</span>
</template>
