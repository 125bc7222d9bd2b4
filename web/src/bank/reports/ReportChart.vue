<script setup lang="ts">
import { ref, watch } from 'vue'
import FigureTable from './FigureTable.vue'
import { rowsOfBars, type Bars } from './report-bars'

/** A bar chart with its figures beside it. ECharts loads after the table is shown. */
const props = defineProps<{ title: string; head: string; bars: Bars }>()
const box = ref<HTMLElement>()
watch([box, () => JSON.stringify(props.bars)], ([element], _, onCleanup) => {
  if (!element) return
  const drawn = import('./bar-chart').then(({ drawBars }) => drawBars(element, props.bars))
  onCleanup(() => void drawn.then((remove) => remove()))
})
</script>

<template>
  <figure class="panel">
    <figcaption>
      <b>{{ title }}</b>（万元）
    </figcaption>
    <div ref="box" class="chart" role="img" :aria-label="`${title}，数字见旁表`" />
    <FigureTable
      :label="title"
      :head="head"
      :columns="bars.series.map(({ name }) => ({ name: `${name}（元）` }))"
      :rows="rowsOfBars(bars)"
    />
  </figure>
</template>

<style scoped>
figure {
  display: grid;
  grid-template: 'title table' auto 'chart table' minmax(90px, 1fr) / 3fr 2fr;
  padding: 12px 16px;
  margin-bottom: var(--s3);
  break-inside: avoid;
}
.chart {
  contain: strict;
}
.wide {
  grid-area: table;
}
.wide :deep(tr > *) {
  padding-top: 0;
  padding-bottom: 0;
}
</style>
