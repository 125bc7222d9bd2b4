<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { useRoute } from 'vue-router'
import { getDataOrThrow } from '../common/client'
import { longDate, monthDay, formatYuan } from '../common/format'
import { NoBreak } from '../common/NoBreak'
import { useLoad } from '../common/use-load'
import { session } from '../common/session'
import AmendedClaim from './AmendedClaim.vue'
import { getEvidenceCheckResult } from './evidence-check-results'
import { describeCollateral, describeDeclaration } from './claim-text'
import { phone } from './client'
import EvidenceBadge from './EvidenceBadge.vue'
import OpenFileButton from './OpenFileButton.vue'
import MediationInstalments from './MediationInstalments.vue'
import StaleCourtStatusNote from './StaleCourtStatusNote.vue'
import AmountOwed from './AmountOwed.vue'
import PaymentSummary from './PaymentSummary.vue'
import { isUndecided, optionsAfterJudgment } from './suit-stage-text'
import SuitStageSummary from './SuitStageSummary.vue'
import LoadingOrError from './LoadingOrError.vue'
import { isNotLiable, describeAssetPreservation } from './amount-text'
import {
  evidenceSubtitle,
  isRoutineAttachment,
  isUnderRepaymentPlan,
  isPaymentShownFirst,
  evidenceDisplayName,
  formatCourtEvent,
  itemizeClaim,
  payerName,
  type Suit,
} from './display-text'

const ClaimCalculationDialog = defineAsyncComponent(() => import('./ClaimCalculationDialog.vue'))
const SHOWN = 4
const reference = String(useRoute().params.reference)
const params = { path: { reference } }
const {
  data: suit,
  error,
  reload,
} = useLoad(() => getDataOrThrow(phone.GET('/phone/api/suits/{reference}', { params })))
const isOpen = computed(() => !!suit.value && isUndecided(suit.value.standing))
/**
 * The claimed amount is hidden after a judgment, because it could be mistaken for the amount due.
 */
const withClaim = computed(
  () => !!suit.value && !suit.value.standing.has_decision && suit.value.pay_ground !== 'plan_kept',
)
const otherClaims = computed(() => {
  const s = suit.value
  return s
    ? [describeDeclaration(s), describeCollateral(s, s.standing.has_decision)].filter(Boolean)
    : []
})
const withSteps = ref(false)
const withAll = ref(false)

const formatDefendantNames = (s: Suit): string => {
  const names = s.defendants.map((d) => {
    const name = d.kind === 'person' ? (d.is_me ? '您' : d.name) : (d.is_me ? '您的' : '') + d.name
    return d.role === 'guarantor' ? `担保人${name}` : d.role === 'owner' ? `抵押人${name}` : name
  })
  return names.join('、')
}
/**
 * Returns how court documents refer to the user, such as "defendant 2". Empty if there is only one
 * defendant.
 */
const formatUserDefendantLabels = ({ defendants }: Suit): string =>
  defendants
    .flatMap((d, i) =>
      d.is_me && defendants.length > 1
        ? `被告${'一二三四五六七八九十'[i] ?? i + 1}（${d.kind === 'person' ? '您' : `您的${d.name}`}）`
        : [],
    )
    .join('、')
const papers = `/phone/api/suits/${encodeURIComponent(reference)}`
const partyPage = computed(() => {
  const page = suit.value?.court.party_page ?? ''
  const number = encodeURIComponent(suit.value?.case_number ?? '')
  return /^https?:\/\//.test(page) ? `${page}?case=${number}` : ''
})
const suitWithDebtorName = (s: Suit) => {
  const debtor = s.defendants.find((d) => d.role === 'borrower')?.name ?? null
  return { ...s, debtor }
}
/**
 * Returns the deadline for the written defence, as text. After it, the user can still object at the
 * hearing.
 */
const defenceDeadlineText = (s: Suit): string => {
  if (!s.standing.may_answer) return '尽早'
  return s.has_one_day ? `${monthDay(s.answer_by)}以前` : `在这 ${s.standing.answer_days} 天以内`
}
const formatPaymentsMade = (s: Suit): string =>
  s.claim.payments.map((p) => `${monthDay(p.on)}还的 ${formatYuan(p.amount)} 元`).join('、')
