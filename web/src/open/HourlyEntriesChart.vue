<script setup lang="ts">
import { computed, onUnmounted, ref, watch } from 'vue'
import type { components } from '../api/open'
import { useTranslations } from './language'

/** An hourly chart of the past 24 hours. The latency line appears only if latency was measured. */
const props = defineProps<{ hours: components['schemas']['Hour'][] }>()
const translations = useTranslations()
const t = computed(() => translations.value.chainWords)
const box = ref<HTMLElement>()
const isTimed = computed(() => props.hours.some((hour) => hour.slowest_ms !== null))
const total = computed(() => props.hours.reduce((sum, hour) => sum + hour.added, 0))

let dispose = () => {}
watch(
  [box, () => JSON.stringify(props.hours), t],
  async () => {
    const { drawHourlyChart } = await import('./chart')
    dispose()
    if (box.value) dispose = drawHourlyChart(box.value, props.hours, t.value)
  },
  { flush: 'post', immediate: true },
)
onUnmounted(() => dispose())
</script>

<template>
  <section>
    <h2>{{ t.lastDay }}</h2>
    <p class="soft">{{ isTimed ? t.lineSays : t.barSays }}</p>
    <div
      ref="box"
      class="chart"
      :class="{ low: !isTimed }"
      role="img"
      :aria-label="t.chartSays(total)"
    />
  </section>
</template>

<style scoped>
h2 {
  margin-bottom: 8px;
}
p {
  font-size: 13px;
}
.chart {
  height: 300px;
}
.low {
  height: 170px;
}
</style>
