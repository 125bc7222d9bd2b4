<script setup lang="ts">
import { computed, onMounted, ref, watch } from 'vue'
import DayField from '../../common/DayField.vue'
import { longDate, formatYuan } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import { session } from '../../common/session'
import { keepInput } from '../../common/unsaved-input'
import {
  FINDING_RESULTS,
  type CaseDispute,
  type JudicialFindingRequest,
  type DisputeIssue,
} from './disputed-issues'
import type { Repayment } from '../defendants/defendant-actions'
import EditableRepaymentList from './EditableRepaymentList.vue'
import { useFormSubmission } from '../ui/form-submission'

/**
 * The form for the judge's finding on one issue. No result is preselected. Until the judge saves
 * one, the server's proposed finding applies, if there is one. The event `go` asks the parent to
 * show another issue.
 */
const props = defineProps<{
  dispute: CaseDispute
  issue: DisputeIssue
  isLocked: boolean
  send: (order: JudicialFindingRequest) => Promise<void>
}>()
const emit = defineEmits<{ go: [key: string] }>()
const ACCELERATIONS = { '': '按原告主张', moved: '改按其他日期', rejected: '不予支持' }
const BALANCE_PARTS = [
  ['principal', '本金'],
  ['interest', '利息'],
  ['penalty_interest', '罚息'],
  ['compound_interest', '复利'],
] as const
const savedFindingAsFormValues = () => ({
  result: '',
  text: '',
  rate: '',
  penalty_rate: '',
  compound: '',
  acceleration:
    props.issue.adjusts === 'term' && props.issue.finding?.result === 'not_proved'
      ? 'rejected'
      : '',
  accelerated_on: '',
  due_by: '',
  costs: '',
  principal: '',
  interest: '',
  penalty_interest: '',
  compound_interest: '',
  ...props.issue.finding,
  repayments: (props.issue.finding?.repayments ?? []).map((row) => ({ ...row })),
})
const typed = ref(savedFindingAsFormValues())
const { forget } = keepInput(`finding ${props.issue.key}`, { typed })
/** A balance that was found for another day must be typed anew. */
const isBalanceOutdated = computed(() => {
  const day = props.issue.finding?.balance_on
  return !!day && day !== props.issue.books?.on
})
const storedText = computed(() => JSON.stringify(savedFindingAsFormValues()))
const showSavedFinding = () => {
  typed.value = savedFindingAsFormValues()
  forget()
}
watch(storedText, showSavedFinding)
const isChanged = computed(() => JSON.stringify(typed.value) !== storedText.value)
/** A restored finding must not stay hidden in a folded issue. */
const form = ref<HTMLFormElement>()
onMounted(() => isChanged.value && form.value?.closest('details')?.setAttribute('open', ''))
const adjusts = computed(() =>
  ['partly', 'not_proved'].includes(typed.value.result) ? props.issue.adjusts : undefined,
)
const isReasonOptional = computed(
  () => typed.value.result === 'proved' && props.issue.stance !== 'objects',
)

const isTermRejected = computed(
  () => adjusts.value === 'term' && typed.value.result === 'not_proved',
)
watch(isTermRejected, (isRejected) => {
  if (isRejected) typed.value.acceleration ||= 'rejected'
})
const heardOn = computed(() => {
  const day = props.dispute.hearing_on
  return day && session.value && day <= session.value.today ? day : undefined
})
/**
 * The other issues that rely on the evidence examined in this issue. The list is empty unless the
 * judge's saved finding rejects that evidence wholly or in part.
 */
const issuesRelyingOnEvidence = computed(() =>
  props.issue.finding && props.issue.finding.result !== 'proved'
    ? props.dispute.issues.filter((other) => props.issue.bears_on?.includes(other.key))
    : [],
)

const matchesRepayment = (repayment: Repayment) => (other: Repayment) =>
  repayment.on === other.on && repayment.amount === other.amount
/**
 * The repayments that defendants claim and the finding does not list yet. A repayment that two
 * defendants name appears once.
 */
const unlistedRepayments = computed(() =>
  props.issue.opinions
    .flatMap((opinion) => opinion.repayments ?? [])
    .map(({ on, amount }) => ({ on, amount }))
    .filter(
      (row, i, all) => ![...all.slice(0, i), ...typed.value.repayments].some(matchesRepayment(row)),
    ),
)
const { isSending, refusal, attempt } = useFormSubmission()
const saveFinding = () =>
  attempt(async () => {
    const { result, text, ...facts } = typed.value
    facts.accelerated_on = (facts.acceleration === 'moved' && facts.accelerated_on) || ''
    facts.due_by = (facts.acceleration === 'rejected' && facts.due_by) || ''
    const hasBalance = BALANCE_PARTS.some(([part]) => facts[part])
    facts.balance_on = (hasBalance && props.issue.books?.on) || ''
    await props.send({
      act: 'save',
      issue: props.issue.key,
      result,
      text,
      ...(adjusts.value && facts),
    })
    showSavedFinding()
  })
const clearFinding = () => attempt(() => props.send({ act: 'clear', issue: props.issue.key }))
</script>

