<script setup lang="ts">
import { computed } from 'vue'
import { hasPermission } from '../../common/session'
import * as applications from '../motions/applications'
import ActionButtons from '../ui/ActionButtons.vue'
import type { FilesByField, PageAction, Values } from '../ui/types'
import DownloadPackages from './DownloadPackages.vue'
import { CASES_MAX, caseRun, runForCases } from './case-run'
import type { SuitListRow } from './rows'

/** The steps of one kind of paper for the enforcing court, for the chosen cases that need it. */
const props = defineProps<{ chosen: SuitListRow[]; paper: applications.Paper }>()
const emit = defineEmits<{ changed: [] }>()

const cases = computed(() =>
  props.chosen.some(props.paper.isDue) ? props.chosen.filter(props.paper.takesPart) : [],
)
const approved = computed(() =>
  cases.value.filter((row) => applications.isApproved(props.paper.stateOf(row))),
)
const hasOnline = computed(() =>
  approved.value.some(({ suit }) => suit?.filed && !suit.is_at_counter),
)

const borrowerOf = (suit: string) => cases.value.find(({ key }) => key === suit)?.borrower ?? suit

const run = async (
  verb: string,
  step: (row: SuitListRow, paper: applications.Paper) => Promise<string | void>,
) => {
  // A loan that another loan's application covers learns so only while that one is not yet filed.
  const hasOwn = (row: SuitListRow) => Number(!!props.paper.stateOf(row))
  const inOrder = [...cases.value].sort((a, b) => hasOwn(a) - hasOwn(b))
  await runForCases(verb, inOrder, (row) => step(row, props.paper))
  emit('changed')
}
const HAND_IN: PageAction = {
  key: 'counter',
  name: '登记窗口提交',
  says: `将已下载的${props.paper.title}登记为已提交法院。收件日或凭证不同的，请分批勾选。`,
  fields: [
    { key: 'on', label: '法院收件日', kind: 'date', hint: '以收件凭证所载日期为准。' },
    { key: 'proof', label: '收件凭证', kind: 'file', hint: '一份凭证用于各案，上传后存证。' },
  ],
}
const SEND: PageAction = {
  key: 'file',
  name: '提交法院',
  says: `在线提交已批准的${props.paper.title}。提交后不可修改。`,
}
/** The entry ends a deadline or a task, so one court's receipt must not serve another's. */
const courtObstacle = computed(() => {
  const courts = new Set(
    cases.value.flatMap((row) => (props.paper.stateOf(row) ? [row.court] : [])),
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
  await run('登记', (row, paper) => applications.handInApplication(row, paper, values, files))
  if (!caseRun.done && caseRun.refused.length) throw new Error('各案均未登记，原因见下方。')
}
</script>

<template>
  <span v-if="cases.length > CASES_MAX" class="note"
    >{{ paper.title }}每次最多办理 {{ CASES_MAX }} 件</span
  >
  <template v-else-if="cases.length">
    <el-button
      v-if="hasPermission('suit.draft')"
      :type="approved.length ? undefined : 'primary'"
      :disabled="caseRun.isRunning"
      @click="run('提交复核', applications.draftApplication)"
      >起草{{ paper.title }}</el-button
    >
    <template v-if="approved.length">
      <DownloadPackages
        :references="cases.map(({ key }) => key)"
        :kind="applications.packageOf(paper)"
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
