<script setup lang="ts">
import { computed, watch } from 'vue'
import type { components } from '../../api/bank'
import EmptyState from '../../common/EmptyState.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import { mayStartCollection } from '../robots/attention-counts'
import { useRobotCollection } from '../robots/collection-request'
import { TASK_TONES } from '../robots/labels'
import CollectedValueSource from './CollectedValueSource.vue'

/**
 * Shows the data that robots collected for a loan. Conflicts between source systems come first,
 * then each fact with its source, then the values that could not be converted to the standard
 * format.
 */
const props = defineProps<{ id: string; contract?: string }>()
const { data, error, reload } = useLoad(
  () =>
    getDataOrThrow(bank.GET('/api/loans/{id}/collected', { params: { path: { id: props.id } } })),
  10,
)
watch(() => props.id, reload)
const stops = computed(() => data.value?.conflicts.filter((c) => c.grade === 'stop').length ?? 0)
const heading = computed(() => {
  const { state, conflicts, facts, systems, compared } = data.value!
  if (state === 'none') return '暂无机器人采集的内容'
  if (state === 'running' && !facts.length) return '机器人正在采集'
  const open = systems.filter((system) => system.state !== 'done').length
  if (stops.value) return `${stops.value} 处各系统数据不一致，核对前不能起诉`
  if (conflicts.length) return `${conflicts.length} 处数据不一致，复核时确认`
  if (!facts.length && !compared.length) return '未采集到内容'
  if (open) return `已采集 ${facts.length} 项，另有 ${open} 个系统未完成采集`
  const agreed = compared.length ? `已比对的 ${compared.length} 项一致` : '未与存证记录比对'
  return facts.length ? `已采集 ${facts.length} 项，${agreed}` : agreed
})
/** The facts grouped by party. Facts about the loan itself come last. */
const groups = computed(() => {
  const all = new Map<string, components['schemas']['CollectedFact'][]>()
  for (const fact of data.value?.facts ?? [])
    all.set(fact.who, [...(all.get(fact.who) ?? []), fact])
  return [...all].sort(([a], [b]) => Number(!a) - Number(!b))
})
const { isSending, statusMessage, refused, collect } = useRobotCollection()
const requestRobotCollection = async () => {
  await collect([props.contract!])
  await reload()
}
</script>

