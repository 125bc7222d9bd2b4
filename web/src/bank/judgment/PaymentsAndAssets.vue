<script setup lang="ts">
import { formatYuan } from '../../common/format'
import ActionButtons from '../ui/ActionButtons.vue'
import { formatShortDate } from '../ui/short-date'
import type { ActionHandler, JudgmentStage } from './types'

/** Lists received payments or known assets, one on each line, with the action that revokes it. */
defineProps<{ items: JudgmentStage['items']; scans: string; run: ActionHandler }>()
</script>

<template>
  <ul v-if="items.length">
    <li
      v-for="item in items"
      :key="`${item.key}${item.is_counted_above}`"
      :class="{ same: item.is_counted_above }"
    >
      <time v-if="item.on" class="num soft" :datetime="item.on">{{
        formatShortDate(item.on)
      }}</time>
      <b v-if="item.amount" class="num">{{ formatYuan(item.amount) }} 元</b>
      <span class="words">{{ item.says }}</span>
      <a v-if="item.scan" :href="`${scans}/${item.scan}`" target="_blank" rel="noopener">扫描件</a>
      <ActionButtons v-if="item.acts.length" :acts="item.acts" quiet :run="run" />
    </li>
  </ul>
</template>

<style scoped>
ul {
  display: grid;
  gap: 4px;
}
li {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 14px;
  align-items: baseline;
}
li > :has(form) {
  flex-basis: 100%;
}
.words {
  overflow-wrap: anywhere;
}
.same {
  padding-left: 14px;
  border-left: 2px solid var(--line-strong);
  color: var(--ink-2);
}
.same b {
  font-weight: 400;
}
</style>
