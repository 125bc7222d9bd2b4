<script setup lang="ts">
import { computed } from 'vue'
import type { components } from '../api/party'
import { longDate, formatYuan } from '../common/format'
import { NoBreak } from '../common/NoBreak'
import Deadline from './Deadline.vue'
import { awardsNothing, ordersNoPayment } from './display-text'
import { who } from './suit'

/**
 * This component shows what the judgment or mediation statement orders. It never calls an amount
 * unpaid, because the court does not know about later payments.
 */
const props = defineProps<{ orders: components['schemas']['OperativeView']; paper: string }>()
const myLiability = computed(() => props.orders.liable[0])
const owesNothing = computed(() => ordersNoPayment(props.orders))
const liability = computed(() => {
  if (!myLiability.value) return ''
  const { part, max, max_principal } = myLiability.value
  const says = {
    debtor: `${props.paper}要${who.value}还下面的钱。`,
    joint: props.orders.is_behind_collateral
      ? `先用借款人抵押或者质押的财产还下面的钱，不够的部分才由${who.value}还。`
      : `借款人不按时还的，银行可以直接找${who.value}要下面的钱（连带责任）。`,
    general: `法院执行了借款人的财产还不够的，${who.value}要还剩下的部分（一般保证）。`,
    thing: `${who.value}只用担保的财产还下面的钱。不按时还的，这些财产可能被拍卖。`,
    none: `按${props.paper}，${who.value}不用还这笔钱。`,
  }[part]
  if (max) return `${says}最多还 ${formatYuan(max)} 元。`
  return max_principal
    ? `${says}本金最多还 ${formatYuan(max_principal)} 元，利息和费用另算。`
    : says
})
const checkNote = computed(() => {
  const notes: Record<string, string> = {
    已人工核对: `上面的内容是法官对照${props.paper}填的（已人工核对）。`,
    未经比对: `上面的内容没有和${props.paper}的文字比对过（未经比对）。`,
  }
  return notes[props.orders.check_label ?? ''] ?? ''
})
</script>

<template>
  <template v-if="orders.next && !owesNothing">
    <Deadline
      :label="`${paper}的第 ${orders.next.number} 期 ${formatYuan(orders.next.amount)} 元，${
        myLiability?.part === 'debtor' ? '' : '借款人'
      }最晚在这天还`"
      :on="orders.next.on"
    />
  </template>
  <p v-if="awardsNothing(orders)">{{ paper }}没有要求还借款和利息。</p>
  <p v-else-if="liability">{{ liability }}</p>
  <template v-if="!owesNothing">
    <ul class="parts">
      <li v-for="sum in orders.sums" :key="sum.what">
        <span>{{ sum.what }}</span><span class="num">{{ formatYuan(sum.amount) }} 元</span>
      </li>
      <li>
        <span>合计</span><b class="num">{{ formatYuan(orders.total) }} 元</b>
      </li>
    </ul>
    <p v-if="orders.not_due">
      另有本金 {{ formatYuan(orders.not_due) }} 元当时还没到期，不在上面的合计里，仍要按合同还。
    </p>
    <p v-for="({ on, amount }, i) in orders.repayments" :key="i">
      {{ longDate(on) }}还的 {{ formatYuan(amount) }} 元，上面已经扣掉。
    </p>
    <p v-for="({ on, amount }, i) in orders.declined" :key="i">
      {{ longDate(on) }}还的 {{ formatYuan(amount) }} 元，上面没有扣。
    </p>
    <p class="limits">
      <b>这是{{ paper }}写的金额，不是今天还欠的。</b
      >后来还的钱和别的变化，这里看不到。还过的不用再还。
    </p>
    <template v-if="orders.later_interest">
      <p v-if="orders.counted_until">上面的利息算到{{ longDate(orders.counted_until) }}。</p>
      <p>还要加下面的利息，算到{{ orders.later_interest.until }}：</p>
      <p v-for="(period, i) in orders.later_interest.periods" :key="i">{{ period }}算。</p>
    </template>
    <p v-else>以后的利息不再加。</p>
    <p v-if="orders.days">{{ paper }}生效后 {{ orders.days }} 日内要还清。</p>
    <ul v-if="orders.instalments.length" class="parts" aria-label="分期">
      <li v-for="one in orders.instalments" :key="one.number">
        <span>{{ longDate(one.on) }}前</span
        ><span class="num">{{ formatYuan(one.amount) }} 元</span>
        <p v-if="one.named_on" class="small">{{ longDate(one.named_on) }}是休息日，顺延</p>
      </li>
    </ul>
    <p v-if="orders.is_accelerated">有一期不按时还，银行可以申请法院执行剩下的全部。</p>
    <p v-if="orders.late_penalty?.sum">
      不按时还的，要另付 {{ formatYuan(orders.late_penalty.sum) }} 元。
    </p>
    <p v-if="orders.late_penalty?.rate">不按时还的，要按{{ orders.late_penalty.rate }}另付利息。</p>
    <p v-if="!orders.late_penalty">不按时还的，还要另付迟延的利息（加倍部分债务利息）。</p>
  </template>
  <p v-if="orders.other" class="quote">
    <small>其他内容</small><NoBreak>{{ orders.other }}</NoBreak>
  </p>
  <p v-if="orders.refused_collateral">
    银行要求先从{{ orders.refused_collateral.join('、') }}拿钱（优先受偿），法院没有支持。
  </p>
  <p v-if="checkNote || !owesNothing" class="small">{{ checkNote }}以{{ paper }}的原文为准。</p>
</template>

<style scoped>
.parts {
  padding: 0;
}
.parts li {
  padding: 6px 0;
}
</style>
