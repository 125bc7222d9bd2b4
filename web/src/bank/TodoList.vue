<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import { formatDateWithYearIfFar, daysBetween, monthDay, chineseWeekday } from '../common/format'
import { useKeyboardShortcuts } from '../common/keyboard'
import ListExportButtons from '../common/ListExportButtons.vue'
import { joinFilterLabels, type ExportColumn } from '../common/list-export'
import { bank } from './api-client'
import FirstSteps from './todos/FirstSteps.vue'
import TodoRow from './todos/TodoRow.vue'
import TwoWeekCalendar from './todos/TwoWeekCalendar.vue'
import ReassignTodosForm from './todos/ReassignTodosForm.vue'
import JobsAndUpdatesPanel from './todos/JobsAndUpdatesPanel.vue'
import WorklistDeadlines from './todos/WorklistDeadlines.vue'
import { useSeenDeadlineReporting } from './todos/report-seen-deadlines'
import { actionAddress, fetchSingleTodos } from './todos/single-todos'
import { usePolledData } from './polling'
import PageHeader from './ui/PageHeader.vue'
import ViewTabs from './ui/ViewTabs.vue'
import { useMenuCounts, type TodoItem, type TodoOverview } from './menu-counts'

/** The number of to-do rows, or of loans in a grouped row, that each click on "show more" adds. */
const ROWS_PER_LOAD = 100
const LISTED_DAYS = 30
const WHOSE = [
  { key: 'mine', name: '我的' },
  { key: 'all', name: '全部' },
]
const route = useRoute()
const router = useRouter()
const menuCounts = useMenuCounts()

// The filters and the expanded row are in the URL, so that they are restored when the user returns
// from another page.
const getQueryParam = (name: string) => route.query[name]?.toString()
const updateUrlQuery = (change: Record<string, string | undefined>) =>
  void router.replace({ query: { ...route.query, ...change } })
const whose = computed<'mine' | 'all', string>({
  get: () => (getQueryParam('duties') === 'all' ? 'all' : 'mine'),
  set: (to) => updateUrlQuery({ duties: to === 'all' ? to : undefined }),
})
const day = computed(() => getQueryParam('on'))
const opened = computed(() => getQueryParam('open'))
const limits = ref<{ rows?: number; loans?: number }>({})
const query = computed(
  () =>
    ({
      order: 'kind',
      duties: whose.value,
      on: day.value,
      open: opened.value,
      ...limits.value,
    }) as const,
)
const loaded = usePolledData<TodoOverview>(
  () => `/api/today?${new URLSearchParams(JSON.parse(JSON.stringify(query.value)) as never)}`,
  () => bank.GET('/api/today', { params: { query: query.value } }),
)
const { data: today, error } = loaded
const markReloadAsUserTriggered = useSeenDeadlineReporting(loaded)
const reloadTodoList = () => (markReloadAsUserTriggered(), loaded.reload())
watch(query, () => route.path === '/today' && reloadTodoList())

const groups = computed(() =>
  (today.value?.duty_groups ?? []).map((group) => {
    const duties = today.value!.duties!.filter((duty) => duty.stake === group.name)
    return { ...group, duties, unlisted: group.rows - duties.length }
  }),
)
const work = computed(() => today.value?.work_due ?? [])
const heading = computed(() => {
  if (!today.value) return '待办事项'
  const must = today.value.due_now
  if (must) return `今日须办 ${must} 项`
  if (today.value.unseen) return '期限计算尚未完成'
  return whose.value === 'mine' ? '本人今日无到期事项' : '今日无到期事项'
})
const context = computed(() => {
  const { today: now, duty_counts: counts, due_now, next } = today.value!
  const ofWork = due_now! > counts!.must ? `其中工单 ${due_now! - counts!.must} 项。` : ''
  // Beyond the list, the server knows only the days of fees, supplements and hearings.
  const on = counts!.next_on ?? (next && daysBetween(now, next.date) > LISTED_DAYS && next.date)
  const of = counts!.next_on ? '下一项到期' : '下一次缴费、补正或开庭'
  const coming = on && !due_now ? `${of}：${formatDateWithYearIfFar(now, on)}。` : ''
  return `${monthDay(now)}，星期${chineseWeekday(now)}。${ofWork}${coming}`
})

