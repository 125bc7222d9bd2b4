<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { getDataOrThrow } from '../../common/client'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import LabelsNotFoundOnPage from './LabelsNotFoundOnPage.vue'
import Screenshot from './Screenshot.vue'
import ExtractedValues from './ExtractedValues.vue'
import { adviceForStoppedTask } from './stopped-task-advice'
import {
  TASK_TONES,
  retryTasks,
  formatDuration,
  formatHoursAndMinutes,
  formatTimeWithSeconds,
  stopTasks,
  type RobotTask,
} from './labels'

/** One robot task's page: its steps and screenshots, and, if it stopped, the reason and advice. */
const route = useRoute()
const id = computed(() => Number(route.params.id))
const {
  data: run,
  error,
  reload,
  startPolling,
} = useLoad(() =>
  getDataOrThrow(bank.GET('/api/robots/tasks/{id}', { params: { path: { id: id.value } } })),
)
watch(id, () => {
  chosen.value = undefined
  void reload()
})
const isTaskActive = (task?: RobotTask) => !!task && /^(waiting|running|stopping)$/.test(task.state)
startPolling(2, () => isTaskActive(run.value?.task))

const task = computed(() => run.value?.task)
const steps = computed(() => run.value?.steps ?? [])
const isStopped = computed(() => task.value?.state === 'stopped')
const total = computed(() => {
  const { begun, ended } = task.value!
  return begun && ended ? formatDuration(Date.parse(ended) - Date.parse(begun)) : ''
})
const heading = computed(() => {
  if (!task.value) return '机器人任务'
  const { name, state } = task.value
  if (state === 'done') return `${name}已完成，用时 ${total.value}`
  if (state === 'stopped') return `${name}已停止，待人工处理`
  return `${name}：${task.value.label}`
})
/**
 * The reason why the task stopped. If the cause is a label that the robot did not find, only the
 * first sentence is used, because a separate panel explains that cause.
 */
const reason = computed(() => {
  const why = task.value?.why ?? ''
  return run.value?.lacking.some(({ stops }) => stops) ? why.split('。')[0] : why
})

/** The selected step. Without a selection, the page follows the latest step. */
const chosen = ref<number>()
const at = computed(() => chosen.value ?? steps.value.length - 1)
/** The selected step's screenshot, or else the nearest earlier one. */
const picture = computed(() => {
  for (let i = at.value; i >= 0; i--) {
    const last = steps.value[i]?.pictures.at(-1)
    if (last) return last
  }
  return steps.value.find((step) => step.pictures.length)?.pictures[0]
})
const moveStepSelection = (offset: number) =>
  (chosen.value = Math.max(0, Math.min(steps.value.length - 1, at.value + offset)))
useKeyboardShortcuts({
  j: () => moveStepSelection(1),
  k: () => moveStepSelection(-1),
  Escape: () => (chosen.value = undefined),
})

const failed = ref('')
const applyToTask = async (operation: (tasks: number[]) => Promise<unknown>) => {
  failed.value = ''
  await operation([id.value]).catch((refused: Error) => (failed.value = refused.message))
  await reload()
}
</script>

