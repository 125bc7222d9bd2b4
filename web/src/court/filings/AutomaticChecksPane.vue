<script setup lang="ts">
import { computed } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { formatYuan } from '../../common/format'
import type { FilingCheck } from './filing-review'

/**
 * Shows the results of automatically comparing a filing with its evidence, in three groups:
 * mismatches, items that a person must check, and matches. The items that are the same in every suit
 * are folded.
 */
const props = defineProps<{ checks: FilingCheck[]; highlighted: Set<FilingCheck> }>()
defineEmits<{ pick: [check: FilingCheck] }>()
const GROUPS = [
  { result: 'differs', tone: 'bad', name: '不符', isRoutine: false },
  { result: 'unchecked', tone: 'wait', name: '需人工审查', isRoutine: false },
  { result: 'unchecked', tone: 'wait', name: '每案均需人工审查', isRoutine: true },
  { result: 'matches', tone: 'ok', name: '核对相符', isRoutine: false },
] as const
const groups = computed(() =>
  GROUPS.map((g) => ({
    ...g,
    rows: props.checks
      .filter((c) => c.result === g.result && !!c.is_routine === g.isRoutine)
      .sort((a, b) => Number(b.tone === 'warn') - Number(a.tone === 'warn')),
  })).filter((g) => g.rows.length),
)
const formatAmountOrText = (value = '') =>
  /^\d+\.\d\d$/.test(value) ? `${formatYuan(value)} 元` : value
</script>

<template>
  <component
    :is="g.isRoutine ? 'details' : 'div'"
    v-for="g in groups"
    :key="g.name"
    role="group"
    :aria-label="g.name"
    :class="g.result"
    :open="(g.isRoutine && g.rows.some((c) => highlighted.has(c))) || undefined"
  >
    <summary v-if="g.isRoutine">
      {{ g.name }}：{{ [...new Set(g.rows.map((c) => c.what))].join('、') }}
    </summary>
    <h3 v-else>
      <StatusBadge :tone="g.tone" plain>{{ g.name }}</StatusBadge>
      <span class="num">{{ g.rows.length }}</span>
    </h3>
    <button
      v-for="(c, i) in g.rows"
      :key="i"
      type="button"
      :class="{ lit: highlighted.has(c), open: c.tone === 'warn' }"
      :aria-pressed="highlighted.has(c)"
      @click="$emit('pick', c)"
    >
      <b>{{ c.what }}</b>
      <span v-if="c.result === 'matches'">{{ c.with }}</span>
      <span v-else class="says">{{ c.says }}</span>
      <span v-if="c.result !== 'matches' && c.proved" class="pair">
        <span>起诉状</span><em>{{ formatAmountOrText(c.filed) }}</em>
        <span>{{ c.with }}</span><em>{{ formatAmountOrText(c.proved) }}</em>
      </span>
    </button>
  </component>
</template>

<style scoped>
h3 {
  display: flex;
  justify-content: space-between;
  padding: 10px 14px 2px;
  font-size: 13px;
}
summary {
  padding: 8px 14px 2px;
  color: var(--ink-2);
  font-size: 13px;
  cursor: pointer;
}
h3 .mark {
  font-size: inherit;
  font-weight: 600;
}
button {
  display: grid;
  width: 100%;
  padding: 5px 14px;
  border: 0;
  background: none;
  color: var(--ink-2);
  font-size: 13px;
  line-height: 1.5;
  text-align: left;
  overflow-wrap: anywhere;
  cursor: pointer;
}
b {
  color: var(--ink);
  font-weight: 500;
}
.matches button {
  display: flex;
  flex-wrap: wrap;
  justify-content: space-between;
  gap: 0 10px;
  padding-block: 3px;
}
.matches b {
  font-weight: 400;
}
.open .says {
  color: var(--warn);
}
.differs .says,
.differs em {
  color: var(--bad);
}
.pair {
  display: grid;
  grid-template-columns: fit-content(45%) minmax(0, 1fr);
  gap: 0 10px;
}
em {
  font-style: normal;
  font-weight: 500;
}
.lit {
  background: #fff7e0;
  box-shadow: inset 3px 0 #9a6700;
}
</style>
