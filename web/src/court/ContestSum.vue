<script setup lang="ts">
import { computed } from 'vue'
import { longDate, yuan } from '../common/format'
import { may } from '../common/session'
import type { Contest, FindingOrder } from './contest'
import { useSending } from './sending'

/** The sum that the server has recalculated, and who must pay it. */
const props = defineProps<{
  contest: Contest
  isLocked: boolean
  send: (order: FindingOrder) => Promise<void>
}>()
const PARTS = {
  principal: '本金',
  interest: '利息',
  penalty: '罚息',
  compound: '复利',
  costs: '费用',
  total: '合计',
}
const LIABILITIES = {
  debtor: '承担还款责任',
  joint: '承担连带责任',
  general: '承担一般保证责任',
  limited: '以担保物或遗产为限承担责任',
  none: '不承担责任',
}
const STAGES = {
  draft: '认定仅本人可见，登记判决时一并记入流程记录。',
  due: '本案已判决，认定尚未记入流程记录。登记后当事人可见。',
  entered: '认定已随判决记入流程记录。',
  closed: '本案尚未立案或已终结，不能作出认定。',
}
const sum = computed(() => props.contest.sum.result)
const isAdjusted = computed(() => sum.value?.found.total !== sum.value?.recorded.total)
const SUM_ISSUE = 'topic-6'
const isSumUpheld = computed(() =>
  props.contest.issues.some((i) => i.key === SUM_ISSUE && i.finding?.result === 'proved'),
)
const left = computed(
  () => props.contest.issues.filter((i) => i.stance === 'objects' && !i.finding).length,
)
const { isSending, refusal, attempt } = useSending()
const setLiability = (issue: string, event: Event) => {
  const result = (event.target as HTMLSelectElement).value
  return attempt(() => props.send({ act: result ? 'save' : 'clear', issue, result }))
}
</script>

<template>
  <section class="panel" aria-label="重算金额">
    <h2>{{ isAdjusted ? '按认定重算' : '本院重算' }}</h2>
    <template v-if="sum">
      <p class="sum num" aria-live="polite">
        <b>{{ yuan(sum.found.total) }}</b> 元
      </p>
      <p v-if="sum.below_claim">比原告请求少 {{ yuan(sum.below_claim) }} 元。</p>
      <p v-else-if="sum.above_claim" class="warn">
        比原告请求多 {{ yuan(sum.above_claim) }} 元，判决不得超出诉讼请求。
      </p>
      <p v-else>与原告请求的金额相同。</p>
      <p v-if="isSumUpheld && sum.below_claim" class="warn">
        已对原告主张的欠款金额予以认定，与重算结果不符，请核对。
      </p>
      <p v-if="sum.repaid_later" class="warn">
        截止日后另还款 {{ yuan(sum.repaid_later) }} 元，未从上述金额中扣除，应在判决中写明抵扣。
      </p>
      <p v-if="sum.overpaid" class="warn">还款超出欠款 {{ yuan(sum.overpaid) }} 元，请核对。</p>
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
          <tr v-for="(word, part) in PARTS" :key="part">
            <th scope="row">{{ word }}</th>
            <td class="right">{{ yuan(sum.recorded[part]) }}</td>
            <td v-if="isAdjusted" class="right">{{ yuan(sum.found[part]) }}</td>
          </tr>
        </tbody>
      </table>
      <p class="note">
        欠息自{{ longDate(sum.from) }}起算，截至{{ longDate(sum.until) }}。费用未经系统核对。
      </p>
    </template>
    <p v-else class="warn">无法重算：{{ contest.sum.obstacle }}</p>
    <template v-if="may('desk.find')">
      <h3>责任承担</h3>
      <div class="fields">
        <label v-for="one in contest.liabilities" :key="one.key"
          >{{ one.name }}
          <select
            :value="one.finding?.result ?? ''"
            :disabled="isLocked || isSending"
            @change="setLiability(one.key, $event)"
          >
            <option value="">未认定</option>
            <option v-for="(word, code) in LIABILITIES" :key="code" :value="code">
              {{ word }}
            </option>
          </select>
        </label>
      </div>
      <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
      <p v-if="left && !isLocked">尚有 {{ left }} 项争议未认定。</p>
      <p class="note">{{ STAGES[contest.stage] }}</p>
      <el-button
        v-if="contest.stage === 'due'"
        :loading="isSending"
        @click="attempt(() => send({ act: 'enter' }))"
        >登记认定</el-button
      >
    </template>
  </section>
</template>

<style scoped src="./fields.css"></style>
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
h3 {
  margin-top: 12px;
  padding-top: 12px;
  border-top: 1px solid var(--line);
}
</style>
