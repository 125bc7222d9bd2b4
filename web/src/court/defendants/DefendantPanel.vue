<script setup lang="ts">
import { computed } from 'vue'
import HolidayNote from '../../common/HolidayNote.vue'
import { hasPendingAction } from '../../common/pending-actions'
import { monthDay } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import { isDocketStepPending, mayActInCase } from '../cases/case-actions'
import {
  defendantDocumentUrl,
  defendantsPagePath,
  type Defendant,
  type CaseDefendants,
} from './defendant-actions'
import DefendantServiceAddress from './DefendantServiceAddress.vue'
import DefendantActionButton from './DefendantActionButton.vue'
import PlaintiffResponse from './PlaintiffResponse.vue'

/** The forms that a user can open from a defendant's panel. */
export type DefendantFormName = 'serve' | 'code' | 'paper' | 'agent' | 'extend' | 'forward'
const props = defineProps<{ courtCase: CaseDefendants; defendant: Defendant }>()
defineEmits<{ open: [form: DefendantFormName, agent?: Defendant['agents'][number]] }>()
const RULINGS = { open: '待法官决定', granted: '已准许', refused: '不准许' }
const ONLINE_STATUS_LABELS = {
  unsaid: '线下（未表态）',
  on: '在线',
  off: '线下',
  asked: '申请改为线下，待法官决定',
}
/**
 * Says whether a stage of the proceedings takes place online for this defendant. If the defendant
 * has made no choice about service, the text mentions any electronic address or service clause.
 *
 * LAW 人民法院在线诉讼规则#29: consent to electronic service may have been given in the contract.
 */
const onlineOrOfflineLabel = ({ step, way }: Defendant['ways'][number]) => {
  const { electronic, clause } = props.defendant.service
  if (step !== 'service' || way !== 'unsaid' || !(electronic || clause))
    return ONLINE_STATUS_LABELS[way]
  return `${electronic ? `电子送达：${electronic}（原告填报）` : '合同有送达条款'}；本案中未表态`
}
const AGENTS = { asked: '待审核', live: '已审核', expired: '已到期' }
const hasPermissionInCase = (permission: string) => mayActInCase(props.courtCase, permission)
const hasPermissionInOpenCase = (permission: string) =>
  hasPermissionInCase(permission) && !props.defendant.is_closed
/**
 * Whether the user may register or approve a defendant's agent. A closed case does not rule this
 * out, because a defendant may need an agent to appeal.
 */
const canGrantCaseAccess = (permission: string) =>
  hasPermissionInCase(permission) && props.defendant.takes_agents
const isServed = computed(() => !!props.defendant.served_on)
const submittedDocumentUrl = (documentNumber: number, part?: string) =>
  defendantDocumentUrl(props.courtCase, props.defendant, documentNumber, part)
</script>

