<script setup lang="ts">
import { computed, nextTick, reactive, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import type { components } from '../api/phone'
import { postJson, getDataOrThrow } from '../common/client'
import { formatDateWithYearIfFar, daysLeftText, formatYuan } from '../common/format'
import { useLoad } from '../common/use-load'
import { session } from '../common/session'
import { phone } from './client'
import MediationInstalments from './MediationInstalments.vue'
import PaymentSummary from './PaymentSummary.vue'
import RepaymentPlan from './RepaymentPlan.vue'
import LoadingOrError from './LoadingOrError.vue'
import PhoneDayField from './PhoneDayField.vue'

/**
 * On this page a borrower answers the bank's repayment offer, proposes a plan, or views the agreed
 * plan. The server calculates all amounts. Each answer must be confirmed, because it binds the
 * borrower.
 */
const id = String(useRoute().params.loan)
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(phone.GET('/phone/api/settlements/{id}', { params: { path: { id } } })),
)
const today = computed(() => session.value?.today ?? '')
const offer = computed(() => data.value?.terms.offer)
const agreed = computed(() => data.value?.terms.agreed)
/** A plan covers the whole debt, which is more than the arrears if the loan has not been called. */
const notDueWarning = computed(() => {
  const principal = data.value?.principal_not_due
  if (!principal) return ''
  return (
    `欠款里有本金 ${formatYuan(principal)} 元还没有到期，按合同现在不用还。` +
    '方案生效以后，这部分也要按方案的日期还。'
  )
})

const ENDED = {
  bank: '银行没有同意上一个方案',
  customer: '您没有接受上一个方案',
  time: '上一个方案过了答复期限，已经失效',
}
const QUESTIONS = {
  agree: ['确认同意这个方案吗？', '确认同意'],
  propose: ['把这个方案发给银行吗？', '发给银行'],
  refuse: ['确认不要这个方案吗？', '确认不要'],
}
type OfferScreen = '' | 'write' | keyof typeof QUESTIONS
const step = ref<OfferScreen>('')
const typed = reactive({ parts: '', from: '', first: '', total: '' })
const drafted = ref<components['schemas']['SettlementPlan']>()
const why = ref('')
const isBusy = ref(false)
watch(typed, () => (why.value = ''))

const showScreen = async (to: OfferScreen) => {
  step.value = to
  why.value = ''
  await nextTick()
  document.querySelector<HTMLElement>('.offer h2')?.focus()
  scrollTo(0, 0)
}
const sendOfferAction = async (actionName: string) => {
  isBusy.value = true
  why.value = ''
  try {
    // A proposal carries the total that the preview showed, even if another day's interest has
    // accrued since then.
    const plan = { preview: typed, propose: { ...typed, total: drafted.value?.sum } }[actionName]
    const body = { ...plan, act: actionName, number: data.value!.terms.number }
    const answer = await postJson(`/phone/api/settlements/${id}/events`, body)
    if (actionName === 'preview') drafted.value = (answer as { plan: typeof drafted.value }).plan
    else await reload()
    await showScreen(actionName === 'preview' ? 'propose' : '')
  } catch (refused) {
    why.value = (refused as Error).message
  }
  isBusy.value = false
}
const returnToOverview = () => Promise.all([showScreen(''), reload()])
</script>

