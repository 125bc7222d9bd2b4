<script setup lang="ts">
import { computed, onUnmounted, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import StatusBadge from '../common/StatusBadge.vue'
import { sendAttemptCount } from '../common/pending-actions'
import { getDataOrThrow } from '../common/client'
import { useLoad } from '../common/use-load'
import { hasPermission } from '../common/session'
import { isFilingFinished, suitStateBadge } from '../common/case-states'
import { bank } from './api-client'
import CaseProgress from './progress/CaseProgress.vue'
import StageRow from './progress/StageRow.vue'
import StageSteps from './progress/StageSteps.vue'
import Deadlines from './deadlines/Deadlines.vue'
import SueAgainButton from './deadlines/SueAgainButton.vue'
import ActionButtons from './ui/ActionButtons.vue'
import ViewTabs from './ui/ViewTabs.vue'
import { sendAction } from './ui/send-action'
import { provideSoleActions } from './ui/sole-actions'
import type { PageAction, FilesByField, Values } from './ui/types'
import OwedToday from './loan/OwedToday.vue'
import CaseMemos from './suit/CaseMemos.vue'
import ClaimCalculation from './suit/ClaimCalculation.vue'
import RobotCollectedData from './suit/RobotCollectedData.vue'
import RecordDeliveryStatus from './suit/RecordDeliveryStatus.vue'
import EditableFactList from './suit/EditableFactList.vue'
import EnterReceipt from './suit/EnterReceipt.vue'
import EvidenceList from './suit/EvidenceList.vue'
import CurrentTasks from './suit/CurrentTasks.vue'
import CustomTextEditor from './suit/CustomTextEditor.vue'
import ReassignCases from './officers/ReassignCases.vue'
import OpenGrievanceLink from './ui/OpenGrievanceLink.vue'
import Settlement from './suit/Settlement.vue'
import Documents from './suit/Documents.vue'
import ClaimAsReceivedByCourt from './suit/ClaimAsReceivedByCourt.vue'
import { defendantLabel } from './suit/edit-helpers'
import { isDraftAwaitingCosignatures } from './suit/cosigning'
import { buildTimeline } from './suit/timeline'
import { STATES, suitLabel, suitOrigin } from './suit/types'
import { listAddress } from './suits/url-filter'

/**
 * This page shows one suit: its debt, its next step, its history and its documents. For a
 * loan that has no suit yet, it previews the suit as it would be drafted today.
 */
const route = useRoute()
const router = useRouter()
const params = computed(() => ({ path: { id: String(route.params.reference) } }))
const {
  data: page,
  error,
  reload,
  startPolling,
} = useLoad(() => getDataOrThrow(bank.GET('/api/suits/{id}', { params: params.value })))
const {
  data: papers,
  error: noPapers,
  reload: reloadPapers,
} = useLoad(() => getDataOrThrow(bank.GET('/api/suits/{id}/papers', { params: params.value })))
const {
  data: facts,
  error: noFacts,
  reload: reloadFacts,
} = useLoad(() => getDataOrThrow(bank.GET('/api/suits/{id}/facts', { params: params.value })))
const reloadSuitData = async () => {
  await Promise.all([reload(), reloadPapers(), reloadFacts()])
}
const isUnsigned = computed(() => !!page.value?.now?.is_unsigned)
const isDrafting = computed(() => !!page.value && isDraftAwaitingCosignatures(page.value.id))
startPolling(1, () => isUnsigned.value, reloadSuitData)
startPolling(2, () => page.value?.filed?.stage === 'sending')
watch(isDrafting, (now) => now || reloadSuitData())
watch(params, (now, before) => now.path.id !== before.path.id && reloadSuitData())
watch(sendAttemptCount, reloadSuitData)
provideSoleActions(() => page.value?.reference)

/**
 * Reloads the suit after an action. Drafting a suit for the first time gives it a reference number,
 * and the page then moves to the URL with that number.
 */
const reloadAfterAction = (newReference?: string) =>
  newReference && newReference !== params.value.path.id
    ? router.replace({ path: `/suits/${newReference}`, query: route.query })
    : reloadSuitData()

/**
 * Whether the suit has been submitted to the court. Later edits then do not reach the court, unless
 * the court asks for a supplement.
 */
const isAtCourt = computed(
  () => !!page.value?.filed && !/^(unsent|supplement)$/.test(page.value.filed.stage),
)
const origin = computed(() => suitOrigin(page.value?.reference))
const caseNumber = computed(() => page.value?.filed?.case_number ?? page.value?.case_number)
const isRegistered = computed(() => !!page.value?.filed?.case_number || !!page.value?.is_at_counter)
const isFiled = computed(() => !!page.value?.filed || isRegistered.value)
const staysAtCourt = computed(() =>
  isRegistered.value
    ? '法院已收到的材料不会同步变更：如需告知法院，请起草申请书或补充证据清单。'
    : '法院已收到的材料不会同步变更；法院要求补正时，随新版本一并提交。',
)
/**
 * The link for drafting a motion that informs the court of the edits made on the open tab. It is
 * offered only once the court has registered the suit.
 */
const informCourtLinks = computed(() => {
  if (
    !isRegistered.value ||
    origin.value ||
    isFilingFinished(page.value?.filed?.stage) ||
    !hasPermission('suit.draft')
  )
    return []
  const [kind, name] =
    view.value === 'evidence'
      ? ['evidence', '起草补充证据清单']
      : ['amendment', '起草申请书告知法院']
  return [{ key: kind, name, to: `/suits/${page.value!.reference}?motion=${kind}` }]
})
const saveSuitEdit = async (action: PageAction, values: Values, files: FilesByField) => {
  const { says } = await sendAction(
    `/api/suits/${params.value.path.id}/events`,
    action,
    values,
    files,
  )
  await reloadSuitData()
  return isAtCourt.value ? `已保存。${staysAtCourt.value}` : says
}

/** The tab with the case's history. It comes first once the court has registered the suit. */
const PROGRESS_TAB = { key: 'course', name: '案件进展' }
const DRAFT_TABS = ['claim', 'evidence', 'papers', 'collected']
const views = computed(() =>
  [
    ...(isRegistered.value ? [PROGRESS_TAB] : []),
    { key: 'claim', name: '欠款计算' },
    {
      key: 'evidence',
      name: `证据 ${(page.value?.reference && page.value.evidence.length) || ''}`,
    },
    { key: 'papers', name: `文书 ${papers.value?.papers.length || ''}` },
    { key: 'parties', name: '当事人' },
    { key: 'collected', name: '机器人采集' },
    ...(isRegistered.value ? [] : [PROGRESS_TAB]),
    { key: 'settlement', name: '和解' },
    { key: 'memos', name: '备注' },
  ].filter(({ key }) => !origin.value || !DRAFT_TABS.includes(key)),
)
const requestedTab = computed(() => (route.query.motion ? 'course' : route.query.view))
let isChosenHere = false
const view = computed({
  get: () => views.value.find((v) => v.key === requestedTab.value)?.key ?? views.value[0]!.key,
  set: (key) => {
    isChosenHere = key !== requestedTab.value
    if (isChosenHere) void router.replace({ query: { view: key } })
  },
})

/**
 * The deadlines panel above the tabs. It may fill the window, so when the URL names a tab, the page
 * scrolls down to the tabs once this panel has loaded, unless that would hide the next step's motion.
 */
const deadlinesPanel = ref<InstanceType<typeof Deadlines>>()
const tabs = ref<HTMLElement>()
watch(
  [() => !!page.value && !!deadlinesPanel.value?.isLoaded, () => route.fullPath],
  ([isShown], [wasShown]) => {
    if (!wasShown && view.value === 'course' && deadlinesPanel.value?.offersMotion) return
    const isLow = (tabs.value?.getBoundingClientRect().top ?? 0) > innerHeight / 2
    if (isShown && requestedTab.value && !isChosenHere && isLow) tabs.value?.scrollIntoView()
    isChosenHere = false
  },
  { flush: 'post' },
)
onUnmounted(
  router.afterEach((to, from) => to.fullPath === from.fullPath && tabs.value?.scrollIntoView()),
)

const receipt = ref<InstanceType<typeof EnterReceipt>>()

const timeline = computed(() => buildTimeline(page.value?.history ?? [], facts.value?.story))
const state = computed(() => {
  const suit = page.value
  if (!suit) return undefined
  const own = { word: suit.label, tone: STATES[suit.state] }
  return suitStateBadge({ ...suit, is_changed: !!suit.changes }) ?? own
})
/** The message shown after the suit was reassigned to another officer on this page. */
const reassignmentMessage = ref('')
watch(params, () => (reassignmentMessage.value = ''))
const reloadAndShowReassignment = async (message: string) => {
  await reload()
  reassignmentMessage.value = message
}
</script>

<template>
  <EmptyState v-if="error" kind="error" title="案件加载失败" :says="error">
    <el-button size="small" @click="reloadSuitData">重试</el-button>
  </EmptyState>
  <EmptyState v-if="!page && !error" kind="loading" />
  <template v-if="page">
    <div class="top">
      <p class="crumb no-print">
        <RouterLink :to="listAddress">诉讼案件</RouterLink> /
        {{ suitLabel(page.reference) || '尚未起草' }}
      </p>
      <div class="line">
        <h1>{{ page.borrower ?? '该笔贷款' }}</h1>
        <StatusBadge :tone="state!.tone">{{ state!.word }}</StatusBadge>
        <StatusBadge v-if="page.taken_over" tone="wait">依法院清单接管</StatusBadge>
        <StatusBadge v-if="origin" tone="wait">{{ origin }}</StatusBadge>
        <el-button
          v-if="isFiled && hasPermission('suit.mend')"
          class="push no-print"
          @click="receipt?.open()"
          >登记回款</el-button
        >
      </div>
      <div class="soft facts">
        <span v-if="caseNumber">{{ caseNumber }}</span>
        <span v-if="page.court">{{ page.court }}</span>
        <span v-if="page.contract_no" class="num">合同 {{ page.contract_no }}</span>
        <span v-if="page.officer">经办 {{ page.officer }}</span>
        <ReassignCases
          v-if="page.officer && hasPermission('suit.assign')"
          :suits="[page.reference]"
          link
          @done="reloadAndShowReassignment"
        />
        <OpenGrievanceLink :loan="page.id" />
      </div>
      <p v-if="reassignmentMessage" class="soft no-print" role="status">
        {{ reassignmentMessage }}
      </p>
    </div>
    <EnterReceipt
      :key="`receipt ${page.reference}`"
      ref="receipt"
      :reference="page.reference"
      @changed="reloadSuitData"
    />
    <OwedToday
      v-if="page.owed"
      :owed="page.owed"
      :recovered="isFiled ? (page.recovered_in_all ?? page.recovered) : undefined"
      >{{ page.recovered_in_all ? '累计收回' : origin ? '已登记回款' : '已收回' }}</OwedToday
    >
    <Deadlines
      :key="`days ${page.id}`"
      ref="deadlinesPanel"
      :loan="page.id"
      :suit="page.reference"
      :has-card="!!page.now"
      :reload-trigger="page"
      @changed="reloadSuitData"
    >
      <template #card>
        <CurrentTasks :page="page" @done="reloadAfterAction" />
        <p v-if="isDrafting" class="panel waits no-print" role="status">
          <StatusBadge tone="wait">正在存证</StatusBadge>
          新记录尚未完成存证，有法院加入的须等其共签。完成后自动继续起草，无需重复操作；可浏览其他页面，但请勿关闭本窗口。
        </p>
      </template>
      <template #ended><SueAgainButton :page="page" /></template>
    </Deadlines>
    <div ref="tabs" class="tabs">
      <ViewTabs v-model="view" :views="views" label="本案" panel="view" />
    </div>
    <div id="view" role="tabpanel" :aria-label="views.find(({ key }) => key === view)!.name">
      <EmptyState v-if="noPapers" kind="error" title="文书加载失败" :says="noPapers">
        <el-button size="small" @click="reloadPapers">重试</el-button>
      </EmptyState>
      <EmptyState v-if="noFacts" kind="error" title="可修改内容加载失败" :says="noFacts">
        <el-button size="small" @click="reloadFacts">重试</el-button>
      </EmptyState>
      <template v-if="view === 'papers'">
        <Documents v-if="papers" :page="page" :papers="papers" :story="facts?.story">
          <CustomTextEditor
            v-if="facts?.own.length"
            :parts="facts.own"
            :papers="papers"
            :run="saveSuitEdit"
          />
        </Documents>
        <EmptyState v-else-if="!noPapers" kind="loading" />
      </template>
      <RobotCollectedData
        v-else-if="view === 'collected'"
        :id="params.path.id"
        :contract="page.contract_no"
      />
      <Settlement
        v-else-if="view === 'settlement'"
        :key="`settlement ${page.id}`"
        :loan="page.id"
        :reload-trigger="page"
        @changed="reloadSuitData"
      />
      <CaseMemos
        v-else-if="view === 'memos'"
        :id="params.path.id"
        :key="`memos ${params.path.id}`"
        :loan="page.id"
        :reload-trigger="page"
        @changed="reloadSuitData"
      />
      <CaseProgress
        v-else-if="view === 'course' && isFiled"
        :key="`course ${page.reference}`"
        :reference="page.reference"
        :loan="page.id"
        :reload-trigger="page"
        @changed="reloadSuitData"
      >
        <StageRow v-if="timeline.length" name="其他记录"
          ><template #beside><StageSteps :steps="timeline" /></template
        ></StageRow>
      </CaseProgress>
      <StageSteps v-else-if="view === 'course'" class="panel waits" :steps="timeline" is-whole />
      <div v-else-if="view === 'claim'" :key="`claim ${page.id}`" class="stack">
        <ClaimAsReceivedByCourt v-if="page.taken_over" :page="page" />
        <ClaimCalculation v-else :page="page" />
        <RecordDeliveryStatus :records="page.records" :delivery="page.delivery" />
        <EditableFactList
          v-if="facts?.costs"
          class="no-print"
          :sheet="facts.costs"
          :run="saveSuitEdit"
        />
      </div>
      <div v-else-if="view === 'evidence'" :key="`evidence ${page.id}`" class="stack">
        <EditableFactList
          v-if="facts?.evidence"
          class="no-print"
          :sheet="facts.evidence"
          :run="saveSuitEdit"
        />
        <div v-if="informCourtLinks.length" class="tell no-print">
          <p class="note">法院已立案：补充的证据将列入清单，复核通过后提交法院。</p>
          <ActionButtons :acts="informCourtLinks" small place="tab" />
        </div>
        <EvidenceList
          :page="page"
          :papers="papers"
          :editable-items="facts?.items"
          :run="saveSuitEdit"
        />
      </div>
      <div v-else :key="`parties ${page.id}`" class="stack">
        <EmptyState v-if="!facts && !noFacts" kind="loading" />
        <section v-else-if="facts && !facts.others.length" class="panel">
          <EmptyState kind="empty" title="暂无法列出当事人" says="原因和处理方法见上方提示。" />
        </section>
        <div v-else-if="isAtCourt" class="tell">
          <p class="note">以下为下一版本的内容。{{ staysAtCourt }}</p>
          <ActionButtons :acts="informCourtLinks" small place="tab" />
        </div>
        <EditableFactList
          v-for="(sheet, i) in facts?.defendants"
          :key="i"
          :role="defendantLabel(i, facts!.defendants.length)"
          :sheet="sheet"
          :run="saveSuitEdit"
        />
        <EditableFactList
          v-for="sheet in origin ? [] : facts?.others"
          :key="sheet.title"
          :sheet="sheet"
          :run="saveSuitEdit"
        />
      </div>
    </div>
  </template>
</template>

<style scoped>
.top {
  margin-bottom: 14px;
}
.crumb {
  font-size: var(--t-table);
  color: var(--ink-3);
  margin-bottom: 2px;
}
.line {
  display: flex;
  align-items: center;
  gap: 6px 12px;
  flex-wrap: wrap;
}
h1 {
  overflow-wrap: anywhere;
}
.facts {
  display: flex;
  flex-wrap: wrap;
  gap: 0 16px;
}
.waits {
  padding: 12px 20px;
  margin-bottom: var(--s4);
}
.tell {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 12px;
}
.stack {
  grid-template-columns: minmax(0, 1fr);
}
.tabs {
  scroll-margin-top: 60px;
}
</style>
