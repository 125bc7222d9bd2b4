<script setup lang="ts">
import { computed } from 'vue'
import { formatYuan } from '../../common/format'
import BalanceFigures from './BalanceFigures.vue'
import type { Item } from './types'

/** The three cells of a row's last balance, known money and new balance, with a block for each note. */
const props = defineProps<{ item: Item }>()
const balances = computed(() => props.item.balances ?? [])
</script>

<template>
  <td class="right" data-label="上次余额">
    <div v-for="(one, i) in balances" :key="i" class="balance">
      <BalanceFigures v-if="one.last" :figures="one.last" />
    </div>
  </td>
  <td class="right" data-label="已知回款">
    <div v-for="(one, i) in balances" :key="i" class="balance">
      <span v-if="one.last" class="num">{{ formatYuan(one.known_money) }}</span>
      <p v-if="balances.length > 1" class="note" translate="no">{{ one.note }}</p>
    </div>
  </td>
  <td class="right" data-label="本次余额">
    <div v-for="(one, i) in balances" :key="i" class="balance">
      <BalanceFigures :figures="one.now" />
    </div>
  </td>
</template>

<style scoped>
.balance:not(:last-child) {
  min-height: 5em;
}
</style>
