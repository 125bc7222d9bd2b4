<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { undoneOrRefusedActions, sendAttemptCount } from '../../common/pending-actions'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { monthDay, formatYuan } from '../../common/format'
import { useLoad } from '../../common/use-load'
import CaseAppeals from '../appeals/CaseAppeals.vue'
import CaseAttendance from '../judgments/CaseAttendance.vue'
import CaseFiles from '../case-system/CaseFiles.vue'
import CaseOperativePart from '../judgments/CaseOperativePart.vue'
import CaseRecords from './CaseRecords.vue'
import CaseRequest from './CaseRequest.vue'
import CaseRulings from '../rulings/CaseRulings.vue'
import DecisionService from './DecisionService.vue'
import CaseSystemTasks from '../case-system/CaseSystemTasks.vue'
import CaseTabs from './CaseTabs.vue'
import CaseDocket from './CaseDocket.vue'
import EnterStep from './EnterStep.vue'
import IssuePaper, { type PaperAction } from './IssuePaper.vue'
import IssueMediation from './IssueMediation.vue'
import JudgmentDraft from '../judgments/JudgmentDraft.vue'
import OpenPoints from '../filings/OpenPoints.vue'
import {
  casePagePath,
  queueDomicile,
  queueStep,
  mayActInCase,
  sendStep,
  type CaseRequest as Request,
  type Step,
} from './cases'
import { court } from '../client'
import { sendPaper } from '../filings/pending-actions'
import { nameOf } from '../filings/queue'

/** The page of a registered case: pending work first, then finished steps, beside the docket. */
const props = defineProps<{ organisation: string; reference: string }>()
const path = computed(() => ({ organisation: props.organisation, reference: props.reference }))
const { data, error, isLoading, reload } = useLoad(
  () =>
    getDataOrThrow(
      court.GET('/api/cases/{organisation}/{reference}', { params: { path: path.value } }),
    ),
  30,
)
const entering = ref<Step>()
const ruling = ref<PaperAction>()
const isSending = ref(false)
const isMediating = ref(false)
const close = () => (entering.value = ruling.value = undefined)
watch(sendAttemptCount, reload)
const waiting = computed(() => data.value?.requests.filter(isOpen) ?? [])
const settled = computed(() => data.value?.requests.filter((r) => !isOpen(r)) ?? [])
const isOpen = (r: Request) => {
  const { reference, task } = data.value?.settlement ?? {}
  if (r.kind === 'settlement') return r.reference === reference && !!task
  return r.state === 'received' || r.things.some((t) => t.is_open)
}
/**
 * Whether serving a party is the next step. After a decision, service comes only once the judge has
 * confirmed the decision's orders.
 */
const isServiceNext = computed(() => {
  const { decision, operative, parties = [] } = data.value ?? {}
  if (decision) return !(operative?.is_due && operative.can_confirm)
  return parties.some((p) => p.role !== 'plaintiff' && (!p.served_on || p.domicile_question))
})
const isSettling = computed(() => isMediating.value || data.value?.settlement?.stage === 'open')

const enter = (known: Step) => {
  close()
  entering.value = known
}
const mediate = () => {
  close()
  isMediating.value = true
}
/**
 * Opens the form for a docket step. The input of a step that the user undid or the server refused
 * is restored.
 */
