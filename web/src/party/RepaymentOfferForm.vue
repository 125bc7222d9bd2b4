<script setup lang="ts">
import { useRouter } from 'vue-router'
import { longDate, formatYuan } from '../common/format'
import ActionButton from './ActionButton.vue'
import ChoiceGroup from './ChoiceGroup.vue'
import { useDraftFields } from './form-draft'
import LongTextField from './LongTextField.vue'
import SubmittedDocumentList from './SubmittedDocumentList.vue'
import SettlementPrompt from './SettlementPrompt.vue'
import { submittedDocumentsOfKind, served, submitDocument, suit, who } from './suit'

const router = useRouter()
const { total } = served.value.claim
/** The monthly amount, rounded down to the fen so that the offer never exceeds the claim. */
const monthlyInstalment = (months: number) => {
  const fen = String(Math.floor(Number(total.replace('.', '')) / months)).padStart(3, '0')
  return `${fen.slice(0, -2)}.${fen.slice(-2)}`
}
const plans = [
  ...[6, 12, 24].map((n) => ({
    key: String(n),
    says: `${n} 个月`,
    note: `每月 ${formatYuan(monthlyInstalment(n))} 元`,
  })),
  { key: 'own', says: '自己写' },
]
const { typed, clear } = useDraftFields('offer', () => ({
  plan: '',
  months: '',
  monthly: '',
  text: '',
}))

const parseOfferedTerms = () => {
  const { plan, months, monthly, text } = typed.value
  if (plan && plan !== 'own')
    return { months: Number(plan), monthly: monthlyInstalment(Number(plan)) }
  if (!plan || (!months && !monthly)) {
    if (!text.trim()) throw new Error('请选一个方案，或者写下您的想法。')
    return {}
  }
  const digits = months.normalize('NFKC')
  if (!/^\d+$/.test(digits)) throw new Error('“分几个月”请填数字，例如 18。')
  return { months: Number(digits), monthly }
}
const submitRepaymentOffer = async () => {
  const path = await submitDocument({
    act: 'propose',
    ...parseOfferedTerms(),
    text: typed.value.text,
  })
  clear()
  await router.push(path)
}
</script>

<template>
  <SettlementPrompt />
  <section class="card">
    <h2 class="title">{{ who }}每月能还多少？</h2>
    <div class="body">
      <p>
        银行起诉的金额是
        <b class="num">{{ formatYuan(total) }} 元</b>。以后的利息还算不算，也在调解里谈。
      </p>
      <ChoiceGroup v-model="typed.plan" label="还款方案" :choices="plans" />
      <div v-if="typed.plan === 'own'" class="pair">
        <label class="field"
          ><span>分几个月</span><input v-model.trim="typed.months" inputmode="numeric"
        /></label>
        <label class="field"
          ><span>每月多少元</span><input v-model.trim="typed.monthly" inputmode="decimal"
        /></label>
      </div>
      <LongTextField v-model="typed.text" label="您的想法（可以不写）" />
      <ActionButton :does="submitRepaymentOffer">请法院调解</ActionButton>
    </div>
  </section>
  <SubmittedDocumentList title="已经提出的" :papers="submittedDocumentsOfKind('offer')" />
  <section class="card">
    <h2>谈成，谈不成</h2>
    <div class="body">
      <p><b>谈成</b>&emsp;法院出调解书，和判决一样算数。受理费减半。</p>
      <p><b>谈不成</b>&emsp;案子照常审理。为调解作的让步，不能作为对{{ who }}不利的根据。</p>
      <p v-if="suit.state === 'served'" class="small">
        答复法院的日子不变：最晚 {{ longDate(served.answer_by) }}。
      </p>
    </div>
  </section>
</template>
