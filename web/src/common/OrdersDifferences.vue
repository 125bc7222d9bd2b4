<script setup lang="ts">
import { computed } from 'vue'
import type { components } from '../api/court'

/** Shows side by side the sentences in which a sealed paper and its operative part differ. */
const props = defineProps<{ differences: components['schemas']['OrdersDifferences'] }>()
const SIDES = ['paper', 'data'] as const
const sentences = computed(() =>
  [...new Set(props.differences.map((piece) => piece.sentence))].map((number) =>
    props.differences.filter((piece) => piece.sentence === number),
  ),
)
</script>

<template>
  <table class="differences" aria-label="文书与判项的差异">
    <thead>
      <tr>
        <th scope="col">文书主文</th>
        <th scope="col">按判项生成的主文</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="(pieces, row) in sentences" :key="row">
        <td v-for="side in SIDES" :key="side">
          <template v-for="(piece, i) in pieces" :key="i">
            <template v-if="piece.kind === 'same'">{{ piece[side] }}</template>
            <mark v-else-if="piece[side]" :class="piece.kind">{{ piece[side] }}</mark>
          </template>
          <span v-if="pieces.every((piece) => !piece[side])" class="soft">（无此项）</span>
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
.differences {
  width: 100%;
  border-collapse: collapse;
  table-layout: fixed;
}
.differences th,
.differences td {
  height: auto;
  padding: 6px 10px;
  border: 1px solid var(--line);
  text-align: left;
  vertical-align: top;
  white-space: normal;
  overflow-wrap: anywhere;
}
th {
  color: var(--ink-2);
  font-weight: normal;
}
mark {
  background: var(--warn-soft);
  color: inherit;
  text-decoration: underline dotted;
}
mark.material {
  background: var(--bad-soft);
  color: var(--bad);
  font-weight: bold;
  text-decoration-style: solid;
}
</style>