const enterAny = () => {
  const before = undoneOrRefusedActions.get(casePagePath(path.value))?.body as Step | undefined
  enter(data.value?.forms.some((f) => f.code === before?.code) ? before! : { code: '' })
}
const rule = (request: Request, act: 'grant' | 'refuse') => {
  close()
  const refusal = ['appeal', 'enforcement'].includes(request.kind) ? '不予受理' : '不准许'
  const { reference, version, kind_label } = request
  const name = `裁定${act === 'grant' ? '准许' : refusal}${kind_label}`
  ruling.value = { act, name, request: { reference, version } }
}
const whileSending = async (sending: Promise<boolean>) => {
  isSending.value = true
  if (await sending) close()
  isSending.value = false
}
const send = (says: string, step: Step, paper?: File) => {
  if (paper) return void whileSending(sendStep(data.value!, says, step, paper))
  queueStep(data.value!, says, step)
  close()
}
const issuePaper = (act: PaperAction, text: string, paper: File) => {
  const seen = { ...path.value, ...act.request!, name: nameOf(data.value!.defendants) }
  void whileSending(sendPaper(seen, act, text, paper))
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
      <el-button
        v-if="data.forms.length"
        class="no-print"
        :aria-expanded="!!entering"
        @click="enterAny"
        >补录流程节点</el-button
      >
    </div>
    <p class="line">
      <b class="num">{{ data.case_number ?? data.reference }}</b>
      <span>{{ nameOf(data.defendants) }}</span>
      <span v-if="data.amount" class="num">标的额 {{ formatYuan(data.amount) }} 元</span>
      <span v-if="data.decision">{{ monthDay(data.decision.on) }}{{ data.decision.word }}</span>
      <span>{{ data.judge ? `法官 ${data.judge}` : '未分案' }}</span>
      <span>{{ data.state_label }}</span>
      <b v-if="data.is_above">本院为二审法院，以下为一审案卷</b>
    </p>
    <CaseTabs :one="data" />
    <OpenPoints v-bind="path" />
    <div class="cols">
      <div class="main">
        <CaseAppeals v-if="data.appeals" :one="data" :appeals="data.appeals" @enter="enter" />
        <IssueMediation
          v-if="isMediating && data.can_mediate"
          :key="`${data.reference} ${data.settlement?.reference}`"
          :one="data"
          @close="isMediating = false"
        />
        <CaseRequest
          v-for="r in waiting"
          :key="r.reference"
          :one="data"
          :request="r"
          :is-mediating="isMediating"
          @rule="rule(r, $event)"
          @enter="enter"
          @mediate="mediate"
        />
        <CaseSystemTasks v-if="!data.is_above" v-bind="path" />
        <template v-if="data.is_above">
          <CaseOperativePart
            v-if="data.operative"
            :key="data.reference"
            :one="data"
            :operative="data.operative"
          />
          <div><DecisionService :one="data" @enter="enter" /></div>
        </template>
        <CaseRulings v-else v-slot="{ isHeld }" v-bind="path" @enter="enter">
          <div v-if="isServiceNext"><DecisionService :one="data" @enter="enter" /></div>
          <CaseOperativePart
            v-if="data.operative"
            :key="data.reference"
            :one="data"
            :operative="data.operative"
          />
          <CaseAttendance v-bind="path" />
          <JudgmentDraft
            v-if="mayActInCase(data, 'desk.find') && !data.decision && !isSettling && !isHeld"
            :one="data"
            :revision="data.version"
            @judge="enter({ code: 'decision', result: 'judgment' })"
          />
          <div v-if="!isServiceNext"><DecisionService :one="data" @enter="enter" /></div>
        </CaseRulings>
        <CaseRecords v-if="data.records" :one="data" :records="data.records" />
        <CaseRequest v-for="r in settled" :key="r.reference" :one="data" :request="r" />
        <CaseFiles v-bind="path" :is-above="data.is_above" />
      </div>
      <CaseDocket :one="data" />
    </div>
    <EnterStep
      v-if="entering"
      :key="JSON.stringify(entering)"
      :forms="data.forms"
      :parties="data.parties"
      :known="entering"
      :can-mediate="data.can_mediate"
      :is-sending="isSending"
      @send="send"
      @mediate="mediate"
      @domicile="(party, result) => queueDomicile(data!, party, result)"
      @close="close"
    />
    <IssuePaper
      v-if="ruling"
      :key="ruling.name + ruling.request?.reference"
      :title="ruling.name"
      says="裁定书将随案发送给当事人，发出后不能撤销。"
      paper="裁定书"
      :acts="[ruling]"
      :is-sending="isSending"
      @send="issuePaper"
      @close="close"
    />
  </template>
</template>

<style scoped src="./case-head.css"></style>
<style scoped>
.cols,
.main {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  align-items: start;
  gap: 16px;
}
@media (min-width: 1101px) {
  .cols {
    grid-template-columns: minmax(0, 1fr) 360px;
  }
}
</style>
