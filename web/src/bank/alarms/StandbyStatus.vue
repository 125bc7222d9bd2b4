<script setup lang="ts">
import StatusBadge from '../../common/StatusBadge.vue'
import type { AlarmOverview } from './current-alarms'

/** Shows the status of the active server and its standby, and the last failover. */
defineProps<{ pair: NonNullable<AlarmOverview['pair']> }>()
</script>

<template>
  <section class="panel" aria-labelledby="pair">
    <div class="bar">
      <h2 id="pair">主备状态</h2>
      <StatusBadge :tone="pair.is_ready ? 'ok' : 'warn'">{{
        pair.is_ready ? '备机就绪' : '备机未就绪'
      }}</StatusBadge>
    </div>
    <dl class="pairs">
      <template v-for="{ name, says } in pair.lines" :key="name">
        <dt>{{ name }}</dt>
        <dd>{{ says }}</dd>
      </template>
      <template v-if="pair.trouble">
        <dt>原因</dt>
        <dd>{{ pair.trouble }}</dd>
      </template>
    </dl>
  </section>
</template>

<style scoped>
dl {
  padding: 14px 18px;
  overflow-wrap: anywhere;
}
</style>
