<script setup lang="ts">
import { ref } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import BalanceFigures from './BalanceFigures.vue'
import { LOOKS } from './month'
import type { Preview } from './types'

/** The rows of the listed loans that a later file lacks. */
defineProps<{ loans: NonNullable<Preview['lacking']> }>()
const shown = ref(20)
</script>

<template>
  <tr v-for="loan in loans.slice(0, shown)" :key="loan.contract_no">
    <td>
      <StatusBadge :tone="LOOKS.lacking.tone">{{ LOOKS.lacking.name }}</StatusBadge>
    </td>
    <td>
      {{ loan.borrower }}
      <p class="note" translate="no">{{ loan.contract_no }}</p>
    </td>
    <td class="right" data-label="上次余额"><BalanceFigures :figures="loan.last" /></td>
    <td></td>
    <td></td>
    <td></td>
    <td>{{ LOOKS.lacking.says }}</td>
  </tr>
  <tr v-if="loans.length > shown">
    <td colspan="7">
      <button type="button" class="link" @click="shown += 200">显示更多本表缺少的贷款</button>
    </td>
  </tr>
</template>
