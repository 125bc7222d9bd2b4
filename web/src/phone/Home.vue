<script setup lang="ts">
import { computed } from 'vue'
import { formatDateWithYearIfFar, formatYuan } from '../common/format'
import { useLoad } from '../common/use-load'
import StatusBadge, { type Tone } from '../common/StatusBadge.vue'
import { session } from '../common/session'
import { phone } from './client'
import { getHomeData } from './home-prefetch'
import StaleCourtStatusNote from './StaleCourtStatusNote.vue'
import { buildPaymentSummary } from './payment-text'
import PaymentSummary from './PaymentSummary.vue'
import SuitStageSummary from './SuitStageSummary.vue'
import LoadingOrError from './LoadingOrError.vue'
import {
  isUnderRepaymentPlan,
  isPaymentShownFirst,
  shouldShowPrincipal,
  type CustomerLoanSummary,
} from './display-text'

const { data: home, error, reload } = useLoad(getHomeData)
const today = computed(() => session.value?.today ?? '')

/** True if a suit may have been served on this user without the bank knowing of it yet. */
const mayHaveUnknownSuit = computed(
  () => !home.value?.court_news.is_current || home.value.unread > 0 || home.value.is_behind,
)
const isOverdue = (loan: CustomerLoanSummary): boolean =>
  loan.overdue_days > 0 && !isUnderRepaymentPlan(loan) && loan.pay_ground !== 'settled'
/**
 * True if the user has no overdue loan and no suit. The card about lawsuits is then hidden, so as
 * not to alarm the user.
 */
const hasNothingOverdue = computed(() => {
  const h = home.value
  if (!h || h.suits.length || h.unread || h.is_behind) return false
  if (h.ledger_loans || h.imported_cases) return false
  return h.loans.length > 0 && h.loans.every((loan) => loan.reaches_today && !isOverdue(loan))
})
/**
 * The loans for which the page shows a payment summary, earliest due date first. A loan is left out
 * if a court found the user not liable, because the card about the suit already says so.
 */
const loansWithPaymentSummary = computed(() =>
  (home.value?.loans ?? [])
    .filter((loan) => loan.court_fee || buildPaymentSummary(loan.pay, loan.pay_ground, today.value))
    .filter((loan) => loan.court_fee || !loan.suit || loan.pay_ground !== 'freed')
    .sort((a, b) => (a.pay?.by ?? 'z').localeCompare(b.pay?.by ?? 'z')),
)
const cards = computed(() => {
  if (hasNothingOverdue.value) return ['pay']
  const leads = !home.value?.suits.length || loansWithPaymentSummary.value.some(isPaymentShownFirst)
  return leads ? ['pay', 'suits'] : ['suits', 'pay']
})

const loanStatusBadge = (
  loan: CustomerLoanSummary,
): { tone: Tone; word: string; clock?: boolean } => {
  if (loan.has_service_ended && loan.pay) return { tone: 'wait', word: '还款情况请咨询支行' }
  if (loan.pay_ground === 'plan') return { tone: 'wait', word: '按方案还款中' }
  if (loan.pay_ground === 'plan_kept') return { tone: 'wait', word: '方案已经还完' }
  if (loan.pay_ground === 'plan_broken') return { tone: 'bad', word: '方案已经终止' }
  if (loan.judged || /^(judgment|mediation|enforced|freed|collateral_first)/.test(loan.pay_ground))
    return { tone: 'wait', word: '法院已有结果' }
  if (loan.pay_ground === 'settled') return { tone: 'wait', word: '没有要还的' }
  if (loan.overdue_days > 0)
    return {
      tone: 'bad',
      word: loan.lacks_default_day ? '已经逾期' : `逾期 ${loan.overdue_days} 天`,
    }
  if (!loan.reaches_today) return { tone: 'wait', word: '记录还不全，请咨询支行' }
  if (!loan.is_drawn) return { tone: 'wait', word: '还没有用款' }
  if (loan.left === '0.00') return { tone: 'ok', word: '本金已经还清' }
  if (!loan.next_due) return { tone: 'wait', word: '没有要还的' }
  return {
    tone: 'wait',
    word: `${formatDateWithYearIfFar(today.value, loan.next_due)}还款`,
    clock: true,
  }
}
const describeUserRoleInLoan = (loan: CustomerLoanSummary): string => {
  if (loan.role === 'owner') return `您的${loan.debtor}`
  if (loan.role === 'borrower') return ''
  return `您为${loan.debtor ?? '别人'}担保`
}
/** Formats an ISO date as year and month: 2026-06-08 becomes 2026年6月. */
const formatYearMonth = (iso: string): string => `${iso.slice(0, 4)}年${+iso.slice(5, 7)}月`

