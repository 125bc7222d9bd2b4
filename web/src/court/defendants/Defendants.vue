<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import { sendAttemptCount } from '../../common/pending-actions'
import EmptyState from '../../common/EmptyState.vue'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { useLoad } from '../../common/use-load'
import { mayActInCase } from '../cases/cases'
import CaseTabs from '../cases/CaseTabs.vue'
import DefendantPanel, { type FormName } from './DefendantPanel.vue'
import DefendantRequests from './DefendantRequests.vue'
import { loadDefendants, type Defendant } from './defendants'
import EnterAgent from './EnterAgent.vue'
import EnterPaper from './EnterPaper.vue'
import EnterService from './EnterService.vue'
import ExtendDeadline from './ExtendDeadline.vue'
import ForwardPapers from './ForwardPapers.vue'
import IssueAccessCode from './IssueAccessCode.vue'
import PendingChallenges from '../rulings/PendingChallenges.vue'

/** The page of a case's defendants, with the clerk's and the judge's actions for each. */
const props = defineProps<{ organisation: string; reference: string }>()
const { data, error, isLoading, reload } = useLoad(() => loadDefendants(props), 30)
watch(sendAttemptCount, reload)
const FORMS = {
  serve: EnterService,
  code: IssueAccessCode,
  paper: EnterPaper,
  agent: EnterAgent,
  extend: ExtendDeadline,
  forward: ForwardPapers,
}
const form = shallowRef<{ name: FormName; who: Defendant; agent?: Defendant['agents'][number] }>()
const close = () => {
  form.value = undefined
  void reload()
}
const heading = computed(() => {
  const papers = data.value?.parties.flatMap((who) => who.papers) ?? []
  const waiting = papers.filter((paper) => paper.forward_by).length
  if (!papers.length) return '暂无被告提交的材料'
  return `被告提交材料 ${papers.length} 份，${waiting ? `${waiting} 份待转送` : '应转送的均已转送'}`
})
// Escape closes any form but the one for entering a defendant's document. That form may hold a long
// defence, and the user also presses Escape to close its calendar.
useKeyboardShortcuts({ Escape: () => form.value?.name !== 'paper' && close() })
</script>

<template>
  <EmptyState v-if="error" kind="error" title="被告材料加载失败" :says="error"
    ><el-button @click="reload">重试</el-button></EmptyState
  >
  <EmptyState v-if="!data && isLoading" kind="loading" />
  <template v-if="data">
    <h1>{{ heading }}</h1>
    <p class="line">
      <b class="num">{{ data.case_number ?? data.reference }}</b>
      <span>{{ data.judge ? `法官 ${data.judge}` : '未分案' }}</span>
    </p>
    <CaseTabs :one="data" />
    <PendingChallenges v-if="!data.is_above" v-bind="props" />
    <DefendantRequests v-if="mayActInCase(data, 'desk.rule')" :one="data" />
    <DefendantPanel
      v-for="who in data.parties"
      :key="who.place"
      :one="data"
      :who="who"
      @open="(name, agent) => (form = { name, who, agent })"
    />
    <component
      :is="FORMS[form.name]"
      v-if="form"
      :key="`${form.who.place}-${form.agent?.id}`"
      :one="data"
      :who="form.who"
      :agent="form.agent"
      @close="close"
    />
  </template>
</template>

<style scoped src="../cases/case-head.css"></style>