const reassigningKey = ref('')
const statusMessage = ref('')
const onTodosReassigned = (message: string) => {
  reassigningKey.value = ''
  statusMessage.value = message
  void Promise.all([reloadTodoList(), menuCounts.reload()])
}
const explainedKey = ref('')
/** Only a group needs the server, which lists its items. */
const toggleTodoExpanded = (todo: TodoItem) => {
  if (todo.n === 1) {
    explainedKey.value = explainedKey.value === todo.key ? '' : todo.key
    return
  }
  limits.value = { rows: limits.value.rows }
  updateUrlQuery({ open: opened.value === todo.key ? undefined : todo.key })
}

const cursor = ref('')
const order = computed(() =>
  groups.value.flatMap((group) => group.duties.flatMap((duty) => [duty, ...(duty.loans ?? [])])),
)
const chosen = computed(() => order.value.find((duty) => duty.key === cursor.value))
const moveRowCursor = async (step: number) => {
  const at = order.value.findIndex((duty) => duty.key === cursor.value)
  cursor.value = order.value[Math.max(0, at + step)]?.key ?? cursor.value
  await nextTick()
  // Focus the row, so that Enter acts on it and not on the button that was pressed last.
  document.querySelector<HTMLElement>('.duty.cursor')?.focus()
}
useKeyboardShortcuts({
  j: () => moveRowCursor(1),
  k: () => moveRowCursor(-1),
  m: () => (whose.value = whose.value === 'mine' ? 'all' : 'mine'),
  ' ': () => chosen.value && toggleTodoExpanded(chosen.value),
  Enter: () => {
    if (chosen.value) void router.push(actionAddress(chosen.value, whose.value))
  },
  Escape: () => {
    if (reassigningKey.value) reassigningKey.value = ''
    else if (explainedKey.value) explainedKey.value = ''
    else updateUrlQuery(opened.value ? { open: undefined } : { on: undefined })
  },
})

const COLUMNS: ExportColumn<Partial<TodoItem>>[] = [
  ['截止日期', (duty) => duty.on, 'date'],
  ['事项', (duty) => duty.kind],
  ['当事人', (duty) => duty.who],
  ['合同号', (duty) => duty.contract_no],
  ['金额类别', (duty) => duty.amount_label],
  ['金额（元）', (duty) => duty.amount, 'money'],
  ['说明', (duty) => [duty.missed, duty.says].filter(Boolean).join('。')],
  ['处理人', (duty) => duty.owner],
]
const fetchAllTodosForExport = async (): Promise<Partial<TodoItem>[]> => [
  ...work.value.map(({ on, what, key }) => ({ on, kind: what, says: key })),
  ...(await fetchSingleTodos(query.value)),
]
</script>

