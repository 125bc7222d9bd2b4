<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import StatusCountChart from '../../common/StatusCountChart.vue'
import { getDataOrThrow } from '../../common/client'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { useLoad } from '../../common/use-load'
import ListExportButtons from '../../common/ListExportButtons.vue'
import { fetchAllPages, type ExportColumn } from '../../common/list-export'
import { bank } from '../api-client'
import { mayStartCollection } from './attention-counts'
import {
  TASK_GROUP_BADGES,
  TASK_TONES,
  formatTimeWithDateIfNotToday,
  type TaskGroupState,
  type ApiSchemas,
} from './labels'

/**
 * Shows the loans whose data robots collect: a chart with one cell for each loan, and a table of
 * the loans' robot tasks. Clicking a state in the chart filters the table.
 */
const props = defineProps<{ robots: ApiSchemas['RobotsAtWork'] }>()
const route = useRoute()
const router = useRouter()
const state = computed(() => {
  const asked = route.query.state as TaskGroupState
  return asked in TASK_GROUP_BADGES ? asked : null
})
const setStateFilter = (newState: string | null) =>
  router.replace({ query: { ...route.query, state: newState ?? undefined } })
const counts = computed(() => props.robots.counts.map((c) => [c.state, c.n] as [string, number]))
const all = computed(() => counts.value.reduce((sum, [, n]) => sum + n, 0))

const fetchTaskGroups = (beforeId?: number) =>
  getDataOrThrow(
    bank.GET('/api/robots/rounds', {
      params: { query: { state: state.value ?? undefined, before: beforeId } },
    }),
  )
const { data, error, reload } = useLoad(() => fetchTaskGroups())
/**
 * Reloads the task list whenever the number of loans in any state, or the state filter, changes.
 */
watch([counts, state], () => void reload())
const older = ref<ApiSchemas['RobotRound'][]>([])
const hasMore = ref(false)
watch(state, () => (older.value = []))
watch(data, (now) => older.value.length || (hasMore.value = !!now?.has_more))
const rounds = computed(() => {
  const first = data.value?.rounds ?? []
  const last = first.at(-1)?.round ?? 0
  return [...first, ...older.value.filter((round) => round.round < last)]
})
const loadOlderTaskGroups = async () => {
  const next = await fetchTaskGroups(rounds.value.at(-1)?.round)
  older.value = [...older.value, ...next.rounds]
  hasMore.value = next.has_more
}

const cursor = ref(0)
const moveRowCursor = (step: number) =>
  (cursor.value = Math.max(0, Math.min(rounds.value.length - 1, cursor.value + step)))
const openTaskAtCursor = () => {
  const tasks = rounds.value[cursor.value]?.tasks
  const task = tasks?.find((t) => t.state === 'stopped') ?? tasks?.[0]
  if (task) void router.push(`/robots/tasks/${task.id}`)
}
useKeyboardShortcuts({
  j: () => moveRowCursor(1),
  k: () => moveRowCursor(-1),
  Enter: openTaskAtCursor,
  Escape: () => void setStateFilter(null),
})

/** Formats the time of the latest activity in one loan's group of robot tasks. */
const formatLastActivityTime = (taskGroup: ApiSchemas['RobotRound']) => {
  const times = taskGroup.tasks.map((t) => t.ended ?? t.begun ?? t.created).sort()
  return formatTimeWithDateIfNotToday(props.robots.now, times.at(-1)!)
}
const taskGroupStatusReason = (taskGroup: ApiSchemas['RobotRound']) =>
  taskGroup.tasks.find((t) => t.state === 'stopped' && t.why)?.why ??
  taskGroup.tasks.find((t) => t.state === 'done' && t.why)?.why ??
  taskGroup.tasks.find((t) => t.state === 'waiting' && t.why)?.why ??
  ''

const COLUMNS: ExportColumn<ApiSchemas['RobotRound']>[] = [
  ['借款人', (round) => round.tasks[0]?.borrower],
  ['合同号', (round) => round.contract_no],
  ['各系统', (round) => round.tasks.map((task) => `${task.name}：${task.label}`).join('；')],
  ['说明', (round) => taskGroupStatusReason(round)],
  ['发起日期', (round) => round.tasks[0]?.created, 'date'],
]
const fetchAllTaskGroups = () =>
  fetchAllPages<ApiSchemas['RobotRound']>(async (last) => {
    const page = await fetchTaskGroups(last?.round)
    return page.rounds
  })
