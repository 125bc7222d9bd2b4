<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { sendAttemptCount } from '../../common/pending-actions'
import EmptyState from '../../common/EmptyState.vue'
import { monthDay, formatYuan } from '../../common/format'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { useLoad } from '../../common/use-load'
import CaseLoanRecords from '../cases/CaseLoanRecords.vue'
import { casePagePath, mayActInCase } from '../cases/case-actions'
import CaseTabs from '../cases/CaseTabs.vue'
import {
  issuesWithDefendantStance,
  loadCaseDispute,
  REPAYMENTS_PANEL_ID,
  FINDING_RESULTS,
  sendJudicialFinding,
  describeSilentDefendants,
  type JudicialFindingRequest,
  type DisputeIssue,
} from './disputed-issues'
import ClaimCalculationSteps from './ClaimCalculationSteps.vue'
import DisputeExhibits from './DisputeExhibits.vue'
import IssueStatementsAndEvidence from './IssueStatementsAndEvidence.vue'
import RecalculatedClaimAmount from './RecalculatedClaimAmount.vue'
import DefendantRequests from '../defendants/DefendantRequests.vue'
import { defendantDocumentUrl, loadDefendants } from '../defendants/defendant-actions'
import JudicialFindingForm from './JudicialFindingForm.vue'
import JudgmentDraft from '../judgments/JudgmentDraft.vue'
import LiabilityFinding from './LiabilityFinding.vue'
import OpenFilingProblems from '../filings/OpenFilingProblems.vue'
import PendingJurisdictionChallenges from '../rulings/PendingJurisdictionChallenges.vue'
import RepaymentRulings from './RepaymentRulings.vue'

/**
 * The page of a case's disputed issues. Issues that a defendant disputes are expanded. The other
 * issues are collapsed unless they need the judge's attention.
 */
const props = defineProps<{ organisation: string; reference: string }>()
const { data, error, isLoading, reload } = useLoad(() => loadCaseDispute(props))
const { data: defendants, reload: reloadDefendants } = useLoad(() => loadDefendants(props))
watch(sendAttemptCount, reloadDefendants)

