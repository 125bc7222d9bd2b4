<script setup lang="ts">
import { computed } from 'vue'
import { NoBreak } from '../common/NoBreak'
import { session } from '../common/session'
import CourtFee from './CourtFee.vue'
import { buildPaymentSummary } from './payment-text'
import type { LoanPaymentInfo } from './display-text'

/** The payment summary that all pages share: how much to pay, by when, and into which account. */
const { of } = defineProps<{ of: LoanPaymentInfo; label?: string }>()
const summary = computed(() =>
  buildPaymentSummary(of.pay, of.pay_ground, session.value?.today ?? ''),
)
const account = computed(() => of.pay?.account)
const call = computed(() => of.pay?.call ?? session.value?.hotline)
const groupDigitsInFours = (accountNumber: string) => accountNumber.replace(/.{4}(?=.)/g, '$& ')
</script>

<template>
  <div v-if="summary || of.court_fee" class="pay">
    <p v-if="label" class="small">{{ label }}</p>
    <p v-if="summary?.alert" class="partial">{{ summary.alert }}</p>
    <h2 v-if="summary" class="answer">
      <NoBreak>{{ summary.headline }}</NoBreak>
    </h2>
    <p v-for="says in summary?.paragraphs" :key="says">
      <NoBreak>{{ says }}</NoBreak>
    </p>
    <p v-if="account?.tail" class="account">
      把钱存进尾号 <b>{{ account.tail }}</b> 的还款账户。
    </p>
    <p v-else-if="account?.number" class="account">
      还到银行的账户 <b class="digits">{{ groupDigitsInFours(account.number) }}</b>
      <small
        >户名：{{ account.name
        }}<template v-if="account.bank"><br />开户行：{{ account.bank }}</template
        ><template v-if="account.contract_no"
          ><br />附言请写合同编号 {{ account.contract_no }}</template
        ></small
      >
    </p>
    <p v-if="of.pay && (!account || !of.pay.amount)" class="account">
      {{ account ? '有疑问' : '还到哪个账户' }}，请<template v-if="call"
        >拨 <a :href="`tel:${call}`">{{ call }}</a> 问银行。</template
      ><template v-else>问银行。</template>
    </p>
    <CourtFee v-if="of.court_fee" :fee="of.court_fee" :today="session?.today ?? ''" />
    <slot />
  </div>
</template>

<style scoped>
.pay {
  padding: 14px 16px 16px;
  word-break: break-word;
}
.partial {
  margin-bottom: 8px;
}
.account {
  margin-top: 10px;
  padding: 10px 12px;
  border-radius: 6px;
  background: var(--sunk);
}
.digits,
.account small {
  display: block;
}
.account small {
  font-size: var(--note);
}
@media print {
  .pay,
  .account {
    margin-top: 0;
    padding-block: 1mm;
  }
}
</style>
