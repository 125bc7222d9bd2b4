<script setup lang="ts">
import { computed, ref } from 'vue'
import Mark from '../../common/Mark.vue'
import { againTasks, clock, stopTasks, type Schemas, type Task } from './words'

/** What no robot gets on with by itself. Tasks that the same thing has stopped are mended together. */
const props = defineProps<{ robots: Schemas['RobotsAtWork'] }>()
const emit = defineEmits<{ answer: []; changed: [] }>()

interface Stopped {
  key: string
  why: string
  name: string
  tasks: Task[]
}
const stopped = computed(() => {
  const groups = new Map<string, Stopped>()
  for (const task of props.robots.stopped) {
    const why = task.why || '机器人几次都没有办成'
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
const act = async (group: Stopped, how: (tasks: number[]) => Promise<unknown>) => {
  acting.value = group.key
  failed.value = ''
  try {
    await how(group.tasks.map((task) => task.id))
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
    <h2 id="waits">等您处理</h2>
    <p v-if="failed" class="failed" role="alert">{{ failed }}</p>
    <ul>
      <li v-if="first">
        <Mark tone="bad" plain clock>{{ clock(first.asked) }} 起</Mark>
        <div>
          <h3>{{ robots.questions.length }} 个机器人在等您回答：{{ first.text }}</h3>
          <p>到 {{ clock(first.until) }} 没有人回答，机器人先办别的，稍后再问。</p>
        </div>
        <span class="acts"
          ><el-button type="primary" @click="$emit('answer')">回答</el-button></span
        >
      </li>
      <li v-if="isAway">
        <Mark tone="bad" plain>没有机器人</Mark>
        <div>
          <h3>排队的工作没有机器人来领</h3>
          <p>请运维人员启动机器人。急用的内容，可以在诉讼的“当事人”里手工填写。</p>
        </div>
      </li>
      <li v-for="group in stopped" :key="group.key">
        <Mark tone="bad" plain>停下</Mark>
        <div>
          <h3>{{ group.tasks.length }} 件{{ group.name }}停下：{{ group.why }}</h3>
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
          <el-button :disabled="!!acting" @click="act(group, againTasks)">重新开始</el-button>
          <el-button text :disabled="!!acting" @click="act(group, stopTasks)">不办了</el-button>
        </span>
      </li>
      <li v-for="held in robots.held" :key="held.flow">
        <Mark tone="warn" plain clock>等待</Mark>
        <div>
          <h3>{{ held.n }} 件{{ held.name }}现在不能办</h3>
          <p>{{ held.why }}。能办的时候，机器人自己接着办。</p>
        </div>
      </li>
    </ul>
    <p v-if="robots.stopped_n > robots.stopped.length" class="note more">
      这里是最近停下的 {{ robots.stopped.length }} 件，一共 {{ robots.stopped_n }} 件。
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