const answers = computed(
  () =>
    defendants.value?.parties.flatMap((defendant) =>
      defendant.papers
        .filter((paper) => paper.kind === 'answer')
        .map((paper) => ({ defendant, paper })),
    ) ?? [],
)
const disputed = computed(() => issuesWithDefendantStance(data.value, 'objects'))
const silent = computed(() => issuesWithDefendantStance(data.value, 'silent'))
const folded = computed(() =>
  [
    { name: '未发表意见', says: '不视为认可，请当庭询问', issues: silent.value },
    {
      name: '无争议事实',
      says: '全部被告均明确表示无异议',
      issues: issuesWithDefendantStance(data.value, 'agrees'),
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
const hasPermissionInCase = (permission: string) =>
  !!data.value && mayActInCase(data.value, permission)
const isLocked = computed(
  () => !!data.value?.is_above || !['draft', 'due'].includes(data.value?.stage ?? ''),
)
const canFind = computed(() => hasPermissionInCase('desk.find') && !isLocked.value)
const submitJudicialFinding = async (body: JudicialFindingRequest) => {
  data.value = await sendJudicialFinding(props, body)
}
const issueNeedsJudgeAttention = (issue: DisputeIssue) =>
  canFind.value && (issue.is_open || !!(issue.finding && issue.remark))
const findingStatusText = (issue: DisputeIssue) => {
  if (issue.finding) return '（已认定）'
  if (!canFind.value) return ''
  if (issue.proposal) return `（建议${FINDING_RESULTS[issue.proposal]}）`
  return issue.is_open ? '（待认定）' : ''
}
const scrollToPanel = (panelId: string) => {
  const panel = document.getElementById(panelId)
  if (panel instanceof HTMLDetailsElement) panel.open = true
  panel?.scrollIntoView()
  panel?.querySelector<HTMLElement>('input[type=radio], select, .rulings button')?.focus()
}
/**
 * The URL's hash names the panel to scroll to. Links from the list of obstacles to judgment use it.
 */
const { hash } = useRoute()
watch(
  () => !!data.value,
  () => hash && nextTick(() => scrollToPanel(hash.slice(1))),
)
const showsSteps = ref(false)

const router = useRouter()
const openPrintableIssueSummary = () => void router.push(`${casePagePath(props)}/sheet`)
const focusAdjacentIssue = (offset: number) => {
  const panels = [...document.querySelectorAll<HTMLElement>('main article')]
  panels[panels.findIndex((panel) => panel.contains(document.activeElement)) + offset]?.focus()
}
useKeyboardShortcuts({
  j: () => focusAdjacentIssue(1),
  k: () => focusAdjacentIssue(-1),
  p: openPrintableIssueSummary,
})
</script>

<template>
  <EmptyState v-if="error" kind="error" title="争议焦点加载失败" :says="error"
    ><el-button @click="reload">重试</el-button></EmptyState
  >
  <EmptyState v-if="!data && isLoading" kind="loading" />
  <template v-if="data">
    <div class="head">
      <h1>{{ heading }}</h1>
      <el-button class="no-print" @click="openPrintableIssueSummary">打印争议焦点整理表</el-button>
    </div>
    <p class="line">
      <b class="num">{{ data.case_number ?? data.reference }}</b>
      <span>{{ data.plaintiffs.join('、') }} 诉 {{ data.defendants.join('、') }}</span>
      <span v-if="data.amount" class="num">原告请求 {{ formatYuan(data.amount) }} 元</span>
      <span v-if="data.hearing_on">{{ monthDay(data.hearing_on) }}开庭</span>
    </p>
    <CaseTabs :court-case="data" />
    <OpenFilingProblems v-bind="props" />
    <PendingJurisdictionChallenges v-if="!data.is_above" v-bind="props" />
    <div class="cols">
      <div class="issues">
        <p v-if="answers.length" class="line">
          答辩状全文
          <a
            v-for="({ defendant, paper }, i) in answers"
            :key="i"
            :href="defendantDocumentUrl(data, defendant, paper.number)"
            target="_blank"
            rel="noopener"
            >{{ defendant.label }}（{{ monthDay(paper.came_on) }}，{{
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
          <IssueStatementsAndEvidence :dispute="data" :issue="issue" />
          <JudicialFindingForm
            v-if="canFind || issue.finding"
            :dispute="data"
            :issue="issue"
            :is-locked="isLocked"
            :send="submitJudicialFinding"
            @go="scrollToPanel"
          />
        </article>
        <CaseLoanRecords :id="REPAYMENTS_PANEL_ID" :court-case="data" :records="data.records">
          <RepaymentRulings
            v-if="data.recorded_repayments.length"
            :repayments="data.recorded_repayments"
            :can-find="canFind"
            :send="submitJudicialFinding"
          />
        </CaseLoanRecords>
        <section
          v-if="hasPermissionInCase('desk.find') || (data.is_above && data.stage === 'entered')"
          class="panel"
          aria-label="责任承担"
        >
          <h2>责任承担</h2>
          <LiabilityFinding
            v-for="liability in data.liabilities"
            :id="liability.key"
            :key="liability.key"
            class="liability"
            :court-case="data"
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
            :open="issueNeedsJudgeAttention(issue)"
          >
            <summary>
              {{ issue.title }}{{ findingStatusText(issue)
              }}<span class="note">{{ describeSilentDefendants(issue) }}</span>
            </summary>
            <IssueStatementsAndEvidence :dispute="data" :issue="issue" />
            <JudicialFindingForm
              v-if="canFind || issue.finding"
              :dispute="data"
              :issue="issue"
              :is-locked="isLocked"
              :send="submitJudicialFinding"
              @go="scrollToPanel"
            />
          </details>
        </section>
        <JudgmentDraft
          v-if="hasPermissionInCase('desk.find')"
          :court-case="data"
          :revision="data"
          is-on-dispute-page
          @go="scrollToPanel"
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
            <ClaimCalculationSteps v-if="showsSteps" :dispute="data" />
          </details>
        </section>
        <section class="panel" aria-label="双方全部证据">
          <h2>双方全部证据 {{ data.evidence.length }} 份</h2>
          <DisputeExhibits :dispute="data" :exhibits="data.evidence" />
          <p class="note legend">
            粗线：可证明未改动的期间。点线：无法证明的期间。细线：原始记录存证后的期间。原告的证据按名称归入各项争议，可能有遗漏。核验不等于认定。
          </p>
        </section>
      </div>
      <div class="side">
        <DefendantRequests
          v-if="defendants && hasPermissionInCase('desk.rule')"
          :court-case="defendants"
        />
        <RecalculatedClaimAmount
          class="total"
          :dispute="data"
          :is-locked="isLocked"
          :send="submitJudicialFinding"
        />
      </div>
    </div>
  </template>
</template>

<style scoped src="../cases/case-header.css"></style>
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
