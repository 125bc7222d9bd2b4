<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { getDataOrThrow } from '../common/client'
import { longDate, formatYuan } from '../common/format'
import { useLoad } from '../common/use-load'
import { session } from '../common/session'
import { phone } from './client'
import Instalments from './Instalments.vue'
import MediationInstalments from './MediationInstalments.vue'
import { buildPaymentSummary } from './payment-text'
import PaymentSummary from './PaymentSummary.vue'
import LoadingOrError from './LoadingOrError.vue'
import { describeUnlistedRepayments, partNames, shouldShowPrincipal } from './display-text'

const id = String(useRoute().params.loan)
const {
  data: loan,
  error,
  reload,
} = useLoad(async () => {
  const [details, home] = await Promise.all([
    getDataOrThrow(phone.GET('/phone/api/loans/{id}', { params: { path: { id } } })),
    getDataOrThrow(phone.GET('/phone/api/home')),
  ])
  const brief = home.loans.find((one) => one.id === id)
  if (!brief) throw new Error('没有找到这笔贷款。请回到首页再看一次。')
  const standing = home.suits.find((one) => one.reference === brief.suit)?.standing
  return { ...brief, ...details, standing }
})
const today = computed(() => session.value?.today ?? '')
const sortByDate = <T extends { on: string }>(rows: T[] = []) =>
  [...rows].sort((a, b) => a.on.localeCompare(b.on))
const coming = computed(() =>
  sortByDate(loan.value?.plan).filter(
    (row) => row.on >= today.value && !(loan.value?.owed && row.on === today.value),
  ),
)
const past = computed(() =>
  sortByDate(loan.value?.plan)
    .filter((row) => row.on < today.value)
    .reverse(),
)
const isGuarantor = computed(() => /^(guarantor|pledger)$/.test(loan.value?.role ?? ''))
const payments = computed(() => sortByDate(loan.value?.payments).reverse())
const repaymentNote = computed(() => loan.value && describeUnlistedRepayments(loan.value))
const owed = computed(() => (loan.value?.pay?.amount ? loan.value.owed : undefined))
const owedParts = computed(() =>
  partNames(loan.value?.books).flatMap(([key, name]) => {
    const sum = key === 'costs' ? undefined : owed.value?.today[key]
    return sum && sum !== '0.00' ? [{ name: key === 'principal' ? '到期的本金' : name, sum }] : []
  }),
)

/** The status text for a loan on which this user has nothing to pay. Otherwise undefined. */
const nothingDueText = computed((): string | undefined => {
  const l = loan.value!
  if (buildPaymentSummary(l.pay, l.pay_ground, today.value)) return undefined
  if (!l.reaches_today) return '记录还不全'
  if (!l.is_drawn) return '还没有用款'
  return l.left === '0.00' ? '本金已经还清' : '现在没有逾期'
})
</script>

<template>
  <LoadingOrError v-if="!loan" :error="error" @again="reload" />
  <template v-else>
    <section id="first" class="card">
      <template v-if="nothingDueText">
        <h2 class="answer">{{ nothingDueText }}</h2>
        <p class="body">
          {{ loan.reaches_today ? '这是按银行到今天的记录。' : '请打电话问银行。' }}
        </p>
      </template>
      <PaymentSummary v-else :of="loan" />
      <div v-if="isGuarantor || (owed && loan.is_called)" class="body">
        <p v-if="isGuarantor" class="partial">
          这是{{ loan.debtor ?? '别人' }}的贷款，您是担保人。下面是整笔贷款的金额，不一定都由您还。
        </p>
        <p v-if="owed && loan.is_called">银行已经通知提前还清（提前到期）。</p>
      </div>
      <ul v-if="owed" id="owed" class="parts">
        <li v-for="part in owedParts" :key="part.name">
          <span>{{ part.name }}</span><b class="num">{{ formatYuan(part.sum) }} 元</b>
        </li>
        <li>
          <p class="small">
            {{
              loan.overdue_days && !loan.lacks_default_day
                ? `已经逾期 ${loan.overdue_days} 天。`
                : ''
            }}这些是已经到期的本金和利息，一共 {{ formatYuan(owed.today.total) }} 元，明天是
            {{ formatYuan(owed.tomorrow) }} 元。{{
              loan.pay?.kind === 'whole' &&
              !loan.pay.is_limited &&
              loan.pay.amount !== owed.today.total
                ? '上面的金额还包括没有到期的部分或者费用。'
                : ''
            }}
          </p>
        </li>
      </ul>
      <p v-if="loan.books" class="body small">
        金额从银行 {{ longDate(loan.books.on) }}的账面余额算起。
      </p>
      <RouterLink v-if="loan.suit" class="link line" :to="`/suits/${loan.suit}`">
        <span
          >查看诉讼详情<i v-if="loan.standing?.may_answer" class="small"
            >法院准许撤诉以前，还了钱也要按时答复法院</i
          ></span
        >
      </RouterLink>
      <RouterLink v-if="loan.settlement" class="link line" :to="`/settlements/${id}`">
        <span>{{ loan.settlement.state === 'none' ? '和银行商量分期' : '查看还款方案' }}</span>
      </RouterLink>
    </section>

    <MediationInstalments :of="loan" />

    <section v-if="loan.pay" class="card">
      <h2>到支行还</h2>
      <div class="body">
        <p>
          可以带身份证到{{ loan.contract.branch ?? '贷款的支行' }}，说“还贷款”。不要转账给个人。
        </p>
        <p v-if="!loan.overdue_days" class="small">想提前还，请先问银行当天的利息。</p>
        <a v-if="session?.hotline" class="button quiet" :href="`tel:${session.hotline}`"
          >拨客服 {{ session.hotline }}</a
        >
      </div>
    </section>

    <Instalments :title="`按计划还要还 ${coming.length} 笔`" :rows="coming" />
    <Instalments title="已经还的钱" :rows="payments" />

    <section class="card">
      <h2>合同和记录</h2>
      <ul class="parts">
        <li>
          <span>合同编号</span><span>{{ loan.contract.number }}</span>
        </li>
        <li>
          <span>{{ loan.is_drawn ? '借款日期' : '签约日期' }}</span><span>{{
            longDate(loan.borrowed_on)
          }}</span>
        </li>
        <li>
          <span>一共借了</span><span class="num">{{ formatYuan(loan.drawn) }} 元</span>
        </li>
        <li v-if="shouldShowPrincipal(loan)">
          <span>还欠本金</span><span class="num">{{ formatYuan(loan.left) }} 元</span>
        </li>
        <li v-if="loan.contract.rate">
          <span>合同年利率</span><span>{{ loan.contract.rate }}%</span>
        </li>
        <li v-if="repaymentNote">
          <span>{{ repaymentNote }}</span>
        </li>
      </ul>
      <RouterLink class="link line" :to="`/loans/${id}/records/${loan.contract.record}`">
        <span>借款合同<i class="small">打开合同，保存证书</i></span>
      </RouterLink>
      <RouterLink class="link" :to="`/loans/${id}/records`">
        <span>全部记录<i class="small">在手机上核对有没有改过</i></span>
      </RouterLink>
      <RouterLink class="link" :to="`/loans/${id}/keep`">
        <span>留存我的证据<i class="small">还了钱这里没有显示？把回单留一份</i></span>
      </RouterLink>
    </section>

    <Instalments title="以前各期的还款计划" :rows="past" :shown="0" />
  </template>
</template>

<style scoped src="./loan.css" />
