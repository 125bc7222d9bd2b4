<script setup lang="ts">
import { computed } from 'vue'
import { hasPermission } from '../../common/session'
import * as applications from '../motions/applications'
import ActionButtons from '../ui/ActionButtons.vue'
import type { FilesByField, PageAction, Values } from '../ui/types'
import DownloadPackages from './DownloadPackages.vue'
import { CASES_MAX, caseRun, runForCases } from './case-run'
import { awaitsEnforcement, type SuitListRow } from './rows'

/** The steps of the applications for enforcement, for the chosen cases in 待申请执行. */
const props = defineProps<{ chosen: SuitListRow[] }>()
const emit = defineEmits<{ changed: [] }>()

/** Other decided cases take part, so that each says why it cannot be enforced yet. */
const cases = computed(() =>
  props.chosen.some(awaitsEnforcement) ? props.chosen.filter(({ view }) => view === 'judged') : [],
)
const approved = computed(() =>
  cases.value.filter(({ suit }) => applications.isApproved(suit?.application)),
)
const hasOnline = computed(() =>
  approved.value.some(({ suit }) => suit?.filed && !suit.is_at_counter),
)

const borrowerOf = (suit: string) => cases.value.find(({ key }) => key === suit)?.borrower ?? suit

const run = async (verb: string, step: (row: SuitListRow) => Promise<string | void>) => {
  // A loan that another loan's application covers learns so only while that one is not yet filed.
  const hasOwn = ({ suit }: SuitListRow) => Number(!!suit?.application)
  const inOrder = [...cases.value].sort((a, b) => hasOwn(a) - hasOwn(b))
  await runForCases(verb, inOrder, step)
  emit('changed')
}
const HAND_IN: PageAction = {
  key: 'counter',
  name: '登记窗口提交',
  says: '将已下载的执行申请书登记为已提交法院。收件日或凭证不同的，请分批勾选。',
  fields: [
    { key: 'on', label: '法院收件日', kind: 'date', hint: '以收件凭证所载日期为准。' },
    { key: 'proof', label: '收件凭证', kind: 'file', hint: '一份凭证用于各案，上传后存证。' },
  ],
}
const SEND: PageAction = {
  key: 'file',
  name: '提交法院',
  says: '在线提交已批准的执行申请书。提交后不可修改。',
}
/** The entry ends the deadline for enforcement, so one court's receipt must not serve another's. */
const courtObstacle = computed(() => {
  const courts = new Set(
    cases.value.flatMap(({ suit, court }) => (suit?.application ? [court] : [])),
  )
  return courts.size > 1 ? '案件分属不同法院：请按法院分批勾选' : undefined
})
const filingActs = computed(() =>
  (hasOnline.value ? [SEND, HAND_IN] : [HAND_IN]).map((action) => ({
    ...action,
    not: caseRun.isRunning ? '正在办理' : action === HAND_IN ? courtObstacle.value : undefined,
  })),
)
/** If no case was entered, the form keeps its input: the day or the receipt may be at fault. */
const file = async (action: PageAction, values: Values, files: FilesByField) => {
  if (action.key === SEND.key) return run('发出', applications.sendApplicationOnline)
  if (courtObstacle.value) throw new Error(courtObstacle.value)
  await run('登记', (row) => applications.handInApplication(row, values, files))
  if (!caseRun.done && caseRun.refused.length) throw new Error('各案均未登记，原因见下方。')
}
</script>

<template>
  <span v-if="cases.length > CASES_MAX" class="note">执行申请每次最多办理 {{ CASES_MAX }} 件</span>
  <template v-else-if="cases.length">
    <el-button
      v-if="hasPermission('suit.draft')"
      :type="approved.length ? undefined : 'primary'"
      :disabled="caseRun.isRunning"
      @click="run('提交复核', applications.draftApplication)"
      >起草执行申请书</el-button
    >
    <template v-if="approved.length">
      <DownloadPackages
        :references="cases.map(({ key }) => key)"
        :kind="applications.APPLICATION_PACKAGE"
        :name-of="borrowerOf"
        is-primary
      />
      <ActionButtons v-if="hasPermission('suit.file')" :acts="filingActs" :run="file" />
    </template>
  </template>
</template>

<style scoped>
.acts:has(form) {
  order: 1;
  flex: 1 0 100%;
}
</style>
