<script setup lang="ts">
import { monthDay } from '../common/format'
import type { Review } from './linked'
import { placeOf } from './queue'

/** What has happened to a filing, with the court's own papers beside their steps. */
const props = defineProps<{ filing: Review }>()
const RECEIPT = { name: '收件回执', sm3: 'receipt' }
const papersOf = (i: number) => [
  ...(i === 0 ? [RECEIPT] : []),
  ...(props.filing.docket[i]?.files ?? []),
]
</script>

<template>
  <details class="docket floating">
    <summary>经过 {{ filing.docket.length }} 条</summary>
    <ol class="panel">
      <li v-for="(entry, i) in filing.docket" :key="i">
        <span class="num soft">{{ monthDay(entry.at) }} {{ entry.at.slice(11, 16) }}</span>
        <span>
          {{ entry.label }}{{ entry.text ? `：${entry.text}` : '' }}
          <a
            v-for="paper in papersOf(i)"
            :key="paper.sm3"
            :href="`/api${placeOf(filing)}/files/${paper.sm3}`"
            target="_blank"
            rel="noopener"
            >{{ paper.name }}</a
          >
        </span>
      </li>
    </ol>
  </details>
</template>

<style scoped>
.docket {
  margin-left: auto;
  position: relative;
}
summary {
  color: var(--brand);
  cursor: pointer;
}
.docket ol {
  position: absolute;
  right: 0;
  z-index: 5;
  width: 360px;
  max-width: calc(100vw - 32px);
  padding: 8px 14px;
  box-shadow: 0 8px 32px rgb(23 33 43 / 0.25);
}
.docket li {
  display: grid;
  grid-template-columns: 104px minmax(0, 1fr);
  overflow-wrap: anywhere;
  padding: 4px 0;
}
a {
  margin-left: 6px;
}
</style>
