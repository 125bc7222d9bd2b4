<script setup lang="ts">
import type { FigureTableRow } from './suit-report'

defineProps<{ label: string; head: string; columns: { name: string }[]; rows: FigureTableRow[] }>()
</script>

<template>
  <div class="wide" tabindex="0" role="region" :aria-label="label">
    <table class="sheet">
      <thead>
        <tr>
          <th>{{ head }}</th>
          <th v-for="{ name } in columns" :key="name" class="right">{{ name }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="({ name, to, isSum, cells }, i) in rows" :key="i" :class="{ sum: isSum }">
          <th scope="row">
            <RouterLink v-if="to" :to="to">{{ name }}</RouterLink>
            <template v-else>{{ name }}</template>
          </th>
          <td v-for="(cell, k) in cells" :key="k" class="right num">
            <RouterLink v-if="cell.to" :to="cell.to">{{ cell.text }}</RouterLink>
            <template v-else>{{ cell.text }}</template>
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
