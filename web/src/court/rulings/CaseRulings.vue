<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { pendingActions, queueAction } from '../../common/pending-actions'
import { monthDay } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import { hasPermission } from '../../common/session'
import { keepOpenForm } from '../../common/unsaved-input'
import { casePagePath, caseDocumentUrl, type DocketStep } from '../cases/case-actions'
import JurisdictionChallengeList from './JurisdictionChallengeList.vue'
import JurisdictionRulingForm from './JurisdictionRulingForm.vue'
import { abbreviatePartyNames, filingPagePath } from '../filings/review-queue'
import ServiceOfRulingTable from './ServiceOfRulingTable.vue'
import { useCaseRulings, type CourtRuling, type CaseRulingsData } from '../cases/case-queries'

/**
 * Shows a case's pending jurisdiction challenges, and then each ruling with its effects and the
 * parties on whom it has been served. The slot's content appears after the rulings that still need
 * action and before the other rulings.
 */
const props = defineProps<{ organisation: string; reference: string }>()
defineEmits<{ enter: [known: DocketStep] }>()
const { data, error } = useCaseRulings(props)
const entering = shallowRef<{ title: string; isFinal: boolean; known: Partial<CourtRuling> }>()
keepOpenForm('ruling', { entering })

const KINDS = {
  jurisdiction: '管辖裁定',
  jurisdiction_final: '管辖权异议二审裁定',
  withdrawal: '准许撤诉的裁定',
  deemed_withdrawal: '按撤诉处理的裁定',
  correction: '补正裁定',
  other: '裁定',
}
const rulingTitle = ({ kind, result, court = '其他法院' }: CourtRuling) =>
  result ? `${KINDS[kind]}：${result === 'rejected' ? '驳回异议' : `移送${court}`}` : KINDS[kind]
/** The ruling that decides which court hears the case. */
const jurisdictionRuling = computed(() =>
  data.value?.rulings.find((r) => r.kind.startsWith('jurisdiction')),
)
const describeJurisdictionStage = ({
  stage,
  until,
  is_on_platform,
}: CaseRulingsData['jurisdiction']) =>
  ({
    unknown: '裁定结果未登记，被告只能看到裁定已送达。',
    unserved: '尚未生效：请送达后登记。答辩期照常计算。',
    appealable: `尚未生效：上诉期至${until && monthDay(until)}。答辩期照常计算。`,
    appealed: '尚未生效：当事人已上诉。',
    to_transfer: is_on_platform
      ? '已生效，待立案人员移送。系统无法获知邮寄在途的上诉状。'
      : '已生效。受移送法院不在本平台：请线下移送案卷，再由立案人员登记。',
    left: '案卷已线下移送，本平台不再接收本案的材料。',
    settled: '举证期限因管辖权异议中止过的，请重新指定。',
  })[stage]

const rulingNeedsAction = (ruling: CourtRuling) =>
  ruling === jurisdictionRuling.value
    ? !ruling.is_complete || !['settled', 'left'].includes(data.value!.jurisdiction.stage)
    : ruling.kind !== 'jurisdiction' && ruling.parties.some((p) => !p.served_on)
const groups = computed(() => {
  const all = data.value?.rulings ?? []
  return [all.filter(rulingNeedsAction), all.filter((r) => !rulingNeedsAction(r))]
})
/** Whether the judgment must wait, because the court's jurisdiction is not settled yet. */
const isJudgmentBlocked = computed(
  () =>
    !!data.value?.challenges.length ||
    (!!jurisdictionRuling.value &&
      data.value?.jurisdiction.stage !== 'settled' &&
      jurisdictionRuling.value.is_complete),
)

const openFormToCompleteRuling = (ruling: CourtRuling) =>
  (entering.value = {
    title: '补全裁定的结果和裁定书',
    isFinal: ruling.kind === 'jurisdiction_final',
    known: ruling,
  })
const openAppellateRulingForm = () =>
  (entering.value = {
    title: '登记二审对管辖权异议的裁定',
    isFinal: true,
    known: { court: jurisdictionRuling.value?.court },
  })
const actionsUrl = computed(() => `/api${filingPagePath(props)}/acts`)
const isTransferPending = computed(() =>
  pendingActions.some(({ request: act }) => act.url === actionsUrl.value),
)
const queueCaseTransfer = ({ defendants, version, jurisdiction }: CaseRulingsData) =>
  queueAction({
    says: `移送${jurisdiction.court}`,
    name: abbreviatePartyNames(defendants),
    page: casePagePath(props),
    url: actionsUrl.value,
    body: { act: 'transfer', version },
    before: { url: `/api${casePagePath(props)}`, says: { version } },
  })
</script>

<template>
  <p v-if="error">
    <StatusBadge tone="warn">裁定加载失败：{{ error }}</StatusBadge>
  </p>
  <JurisdictionChallengeList v-if="data" :court-case="data" />
  <template v-for="(rulings, place) in groups" :key="place">
    <slot v-if="place" :is-judgment-blocked="isJudgmentBlocked" />
    <template v-if="data">
      <section v-for="(r, i) in rulings" :key="i" class="panel" :aria-label="rulingTitle(r)">
        <header>
          <h2>{{ rulingTitle(r) }}</h2>
          <span class="soft">{{ monthDay(r.on) }} {{ r.text }}</span>
          <a v-if="r.sm3" :href="caseDocumentUrl(data, r.sm3)" target="_blank" rel="noopener"
            >裁定书</a
          >
          <template v-if="r === jurisdictionRuling">
            <p>{{ describeJurisdictionStage(data.jurisdiction) }}</p>
            <el-button
              v-if="!r.is_complete && hasPermission('desk.rule')"
              @click="openFormToCompleteRuling(r)"
              >补全裁定</el-button
            >
            <el-button
              v-if="data.jurisdiction.stage === 'appealed'"
              @click="openAppellateRulingForm"
              >登记二审裁定</el-button
            >
            <el-button
              v-if="data.jurisdiction.stage === 'to_transfer' && hasPermission('desk.decide')"
              type="primary"
              :disabled="isTransferPending"
              @click="queueCaseTransfer(data)"
              >{{ data.jurisdiction.is_on_platform ? '移送案件' : '登记已移送' }}</el-button
            >
          </template>
        </header>
        <ServiceOfRulingTable
          v-if="r.kind !== 'jurisdiction' || jurisdictionRuling?.kind !== 'jurisdiction_final'"
          :court-case="data"
          :ruling="r"
          @enter="$emit('enter', $event)"
        />
      </section>
    </template>
  </template>
  <JurisdictionRulingForm
    v-if="data && entering"
    v-bind="entering"
    :court-case="data"
    @close="entering = undefined"
  />
</template>

<style scoped>
header {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 6px 12px;
  padding: 12px 18px;
  overflow-wrap: anywhere;
}
header p {
  flex-basis: 100%;
}
.el-button + .el-button {
  margin: 0;
}
</style>
