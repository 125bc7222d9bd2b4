<script setup lang="ts">
import { computed } from 'vue'
import { daysBetween, longDate, monthDay } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import { session } from '../../common/session'
import {
  isDocketStepPending,
  caseDocumentUrl,
  type CourtCase,
  type DocketStep,
} from '../cases/case-actions'
import LateAppealDecision from './LateAppealDecision.vue'

/**
 * Shows a case's appeals: who has appealed, who must be served and may answer, and when the file
 * goes to the higher court.
 */
type AppealProgress = NonNullable<CourtCase['appeals']>
const props = defineProps<{ courtCase: CourtCase; appeals: AppealProgress }>()
defineEmits<{ enter: [known: DocketStep] }>()
const canEnterDocketStep = (stepCode: string) =>
  props.courtCase.forms.some((f) => f.code === stepCode)
const docketStepForParty = (stepCode: string, party: { place: number }) => ({
  code: stepCode,
  party: `${party.place}`,
})
const STAGES = {
  none: '',
  lodged: '待报送二审',
  sent_up: '待二审立案',
  accepted: '二审审理中',
  decided: '二审已裁判',
  withdrawn: '上诉已撤回',
}
const fileTransferText = computed(() => {
  const { stage, court, first_court, sent_on, send_by, is_provisional } = props.appeals
  const above = court || '上一级法院'
  if (sent_on) return `${first_court}于${longDate(sent_on)}报送${above}。`
  if (stage === 'accepted') return `未在本平台报送，${above}尚不能在此阅卷。`
  if (stage !== 'lodged') return ''
  if (!send_by) return `被上诉人均已答辩或答辩期届满后 5 日内报送${above}。`
  const caveat = is_provisional ? '该年度的放假安排尚未公布，日期可能顺延。' : ''
  return `须在${longDate(send_by)}前报送${above}。${caveat}`
})
const daysLate = computed(() => {
  const { stage, send_by } = props.appeals
  return stage === 'lodged' && send_by && session.value
    ? daysBetween(send_by, session.value.today)
    : 0
})
const STEP_BUTTONS = [
  ['sent_up', '报送二审', 'lodged'],
  ['appeal_accepted', '登记二审立案', 'sent_up'],
  ['appeal_decision', '登记二审裁判', 'accepted'],
] as const
/**
 * The buttons for recording an appeal's progress. One records that the case file was sent to the
 * higher court. Staff of the higher court also get a button to record the appeal's registration or
 * its decision, whichever is next.
 */
const stepButtons = computed(() =>
  STEP_BUTTONS.filter(
    ([code, , stage]) =>
      canEnterDocketStep(code) &&
      (code === 'sent_up' ||
        (code === 'appeal_decision' && props.appeals.result_label === '') ||
        (props.courtCase.is_above && stage === props.appeals.stage)),
  ),
)
const dueDocketStepsForParty = (party: AppealProgress['parties'][number]) => {
  const steps =
    props.appeals.stage === 'decided'
      ? [{ code: 'final_served', name: '登记二审裁定送达', is_due: party.awaits_remand }]
      : [
          {
            code: 'appeal_served',
            name: '登记上诉状送达',
            is_due: party.serve_by && !party.served_on,
          },
          {
            code: 'appeal_answered',
            name: '登记二审答辩',
            is_due: party.served_on && !party.answered_on,
          },
          {
            code: 'appeal_withdrawn',
            name: '登记撤回上诉',
            is_due: party.appealed_on && !party.withdrawn_on,
          },
        ]
  return steps.filter(({ code, is_due }) => is_due && canEnterDocketStep(code))
}
</script>

