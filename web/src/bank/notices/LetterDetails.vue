<script setup lang="ts">
import { computed, ref } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { hasPermission } from '../../common/session'
import { bank } from '../api-client'
import ActionButtons from '../ui/ActionButtons.vue'
import DeadlineBadge from '../ui/DeadlineBadge.vue'
import ViewTabs from '../ui/ViewTabs.vue'
import { formatShortDate } from '../ui/short-date'
import { sendAction } from '../ui/send-action'
import type { PageAction, FilesByField, Values } from '../ui/types'
import { letterStatusBadge, printLetters } from './letters'

/**
 * One letter to a debtor: the legal effect of its delivery, the available actions, and its text.
 */
const props = defineProps<{ number: string }>()
/** The event `changed` tells the parent which letter to select next, and which message to show. */
const emit = defineEmits<{ changed: [number: string, message: string] }>()
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/notices/{id}', { params: { path: { id: props.number } } })),
)

const acts = computed((): PageAction[] => {
  const serverActions = data.value?.acts ?? []
  if (!hasPermission('notice.write')) return serverActions
  const print = { key: 'print', name: '打印' }
  return data.value?.state === 'written' ? [print, ...serverActions] : [...serverActions, print]
})
const runLetterAction = async (action: PageAction, values: Values, files: FilesByField) => {
  if (action.key === 'print') return printLetters([data.value!])
  const url = `/api/notices/${props.number}/events`
  const { number } = await sendAction<{ number: string }>(url, action, values, files)
  const isSame = number === props.number && action.key !== 'drop'
  if (isSame) await reload()
  emit('changed', number, isSame ? '' : (action.done ?? ''))
}

const view = ref(0)
const views = computed(() =>
  ['通知正文', '送达回执', '短信全文'].map((name, i) => ({ key: String(i), name })),
)
const title = computed(() => data.value?.rows[view.value]?.[0])
/**
 * The letter's lines, aligned as on paper: the letter's number and the signature on the right, and
 * the addressee at the left margin.
 */
const lines = computed(() =>
  (data.value?.rows[view.value]?.[1] ?? '').split('\n').flatMap((text, i, all) => {
    const kind = data.value?.line_kinds[view.value]?.[i]
    if (kind === 'signature')
      return text.split('\u3000').map((part) => ({ text: part, cssClass: 'end' }))
    const cssClass = kind === 'number' ? 'end' : i === 1 || all.length === 1 ? 'first' : ''
    return [{ text, cssClass }]
  }),
)
</script>

<template>
  <EmptyState v-if="error" kind="error" title="通知加载失败" :says="error" />
  <EmptyState v-else-if="!data" kind="loading" />
  <div v-else class="stack">
    <section class="panel about no-print" aria-label="通知详情">
      <div class="name">
        <h2>{{ data.label }}，{{ data.to }}{{ data.to_mark }}</h2>
        <StatusBadge v-if="letterStatusBadge(data).tone" :tone="letterStatusBadge(data).tone!">{{
          letterStatusBadge(data).state
        }}</StatusBadge>
        <DeadlineBadge v-if="data.due" :on="data.due" long />
      </div>
      <p>{{ data.effect }}</p>
      <p v-if="data.outdated">
        <StatusBadge tone="warn" plain>{{ data.outdated }}</StatusBadge>
      </p>
      <p v-if="data.sent?.is_reported">
        <StatusBadge tone="warn" plain
          >接入的数据显示已送达，但收件人或通知类型与本通知不符，暂不视为送达：请核对后登记送达。</StatusBadge
        >
      </p>
      <dl class="pairs">
        <dt>贷款</dt>
        <dd>
          <RouterLink :to="`/loans/${data.loan}`"
            >{{ data.borrower }}，{{ data.contract_no }}</RouterLink
          >
        </dd>
        <dt>地址</dt>
        <dd>{{ data.address || '无记录' }}</dd>
        <template v-if="data.doubt">
          <dt>金额</dt>
          <dd>{{ data.doubt }}，因此通知不载明欠款金额，请求范围为全部欠款。</dd>
        </template>
        <template v-if="data.reason">
          <dt>发函理由</dt>
          <dd>{{ data.reason }}</dd>
        </template>
        <template v-if="data.sent">
          <dt>送达方式</dt>
          <dd>
            {{ data.sent.tracking ?? [data.sent.channel, data.sent.target].join(' ') }}&emsp;{{
              formatShortDate(data.on)
            }}{{
              { arrived: '送达', refused: '拒收' }[data.state as string] ?? '发出'
            }}&emsp;<RouterLink :to="`/loans/${data.loan}?record=${data.sent.record}`"
              >查看存证记录</RouterLink
            >
          </dd>
        </template>
      </dl>
      <ActionButtons :acts="acts" :about="number" :run="runLetterAction" />
    </section>
    <ViewTabs
      :model-value="String(view)"
      :views="views"
      label="通知内容"
      @update:model-value="(key) => (view = Number(key))"
    />
    <article class="panel letter" lang="zh-CN">
      <h3>{{ title }}</h3>
      <p v-for="(line, i) in lines" :key="i" :class="line.cssClass">{{ line.text }}</p>
    </article>
  </div>
</template>

<style scoped>
.about {
  display: grid;
  gap: 12px;
  padding: 14px 18px;
}
.name {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 16px;
}
.name h2 {
  margin-right: auto;
}
.about p :deep(.mark) {
  white-space: normal;
}
.letter {
  padding: 40px clamp(24px, 7%, 56px);
  font: 15px/2 var(--song);
  color: #111;
  overflow-wrap: anywhere;
}
.letter h3 {
  margin-bottom: 12px;
  font: 700 20px/1.6 var(--song);
  letter-spacing: 4px;
  text-align: center;
}
.letter p {
  text-indent: 2em;
}
.letter .first {
  text-indent: 0;
}
.letter .end {
  text-align: right;
}
.letter p:not(.end) + .end {
  margin-top: 28px;
}
</style>
