<script setup lang="ts">
import { computed } from 'vue'
import Blank from '../../common/Blank.vue'
import Mark, { type Tone } from '../../common/Mark.vue'
import { taken } from '../../common/client'
import { useLoad } from '../../common/load'
import { bank } from '../client'
import Tabs from './Tabs.vue'
import { beijing, duration, moment, type Schemas } from './words'

/** What robots can do, and how it went lately. */
type Flow = Schemas['RobotFlow']
const { data, error, reload } = useLoad(() => taken(bank.GET('/api/robots/flows')), 30)
const flows = computed(() => data.value?.flows ?? [])
const heading = computed(() => {
  if (!data.value) return '机器人会办什么'
  const held = flows.value.filter((f) => f.held).length
  const stopped = flows.value.filter((f) => !f.held && f.last?.state === 'stopped').length
  const parts = [`机器人会办 ${flows.value.length} 样事`]
  if (held) parts.push(`${held} 样现在不能办`)
  if (stopped) parts.push(`${stopped} 样上次停下`)
  return parts.length > 1 ? parts.join('，') : `${parts[0]}，没有上次停下的`
})
const stateOf = (flow: Flow): { tone: Tone; word: string } => {
  if (flow.held) return { tone: 'warn', word: '现在不能办' }
  if (!flow.last) return { tone: 'wait', word: '近 7 天没有办过' }
  return flow.last.state === 'stopped'
    ? { tone: 'bad', word: '上次停下' }
    : { tone: 'ok', word: '上次办成' }
}
</script>

<template>
  <div class="top">
    <h1>{{ heading }}</h1>
    <p class="soft">每样事是一个流程文件，写明在哪个系统、按什么次序点什么、读什么。</p>
  </div>
  <Tabs />
  <Blank v-if="error" class="panel" kind="error" title="流程没有取到" :says="error">
    <el-button size="small" @click="reload">再取一次</el-button>
  </Blank>
  <section v-if="!data && !error" class="panel"><Blank kind="loading" /></section>
  <section v-if="flows.length" class="panel" aria-label="流程">
    <article v-for="flow in flows" :key="flow.id">
      <header>
        <h2>
          <RouterLink :to="`/robots/flows/${flow.id}`">{{ flow.name }}</RouterLink>
        </h2>
        <Mark :tone="stateOf(flow).tone">{{ stateOf(flow).word }}</Mark>
        <span class="note">{{ flow.system }}，{{ flow.purpose }}</span>
      </header>
      <p class="soft">{{ flow.about }}</p>
      <p v-if="flow.held" class="held">{{ flow.held }}</p>
      <dl>
        <div>
          <dt>近 7 天</dt>
          <dd>
            办成 <b class="num">{{ flow.week.done }}</b> 次<template v-if="flow.week.stopped"
              >，停下 <b class="num">{{ flow.week.stopped }}</b> 次</template
            >
          </dd>
        </div>
        <div>
          <dt>一次要</dt>
          <dd>
            {{ flow.week.mean_ms ? duration(flow.week.mean_ms) : '还不知道' }}，人工约
            {{ flow.minutes }} 分钟
          </dd>
        </div>
        <div>
          <dt>账号</dt>
          <dd>{{ flow.accounts.length ? `${flow.accounts.length} 个` : '还没有登记' }}</dd>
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
          >{{ moment(beijing(), flow.failure.ended!) }} 停下</RouterLink
        >：{{ flow.failure.why
        }}<template v-if="flow.failure.line"
          >（{{ flow.file }} 第 {{ flow.failure.line }} 行）</template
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
