<script setup lang="ts">
import StatusBadge from '../../common/StatusBadge.vue'
import type { Motion } from './motions'

/** Shows the figures that a motion changes, and the warnings for its reviewer. */
defineProps<{ motion: Motion }>()
</script>

<template>
  <p v-if="motion.outdated" class="urgent" role="alert">{{ motion.outdated }}</p>
  <table v-if="motion.figures.length" class="sheet">
    <thead v-if="motion.figures.some((figure) => figure.before)">
      <tr>
        <th>项目</th>
        <th>变更前</th>
        <th>申请</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="(figure, i) in motion.figures" :key="i">
        <th scope="row">{{ figure.name }}</th>
        <td v-if="motion.figures.some((one) => one.before)" class="soft">{{ figure.before }}</td>
        <td>{{ figure.after }}</td>
      </tr>
    </tbody>
  </table>
  <ul v-if="motion.notices.length" aria-label="提醒">
    <li v-for="notice in motion.notices" :key="notice">
      <StatusBadge tone="warn" plain class="notice">{{ notice }}</StatusBadge>
    </li>
  </ul>
</template>

<style scoped>
table {
  max-width: 760px;
  border: 1px solid var(--line);
}
tbody th {
  white-space: normal;
}
td {
  overflow-wrap: anywhere;
  font-variant-numeric: tabular-nums;
}
.notice {
  white-space: normal;
  align-items: baseline;
  line-height: 1.6;
}
</style>
