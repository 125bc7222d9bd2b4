<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { queueAction, hasPendingAction } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { stripErrorCode } from '../../common/format'
import { bank } from '../client'
import { queueSubmission } from '../pending-submission'
import ActionButtons from '../ui/ActionButtons.vue'
import DeadlineBadge from '../ui/DeadlineBadge.vue'
import { sendAction } from '../ui/send-action'
import type { Action, Files, Values } from '../ui/types'
import SuitSeal from '../seals/SuitSeal.vue'
import Changes from './Changes.vue'
import DemandRow from './OpenItem.vue'
import DryRun from './DryRun.vue'
import { whenCosigned } from './cosigning'
import type { DryRunResult, OpenItemData, Drafted, Page } from './types'

/**
 * The suit's open items and the actions that resolve them. The server supplies the content, and
 * this component sends each action to its endpoint.
 */
const props = defineProps<{ page: Page }>()
const emit = defineEmits<{ done: [reference?: string] }>()

const id = computed(() => props.page.reference || props.page.id)
const here = computed(() => `/suits/${id.value}`)
const isDrafting = ref(false)
const checked = ref<DryRunResult>()
/**
 * The last action's result. It is shown here, because a resolved item and its form may disappear.
 */
const said = ref('')
watch(id, () => (said.value = ''))
watch(
  () => props.page.version,
  () => (checked.value = undefined),
)

const draft = async (act: Action) => {
  const url = `/api${here.value}/draft`
  isDrafting.value = true
  const result = await whenCosigned(props.page.id, () => sendAction<Drafted>(url, act)).finally(
    () => (isDrafting.value = false),
  )
  if (result.outcome !== 'drafted')
    throw new Error(stripErrorCode(result.why) || '未能起草，原因见上方提示')
  return result.reference
}
const check = async () => {
  const params = { path: { id: id.value } }
  checked.value = await getDataOrThrow(bank.POST('/api/suits/{id}/check', { params, body: {} }))
}

/**
 * Files, returns or drops the suit. These are irreversible, so they get a ten-second undo period.
 */
const decide = (act: Action, reason = '') => {
  const { borrower, state, version, filed } = props.page
  const about = {
    name: borrower ?? id.value,
    page: here.value,
    before: { url: `/api${here.value}`, says: { state, version, filed: filed ?? null } },
  }
  if (act.key === 'file') return queueSubmission({ references: [id.value] }, about)
  const lines = reason.trim().replace(/\s*\n\s*/g, '\n')
  if (new Blob([lines]).size > 500) throw new Error('最多 166 个字：请精简内容。')
  if (hasPendingAction(here.value)) return
  const body = { act: act.key, version, reason: lines }
  queueAction({ ...about, says: act.name, url: `/api${here.value}/review`, body, isPersonal: true })
}

const ANSWERS = ['explain', 'mended', 'again', 'end', 'undo']
const answer = (act: Action, values?: Values) =>
  sendAction(`/api${here.value}/answers`, act, values)
/**
 * Saves an edit of the suit. If the edit was started from a reviewer's or court's request for a
 * change, that request is also marked as answered.
 */
const edit = async (act: Action, values: Values, files: Files, demand?: OpenItemData) => {
  const { says } = await sendAction(`/api${here.value}/events`, act, values, files)
  said.value = says ?? ''
  const mended = demand?.acts.find((one) => one.key === 'mended')
  if (mended) await answer(mended).catch(() => undefined) // fails if no document changed
}

const run = async (act: Action, values: Values, files: Files, demand?: OpenItemData) => {
  const event = act.event ?? act.key
  let reference: string | undefined
  said.value = ''
  if (['file', 'return', 'drop'].includes(event)) return decide(act, values.reason)
  try {
    if (event === 'draft') reference = await draft(act)
    else if (event === 'check') await check()
    else if (ANSWERS.includes(event)) await answer(act, values)
    else await edit(act, values, files, demand)
  } finally {
    // Reload after a refusal too, because its cause may be records that are newer than this page.
    emit('done', reference)
  }
  return ''
}
</script>

<template>
  <section v-if="page.now" class="panel now no-print" aria-label="当前待办">
    <div class="head">
      <h2>{{ page.now.title }}</h2>
      <DeadlineBadge v-if="page.now.due" :on="page.now.due" long />
      <p v-if="page.now.says" class="soft">{{ page.now.says }}</p>
      <p v-if="page.clerk_says" class="clerk">法院意见：{{ page.clerk_says }}</p>
    </div>
    <ol v-if="page.now.demands.length" class="demands">
      <DemandRow
        v-for="(demand, i) in page.now.demands"
        :key="demand.key"
        :demand="demand"
        :number="i + 1"
        :run="(act, values, files) => run(act, values, files, demand)"
      />
    </ol>
    <Changes
      v-if="page.now.changes.length"
      :changes="page.now.changes"
      :records="page.new_records"
    />
    <p v-if="page.now.fixed.length" class="note">无需处理：{{ page.now.fixed.join('；') }}。</p>
    <SuitSeal
      v-if="page.now.may_seal"
      :key="page.version"
      :reference="page.reference"
      @done="emit('done')"
    />
    <p v-if="said" class="soft" role="status">{{ said }}</p>
    <p v-if="hasPendingAction(here)" class="soft">已确认，即将发出。</p>
    <p v-if="isDrafting" class="soft" role="status">正在整理证据并等待法院共签，通常需要数秒。</p>
    <ActionButtons
      v-if="page.now.acts.length"
      v-show="!hasPendingAction(here)"
      :key="id"
      :acts="page.now.acts"
      :run="run"
    />
    <DryRun v-if="checked && !page.changes" :checked="checked" />
  </section>
</template>

<style scoped>
.now {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 14px;
  padding: 16px 20px;
  margin-bottom: var(--s4);
}
.head {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
}
.head h2 {
  margin-right: 14px;
}
.head p {
  flex: 1 0 100%;
  margin-top: 2px;
  overflow-wrap: anywhere;
}
.head .clerk {
  margin-top: 8px;
  padding: 6px 12px;
  background: var(--sunk);
  border-left: 3px solid var(--line-strong);
  white-space: pre-line;
}
</style>
