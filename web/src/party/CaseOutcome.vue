<script setup lang="ts">
import { computed } from 'vue'
import { longDate } from '../common/format'
import { NoBreak } from '../common/NoBreak'
import { explainAppealResult, explainCorrection } from '../phone/appeal-text'
import CourtFee from '../phone/CourtFee.vue'
import AppealPrompt from './AppealPrompt.vue'
import Deadline from './Deadline.vue'
import DownloadButton from './DownloadButton.vue'
import OtherDeadlines from './OtherDeadlines.vue'
import JudgmentOrders from './JudgmentOrders.vue'
import { currentDefendantApiUrl, served, suit, who } from './suit'
import { OUTCOME_HEADINGS, ordersNoPayment } from './display-text'
import WhereToPay from './WhereToPay.vue'

const judgment = computed(() => served.value.judgment)
const further = computed(() => judgment.value?.further_orders)
const correction = computed(() => explainCorrection(judgment.value?.papers))
const mayHaveToPay = computed(() => {
  const { operative, court_fee } = judgment.value ?? {}
  return (
    !operative || !ordersNoPayment(operative) || court_fee?.payee === 'bank' || !!court_fee?.to_bank
  )
})
const paperName = computed(() => judgment.value?.word.replace(/书?$/, '书') ?? '')
const title = computed(() => {
  const { stage, appeal } = served.value
  if (stage === 'mediated' && suit.value.settlement?.stage === 'issued')
    return '法院已经出了调解书，各方签收后生效'
  if (stage === 'past_appeal' && appeal && appeal.state !== 'withdrawn')
    return '法院已经判决，上诉的期限已经过了'
  return OUTCOME_HEADINGS[stage]?.replace('您', () => who.value)
})
/**
 * The judgment's text. It refers to the defendants by number (被告一 is defendant 1), so "you" or
 * the defendant's name is added after each mention of the current defendant.
 */
const text = computed(() => {
  const index = served.value.defendants.findIndex((one) => one.place === suit.value.place)
  const numeral = '一二三四五六七八九'[index]
  const all = judgment.value?.text ?? ''
  return numeral
    ? all.replace(
        new RegExp(`被告${numeral}(?![十次])`, 'g'),
        (label) => `${label}（${who.value}）`,
      )
    : all
})
</script>

<template>
  <section class="card">
    <h2 class="title">{{ title }}</h2>
    <div v-if="judgment" class="body">
      <p v-if="judgment.is_appealed && judgment.word === '判决'" class="limits">
        有人上诉，判决还没有生效，现在不用按它还钱。上级法院可能改判。
      </p>
      <p v-if="judgment.appeal_result">{{ explainAppealResult(judgment.appeal_result) }}</p>
      <p v-if="correction">{{ correction }}</p>
      <p v-if="correction && !judgment.operative && !further">
        {{ who }}要不要还、还多少，请看这两份文书，或者拨 12368 问法院。
      </p>
      <JudgmentOrders v-if="judgment.operative" :orders="judgment.operative" :paper="paperName" />
      <template v-if="further">
        <p>
          {{ paperName }}还有这里算不了的内容。{{ who }}要不要还、还多少，请看{{
            paperName
          }}，或者拨 12368 问法院。
        </p>
        <p class="quote">
          <small>{{ paperName }}里的这些内容（另有判项）</small
          ><NoBreak>{{ further.text }}</NoBreak>
        </p>
      </template>
      <p v-if="text" class="quote">
        <small>法院登记的说明，不是原文。以{{ longDate(judgment.on) }}的{{ paperName }}为准</small
        ><NoBreak>{{ text }}</NoBreak>
      </p>
      <DownloadButton
        v-if="judgment.sm3"
        :url="currentDefendantApiUrl(`suit/papers/${judgment.sm3}`)"
        :name="paperName"
        >打开{{ paperName }}</DownloadButton
      >
      <DownloadButton
        v-for="paper in judgment.papers?.filter((one) => one.sm3)"
        :key="paper.sm3"
        :url="currentDefendantApiUrl(`suit/papers/${paper.sm3}`)"
        :name="paper.name"
        >打开{{ paper.name }}</DownloadButton
      >
      <Deadline
        v-if="judgment.pay_by && !judgment.operative?.instalments.length"
        :label="`文书要${who}还钱的，最晚在这天还`"
        :on="judgment.pay_by"
      />
      <AppealPrompt v-if="served.appeal" :appeal="served.appeal" />
      <OtherDeadlines />
      <WhereToPay v-if="judgment.payee && mayHaveToPay" :payee="judgment.payee" />
      <CourtFee v-if="judgment.court_fee" :fee="judgment.court_fee" :today="suit.today" />
    </div>
    <div v-else class="body">
      <p>详情以法院送给您的文书为准。有疑问请拨 12368。</p>
      <OtherDeadlines />
    </div>
  </section>
</template>
