<script setup lang="ts">
import { computed } from 'vue'
import { hasPendingAction } from '../../common/pending-actions'
import { monthDay } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import { isStepPending, mayActInCase } from '../cases/cases'
import { defendantFileAt, defendantsAt, type Defendant, type Defendants } from './defendants'
import DefendantService from './DefendantService.vue'
import DefendantActionButton from './DefendantActionButton.vue'
import PlaintiffResponse from './PlaintiffResponse.vue'

/** One defendant's deadlines, documents and agents, and which steps take place online. */
export type FormName = 'serve' | 'code' | 'paper' | 'agent' | 'extend' | 'forward'
const props = defineProps<{ one: Defendants; who: Defendant }>()
defineEmits<{ open: [form: FormName, agent?: Defendant['agents'][number]] }>()
const RULINGS = { open: '待法官决定', granted: '已准许', refused: '不准许' }
const WAYS = {
  unsaid: '线下（未表态）',
  on: '在线',
  off: '线下',
  asked: '申请改为线下，待法官决定',
}
/** LAW 人民法院在线诉讼规则#29: consent to electronic service may have been given in the contract. */
const channelLabel = ({ step, way }: Defendant['ways'][number]) => {
  const { electronic, clause } = props.who.service
  if (step !== 'service' || way !== 'unsaid' || !(electronic || clause)) return WAYS[way]
  return `${electronic ? `电子送达：${electronic}（原告填报）` : '合同有送达条款'}；本案中未表态`
}
const AGENTS = { asked: '待审核', live: '已审核', expired: '已到期' }
const may = (act: string) => mayActInCase(props.one, act)
const can = (act: string) => may(act) && !props.who.is_closed
/**
 * Whether the user may admit an agent or issue an access code. This does not depend on the case
 * being open, because a defendant needs both for an appeal too.
 */
const canAdmit = (act: string) => may(act) && props.who.takes_agents
const isServed = computed(() => !!props.who.served_on)
const fileAt = (paper: number, part?: string) => defendantFileAt(props.one, props.who, paper, part)
</script>