<template>
  <form ref="form" @submit.prevent="saveFinding">
    <p v-if="issue.proposal && !isLocked" class="remark">
      建议{{ FINDING_RESULTS[issue.proposal] }}：{{ issue.remark }}。不另作认定的，按此计算。
    </p>
    <p v-else-if="issue.remark && !isLocked" class="remark">
      <StatusBadge v-if="issue.is_open" tone="warn">待认定：{{ issue.remark }}</StatusBadge>
      <StatusBadge v-else-if="issue.finding" tone="warn">{{ issue.remark }}</StatusBadge>
      <template v-else>本项{{ issue.remark }}。</template>
    </p>
    <fieldset :disabled="isLocked">
      <div class="choices" role="radiogroup" :aria-label="`${issue.title}：认定结果`">
        <b>对原告主张的认定</b>
        <label v-for="(word, code) in FINDING_RESULTS" :key="code"
          ><input v-model="typed.result" type="radio" :name="issue.key" :value="code" />
          {{ word }}</label
        >
      </div>
      <div v-if="typed.result" class="fields">
        <EditableRepaymentList
          v-if="adjusts === 'repayments'"
          v-model="typed.repayments"
          class="wide"
        >
          <el-button
            v-for="(row, i) in unlistedRepayments"
            :key="i"
            @click="typed.repayments.push({ ...row })"
            >计入{{ longDate(row.on) }}的 {{ formatYuan(row.amount) }} 元</el-button
          >
        </EditableRepaymentList>
        <template v-else-if="adjusts === 'rate'">
          <label>年利率（%，选填）<input v-model="typed.rate" inputmode="decimal" /></label>
          <label
            >罚息年利率（%，选填）<input v-model="typed.penalty_rate" inputmode="decimal"
          /></label>
          <p class="wide">
            <label
              ><input
                v-model="typed.compound"
                type="checkbox"
                true-value="refused"
                false-value=""
              />
              不支持复利</label
            >
          </p>
          <p class="note wide">所填利率自欠息起算日起适用，此前已付的利息不重算。</p>
        </template>
        <template v-else-if="adjusts === 'term'">
          <div class="choices wide" role="radiogroup" aria-label="提前到期">
            <b>提前到期</b>
            <template v-for="(word, code) in ACCELERATIONS" :key="code">
              <label v-if="code || !isTermRejected"
                ><input
                  v-model="typed.acceleration"
                  type="radio"
                  name="acceleration"
                  :value="code"
                />
                {{ word }}</label
              >
            </template>
          </div>
          <template v-if="typed.acceleration === 'moved'">
            <label
              >提前到期日<DayField v-model="typed.accelerated_on" :latest="session?.today"
            /></label>
            <p v-if="issue.served_on" class="wide">
              <el-button @click="typed.accelerated_on = issue.served_on"
                >按起诉状送达之日（{{ longDate(issue.served_on) }}）</el-button
              >
            </p>
            <p class="note wide">
              此前未到期的本金按合同利率计息。早于原告所主张日期的，按原告主张的日期计算。
            </p>
          </template>
          <template v-else-if="typed.acceleration === 'rejected'">
            <label
              >已到期各期计至（选填）<DayField v-model="typed.due_by" :latest="session?.today"
            /></label>
            <p v-if="heardOn" class="wide">
              <el-button @click="typed.due_by = heardOn"
                >计至开庭之日（{{ longDate(heardOn) }}）</el-button
              >
            </p>
            <p class="note wide">仅计入已到期的各期本息。不填日期的，计至起诉状的计息截止日。</p>
          </template>
        </template>
        <template v-else-if="adjusts === 'balance' && issue.books">
          <p class="wide">
            <b>截至{{ longDate(issue.books.on) }}实际尚欠</b>
            <StatusBadge v-if="isBalanceOutdated" tone="warn" plain
              >余额日已变更，请按该日重新填写</StatusBadge
            >
          </p>
          <template v-for="[part, word] in BALANCE_PARTS" :key="part">
            <label v-if="issue.books[part]"
              >{{ word }}（元，账面为 {{ formatYuan(issue.books[part]) }}）<input
                v-model="typed[part]"
                inputmode="decimal"
            /></label>
          </template>
          <p class="note wide">
            请填写扣除该日及此前全部还款后的金额，系统从该余额起算。不填的，按账面计算。
          </p>
        </template>
        <label v-else-if="adjusts === 'costs'"
          >支持的费用（元，不支持填 0）<input v-model="typed.costs" inputmode="decimal"
        /></label>
        <p v-else-if="typed.result !== 'proved' && !issue.bears_on?.length" class="note wide">
          本项认定不改变重算的金额。
        </p>
        <label class="wide"
          >理由{{ isReasonOptional ? '（选填）' : ''
          }}<textarea v-model="typed.text" rows="2" maxlength="500" />
        </label>
      </div>
    </fieldset>
    <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
    <p v-if="typed.result && !isLocked" class="choices">
      <el-button v-if="isChanged" type="primary" native-type="submit" :loading="isSending"
        >保存认定</el-button
      >
      <StatusBadge v-if="isChanged" tone="warn" plain>未保存</StatusBadge>
      <span v-else class="soft">已保存</span>
      <el-button v-if="issue.finding" @click="clearFinding">清除认定</el-button>
    </p>
    <p v-if="issuesRelyingOnEvidence.length && !isLocked" class="choices shaken">
      <StatusBadge tone="warn">金额随以该证据为据的事项确定，请继续认定</StatusBadge>
      <el-button
        v-for="other in issuesRelyingOnEvidence"
        :key="other.key"
        @click="emit('go', other.key)"
        >认定{{ other.title }}</el-button
      >
    </p>
  </form>
</template>

<style scoped src="../ui/form-fields.css"></style>
<style scoped>
form {
  padding: 12px 18px;
  border-top: 1px solid var(--line);
}
.remark {
  margin-bottom: 8px;
}
.mark {
  white-space: normal;
}
.shaken {
  margin-top: 8px;
}
</style>