<template>
  <LoadingOrError v-if="!data || error" :error="error" @again="reload" />
  <form
    v-else-if="step === 'write'"
    class="card offer"
    @submit.prevent="sendOfferAction('preview')"
  >
    <h2 tabindex="-1">您想怎么还？</h2>
    <p v-if="data.owed">算到今天，欠款是 {{ formatYuan(data.owed) }} 元。</p>
    <p v-if="notDueWarning" class="partial">{{ notDueWarning }}</p>
    <p v-if="data.claims" class="partial">{{ data.claims }}</p>
    <label>期数（分几个月还）<input v-model="typed.parts" inputmode="numeric" required /></label>
    <PhoneDayField v-model="typed.from" label="首期还款日" :earliest="today" required />
    <label
      >首期还款额（元，不填就是每期一样多）<input v-model="typed.first" inputmode="decimal"
    /></label>
    <label
      >还款总额（元，不填就是全部欠款）<input v-model="typed.total" inputmode="decimal"
    /></label>
    <p v-if="why" class="why" role="alert">{{ why }}</p>
    <button type="submit" class="button" :disabled="isBusy">算一算每月还多少</button>
    <button type="button" class="button quiet" @click="returnToOverview">取消</button>
  </form>

  <section v-else-if="step" class="card offer">
    <h2 tabindex="-1">{{ QUESTIONS[step][0] }}</h2>
    <RepaymentPlan :plan="step === 'propose' ? drafted! : offer!.plan" />
    <p v-if="notDueWarning && step !== 'refuse'" class="partial">{{ notDueWarning }}</p>
    <p v-if="data.claims && step !== 'refuse'" class="partial">{{ data.claims }}</p>
    <p v-if="step !== 'refuse'">
      双方都同意以后，方案就生效（和解），表示您认可并答应还这笔钱，银行可以起诉的期限（诉讼时效）重新计算。有一期没有还足，银行就可以按原来的欠款起诉或者继续诉讼。
    </p>
    <p v-if="why" class="why" role="alert">{{ why }}</p>
    <button type="button" class="button" :disabled="isBusy" @click="sendOfferAction(step)">
      {{ QUESTIONS[step][1] }}
    </button>
    <button
      type="button"
      class="button quiet"
      @click="step === 'propose' ? showScreen('write') : returnToOverview()"
    >
      {{ step === 'propose' ? '修改方案' : '再想一想' }}
    </button>
  </section>

  <template v-else>
    <section v-if="offer" class="card offer">
      <h2 tabindex="-1">
        {{ offer.has_customer_agreed ? '正在等银行答复' : '银行提出了还款方案' }}
      </h2>
      <RepaymentPlan :plan="offer.plan" />
      <p v-if="notDueWarning">{{ notDueWarning }}</p>
      <p>按时还清，以后的利息不再加。诉讼费另外商量。</p>
      <p class="partial">
        {{ offer.has_customer_agreed ? '银行答复的最后一天是' : '您答复的最后一天是' }}
        <b class="num">{{ formatDateWithYearIfFar(today, offer.answer_by) }}</b>（{{
          daysLeftText(today, offer.answer_by)
        }}）。过了这天，方案失效。
      </p>
      <template v-if="!offer.has_customer_agreed">
        <p v-if="!offer.has_bank_agreed" class="small">这个方案还要经过银行审批才生效。</p>
        <button type="button" class="button" @click="showScreen('agree')">同意方案</button>
      </template>
      <button type="button" class="button quiet" @click="showScreen('refuse')">
        {{ offer.has_customer_agreed ? '撤回方案' : '不同意' }}
      </button>
    </section>

    <section v-if="data.pay || data.pay_ground !== 'contract'" class="card">
      <PaymentSummary :of="data" />
    </section>
    <MediationInstalments :of="data" />

    <section v-if="agreed" class="card offer">
      <h2 tabindex="-1">
        {{ data.terms.state === 'broken' ? '已经终止的方案' : '说好的还款方案' }}
      </h2>
      <p v-if="data.terms.state === 'broken'">
        银行可以起诉或者继续诉讼。如果您已经还了，请带上回单联系贷款的支行。
      </p>
      <p v-else-if="data.pay_ground === 'plan'">
        按时还，银行不会为这笔贷款提起新的诉讼。还款日是休息日的，顺延到下一个工作日。还款到账以后，这里一般第二天显示。
      </p>
      <RepaymentPlan :plan="agreed.plan" :is-open="!offer" />
    </section>

    <section class="card offer">
      <template v-if="data.terms.state === 'mediated' && data.pay">
        <h2 tabindex="-1">请按法院的调解书还款</h2>
      </template>
      <template v-else-if="data.ended">
        <h2 tabindex="-1">{{ ENDED[data.ended.by] }}</h2>
        <p v-if="data.ended.reason">理由：{{ data.ended.reason }}</p>
      </template>
      <h2 v-else-if="!offer && !agreed" tabindex="-1">一次还不清，可以和银行商量分期</h2>
      <p v-if="data.obstacle">{{ data.obstacle }}。</p>
      <button
        v-else
        type="button"
        class="button"
        :class="{ quiet: offer || agreed }"
        @click="showScreen('write')"
      >
        {{ offer || agreed ? '提出另一个方案' : '提出还款方案' }}
      </button>
      <p class="small">没有谈成的方案，不会作为对您不利的证据。</p>
      <p class="small">
        如果您收到了起诉状：法院出调解书或者准许撤诉以前，您仍然需要按时答复法院、到庭。
      </p>
    </section>
  </template>
</template>

<style scoped>
.offer {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 12px;
  padding: 16px;
  word-break: break-word;
}
.offer h2 {
  padding: 0;
  outline: none;
  font-size: var(--title);
  line-height: 1.4;
}
label {
  display: grid;
  gap: 6px;
  color: var(--ink-2);
  font-size: var(--note);
}
input {
  width: 100%;
  min-width: 0;
  height: var(--target);
  padding: 0 12px;
  border: 1px solid var(--line-strong);
  border-radius: 6px;
  color: var(--ink);
  font: 400 var(--body) var(--sans);
}
.why {
  padding: 10px 12px;
  border-radius: 6px;
  background: var(--bad-soft);
  color: var(--bad);
}
</style>
