<script setup lang="ts">
import { computed, watch } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { formatYuan, longDate } from '../../common/format'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import ActionButtons from '../ui/ActionButtons.vue'
import { sendAction } from '../ui/send-action'
import type { FilesByField, PageAction, Values } from '../ui/types'

/** The staff's memos about a case, below its earlier totals and its write-off. */
const props = defineProps<{ id: string; loan: string; reloadTrigger: unknown }>()
const emit = defineEmits<{ changed: [] }>()
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/suits/{id}/memos', { params: { path: { id: props.id } } })),
)
watch(() => props.reloadTrigger, reload)

const yuan = (sum?: string) => (sum ? `${formatYuan(sum)} 元` : '不详')
const facts = computed(() => {
  const totals = data.value?.totals
  if (!totals) return []
  const { recovered_until: until, written_off_on: writtenOff } = totals
  const sums = [
    ['起诉金额', yuan(totals.claimed)],
    ['此前已收回', `${yuan(totals.recovered_before)}${until ? `（截至${longDate(until)}）` : ''}`],
    ['累计收回', yuan(totals.recovered_in_all)],
  ]
  return [
    ...(totals.is_entered ? sums : []),
    ['核销日', writtenOff ? longDate(writtenOff) : '未登记'],
  ]
})
const totalsActions = computed(() => {
  const { act, write_off_act: writeOff, written_off_on: on } = data.value?.totals ?? {}
  return [act, writeOff && on ? { ...writeOff, name: '更正核销日' } : writeOff].flatMap(
    (one) => one ?? [],
  )
})

const saveMemo = async (action: PageAction, values: Values) => {
  await sendAction(`/api/suits/${props.id}/memos`, action, values)
  await reload()
}
const saveTotals = async (action: PageAction, values: Values, files: FilesByField) => {
  const url =
    action.key === 'totals' ? `/api/suits/${props.id}/memos` : `/api/loans/${props.loan}/events`
  const { says } = await sendAction(url, action, values, files)
  emit('changed')
  return says
}
</script>

<template>
  <EmptyState v-if="error" kind="error" title="备注加载失败" :says="error">
    <el-button size="small" @click="reload">重试</el-button>
  </EmptyState>
  <EmptyState v-else-if="!data" kind="loading" />
  <div v-if="data" class="stack">
    <section v-if="data.totals" class="panel" aria-label="金额和核销">
      <dl>
        <div v-for="[name, says] in facts" :key="name">
          <dt class="soft">{{ name }}</dt>
          <dd class="num">{{ says }}</dd>
        </div>
      </dl>
      <ActionButtons v-if="totalsActions.length" :acts="totalsActions" :run="saveTotals" small />
    </section>
    <section class="panel" aria-label="本案的备注">
      <ActionButtons v-if="data.act" :acts="[data.act]" :run="saveMemo" small />
      <p v-if="!data.memos.length" class="note">暂无备注。备注仅供本行人员查看。</p>
      <article v-for="memo in data.memos" :key="memo.id">
        <p class="note">
          {{ longDate(memo.on) }} {{ memo.by }}
          <span v-if="memo.label"
            >自台账的“<span translate="no">{{ memo.label }}</span
            >”列导入</span
          >
        </p>
        <p class="text" translate="no">{{ memo.text }}</p>
        <ActionButtons v-if="memo.act" :acts="[memo.act]" :run="saveMemo" quiet />
      </article>
    </section>
  </div>
</template>

<style scoped>
.stack,
.panel {
  grid-template-columns: minmax(0, 1fr);
}
.panel {
  display: grid;
  gap: 10px;
  padding: 12px 16px;
}
dl {
  display: flex;
  flex-wrap: wrap;
  gap: 8px 32px;
}
dt {
  font-size: var(--t-table);
}
article {
  padding-top: 10px;
  border-top: 1px solid var(--line);
}
.text {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
