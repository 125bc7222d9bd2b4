<script setup lang="ts">
import { computed, ref } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { retryTasks, formatHourMinute, stopTasks, type ApiSchemas, type RobotTask } from './labels'

/**
 * Lists the robots' problems that need a person, such as questions and stopped tasks. Tasks that
 * stopped for the same reason are restarted or cancelled together.
 */
const props = defineProps<{ robots: ApiSchemas['RobotsAtWork'] }>()
const emit = defineEmits<{ answer: []; changed: [] }>()

interface StoppedTaskGroup {
  key: string
  why: string
  name: string
  tasks: RobotTask[]
}
const stopped = computed(() => {
  const groups = new Map<string, StoppedTaskGroup>()
  for (const task of props.robots.stopped) {
    const why = task.why || '机器人多次尝试均未成功'
    const key = `${task.flow} ${task.line} ${why}`
    const group = groups.get(key) ?? { key, why, name: task.name, tasks: [] }
    group.tasks.push(task)
    groups.set(key, group)
  }
  return [...groups.values()]
})
const first = computed(() => props.robots.questions[0])
const isAway = computed(
  () => props.robots.open > 0 && !props.robots.robots.some((robot) => robot.is_there),
)
const isEmpty = computed(
  () => !first.value && !stopped.value.length && !props.robots.held.length && !isAway.value,
)

const acting = ref('')
const failed = ref('')
const applyToTaskGroup = async (
  group: StoppedTaskGroup,
  operation: (tasks: number[]) => Promise<unknown>,
) => {
  acting.value = group.key
  failed.value = ''
  try {
    await operation(group.tasks.map((task) => task.id))
  } catch (refused) {
    failed.value = (refused as Error).message
  }
  acting.value = ''
  emit('changed')
}
const SHOWN = 3
</script>

<template>
  <section v-if="!isEmpty" class="panel" aria-labelledby="waits">
    <h2 id="waits">待处理</h2>
    <p v-if="failed" class="failed" role="alert">{{ failed }}</p>
    <ul>
      <li v-if="first">
        <StatusBadge tone="bad" plain clock>{{ formatHourMinute(first.asked) }} 起</StatusBadge>
        <div>
          <h3>{{ robots.questions.length }} 个机器人待应答：{{ first.text }}</h3>
          <p>
            {{ formatHourMinute(first.until) }} 前无人应答的，机器人将先处理其他任务，稍后再次询问。
          </p>
        </div>
        <span class="acts"
          ><el-button type="primary" @click="$emit('answer')">应答</el-button></span
        >
      </li>
      <li v-if="isAway">
        <StatusBadge tone="bad" plain>无可用机器人</StatusBadge>
        <div>
          <h3>排队中的任务无机器人领取</h3>
          <p>请运维人员启动机器人。急需的内容可在案件的“当事人和担保”中手工填写。</p>
        </div>
      </li>
      <li v-for="group in stopped" :key="group.key">
        <StatusBadge tone="bad" plain>已停止</StatusBadge>
        <div>
          <h3>{{ group.tasks.length }} 件{{ group.name }}已停止：{{ group.why }}</h3>
          <p class="which">
            <RouterLink
              v-for="task in group.tasks.slice(0, SHOWN)"
              :key="task.id"
              class="num"
              :to="`/robots/tasks/${task.id}`"
              >{{ task.borrower }} {{ task.contract_no ?? `任务 ${task.id}` }}</RouterLink
            ><span v-if="group.tasks.length > SHOWN">等 {{ group.tasks.length }} 件</span>
          </p>
        </div>
        <span class="acts">
          <el-button :disabled="!!acting" @click="applyToTaskGroup(group, retryTasks)"
            >重新开始</el-button
          >
          <el-button text :disabled="!!acting" @click="applyToTaskGroup(group, stopTasks)"
            >取消任务</el-button
          >
        </span>
      </li>
      <li v-for="held in robots.held" :key="held.flow">
        <StatusBadge tone="warn" plain clock>等待中</StatusBadge>
        <div>
          <h3>{{ held.n }} 件{{ held.name }}暂不可执行</h3>
          <p>{{ held.why }}。条件具备后，机器人将自动继续。</p>
        </div>
      </li>
    </ul>
    <p v-if="robots.stopped_n > robots.stopped.length" class="note more">
      仅显示最近停止的 {{ robots.stopped.length }} 件，共 {{ robots.stopped_n }} 件。
    </p>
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
  overflow-wrap: anywhere;
}
li {
  display: grid;
  grid-template-columns: 100px minmax(0, 1fr) auto;
  gap: var(--s4);
  align-items: center;
  padding: 12px var(--s4);
}
li + li {
  border-top: 1px solid var(--line);
}
li p {
  color: var(--ink-2);
  font-size: var(--t-table);
}
.which {
  display: flex;
  flex-wrap: wrap;
  gap: 0 12px;
}
.acts {
  white-space: nowrap;
}
.failed {
  padding: 8px var(--s4);
  color: var(--bad);
}
.more {
  padding: 0 var(--s4) 10px;
}
code {
  font: 12px/1.6 var(--mono);
  overflow-wrap: anywhere;
}
@media (max-width: 700px) {
  li {
    grid-template-columns: minmax(0, 1fr);
    gap: 4px;
  }
  .acts {
    margin-top: 4px;
  }
}
</style>
