<script setup lang="ts">
import { computed, ref } from 'vue'
import { longDate, monthDay, formatYuan } from '../../common/format'
import StatusBadge, { type Tone } from '../../common/StatusBadge.vue'
import { casePaperUrl, type Case, type CaseRequest, type Settlement, type Step } from './cases'
import DeclineMediation from './DeclineMediation.vue'
import { defendantFileAt } from '../defendants/defendants'
import EnterReply from '../defendants/EnterReply.vue'

/**
 * Shows the terms of a request for a court-mediated settlement (调解书), and each party's reply.
 */
const props = defineProps<{
  one: Case
  request: CaseRequest
  of: Settlement
  isMediating?: boolean
}>()
defineEmits<{ enter: [known: Step]; mediate: [] }>()
type Party = Settlement['parties'][number]
const COMPARISONS: Record<NonNullable<Settlement['comparison']>, [Tone, string]> = {
  matches: ['ok', '各期日期和金额与存证的和解协议一致'],
  differs: ['warn', '各期日期或金额与存证的和解协议不一致，请对照申请书核实'],
  unchecked: ['wait', '未能与存证记录比对，请人工核对和解协议'],
}
const WAYS = { online: '在线', paper: '书面', hearing: '当庭' }
const can = (act: Settlement['acts'][number]) => props.of.acts.includes(act)
const stanceOf = ({ reply, is_served, has_backed_out }: Party): [Tone, string] => {
  if (!reply) return ['wait', is_served ? '未表态' : '起诉状未送达']
  if (reply.agrees) return ['ok', '同意']
  return has_backed_out ? ['bad', '已反悔'] : ['warn', '不同意']
}
const hasBackedOut = computed(() => props.of.parties.some((party) => party.has_backed_out))
const replying = ref<Party>()
const isDeclining = ref(false)
</script>

<template>
  <p v-if="of.task && of.task !== one.heading">
    <b>{{ of.task }}</b>
  </p>
  <p v-if="hasBackedOut">
    调解书不生效。请在流程记录中撤销该调解书，再继续调解或审理；该被告不承担义务的，可以写明理由登记生效。
  </p>
  <template v-if="of.plan">
    <p>
      {{ longDate(of.plan.agreed_on) }}达成和解，分 {{ of.plan.instalments.length }} 期归还共计
      <b class="num">{{ formatYuan(of.plan.total) }}</b> 元，已扣除截至{{
        longDate(of.plan.counted_until)
      }}的还款。{{ of.plan.on_default }}。
    </p>
    <p v-if="of.plan.other">其他条款：{{ of.plan.other }}</p>
    <details :open="of.stage === 'open' && !isMediating && of.plan.instalments.length <= 12">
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
          <tr v-for="(row, i) in of.plan.instalments" :key="row.on">
            <td class="num">{{ i + 1 }}</td>
            <td class="num">{{ longDate(row.on) }}</td>
            <td class="num sum">{{ formatYuan(row.amount) }}</td>
          </tr>
        </tbody>
      </table>
    </details>
  </template>
  <p v-else class="soft">原告未随申请提交方案数据，方案见调解申请书。</p>
  <p v-if="of.comparison">
    <StatusBadge :tone="COMPARISONS[of.comparison][0]" plain>{{
      COMPARISONS[of.comparison][1]
    }}</StatusBadge>
  </p>
  <table class="grid" aria-label="各被告的责任和意见">
    <thead>
      <tr>
        <th scope="col">被告</th>
        <th v-if="of.plan" scope="col">申请所列责任</th>
        <th scope="col">意见</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="party in of.parties" :key="party.place">
        <td>{{ party.label }}</td>
        <td v-if="of.plan">{{ party.part ? party.says : '未写明' }}</td>
        <td>
          <div class="row">
            <StatusBadge :tone="stanceOf(party)[0]" plain>{{ stanceOf(party)[1] }}</StatusBadge>
            <span v-if="party.reply" class="soft"
              >{{ monthDay(party.reply.on) }}{{ party.reply.way && WAYS[party.reply.way] }}</span
            >
            <a
              v-if="party.reply?.paper"
              :href="defendantFileAt(one, party, party.reply.paper)"
              target="_blank"
              rel="noopener"
              >调解意见</a
            >
            <button
              v-if="can('reply') && party.is_served"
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
  <p v-if="of.consent" class="row">
    原告于{{ longDate(of.consent.on) }}当庭同意笔录所载的方案。{{ of.consent.text }}
    <a
      v-if="of.consent.sm3"
      :href="casePaperUrl(one, of.consent.sm3)"
      target="_blank"
      rel="noopener"
      >笔录</a
    >
  </p>
  <div v-if="of.stage === 'open'" class="row acts no-print">
    <el-button v-if="one.can_mediate && !isMediating" type="primary" @click="$emit('mediate')"
      >出具调解书</el-button
    >
    <el-button v-if="can('consent')" @click="$emit('enter', { code: 'settlement_consent' })"
      >登记原告当庭同意</el-button
    >
    <el-button v-if="can('decline')" @click="isDeclining = true">不予调解</el-button>
  </div>
  <EnterReply
    v-if="replying"
    :key="replying.place"
    :one="one"
    :who="replying"
    :request="of.reference"
    @close="replying = undefined"
  />
  <DeclineMediation v-if="isDeclining" :one="one" :request="request" @close="isDeclining = false" />
</template>

<style scoped src="./cases.css"></style>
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
