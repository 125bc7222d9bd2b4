<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import TickedCaseList from '../bulk/TickedCaseList.vue'
import CaseListTabs from '../cases/CaseListTabs.vue'
import { court } from '../client'
import {
  PRETRIAL_CASES_MAX,
  PRETRIAL_LIST,
  PRETRIAL_STEPS,
  PRETRIAL_STEP_KEYS,
  isStepDue,
  pretrialRoute,
  type PretrialStep,
} from './pretrial-cases'

/** The cases with a step that is due before their hearing. */
const route = useRoute()
const router = useRouter()
const { data, error, isLoading, reload } = useLoad(() => getDataOrThrow(court.GET('/api/pretrial')))
const step = computed(() => PRETRIAL_STEP_KEYS.find((key) => key === route.query.stage))
const groupOf = (key: PretrialStep) => {
  const rows = data.value!.rows.filter((row) => isStepDue(row, key))
  return { total: rows.length, rows }
}
const stages = computed(() => [
  { key: 'all', name: '全部', total: data.value!.total },
  ...PRETRIAL_STEP_KEYS.map((key) => ({
    key,
    name: PRETRIAL_STEPS[key].state,
    total: groupOf(key).total,
  })),
])
</script>

<template>
  <EmptyState v-if="error" kind="error" title="案件加载失败" :says="error"
    ><el-button @click="reload">重试</el-button></EmptyState
  >
  <EmptyState v-if="!data && isLoading" kind="loading" />
  <template v-if="data">
    <h1>{{ data.total ? `${data.total} 件待庭前准备` : '暂无待庭前准备的案件' }}</h1>
    <CaseListTabs :to-prepare="data.total" />
    <TickedCaseList
      v-slot="{ row }"
      :name="PRETRIAL_LIST.name"
      :stages="stages"
      :stage="step ?? 'all'"
      :group="step ? groupOf(step) : data"
      date-title="立案日期"
      :cases-max="PRETRIAL_CASES_MAX"
      empty-hint="案件取得案号后列于此处，各项办完或开庭日到来后移出。"
      @start="router.push(pretrialRoute($event, step))"
    >
      {{ row.pretrial.map((key) => PRETRIAL_STEPS[key].state).join('、') }}
    </TickedCaseList>
  </template>
</template>
