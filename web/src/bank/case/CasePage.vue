<script setup lang="ts">
import { computed, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import StatusBadge from '../../common/StatusBadge.vue'
import NextJudgment from '../judgment/NextJudgment.vue'
import { hasRobot } from '../robots/attention-counts'
import CurrentTasks from '../suit/CurrentTasks.vue'
import RobotCollectedData from '../suit/RobotCollectedData.vue'
import Settlement from '../suit/Settlement.vue'
import { isDraftAwaitingCosignatures } from '../suit/cosigning'
import { suitOrigin } from '../suit/types'
import type { EditableSuitFacts, SuitDocuments, SuitPageData } from '../suit/types'
import ViewTabs from '../ui/ViewTabs.vue'
import { provideSoleActions } from '../ui/sole-actions'
import CaseFacts from './CaseFacts.vue'
import CaseHeader from './CaseHeader.vue'
import CaseProperty from './CaseProperty.vue'
import CaseTimeline from './CaseTimeline.vue'
import DebtCard from './DebtCard.vue'
import NextStep from './NextStep.vue'
import OtherDeadlines from './OtherDeadlines.vue'
import SuitTab from './SuitTab.vue'
import { provideCase } from './use-case'

/** The frame of one case: its heading, the next step above the tabs, and the debt beside them. */
const props = defineProps<{
  page: SuitPageData
  papers?: SuitDocuments
  facts?: EditableSuitFacts
  reload: () => Promise<void>
}>()
const emit = defineEmits<{ content: []; done: [reference?: string] }>()
const route = useRoute()
const router = useRouter()
const theCase = provideCase(props)
provideSoleActions(() => props.page.reference)

/** The tasks about the complaint are the next step, unless the to-do list has an earlier one. */
const next = computed(() => {
  const step = theCase.days?.next
  return !props.page.now || step?.todo?.is_about_complaint === false ? step : undefined
})

const requestedTab = computed(() =>
  route.query.motion || route.query.view === 'memos' ? 'course' : route.query.view,
)
const views = computed(() => {
  const { reference, evidence, filed, is_at_counter: isAtCounter } = props.page
  const course = { key: 'course', name: '案件动态' }
  const papers = { key: 'papers', name: '文书' }
  const claim = { key: 'claim', name: '欠款计算' }
  const proof = { key: 'evidence', name: `证据 ${(reference && evidence.length) || ''}` }
  const parties = { key: 'parties', name: '当事人和担保' }
  const optional = (key: string, name: string, applies?: boolean) =>
    applies || requestedTab.value === key ? [{ key, name }] : []
  const settlement = optional('settlement', '和解', theCase.timeline?.summary.has_settlement)
  const things = theCase.timeline?.property.length
  const property = optional('property', `财产 ${things || ''}`, !!things)
  if (suitOrigin(reference)) return [course, parties, ...property, ...settlement]
  const isAtCourt = isAtCounter || (filed && !/^(unsent|supplement)$/.test(filed.stage))
  return [
    ...(isAtCourt
      ? [course, claim, papers, proof, parties]
      : [papers, claim, proof, parties, course]),
    ...property,
    ...settlement,
    ...optional('collected', '机器人采集', hasRobot.value),
  ]
})
const view = computed({
  get: () => (views.value.find(({ key }) => key === requestedTab.value) ?? views.value[0]!).key,
  set: (key) => {
    theCase.entering = undefined
    void router.replace({ query: { view: key } })
  },
})
/** The other tabs consist of panels of their own. */
const isOnePanel = computed(() => ['course', 'papers', 'property'].includes(view.value))
/** A draft's calculation begins with the same total as the debt. */
const showsDebt = computed(
  () => view.value !== 'claim' || props.page.total !== props.page.owed?.total || theCase.isFiled,
)

/** `?enter=judgment` opens the form for an operative part that waits. */
watch(
  () => theCase.stages.some(({ key, is_due: isDue }) => key === route.query.enter && isDue),
  (isRequested) => {
    const stage = theCase.stages.find(({ key }) => key === route.query.enter)
    if (isRequested)
      theCase.entering = stage?.acts.find((action) => action.besidePaper)?.besidePaper
  },
)
watch(
  () => theCase.entering,
  (action) => action && view.value !== 'course' && router.replace({ query: { view: 'course' } }),
)
</script>

<template>
  <CaseHeader />
  <div class="frame" :class="{ whole: theCase.entering }">
    <div class="main">
      <div class="panel step no-print">
        <NextJudgment :reference="page.reference" />
        <NextStep v-if="next" :next="next" />
        <CurrentTasks :page="page" :is-second="!!next" @done="emit('done', $event)" />
        <p v-if="isDraftAwaitingCosignatures(page.id)" role="status">
          <StatusBadge tone="wait">正在存证</StatusBadge>
          存证完成后自动继续起草。可浏览其他页面，请勿关闭本窗口。
        </p>
        <p v-if="theCase.errors.days" class="urgent" role="alert">
          期限加载失败：{{ theCase.errors.days }}
          <button type="button" class="link" @click="theCase.reload">重试</button>
        </p>
        <p v-if="theCase.errors.timeline && view !== 'course'" class="urgent" role="alert">
          案件动态加载失败：{{ theCase.errors.timeline }}
          <button type="button" class="link" @click="theCase.reload">重试</button>
        </p>
        <OtherDeadlines v-if="theCase.days" :days="theCase.days" :next="next" />
      </div>
      <div :class="{ panel: isOnePanel }">
        <ViewTabs
          v-model="view"
          class="tabs"
          :class="{ panel: !isOnePanel }"
          :views="views"
          label="本案"
          panel="view"
        />
        <div id="view" role="tabpanel" :aria-label="views.find(({ key }) => key === view)!.name">
          <CaseTimeline v-if="view === 'course'" />
          <CaseProperty v-else-if="view === 'property'" />
          <RobotCollectedData
            v-else-if="view === 'collected'"
            :id="page.reference || page.id"
            :contract="page.contract_no"
          />
          <Settlement
            v-else-if="view === 'settlement'"
            :loan="page.id"
            :reload-trigger="page"
            @changed="reload"
          />
          <SuitTab
            v-else
            :view="view"
            :papers="papers"
            :facts="facts"
            @vue:mounted="emit('content')"
          />
        </div>
      </div>
    </div>
    <div v-show="!theCase.entering" id="case-side" class="side">
      <DebtCard v-if="page.owed && showsDebt" class="first" :owed="page.owed" />
      <CaseFacts v-if="view !== 'papers'" />
    </div>
  </div>
</template>

<style scoped>
.frame {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 310px;
  gap: var(--s3);
}
.frame.whole {
  grid-template-columns: minmax(0, 1fr);
}
.main,
.side {
  display: flex;
  flex-direction: column;
  gap: var(--s3);
  min-width: 0;
}
.step {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 8px;
  padding: 12px 16px;
}
.step:not(:has(p, h2, summary)) {
  display: none;
}
.step > :deep(.next + .now) {
  padding-top: 8px;
  border-top: 1px solid var(--line);
}
.tabs {
  padding: 0 2px;
  border-bottom: 1px solid var(--line);
}
.tabs.panel {
  margin-bottom: var(--s3);
}
@media (max-width: 1100px) {
  .frame {
    display: flex;
    flex-direction: column;
  }
  .side {
    display: contents;
  }
  .first {
    order: -1;
  }
}
@media print {
  .frame {
    display: flex;
    flex-direction: column-reverse;
  }
}
</style>