<template>
  <PageHeader :title="heading" class="head">
    <template v-if="today">{{ context }}</template>
    <template #do>
      <button
        v-if="today?.duty_counts?.own"
        type="button"
        class="link"
        :aria-expanded="reassigningKey === 'mine'"
        @click="reassigningKey = reassigningKey === 'mine' ? '' : 'mine'"
      >
        转办我的待办
      </button>
      <ListExportButtons
        v-if="groups.length || work.length"
        name="待办事项"
        :rows="fetchAllTodosForExport"
        :columns="COLUMNS"
        :filter="
          joinFilterLabels(whose === 'mine' ? '本人' : '全部', day, today?.unseen && '尚不完整')
        "
      />
      <ViewTabs v-model="whose" :views="WHOSE" label="待办范围" />
    </template>
  </PageHeader>
  <EmptyState
    v-if="error"
    class="panel above"
    kind="error"
    title="待办事项加载失败"
    :says="error + (today ? ' 以下为上次加载的内容。' : '')"
  >
    <el-button @click="reloadTodoList">重试</el-button>
  </EmptyState>
  <section v-if="!today && !error" class="panel"><EmptyState kind="loading" /></section>
  <EmptyState
    v-if="today?.unseen"
    class="panel above"
    kind="partial"
    :title="`另有 ${today.unseen} 笔贷款正在计算期限，稍后列出`"
  />
  <FirstSteps />
  <div v-if="today" class="day">
    <div class="stack list">
      <ReassignTodosForm
        v-if="reassigningKey === 'mine'"
        class="panel"
        duty="mine"
        :whose="whose"
        @done="onTodosReassigned"
        @close="reassigningKey = ''"
      />
      <p v-if="statusMessage" class="soft no-print" role="status">{{ statusMessage }}</p>
      <p v-if="day" class="soft">
        仅显示 {{ monthDay(day) }}。<button
          type="button"
          class="link no-print"
          @click="updateUrlQuery({ on: undefined })"
        >
          查看全部日期
        </button>
      </p>
      <WorklistDeadlines v-if="work.length" :items="work" />
      <section v-if="groups.length" class="panel">
        <template v-for="group in groups" :key="group.name">
          <h2 class="band">{{ group.title }}</h2>
          <ul :aria-label="group.title">
            <TodoRow
              v-for="duty in group.duties"
              :key="duty.key"
              v-model:reassigning-key="reassigningKey"
              :whose="whose"
              :cursor="cursor"
              :explained-key="explainedKey"
              :duty="duty"
              @toggle="toggleTodoExpanded"
              @more="limits = { ...limits, loans: duty.loans!.length + ROWS_PER_LOAD }"
              @handed="onTodosReassigned"
            />
          </ul>
          <p v-if="group.unlisted" class="rest">
            另有 {{ group.unlisted }} 行。<button
              type="button"
              class="link no-print"
              @click="limits = { ...limits, rows: group.duties.length + ROWS_PER_LOAD }"
            >
              再显示 {{ Math.min(ROWS_PER_LOAD, group.unlisted) }} 行
            </button>
          </p>
        </template>
      </section>
      <section v-else-if="!today.unseen && !work.length" class="panel">
        <h2 class="sr">待办列表</h2>
        <EmptyState
          kind="empty"
          :title="day ? '该日无到期事项' : '暂无待办事项'"
          says="各项期限在到期前 30 天列入本页。"
        />
      </section>
    </div>
    <TwoWeekCalendar
      class="weeks"
      :today="today"
      :chosen="day"
      @choose="updateUrlQuery({ on: $event })"
    />
    <aside class="stack beside no-print">
      <p v-if="!today.has_reminders" class="note">未配置消息提醒，请每个工作日查看本页。</p>
      <JobsAndUpdatesPanel :today="today" />
    </aside>
  </div>
</template>

<style scoped>
.head.top {
  align-items: center;
  margin: -8px 0 8px;
}
.head :deep(.says) {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 12px;
}
.band {
  padding-block: 5px;
}
.day {
  display: grid;
  grid-template: 'list weeks' auto 'list beside' 1fr / minmax(0, 1fr) 236px;
  gap: var(--s3);
  align-items: start;
}
.list {
  grid-area: list;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--s3);
}
.weeks {
  grid-area: weeks;
}
.beside {
  grid-area: beside;
}
.beside .note {
  padding: 0 4px;
}
.above {
  margin-bottom: var(--s4);
}
.band:not(:first-child) {
  border-top: 1px solid var(--line);
}
.rest {
  padding: 9px var(--s4);
  border-top: 1px solid var(--line);
  color: var(--ink-2);
  font-size: var(--t-table);
}
@media (max-width: 1300px) {
  .day {
    grid-template: 'weeks' 'list' 'beside' / minmax(0, 1fr);
  }
}
@media print {
  .day,
  .list {
    display: block;
  }
}
</style>
