<script setup lang="ts">
import { computed } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { isFilingFinished } from '../../common/case-states'
import { hasPermission } from '../../common/session'
import ClaimAsReceivedByCourt from '../suit/ClaimAsReceivedByCourt.vue'
import ClaimCalculation from '../suit/ClaimCalculation.vue'
import CustomTextEditor from '../suit/CustomTextEditor.vue'
import Documents from '../suit/Documents.vue'
import EditableFactList from '../suit/EditableFactList.vue'
import EvidenceList from '../suit/EvidenceList.vue'
import RecordDeliveryStatus from '../suit/RecordDeliveryStatus.vue'
import { defendantLabel, type SuitEditHandler } from '../suit/edit-helpers'
import { suitOrigin, type EditableSuitFacts, type SuitDocuments } from '../suit/types'
import ActionButtons from '../ui/ActionButtons.vue'
import { sendAction } from '../ui/send-action'
import { useCase } from './use-case'

/** The tabs with the suit's own content: its papers, its claim, its evidence and its parties. */
const props = defineProps<{ view: string; papers?: SuitDocuments; facts?: EditableSuitFacts }>()
const theCase = useCase()
const page = computed(() => theCase.page)
const origin = computed(() => suitOrigin(page.value.reference))

/** Later edits do not reach a court that has the suit, unless it asks for a supplement. */
const isAtCourt = computed(
  () => !!page.value.filed && !/^(unsent|supplement)$/.test(page.value.filed.stage),
)
const staysAtCourt = computed(() =>
  theCase.isRegistered
    ? '法院已收到的材料不会同步变更：如需告知法院，请起草申请书或补充证据清单。'
    : '法院已收到的材料不会同步变更；法院要求补正时，随新版本一并提交。',
)
/** The link to the motion that tells the court of the edits made on this tab. */
const informCourtLinks = computed(() => {
  const isPending = theCase.isRegistered && !isFilingFinished(page.value.filed?.stage)
  if (!isPending || origin.value || !hasPermission('suit.draft')) return []
  const [kind, name] =
    props.view === 'evidence'
      ? ['evidence', '起草补充证据清单']
      : ['amendment', '起草申请书告知法院']
  return [{ key: kind, name, to: `/suits/${page.value.reference}?motion=${kind}` }]
})
const save: SuitEditHandler = async (action, values, files) => {
  const url = `/api/suits/${page.value.reference || page.value.id}/events`
  const { says } = await sendAction(url, action, values, files)
  await theCase.reload()
  return isAtCourt.value ? `已保存。${staysAtCourt.value}` : says
}
</script>

<template>
  <template v-if="view === 'papers'">
    <Documents v-if="papers" :page="page" :papers="papers" :story="facts?.story">
      <CustomTextEditor v-if="facts?.own.length" :parts="facts.own" :papers="papers" :run="save" />
    </Documents>
    <EmptyState v-else kind="loading" />
  </template>
  <div v-else-if="view === 'claim'" class="stack">
    <ClaimAsReceivedByCourt v-if="page.taken_over" :page="page" />
    <ClaimCalculation v-else :page="page" />
    <RecordDeliveryStatus :records="page.records" :delivery="page.delivery" />
    <EditableFactList v-if="facts?.costs" class="no-print" :sheet="facts.costs" :run="save" />
  </div>
  <div v-else-if="view === 'evidence'" class="stack">
    <EditableFactList v-if="facts?.evidence" class="no-print" :sheet="facts.evidence" :run="save" />
    <div v-if="informCourtLinks.length" class="tell no-print">
      <p class="note">法院已立案：补充的证据须列入清单，复核后提交法院。</p>
      <ActionButtons :acts="informCourtLinks" small place="tab" />
    </div>
    <EvidenceList :page="page" :papers="papers" :editable-items="facts?.items" :run="save" />
  </div>
  <div v-else class="stack">
    <EmptyState v-if="!facts" kind="loading" />
    <EmptyState
      v-else-if="!facts.others.length"
      kind="empty"
      title="暂无法列出当事人"
      says="请先处理上方所列的问题。"
    />
    <div v-else-if="isAtCourt" class="tell">
      <p class="note">以下内容含起诉后的更正。{{ staysAtCourt }}</p>
      <ActionButtons :acts="informCourtLinks" small place="tab" />
    </div>
    <EditableFactList
      v-for="(sheet, i) in facts?.defendants"
      :key="i"
      :role="defendantLabel(i, facts!.defendants.length)"
      :sheet="sheet"
      :run="save"
    />
    <EditableFactList
      v-for="sheet in facts?.others"
      :key="sheet.title"
      :sheet="sheet"
      :run="save"
    />
  </div>
</template>

<style scoped>
.stack {
  grid-template-columns: minmax(0, 1fr);
}
.tell {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 12px;
}
</style>
