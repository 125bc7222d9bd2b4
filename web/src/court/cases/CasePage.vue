<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { sendAttemptCount } from '../../common/pending-actions'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { monthDay, formatYuan } from '../../common/format'
import { useLoad } from '../../common/use-load'
import { keepOpenForm } from '../../common/unsaved-input'
import CaseAppeals from '../appeals/CaseAppeals.vue'
import CaseAttendance from '../judgments/CaseAttendance.vue'
import CaseFiles from '../case-system/CaseFiles.vue'
import CaseOperativePart from '../judgments/CaseOperativePart.vue'
import CaseLoanRecords from './CaseLoanRecords.vue'
import MotionPanel from './MotionPanel.vue'
import CaseRulings from '../rulings/CaseRulings.vue'
import ServiceOnPartiesTable from './ServiceOnPartiesTable.vue'
import ManualCaseSystemTasks from '../case-system/ManualCaseSystemTasks.vue'
import CaseTabs from './CaseTabs.vue'
import CaseDocket from './CaseDocket.vue'
import DocketStepForm from './DocketStepForm.vue'
import RulingOrNoticeForm, { type RulingOrNoticeOption } from './RulingOrNoticeForm.vue'
import MediatedSettlementForm from './MediatedSettlementForm.vue'
import JudgmentDraft from '../judgments/JudgmentDraft.vue'
import OpenFilingProblems from '../filings/OpenFilingProblems.vue'
import {
  queuePartyDomicileStep,
  queueDocketStep,
  mayActInCase,
  sendDocketStepWithFile,
  type CaseMotion,
  type DocketStep,
} from './case-actions'
import { findNextStep } from './next-step'
import { court } from '../client'
import { sendRulingOrNotice } from '../filings/filing-actions'
import { abbreviatePartyNames } from '../filings/review-queue'

/**
 * The page of a registered case. It shows pending work above finished work, with the docket at the
 * side.
 */
const props = defineProps<{ organisation: string; reference: string }>()
const path = computed(() => ({ organisation: props.organisation, reference: props.reference }))
const { data, error, isLoading, reload } = useLoad(
  () =>
    getDataOrThrow(
      court.GET('/api/cases/{organisation}/{reference}', { params: { path: path.value } }),
    ),
  30,
)
const entering = ref<DocketStep>()
const ruling = ref<RulingOrNoticeOption>()
const isSending = ref(false)
const isMediating = ref(false)
keepOpenForm('case', { entering, ruling, isMediating })
/** The form beside a paper needs the page's whole width. */
const isConfirming = ref(false)
const closeOpenForm = () => (entering.value = ruling.value = undefined)
watch(sendAttemptCount, reload)
const openMotions = computed(() => data.value?.requests.filter(motionNeedsAction) ?? [])
const closedMotions = computed(
  () => data.value?.requests.filter((r) => !motionNeedsAction(r)) ?? [],
)
const motionNeedsAction = (motion: CaseMotion) => {
  const { reference, task } = data.value?.settlement ?? {}
  if (motion.kind === 'settlement') return motion.reference === reference && !!task
  return motion.state === 'received' || motion.things.some((t) => t.is_open)
}
/**
 * Whether the next task in the case is to serve a document on a party. A decision is served only
 * after the judge has confirmed its operative part.
 */
const isServiceNext = computed(() => {
  const { decision, operative, parties = [] } = data.value ?? {}
  if (decision) return !(operative?.is_due && operative.can_confirm)
  return parties.some((p) => p.role !== 'plaintiff' && (!p.served_on || p.domicile_question))
})
const isSettling = computed(() => isMediating.value || data.value?.settlement?.stage === 'open')

const openDocketStepForm = (prefilledStep: DocketStep) => {
  closeOpenForm()
  entering.value = prefilledStep
}
/** A motion comes first, and has its own button. */
const next = computed(() =>
  data.value && !openMotions.value.length ? findNextStep(data.value) : undefined,
)
const openNextStep = (step: DocketStep) => {
  if (step.code !== 'notice') return openDocketStepForm(step)
  closeOpenForm()
  ruling.value = { act: 'notice', name: '发出通知书' }
}
const paperName = computed(() => (ruling.value?.act === 'notice' ? '通知书' : '裁定书'))
const openMediationForm = () => {
  closeOpenForm()
  isMediating.value = true
}
const openRulingFormForMotion = (request: CaseMotion, act: 'grant' | 'refuse') => {
  closeOpenForm()
  const refusal = ['appeal', 'enforcement'].includes(request.kind) ? '不予受理' : '不准许'
  const { reference, version, kind_label } = request
  const name = `裁定${act === 'grant' ? '准许' : refusal}${kind_label}`
  ruling.value = { act, name, request: { reference, version } }
}
const closeFormOnceSent = async (sending: Promise<boolean>) => {
  isSending.value = true
  if (await sending) closeOpenForm()
  isSending.value = false
}
const submitDocketStep = (actionLabel: string, step: DocketStep, attachment?: File) => {
  if (attachment)
    return void closeFormOnceSent(
      sendDocketStepWithFile(data.value!, actionLabel, step, attachment),
    )
  queueDocketStep(data.value!, actionLabel, step)
  closeOpenForm()
}
const issueRulingOrNotice = (action: RulingOrNoticeOption, note: string, pdf: File) => {
  const seen = {
    ...path.value,
    version: data.value!.version,
    ...action.request,
    name: abbreviatePartyNames(data.value!.defendants),
  }
  void closeFormOnceSent(sendRulingOrNotice(seen, action, note, pdf))
}
</script>