<template>
  <section class="panel" :aria-label="defendant.label">
    <div class="head">
      <div>
        <h2>{{ defendant.label }}</h2>
        <p class="line">
          <span v-if="defendant.served_on">{{ monthDay(defendant.served_on) }}送达</span>
          <StatusBadge v-else tone="warn" plain>起诉状未送达</StatusBadge>
          <span v-if="defendant.domicile === 'abroad'">在内地没有住所</span>
          <StatusBadge v-else-if="defendant.domicile_question" tone="warn" plain
            >住所待确认</StatusBadge
          >
          <span v-if="defendant.answer_by"
            >答辩期至{{ monthDay(defendant.answer_by)
            }}<HolidayNote :on="defendant.answer_by" short
          /></span>
          <span v-if="defendant.proof_by">举证期限至{{ monthDay(defendant.proof_by) }}</span>
          <span v-if="defendant.is_closed">{{
            defendant.takes_appeal ? '只接收上诉状' : '已停止接收材料'
          }}</span>
        </p>
      </div>
      <div class="no-print">
        <el-button
          v-if="hasPermissionInOpenCase('desk.enter') && !isServed"
          :disabled="isDocketStepPending(courtCase, { code: 'served', party: defendant.place })"
          @click="$emit('open', 'serve')"
          >登记送达</el-button
        >
        <el-button
          v-if="
            hasPermissionInCase('party.write') &&
            isServed &&
            (!defendant.is_closed || defendant.takes_appeal)
          "
          @click="$emit('open', 'paper')"
          >录入纸质材料</el-button
        >
        <el-button v-if="hasPermissionInCase('desk.pass')" @click="$emit('open', 'code')"
          >发放访问码</el-button
        >
        <el-button v-if="canGrantCaseAccess('agent.enter')" @click="$emit('open', 'agent')"
          >登记代理人</el-button
        >
        <el-button
          v-if="hasPermissionInOpenCase('desk.rule') && isServed"
          @click="$emit('open', 'extend')"
          >延长期限</el-button
        >
      </div>
    </div>
    <table v-if="defendant.papers.length" class="grid" aria-label="材料">
      <thead>
        <tr>
          <th scope="col">材料</th>
          <th scope="col">收到日期</th>
          <th scope="col">转送</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="p in defendant.papers" :key="p.number">
          <td>
            <p class="line">
              <a :href="submittedDocumentUrl(p.number)" target="_blank" rel="noopener">{{
                p.label
              }}</a>
              <a
                :href="submittedDocumentUrl(p.number, 'receipt.pdf')"
                target="_blank"
                rel="noopener"
                >回执</a
              >
              <a
                v-if="p.kind === 'evidence'"
                :href="submittedDocumentUrl(p.number, 'certificate')"
                :download="`${p.label}.gzcert`"
                >存证证书</a
              >
            </p>
            <p class="soft">{{ p.text }}</p>
            <PlaintiffResponse v-if="p.response" :court-case="courtCase" :response="p.response" />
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
              v-if="hasPermissionInOpenCase('desk.pass')"
              size="small"
              :disabled="hasPendingAction(defendantsPagePath(courtCase))"
              @click="$emit('open', 'forward')"
              >转送本案材料</el-button
            >
          </td>
          <td v-else-if="p.kind === 'address'">不转送</td>
          <td v-else-if="p.kind === 'appeal' && !p.is_sent">法官准许后转送，见案件进展</td>
          <td v-else>
            已转送原告{{ p.sharing?.is_shared ? '和其他被告' : '' }}
            <DefendantActionButton
              v-if="p.sharing?.is_allowed && hasPermissionInCase('desk.pass')"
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
    <table v-if="defendant.agents.length" class="grid" aria-label="代理人">
      <thead>
        <tr>
          <th scope="col">代理人</th>
          <th scope="col">权限和状态</th>
          <th scope="col">操作</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="a in defendant.agents" :key="a.id">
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
              v-if="canGrantCaseAccess('agent.allow') && a.state === 'asked' && !a.is_own_entry"
              v-bind="props"
              says="审核通过"
              :order="{ act: 'allow', agent: a.id }"
            />
            <el-button
              v-if="hasPermissionInCase('desk.pass') && a.state === 'live'"
              size="small"
              @click="$emit('open', 'code', a)"
              >发放访问码</el-button
            >
            <DefendantActionButton
              v-if="canGrantCaseAccess('agent.enter')"
              v-bind="props"
              says="解除委托"
              :order="{ act: 'revoke', agent: a.id }"
            />
            <p v-if="a.state === 'asked' && a.is_own_entry" class="note">须由另一名立案人员审核</p>
          </td>
        </tr>
      </tbody>
    </table>
    <DefendantServiceAddress :service="defendant.service" />
    <ul class="ways" aria-label="各环节的办理方式">
      <li v-for="w in defendant.ways" :key="w.step">
        <b>{{ w.label }}</b>
        <p class="soft">{{ onlineOrOfflineLabel(w) }}{{ w.has_begun ? '，已开始' : '' }}</p>
        <template v-if="isServed && !w.has_begun && w.way !== 'asked'">
          <DefendantActionButton
            v-if="hasPermissionInOpenCase('desk.pass')"
            v-bind="props"
            :says="`开始${w.label}`"
            :order="{ act: 'begin', step: w.step }"
          />
          <DefendantActionButton
            v-if="hasPermissionInOpenCase('desk.rule') && w.way === 'on'"
            v-bind="props"
            says="改为线下"
            :order="{ act: 'way', step: w.step, way: 'off' }"
          />
        </template>
      </li>
    </ul>
  </section>
</template>

<style scoped src="../cases/case-header.css"></style>
<style scoped src="../cases/case-tables.css"></style>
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
