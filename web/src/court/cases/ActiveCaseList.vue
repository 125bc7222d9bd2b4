<script setup lang="ts">
import { computed, watch } from 'vue'
import HolidayNote from '../../common/HolidayNote.vue'
import { sendAttemptCount } from '../../common/pending-actions'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { formatDateWithYearIfFar, daysBetween, daysLeftText, formatYuan } from '../../common/format'
import { useLoad } from '../../common/use-load'
import StatusBadge from '../../common/StatusBadge.vue'
import { hasPermission, session } from '../../common/session'
import ListExportButtons from '../../common/ListExportButtons.vue'
import type { ExportColumn } from '../../common/list-export'
import { IMPORTS_PAGE_PATH } from '../case-system/case-files'
import CaseListTabs from './CaseListTabs.vue'
import { casePagePath } from './case-actions'
import { court } from '../client'
import { defendantsPagePath } from '../defendants/defendant-actions'
import { abbreviatePartyNames } from '../filings/review-queue'

/**
 * The user's active cases in groups: those that need action, those with a scheduled hearing, those
 * whose operative part needs correcting, and those that are waiting for someone else.
 */
const { data, error, isLoading, reload } = useLoad(
  () => getDataOrThrow(court.GET('/api/cases')),
  60,
)
watch(sendAttemptCount, reload)
const today = computed(() => session.value?.today ?? '')
const GROUPS = [
  ['decide', hasPermission('desk.rule') ? '待处理' : '待处理'],
  ['hearing', '开庭'],
  ['differing', '判项与文书不一致'],
  ['early_service', '公告送达日期过早'],
  ['others', '待他方办理'],
] as const
const groups = computed(() =>
  GROUPS.map(([key, name]) => ({ key, name, ...data.value![key] })).filter((g) => g.total),
)
const heading = computed(() => {
  const { today: hearings, decide, differing, early_service } = data.value!
  const waiting = `${decide.total} 件${GROUPS[0][1]}`
  if (hearings) return `今日开庭 ${hearings} 件${decide.total ? `，另有 ${waiting}` : ''}`
  if (!decide.total && differing.total) return `${differing.total} 件判项待更正`
  if (!decide.total && early_service.total) return `${early_service.total} 项公告送达待更正`
  return decide.total ? waiting : `暂无${GROUPS[0][1]}案件`
})
const dueDateBadgeTone = (groupKey: string, dueDate: string) => {
  const days = daysBetween(today.value, dueDate)
  if (groupKey === 'decide') return days < 0 ? 'bad' : days <= 2 ? 'warn' : undefined
  return groupKey === 'hearing' && days === 0 ? 'info' : undefined
}

const fetchRowsForExport = async () => {
  const all = await getDataOrThrow(court.GET('/api/cases', { params: { query: { rows: 'all' } } }))
  return GROUPS.flatMap(([key, heading]) => all[key].rows.map((row) => ({ ...row, heading })))
}
const COLUMNS: ExportColumn<Awaited<ReturnType<typeof fetchRowsForExport>>[number]>[] = [
  ['分组', (one) => one.heading],
  ['日期', (one) => one.on, 'date'],
  ['时间', (one) => one.at],
  ['事项', (one) => one.next],
  ['被告', (one) => one.defendants.join('、')],
  ['案号', (one) => one.case_number ?? one.reference],
  ['法官', (one) => one.judge],
  ['标的额（元）', (one) => one.amount, 'money'],
]
</script>

<template>
  <EmptyState v-if="error" kind="error" title="案件加载失败" :says="error"
    ><el-button @click="reload">重试</el-button></EmptyState
  >
  <EmptyState v-if="!data && isLoading" kind="loading" />
  <template v-if="data">
    <ListExportButtons
      v-if="groups.length"
      name="在办案件"
      :rows="fetchRowsForExport"
      :columns="COLUMNS"
      class="beside-title"
    />
    <h1>{{ heading }}</h1>
    <CaseListTabs
      :to-prepare="data.to_prepare"
      :to-judge="data.to_judge"
      :to-register="data.to_register"
      :to-import="data.to_import"
    />
    <table v-if="groups.length" class="panel grid">
      <colgroup>
        <col class="when" />
        <col />
        <col class="who" />
        <col class="sum" />
      </colgroup>
      <tbody v-for="g in groups" :key="g.key">
        <tr class="part">
          <th colspan="4" scope="rowgroup">
            {{ g.name }}<span class="num">{{ g.total }}</span>
            <span v-if="g.total > g.rows.length"
              >仅列出最近 {{ g.rows.length }} 件，其余请使用查找</span
            >
          </th>
        </tr>
        <tr v-for="(one, i) in g.rows" :key="i">
          <td class="num">
            <template v-if="one.on"
              ><b>{{ formatDateWithYearIfFar(today, one.on) }}</b> {{ one.at }}<br /><StatusBadge
                :tone="dueDateBadgeTone(g.key, one.on) ?? 'wait'"
                :plain="!dueDateBadgeTone(g.key, one.on)"
                clock
                >{{ daysLeftText(today, one.on) }}</StatusBadge
              ><HolidayNote v-if="g.key !== 'hearing'" :on="one.on" short /></template
            ><span v-else class="soft">无期限</span>
          </td>
          <td>
            <RouterLink
              class="next"
              :to="
                one.files
                  ? IMPORTS_PAGE_PATH
                  : one.party
                    ? defendantsPagePath(one)
                    : casePagePath(one)
              "
              >{{ one.next }}</RouterLink
            >
            <p v-if="!one.judge" class="soft">未分案</p>
            <p v-else-if="!hasPermission('desk.rule')" class="soft">法官 {{ one.judge }}</p>
          </td>
          <td>
            {{ abbreviatePartyNames(one.defendants) }}<br /><span class="soft num">{{
              one.case_number ?? one.reference
            }}</span>
          </td>
          <td class="num right">{{ one.amount && formatYuan(one.amount) }}</td>
        </tr>
      </tbody>
    </table>
    <section v-else class="panel">
      <EmptyState kind="empty" title="暂无在办案件" says="此处列出已立案且裁判尚未生效的案件。" />
    </section>
  </template>
</template>

<style scoped src="./case-tables.css"></style>
<style scoped>
table {
  table-layout: fixed;
}
.when {
  width: 140px;
}
.who {
  width: 30%;
}
.sum {
  width: 130px;
}
.right {
  text-align: right;
}
.grid .part th {
  color: var(--ink);
  font-size: 13px;
  font-weight: 600;
}
.part span {
  margin-left: 8px;
  color: var(--ink-3);
  font-weight: 400;
}
.next {
  color: var(--ink);
  font-weight: 600;
  text-decoration: none;
}
.next:hover {
  text-decoration: underline;
}
@media (max-width: 700px) {
  .when,
  .sum {
    width: 25%;
  }
}
</style>
