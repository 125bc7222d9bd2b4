<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import StatusBadge from '../common/StatusBadge.vue'
import { sendAttemptCount } from '../common/pending-actions'
import { getDataOrThrow } from '../common/client'
import { digitShortcuts, useKeyboardShortcuts } from '../common/keyboard'
import { useLoad } from '../common/use-load'
import { hasPermission } from '../common/session'
import { isFilingFinished, suitStateBadge } from '../common/case-states'
import { bank } from './client'
import CaseProgress from './progress/CaseProgress.vue'
import Deadlines from './deadlines/Deadlines.vue'
import SueAgain from './deadlines/SueAgain.vue'
import ActionButtons from './ui/ActionButtons.vue'
import { sendAction } from './ui/send-action'
import type { Action, Files, Values } from './ui/types'
import SuitSidebar from './suit/SuitSidebar.vue'
import Claim from './suit/Claim.vue'
import CollectedFacts from './suit/CollectedFacts.vue'
import Deliveries from './suit/Deliveries.vue'
import FactList from './suit/FactList.vue'
import EvidenceList from './suit/EvidenceList.vue'
import CurrentTasks from './suit/CurrentTasks.vue'
import CustomText from './suit/CustomText.vue'
import ReassignCases from './officers/ReassignCases.vue'
import OpenGrievance from './ui/OpenGrievance.vue'
import Settlement from './suit/Settlement.vue'
import Documents from './suit/Documents.vue'
import ReceivedClaim from './suit/ReceivedClaim.vue'
import { defendantLabel } from './suit/editing'
import { awaitsCosigning } from './suit/cosigning'
import { STATES } from './suit/types'
import { listAddress } from './suits/url-filter'

/**
 * One suit's page: the claim, the evidence, the court documents and the next step. A loan without a
 * suit is shown as it would be drafted today.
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
const reloadAll = async () => {
  await Promise.all([reload(), reloadPapers(), reloadFacts()])
}
const isUnsigned = computed(() => !!page.value?.now?.is_unsigned)
const isDrafting = computed(() => !!page.value && awaitsCosigning(page.value.id))
startPolling(1, () => isUnsigned.value, reloadAll)
startPolling(2, () => page.value?.filed?.stage === 'sending')
watch(isDrafting, (now) => now || reloadAll())
watch(params, (now, before) => now.path.id !== before.path.id && reloadAll())
watch(sendAttemptCount, reloadAll)

/** Reloads after an action. A first draft gets its own reference, so the URL changes to it. */
const done = (reference?: string) =>
  reference && reference !== params.value.path.id
    ? router.replace({ path: `/suits/${reference}`, query: route.query })
    : reloadAll()

/** Whether the court holds this filing. Edits do not change it unless the court asks for more. */
const isAtCourt = computed(
  () => !!page.value?.filed && !/^(unsent|supplement)$/.test(page.value.filed.stage),
)
const isRegistered = computed(() => !!page.value?.filed?.case_number || !!page.value?.is_at_counter)
const staysAtCourt = computed(() =>
  isRegistered.value
    ? '法院已收到的材料不会同步变更：如需告知法院，请起草申请书或补充证据清单。'
    : '法院已收到的材料不会同步变更；法院要求补正时，随新版本一并提交。',
)
/**
 * The link to the motion that informs the court of this tab's edits, once the suit is registered.
 */
