<script setup lang="ts">
import { computed } from 'vue'
import Blank from '../common/Blank.vue'
import Mark, { type Tone } from '../common/Mark.vue'
import { dayOf, daysBetween, monthDay, weekday, yuan } from '../common/format'
import TodayBatches from './TodayBatches.vue'
import TodaySide from './TodaySide.vue'
import { useToday, type Schemas } from './today'

const { data: today, error, reload } = useToday()
const all = computed(() => today.value?.groups.reduce((n, group) => n + group.tasks.length, 0) ?? 0)
const heading = computed(() =>
  !today.value
    ? '今天'
    : today.value.must
      ? `今天有 ${today.value.must} 件事必须办完`
      : '待办里没有今天到期的',
)
const next = computed(() => {
  const { next, must } = today.value!
  if (must) return ''
  if (!next) return '没有收到法院定的别的期限。'
  const what = next.items.map((item) => `${item.what} ${item.n} 件`).join('，')
  return `法院定的下一个期限是 ${dayOf(today.value!.today, next.date)}：${what}。`
})

const when = (task: Schemas['Task']): string => {
  const now = today.value!.today
  if (!task.due) {
    if (!task.since) return '随时可办'
    const days = daysBetween(task.since, now)
    return days > 0 ? `已等 ${days} 天` : '今天来的'
  }
  const days = daysBetween(now, task.due)
  if (days < 0) return `已过 ${-days} 天`
  if (days === 0) return '今天 24:00 前'
  const isNear = task.due.startsWith(now.slice(0, 4))
  return dayOf(now, task.due) + (isNear ? ` 周${weekday(task.due)}` : '')
}
const toneOf = (group: string): Tone =>
  group === 'due' ? 'bad' : group === 'week' ? 'warn' : 'wait'
</script>

<template>
  <div class="page">
    <div class="head">
      <h1>{{ heading }}</h1>
      <p v-if="today" class="soft">
        {{ monthDay(today.today) }}，星期{{ weekday(today.today) }}。<template v-if="all"
          >一共 {{ all }} 件事等您，按错过的后果排列。</template
        >{{ next }}
      </p>
      <p v-if="today" class="soft">
        诉讼时效与保证期间在这里不全，请到<RouterLink to="/suits">诉讼事项</RouterLink>逐件看。
      </p>
    </div>
    <Blank
      v-if="error"
      class="panel across"
      kind="error"
      title="没有取到今天的事"
      :says="error + (today ? ' 下面是刚才的情况。' : '')"
    >
      <el-button @click="reload">再取一次</el-button>
    </Blank>
    <section v-if="!today && !error" class="panel across"><Blank kind="loading" /></section>

    <template v-if="today">
      <div class="tasks">
        <section v-for="group in today.groups" :key="group.name" class="panel">
          <h2>{{ group.title }}</h2>
          <ul>
            <li v-for="task in group.tasks" :key="task.kind">
              <span class="when"
                ><Mark :tone="toneOf(group.name)" plain clock>{{ when(task) }}</Mark></span
              >
              <div class="what">
                <h3>{{ task.title }}</h3>
                <p>{{ task.consequence }}</p>
              </div>
              <span class="sum num">{{ task.amount ? yuan(task.amount) + ' 元' : '' }}</span>
              <RouterLink v-slot="{ href, navigate }" :to="task.link" custom>
                <el-button
                  :type="group.name === 'due' ? 'primary' : 'default'"
                  tag="a"
                  :href="href"
                  :aria-label="`${task.act}：${task.title}`"
                  @click="navigate"
                  >{{ task.act }}</el-button
                >
              </RouterLink>
            </li>
          </ul>
        </section>
        <section v-if="!all" class="panel">
          <Blank
            kind="empty"
            title="没有等您的待办"
            says="要缴费、补正、复核或提交的案件会自动出现在这里。"
          />
        </section>
      </div>
      <TodaySide :today="today" />
      <TodayBatches :batches="today.batches" :today="today.today" />
    </template>
  </div>
</template>

<style scoped>
.page {
  display: grid;
  grid-template-columns: minmax(0, 1fr) clamp(300px, 21vw, 420px);
  gap: var(--s4);
  align-items: start;
}
.head,
.across {
  grid-column: 1 / -1;
}
.head {
  margin-bottom: var(--s1);
}
.tasks {
  display: grid;
  gap: var(--s4);
}
h2 {
  padding: 12px var(--s4) 10px;
  border-bottom: 1px solid var(--line);
  font-size: var(--t-body);
}
h3 {
  font-size: 15px;
}
li {
  display: grid;
  grid-template-columns: 124px minmax(0, 1fr) 130px 88px;
  gap: var(--s4);
  align-items: center;
  padding: 12px var(--s4);
}
li + li {
  border-top: 1px solid var(--line);
}
.what p {
  color: var(--ink-2);
  font-size: var(--t-table);
}
.sum {
  text-align: right;
}
li .el-button {
  width: 88px;
}
@media (max-width: 1000px) {
  .page {
    grid-template-columns: minmax(0, 1fr);
  }
  li {
    grid-template-columns: minmax(0, 1fr) auto;
    row-gap: 2px;
  }
  .when {
    grid-column: 1 / -1;
  }
  .sum {
    display: none;
  }
}
</style>
