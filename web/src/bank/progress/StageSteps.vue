<script setup lang="ts">
import { computed, ref } from 'vue'
import { formatShortDate } from '../ui/short-date'
import type { CaseProgressStep } from './types'

/**
 * The steps of one stage, newest first. A long list is folded, except for steps with a document.
 */
const props = defineProps<{ steps: CaseProgressStep[]; isWhole?: boolean }>()
const FEW = 3
const isOpen = ref(props.isWhole)
/** Only the court's newest check of the records counts. Its report is part of 证据核验报告. */
const all = computed(() => {
  const newest = props.steps.find((step) => step.is_records_check)
  return props.steps.flatMap((step) =>
    step === newest ? { ...step, says: '', papers: [] } : step.is_records_check ? [] : step,
  )
})
const shown = computed(() =>
  all.value.filter((step, i) => isOpen.value || i < FEW || step.papers.length),
)
</script>

<template>
  <ol v-if="steps.length" class="steps">
    <li v-for="(step, i) in shown" :key="i">
      <time class="num" :datetime="step.on"
        >{{ step.on && formatShortDate(step.on) }} {{ step.hour }}</time
      >
      <p>
        {{ step.what }}
        <span v-if="step.says" class="note">{{ step.says }}</span>
        <span v-if="step.is_entered" class="note">本行登记</span>
        <template v-for="(paper, k) in step.papers" :key="k">
          <a v-if="paper.report_pdf" :href="paper.report_pdf" download>证据核验报告</a>
          <a v-else-if="paper.href" :href="paper.href" download>{{ paper.name }}</a>
          <span v-else class="note">{{ paper.name }}（尚未从法院取回）</span>
        </template>
      </p>
    </li>
    <li v-if="shown.length < all.length">
      <button type="button" class="link" @click="isOpen = true">
        其余 {{ all.length - shown.length }} 条
      </button>
    </li>
  </ol>
</template>

<style scoped>
.steps {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  gap: 4px 16px;
  font-size: var(--t-table);
}
li {
  display: contents;
}
time {
  color: var(--ink-3);
  white-space: nowrap;
}
p {
  overflow-wrap: anywhere;
}
p > * {
  margin-left: 8px;
}
a {
  display: inline-block;
}
button {
  grid-column: 1 / -1;
  justify-self: start;
}
</style>
