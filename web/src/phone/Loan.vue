<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { taken } from '../common/client'
import { dayOf, longDate, yuan } from '../common/format'
import { Kept } from '../common/Kept'
import { useLoad } from '../common/load'
import { session } from '../common/session'
import { phone } from './client'
import Instalments from './Instalments.vue'
import State from './State.vue'
import { BANK_PHONE, fenOf, PART_NAMES, yuanOfFen } from './words'

const id = String(useRoute().params.loan)
const {
  data: loan,
  error,
  reload,
} = useLoad(async () => {
  const [details, home] = await Promise.all([
    taken(phone.GET('/phone/api/loans/{id}', { params: { path: { id } } })),
    taken(phone.GET('/phone/api/home')),
  ])
  const brief = home.loans.find((one) => one.id === id)
  if (!brief) throw new Error('没有找到这笔贷款。请回到首页再看一次。')
  const standing = home.suits.find((one) => one.reference === brief.suit)?.standing
  return { ...brief, ...details, standing }
})
const today = computed(() => session.value?.today ?? '')
const byDay = <T extends { on: string }>(rows: T[] = []) =>
  [...rows].sort((a, b) => a.on.localeCompare(b.on))
const hasAgreedPlan = computed(() =>
  /^(agreed|changing|kept)$/.test(loan.value?.settlement?.state ?? ''),
)
const isReplaced = computed(() => !!loan.value?.judged || hasAgreedPlan.value)
const coming = computed(() =>
  isReplaced.value
    ? []
    : byDay(loan.value?.plan).filter(
        (row) => row.on >= today.value && !(owed.value && row.on === today.value),
      ),
)
const past = computed(() =>
  byDay(loan.value?.plan)
    .filter((row) => row.on < today.value)
    .reverse(),
)
const payments = computed(() => byDay(loan.value?.payments).reverse())
const owed = computed(() => (isReplaced.value ? undefined : loan.value?.owed))
const owedParts = computed(() =>
  PART_NAMES.flatMap(([key, name]) => {
    const sum = key === 'costs' ? undefined : owed.value?.today[key]
    return sum && sum !== '0.00' ? [{ name: key === 'principal' ? '到期的本金' : name, sum }] : []
  }),
)

const headline = computed((): [answer: string, says: string] => {
  const l = loan.value!
  if (hasAgreedPlan.value) return ['以说好的还款方案为准', '日期和金额都在方案里。']
  if (l.judged) return ['法院已有结果', '要不要还、还多少，请看诉讼详情。']
  if (owed.value)
    return [
      `今天要还 ${yuan(owed.value.today.total)} 元`,
      `${l.overdue_days ? `已经逾期 ${l.overdue_days} 天` : '今天是还款日'}。明天是 ${yuan(owed.value.tomorrow)} 元。`,
    ]
  const unsure = '今天要还多少，这里暂时算不准，请打电话问银行。'
  if (l.overdue_days) return [`已经逾期 ${l.overdue_days} 天`, unsure]
  if (!l.reaches_today) return ['记录还不全', unsure]
  if (!l.is_drawn) return ['还没有用款', '现在没有要还的。']
  const next = coming.value[0]?.on
  if (!next)
    return [l.left === '0.00' ? '本金已经还清' : '现在没有逾期', '这是按银行到今天的记录。']
  const fen = coming.value.reduce((n, row) => n + (row.on === next ? fenOf(row.sums.total) : 0), 0)
  return [
    `下一次：${dayOf(today.value, next)}还 ${yuanOfFen(fen)} 元`,
    '这是还款计划上的金额。按银行到今天的记录，没有逾期。',
  ]
})
</script>

<template>
  <State v-if="!loan" :error="error" @again="reload" />
  <template v-else>
    <section id="first" class="card">
      <h2 class="answer">
        <Kept>{{ headline[0] }}</Kept>
      </h2>
      <div class="body">
        <p>
          <Kept>{{ headline[1] }}</Kept>
        </p>
        <p v-if="loan.role === 'guarantor' || loan.role === 'pledger'" class="partial">
          这是{{ loan.debtor ?? '别人' }}的贷款，您是担保人。这里是整笔贷款的金额，不一定都由您还。
        </p>
        <p v-if="owed && loan.is_called">银行已经通知提前还清（提前到期）。</p>
      </div>
      <ul v-if="owed" id="owed" class="parts">
        <li v-for="part in owedParts" :key="part.name">
          <span>{{ part.name }}</span><b class="num">{{ yuan(part.sum) }} 元</b>
        </li>
        <li>
          <p class="small">
            这是银行按合同算的、已经到期的本金和利息，不含其他费用。
            <template v-if="loan.standing?.owed && loan.standing.owed.today !== owed.today.total">
              按银行起诉要求的算，今天是 {{ yuan(loan.standing.owed.today) }} 元。
            </template>
          </p>
        </li>
      </ul>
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

    <section v-if="loan.left !== '0.00' || loan.overdue_days" class="card">
      <h2>到哪里还</h2>
      <div class="body">
        <p v-if="loan.contract.account_tail">
          把钱存进尾号 <b>{{ loan.contract.account_tail }}</b> 的还款账户。
        </p>
        <p>
          可以带身份证到{{ loan.contract.branch ?? '贷款的支行' }}，说“还贷款”。不要转账给个人。
        </p>
        <p v-if="!loan.overdue_days" class="small">想提前还，请先问银行当天的利息。</p>
        <a class="button quiet" :href="`tel:${BANK_PHONE}`">拨客服 {{ BANK_PHONE }}</a>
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
          <span>一共借了</span><span class="num">{{ yuan(loan.drawn) }} 元</span>
        </li>
        <li v-if="!loan.judged">
          <span>还欠本金</span><span class="num">{{ yuan(loan.left) }} 元</span>
        </li>
        <li v-if="loan.contract.rate">
          <span>合同年利率</span><span>{{ loan.contract.rate }}%</span>
        </li>
        <li v-if="!payments.length"><span>银行还没有还款的记录。</span></li>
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
