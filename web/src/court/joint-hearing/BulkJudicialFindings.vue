<script setup lang="ts">
import { computed, nextTick, reactive, ref } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import CaseNumberAndDefendants from '../cases/CaseNumberAndDefendants.vue'
import { casePagePath } from '../cases/case-actions'
import {
  REPAYMENTS_PANEL_ID,
  FINDING_RESULTS,
  sendJudicialFinding,
} from '../dispute/disputed-issues'
import LiabilityFinding from '../dispute/LiabilityFinding.vue'
import { caseKeyString, type ReloadCasesCallback } from '../bulk/chosen-cases'
import { needsJudicialFinding, type JointHearingCase } from './joint-hearing-cases'

/**
 * Lists, for the selected cases, the judicial findings that the judge can make with one click. The
 * judge makes all other findings on each case's disputed-issues page.
 */
const props = defineProps<{ cases: JointHearingCase[]; refresh: ReloadCasesCallback }>()
type OneClickFindingIssue = JointHearingCase['topics'][number]
const rows = computed(() =>
  props.cases.filter(
    (courtCase) =>
      courtCase.liabilities.length || courtCase.topics.length || needsJudicialFinding(courtCase),
  ),
)
const countFindingsNeedingFullReview = (courtCase: JointHearingCase) =>
  courtCase.obstacles.filter((o) => o.code === 'finding').length -
  courtCase.liabilities.filter((liability) => liability.is_open).length -
  courtCase.topics.filter((topic) => !topic.finding).length
const findUnruledRepaymentObstacle = (courtCase: JointHearingCase) =>
  courtCase.obstacles.find((o) => o.code === 'repayment')

/**
 * The table body that holds one row per case. After each finding, the focus moves to the button of
 * the next open finding in it, so that the judge can continue with Enter.
 */
const body = ref<HTMLElement>()
const focusNextOpenFinding = async (courtCase: JointHearingCase) => {
  await props.refresh([courtCase])
  await nextTick()
  const at = rows.value.findIndex((row) => caseKeyString(row) === caseKeyString(courtCase))
  const next = [...(body.value?.children ?? [])]
    .slice(Math.max(at, 0))
    .map((row) => row.querySelector<HTMLElement>('.el-button'))
    .find(Boolean)
  if (document.activeElement !== document.body) return
  next?.focus({ preventScroll: true })
  next?.closest('tr')?.scrollIntoView({ block: 'nearest' })
}

const sending = reactive(new Set<string>())
const refusals = reactive(new Map<string, string>())
const saveIssueAsProved = async (courtCase: JointHearingCase, topic: OneClickFindingIssue) => {
  const key = caseKeyString(courtCase)
  if (sending.has(key)) return
  sending.add(key)
  refusals.delete(key)
  try {
    await sendJudicialFinding(courtCase, { act: 'save', issue: topic.key, result: 'proved' })
    await focusNextOpenFinding(courtCase)
  } catch (refused) {
    refusals.set(key, (refused as Error).message)
  }
  sending.delete(key)
}
const findingResultLabel = (topic: OneClickFindingIssue) =>
  FINDING_RESULTS[topic.finding?.result as keyof typeof FINDING_RESULTS]
</script>

<template>
  <EmptyState
    v-if="!rows.length"
    kind="empty"
    title="暂无待认定的事项"
    says="被告未提出异议且与证据相符的事项，草稿按系统的建议认定。"
  />
  <div v-else>
    <p class="bar soft">
      保证责任、物的担保和费用须由法官逐项审查。点击按钮即按原告的请求认定，随后可按 Enter
      认定下一项。
    </p>
    <table class="grid" aria-label="待认定的事项">
      <thead>
        <tr>
          <th scope="col" class="case">案号和被告</th>
          <th scope="col">认定</th>
        </tr>
      </thead>
      <tbody ref="body">
        <tr v-for="courtCase in rows" :key="caseKeyString(courtCase)">
          <td><CaseNumberAndDefendants :court-case="courtCase" /></td>
          <td>
            <LiabilityFinding
              v-for="liability in courtCase.liabilities"
              :key="liability.key"
              :court-case="courtCase"
              :liability="liability"
              @found="focusNextOpenFinding(courtCase)"
            />
            <div
              v-for="topic in courtCase.topics"
              :key="topic.key"
              role="group"
              :aria-label="topic.title"
            >
              <p class="choices">
                <b>{{ topic.title }}</b>
                <template v-if="topic.finding">
                  {{ findingResultLabel(topic) }}
                  <RouterLink :to="`${casePagePath(courtCase)}/contest`">修改认定</RouterLink>
                </template>
                <el-button v-else @click="saveIssueAsProved(courtCase, topic)">予以认定</el-button>
                <span class="note">{{ topic.remark }}</span>
              </p>
              <dl class="pairs">
                <template v-for="{ what, text } in topic.claims" :key="what">
                  <dt>{{ what }}</dt>
                  <dd>{{ text }}</dd>
                </template>
              </dl>
            </div>
            <p v-if="refusals.has(caseKeyString(courtCase))" class="refusal" role="alert">
              {{ refusals.get(caseKeyString(courtCase)) }}
            </p>
            <p v-if="countFindingsNeedingFullReview(courtCase) > 0">
              <StatusBadge tone="warn" plain
                >{{
                  countFindingsNeedingFullReview(courtCase)
                }}
                项有争议或存疑，须查阅材料后认定</StatusBadge
              >
              <RouterLink :to="`${casePagePath(courtCase)}/contest`">前往认定</RouterLink>
            </p>
            <p v-if="findUnruledRepaymentObstacle(courtCase)">
              <StatusBadge tone="warn" plain>{{
                findUnruledRepaymentObstacle(courtCase)?.text
              }}</StatusBadge>
              <RouterLink :to="`${casePagePath(courtCase)}/contest#${REPAYMENTS_PANEL_ID}`"
                >前往认定</RouterLink
              >
            </p>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped src="../ui/form-fields.css"></style>
<style scoped src="../bulk/bulk.css"></style>
<style scoped>
tr {
  scroll-margin: 120px;
}
.pairs {
  margin: 6px 0;
}
.mark {
  margin-right: 12px;
  white-space: normal;
}
</style>
