<script setup lang="ts">
import { computed } from 'vue'
import { recordingDelayBadge } from '../common/recording-time'
import StatusBadge from '../common/StatusBadge.vue'
import type { Schemas } from './client'
import { isEvidenceVerified } from './display-text'

/**
 * This badge shows the court's check of an item of evidence. If the file matches its record, the
 * badge states how late it was recorded.
 */
const { item } = defineProps<{ item: Schemas['Evidence'] }>()
const badge = computed(() =>
  isEvidenceVerified(item) && item.fixing
    ? recordingDelayBadge(item.fixing)
    : { tone: 'warn' as const, short: item.result_label },
)
</script>

<template>
  <StatusBadge :tone="badge.tone" plain>{{ badge.short }}</StatusBadge>
</template>
