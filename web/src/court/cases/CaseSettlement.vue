<script setup lang="ts">
import { computed, ref } from 'vue'
import { longDate, monthDay, formatYuan } from '../../common/format'
import StatusBadge, { type Tone } from '../../common/StatusBadge.vue'
import { keepOpenForm } from '../../common/unsaved-input'
import {
  caseDocumentUrl,
  type CourtCase,
  type CaseMotion,
  type MediatedSettlement,
  type DocketStep,
} from './case-actions'
import DeclineMediationForm from './DeclineMediationForm.vue'
import { defendantDocumentUrl } from '../defendants/defendant-actions'
import MediationReplyForm from '../defendants/MediationReplyForm.vue'

/**
 * Shows the terms of a request for a court-mediated settlement (调解书), and each party's reply.
 */
const props = defineProps<{
  courtCase: CourtCase
  request: CaseMotion
  settlement: MediatedSettlement
  isMediating?: boolean
}>()
defineEmits<{ enter: [known: DocketStep]; mediate: [] }>()
type SettlementParty = MediatedSettlement['parties'][number]
const COMPARISONS: Record<NonNullable<MediatedSettlement['comparison']>, [Tone, string]> = {
  matches: ['ok', '各期日期和金额与存证的和解协议一致'],
  differs: ['warn', '合同编号、各期日期或金额与存证的和解协议不一致，请对照申请书核实'],
  unchecked: ['wait', '未能与存证记录比对，请人工核对和解协议'],
}
const REPLY_METHODS = { online: '在线', paper: '书面', hearing: '当庭' }
const isSettlementActionOffered = (act: MediatedSettlement['acts'][number]) =>
  props.settlement.acts.includes(act)
const partyReplyBadge = ({ reply, is_served, has_backed_out }: SettlementParty): [Tone, string] => {
  if (!reply) return ['wait', is_served ? '未表态' : '起诉状未送达']
  if (reply.agrees) return ['ok', '同意']
  return has_backed_out ? ['bad', '已反悔'] : ['warn', '不同意']
}
const hasBackedOut = computed(() => props.settlement.parties.some((party) => party.has_backed_out))
const replying = ref<SettlementParty>()
const isDeclining = ref(false)
keepOpenForm('settlement', { replying, isDeclining })
</script>

<template>
  <p v-if="settlement.task && settlement.task !== courtCase.heading">
    <b>{{ settlement.task }}</b>
  </p>
  <p v-if="hasBackedOut">
    调解书不生效。请在流程记录中撤销该调解书，再继续调解或审理；该被告不承担义务的，可以写明理由登记生效。
  </p>
  <template v-if="settlement.plan">
    <p>
      {{ longDate(settlement.plan.agreed_on) }}达成和解，分
      {{ settlement.plan.instalments.length }} 期归还共计
      <b class="num">{{ formatYuan(settlement.plan.total) }}</b> 元，已扣除截至{{
        longDate(settlement.plan.counted_until)
      }}的还款。{{ settlement.plan.on_default }}。
    </p>
    <p v-if="settlement.plan.other">其他条款：{{ settlement.plan.other }}</p>
    <details
      :open="
        settlement.stage === 'open' && !isMediating && settlement.plan.instalments.length <= 12
      "
    >
      <summary>各期还款</summary>
      <table class="grid" aria-label="各期还款">
        <thead>
          <tr>
            <th scope="col">期次</th>
            <th scope="col">还款日</th>
            <th scope="col" class="sum">金额（元）</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(row, i) in settlement.plan.instalments" :key="row.on">
            <td class="num">{{ i + 1 }}</td>
            <td class="num">{{ longDate(row.on) }}</td>
            <td class="num sum">{{ formatYuan(row.amount) }}</td>
          </tr>
        </tbody>
      </table>
    </details>
  </template>
  <p v-else class="soft">原告未随申请提交方案数据，方案见调解申请书。</p>
  <p v-if="settlement.comparison">
    <StatusBadge :tone="COMPARISONS[settlement.comparison][0]" plain>{{
      COMPARISONS[settlement.comparison][1]
    }}</StatusBadge>
  </p>
  <table class="grid" aria-label="各被告的责任和意见">
    <thead>
      <tr>
        <th scope="col">被告</th>
        <th v-if="settlement.plan" scope="col">申请所列责任</th>
        <th scope="col">意见</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="party in settlement.parties" :key="party.place">
        <td>{{ party.label }}</td>
        <td v-if="settlement.plan">{{ party.part ? party.says : '未写明' }}</td>
        <td>
          <div class="row">
            <StatusBadge :tone="partyReplyBadge(party)[0]" plain>{{
              partyReplyBadge(party)[1]
            }}</StatusBadge>
            <span v-if="party.reply" class="soft"
              >{{ monthDay(party.reply.on)
              }}{{ party.reply.way && REPLY_METHODS[party.reply.way] }}</span
            >
            <a
              v-if="party.reply?.paper"
              :href="defendantDocumentUrl(courtCase, party, party.reply.paper)"
              target="_blank"
              rel="noopener"
              >调解意见</a
            >
            <button
              v-if="isSettlementActionOffered('reply') && party.is_served"
              type="button"
              class="plainlink"
              @click="replying = party"
            >
              登记意见
            </button>
          </div>
          <p v-if="party.reply?.text" class="reason">{{ party.reply.text }}</p>
        </td>
      </tr>
    </tbody>
  </table>
  <p v-if="settlement.consent" class="row">
    原告于{{ longDate(settlement.consent.on) }}当庭同意笔录所载的方案。{{ settlement.consent.text }}
    <a
      v-if="settlement.consent.sm3"
      :href="caseDocumentUrl(courtCase, settlement.consent.sm3)"
      target="_blank"
      rel="noopener"
      >笔录</a
    >
  </p>
  <div v-if="settlement.stage === 'open'" class="row acts no-print">
    <el-button v-if="courtCase.can_mediate && !isMediating" type="primary" @click="$emit('mediate')"
      >出具调解书</el-button
    >
    <el-button
      v-if="isSettlementActionOffered('consent')"
      @click="$emit('enter', { code: 'settlement_consent' })"
      >登记原告当庭同意</el-button
    >
    <el-button v-if="isSettlementActionOffered('decline')" @click="isDeclining = true"
      >不予调解</el-button
    >
  </div>
  <MediationReplyForm
    v-if="replying"
    :key="replying.place"
    :court-case="courtCase"
    :defendant="replying"
    :request="settlement.reference"
    @close="replying = undefined"
  />
  <DeclineMediationForm
    v-if="isDeclining"
    :court-case="courtCase"
    :request="request"
    @close="isDeclining = false"
  />
</template>

<style scoped src="./case-tables.css"></style>
<style scoped>
p,
table,
details,
.acts {
  margin-top: 6px;
}
.row {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 12px;
}
.acts .el-button + .el-button {
  margin: 0;
}
p .mark {
  white-space: normal;
}
.sum {
  text-align: right;
}
.reason {
  white-space: pre-line;
}
</style>
