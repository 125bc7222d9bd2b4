<script setup lang="ts">
import { computed } from 'vue'
import { monthDay } from '../common/format'
import type { Schemas, Today } from './today'

/** Beside the tasks: two weeks of deadlines, what the program does, what has happened. */
const props = defineProps<{ today: Today }>()

const says = (items: Schemas['Deadline']['items']) =>
  items.map((item) => `${item.what} ${item.n} 件`).join('，')
const sum = (items: Schemas['Deadline']['items']) => items.reduce((n, item) => n + item.n, 0)
const busy = computed(() => props.today.days.filter((day) => day.items.length))
const part = (job: Schemas['Job']) => (job.of ? (job.done / job.of) * 100 : 0)
</script>

<template>
  <aside>
    <section class="panel side">
      <h2>两周内法院定的期限</h2>
      <ol class="fortnight">
        <li v-for="name in '一二三四五六日'" :key="name" class="dow">{{ name }}</li>
        <li
          v-for="day in today.days"
          :key="day.date"
          :class="{
            rest: day.is_rest,
            now: day.date === today.today,
            past: day.date < today.today,
          }"
          :title="says(day.items) || (day.is_rest ? '休息日' : undefined)"
        >
          <RouterLink
            v-if="day.items.length"
            :to="`/filings?on=${day.date}`"
            :aria-label="`${monthDay(day.date)}：${says(day.items)}`"
            ><span class="num">{{ +day.date.slice(8) }}</span
            ><b class="num">{{ sum(day.items) }}</b></RouterLink
          >
          <span v-else class="num">{{ +day.date.slice(8) }}</span>
        </li>
      </ol>
      <dl v-if="busy.length" class="ahead">
        <template v-for="day in busy" :key="day.date">
          <dt class="num">{{ monthDay(day.date) }}</dt>
          <dd>
            <RouterLink :to="`/filings?on=${day.date}`">{{ says(day.items) }}</RouterLink>
          </dd>
        </template>
      </dl>
      <p v-else class="none">没有收到这两周的缴费、补正或开庭日期。</p>
    </section>
    <section class="panel side">
      <h2>系统正在做</h2>
      <div v-for="job in today.jobs" :key="job.name" class="job">
        <p>
          <span>{{ job.name }}</span><span v-if="job.of" class="num"
            >{{ job.done.toLocaleString() }} / {{ job.of.toLocaleString() }}</span
          >
        </p>
        <el-progress
          v-if="job.of"
          :percentage="part(job)"
          :show-text="false"
          :stroke-width="4"
          :aria-label="job.name"
        />
        <p class="note">{{ job.says }}</p>
      </div>
      <p v-if="!today.jobs.length" class="none">没有等共签的记录，也没有送往法院的案件。</p>
    </section>
    <section class="panel side">
      <h2>昨天以来</h2>
      <dl v-if="today.since.length" class="since">
        <template v-for="item in today.since" :key="item.what">
          <dt>
            <RouterLink :to="item.link">{{ item.what }}</RouterLink>
          </dt>
          <dd class="num">{{ item.says }}</dd>
        </template>
      </dl>
      <p v-else class="none">没有收到新的记录或法院消息。</p>
    </section>
  </aside>
</template>

<style scoped>
aside {
  display: grid;
  gap: var(--s4);
}
h2 {
  padding: 12px var(--s4) 10px;
  border-bottom: 1px solid var(--line);
  font-size: var(--t-body);
}
.side {
  padding-bottom: var(--s3);
}
.fortnight {
  display: grid;
  grid-template-columns: repeat(7, 1fr);
  padding: 8px 12px;
  text-align: center;
}
.fortnight li {
  height: 40px;
  padding-top: 3px;
  font-size: 13px;
  line-height: 17px;
  border-radius: var(--radius);
  color: var(--ink-2);
}
.fortnight .dow {
  height: 22px;
  font-size: 12px;
  color: var(--ink-3);
}
.fortnight a {
  display: block;
  height: 100%;
  color: inherit;
  text-decoration: none;
}
.fortnight a:hover {
  text-decoration: underline;
}
.fortnight b {
  display: block;
  color: var(--warn);
  font-size: 12px;
}
.fortnight .rest {
  color: var(--ink-3);
  background: var(--sunk);
}
.fortnight .past b {
  color: var(--ink-3);
}
.fortnight .now {
  background: var(--brand-soft);
  color: var(--brand-dark);
  font-weight: 600;
}
.fortnight .now b {
  color: var(--bad);
}
.ahead {
  display: grid;
  grid-template-columns: auto 1fr;
  gap: 3px 12px;
  padding: 8px var(--s4) 0;
  border-top: 1px solid var(--line);
  font-size: var(--t-table);
}
.ahead dt {
  color: var(--ink-3);
}
.since {
  display: grid;
  grid-template-columns: auto 1fr;
  gap: 4px 12px;
  padding: 10px var(--s4) 0;
  font-size: var(--t-table);
}
.since dt {
  color: var(--ink-2);
}
.since dd {
  text-align: right;
}
.job {
  padding: 10px var(--s4) 2px;
  font-size: var(--t-table);
}
.job p {
  display: flex;
  justify-content: space-between;
}
.job .el-progress {
  margin: 4px 0;
}
.none {
  padding: 10px var(--s4) 0;
  color: var(--ink-3);
  font-size: var(--t-table);
}
@media (min-width: 700px) and (max-width: 1000px) {
  aside {
    grid-template-columns: 1fr 1fr;
  }
  .side:first-child {
    grid-row: span 2;
  }
}
</style>