<template>
  <section class="panel" :aria-label="who.label">
    <div class="head">
      <div>
        <h2>{{ who.label }}</h2>
        <p class="line">
          <span v-if="who.served_on">{{ monthDay(who.served_on) }}送达</span>
          <StatusBadge v-else tone="warn" plain>起诉状未送达</StatusBadge>
          <span v-if="who.domicile === 'abroad'">在内地没有住所</span>
          <StatusBadge v-else-if="who.domicile_question" tone="warn" plain>住所待确认</StatusBadge>
          <span v-if="who.answer_by">答辩期至{{ monthDay(who.answer_by) }}</span>
          <span v-if="who.proof_by">举证期限至{{ monthDay(who.proof_by) }}</span>
          <span v-if="who.is_closed">{{
            who.takes_appeal ? '只接收上诉状' : '已停止接收材料'
          }}</span>
        </p>
      </div>
      <div class="no-print">
        <el-button
          v-if="can('desk.enter') && !isServed"
          :disabled="isStepPending(one, { code: 'served', party: who.place })"
          @click="$emit('open', 'serve')"
          >登记送达</el-button
        >
        <el-button
          v-if="may('party.write') && isServed && (!who.is_closed || who.takes_appeal)"
          @click="$emit('open', 'paper')"
          >录入纸质材料</el-button
        >
        <el-button v-if="canAdmit('desk.pass')" @click="$emit('open', 'code')"
          >发放访问码</el-button
        >
        <el-button v-if="canAdmit('agent.enter')" @click="$emit('open', 'agent')"
          >登记代理人</el-button
        >
        <el-button v-if="can('desk.rule') && isServed" @click="$emit('open', 'extend')"
          >延长期限</el-button
        >
      </div>
    </div>
    <table v-if="who.papers.length" class="grid" aria-label="材料">
      <thead>
        <tr>
          <th scope="col">材料</th>
          <th scope="col">收到日期</th>
          <th scope="col">转送</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="p in who.papers" :key="p.number">
          <td>
            <p class="line">
              <a :href="fileAt(p.number)" target="_blank" rel="noopener">{{ p.label }}</a>
              <a :href="fileAt(p.number, 'receipt.pdf')" target="_blank" rel="noopener">回执</a>
              <a
                v-if="p.kind === 'evidence'"
                :href="fileAt(p.number, 'certificate')"
                :download="`${p.label}.gzcert`"
                >存证证书</a
              >
            </p>
            <p class="soft">{{ p.text }}</p>
            <PlaintiffResponse v-if="p.response" :one="one" :response="p.response" />
            <p v-if="p.ruling">{{ RULINGS[p.ruling] }}{{ p.reason && `：${p.reason}` }}</p>
          </td>
          <td>
            {{ monthDay(p.came_on) }}
            <StatusBadge v-if="p.is_late" tone="warn">逾期提交</StatusBadge>
            <StatusBadge v-if="p.is_after_answer" tone="warn">答辩后提出</StatusBadge>
            <p class="note">{{ p.is_on_paper ? `纸质，${p.by}录入` : `${p.by}在线提交` }}</p>
          </td>
          <td v-if="p.forward_by">
            截止 {{ monthDay(p.forward_by) }}
            <el-button
              v-if="can('desk.pass')"
              size="small"
              :disabled="hasPendingAction(defendantsAt(one))"
              @click="$emit('open', 'forward')"
              >转送本案材料</el-button
            >
          </td>
          <td v-else-if="p.kind === 'address'">不转送</td>
          <td v-else-if="p.kind === 'appeal' && !p.is_sent">法官准许后转送，见案件进展</td>
          <td v-else>
            已转送原告{{ p.sharing?.is_shared ? '和其他被告' : '' }}
            <DefendantActionButton
              v-if="p.sharing?.is_allowed && may('desk.pass')"
              v-bind="props"
              :says="p.sharing.is_shared ? '停止向其他被告提供' : '发送其他被告'"
              :order="{ act: 'share', paper: p.number, is_shared: !p.sharing.is_shared }"
            />
            <p v-if="!p.sharing?.is_shared" class="note">{{ p.sharing?.note }}</p>
          </td>
        </tr>
      </tbody>
    </table>
    <p v-else class="soft empty">暂无该被告提交的材料。</p>
    <table v-if="who.agents.length" class="grid" aria-label="代理人">
      <thead>
        <tr>
          <th scope="col">代理人</th>
          <th scope="col">权限和状态</th>
          <th scope="col">操作</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="a in who.agents" :key="a.id">
          <td>
            {{ a.name }}（{{ a.relation }}）
            <p class="note">{{ a.number }}</p>
          </td>
          <td>
            {{ a.powers === 'special' ? '特别授权' : '一般授权' }}，{{ AGENTS[a.state] }}
            <p class="note">委托至 {{ a.until }}</p>
          </td>
          <td>
            <DefendantActionButton
              v-if="canAdmit('agent.allow') && a.state === 'asked' && !a.is_own_entry"
              v-bind="props"
              says="审核通过"
              :order="{ act: 'allow', agent: a.id }"
            />
            <el-button
              v-if="canAdmit('desk.pass') && a.state === 'live'"
              size="small"
              @click="$emit('open', 'code', a)"
              >发放访问码</el-button
            >
            <DefendantActionButton
              v-if="canAdmit('agent.enter')"
              v-bind="props"
              says="解除委托"
              :order="{ act: 'revoke', agent: a.id }"
            />
            <p v-if="a.state === 'asked' && a.is_own_entry" class="note">须由另一名立案人员审核</p>
          </td>
        </tr>
      </tbody>
    </table>
    <DefendantService :service="who.service" />
    <ul class="ways" aria-label="各环节的办理方式">
      <li v-for="w in who.ways" :key="w.step">
        <b>{{ w.label }}</b>
        <p class="soft">{{ channelLabel(w) }}{{ w.has_begun ? '，已开始' : '' }}</p>
        <template v-if="isServed && !w.has_begun && w.way !== 'asked'">
          <DefendantActionButton
            v-if="can('desk.pass')"
            v-bind="props"
            :says="`开始${w.label}`"
            :order="{ act: 'begin', step: w.step }"
          />
          <DefendantActionButton
            v-if="can('desk.rule') && w.way === 'on'"
            v-bind="props"
            says="改为线下"
            :order="{ act: 'way', step: w.step, way: 'off' }"
          />
        </template>
      </li>
    </ul>
  </section>
</template>

<style scoped src="../cases/case-head.css"></style>
<style scoped src="../cases/cases.css"></style>
<style scoped>
section {
  margin-bottom: 16px;
}
.head,
.ways,
.empty {
  padding: 12px;
}
table,
.ways,
.empty {
  border-top: 1px solid var(--line);
}
table {
  table-layout: fixed;
}
th:first-child {
  width: 46%;
}
.ways {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(120px, 1fr));
  gap: 12px;
  font-size: 13px;
}
</style>
