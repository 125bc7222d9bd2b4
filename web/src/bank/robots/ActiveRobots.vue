<script setup lang="ts">
import { ref } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import StatusBadge, { type Tone } from '../../common/StatusBadge.vue'
import Screenshot from './Screenshot.vue'
import {
  formatDuration,
  formatHoursAndMinutes,
  formatTimeWithDateIfNotToday,
  stopTasks,
  type ApiSchemas,
} from './labels'

/** Lists each robot with its browsers' current tasks and screenshots. */
const props = defineProps<{ robots: ApiSchemas['RobotsAtWork'] }>()
const emit = defineEmits<{ changed: [] }>()

const formatElapsedTime = (startedAt: string | null) =>
  startedAt ? formatDuration(Math.max(0, Date.parse(props.robots.now) - Date.parse(startedAt))) : ''
const describeTodaysWork = (robot: ApiSchemas['Robot']) =>
  [
    robot.done && `今日完成 ${robot.done} 项，折合人工 ${formatHoursAndMinutes(robot.minutes)}`,
    robot.stopped && `已停止 ${robot.stopped} 项`,
  ]
    .filter(Boolean)
    .join('；') || '今日暂无已完成的任务'

const robotStatusBadges = (robot: ApiSchemas['Robot']): { tone: Tone; word: string }[] => {
  const here = robot.tasks.length
  const busy = [
    here && `${here} 个浏览器处理中`,
    robot.elsewhere && `${robot.elsewhere} 个浏览器正在处理其他支行的任务`,
  ]
  const seen = robot.seen
    ? `，最近在线 ${formatTimeWithDateIfNotToday(props.robots.now, robot.seen)}`
    : ''
  if (here || robot.elsewhere)
    return busy.filter((word) => !!word).map((word) => ({ tone: 'info', word: `${word}` }))
  return robot.is_there ? [{ tone: 'ok', word: '空闲' }] : [{ tone: 'wait', word: `未运行${seen}` }]
}

const isTaskAwaitingAnswer = (task: ApiSchemas['RunningTask']) =>
  props.robots.questions.some((question) => question.task.id === task.id)
const describeTaskActivity = (task: ApiSchemas['RunningTask']) =>
  task.state === 'stopping'
    ? '正在停止'
    : isTaskAwaitingAnswer(task)
      ? '待应答'
      : (task.doing?.says ?? '正在登录')

const failed = ref('')
const stopRobotTask = async (taskId: number) => {
  failed.value = ''
  await stopTasks([taskId]).catch((refused: Error) => (failed.value = refused.message))
  emit('changed')
}
</script>

<template>
  <section class="panel" aria-labelledby="at-work">
    <h2 id="at-work">机器人</h2>
    <p v-if="failed" class="failed" role="alert">{{ failed }}</p>
    <EmptyState
      v-if="!robots.robots.length"
      kind="empty"
      title="暂无机器人接入"
      says="运维人员启动机器人后，将在此列示。"
    />
    <article v-for="robot in robots.robots" :key="robot.name">
      <header>
        <h3 translate="no">{{ robot.name }}</h3>
        <StatusBadge v-for="mark in robotStatusBadges(robot)" :key="mark.word" :tone="mark.tone">{{
          mark.word
        }}</StatusBadge>
        <span class="soft">{{ describeTodaysWork(robot) }}</span>
        <span class="note" translate="no">{{ robot.version }}</span>
      </header>
      <ul v-if="robot.tasks.length">
        <li v-for="task in robot.tasks" :key="task.id">
          <Screenshot
            v-if="task.picture"
            :src="`/api/robots/pictures/${task.picture}`"
            :alt="`${task.name}，合同 ${task.contract_no ?? ''} 的屏幕`"
          />
          <div v-else class="no-picture note">暂无截图</div>
          <div class="about">
            <RouterLink :to="`/robots/tasks/${task.id}`"
              ><b>{{ task.name }}</b>
              <span class="num">{{ task.borrower ?? task.contract_no }}</span></RouterLink
            >
            <p class="doing" :title="task.doing?.says">
              {{ describeTaskActivity(task) }}
            </p>
            <p class="note">
              已用时 {{ formatElapsedTime(task.begun) }}
              <button v-if="task.state === 'running'" type="button" @click="stopRobotTask(task.id)">
                停止该任务
              </button>
            </p>
          </div>
        </li>
      </ul>
    </article>
  </section>
</template>

<style scoped>
h2 {
  padding: 12px var(--s4) 10px;
  border-bottom: 1px solid var(--line);
  font-size: var(--t-body);
}
h3 {
  font-size: 15px;
}
article + article {
  border-top: 1px solid var(--line);
}
header {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 4px 12px;
  padding: 12px var(--s4);
}
header .note {
  margin-left: auto;
}
ul {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(min(280px, 100%), 1fr));
  gap: var(--s4);
  padding: 0 var(--s4) var(--s4);
}
li {
  min-width: 0;
}
.no-picture {
  aspect-ratio: 16 / 9;
  display: grid;
  place-items: center;
  background: var(--sunk);
  border: 1px solid var(--line);
  border-radius: var(--radius);
}
.about {
  padding-top: 6px;
  font-size: var(--t-table);
}
.about a {
  color: var(--ink);
}
.about b {
  margin-right: 6px;
}
.doing {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
  color: var(--ink-2);
}
.about button {
  padding: 4px 0 4px 8px;
  border: 0;
  background: none;
  color: var(--bad);
  text-decoration: underline;
  text-underline-offset: 3px;
  cursor: pointer;
}
.failed {
  padding: 8px var(--s4);
  color: var(--bad);
}
</style>
