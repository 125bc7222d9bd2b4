<script setup lang="ts">
import { computed } from 'vue'
import type { components } from '../api/court'
import { longDate } from './format'
import { describeRecordedRepayment, listRecordedRepayments } from './recorded-repayments'
import StatusBadge, { type Tone } from './StatusBadge.vue'

/**
 * This component shows the court's check of whether a loan's records are complete. The bank, the
 * court and the defendants all see the same text. The default slot replaces the list of repayments.
 */
const props = defineProps<{
  records: components['schemas']['FilingApiRecords']
}>()
const repayments = computed(() => listRecordedRepayments(props.records))

/**
 * The badge's colour. `is_mismatch` is tested before `is_green`, because `is_green` only says that
 * no record is missing or cancelled. It is true even if the complaint omits a repayment.
 */
const tone = computed((): Tone => {
  if (props.records.is_mismatch) return 'bad'
  if (props.records.result === 'none' && !repayments.value.length) return 'wait'
  return props.records.is_green ? 'ok' : 'warn'
})
const periods = computed(() =>
  props.records.uncovered
    .map(({ from, to, days }) => `${longDate(from)}至${longDate(to)}（${days}天）`)
    .join('、'),
)
</script>

<template>
  <div class="completeness">
    <p><StatusBadge :tone="tone" plain>法院核对结果</StatusBadge> {{ records.summary }}</p>
    <p v-if="records.remark" class="aside">{{ records.remark }}</p>
    <p v-if="periods" class="uncovered">{{ periods }}：{{ records.uncovered_words }}</p>
    <slot>
      <ul v-if="repayments.length">
        <li v-for="r in repayments" :key="r.key">{{ describeRecordedRepayment(r) }}</li>
      </ul>
    </slot>
    <details class="aside">
      <summary>核对不能证明的事项（如原告从未存证的还款）</summary>
      <ul>
        <li v-for="sentence in records.unproved" :key="sentence">{{ sentence }}</li>
      </ul>
      <p v-if="records.entries">
        法院持有的 {{ records.entries }} 条记录中，{{ records.other_entries }}
        条不用于计算欠款，只计条数。
      </p>
    </details>
  </div>
</template>

<style scoped>
.completeness {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 8px;
  overflow-wrap: anywhere;
}
.mark {
  margin-right: 4px;
  font-size: inherit;
  line-height: inherit;
  vertical-align: top;
}
.uncovered {
  color: var(--warn);
}
/* The variables --note and --target need fallback values, because only phone.css defines them. */
.aside {
  color: var(--ink-2);
  font-size: var(--note, var(--t-table));
}
summary {
  min-height: var(--target, 24px);
  cursor: pointer;
}
details ul {
  margin: 4px 0;
  padding-left: 1.3em;
  list-style: disc;
}
</style>
