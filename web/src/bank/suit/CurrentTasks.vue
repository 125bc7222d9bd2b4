<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { queueAction, hasPendingAction } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { stripErrorCode } from '../../common/format'
import { bank } from '../api-client'
import { queueCourtSubmission } from '../queue-court-submission'
import ActionButtons from '../ui/ActionButtons.vue'
import DeadlineBadge from '../ui/DeadlineBadge.vue'
import { sendAction } from '../ui/send-action'
import type { PageAction, FilesByField, Values } from '../ui/types'
import SuitSealingPanel from '../seals/SuitSealingPanel.vue'
import DownloadPackages from '../suits/DownloadPackages.vue'
import { sendHandIns } from '../suits/hand-ins'
import ChangesSinceDraft from './ChangesSinceDraft.vue'
import IssueToResolveRow from './IssueToResolveRow.vue'
import CourtDryRunResult from './CourtDryRunResult.vue'
import { retryUntilCosigned } from './cosigning'
import type { DryRunResponse, SuitIssueToResolve, DraftSuitResponse, SuitPageData } from './types'

/**
 * Shows what must be done next in a suit, with the buttons for doing it. The server supplies the
 * texts and actions, and this component sends each action to the right endpoint.
 */
const props = defineProps<{
  page: SuitPageData
  /** Another step is due before these tasks. */ isSecond?: boolean
}>()
const emit = defineEmits<{ done: [reference?: string] }>()

const id = computed(() => props.page.reference || props.page.id)
const here = computed(() => `/suits/${id.value}`)
/** What the pre-suit check only points out is folded, so that what stops the suit stands alone. */
const isReminder = ({ from, grade }: SuitIssueToResolve) =>
  from === 'screening' && grade === 'notice'
const demands = computed(() => props.page.now?.demands.filter((one) => !isReminder(one)) ?? [])
const reminders = computed(() => props.page.now?.demands.filter(isReminder) ?? [])
const isDrafting = ref(false)
const checked = ref<DryRunResponse>()
/**
 * The result message of the last action. It is shown for the whole panel, because the action may
 * remove the item whose button started it.
 */
const statusMessage = ref('')
watch(id, () => (statusMessage.value = ''))
watch(
  () => props.page.version,
  () => (checked.value = undefined),
)

const draftSuit = async (action: PageAction) => {
  const url = `/api${here.value}/draft`
  isDrafting.value = true
  const result = await retryUntilCosigned(props.page.id, () =>
    sendAction<DraftSuitResponse>(url, action),
  ).finally(() => (isDrafting.value = false))
  if (result.outcome !== 'drafted')
    throw new Error(stripErrorCode(result.why) || '未能起草，原因见上方提示')
  return result.reference
}
const runCourtDryRun = async () => {
  const params = { path: { id: id.value } }
  checked.value = await getDataOrThrow(bank.POST('/api/suits/{id}/check', { params, body: {} }))
}

/**
 * Files the suit, returns it to its drafter, or abandons it. These actions are irreversible, so
 * they are sent only after a ten-second undo period.
 */
const queueSuitDecision = (action: PageAction, reason = '') => {
  const { borrower, state, version, filed } = props.page
  const about = {
    name: borrower ?? id.value,
    page: here.value,
    before: { url: `/api${here.value}`, says: { state, version, filed: filed ?? null } },
  }
  if (action.key === 'file') return queueCourtSubmission({ references: [id.value] }, about)
  const lines = reason.trim().replace(/\s*\n\s*/g, '\n')
  if (new Blob([lines]).size > 500) throw new Error('最多 166 个字：请精简内容。')
  if (hasPendingAction(here.value)) return
  const body = { act: action.key, version, reason: lines }
  queueAction({
    ...about,
    says: action.name,
    url: `/api${here.value}/review`,
    body,
    isPersonal: true,
  })
}

/** 下载立案材料 has a component of its own, which also asks for the court's size limit. */
const offersPackage = computed(() => !!props.page.now?.acts.some(({ key }) => key === 'package'))
const buttons = computed(() => props.page.now?.acts.filter(({ key }) => key !== 'package') ?? [])
const enterHandIn = async (action: PageAction, values: Values, files: FilesByField) => {
  const { refused } = await sendHandIns(action, values, files)
  if (refused[0]) throw new Error(refused[0].why)
}

const ANSWERS = ['explain', 'mended', 'again', 'end', 'undo', 'still_owed']
const postAnswerToIssue = (action: PageAction, values?: Values) =>
  sendAction(`/api${here.value}/answers`, action, values)
/**
 * Saves an edit of the suit. If the edit was started from a reviewer's or court's request for a
 * change, that request is also marked as answered.
 */
