<script setup lang="ts">
import { computed } from 'vue'
import {
  AXES,
  hasSuits,
  linesOf,
  suitsBehind,
  textOf,
  type Axis,
  type Measure,
  type Report,
} from './figures'

const props = defineProps<{ report: Report; axis: Axis; measures: Measure[]; label: string }>()
const rows = computed(() => [
  ...linesOf(props.report, props.axis).map((line) => ({ ...line, line })),
  { name: '合计', figures: props.report.total, line: undefined },
])
</script>

<template>
  <div class="wide" tabindex="0" role="region" :aria-label="label">
    <table class="sheet">
      <thead>
        <tr>
          <th>{{ AXES[axis] }}</th>
          <th v-for="{ name } in measures" :key="name" class="right">{{ name }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="({ name, figures, line }, i) in rows" :key="i" :class="{ sum: !line }">
          <th scope="row">
            <RouterLink :to="suitsBehind(report, 'suits', axis, line)">{{ name }}</RouterLink>
          </th>
          <td v-for="measure in measures" :key="measure.name" class="right num">
            <RouterLink
              v-if="hasSuits(figures, measure)"
              :to="suitsBehind(report, measure.figure, axis, line)"
              >{{ textOf(figures, measure) }}</RouterLink
            >
            <template v-else>{{ textOf(figures, measure) }}</template>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
td a:not(:hover) {
  text-decoration: none;
}
.sheet thead th {
  white-space: normal;
  word-break: keep-all;
}
.sheet tbody th {
  min-width: 8em;
  white-space: normal;
}
</style>
