<script setup lang="ts">
import StatusBadge from '../../common/StatusBadge.vue'
import type { AlarmOverview } from './current-alarms'

/** The metrics that alarms are based on. Only a metric beyond its threshold is coloured. */
defineProps<{ indicators: AlarmOverview['indicators'] }>()
const TONES = { red: 'bad', orange: 'warn', yellow: 'wait' } as const
</script>

<template>
  <section class="panel" aria-labelledby="indicators">
    <div class="bar"><h2 id="indicators">运行指标</h2></div>
    <dl>
      <div v-for="one in indicators" :key="one.key">
        <dt>{{ one.name }}</dt>
        <dd class="num">
          <StatusBadge v-if="one.level" :tone="TONES[one.level]" plain>{{ one.says }}</StatusBadge>
          <template v-else>{{ one.says }}</template>
        </dd>
      </div>
    </dl>
  </section>
</template>

<style scoped>
dl {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(260px, 1fr));
  gap: 0 32px;
  padding: 8px 16px;
  font-size: var(--t-table);
}
dl > div {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 12px;
  padding: 5px 0;
}
dt {
  color: var(--ink-3);
  overflow-wrap: anywhere;
}
</style>