const listAdviceAndReleasedAssets = (s: Suit): [label: string, text: string][] => {
  const who = payerName(suitWithDebtorName(s))
  return [
    ...optionsAfterJudgment(s.standing, who),
    ...s.standing.preserved
      .filter((p) => p.released_on)
      .map((p): [string, string] => [
        '保全',
        describeAssetPreservation(p, session.value?.today ?? '', who),
      ]),
  ]
}
const printPage = () => window.print()
</script>

<template>
  <LoadingOrError v-if="!suit" :error="error" @again="reload" />
  <template v-else>
    <section v-if="isPaymentShownFirst(suit)" id="pay" class="card">
      <PaymentSummary :of="suit" />
    </section>
    <section class="card head">
      <SuitStageSummary :facts="suitWithDebtorName(suit)" />
      <p v-for="says in otherClaims" :key="says" class="claimed">
        <NoBreak>{{ says }}</NoBreak>
      </p>
      <p v-if="!suit.court_news.is_current" class="partial" role="status">
        <b>现在查不到新消息。</b><StaleCourtStatusNote :news="suit.court_news" />
      </p>
      <p v-if="suit.awaits_reply" class="partial">
        银行已经请法院按还款方案出调解书。法院会问您是否同意，请查看法院的页面和通知。
      </p>
      <div v-if="partyPage && isOpen" class="respond no-print">
        <a class="button" :href="partyPage" rel="noreferrer">到法院的页面答复和交证据</a>
        <p class="small">法院转交以前，银行看不到您写的内容。</p>
      </div>
      <dl>
        <dt>起诉方（原告）</dt>
        <dd>{{ suit.plaintiff }}</dd>
        <dt>被起诉方（被告）</dt>
        <dd>{{ formatDefendantNames(suit) }}</dd>
        <template v-if="formatUserDefendantLabels(suit)">
          <dt>起诉状里的称呼</dt>
          <dd>{{ formatUserDefendantLabels(suit) }}</dd>
        </template>
        <dt>法院</dt>
        <dd>{{ suit.court.name }}</dd>
        <template v-if="suit.case_number">
          <dt>案号</dt>
          <dd>{{ suit.case_number }}</dd>
        </template>
        <template v-if="suit.guarantee?.months && isOpen">
          <dt>担保期限</dt>
          <dd>银行说，借款到期以后 {{ suit.guarantee.months }} 个月</dd>
        </template>
        <template v-if="suit.standing.earlier">
          <dt>以前的案件</dt>
          <dd>{{ longDate(suit.standing.earlier.served_on) }}送达，和本案不是同一个案件</dd>
        </template>
        <template v-if="suit.standing.hearing?.judge">
          <dt>法官</dt>
          <dd>{{ suit.standing.hearing.judge }}</dd>
        </template>
        <template v-for="(n, i) in suit.news.map(formatCourtEvent)" :key="i">
          <dt>{{ n.what }}</dt>
          <dd>{{ n.when }}</dd>
        </template>
      </dl>
    </section>

    <nav class="card no-print" aria-label="文书和答复">
      <OpenFileButton
        v-if="suit.has_decision_paper"
        class="link"
        :url="`${papers}/decision`"
        :name="suit.standing.stage === 'mediated' ? '调解书' : '裁判文书'"
      >
        <span>{{ suit.standing.stage === 'mediated' ? '打开调解书' : '打开法院的裁判文书' }}</span>
      </OpenFileButton>
      <OpenFileButton
        v-for="paper in suit.standing.papers?.filter((one) => one.sm3)"
        :key="paper.sm3"
        class="link"
        :url="`${papers}/decision?paper=${paper.sm3}`"
        :name="paper.name"
        ><span>打开{{ paper.name }}</span></OpenFileButton
      >
      <OpenFileButton class="link" :url="`${papers}/complaint`" name="起诉状"
        ><span>打开起诉状</span></OpenFileButton
      >
      <a v-if="partyPage && !isOpen" class="link" :href="partyPage" rel="noreferrer"
        ><span>到法院的页面查看</span></a
      >
      <RouterLink v-if="suit.has_plan" class="link" :to="`/settlements/${suit.settlement}`"
        ><span>查看说好的还款方案</span></RouterLink
      >
      <RouterLink
        v-else-if="suit.settlement && isOpen"
        class="link"
        :to="`/settlements/${suit.settlement}`"
        ><span>和银行商量分期</span></RouterLink
      >
    </nav>

    <section v-if="listAdviceAndReleasedAssets(suit).length" class="card">
      <ul class="ways alone">
        <li v-for="([what, says], i) in listAdviceAndReleasedAssets(suit)" :key="i">
          <b>{{ what }}</b><NoBreak>{{ says }}</NoBreak>
        </li>
      </ul>
    </section>

    <section
      v-if="!isPaymentShownFirst(suit) && (suit.pay || suit.court_fee)"
      id="pay"
      class="card no-print"
    >
      <PaymentSummary :of="suit" />
    </section>
    <MediationInstalments :of="suit" />
    <AmountOwed v-if="!isNotLiable(suit.standing)" :standing="suit.standing" :paying="suit" />
    <AmendedClaim v-if="withClaim && suit.standing.amendments.length" :standing="suit.standing" />

    <section v-if="withClaim" class="card">
      <h2>
        {{
          isOpen &&
          !suit.declaration &&
          !suit.standing.amendments.length &&
          !isUnderRepaymentPlan(suit)
            ? '这笔钱是怎么算的'
            : '银行起诉要求还的钱'
        }}
      </h2>
      <ul class="parts">
        <li v-for="p in itemizeClaim(suit.claim)" :key="p.name">
          <span>{{ p.name }}</span><b class="num">{{ formatYuan(p.sum) }}</b>
          <p class="small">{{ p.why }}</p>
        </li>
        <li class="all">
          <span>一共</span><b class="num">{{ formatYuan(suit.claim.total) }}</b>
          <p class="small">
            算到 {{ longDate(suit.claim.until) }}。<template v-if="suit.claim.daily_all"
              >银行要求以后每天再加约
              {{ formatYuan(suit.claim.daily_all) }} 元，还清为止。</template
            ><template v-else>以后的利息另算。</template
            ><template v-if="suit.claim.payments.length"
              >{{ formatPaymentsMade(suit) }}已经扣掉。</template
            >
          </p>
        </li>
      </ul>
      <button type="button" class="link line" @click="withSteps = true">
        <span>查看计算过程</span>
      </button>
      <ClaimCalculationDialog v-if="withSteps" :reference="reference" @close="withSteps = false" />
    </section>

    <section v-if="isOpen" class="card">
      <h2>您可以怎么做</h2>
      <ul class="ways">
        <li v-if="!isUnderRepaymentPlan(suit)">
          <b>认可欠款，但一次还不清</b>和银行谈分期，<template v-if="suit.plaintiff_phone"
            >拨 <a :href="`tel:${suit.plaintiff_phone}`">{{ suit.plaintiff_phone }}</a></template
          ><template v-else>咨询贷款的支行</template>。也可以请法院调解。
        </li>
        <li>
          <b>认为有些地方不对</b>把哪一项不对、为什么不对写下来（答辩状），{{
            defenceDeadlineText(suit)
          }}交到法院，地址在下面。{{ partyPage ? '也可以点本页上面的按钮，在网上答复。' : '' }}
        </li>
        <li v-if="!isUnderRepaymentPlan(suit)">
          <b>现在就还清</b
          >到支行还款，保留回单，请银行撤诉。法院准许撤诉以前，您仍然需要答复法院、到庭。
        </li>
        <li><b>想找人咨询</b>拨 <a href="tel:12348">12348</a>，免费法律咨询。</li>
      </ul>
      <p class="small tell">不答复，法院也会继续审理；开庭时您仍然可以到场说明。</p>
    </section>

    <section class="card">
      <h2 :class="{ abridged: suit.evidence.some(isRoutineAttachment) }">
        银行起诉时交了 {{ suit.evidence.length }} 份证据
      </h2>
      <component
        :is="e.is_private ? 'div' : 'RouterLink'"
        v-for="(e, i) in suit.evidence"
        :key="e.number"
        class="link item"
        :class="{
          later: !withAll && i >= SHOWN && !e.fixing?.is_late,
          annex: isRoutineAttachment(e),
        }"
        :to="e.is_private ? undefined : `/suits/${reference}/evidence/${e.number}`"
      >
        <span
          >{{ evidenceDisplayName(e)
          }}<i v-if="evidenceSubtitle(e)" class="small">{{ evidenceSubtitle(e) }}</i
          ><i v-if="e.is_private && e.fixing?.is_late" class="small no-print">请到法院查看</i></span
        >
        <EvidenceBadge :item="e" :checked="getEvidenceCheckResult(reference, e.number)" />
      </component>
      <button
        v-if="!withAll && suit.evidence.length > SHOWN"
        type="button"
        class="link line"
        @click="withAll = true"
      >
        <span>查看全部 {{ suit.evidence.length }} 份</span>
      </button>
    </section>

    <section class="card help">
      <h2>到法院办理或电话咨询</h2>
      <p>
        <template v-if="suit.court.phone"
          >{{ suit.court.name }} <a :href="`tel:${suit.court.phone}`">{{ suit.court.phone }}</a><br
        /></template>
        法院诉讼热线 <a href="tel:12368">12368</a><br />
        免费法律咨询 <a href="tel:12348">12348</a><br />
        <template v-if="suit.court.address">地址：{{ suit.court.address }}。</template
        >去的时候带身份证和案号。
      </p>
      <button type="button" class="button quiet" @click="printPage">打印本页</button>
    </section>
  </template>