<template>
  <EmptyState v-if="error" class="panel" kind="error" title="采集结果加载失败" :says="error">
    <el-button size="small" @click="reload">重试</el-button>
  </EmptyState>
  <section v-if="!data && !error" class="panel"><EmptyState kind="loading" /></section>
  <div v-if="data" class="collected">
    <section class="panel">
      <header>
        <h2>{{ heading }}</h2>
        <el-button
          v-if="mayStartCollection && contract && data.state !== 'running'"
          :loading="isSending"
          @click="requestRobotCollection"
          >{{ data.state === 'none' ? '发起机器人采集' : '重新采集' }}</el-button
        >
      </header>
      <p v-if="statusMessage" class="said" role="status">{{ refused[0]?.why ?? statusMessage }}</p>
      <ul v-if="data.systems.length" class="systems">
        <li v-for="system in data.systems" :key="system.task">
          <RouterLink :to="`/robots/tasks/${system.task}`"
            ><StatusBadge :tone="TASK_TONES[system.state]" plain
              >{{ system.name }}：{{ system.label }}</StatusBadge
            ></RouterLink
          >
          <span v-if="system.why" class="soft">{{ system.why }}</span>
        </li>
      </ul>
      <p v-if="data.compared.length" class="note foot">
        已与存证记录比对：{{ data.compared.join('、') }}。其余内容未比对。
      </p>
      <p v-if="data.record" class="note foot">
        采集结果已存证，编号
        <span class="num" translate="no">{{ data.record }}</span> 。如有错误，请<RouterLink
          :to="{ query: { view: 'parties' } }"
          >在“当事人和担保”中更正</RouterLink
        >。
      </p>
    </section>

    <section v-for="conflict in data.conflicts" :key="conflict.code" class="panel conflict">
      <h3>
        <StatusBadge :tone="conflict.grade === 'stop' ? 'bad' : 'warn'" plain>{{
          conflict.title
        }}</StatusBadge>
      </h3>
      <p>{{ conflict.reason }}</p>
      <dl>
        <div v-for="(one, i) in conflict.values" :key="i">
          <dt>{{ one.value }}</dt>
          <dd><CollectedValueSource :source="one.source" /></dd>
        </div>
      </dl>
      <p v-if="conflict.effect" class="soft">{{ conflict.effect }}。</p>
      <p v-if="conflict.remedy" class="remedy">{{ conflict.remedy }}。</p>
    </section>

    <section v-for="[who, facts] in groups" :key="who" class="panel">
      <h2 class="who">{{ who || '该笔贷款' }}</h2>
      <table>
        <tbody>
          <tr
            v-for="fact in facts"
            :key="fact.at + fact.source.system"
            :class="{ off: !fact.is_used }"
          >
            <th scope="row">{{ fact.label }}</th>
            <td>
              {{ fact.value
              }}<span v-if="fact.corrected" class="note">已更正为 {{ fact.corrected }}</span
              ><span v-else-if="!fact.is_used" class="note">未采用：另有记录或已人工填写</span>
            </td>
            <td class="from"><CollectedValueSource :source="fact.source" /></td>
          </tr>
        </tbody>
      </table>
    </section>

    <section v-if="data.unknown.length" class="panel">
      <h2 class="who">{{ data.unknown.length }} 项未读取到或无法转换为标准格式，未予采用</h2>
      <p class="foot">
        <RouterLink :to="{ query: { view: 'parties' } }">在“当事人和担保”中手工填写</RouterLink>
      </p>
      <table>
        <tbody>
          <tr v-for="(one, i) in data.unknown" :key="i">
            <th scope="row">{{ one.label }}</th>
            <td>
              {{ one.value }}<span class="note">{{ one.remedy }}</span>
            </td>
            <td class="from"><CollectedValueSource :source="one.source" /></td>
          </tr>
        </tbody>
      </table>
    </section>
  </div>
</template>

<style scoped>
.collected {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--s4);
}
header {
  display: flex;
  flex-wrap: wrap;
  justify-content: space-between;
  align-items: center;
  gap: 8px;
  padding: 12px var(--s4);
}
.systems {
  display: flex;
  flex-wrap: wrap;
  gap: 4px var(--s5);
  padding: 0 var(--s4) 12px;
  font-size: var(--t-table);
}
.said,
.foot {
  padding: 0 var(--s4) 12px;
}
.conflict {
  padding: 12px var(--s4);
}
.conflict dl {
  margin: 8px 0;
  font-size: var(--t-table);
}
.conflict dl div {
  display: grid;
  grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
  gap: 12px;
  padding: 6px 0;
  border-top: 1px solid var(--line);
}
.conflict dt {
  font-weight: 600;
  overflow-wrap: anywhere;
}
.remedy {
  color: var(--ok);
}
.who {
  padding: 12px var(--s4) 10px;
  border-bottom: 1px solid var(--line);
  font-size: var(--t-body);
}
table {
  table-layout: fixed;
  font-size: var(--t-table);
}
th,
td {
  padding: 7px 8px;
  vertical-align: top;
  overflow-wrap: anywhere;
}
tr + tr > * {
  border-top: 1px solid #e8ecef;
}
th {
  width: 130px;
  padding-left: var(--s4);
  color: var(--ink-3);
}
td .note {
  display: block;
}
.off td:nth-child(2) {
  color: var(--ink-3);
}
.from {
  width: 38%;
}
@media (max-width: 700px) {
  .conflict dl div {
    grid-template-columns: minmax(0, 1fr);
    gap: 2px;
  }
  th {
    width: 96px;
  }
}
</style>
