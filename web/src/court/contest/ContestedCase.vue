<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { sendAttemptCount } from '../../common/pending-actions'
import EmptyState from '../../common/EmptyState.vue'
import { monthDay, formatYuan } from '../../common/format'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { useLoad } from '../../common/use-load'
import CaseRecords from '../cases/CaseRecords.vue'
import { casePagePath, mayActInCase } from '../cases/cases'
import CaseTabs from '../cases/CaseTabs.vue'
import {
  issuesWith,
  loadContest,
  REPAYMENTS_PANEL,
  RESULTS,
  sendFinding,
  silentDefendantsText,
  type JudicialFindingRequest,
  type Issue,
} from './contest'
import ContestCalculation from './ContestCalculation.vue'
import ContestExhibits from './ContestExhibits.vue'
import ContestIssue from './ContestIssue.vue'
import ContestSum from './ContestSum.vue'
import DefendantRequests from '../defendants/DefendantRequests.vue'
import { defendantFileAt, loadDefendants } from '../defendants/defendants'
import FindingForm from './FindingForm.vue'
import JudgmentDraft from '../judgments/JudgmentDraft.vue'
import LiabilityFinding from './LiabilityFinding.vue'
import OpenPoints from '../filings/OpenPoints.vue'
import PendingChallenges from '../rulings/PendingChallenges.vue'
import RepaymentRulings from './RepaymentRulings.vue'

/**
 * A contested case's page. Disputed issues are expanded. The others are folded unless they need the
 * judge's attention.
 */
const props = defineProps<{ organisation: string; reference: string }>()
const { data, error, isLoading, reload } = useLoad(() => loadContest(props))
const { data: defendants, reload: reloadDefendants } = useLoad(() => loadDefendants(props))
watch(sendAttemptCount, reloadDefendants)

const answers = computed(
  () =>
    defendants.value?.parties.flatMap((who) =>
      who.papers.filter((paper) => paper.kind === 'answer').map((paper) => ({ who, paper })),
    ) ?? [],
)
const disputed = computed(() => issuesWith(data.value, 'objects'))
const silent = computed(() => issuesWith(data.value, 'silent'))
const folded = computed(() =>
  [
    { name: '未发表意见', says: '不视为认可，请当庭询问', issues: silent.value },
    {
      name: '无争议事实',
      says: '全部被告均明确表示无异议',
      issues: issuesWith(data.value, 'agrees'),
    },
  ].filter((group) => group.issues.length),
)
const heading = computed(
  () =>
    [
      disputed.value.length && `争议焦点 ${disputed.value.length} 项`,
      silent.value.length && `未发表意见 ${silent.value.length} 项`,
    ]
      .filter(Boolean)
      .join('，') || '被告对各项主张均无异议',
)
const may = (act: string) => !!data.value && mayActInCase(data.value, act)
const isLocked = computed(
  () => !!data.value?.is_above || !['draft', 'due'].includes(data.value?.stage ?? ''),
)
const canFind = computed(() => may('desk.find') && !isLocked.value)
const send = async (body: JudicialFindingRequest) => {
  data.value = await sendFinding(props, body)
}
const needsJudge = (issue: Issue) =>
  canFind.value && (issue.is_open || !!(issue.finding && issue.remark))
const standingOf = (issue: Issue) => {
  if (issue.finding) return '（已认定）'
  if (!canFind.value) return ''
  if (issue.proposal) return `（建议${RESULTS[issue.proposal]}）`
  return issue.is_open ? '（待认定）' : ''
}
const goTo = (key: string) => {
  const panel = document.getElementById(key)
  if (panel instanceof HTMLDetailsElement) panel.open = true
  panel?.scrollIntoView()
  panel?.querySelector<HTMLElement>('input[type=radio], select, .rulings button')?.focus()
}
/** The panel to scroll to. The obstacles on the case's page link to their panels by this hash. */
const { hash } = useRoute()
watch(
  () => !!data.value,
  () => hash && nextTick(() => goTo(hash.slice(1))),
)
const showsSteps = ref(false)

const router = useRouter()
const openSheet = () => void router.push(`${casePagePath(props)}/sheet`)
const move = (by: number) => {
  const panels = [...document.querySelectorAll<HTMLElement>('main article')]
  panels[panels.findIndex((panel) => panel.contains(document.activeElement)) + by]?.focus()
}
useKeyboardShortcuts({ j: () => move(1), k: () => move(-1), p: openSheet })
</script>