const paymentCardLabel = (loan: CustomerLoanSummary): string =>
  [
    home.value!.loans.length > 1 && `${formatYearMonth(loan.borrowed_on)}的贷款`,
    describeUserRoleInLoan(loan),
  ]
    .filter(Boolean)
    .join('，')

const settlements = computed(() =>
  (home.value?.loans ?? []).flatMap(({ settlement, borrowed_on }) => {
    if (!settlement) return []
    const known = settlement.state === 'none' ? '和银行商量分期' : '查看还款方案'
    const says = settlement.is_my_turn ? '银行提出了还款方案，请您答复' : known
    return [{ id: settlement.id, says, of: `${formatYearMonth(borrowed_on)}的贷款` }]
  }),
)

const signOut = async () => {
  await phone.POST('/phone/api/session/end').catch(() => undefined)
  location.replace('/phone')
}
</script>

<template>
  <LoadingOrError v-if="!home" :error="error" @again="reload" />
  <template v-else>
    <section v-if="home.has_service_ended" class="card first">
      <h2 class="answer">本服务已终止</h2>
      <p>贷款照常还。以后的还款不会显示在这里，要还多少，请问贷款的支行。</p>
    </section>
    <template v-for="card in cards" :key="card">
      <section v-if="card === 'suits'" id="first" class="card first">
        <p class="asks">有人起诉我吗？</p>
        <template v-if="home.suits.length || home.imported_cases">
          <div v-for="s in home.suits" :key="s.reference" class="suit">
            <SuitStageSummary :facts="s" />
            <RouterLink class="button" :to="`/suits/${s.reference}`"
              >查看起诉内容和应对办法</RouterLink
            >
          </div>
          <div v-for="(one, i) in home.imported_cases" :key="i" class="suit">
            <h2 class="answer">银行起诉过您</h2>
            <p>{{ one.court }} {{ one.case_number }}</p>
            <p>
              这里没有这个案件的文书和进展。请问贷款的支行，或者拨
              <a href="tel:12368">12368</a>，说出案号查询。
            </p>
          </div>
          <p v-if="mayHaveUnknownSuit && home.suits.length" class="partial" role="status">
            <b>现在查不到新消息。</b><StaleCourtStatusNote :news="home.court_news" />
          </p>
        </template>
        <template v-else-if="mayHaveUnknownSuit">
          <h2 class="answer">现在查不到新消息</h2>
          <p><StaleCourtStatusNote :news="home.court_news" /></p>
        </template>
        <template v-else>
          <h2 class="answer">还没有收到法院送达</h2>
          <p>
            法院把起诉状送给您以后，这里会显示。如有疑问，请拨 <a href="tel:12368">12368</a> 咨询。
          </p>
          <a v-if="!loansWithPaymentSummary.length" class="button quiet" href="tel:12368"
            >拨 12368</a
          >
        </template>
      </section>
      <section
        v-else-if="loansWithPaymentSummary.length"
        :id="hasNothingOverdue ? 'first' : 'pay'"
        class="card"
      >
        <PaymentSummary
          v-for="loan in loansWithPaymentSummary"
          :key="loan.id"
          :of="loan"
          :label="paymentCardLabel(loan)"
        >
          <RouterLink
            v-if="loan.pay"
            class="button"
            :class="{ quiet: loan.suit }"
            :to="`/loans/${loan.id}`"
            >查看贷款详情</RouterLink
          >
        </PaymentSummary>
      </section>
      <section v-else-if="hasNothingOverdue" id="first" class="card first">
        <h2 class="answer">现在没有要还的</h2>
        <p>按银行到今天的记录，没有逾期。</p>
      </section>
    </template>

    <section v-if="home.has_warning" class="card">
      <RouterLink class="link" to="/exit"
        ><span><b>请看银行的安全提示</b><i class="small">和您的个人信息有关</i></span></RouterLink
      >
    </section>
    <section v-if="home.has_exit_notice" class="card">
      <RouterLink class="link" to="/exit"
        ><span
          ><b>请看服务终止的通知</b><i class="small">贷款照常还，证据可以下载</i></span
        ></RouterLink
      >
    </section>

    <section class="card">
      <h2>我的贷款</h2>
      <p v-if="home.unread" class="partial" role="status">
        有 {{ home.unread }} 笔贷款暂时无法显示，请稍后再看，或者咨询贷款的支行。
      </p>
      <p v-else-if="home.is_behind" class="partial" role="status">
        银行正在整理资料，有的贷款还没有列出来。请稍后再看。
      </p>
      <p v-else-if="!home.loans.length && !home.ledger_loans" class="none">
        没有查到和您有关的贷款。刚签的合同，几分钟后会显示在这里。
      </p>
      <ul>
        <li v-for="loan in home.loans" :key="loan.id" class="loan">
          <RouterLink class="link" :to="`/loans/${loan.id}`"
            ><span class="both">
              <span>
                <b>{{ formatYearMonth(loan.borrowed_on) }}{{ loan.is_drawn ? '借款' : '签约' }}</b>
                <i v-if="describeUserRoleInLoan(loan)" class="small">{{
                  describeUserRoleInLoan(loan)
                }}</i>
                <StatusBadge
                  :tone="loanStatusBadge(loan).tone"
                  :clock="loanStatusBadge(loan).clock"
                  plain
                  >{{ loanStatusBadge(loan).word }}</StatusBadge
                >
              </span>
              <span v-if="shouldShowPrincipal(loan)" class="sum"
                ><b class="num">{{ formatYuan(loan.left) }}</b
                ><i class="small">还欠本金（元）</i></span
              >
            </span></RouterLink
          >
        </li>
        <li v-for="loan in home.ledger_loans" :key="loan.contract_no" class="loan">
          <p class="ledger">
            <b>合同 {{ loan.contract_no }}</b>
            <i v-if="loan.role === 'guarantor'" class="small">您是保证人</i>
            <i>这里没有这笔贷款的金额和记录，请问{{ loan.branch ?? '贷款的支行' }}。</i>
            <a v-if="loan.call" :href="`tel:${loan.call}`">拨 {{ loan.call }}</a>
          </p>
        </li>
      </ul>
      <RouterLink
        v-for="one in settlements"
        :key="one.id"
        class="link line no-print"
        :to="`/settlements/${one.id}`"
      >
        <span
          >{{ one.says }}<i v-if="home.loans.length > 1" class="small">{{ one.of }}</i></span
        >
      </RouterLink>
      <a v-if="session?.hotline" class="link line" :href="`tel:${session.hotline}`"
        ><span>拨银行客服 {{ session.hotline }}</span></a
      >
    </section>

    <section id="more" class="card no-print">
      <RouterLink
        v-for="loan in home.loans"
        :key="loan.id"
        class="link"
        :to="`/loans/${loan.id}/keep`"
      >
        <span
          >留存我的证据<i v-if="home.loans.length > 1" class="small"
            >{{ formatYearMonth(loan.borrowed_on) }}的贷款</i
          ></span
        >
      </RouterLink>
      <RouterLink class="link" to="/consents"><span>我的授权</span></RouterLink>
      <RouterLink class="link" to="/data"><span>我的信息</span></RouterLink>
      <RouterLink class="link" to="/grievances"><span>投诉</span></RouterLink>
      <RouterLink class="link" to="/compensations"><span>申请补偿</span></RouterLink>
      <RouterLink class="link" to="/exit"><span>服务通知</span></RouterLink>
      <a v-if="hasNothingOverdue" class="link" href="tel:12368"
        ><span
          >诉讼<i class="small"
            >{{ mayHaveUnknownSuit ? '现在查不到新消息' : '没有收到法院送达' }}。如有疑问，请拨
            12368 咨询</i
          ></span
        ></a
      >
    </section>

    <p class="safe">
      <b>小心诈骗</b>法院和银行不会发链接让您转账。不放心就挂断，自己拨
      <a href="tel:12368">12368</a>，说出案号核对。
    </p>
    <button type="button" class="button quiet out" @click="signOut">退出登录</button>
  </template>
</template>

<style scoped>
.first {
  padding: 12px 16px 16px;
}
.first > .answer,
.suit > h2.answer {
  padding: 0;
  font-size: var(--title);
}
.asks {
  color: var(--ink-2);
}
.pay + .pay {
  border-top: 1px solid var(--line);
}
.suit + .suit {
  margin-top: 16px;
  padding-top: 14px;
  border-top: 1px solid var(--line);
}
.none,
.partial {
  margin: 4px 16px 14px;
}
.ledger {
  margin: 0;
  padding: 12px 16px;
}
.pay .button,
.first .button,
.first .partial {
  margin: 14px 0 0;
}
.both {
  display: flex;
  flex-wrap: wrap;
  justify-content: space-between;
  gap: 0 12px;
}
.loan + .loan {
  border-top: 1px solid var(--line);
}
.both > span {
  display: grid;
  align-content: start;
  justify-items: start;
}
/* Puts the label before the amount, so that nobody mistakes the outstanding principal for the
 * next instalment. */
.sum i {
  order: -1;
}
.link i,
.loan i {
  display: block;
  font-style: normal;
}
.out {
  margin-top: 16px;
  border-color: transparent;
}
</style>
