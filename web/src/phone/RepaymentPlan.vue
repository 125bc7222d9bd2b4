<script setup lang="ts">
import type { components } from '../api/phone'
import { longDate, formatYuan } from '../common/format'
import { NoBreak } from '../common/NoBreak'

/** A repayment plan in one sentence, and its instalments. */
defineProps<{ plan: components['schemas']['SettlementPlan']; isOpen?: boolean }>()
</script>

<template>
  <p>
    <NoBreak>{{ plan.says }}。</NoBreak>
  </p>
  <details :open="isOpen">
    <summary>每一期的日期和金额</summary>
    <ul class="parts">
      <li v-for="part in plan.instalments" :key="part.on">
        <span>{{ longDate(part.on) }}</span><b class="num">{{ formatYuan(part.amount) }}</b>
        <p v-if="part.left !== part.amount" class="small">
          {{ part.left === '0.00' ? '已经还了' : `还差 ${formatYuan(part.left)} 元` }}
        </p>
      </li>
      <li class="all">
        <span>一共</span><b class="num">{{ formatYuan(plan.sum) }}</b>
      </li>
    </ul>
  </details>
</template>

<style scoped>
summary {
  color: var(--brand);
  line-height: var(--target);
}
.parts {
  padding: 0;
}
.parts li {
  display: flex;
  flex-wrap: wrap;
  justify-content: space-between;
}
.parts p {
  width: 100%;
}
</style>