<template>
  <section class="panel" aria-label="上诉">
    <header>
      <h2>上诉</h2>
      <StatusBadge v-if="appeals.is_remanded" tone="warn">已发回重审</StatusBadge>
      <StatusBadge v-else-if="appeals.result_label" tone="info">{{
        appeals.result_label
      }}</StatusBadge>
      <StatusBadge v-else-if="appeals.is_contradicted" tone="bad">二审结果与文书不符</StatusBadge>
      <StatusBadge v-else-if="appeals.result_label === ''" tone="warn">二审结果未登记</StatusBadge>
      <StatusBadge v-else-if="daysLate > 0" tone="bad" clock
        >报送二审已超期 {{ daysLate }} 日</StatusBadge
      >
      <StatusBadge
        v-else-if="STAGES[appeals.stage]"
        :tone="appeals.stage === 'lodged' ? 'warn' : 'info'"
        >{{ STAGES[appeals.stage] }}</StatusBadge
      >
      <el-button
        v-for="[code, name] in stepButtons"
        :key="code"
        class="no-print"
        type="primary"
        :disabled="isDocketStepPending(courtCase, { code })"
        @click="$emit('enter', { code })"
        >{{ name }}</el-button
      >
      <p v-if="fileTransferText">{{ fileTransferText }}</p>
      <p v-if="appeals.case_number && !courtCase.is_above">二审案号 {{ appeals.case_number }}</p>
      <p v-if="appeals.is_contradicted">
        系统从文书读出“{{
          appeals.paper?.label
        }}”，已登记的结果暂不采用。请按文书重新登记；系统读错的，重新登记时填写理由。
      </p>
      <p v-else-if="appeals.result_label && !appeals.paper" class="soft">
        没有可读取的二审文书，结果未经核对。
      </p>
      <p v-if="appeals.is_remanded">
        原判决已撤销，由{{
          appeals.first_court
        }}重新审理，新案号在“补录流程节点”的“重审立案”中登记。
      </p>
    </header>
    <LateAppealDecision
      v-for="late in appeals.late"
      :key="`${late.place} ${late.paper} ${late.is_refused}`"
      class="late"
      :court-case="courtCase"
      :late="late"
    />
    <table v-if="appeals.parties.length" class="grid" aria-label="上诉的当事人">
      <thead>
        <tr>
          <th scope="col">当事人</th>
          <th scope="col">上诉和答辩</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="p in appeals.parties" :key="p.place">
          <td>
            <b>{{ p.label }}</b>
          </td>
          <td>
            <p v-if="p.appealed_on">
              {{ monthDay(p.appealed_on) }}上诉{{
                p.withdrawn_on ? `，${monthDay(p.withdrawn_on)}撤回` : ''
              }}
              <a
                v-if="p.sm3"
                :href="caseDocumentUrl(courtCase, p.sm3)"
                target="_blank"
                rel="noopener"
                >上诉状</a
              >
            </p>
            <p v-if="p.answered_on">{{ monthDay(p.answered_on) }}提出答辩状</p>
            <p v-else-if="p.served_on && p.answer_by">
              {{ monthDay(p.served_on) }}送达上诉状，答辩期至{{ monthDay(p.answer_by) }}
            </p>
            <p v-else-if="p.serve_by && appeals.stage === 'lodged'">
              <StatusBadge tone="warn" plain
                >上诉状须在{{ monthDay(p.serve_by) }}前送达</StatusBadge
              >
            </p>
            <p v-else-if="p.serve_by" class="soft">未登记上诉状送达</p>
            <p v-if="p.awaits_remand">
              <StatusBadge tone="warn" plain>二审裁定未送达</StatusBadge>
            </p>
            <p class="steps no-print">
              <button
                v-for="{ code, name } in dueDocketStepsForParty(p)"
                :key="code"
                type="button"
                class="plainlink"
                :disabled="isDocketStepPending(courtCase, docketStepForParty(code, p))"
                @click="$emit('enter', docketStepForParty(code, p))"
              >
                {{ name }}
              </button>
            </p>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped>
header,
.steps {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px 14px;
}
header,
.late {
  padding: 12px;
}
header p {
  flex-basis: 100%;
}
header .el-button {
  margin-left: auto;
}
.late,
table {
  border-top: 1px solid var(--line);
}
</style>
