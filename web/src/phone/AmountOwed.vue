<script setup lang="ts">
import { computed } from 'vue'
import { longDate, formatYuan } from '../common/format'
import { NoBreak } from '../common/NoBreak'
import {
  hasInterestAccrued,
  isDecisionFinal,
  isPaidUp,
  isPartlyLiable,
  decisionDocumentName,
  waivedAmountWarning,
} from './amount-text'
import { isUnderRepaymentPlan, type LoanPaymentInfo, type SuitStatus } from './display-text'

/** Shows the payments made since the suit, and the payoff amounts for today and tomorrow. */
const props = defineProps<{ standing: SuitStatus; paying: LoanPaymentInfo }>()
/**
 * The amounts needed to pay off the debt today and tomorrow, or null if nothing is due. Also null
 * under a repayment plan, because the payment summary then shows what missing an instalment would
 * cost.
 */
const owed = computed(() =>
  isPaidUp(props.standing) || isUnderRepaymentPlan(props.paying) || !props.paying.pay
    ? null
    : props.standing.owed,
)
const isWhole = computed(() => owed.value?.today !== props.paying.pay?.amount)
const isGrowing = computed(() => owed.value?.today !== owed.value?.tomorrow)

const note = computed(() => {
  const s = props.standing
  if (!s.judged) return '这是按银行的记录和合同算出的，不含诉讼费，不是法院认定的金额。'
  const fee =
    s.judged.fee && s.judged.fee !== '0.00' ? `和诉讼费 ${formatYuan(s.judged.fee)} 元` : ''
  const delay =
    s.owed?.delay === '0.00'
      ? ''
      : `其中 ${formatYuan(s.owed?.delay ?? '')} 元是过了期限没有还而加收的利息（迟延履行利息）。`
  const later = isGrowing.value || hasInterestAccrued(s) ? '，加上以后的利息' : ''
  const limit = isPartlyLiable(s) ? '这是整笔欠款，不一定都由您还。' : ''
  const apart = props.paying.court_fee?.payee === 'court' ? '不含交给法院的诉讼费。' : ''
  const open = isDecisionFinal(s) ? '' : '这里还没有判决生效的消息。'
  return `${open}银行按${decisionDocumentName(s)}算的：${formatYuan(s.judged.total)} 元${fee}${later}，减去已经还的钱。${apart}${delay}${waivedAmountWarning(s)}${limit}以${decisionDocumentName(s)}和法院算的为准。`
})
</script>

<template>
  <section v-if="owed || standing.payments.length" id="owed" class="card">
    <h2>{{ standing.payments.length ? '起诉以后还的钱' : '现在还清要多少' }}</h2>
    <ul class="parts">
      <li v-for="(p, i) in standing.payments" :key="i">
        <span
          >{{ longDate(p.on)
          }}{{ p.is_remitted ? '银行减免' : p.is_in_kind ? '用财产抵债' : '收到' }}</span
        ><b class="num">{{ formatYuan(p.amount) }}</b>
      </li>
      <li v-if="owed" :class="{ all: true, first: !standing.payments.length }">
        <span>{{ isWhole ? '整笔欠款' : '' }}今天还清需要</span
        ><b class="num">{{ formatYuan(owed.today) }}</b>
        <p class="small">
          <NoBreak
            >{{ isGrowing ? `明天是 ${formatYuan(owed.tomorrow)} 元。` : '' }}{{ note }}</NoBreak
          >
        </p>
      </li>
      <li v-if="owed">
        <p class="small">
          您还了钱而这里没有显示的，请带回单到支行查询，并告诉法院。不要转账给个人。
        </p>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.parts li.first {
  border-top: 0;
}
</style>
