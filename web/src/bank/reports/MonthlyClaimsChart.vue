<script setup lang="ts">
import { computed } from 'vue'
import { sortedReportRows, linkToFigureSuits, type SuitReport } from './suit-report'

const props = defineProps<{ report: SuitReport }>()
const MONTHS_MAX = 12
const HEIGHT = 120
const WIDTH = 92

const monthsSinceYearZero = (iso: string) =>
  Number(iso.slice(0, 4)) * 12 + Number(iso.slice(5, 7)) - 1
const formatInTenThousands = (amount = '0') =>
  (Number(amount) / 1e4).toLocaleString('zh-CN', {
    maximumFractionDigits: Number(amount) < 1e6 ? 1 : 0,
  })

/** The chart's months. A month without suits between two others keeps an empty slot. */
const months = computed(() => {
  const lines = new Map(
    sortedReportRows(props.report, 'month').map((line) => [monthsSinceYearZero(line.key), line]),
  )
  const last = Math.max(...lines.keys())
  const first = Math.max(Math.min(...lines.keys()), last - MONTHS_MAX + 1)
  return Array.from({ length: last - first + 1 }, (_, i) => {
    const month = (first + i) % 12
    const year = i === 0 || month === 0 ? `${Math.floor((first + i) / 12)}年` : ''
    return { name: `${year}${month + 1}月`, line: lines.get(first + i) }
  })
})
const largest = computed(() =>
  Math.max(
    1,
    ...months.value.flatMap(({ line }) =>
      line ? [Number(line.figures.claimed), Number(line.figures.recovered)] : [],
    ),
  ),
)
const barGeometry = (amount = '0') => {
  const height = (Number(amount) / largest.value) * HEIGHT
  return { y: HEIGHT - height, height, width: 38 }
}
</script>

<template>
  <figure>
    <svg
      :viewBox="`0 0 ${MONTHS_MAX * WIDTH} ${HEIGHT + 46}`"
      role="group"
      aria-label="各月起诉和收回金额"
    >
      <g
        v-for="({ name, line }, i) in months"
        :key="name"
        :transform="`translate(${i * WIDTH + 8} 20)`"
      >
        <RouterLink
          v-if="line"
          v-slot="{ href, navigate }"
          :to="linkToFigureSuits(report, 'suits', 'month', line)"
          custom
        >
          <a :href="href" @click="navigate">
            <title>
              {{ line.name }}起诉 {{ formatInTenThousands(line.figures.claimed) }} 万元，收回
              {{ formatInTenThousands(line.figures.recovered) }} 万元
            </title>
            <template v-for="(figure, k) in ['claimed', 'recovered'] as const" :key="figure">
              <rect :class="figure" :x="k * 39" v-bind="barGeometry(line.figures[figure])" />
              <text :x="k * 39 + 19" :y="barGeometry(line.figures[figure]).y - 5">
                {{ formatInTenThousands(line.figures[figure]) }}
              </text>
            </template>
          </a>
        </RouterLink>
        <path :d="`M-8 ${HEIGHT}h${WIDTH}`" />
        <text x="38" :y="HEIGHT + 20">{{ name }}</text>
      </g>
    </svg>
    <figcaption class="note">
      单位：万元<i class="claimed" />当月起诉<i class="recovered" />这些案件至今收回
    </figcaption>
  </figure>
</template>

<style scoped>
figure {
  padding: 14px 16px 10px;
  border-bottom: 1px solid var(--line);
}
svg {
  display: block;
  width: 100%;
  max-width: 1100px;
}
path {
  stroke: var(--line-strong);
}
.claimed {
  fill: #c9d8e3;
  background: #c9d8e3;
}
.recovered {
  fill: var(--brand);
  background: var(--brand);
}
a {
  text-decoration: none;
}
text {
  font-size: 14px;
  fill: var(--ink-2);
  text-anchor: middle;
}
i {
  display: inline-block;
  width: 10px;
  height: 10px;
  margin: 0 4px 0 12px;
}
</style>