</template>

<style scoped>
.head .stage {
  padding: 14px 16px 6px;
}
.head .partial,
.claimed {
  margin: 6px 16px;
}
.respond {
  display: grid;
  gap: 6px;
  padding: 6px 16px;
}
dl {
  display: grid;
  grid-template-columns: auto 1fr;
  gap: 4px 14px;
  padding: 8px 16px 12px;
}
dt {
  color: var(--ink-2);
  font-size: var(--note);
  line-height: 1.8;
}
/* The list of advice for the user. It is plain text without links, so it is styled differently
 * from the clickable evidence rows. */
.ways {
  display: grid;
  gap: 10px;
  padding: 6px 16px 14px;
  color: var(--ink-2);
  font-size: var(--note);
}
.ways.alone {
  padding-top: 14px;
}
.ways b {
  display: block;
  color: var(--ink);
  font-size: var(--body);
  font-weight: 600;
}
.ways a {
  font-weight: 600;
}
.link i {
  display: block;
  font-style: normal;
}
.tell {
  padding: 12px 16px;
  border-top: 1px solid var(--line);
  background: var(--sunk);
}
@media screen {
  /* Stacks label and value. With large text, two columns leave only a few characters a line. */
  .elder dl {
    grid-template-columns: minmax(0, 1fr);
    gap: 0;
  }
  .elder dd + dt {
    margin-top: 8px;
  }
  .item {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    row-gap: 0;
  }
  .item > .mark {
    grid-area: 2 / 1;
    line-height: inherit;
    white-space: normal;
  }
  .item::after {
    grid-area: 1 / 2 / 3;
  }
  /* Evidence items beyond the first few are hidden on screen until the user expands the list.
   * This rule does not apply in print. */
  .later {
    display: none;
  }
}
.help {
  padding-bottom: 16px;
}
.help p {
  padding: 0 16px 12px;
}
.help a {
  font-weight: 600;
}
.help .button {
  width: calc(100% - 32px);
  margin: 0 16px;
}
/* The printed page has to fit on one sheet. */
@media print {
  .card .link.annex {
    display: none;
  }
  .abridged::after {
    content: '（附件未列）';
  }
}
</style>
