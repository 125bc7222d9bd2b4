<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import HolidayNote from '../../common/HolidayNote.vue'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { daysBetween, longDate } from '../../common/format'
import { useLoad } from '../../common/use-load'
import { session } from '../../common/session'
import { bank } from '../api-client'
import ActionButtons from '../ui/ActionButtons.vue'
import { sendAction } from '../ui/send-action'
import type { PageAction } from '../ui/types'
import DeadlineRow from './DeadlineRow.vue'
import ManualDeadlineEvent from './ManualDeadlineEvent.vue'
import OtherSuitsOfLoan from './OtherSuitsOfLoan.vue'
import { NEAR_DAYS, deadlineKey, type Deadline, type ActionHandler } from './types'

/**
 * Lists a loan's deadlines and the manually entered events that affect them. The URL parameter
 * `?right=CODE` highlights the deadlines with that code. A change of `reloadTrigger` reloads the
 * list.
 */
const props = defineProps<{ loan: string; reloadTrigger?: unknown }>()
const emit = defineEmits<{ changed: [] }>()
const route = useRoute()
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/suits/{id}/days', { params: { path: { id: props.loan } } })),
)
watch(() => props.reloadTrigger, reload)

const isHighlightedByUrl = (row: Deadline) => row.code === route.query.right
const isCourtLate = (row: Deadline) => row.who === 'court' && row.state !== 'running'
const needsBankAction = (row: Deadline) => row.who === 'bank' || isCourtLate(row)
const isDistantDeadline = ({ state, last, level, motion, waits_for_review }: Deadline) => {
  if (motion || waits_for_review) return false
  if (!last || (state === 'held' && !level)) return true
  return daysBetween(session.value!.today, last) > NEAR_DAYS
}
const rows = computed(() => data.value?.rows ?? [])
const near = computed(() =>
  rows.value.filter(
    (row) => isHighlightedByUrl(row) || (needsBankAction(row) && !isDistantDeadline(row)),
  ),
)
const folded = computed(() => rows.value.filter((row) => !near.value.includes(row)))
const far = computed(() => folded.value.filter(needsBankAction))
const theirs = computed(() => folded.value.filter((row) => !needsBankAction(row)))
const firstFar = computed(() => far.value.find((row) => row.state === 'running' && row.last))
const entered = computed(() =>
  [...(data.value?.entered ?? [])].reverse().sort((a, b) => b.on.localeCompare(a.on)),
)

const section = ref<HTMLElement>()
watch(
  () => data.value && route.query.right,
  (right) => {
    const marked = section.value?.querySelector('.marked') ?? section.value
    if (right) marked?.scrollIntoView({ block: 'nearest' })
  },
  { flush: 'post' },
)

const isEntering = ref(false)
const chosen = ref('')
const act = computed(() => data.value?.acts.find(({ key }) => key === chosen.value))
/**
 * Whether the user has asked to choose from all kinds of events. Otherwise only the events that fit
 * the suit's stage are offered.
 */
const showsAllEventKinds = ref(false)
const offered = computed(() =>
  data.value?.acts.filter(
    ({ key }) => showsAllEventKinds.value || data.value!.possible?.includes(key),
  ),
)
watch(isEntering, () => (showsAllEventKinds.value = false))
const form = ref<InstanceType<typeof ActionButtons>>()
watch(chosen, async () => {
  await nextTick()
  if (act.value) await form.value?.ensureActionFormOpen(act.value)
})

/**
 * The result message of the last action. It is shown above the list, because a deadline's row
 * disappears once the deadline is met.
 */
const statusMessage = ref('')
const hasEntered = ref(false)
const isEnteredOpen = computed(() =>
  entered.value.some(({ state, misfit }) => misfit || hasEntered.value || state === 'waits'),
)
const run: ActionHandler = async (action: PageAction, values, files) => {
  statusMessage.value = ''
  const { says } = await sendAction(`/api/suits/${props.loan}/days`, action, values, files)
  await reload()
  statusMessage.value = says ?? ''
  hasEntered.value = true
  isEntering.value = false
  chosen.value = ''
  emit('changed')
}
</script>

