<script setup lang="ts">
import { computed } from 'vue'
import { longDate, formatYuan } from '../common/format'
import ActionButton from './ActionButton.vue'
import Deadline from './Deadline.vue'
import OtherDeadlines from './OtherDeadlines.vue'
import CaseOutcome from './CaseOutcome.vue'
import LinkRow from './LinkRow.vue'
import Ruling from './Ruling.vue'
import { earlierRulings, leadingRulings } from './rulings'
import DefendantSwitcher from './DefendantSwitcher.vue'
import SettlementPrompt from './SettlementPrompt.vue'
import {
  foundRepayments,
  isAskedToSettle,
  isOpen,
  submittedDocuments,
  submittedDocumentsOfKind,
  served,
  suit,
  who,
} from './suit'
import { saveDraftAndSignOut } from './session'
import { evidenceSummary, formatBeijingDateTime, OUTCOME_HEADINGS } from './display-text'

const demand = computed(() => {
  const { role, borrower = '借款人' } = served.value
  return role === 'borrower' ? `银行要${who.value}还` : `银行起诉了${who.value}，说${borrower}欠`
})
const hearingOn = computed(() =>
  served.value.stage === 'hearing' ? served.value.hearing?.at?.slice(0, 10) : undefined,
)
/** The hearing stands above the answer's button only if no deadline comes before it. */
const isHearingFirst = computed(
  () => !served.value.last_days.some(({ last }) => last < (hearingOn.value ?? '')),
)
const claimSummary = computed(() => {
  const count = foundRepayments.value.length
  return count ? `法院查到 ${count} 笔起诉状没有算上的还款` : '银行要什么，这笔钱是怎么算的'
})
const onlineSteps = computed(() => suit.value.ways.filter((step) => step.way === 'on').length)
const sentSummary = computed(() => {
  if (!served.value.papers) return '您还没有交过材料'
  const hasResponse = submittedDocuments.value.some((paper) => paper.response)
  return `${served.value.papers} 件，有回执${hasResponse ? '。银行有书面意见，请点开看' : ''}`
})
</script>

<template>
  <Ruling v-for="(ruling, i) in leadingRulings" :key="i" :ruling="ruling" leads />
  <SettlementPrompt v-if="isAskedToSettle" />
  <template v-if="OUTCOME_HEADINGS[served.stage]">
    <CaseOutcome v-if="!leadingRulings.length" />
  </template>
  <section v-else class="card">
    <h2 class="title">
      {{ demand }} <span class="num">{{ formatYuan(served.claim.total) }} 元</span>
    </h2>
    <div class="body">
      <p v-if="served.role === 'guarantor'">
        银行说{{ who }}是担保人，可能要独自还担保范围内全部的钱。还了以后，可以再向借款人要回来。
      </p>
      <p v-else-if="served.role === 'owner'">
        银行说{{ who }}用财产做了担保。借款没有还清，这些财产可能被拍卖。
      </p>
      <p v-else>{{ served.plaintiff }}说借款没有还清。法院还没有判决。</p>
      <Deadline v-if="hearingOn && isHearingFirst" label="开庭的日子" :on="hearingOn" />
      <template v-if="suit.state === 'answered'">
        <p class="limits">{{ who }}已经书面答复法院（答辩）。请留意法院的通知和传票。</p>
        <RouterLink class="button quiet" to="/answer">修改或补充答复</RouterLink>
      </template>
      <template v-else-if="isOpen">
        <Deadline label="最晚在这天书面答复法院（答辩）" :on="served.answer_by" />
        <RouterLink class="button" to="/jurisdiction">答复法院</RouterLink>
        <p v-if="served.answer_by < suit.today" class="small">
          日子过了也可以交，法院会注明是逾期交的。
        </p>
        <p v-else class="small">一页一个问题，可以停下来以后再答。不答复，法院也会继续审理。</p>
      </template>
      <p v-if="served.challenge === 'pending'" class="small">
        {{ who }}提出了管辖权异议，正在等法院的裁定。答复的日子不会因此推迟。
      </p>
      <OtherDeadlines :hearing-on="isHearingFirst ? undefined : hearingOn" />
    </div>
  </section>
  <SettlementPrompt v-if="!isAskedToSettle" />
  <DefendantSwitcher />

  <section class="card">
    <LinkRow title="起诉状和金额" to="/claim">{{ claimSummary }}</LinkRow>
    <LinkRow title="银行的证据" to="/evidence">{{ evidenceSummary(served.evidence) }}</LinkRow>
    <LinkRow v-if="served.defendants.length > 1" title="其他被告交的" to="/others"
      >法院转来的答复和证据</LinkRow
    >
    <template v-if="isOpen">
      <LinkRow title="收文件的地址" to="/address">{{
        submittedDocumentsOfKind('address').length
          ? '已经确认，有变化请告诉法院'
          : '请核对银行写的地址和电话'
      }}</LinkRow>
      <LinkRow title="交我的证据" to="/mine">转账截图、收据、聊天记录</LinkRow>
      <LinkRow title="想分期还" to="/offer">提出还款方案，请法院调解</LinkRow>
      <LinkRow title="向法院申请" to="/request">鉴定、延期、请证人、请法院调查</LinkRow>
      <LinkRow title="网上办，还是到法院" to="/online"
        >现在：{{ onlineSteps ? `${onlineSteps} 步在网上办` : '都到法院办' }}</LinkRow
      >
    </template>
    <LinkRow title="法院收到的" to="/sent">{{ sentSummary }}</LinkRow>
    <LinkRow v-if="!suit.agent" title="请人代理" to="/agents">请律师或家人替{{ who }}办</LinkRow>
    <LinkRow title="给律师一份" to="/copy">全部材料存成一个文件</LinkRow>
    <LinkRow title="用纸办" to="/paper">下载表格，交到法院窗口</LinkRow>
  </section>

  <Ruling v-for="(ruling, i) in earlierRulings" :key="i" :ruling="ruling" />

  <section class="card">
    <h2>这件案子</h2>
    <dl class="facts">
      <dt>案号</dt>
      <dd>{{ suit.case_number }}</dd>
      <dt>被告</dt>
      <dd>{{ suit.name }}</dd>
      <dt>送达</dt>
      <dd>{{ longDate(served.served_on) }}</dd>
      <template v-if="served.proof_by"
        ><dt>交证据</dt>
        <dd>最晚 {{ longDate(served.proof_by) }}</dd></template
      >
      <template v-if="served.hearing?.at">
        <dt>开庭</dt>
        <dd>{{ formatBeijingDateTime(served.hearing.at) }} {{ served.hearing.room }}</dd>
      </template>
    </dl>
    <LinkRow class="line" :title="suit.court.name" :phone="suit.court.phone ?? '12368'"
      >{{ suit.court.address }} 电话 {{ suit.court.phone ?? '12368' }}</LinkRow
    >
  </section>
  <ActionButton :does="saveDraftAndSignOut" quiet>退出</ActionButton>
</template>
