<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { formatDateWithYearIfFar, formatYuan } from '../../common/format'
import { useLoad } from '../../common/use-load'
import { hasPermission, session } from '../../common/session'
import CaseListTabs from '../cases/CaseListTabs.vue'
import CaseNumberAndDefendants from '../cases/CaseNumberAndDefendants.vue'
import { court } from '../client'
import {
  caseKeyString,
  JOINT_HEARING_CASES_MAX,
  bulkJudgmentRoute,
  useJointHearingCaseLoader,
} from '../joint-hearing/joint-hearing-cases'
import CaseJudgmentObstacles from '../joint-hearing/CaseJudgmentObstacles.vue'

/**
 * The stages by which the user can filter the cases awaiting judgment. The filters are kept in the
 * URL, so that they survive a visit to a case. The list is paged by the most cases that a judge can
 * decide in bulk, and the server recalculates only the claims on the current page.
 */
const STAGES = {
  heard: '已开庭',
  scheduled: '未开庭',
  judged: '已判决，待确认或送达',
  effect_due: '待确认生效',
}
const route = useRoute()
const router = useRouter()
const { data, error, isLoading, reload } = useLoad(() =>
  getDataOrThrow(court.GET('/api/judgments')),
)
const today = computed(() => session.value?.today ?? '')

const stage = computed(
  () =>
    (['scheduled', 'judged', 'effect_due'] as const).find((one) => one === route.query.stage) ??
    'heard',
)
const dateColumnTitle = computed(() =>
  ['judged', 'effect_due'].includes(stage.value) ? '判决日期' : '开庭日期',
)
const group = computed(() => data.value?.[stage.value] ?? { total: 0, rows: [] })
const days = computed(() => [...new Set(group.value.rows.map((row) => row.on))])
const judges = computed(() => [...new Set(group.value.rows.flatMap((row) => row.judge ?? []))])
const day = computed(() => days.value.find((one) => one === route.query.on) ?? '')
const judge = computed(() => judges.value.find((one) => one === route.query.judge) ?? '')
const filtered = computed(() =>
  group.value.rows.filter(
    (row) => (!day.value || row.on === day.value) && (!judge.value || row.judge === judge.value),
  ),
)
const pages = computed(() =>
  Math.max(1, Math.ceil(filtered.value.length / JOINT_HEARING_CASES_MAX)),
)
const page = computed(() =>
  Math.min(pages.value, Math.max(1, Math.floor(Number(route.query.page)) || 1)),
)
const rows = computed(() =>
  filtered.value.slice(
    (page.value - 1) * JOINT_HEARING_CASES_MAX,
    page.value * JOINT_HEARING_CASES_MAX,
  ),
)
const setListFiltersInUrl = (query: Record<string, string | number>) =>
  router.replace({ query: { ...route.query, page: undefined, ...query } })
const selectedOptionValue = (event: Event) => (event.target as HTMLSelectElement).value

