<script setup lang="ts">
import { computed, shallowRef, watch } from 'vue'
import { sendAttemptCount } from '../../common/pending-actions'
import EmptyState from '../../common/EmptyState.vue'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { useLoad } from '../../common/use-load'
import { keepOpenForm } from '../../common/unsaved-input'
import { mayActInCase } from '../cases/case-actions'
import CaseTabs from '../cases/CaseTabs.vue'
import DefendantPanel, { type DefendantFormName } from './DefendantPanel.vue'
import DefendantRequests from './DefendantRequests.vue'
import { loadDefendants, type Defendant } from './defendant-actions'
import PowerOfAttorneyForm from './PowerOfAttorneyForm.vue'
import DefendantDocumentForm from './DefendantDocumentForm.vue'
import ComplaintServiceForm from './ComplaintServiceForm.vue'
import ExtendDeadline from './ExtendDeadline.vue'
import ForwardDocumentsForm from './ForwardDocumentsForm.vue'
import IssueAccessCode from './IssueAccessCode.vue'
import PendingJurisdictionChallenges from '../rulings/PendingJurisdictionChallenges.vue'

/** The page of a case's defendants, with the clerk's and the judge's actions for each. */
const props = defineProps<{ organisation: string; reference: string }>()
const { data, error, isLoading, reload } = useLoad(() => loadDefendants(props), 30)
watch(sendAttemptCount, reload)
const FORMS = {
  serve: ComplaintServiceForm,
  code: IssueAccessCode,
  paper: DefendantDocumentForm,
  agent: PowerOfAttorneyForm,
  extend: ExtendDeadline,
  forward: ForwardDocumentsForm,
}
const form = shallowRef<{
  name: DefendantFormName
  defendant: Defendant
  agent?: Defendant['agents'][number]
}>()
keepOpenForm('defendant', { form })
const closeFormAndReload = () => {
  form.value = undefined
  void reload()
}
const heading = computed(() => {
  const papers = data.value?.parties.flatMap((defendant) => defendant.papers) ?? []
  const waiting = papers.filter((paper) => paper.forward_by).length
  if (!papers.length) return '暂无被告提交的材料'
  return `被告提交材料 ${papers.length} 份，${waiting ? `${waiting} 份待转送` : '应转送的均已转送'}`
})
// Escape closes any form but the one for entering a defendant's document. That form may hold a long
// defence, and the user also presses Escape to close its calendar.
useKeyboardShortcuts({ Escape: () => form.value?.name !== 'paper' && closeFormAndReload() })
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
    <CaseTabs :court-case="data" />
    <PendingJurisdictionChallenges v-if="!data.is_above" v-bind="props" />
    <DefendantRequests v-if="mayActInCase(data, 'desk.rule')" :court-case="data" />
    <DefendantPanel
      v-for="defendant in data.parties"
      :key="defendant.place"
      :court-case="data"
      :defendant="defendant"
      @open="(name, agent) => (form = { name, defendant, agent })"
    />
    <component
      :is="FORMS[form.name]"
      v-if="form"
      :key="`${form.defendant.place}-${form.agent?.id}`"
      :court-case="data"
      :defendant="form.defendant"
      :agent="form.agent"
      @close="closeFormAndReload"
    />
  </template>
</template>

<style scoped src="../cases/case-header.css"></style>