</script>

<template>
  <section class="panel" aria-labelledby="rounds">
    <h2 id="rounds">采集任务</h2>
    <EmptyState
      v-if="!all"
      kind="empty"
      title="今日暂无采集任务"
      :says="mayStartCollection ? '请点击上方“发起机器人采集”，或在“诉讼案件”中勾选逾期贷款。' : ''"
    />
    <template v-else>
      <StatusCountChart
        class="units"
        :counts="counts"
        :states="TASK_GROUP_BADGES"
        filter
        :model-value="state"
        @update:model-value="setStateFilter"
      />
      <EmptyState v-if="error" kind="error" title="列表加载失败" :says="error">
        <el-button size="small" @click="reload">重试</el-button>
      </EmptyState>
      <table v-if="rounds.length">
        <thead>
          <tr>
            <th>贷款</th>
            <th>各系统</th>
            <th class="why">说明</th>
            <th class="right">时间</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(round, i) in rounds" :key="round.round" :class="{ cursor: i === cursor }">
            <td>
              <p>{{ round.tasks[0]?.borrower }}</p>
              <p class="num" :class="{ note: round.tasks[0]?.borrower }">
                {{ round.contract_no ?? '已依法销毁' }}
              </p>
            </td>
            <td class="parts">
              <RouterLink
                v-for="task in round.tasks"
                :key="task.id"
                :to="`/robots/tasks/${task.id}`"
                ><StatusBadge :tone="task.asks ? 'bad' : TASK_TONES[task.state]" plain>{{
                  task.name
                }}</StatusBadge
                ><span class="sr">{{ task.asks ? '待应答' : task.label }}</span></RouterLink
              >
            </td>
            <td class="why soft" :title="taskGroupStatusReason(round)">
              {{ taskGroupStatusReason(round) }}
            </td>
            <td class="right num soft">{{ formatLastActivityTime(round) }}</td>
          </tr>
        </tbody>
      </table>
      <ListExportButtons
        v-if="rounds.length"
        name="采集任务"
        :rows="fetchAllTaskGroups"
        :columns="COLUMNS"
        class="in-panel"
        small
        :filter="state ? TASK_GROUP_BADGES[state].word : ''"
      />
      <p v-else-if="data" class="note none">暂无该状态的贷款。</p>
      <p v-if="hasMore" class="more">
        <el-button text @click="loadOlderTaskGroups">查看更早记录</el-button>
      </p>
    </template>
  </section>
</template>

<style scoped>
h2 {
  padding: 12px var(--s4) 10px;
  border-bottom: 1px solid var(--line);
  font-size: var(--t-body);
}
.units {
  padding: 4px 8px 0;
  border-bottom: 1px solid var(--line);
  overflow-x: auto;
}
table {
  table-layout: fixed;
  font-size: var(--t-table);
}
th {
  color: var(--ink-3);
  background: var(--sunk);
}
th,
td {
  height: 38px;
  padding: 0 10px;
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}
th:first-child,
td:first-child {
  width: 190px;
  padding-left: var(--s4);
}
th:last-child,
td:last-child {
  width: 120px;
  padding-right: var(--s4);
}
tbody td {
  box-shadow: inset 0 -1px #e8ecef;
}
tr.cursor {
  background: var(--brand-soft);
}
tr.cursor td:first-child {
  box-shadow:
    inset 3px 0 var(--brand),
    inset 0 -1px #e8ecef;
}
.parts a {
  margin-right: 14px;
  text-decoration: none;
}
.parts a:hover {
  text-decoration: underline;
}
.none,
.more {
  padding: 10px var(--s4);
}
@media (max-width: 700px) {
  thead,
  .why,
  td:last-child {
    display: none;
  }
  tr {
    display: block;
    padding: 8px var(--s4);
    box-shadow: inset 0 -1px #e8ecef;
  }
  tr.cursor {
    box-shadow: inset 3px 0 var(--brand);
  }
  tbody td,
  td:first-child,
  tr.cursor td:first-child {
    display: block;
    width: auto;
    height: auto;
    padding: 0;
    line-height: 26px;
    box-shadow: none;
  }
}
</style>