<template>
  <EmptyState v-if="error" kind="error" title="争议焦点加载失败" :says="error"
    ><el-button @click="reload">重试</el-button></EmptyState
  >
  <EmptyState v-if="!data && isLoading" kind="loading" />
  <template v-if="data">
    <div class="head">
      <h1>{{ heading }}</h1>
      <el-button class="no-print" @click="openSheet">打印争议焦点整理表</el-button>
    </div>
    <p class="line">
      <b class="num">{{ data.case_number ?? data.reference }}</b>
      <span>{{ data.plaintiffs.join('、') }} 诉 {{ data.defendants.join('、') }}</span>
      <span v-if="data.amount" class="num">原告请求 {{ formatYuan(data.amount) }} 元</span>
      <span v-if="data.hearing_on">{{ monthDay(data.hearing_on) }}开庭</span>
    </p>
    <CaseTabs :one="data" />
    <OpenPoints v-bind="props" />
    <PendingChallenges v-if="!data.is_above" v-bind="props" />
    <div class="cols">
      <div class="issues">
        <p v-if="answers.length" class="line">
          答辩状全文
          <a
            v-for="({ who, paper }, i) in answers"
            :key="i"
            :href="defendantFileAt(data, who, paper.number)"
            target="_blank"
            rel="noopener"
            >{{ who.label }}（{{ monthDay(paper.came_on) }}，{{
              paper.is_on_paper ? '纸质' : `${paper.by}提交`
            }}{{ paper.is_late ? '，逾期' : '' }}）</a
          >
        </p>
        <article
          v-for="(issue, i) in disputed"
          :id="issue.key"
          :key="issue.key"
          class="panel"
          tabindex="-1"
          :aria-label="issue.title"
        >
          <h2>{{ i + 1 }}. {{ issue.title }}</h2>
          <ContestIssue :contest="data" :issue="issue" />
          <FindingForm
            v-if="canFind || issue.finding"
            :contest="data"
            :issue="issue"
            :is-locked="isLocked"
            :send="send"
            @go="goTo"
          />
        </article>
        <CaseRecords :id="REPAYMENTS_PANEL" :one="data" :records="data.records">
          <RepaymentRulings
            v-if="data.recorded_repayments.length"
            :repayments="data.recorded_repayments"
            :can-find="canFind"
            :send="send"
          />
        </CaseRecords>
        <section
          v-if="may('desk.find') || (data.is_above && data.stage === 'entered')"
          class="panel"
          aria-label="责任承担"
        >
          <h2>责任承担</h2>
          <LiabilityFinding
            v-for="liability in data.liabilities"
            :id="liability.key"
            :key="liability.key"
            class="liability"
            :one="data"
            :liability="liability"
            :is-locked="isLocked"
            @found="data = $event"
          />
        </section>
        <section v-for="group in folded" :key="group.name" class="panel" :aria-label="group.name">
          <h2>
            {{ group.name }} {{ group.issues.length }} 项<span class="note">{{ group.says }}</span>
          </h2>
          <details
            v-for="issue in group.issues"
            :id="issue.key"
            :key="issue.key"
            :open="needsJudge(issue)"
          >
            <summary>
              {{ issue.title }}{{ standingOf(issue)
              }}<span class="note">{{ silentDefendantsText(issue) }}</span>
            </summary>
            <ContestIssue :contest="data" :issue="issue" />
            <FindingForm
              v-if="canFind || issue.finding"
              :contest="data"
              :issue="issue"
              :is-locked="isLocked"
              :send="send"
              @go="goTo"
            />
          </details>
        </section>
        <JudgmentDraft
          v-if="may('desk.find')"
          :one="data"
          :revision="data"
          is-on-contest
          @go="goTo"
        />
        <section v-if="data.sum.result" class="panel" aria-label="计算过程">
          <h2>
            计算过程<a
              class="note"
              :href="`/api${casePagePath(data)}/calculation.pdf`"
              :download="`${data.case_number ?? data.reference}利息计算表.pdf`"
              >下载利息计算表</a
            >
          </h2>
          <details @toggle="showsSteps = ($event.target as HTMLDetailsElement).open">
            <summary>查看逐段算式</summary>
            <ContestCalculation v-if="showsSteps" :contest="data" />
          </details>
        </section>
        <section class="panel" aria-label="双方全部证据">
          <h2>双方全部证据 {{ data.evidence.length }} 份</h2>
          <ContestExhibits :contest="data" :exhibits="data.evidence" />
          <p class="note legend">
            粗线：可证明未改动的期间。点线：无法证明的期间。细线：原始记录存证后的期间。原告的证据按名称归入各项争议，可能有遗漏。核验不等于认定。
          </p>
        </section>
      </div>
      <div class="side">
        <DefendantRequests v-if="defendants && may('desk.rule')" :one="defendants" />
        <ContestSum class="total" :contest="data" :is-locked="isLocked" :send="send" />
      </div>
    </div>
  </template>
</template>

<style scoped src="../cases/case-head.css"></style>
<style scoped>
.cols {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 16px;
  overflow-wrap: anywhere;
}
.issues > * {
  margin-bottom: 16px;
}
article,
details,
.liability {
  scroll-margin-top: 68px;
}
.liability {
  padding: 10px 18px;
  border-top: 1px solid var(--line);
}
h2,
.legend {
  padding: 10px 18px;
}
h2 .note,
summary .note {
  margin-left: 12px;
  font-weight: 400;
}
summary {
  padding: 8px 18px;
  border-top: 1px solid var(--line);
  cursor: pointer;
}
@media (min-width: 1000px) {
  .cols {
    grid-template-columns: minmax(0, 1fr) 270px;
  }
  .total {
    position: sticky;
    top: 68px;
  }
}
</style>