const telling = computed(() => {
  if (
    !isRegistered.value ||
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
const edit = async (act: Action, values: Values, files: Files) => {
  const { says } = await sendAction(`/api/suits/${params.value.path.id}/events`, act, values, files)
  await reloadAll()
  return isAtCourt.value ? `已保存。${staysAtCourt.value}` : says
}

/**
 * The link for drafting a motion that tells the court about the edits made on the open tab. It is
 * offered only once the court has registered the suit.
 */
const COURSE = { key: 'course', name: '案件进展' }
const views = computed(() => [
  ...(isRegistered.value ? [COURSE] : []),
  { key: 'claim', name: '欠款计算' },
  { key: 'evidence', name: `证据 ${(page.value?.reference && page.value.evidence.length) || ''}` },
  { key: 'papers', name: `文书 ${papers.value?.papers.length || ''}` },
  { key: 'parties', name: '当事人' },
  { key: 'collected', name: '机器人采集' },
  ...(page.value?.filed && !isRegistered.value ? [COURSE] : []),
  { key: 'settlement', name: '和解' },
])
const asked = computed(() => (route.query.motion ? 'course' : route.query.view))
const view = computed(
  () => views.value.find((v) => v.key === asked.value)?.key ?? views.value[0]!.key,
)
let isChosenHere = false
const go = (key?: string) => {
  if (!key) return
  isChosenHere = key !== asked.value
  void router.replace({ query: { view: key } })
}
useKeyboardShortcuts(digitShortcuts((place) => go(views.value[place]?.key)))

/** A link to a tab scrolls to the tabs, because the deadlines above them may fill the window. */
const days = ref<InstanceType<typeof Deadlines>>()
const tabs = ref<HTMLElement>()
watch(
  [() => !!page.value && !!days.value?.isLoaded, () => route.fullPath],
  ([isShown]) => {
    const isLow = (tabs.value?.getBoundingClientRect().top ?? 0) > innerHeight / 2
    if (isShown && asked.value && !isChosenHere && isLow) tabs.value?.scrollIntoView()
    isChosenHere = false
  },
  { flush: 'post' },
)

const state = computed(() => {
  const suit = page.value
  if (!suit) return undefined
  const own = { word: suit.label, tone: STATES[suit.state] }
  return suitStateBadge({ ...suit, is_changed: !!suit.changes }) ?? own
})
/** The message shown after the suit was reassigned to another officer on this page. */
const handed = ref('')
watch(params, () => (handed.value = ''))
const showReassigned = async (says: string) => {
  await reload()
  handed.value = says
}
</script>

<template>
  <EmptyState v-if="error" kind="error" title="案件加载失败" :says="error">
    <el-button size="small" @click="reloadAll">重试</el-button>
  </EmptyState>
  <EmptyState v-if="!page && !error" kind="loading" />
  <template v-if="page">
    <div class="top">
      <p class="crumb no-print">
        <RouterLink :to="listAddress">诉讼案件</RouterLink> / {{ page.reference || '尚未起草' }}
      </p>
      <div class="line">
        <h1>{{ page.borrower ?? '该笔贷款' }}</h1>
        <StatusBadge :tone="state!.tone">{{ state!.word }}</StatusBadge>
        <StatusBadge v-if="page.taken_over" tone="wait">依法院清单接管</StatusBadge>
      </div>
      <div class="soft facts">
        <span v-if="page.filed?.case_number">{{ page.filed.case_number }}</span>
        <span v-if="page.court">{{ page.court }}</span>
        <span v-if="page.contract_no" class="num">合同 {{ page.contract_no }}</span>
        <span v-if="page.officer">经办 {{ page.officer }}</span>
        <ReassignCases
          v-if="page.officer && hasPermission('suit.assign')"
          :suits="[page.reference]"
          link
          @done="showReassigned"
        />
        <OpenGrievance :loan="page.id" />
      </div>
      <p v-if="handed" class="soft no-print" role="status">{{ handed }}</p>
    </div>
    <CurrentTasks :key="page.id" :page="page" @done="done" />
    <p v-if="isDrafting" class="panel waits no-print" role="status">
      <StatusBadge tone="wait">待法院共签</StatusBadge>
      新记录尚未取得法院共签。共签完成后自动继续起草，无需重复操作；可浏览其他页面，但请勿关闭本窗口。
    </p>
    <Deadlines
      :key="`days ${page.id}`"
      ref="days"
      :loan="page.id"
      :suit="page.reference"
      :has-card="!!page.now"
      :seen="page"
      @changed="reloadAll"
    >
      <template #ended><SueAgain :page="page" /></template>
    </Deadlines>
    <div ref="tabs" class="tabs no-print" role="tablist" aria-label="本案">
      <button
        v-for="(v, i) in views"
        :id="`tab-${v.key}`"
        :key="v.key"
        role="tab"
        type="button"
        aria-controls="view"
        :aria-selected="view === v.key"
        :class="{ on: view === v.key }"
        :aria-keyshortcuts="`${i + 1}`"
        :title="`快捷键 ${i + 1}`"
        @click="go(v.key)"
      >
        {{ v.name }}
      </button>
    </div>
    <div id="view" role="tabpanel" :aria-labelledby="`tab-${view}`">
      <EmptyState v-if="noPapers" kind="error" title="文书加载失败" :says="noPapers">
        <el-button size="small" @click="reloadPapers">重试</el-button>
      </EmptyState>
      <EmptyState v-if="noFacts" kind="error" title="可修改内容加载失败" :says="noFacts">
        <el-button size="small" @click="reloadFacts">重试</el-button>
      </EmptyState>
      <template v-if="view === 'papers'">
        <Documents v-if="papers" :page="page" :papers="papers" :story="facts?.story">
          <CustomText v-if="facts?.own.length" :parts="facts.own" :papers="papers" :run="edit" />
        </Documents>
        <EmptyState v-else-if="!noPapers" kind="loading" />
      </template>
      <CollectedFacts
        v-else-if="view === 'collected'"
        :id="params.path.id"
        :contract="page.contract_no"
      />
      <Settlement
        v-else-if="view === 'settlement'"
        :key="`settlement ${page.id}`"
        :loan="page.id"
        :seen="page"
        @changed="reloadAll"
      />
      <div v-else class="cols">
        <CaseProgress
          v-if="view === 'course'"
          :key="`course ${page.reference}`"
          :reference="page.reference"
          :loan="page.id"
          :seen="page"
          @changed="reloadAll"
        />
        <div v-else-if="view === 'claim'" :key="`claim ${page.id}`" class="stack">
          <ReceivedClaim v-if="page.taken_over" :page="page" />
          <Claim v-else :page="page" />
          <Deliveries :records="page.records" :delivery="page.delivery" />
          <FactList v-if="facts?.costs" class="no-print" :sheet="facts.costs" :run="edit" />
        </div>
        <div v-else-if="view === 'evidence'" :key="`evidence ${page.id}`" class="stack">
          <FactList v-if="facts?.evidence" class="no-print" :sheet="facts.evidence" :run="edit" />
          <div v-if="telling.length" class="tell no-print">
            <p class="note">法院已立案：补充的证据将列入清单，复核通过后提交法院。</p>
            <ActionButtons :acts="telling" small />
          </div>
          <EvidenceList :page="page" :papers="papers" :mendable="facts?.items" :run="edit" />
        </div>
        <div v-else :key="`parties ${page.id}`" class="stack">
          <EmptyState v-if="!facts && !noFacts" kind="loading" />
          <section v-else-if="facts && !facts.others.length" class="panel">
            <EmptyState kind="empty" title="暂无法列出当事人" says="原因和处理方法见上方提示。" />
          </section>
          <div v-else-if="isAtCourt" class="tell">
            <p class="note">以下为下一版本的内容。{{ staysAtCourt }}</p>
            <ActionButtons :acts="telling" small />
          </div>
          <FactList
            v-for="(sheet, i) in facts?.defendants"
            :key="i"
            :role="defendantLabel(i, facts!.defendants.length)"
            :sheet="sheet"
            :run="edit"
          />
          <FactList v-for="sheet in facts?.others" :key="sheet.title" :sheet="sheet" :run="edit" />
        </div>
        <SuitSidebar :page="page" :story="facts?.story" :has-parties="view !== 'parties'" />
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
  display: flex;
  gap: 4px;
  overflow-x: auto;
  scroll-margin-top: 60px;
}
.tabs button {
  border: 0;
  background: none;
  cursor: pointer;
  height: 42px;
  padding: 0 16px;
  border-bottom: 3px solid transparent;
  color: var(--ink-2);
  white-space: nowrap;
}
.tabs .on {
  border-color: var(--brand);
  color: var(--brand-dark);
  font-weight: 600;
}
.cols {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 340px;
  gap: var(--s4);
  align-items: start;
}
@media (max-width: 1240px) {
  .cols {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