<template>
  <section ref="section" class="panel days" aria-label="期限">
    <div class="top">
      <h2>期限</h2>
      <p v-if="data && !data.rows.length" class="soft">暂无需跟踪的期限。</p>
      <p v-else-if="data && !near.length" class="soft">本行 {{ NEAR_DAYS }} 天内无待办期限。</p>
      <p v-if="statusMessage" class="soft" role="status">{{ statusMessage }}</p>
      <el-button
        v-if="data?.acts.length"
        class="push no-print"
        size="small"
        :aria-expanded="isEntering"
        @click="isEntering = !isEntering"
        >登记</el-button
      >
    </div>
    <EmptyState v-if="error" kind="error" title="期限加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <template v-if="data">
      <div v-if="isEntering" class="part no-print">
        <div class="choose">
          <el-select v-model="chosen" filterable placeholder="登记事项" aria-label="登记事项">
            <el-option v-for="one in offered" :key="one.key" :value="one.key" :label="one.name" />
          </el-select>
          <label
            ><input v-model="showsAllEventKinds" type="checkbox" />
            其他（含不属于当前阶段的事项）</label
          >
        </div>
        <p v-if="!act" class="note">
          用于登记窗口提交、邮寄送达和债务人承诺等事项。法院平台已告知的无需登记。
        </p>
        <ActionButtons v-else ref="form" :key="act.key" :acts="[act]" :run="run" />
      </div>
      <OtherSuitsOfLoan class="part" :suits="data.suits" />
      <div v-for="ask in data.asks" :key="ask.suit + ask.says" class="part ask">
        <p>{{ ask.says }}</p>
        <ActionButtons :acts="ask.acts" small :run="run" />
      </div>
      <ul>
        <DeadlineRow
          v-for="row in near"
          :key="deadlineKey(row)"
          :row="row"
          :run="run"
          is-open
          :is-marked="isHighlightedByUrl(row)"
        />
      </ul>
      <div class="folds">
        <details v-if="far.length">
          <summary>
            较远的期限 {{ far.length }} 项<template v-if="firstFar"
              >，最早为{{ firstFar.kind }} {{ longDate(firstFar.last!)
              }}<HolidayNote :on="firstFar.last"
            /></template>
          </summary>
          <ul>
            <DeadlineRow v-for="row in far" :key="deadlineKey(row)" :row="row" :run="run" />
          </ul>
        </details>
        <details v-if="theirs.length">
          <summary>法院和对方的期限 {{ theirs.length }} 项</summary>
          <ul>
            <DeadlineRow v-for="row in theirs" :key="deadlineKey(row)" :row="row" :run="run" />
          </ul>
        </details>
        <details v-if="entered.length" :open="isEnteredOpen">
          <summary>已登记事项 {{ entered.length }} 条</summary>
          <ul>
            <ManualDeadlineEvent
              v-for="one in entered"
              :key="one.record"
              :entry="one"
              :loan="data.loan"
              :run="run"
            />
          </ul>
        </details>
      </div>
    </template>
  </section>
</template>

<style scoped>
.days {
  container-type: inline-size;
  margin-bottom: var(--s2);
  scroll-margin: 80px;
}
.top {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 16px;
  min-height: 44px;
  padding: 8px 20px;
}
h2 {
  font-size: var(--t-body);
}
.part {
  display: grid;
  gap: 10px;
  padding: 12px 20px;
  border-top: 1px solid #e8ecef;
}
.choose {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 16px;
  font-size: var(--t-table);
}
.choose > .el-select {
  max-width: 320px;
}
.folds:has(details) {
  display: flex;
  flex-wrap: wrap;
  border-top: 1px solid #e8ecef;
}
.folds > [open] {
  flex: 1 0 100%;
  min-width: 0;
}
.ask {
  box-shadow: inset 3px 0 var(--warn);
}
summary {
  padding: 7px 20px;
  color: var(--ink-2);
  font-size: var(--t-table);
}
</style>
