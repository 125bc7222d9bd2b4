<script setup lang="ts">
import { longDate, formatYuan } from '../common/format'
import type { LoanPaymentInfo } from './display-text'

/** Lists the instalments of a 调解书 or an 执行和解, each with its state. */
const { of } = defineProps<{ of: LoanPaymentInfo }>()
type MediationInstalment = NonNullable<LoanPaymentInfo['instalments']>[number]
const instalmentStatusText = ({ state, amount, left }: MediationInstalment): string => {
  if (state === 'paid') return '已经还了'
  if (state === 'paid_late') return '已经还了，晚于期限'
  const rest = left === amount ? '还没有还' : `还差 ${formatYuan(left)} 元`
  if (state === 'overdue') return `期限已过，${rest}`
  return of.pay?.kind === 'whole' ? `已经提前到期，${rest}` : rest
}
</script>

<template>
  <section v-if="of.instalments" id="instalments" class="card">
    <h2>{{ of.pay_ground === 'plan' ? '执行和解协议里的每一期' : '调解书里的每一期' }}</h2>
    <ul class="parts">
      <li v-for="row in of.instalments" :key="row.on">
        <span>{{ longDate(row.on) }}</span><b class="num">{{ formatYuan(row.amount) }} 元</b>
        <p class="small">{{ instalmentStatusText(row) }}</p>
      </li>
    </ul>
  </section>
</template>

<style scoped src="./loan.css" />
