<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { caseKeyString, type ListedCase } from '../bulk/chosen-cases'
import TickedCaseList from '../bulk/TickedCaseList.vue'
import CaseListTabs from '../cases/CaseListTabs.vue'
import { court } from '../client'
import {
  JOINT_HEARING_CASES_MAX,
  bulkJudgmentRoute,
  useJointHearingCaseLoader,
} from '../joint-hearing/joint-hearing-cases'
import CaseJudgmentObstacles from '../joint-hearing/CaseJudgmentObstacles.vue'

/** The cases that await judgment. The server recalculates only the claims on the current page. */
const STAGES = [
  ['heard', '已开庭'],
  ['scheduled', '未开庭'],
  ['judged', '已判决，待确认或送达'],
  ['effect_due', '待确认生效'],
] as const
const route = useRoute()
const router = useRouter()
const { data, error, isLoading, reload } = useLoad(() =>
  getDataOrThrow(court.GET('/api/judgments')),
)
const stage = computed(() => STAGES.find(([key]) => key === route.query.stage)?.[0] ?? 'heard')

const { loaded, errors, refresh, cancel } = useJointHearingCaseLoader()
const checkShownCases = (rows: ListedCase[]) => {
  cancel()
  void refresh(rows)
}
</script>

<template>
  <EmptyState v-if="error" kind="error" title="案件加载失败" :says="error"
    ><el-button @click="reload">重试</el-button></EmptyState
  >
  <EmptyState v-if="!data && isLoading" kind="loading" />
  <template v-if="data">
    <h1>
      {{ data.heard.total ? `${data.heard.total} 件已开庭，待判决` : '暂无已开庭待判决的案件' }}
    </h1>
    <CaseListTabs :to-judge="data.heard.total" />
    <TickedCaseList
      v-slot="{ row }"
      name="待判决"
      :stages="STAGES.map(([key, name]) => ({ key, name, total: data![key].total }))"
      :stage="stage"
      :group="data[stage]"
      :date-title="['judged', 'effect_due'].includes(stage) ? '判决日期' : '开庭日期'"
      :cases-max="JOINT_HEARING_CASES_MAX"
      empty-hint="案件排期开庭后列于此处，判项确认且判决书送达后移出，生效日到来后再次列出。"
      @show="checkShownCases"
      @start="router.push(bulkJudgmentRoute($event))"
    >
      <span v-if="errors.has(caseKeyString(row))" role="alert"
        >检查失败：{{ errors.get(caseKeyString(row)) }}
        <button type="button" class="plainlink" @click="refresh([row])">重试</button></span
      >
      <CaseJudgmentObstacles
        v-else-if="loaded.has(caseKeyString(row))"
        :court-case="loaded.get(caseKeyString(row))!"
      />
      <span v-else class="soft">检查中</span>
    </TickedCaseList>
  </template>
</template>

<style scoped src="../cases/case-tables.css"></style>
