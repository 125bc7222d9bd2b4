<script setup lang="ts">
import { computed } from 'vue'
import type { ApiSchemas, TodoOverview } from '../menu-counts'

/**
 * The to-do list's side panel. It shows running background jobs and the updates since yesterday.
 */
const props = defineProps<{ today: TodoOverview }>()

/** The count of received records leads to no case, so it is no news for an officer. */
const news = computed(() => props.today.since.filter(({ link }) => link !== '/intake'))

const percentDone = (job: ApiSchemas['Job']) => (job.of ? (job.done / job.of) * 100 : 0)
</script>

<template>
  <div class="stack">
    <section v-if="today.jobs.length" class="panel side">
      <h2 class="band">系统处理中</h2>
      <div v-for="job in today.jobs" :key="job.name" class="job">
        <p>
          <span>{{ job.name }}</span><span v-if="job.of" class="num"
            >{{ job.done.toLocaleString() }} / {{ job.of.toLocaleString() }}</span
          >
        </p>
        <el-progress
          v-if="job.of"
          :percentage="percentDone(job)"
          :show-text="false"
          :stroke-width="4"
          :aria-label="job.name"
        />
        <p class="note">{{ job.says }}</p>
      </div>
    </section>
    <section v-if="news.length" class="panel side">
      <h2 class="band">昨日以来</h2>
      <dl class="since">
        <template v-for="item in news" :key="item.what">
          <dt>
            <RouterLink :to="item.link">{{ item.what }}</RouterLink>
          </dt>
          <dd class="num">{{ item.says }}</dd>
        </template>
      </dl>
    </section>
  </div>
</template>

<style scoped>
.side {
  padding-bottom: var(--s3);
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
@media (min-width: 700px) and (max-width: 1300px) {
  .stack {
    grid-template-columns: 1fr 1fr;
  }
}
</style>
