<script setup lang="ts">
import { computed } from 'vue'
import { recordingDelayBadge } from '../common/recording-time'
import StatusBadge, { type Tone } from '../common/StatusBadge.vue'
import type { EvidenceCheckResult } from './evidence-check-results'
import type { Suit } from './display-text'

/**
 * This badge shows the status of an item of evidence. It reports a late recording even before the
 * file has been verified. It is green only if this phone verified the file and it was recorded on
 * the day of the event.
 */
const props = defineProps<{ item: Suit['evidence'][number]; checked?: EvidenceCheckResult }>()
const mark = computed((): { tone: Tone; short: string } => {
  const delayBadge = recordingDelayBadge(
    props.checked?.recordingDates ?? props.item.fixing ?? { fixed: props.item.on },
  )
  if (props.checked?.isUnaltered === false) return { tone: 'bad', short: '不一致' }
  if (delayBadge.tone !== 'ok') return delayBadge
  if (props.item.is_private) return { tone: 'wait', short: '请到法院查看' }
  return props.checked ? { tone: 'ok', short: '没有改过' } : { tone: 'wait', short: '未核对' }
})
</script>

<template>
  <StatusBadge :tone="mark.tone" plain>{{ mark.short }}</StatusBadge>
</template>
