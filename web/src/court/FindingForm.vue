<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { longDate, yuan } from '../common/format'
import Mark from '../common/Mark.vue'
import type { FindingOrder, Issue } from './contest'
import type { Repayment } from './defendants'
import RepaymentRows from './RepaymentRows.vue'
import { useSending } from './sending'

/** The judge's finding on one issue. Nothing is chosen beforehand. */
const props = defineProps<{
  issue: Issue
  isLocked: boolean
  send: (order: FindingOrder) => Promise<void>
}>()
const RESULTS = { proved: '予以认定', partly: '部分认定', not_proved: '不予认定' }
const stored = () => ({
  result: '',
  text: '',
  rate: '',
  penalty_rate: '',
  costs: '',
  ...props.issue.finding,
  repayments: (props.issue.finding?.repayments ?? []).map((row) => ({ ...row })),
})
const typed = ref(stored())
const storedText = computed(() => JSON.stringify(stored()))
watch(storedText, () => (typed.value = stored()))
const isChanged = computed(() => JSON.stringify(typed.value) !== storedText.value)
const adjusts = computed(() =>
  ['partly', 'not_proved'].includes(typed.value.result) ? props.issue.adjusts : undefined,
)

const isSame = (a: Repayment) => (b: Repayment) => a.on === b.on && a.amount === b.amount
/** Two defendants may name the same repayment, which must count once. */
const offered = computed(() =>
  props.issue.opinions
    .flatMap((opinion) => opinion.repayments ?? [])
    .filter((row, i, all) => ![...all.slice(0, i), ...typed.value.repayments].some(isSame(row))),
)
const { isSending, refusal, attempt } = useSending()
const save = () =>
  attempt(async () => {
    const { result, text, ...facts } = typed.value
    await props.send({
      act: 'save',
      issue: props.issue.key,
      result,
      text,
      ...(adjusts.value && facts),
    })
    typed.value = stored()
  })
const clear = () => attempt(() => props.send({ act: 'clear', issue: props.issue.key }))
</script>

<template>
  <form @submit.prevent="save">
    <fieldset :disabled="isLocked">
      <div class="choices" role="radiogroup" :aria-label="`${issue.title}：认定结果`">
        <b>对原告主张的认定</b>
        <label v-for="(word, code) in RESULTS" :key="code"
          ><input v-model="typed.result" type="radio" :name="issue.key" :value="code" />
          {{ word }}</label
        >
      </div>
      <div v-if="typed.result" class="fields">
        <RepaymentRows v-if="adjusts === 'repayments'" v-model="typed.repayments" class="wide">
          <el-button v-for="(row, i) in offered" :key="i" @click="typed.repayments.push({ ...row })"
            >计入{{ longDate(row.on) }}的 {{ yuan(row.amount) }} 元</el-button
          >
        </RepaymentRows>
        <template v-else-if="adjusts === 'rate'">
          <label>年利率（%，选填）<input v-model="typed.rate" inputmode="decimal" /></label>
          <label
            >罚息年利率（%，选填）<input v-model="typed.penalty_rate" inputmode="decimal"
          /></label>
          <p class="note wide">所填利率自欠息起算日起适用，此前已付的利息不重算。</p>
        </template>
        <label v-else-if="adjusts === 'costs'"
          >支持的费用（元，不支持填 0）<input v-model="typed.costs" inputmode="decimal"
        /></label>
        <p v-else-if="typed.result !== 'proved'" class="note wide">本项认定不改变重算的金额。</p>
        <label class="wide">理由<textarea v-model="typed.text" rows="2" maxlength="500" /></label>
      </div>
    </fieldset>
    <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
    <p v-if="typed.result && !isLocked" class="choices">
      <el-button v-if="isChanged" type="primary" native-type="submit" :loading="isSending"
        >保存认定</el-button
      >
      <Mark v-if="isChanged" tone="warn" plain>未保存</Mark>
      <span v-else class="soft">已保存</span>
      <el-button v-if="issue.finding" @click="clear">清除认定</el-button>
    </p>
  </form>
</template>

<style scoped src="./fields.css"></style>
<style scoped>
form {
  padding: 12px 18px;
  border-top: 1px solid var(--line);
}
</style>
