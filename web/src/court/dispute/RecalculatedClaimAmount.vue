<script setup lang="ts">
import { computed } from 'vue'
import { longDate, formatYuan } from '../../common/format'
import { mayActInCase } from '../cases/case-actions'
import type { CaseDispute, JudicialFindingRequest } from './disputed-issues'
import { useFormSubmission } from '../ui/form-submission'

/** Shows the amount owed as the server has recalculated it, and what a judgment would award. */
const props = defineProps<{
  dispute: CaseDispute
  isLocked: boolean
  send: (order: JudicialFindingRequest) => Promise<void>
}>()
const PARTS = {
  principal: '本金',
  interest: '利息',
  penalty: '罚息',
  compound: '复利',
  costs: '费用',
  total: '合计',
}
const ACCRUALS = { principal: '罚息以本金', interest: '复利以利息' }
const STAGES = {
  draft: '认定仅本人可见，登记判决时一并记入流程记录。',
  due: '本案已判决，认定尚未记入流程记录。登记后当事人可见。',
  entered: '认定已随判决记入流程记录。',
  closed: '本案尚未立案或已终结，不能作出认定。',
}
const sum = computed(() => props.dispute.sum.result)
const parts = computed(() =>
  (Object.keys(PARTS) as (keyof typeof PARTS)[]).filter(
    (part) => !sum.value?.is_lump || (part !== 'penalty' && part !== 'compound'),
  ),
)
const isAdjusted = computed(() => sum.value?.found.total !== sum.value?.recorded.total)
const SUM_ISSUE = 'topic-6'
const isSumUpheld = computed(() =>
  props.dispute.issues.some((i) => i.key === SUM_ISSUE && i.finding?.result === 'proved'),
)
const isExtended = computed(() => sum.value?.until !== sum.value?.claimed_until)
const openRepayments = computed(
  () => props.dispute.recorded_repayments.filter((r) => r.ruling === 'open').length,
)
const award = computed(() => props.dispute.award.result)
const { isSending, refusal, attempt } = useFormSubmission()
</script>

<template>
  <section class="panel" aria-label="重算金额">
    <h2>{{ isAdjusted ? '按认定重算' : '本院重算' }}</h2>
    <template v-if="sum">
      <p class="sum num" aria-live="polite">
        <b>{{ formatYuan(sum.found.total) }}</b> 元
      </p>
      <p v-if="isExtended">
        计至{{ longDate(sum.until) }}；起诉状计至{{ longDate(sum.claimed_until) }}。
      </p>
      <p v-else-if="sum.below_claim">比原告请求少 {{ formatYuan(sum.below_claim) }} 元。</p>
      <p v-else-if="sum.found.total === dispute.amount">与原告请求的金额相同。</p>
      <p v-if="sum.deducted_later">已扣除此后的还款 {{ formatYuan(sum.deducted_later) }} 元。</p>
      <p v-if="openRepayments" class="warn">原告的记录中另有 {{ openRepayments }} 笔还款未扣除。</p>
      <p v-if="sum.not_due">未到期的本息 {{ formatYuan(sum.not_due) }} 元未计入。</p>
      <p v-if="sum.above_claim" class="warn">
        超出诉讼请求的 {{ formatYuan(sum.above_claim) }} 元未计入。
      </p>
      <p v-if="isSumUpheld && sum.below_claim" class="warn">
        已对原告主张的欠款金额予以认定，与重算结果不符，请核对。
      </p>
      <p v-if="sum.repaid_later" class="warn">
        截止日后另还款 {{ formatYuan(sum.repaid_later) }} 元，未从上述金额中扣除。
      </p>
      <p v-if="sum.overpaid" class="warn">
        还款超出欠款 {{ formatYuan(sum.overpaid) }} 元，请核对。
      </p>
      <p v-if="sum.is_penalty_assumed" class="warn">
        未从合同中读取到罚息利率，暂按上浮 50% 计算。
      </p>
      <table class="num">
        <thead>
          <tr>
            <th scope="col">项目</th>
            <th scope="col" class="right">按原告记录</th>
            <th v-if="isAdjusted" scope="col" class="right">按认定</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="part in parts" :key="part">
            <th scope="row">{{ PARTS[part] }}</th>
            <td class="right">{{ formatYuan(sum.recorded[part]) }}</td>
            <td v-if="isAdjusted" class="right">{{ formatYuan(sum.found[part]) }}</td>
          </tr>
        </tbody>
      </table>
      <p v-if="sum.books_on && sum.is_balance_found" class="note">
        以认定的{{ longDate(sum.books_on) }}的余额为基础，该日及此前的还款不再扣减。
      </p>
      <p v-else-if="sum.books_on" class="note">
        以原告{{
          longDate(sum.books_on)
        }}的账面余额为基础，此前的利息未经复算，也不随认定的利率或到期日调整。
      </p>
      <p class="note">
        {{ sum.books_on ? '计息' : `欠息自${longDate(sum.from)}起算，` }}截至{{
          longDate(sum.until)
        }}。<template v-if="sum.accelerated_on"
          >按{{ longDate(sum.accelerated_on) }}提前到期计算。</template
        >费用未经系统核对。
      </p>
    </template>
    <p v-else class="warn">无法重算：{{ dispute.sum.obstacle }}</p>
    <template v-if="mayActInCase(dispute, 'desk.find')">
      <h3>{{ dispute.award.open ? '拟判（待认定后确定）' : '拟判' }}</h3>
      <template v-if="award">
        <p v-if="award.parts.total !== sum?.found.total">各被告均不承担责任，不判令付款。</p>
        <p v-for="(one, i) in award.accrues" :key="i">
          自{{ longDate(award.accrues_from) }}起，{{ ACCRUALS[one.on] }}
          <span class="num">{{ formatYuan(one.base) }} 元</span>为基数，按年利率 {{ one.rate }}%
          计至清偿。
        </p>
        <p v-if="award.is_rate_frozen" class="note">合同利率曾调整，此后按截止日的利率计算。</p>
        <p>
          案件受理费 <span class="num">{{ formatYuan(award.fee.total) }} 元</span>（{{
            award.fee.procedure_label ?? '未登记审理程序，按普通程序'
          }}），建议被告负担 <span class="num">{{ formatYuan(award.fee.defendants) }} 元</span>。
        </p>
        <p v-if="award.is_less">驳回原告的其他诉讼请求。</p>
      </template>
      <p v-else class="warn">无法确定判决金额{{ sum ? `：${dispute.award.no_sum}` : '。' }}</p>
      <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
      <p v-if="dispute.award.open && !isLocked">尚有 {{ dispute.award.open }} 项待认定。</p>
      <p class="note">{{ STAGES[dispute.stage] }}</p>
      <el-button
        v-if="dispute.stage === 'due'"
        :loading="isSending"
        @click="attempt(() => send({ act: 'enter' }))"
        >登记认定</el-button
      >
    </template>
  </section>
</template>

<style scoped src="../ui/form-fields.css"></style>
<style scoped>
section {
  padding: 14px 18px;
}
.sum b {
  font-size: var(--t-figure);
  font-weight: 600;
}
.warn {
  color: var(--warn);
}
table {
  margin: 10px 0;
  font-size: 13px;
}
th {
  color: var(--ink-3);
}
tbody tr:last-child {
  border-top: 1px solid var(--line);
}
h3 ~ p {
  margin-top: 6px;
}
h3 {
  margin-top: 12px;
  padding-top: 12px;
  border-top: 1px solid var(--line);
}
</style>
