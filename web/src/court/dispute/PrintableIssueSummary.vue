<script setup lang="ts">
import { computed, onMounted, onUnmounted } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { longDate } from '../../common/format'
import { describeRecordedRepayment, listRecordedRepayments } from '../../common/recorded-repayments'
import { useLoad } from '../../common/use-load'
import { session } from '../../common/session'
import { casePagePath } from '../cases/case-actions'
import { joinClauses } from '../ui/join-clauses'
import {
  exhibitVerificationBadge,
  issuesWithDefendantStance,
  loadCaseDispute,
  describeDefendantOpinion,
  describeSilentDefendants,
  describeUnproved,
  type DisputeExhibit,
} from './disputed-issues'

/** The printed summary of issues. The parties sign it, so it shows none of the judge's findings. */
const props = defineProps<{ organisation: string; reference: string }>()
const { data, error, isLoading, reload } = useLoad(() => loadCaseDispute(props))
const disputed = computed(() => issuesWithDefendantStance(data.value, 'objects'))
const agreed = computed(() =>
  issuesWithDefendantStance(data.value, 'agrees').map((issue) => issue.title),
)
const silent = computed(() => {
  const issues = issuesWithDefendantStance(data.value, 'silent')
  const titlesOf = (why: string) =>
    issues.filter((i) => describeSilentDefendants(i) === why).map((i) => i.title)
  return [...new Set(issues.map(describeSilentDefendants))].map(
    (why) => `${titlesOf(why).join('、')}（${why}）`,
  )
})
const recordsLine = computed(() => {
  if (!data.value) return ''
  const { summary, uncovered, uncovered_words } = data.value.records
  return [
    summary,
    ...uncovered.map(({ from, to }) => `${longDate(from)}至${longDate(to)}，${uncovered_words}`),
    ...listRecordedRepayments(data.value.records).map(describeRecordedRepayment),
    '原告从未存证的还款无法查知',
  ].join('；')
})
const formatExhibitCitation = (exhibit: DisputeExhibit) =>
  `${exhibit.defendant?.exhibit ?? `原告证据 ${exhibit.number}`}：${exhibit.name}（${exhibitVerificationBadge(exhibit).short}${exhibit.response ? `；原告质证：${exhibit.response.stances}` : ''}）`
const printIssueSummary = () => window.print()
// Print this court document without the staff UI's header.
onMounted(() => document.querySelector('.desk > header')?.classList.add('no-print'))
onUnmounted(() => document.querySelector('.desk > header')?.classList.remove('no-print'))
</script>

<template>
  <EmptyState v-if="error" kind="error" title="争议焦点加载失败" :says="error"
    ><el-button @click="reload">重试</el-button></EmptyState
  >
  <EmptyState v-if="!data && isLoading" kind="loading" />
  <template v-if="data && session">
    <p class="bar no-print">
      <RouterLink :to="`${casePagePath(data)}/contest`">返回争议焦点</RouterLink>
      <el-button type="primary" @click="printIssueSummary">打印</el-button>
    </p>
    <article>
      <h1>争议焦点整理表</h1>
      <table>
        <colgroup>
          <col class="title" />
          <col />
          <col />
          <col class="remarks" />
        </colgroup>
        <thead>
          <tr>
            <td colspan="4" class="case">
              {{ data.case_number ?? data.reference }}<br />原告
              {{ data.plaintiffs.join('、') }}&emsp;被告 {{ data.defendants.join('、') }}
            </td>
          </tr>
          <tr>
            <th scope="col">争议焦点</th>
            <th scope="col">原告主张</th>
            <th scope="col">被告意见</th>
            <th scope="col">当庭说明</th>
          </tr>
        </thead>
        <tbody v-for="(issue, i) in disputed" :key="issue.key">
          <tr>
            <th scope="row" rowspan="2">{{ i + 1 }}. {{ issue.title }}</th>
            <td>{{ issue.claims.map((claim) => claim.text).join('') }}</td>
            <td>
              <p v-for="opinion in issue.opinions" :key="opinion.place">
                <b>{{ opinion.name }}</b> {{ joinClauses(describeDefendantOpinion(opinion)) }}
              </p>
            </td>
            <td rowspan="2"></td>
          </tr>
          <tr>
            <td colspan="2" class="small">
              <p>
                <b>证据</b> {{ issue.evidence.map(formatExhibitCitation).join('；') || '无' }}。
              </p>
              <p><b>核验可证明</b> {{ issue.verification.proved.join('；') || '无' }}。</p>
              <p><b>核验不能证明</b> {{ describeUnproved(issue) }}。</p>
            </td>
          </tr>
        </tbody>
        <tbody v-if="!disputed.length">
          <tr>
            <td colspan="4">暂无已录入的异议。</td>
          </tr>
        </tbody>
      </table>
      <div class="end">
        <p v-if="data.records.result !== 'none' || listRecordedRepayments(data.records).length">
          <b>还款记录完整性</b> {{ recordsLine }}。
        </p>
        <p><b>未发表意见，待当庭询问</b> {{ silent.join('；') || '无' }}。</p>
        <p><b>无争议事实</b> {{ agreed.join('、') || '无' }}。</p>
        <p class="sign"><span>审判员</span><span>书记员</span><span>原告</span><span>被告</span></p>
        <p class="small">
          {{ session.house }}&emsp;{{ longDate(session.today) }}&emsp;核验结果不是法院的认定。
        </p>
      </div>
    </article>
  </template>
</template>

<style scoped>
.bar,
article {
  max-width: 210mm;
  margin: 0 auto 12px;
}
.bar {
  display: flex;
  align-items: center;
  justify-content: space-between;
}
article {
  padding: 16mm 15mm;
  background: #fff;
  color: #000;
  font: 9.5pt/1.45 var(--song);
  overflow-wrap: anywhere;
}
h1,
th,
b {
  font-family: var(--sans);
  font-weight: 600;
}
h1 {
  font-size: 16pt;
  text-align: center;
}
table {
  table-layout: fixed;
}
th,
td {
  padding: 1mm 1.5mm;
  border: 1px solid #000;
  vertical-align: top;
}
.case {
  padding-bottom: 2mm;
  border: 0;
  text-align: center;
}
.title {
  width: 10%;
}
.remarks {
  width: 14%;
}
.small {
  font-size: 8.5pt;
}
tbody,
.end {
  break-inside: avoid;
}
.end {
  margin-top: 2mm;
}
.sign {
  display: grid;
  grid-template-columns: repeat(4, 1fr);
  margin: 7mm 0 4mm;
}
@media print {
  article {
    margin: 0;
    padding: 0 1px;
  }
}
</style>