const saveSuitEdit = async (
  action: PageAction,
  values: Values,
  files: FilesByField,
  issue?: SuitIssueToResolve,
) => {
  const { says } = await sendAction(`/api${here.value}/events`, action, values, files)
  statusMessage.value = says ?? ''
  const markFixedAction = issue?.acts.find((one) => one.key === 'mended')
  // The server refuses this answer if the edit changed no document, and that refusal is ignored.
  if (markFixedAction) await postAnswerToIssue(markFixedAction).catch(() => undefined)
}

const dispatchSuitAction = async (
  action: PageAction,
  values: Values,
  files: FilesByField,
  issue?: SuitIssueToResolve,
) => {
  const event = action.event ?? action.key
  let reference: string | undefined
  statusMessage.value = ''
  if (['file', 'return', 'drop'].includes(event)) return queueSuitDecision(action, values.reason)
  try {
    if (event === 'draft') reference = await draftSuit(action)
    else if (event === 'check') await runCourtDryRun()
    else if (event === 'hand-in') await enterHandIn(action, values, files)
    else if (event === 'release') await sendAction(`/api${here.value}/review`, action, values)
    else if (ANSWERS.includes(event)) await postAnswerToIssue(action, values)
    else await saveSuitEdit(action, values, files, issue)
  } finally {
    // Make the parent reload even if the server refused the action, because the cause may be
    // records that are newer than this page.
    emit('done', reference)
  }
  return ''
}
</script>

<template>
  <section v-if="page.now" class="now no-print" aria-label="当前待办">
    <div class="head">
      <h2>{{ page.now.title }}</h2>
      <DeadlineBadge v-if="page.now.due" :on="page.now.due" long />
      <p v-if="page.now.says" class="soft">{{ page.now.says }}</p>
      <p v-if="page.clerk_says" class="clerk">法院意见：{{ page.clerk_says }}</p>
    </div>
    <ol v-if="demands.length" class="demands">
      <IssueToResolveRow
        v-for="(demand, i) in demands"
        :key="demand.key"
        :demand="demand"
        :number="i + 1"
        :run="(act, values, files) => dispatchSuitAction(act, values, files, demand)"
      />
    </ol>
    <ChangesSinceDraft
      v-if="page.now.changes.length"
      :changes="page.now.changes"
      :records="page.new_records"
    />
    <SuitSealingPanel
      v-if="page.now.may_seal"
      :key="page.version"
      :reference="page.reference"
      @done="emit('done')"
    />
    <p v-if="statusMessage" class="soft" role="status">{{ statusMessage }}</p>
    <p v-if="hasPendingAction(here)" class="soft">已确认，即将发出。</p>
    <p v-if="isDrafting" class="soft" role="status">正在整理证据并存证，通常需要数秒。</p>
    <div v-if="offersPackage || buttons.length" class="do">
      <div v-if="offersPackage" class="package">
        <DownloadPackages
          :references="[page.reference]"
          :is-primary="!isSecond"
          @downloaded="emit('done')"
        />
      </div>
      <ActionButtons
        v-if="buttons.length"
        v-show="!hasPendingAction(here)"
        :key="id"
        :place="isSecond ? 'near' : 'top'"
        :acts="buttons"
        :run="dispatchSuitAction"
      />
    </div>
    <CourtDryRunResult v-if="checked && !page.changes" :checked="checked" />
    <details v-if="reminders.length || page.now.fixed.length" class="reminders">
      <summary :class="{ soon: reminders.length }">
        {{
          reminders.length
            ? `提醒 ${reminders.length} 项`
            : `已自动处理 ${page.now.fixed.length} 项`
        }}
      </summary>
      <ol>
        <IssueToResolveRow
          v-for="(demand, i) in reminders"
          :key="demand.key"
          :demand="demand"
          :number="i + 1"
          :run="(act, values, files) => dispatchSuitAction(act, values, files, demand)"
        />
      </ol>
      <p v-if="page.now.fixed.length" class="note">无需处理：{{ page.now.fixed.join('；') }}。</p>
    </details>
  </section>
</template>

<style scoped>
.now {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 16px;
}
.now > * {
  flex: 1 0 100%;
  min-width: 0;
}
.now > .head {
  flex: 1 1 260px;
}
.now > .do {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
}
.now > .head + .do {
  flex: 0 1 auto;
}
.now > .do:has(form),
.do > :has(form) {
  flex: 1 0 100%;
}
summary {
  font-size: var(--t-table);
  color: var(--ink-2);
}
summary.soon {
  color: var(--warn);
}
.reminders ol {
  margin-top: 6px;
}
.package {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px;
}
.head {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
}
.head h2 {
  margin-right: 14px;
  font-size: 15px;
}
.head p {
  flex: 1 0 100%;
  margin-top: 2px;
  font-size: var(--t-table);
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