const { loaded, errors, refresh, cancel } = useJointHearingCaseLoader()
const chosen = ref<string[]>([])
watch(
  () => rows.value.map(caseKeyString).join(),
  () => {
    chosen.value = []
    cancel()
    void refresh(rows.value)
  },
)
const areAllChosen = computed({
  get: () => !!rows.value.length && chosen.value.length === rows.value.length,
  set: (all) => (chosen.value = all ? rows.value.map(caseKeyString) : []),
})
const startBulkJudgment = () =>
  router.push(
    bulkJudgmentRoute(rows.value.filter((row) => chosen.value.includes(caseKeyString(row)))),
  )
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
    <section class="panel" aria-label="待判决">
      <div class="bar">
        <fieldset class="choices" aria-label="阶段">
          <label v-for="(name, key) in STAGES" :key="key"
            ><input
              type="radio"
              name="stage"
              :checked="stage === key"
              @change="setListFiltersInUrl({ stage: key })"
            />
            {{ name }} <span class="num">{{ data[key].total }}</span></label
          >
        </fieldset>
        <label v-if="days.length > 1"
          >{{ dateColumnTitle
          }}<select :value="day" @change="setListFiltersInUrl({ on: selectedOptionValue($event) })">
            <option value="">全部</option>
            <option v-for="one in days" :key="one" :value="one">
              {{ formatDateWithYearIfFar(today, one) }}
            </option>
          </select></label
        >
        <label v-if="judges.length > 1"
          >法官<select
            :value="judge"
            @change="setListFiltersInUrl({ judge: selectedOptionValue($event) })"
          >
            <option value="">全部</option>
            <option v-for="one in judges" :key="one">{{ one }}</option>
          </select></label
        >
      </div>
      <EmptyState
        v-if="!rows.length"
        kind="empty"
        title="暂无案件"
        says="案件排期开庭后列于此处，判项确认且判决书送达后移出，生效日到来后再次列出。"
      />
      <template v-else>
        <table class="grid">
          <thead>
            <tr>
              <th scope="col" class="tick">
                <input v-model="areAllChosen" type="checkbox" aria-label="选择本页全部案件" />
              </th>
              <th scope="col" class="case">案号和被告</th>
              <th scope="col" class="day">{{ dateColumnTitle }}</th>
              <th scope="col" class="sum right">标的额（元）</th>
              <th scope="col">待处理事项</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="row in rows" :key="caseKeyString(row)">
              <td>
                <input
                  v-model="chosen"
                  type="checkbox"
                  :value="caseKeyString(row)"
                  :aria-label="`选择${row.case_number}`"
                />
              </td>
              <td><CaseNumberAndDefendants :court-case="row" /></td>
              <td>
                {{ formatDateWithYearIfFar(today, row.on) }}
                <p v-if="!hasPermission('desk.rule') || !row.judge" class="soft">
                  {{ row.judge ?? '未分案' }}
                </p>
              </td>
              <td class="num right">{{ row.amount && formatYuan(row.amount) }}</td>
              <td>
                <span v-if="errors.has(caseKeyString(row))" role="alert"
                  >检查失败：{{ errors.get(caseKeyString(row)) }}
                  <button type="button" class="plainlink" @click="refresh([row])">
                    重试
                  </button></span
                >
                <CaseJudgmentObstacles
                  v-else-if="loaded.has(caseKeyString(row))"
                  :court-case="loaded.get(caseKeyString(row))!"
                />
                <span v-else class="soft">检查中</span>
              </td>
            </tr>
          </tbody>
        </table>
        <div class="bar foot no-print">
          <el-button type="primary" :disabled="!chosen.length" @click="startBulkJudgment"
            >批量办理{{ chosen.length ? ` ${chosen.length} 件` : '' }}</el-button
          >
          <span class="soft">勾选本页的案件，一次至多 {{ JOINT_HEARING_CASES_MAX }} 件。</span>
          <span v-if="group.total > group.rows.length" class="soft"
            >仅列出最早的 {{ group.rows.length }} 件。</span
          >
          <template v-if="pages > 1">
            <el-button
              class="push"
              data-moves
              :disabled="page === 1"
              @click="setListFiltersInUrl({ page: page - 1 })"
              >上一页</el-button
            >
            <span class="num">第 {{ page }} 页，共 {{ pages }} 页</span>
            <el-button
              data-moves
              :disabled="page === pages"
              @click="setListFiltersInUrl({ page: page + 1 })"
              >下一页</el-button
            >
          </template>
        </div>
      </template>
    </section>
  </template>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped src="../ui/form-fields.css"></style>
<style scoped src="../joint-hearing/joint-hearing.css"></style>
<style scoped>
.tick {
  width: 44px;
}
.case {
  width: 24%;
}
.day {
  width: 100px;
}
.sum {
  width: 120px;
}
</style>
