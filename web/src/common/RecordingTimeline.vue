<script setup lang="ts">
import { computed } from 'vue'
import { daysBetween } from './format'
import {
  recordingDelayDays,
  describeRecordingDelay,
  type EvidenceRecordingDates,
} from './recording-time'

/**
 * This component draws the period in which a file is proven unaltered: a dotted line before it was
 * recorded, and a thick line after. For a document generated from earlier records, a thin line
 * covers those records. All rows of a list share `from` and `to`, so that a late recording stands
 * out. The line styles remain distinct in black-and-white print.
 */
const props = defineProps<{ of: EvidenceRecordingDates; from: string; to: string }>()
const axisDays = computed(() => Math.max(1, daysBetween(props.from, props.to)))
const dateToAxisPercent = (iso: string) =>
  Math.min(100, Math.max(0, (daysBetween(props.from, iso) / axisDays.value) * 100))
const fixed = computed(() => (props.of.fixed ? dateToAxisPercent(props.of.fixed) : 100))
/**
 * For a document generated from earlier records: the date of the first of them, where the
 * timeline's thin line starts. Undefined if any of them was recorded late.
 */
const basis = computed(() =>
  recordingDelayDays(props.of) === 0 ? props.of.basis?.since : undefined,
)
const begun = computed(() =>
  basis.value ? fixed.value : dateToAxisPercent(props.of.happened ?? props.from),
)
</script>

<template>
  <span class="since" role="img" :aria-label="describeRecordingDelay(of)">
    <i v-if="basis" class="basis" :style="{ left: `${dateToAxisPercent(basis)}%`, right: 0 }" />
    <i
      v-if="fixed > begun"
      class="before"
      :style="{ left: `${begun}%`, width: `${fixed - begun}%` }"
    />
    <i v-if="of.fixed" class="held" :style="{ width: `${100 - fixed}%`, right: 0 }" />
  </span>
</template>

<style scoped>
.since {
  position: relative;
  display: block;
  height: 10px;
  border-bottom: 1px solid var(--line);
}
i {
  position: absolute;
  top: 2px;
  height: 5px;
}
.held {
  min-width: 5px;
  background: var(--brand);
  border-radius: 1px;
  print-color-adjust: exact;
}
/* The thin line that covers the source records of a document generated for a lawsuit. */
.basis {
  top: 4px;
  height: 1px;
  background: var(--brand);
  print-color-adjust: exact;
}
.before {
  top: 3px;
  height: 0;
  border-top: 3px dotted var(--warn);
}
@media print {
  .held,
  .basis {
    background: #000;
  }
  .before {
    border-color: #000;
  }
}
</style>
