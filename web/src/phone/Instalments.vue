<script setup lang="ts">
import { ref } from 'vue'
import type { components } from '../api/phone'
import { longDate, formatYuan } from '../common/format'

/**
 * This component lists dated amounts, each split into principal and interest. A long list shows
 * only its first rows until the user expands it.
 */
type DatedAmounts = components['schemas']['DatedSums']
const { shown = 3 } = defineProps<{ title: string; rows: DatedAmounts[]; shown?: number }>()
const withAll = ref(false)
const NAMES = [
  ['principal', '本金'],
  ['interest', '利息'],
  ['penalty', '罚息'],
  ['compound', '复利'],
] as const
const formatPrincipalAndInterest = ({ sums }: DatedAmounts) =>
  NAMES.filter(([key]) => sums[key] !== '0.00')
    .map(([key, name]) => `${name} ${formatYuan(sums[key])}`)
    .join(' + ')
</script>

<template>
  <section v-if="rows.length" class="card">
    <h2>{{ title }}</h2>
    <ul class="parts">
      <li v-for="(row, i) in withAll ? rows : rows.slice(0, shown)" :key="i">
        <span>{{ longDate(row.on) }}{{ row.is_remitted ? '银行减免' : '' }}</span>
        <b class="num">{{ formatYuan(row.sums.total) }} 元</b>
        <p class="small">
          {{ formatPrincipalAndInterest(row)
          }}{{ row.is_recounted ? '（按已经还的钱和现在的利率重新算过）' : '' }}
        </p>
      </li>
    </ul>
    <button
      v-if="rows.length > shown"
      type="button"
      class="link line"
      :aria-expanded="withAll"
      @click="withAll = !withAll"
    >
      <span>{{ withAll ? '收起' : `查看全部 ${rows.length} 笔` }}</span>
    </button>
  </section>
</template>

<style scoped src="./loan.css" />
