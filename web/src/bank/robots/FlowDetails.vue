<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import { formatDuration } from './labels'

/**
 * This page shows one robot flow: its script, the system that it operates, its login accounts, and
 * any written permission from the court.
 */
const route = useRoute()
const id = computed(() => String(route.params.id))
const {
  data: flow,
  error,
  reload,
} = useLoad(() =>
  getDataOrThrow(bank.GET('/api/robots/flows/{id}', { params: { path: { id: id.value } } })),
)
watch(id, reload)
const lines = computed(() => (flow.value?.text ?? '').replace(/\n$/, '').split('\n'))
/** The script line to highlight: the one in `?line=`, or else the line of the last failure. */
const marked = computed(() => Number(route.query.line) || flow.value?.failure?.line || 0)
const list = ref<HTMLElement>()
watch([flow, marked], async () => {
  await nextTick()
  if (route.query.line) list.value?.querySelector('.marked')?.scrollIntoView({ block: 'center' })
})
</script>

<template>
  <EmptyState v-if="error" class="panel" kind="error" title="流程加载失败" :says="error">
    <el-button size="small" @click="reload">重试</el-button>
  </EmptyState>
  <section v-if="!flow && !error" class="panel"><EmptyState kind="loading" /></section>
  <template v-if="flow">
    <p class="crumb no-print">
      <RouterLink to="/robots/flows">流程列表</RouterLink> /
      <span translate="no">{{ flow.file }}</span>
    </p>
    <h1>{{ flow.name }}</h1>
    <p class="soft">{{ flow.about }}</p>
    <div class="cols">
      <section class="panel text" aria-labelledby="text">
        <h2 id="text">流程</h2>
        <ol ref="list" tabindex="0" aria-label="流程文件">
          <li v-for="(line, i) in lines" :key="i" :class="{ marked: i + 1 === marked }">
            <span class="num" aria-hidden="true">{{ i + 1 }}</span><code>{{ line }}</code>
          </li>
        </ol>
      </section>
      <aside class="panel">
        <dl>
          <dt>当前状态</dt>
          <dd>
            <StatusBadge v-if="flow.held" tone="warn" plain>{{ flow.held }}</StatusBadge>
            <StatusBadge v-else tone="ok" plain>可执行</StatusBadge>
          </dd>
          <dt>系统</dt>
          <dd>{{ flow.system }}</dd>
          <dt>机器人账号</dt>
          <dd>
            <template v-for="({ name, robot }, i) in flow.accounts" :key="i"
              >{{ i ? '，' : '' }}<span translate="no">{{ name }}</span
              >{{ robot ? `（${robot} 使用中）` : '' }}</template
            >
            <template v-if="!flow.accounts.length">尚未登记</template>
            <p class="note">密码加密保存，仅在执行任务时提供给机器人，本页不显示。</p>
          </dd>
          <template v-if="flow.needs_permission">
            <dt>法院的书面许可</dt>
            <dd v-if="flow.permission">
              {{ flow.permission.document }}<br />{{ flow.permission.opens }} 至
              {{ flow.permission.closes }}，每小时最多 {{ flow.permission.per_hour }} 件
              <p class="note">由 {{ flow.permission.by }} 登记</p>
            </dd>
            <dd v-else>未登记。登记前，机器人不会访问该网站。</dd>
          </template>
          <dt>近 7 天</dt>
          <dd>
            完成 {{ flow.week.done }} 次，停止 {{ flow.week.stopped }} 次<template
              v-if="flow.week.mean_ms"
              >；平均用时 {{ formatDuration(flow.week.mean_ms) }}</template
            >
          </dd>
          <dt>人工用时</dt>
          <dd>约 {{ flow.minutes }} 分钟</dd>
          <template v-if="flow.failure">
            <dt>最近一次停止</dt>
            <dd>
              <RouterLink :to="`/robots/tasks/${flow.failure.id}`">{{
                flow.failure.why
              }}</RouterLink>
              <p v-if="flow.failure.line" class="note">第 {{ flow.failure.line }} 行</p>
            </dd>
          </template>
        </dl>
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
.cols {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 320px;
  gap: var(--s4);
  align-items: start;
  margin-top: var(--s4);
}
h2 {
  padding: 12px var(--s4) 10px;
  border-bottom: 1px solid var(--line);
  font-size: var(--t-body);
}
ol {
  padding: 8px 0;
  overflow-x: auto;
}
li {
  display: flex;
  min-width: max-content;
  line-height: 22px;
}
li .num {
  width: 48px;
  padding-right: 14px;
  color: var(--ink-3);
  font-size: 12px;
  text-align: right;
}
code {
  padding-right: var(--s4);
  font: 13px/22px var(--mono);
  white-space: pre;
}
.marked {
  background: var(--bad-soft);
  box-shadow: inset 3px 0 var(--bad);
}
aside {
  padding: 12px var(--s4);
  font-size: var(--t-table);
}
dt {
  margin-top: 10px;
  color: var(--ink-3);
}
dt:first-child {
  margin-top: 0;
}
dd {
  overflow-wrap: anywhere;
}
aside :deep(.mark) {
  white-space: normal;
}
@media (max-width: 1000px) {
  .cols {
    grid-template-columns: minmax(0, 1fr);
  }
  aside {
    order: -1;
  }
}
</style>