<template>
  <EmptyState v-if="error" kind="error" title="案件加载失败" :says="error"
    ><el-button @click="reload">重试</el-button></EmptyState
  >
  <EmptyState v-if="!data && isLoading" kind="loading" />
  <template v-if="data">
    <div class="head">
      <h1>{{ data.heading }}</h1>
      <div class="no-print">
        <el-button
          v-if="data.forms.length"
          :aria-expanded="!!entering"
          @click="openDocketStepForm({ code: '' })"
          >补录流程节点</el-button
        >
        <el-button v-if="next" type="primary" @click="openNextStep(next.step)">{{
          next.name
        }}</el-button>
      </div>
    </div>
    <p class="line">
      <template v-if="data.is_above && data.appeals?.case_number">
        <b class="num">{{ data.appeals.case_number }}</b>
        <span class="num">一审 {{ data.case_number }}</span>
      </template>
      <b v-else class="num">{{ data.case_number ?? data.reference }}</b>
      <span>{{ abbreviatePartyNames(data.defendants) }}</span>
      <span v-if="data.amount" class="num">标的额 {{ formatYuan(data.amount) }} 元</span>
      <span v-if="data.decision"
        >{{ monthDay(data.decision.on)
        }}{{ data.decision.appeal_result ? '一审判决' : data.decision.word }}</span
      >
      <span>{{ data.judge ? `法官 ${data.judge}` : '未分案' }}</span>
      <span>{{ data.state_label }}</span>
      <b v-if="data.is_above">本院为二审法院，以下为一审案卷</b>
    </p>
    <CaseTabs :court-case="data" />
    <OpenFilingProblems v-bind="path" />
    <div class="cols" :class="{ split: !isConfirming && !isMediating }">
      <div class="main">
        <CaseAppeals
          v-if="data.appeals"
          :court-case="data"
          :appeals="data.appeals"
          @enter="openDocketStepForm"
        />
        <MediatedSettlementForm
          v-if="isMediating && data.can_mediate"
          :key="`${data.reference} ${data.settlement?.reference}`"
          :court-case="data"
          @close="isMediating = false"
        />
        <MotionPanel
          v-for="r in openMotions"
          :key="r.reference"
          :court-case="data"
          :request="r"
          :is-mediating="isMediating"
          @rule="openRulingFormForMotion(r, $event)"
          @enter="openDocketStepForm"
          @mediate="openMediationForm"
        />
        <ManualCaseSystemTasks v-if="!data.is_above" v-bind="path" />
        <template v-if="data.is_above">
          <CaseOperativePart
            v-if="data.operative"
            :key="data.reference"
            :court-case="data"
            :operative="data.operative"
            @editing="isConfirming = $event"
          />
          <div><ServiceOnPartiesTable :court-case="data" @enter="openDocketStepForm" /></div>
        </template>
        <CaseRulings
          v-else
          v-slot="{ isJudgmentBlocked }"
          v-bind="path"
          @enter="openDocketStepForm"
        >
          <div v-if="isServiceNext">
            <ServiceOnPartiesTable :court-case="data" @enter="openDocketStepForm" />
          </div>
          <CaseOperativePart
            v-if="data.operative"
            :key="data.reference"
            :court-case="data"
            :operative="data.operative"
            @editing="isConfirming = $event"
          />
          <CaseAttendance v-bind="path" />
          <JudgmentDraft
            v-if="
              mayActInCase(data, 'desk.find') && !data.decision && !isSettling && !isJudgmentBlocked
            "
            :court-case="data"
            :revision="data.version"
            @judge="openDocketStepForm({ code: 'decision', result: 'judgment' })"
          />
          <div v-if="!isServiceNext">
            <ServiceOnPartiesTable :court-case="data" @enter="openDocketStepForm" />
          </div>
        </CaseRulings>
        <CaseLoanRecords v-if="data.records" :court-case="data" :records="data.records" />
        <MotionPanel
          v-for="r in closedMotions"
          :key="r.reference"
          :court-case="data"
          :request="r"
        />
        <CaseFiles v-bind="path" :is-above="data.is_above" />
      </div>
      <CaseDocket :court-case="data" />
    </div>
    <DocketStepForm
      v-if="entering"
      :key="JSON.stringify(entering)"
      :court-case="data"
      :forms="data.forms"
      :parties="data.parties"
      :known="entering"
      :can-mediate="data.can_mediate"
      :is-sending="isSending"
      @send="submitDocketStep"
      @mediate="openMediationForm"
      @domicile="(party, result) => queuePartyDomicileStep(data!, party, result)"
      @close="closeOpenForm"
    />
    <RulingOrNoticeForm
      v-if="ruling"
      :key="ruling.name + ruling.request?.reference"
      :title="ruling.name"
      :says="`${paperName}将随案发送给当事人，发出后不能撤销。`"
      :document-name="paperName"
      :acts="[ruling]"
      :is-sending="isSending"
      @send="issueRulingOrNotice"
      @close="closeOpenForm"
    />
  </template>
</template>

<style scoped src="./case-header.css"></style>
<style scoped>
.cols,
.main {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  align-items: start;
  gap: 16px;
}
@media (min-width: 1101px) {
  .split {
    grid-template-columns: minmax(0, 1fr) 360px;
  }
}
</style>
