<script setup lang="ts">
import { formatYuan } from '../../common/format'
import ActionButtons from '../ui/ActionButtons.vue'
import { formatShortDate } from '../ui/short-date'
import type { StageItem } from './types'
import { useCase } from './use-case'

/**
 * Instalments, rulings or questions, one on each line with its actions. In a narrow place, these
 * open their forms below the page's heading.
 */
defineProps<{ items: StageItem[]; isNarrow?: boolean }>()
const theCase = useCase()
</script>

<template>
  <ul v-if="items.length">
    <li v-for="item in items" :key="item.key">
      <time v-if="item.on" class="num soft" :datetime="item.on">{{
        formatShortDate(item.on)
      }}</time>
      <b v-if="item.amount" class="num">{{ formatYuan(item.amount) }} 元</b>
      <span>{{ item.says }}</span>
      <a
        v-if="item.scan"
        :href="`/api/suits/${theCase.page.id}/evidence/${item.scan}`"
        target="_blank"
        rel="noopener"
        >扫描件</a
      >
      <template v-if="isNarrow">
        <button
          v-for="action in item.acts"
          :key="action.key"
          type="button"
          class="link no-print"
          @click="theCase.open(action)"
        >
          {{ action.name }}
        </button>
      </template>
      <ActionButtons v-else-if="item.acts.length" :acts="item.acts" quiet :run="theCase.send" />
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
  gap: 0 12px;
  align-items: baseline;
  overflow-wrap: anywhere;
}
li > :has(form) {
  flex-basis: 100%;
}
</style>
