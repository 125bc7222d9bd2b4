<script setup lang="ts">
import { computed } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import StatusBadge, { type Tone } from '../../common/StatusBadge.vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import {
  nowInBeijing,
  formatDuration,
  formatTimeWithDateIfNotToday,
  type ApiSchemas,
} from './labels'

/** A robot's script (flow) with its recent results. This page lists all flows. */
type RobotFlow = ApiSchemas['RobotFlow']
const { data, error, reload } = useLoad(() => getDataOrThrow(bank.GET('/api/robots/flows')), 30)
const flows = computed(() => data.value?.flows ?? [])
const heading = computed(() => {
  if (!data.value) return '机器人流程'
  const held = flows.value.filter((f) => f.held).length
  const stopped = flows.value.filter((f) => !f.held && f.last?.state === 'stopped').length
  const parts = [`机器人共有 ${flows.value.length} 个流程`]
  if (held) parts.push(`${held} 个暂不可执行`)
  if (stopped) parts.push(`${stopped} 个上次运行停止`)
  return parts.length > 1 ? parts.join('，') : `${parts[0]}，上次运行均未中途停止`
})
const flowStatusBadge = (flow: RobotFlow): { tone: Tone; word: string } => {
  if (flow.held) return { tone: 'warn', word: '暂不可执行' }
  if (!flow.last) return { tone: 'wait', word: '近 7 天未运行' }
  return flow.last.state === 'stopped'
    ? { tone: 'bad', word: '上次运行停止' }
    : { tone: 'ok', word: '上次运行完成' }
}
</script>

<template>
  <div class="top">
    <h1>{{ heading }}</h1>
    <p class="soft">每个流程对应一个流程文件，载明所用系统、操作顺序和读取内容。</p>
  </div>
  <EmptyState v-if="error" class="panel" kind="error" title="流程加载失败" :says="error">
    <el-button size="small" @click="reload">重试</el-button>
  </EmptyState>
  <section v-if="!data && !error" class="panel"><EmptyState kind="loading" /></section>
  <section v-if="flows.length" class="panel" aria-label="流程">
    <article v-for="flow in flows" :key="flow.id">
      <header>
        <h2>
          <RouterLink :to="`/robots/flows/${flow.id}`">{{ flow.name }}</RouterLink>
        </h2>
        <StatusBadge :tone="flowStatusBadge(flow).tone">{{
          flowStatusBadge(flow).word
        }}</StatusBadge>
        <span class="note">{{ flow.system }}，{{ flow.purpose }}</span>
      </header>
      <p class="soft">{{ flow.about }}</p>
      <p v-if="flow.held" class="held">{{ flow.held }}</p>
      <dl>
        <div>
          <dt>近 7 天</dt>
          <dd>
            完成 <b class="num">{{ flow.week.done }}</b> 次<template v-if="flow.week.stopped"
              >，停止 <b class="num">{{ flow.week.stopped }}</b> 次</template
            >
          </dd>
        </div>
        <div>
          <dt>平均用时</dt>
          <dd>
            {{ flow.week.mean_ms ? formatDuration(flow.week.mean_ms) : '暂无数据' }}，人工约
            {{ flow.minutes }} 分钟
          </dd>
        </div>
        <div>
          <dt>账号</dt>
          <dd>{{ flow.accounts.length ? `${flow.accounts.length} 个` : '尚未登记' }}</dd>
        </div>
        <div v-if="flow.permission">
          <dt>法院许可</dt>
          <dd>
            {{ flow.permission.opens }} 至 {{ flow.permission.closes }}，每小时
            {{ flow.permission.per_hour }} 件
          </dd>
        </div>
      </dl>
      <p v-if="flow.failure" class="failure">
        <RouterLink :to="`/robots/tasks/${flow.failure.id}`"
          >{{ formatTimeWithDateIfNotToday(nowInBeijing(), flow.failure.ended!) }} 停止</RouterLink
        >：{{ flow.failure.why
        }}<template v-if="flow.failure.line"
          >（<span translate="no">{{ flow.file }}</span> 第 {{ flow.failure.line }} 行）</template
        >
      </p>
    </article>
  </section>
</template>

<style scoped>
.top {
  margin-bottom: var(--s4);
}
article {
  padding: 14px var(--s4);
}
article + article {
  border-top: 1px solid var(--line);
}
header {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 4px 12px;
}
header .note {
  margin-left: auto;
}
.held {
  color: var(--warn);
}
dl {
  display: flex;
  flex-wrap: wrap;
  gap: 6px var(--s6);
  margin-top: 8px;
  font-size: var(--t-table);
}
dt {
  color: var(--ink-3);
}
.failure {
  margin-top: 8px;
  color: var(--ink-2);
  font-size: var(--t-table);
  overflow-wrap: anywhere;
}
</style>