<template>
  <EmptyState v-if="error" class="panel" kind="error" title="任务加载失败" :says="error">
    <el-button size="small" @click="reload">重试</el-button>
  </EmptyState>
  <section v-if="!run && !error" class="panel"><EmptyState kind="loading" /></section>
  <template v-if="run && task">
    <p class="crumb no-print">
      <RouterLink to="/robots">RPA 机器人</RouterLink> / 合同
      <span class="num">{{ task.contract_no ?? '已依法销毁' }}</span>
    </p>
    <div class="top">
      <div>
        <h1>{{ heading }}</h1>
        <p class="soft">
          {{ task.system
          }}<template v-if="task.robot"
            >，由 <span translate="no">{{ task.robot }}</span> 执行</template
          ><template v-if="run.minutes"
            >。人工办理约需 {{ formatHoursAndMinutes(run.minutes) }}</template
          >
        </p>
      </div>
      <div class="no-print">
        <el-button
          v-if="isTaskActive(task) && task.state !== 'stopping'"
          @click="applyToTask(stopTasks)"
          >停止</el-button
        >
        <el-button v-if="isStopped" @click="applyToTask(stopTasks)">取消任务</el-button>
        <el-button
          v-if="isStopped || task.state === 'cancelled'"
          type="primary"
          @click="applyToTask(retryTasks)"
          >重新开始</el-button
        >
      </div>
    </div>
    <nav v-if="run.parts.length > 1" class="parts no-print" aria-label="该笔贷款的各项任务">
      <RouterLink v-for="part in run.parts" :key="part.id" :to="`/robots/tasks/${part.id}`"
        ><StatusBadge :tone="TASK_TONES[part.state as RobotTask['state']]" plain>{{
          part.name
        }}</StatusBadge></RouterLink
      >
    </nav>
    <p v-if="failed" class="panel failed" role="alert">{{ failed }}</p>

    <section
      v-if="task.why"
      class="panel stop"
      :class="{ bad: isStopped || task.state === 'done' }"
    >
      <h2>{{ reason }}</h2>
      <p v-if="isStopped">{{ adviceForStoppedTask(run) }}</p>
      <p v-if="run.place && task.state !== 'done'" class="place">
        <RouterLink :to="{ path: `/robots/flows/${task.flow}`, query: { line: run.place.line } }"
          ><span translate="no">{{ run.place.file }}</span> 第 {{ run.place.line }} 行</RouterLink
        ><code>{{ run.place.text.trim() }}</code>
      </p>
    </section>

    <LabelsNotFoundOnPage v-if="run.lacking.length" :lacking="run.lacking" />

    <div class="cols">
      <section class="panel steps" aria-labelledby="steps">
        <h2 id="steps">{{ steps.length }} 步</h2>
        <EmptyState
          v-if="!steps.length"
          kind="empty"
          title="尚未开始"
          says="任务开始后，各步骤将在此列示。"
        />
        <ol v-else>
          <li v-for="(step, i) in steps" :key="i">
            <button
              type="button"
              :class="{ on: i === at, bad: step.end !== 'GZ_OK' }"
              :aria-current="i === at ? 'step' : undefined"
              @click="chosen = i"
            >
              <span class="num time">{{ step.at ? formatTimeWithSeconds(step.at) : '' }}</span>
              <span class="says"
                >{{ step.says }}<i v-if="step.why">{{ step.why }}</i></span
              >
              <span class="has">{{ step.pictures.length ? '截图' : '' }}</span>
              <span class="num took">{{ formatDuration(step.ms) }}</span>
            </button>
          </li>
        </ol>
      </section>
      <aside>
        <figure v-if="picture" class="panel">
          <Screenshot :src="`/api/robots/pictures/${picture}`" :alt="`${task.name}的屏幕`" />
          <figcaption class="note">个人信息已由机器人遮盖。点击图片可放大。</figcaption>
        </figure>
        <ExtractedValues :run="run" />
      </aside>
    </div>
  </template>
</template>

<style scoped>
.crumb {
  margin-bottom: 4px;
  color: var(--ink-3);
  font-size: var(--t-table);
}
.top {
  display: flex;
  justify-content: space-between;
  align-items: flex-end;
  gap: var(--s4);
  margin-bottom: var(--s3);
  flex-wrap: wrap;
}
.parts {
  display: flex;
  flex-wrap: wrap;
  gap: 4px var(--s5);
  margin-bottom: var(--s4);
}
.parts a {
  padding: 3px 0;
  text-decoration: none;
  border-bottom: 2px solid transparent;
}
.parts a[aria-current] {
  border-color: var(--brand);
}
.failed,
.stop {
  margin-bottom: var(--s4);
  padding: 12px var(--s4);
}
.failed {
  color: var(--bad);
}
.stop.bad {
  border-color: var(--bad);
  background: var(--bad-soft);
}
.stop h2 {
  font-size: 15px;
  overflow-wrap: anywhere;
}
.place {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 12px;
  margin-top: 6px;
  font-size: var(--t-table);
}
code {
  font: 12px/1.9 var(--mono);
  overflow-wrap: anywhere;
}
.cols {
  display: grid;
  grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
  gap: var(--s4);
  align-items: start;
}
aside {
  display: grid;
  gap: var(--s4);
  grid-template-columns: minmax(0, 1fr);
}
figure {
  padding: 8px;
}
figcaption {
  padding: 4px 4px 0;
}
.steps > h2 {
  padding: 12px var(--s4) 10px;
  border-bottom: 1px solid var(--line);
  font-size: var(--t-body);
}
.steps button {
  display: grid;
  grid-template-columns: 64px minmax(0, 1fr) 26px 64px;
  gap: 8px;
  width: 100%;
  padding: 7px var(--s4);
  border: 0;
  border-left: 3px solid transparent;
  background: none;
  text-align: left;
  font-size: var(--t-table);
  cursor: pointer;
}
.steps li + li {
  border-top: 1px solid #e8ecef;
}
.steps button:hover {
  background: var(--sunk);
}
.steps button.on {
  border-color: var(--brand);
  background: var(--brand-soft);
}
.time,
.took {
  color: var(--ink-3);
}
.took {
  text-align: right;
}
.says {
  overflow-wrap: anywhere;
}
.says i {
  display: block;
  font-style: normal;
  color: var(--ink-2);
}
.steps .bad .says {
  color: var(--bad);
}
.has {
  color: var(--brand);
  font-size: 12px;
}
@media (max-width: 1000px) {
  .cols {
    grid-template-columns: minmax(0, 1fr);
  }
  aside {
    order: -1;
  }
}
@media (max-width: 700px) {
  .steps button {
    grid-template-columns: 58px minmax(0, 1fr) 52px;
    gap: 6px;
    padding: 8px 10px;
  }
  .has {
    display: none;
  }
}
</style>
