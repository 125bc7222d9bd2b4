<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { pendingActions, queueAction } from '../../common/pending-actions'
import { monthDay } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import { hasPermission } from '../../common/session'
import { casePagePath, casePaperUrl, type Step } from '../cases/cases'
import ChallengeList from './ChallengeList.vue'
import EnterRuling from './EnterRuling.vue'
import { nameOf, filingPath } from '../filings/queue'
import RulingService from './RulingService.vue'
import { useRulings, type Ruling, type Rulings } from '../cases/case-queries'

/**
 * Shows a case's pending jurisdiction challenges, then each ruling with its service and its
 * effects. The slot is placed between the rulings that still need action and the others.
 */
const props = defineProps<{ organisation: string; reference: string }>()
defineEmits<{ enter: [known: Step] }>()
const { data, error } = useRulings(props)
const entering = shallowRef<{ title: string; isFinal: boolean; known: Partial<Ruling> }>()

const KINDS = {
  jurisdiction: '管辖裁定',
  jurisdiction_final: '管辖权异议二审裁定',
  withdrawal: '准许撤诉的裁定',
  deemed_withdrawal: '按撤诉处理的裁定',
  other: '裁定',
}
const titleOf = ({ kind, result, court = '其他法院' }: Ruling) =>
  result ? `${KINDS[kind]}：${result === 'rejected' ? '驳回异议' : `移送${court}`}` : KINDS[kind]
/** The ruling that decides which court hears the case. */
const forum = computed(() => data.value?.rulings.find((r) => r.kind.startsWith('jurisdiction')))
const consequenceOf = ({ stage, until, is_on_platform }: Rulings['jurisdiction']) =>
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

const isOpen = (r: Ruling) =>
  r === forum.value
    ? !r.is_complete || !['settled', 'left'].includes(data.value!.jurisdiction.stage)
    : r.kind !== 'jurisdiction' && r.parties.some((p) => !p.served_on)
const groups = computed(() => {
  const all = data.value?.rulings ?? []
  return [all.filter(isOpen), all.filter((r) => !isOpen(r))]
})
/** Whether the judgment must wait, because the court's jurisdiction is not settled yet. */
const isHeld = computed(
  () =>
    !!data.value?.challenges.length ||
    (!!forum.value && data.value?.jurisdiction.stage !== 'settled' && forum.value.is_complete),
)

const complete = (ruling: Ruling) =>
  (entering.value = {
    title: '补全裁定的结果和裁定书',
    isFinal: ruling.kind === 'jurisdiction_final',
    known: ruling,
  })
const enterFinal = () =>
  (entering.value = {
    title: '登记二审对管辖权异议的裁定',
    isFinal: true,
    known: { court: forum.value?.court },
  })
const actsAt = computed(() => `/api${filingPath(props)}/acts`)
const isTransferHeld = computed(() =>
  pendingActions.some(({ request: act }) => act.url === actsAt.value),
)
const transfer = ({ defendants, version, jurisdiction }: Rulings) =>
  queueAction({
    says: `移送${jurisdiction.court}`,
    name: nameOf(defendants),
    page: casePagePath(props),
    url: actsAt.value,
    body: { act: 'transfer', version },
    before: { url: `/api${casePagePath(props)}`, says: { version } },
  })
</script>

<template>
  <p v-if="error">
    <StatusBadge tone="warn">裁定加载失败：{{ error }}</StatusBadge>
  </p>
  <ChallengeList v-if="data" :one="data" />
  <template v-for="(rulings, place) in groups" :key="place">
    <slot v-if="place" :is-held="isHeld" />
    <template v-if="data">
      <section v-for="(r, i) in rulings" :key="i" class="panel" :aria-label="titleOf(r)">
        <header>
          <h2>{{ titleOf(r) }}</h2>
          <span class="soft">{{ monthDay(r.on) }} {{ r.text }}</span>
          <a v-if="r.sm3" :href="casePaperUrl(data, r.sm3)" target="_blank" rel="noopener"
            >裁定书</a
          >
          <template v-if="r === forum">
            <p>{{ consequenceOf(data.jurisdiction) }}</p>
            <el-button v-if="!r.is_complete && hasPermission('desk.rule')" @click="complete(r)"
              >补全裁定</el-button
            >
            <el-button v-if="data.jurisdiction.stage === 'appealed'" @click="enterFinal"
              >登记二审裁定</el-button
            >
            <el-button
              v-if="data.jurisdiction.stage === 'to_transfer' && hasPermission('desk.decide')"
              type="primary"
              :disabled="isTransferHeld"
              @click="transfer(data)"
              >{{ data.jurisdiction.is_on_platform ? '移送案件' : '登记已移送' }}</el-button
            >
          </template>
        </header>
        <RulingService
          v-if="r.kind !== 'jurisdiction' || forum?.kind !== 'jurisdiction_final'"
          :one="data"
          :ruling="r"
          @enter="$emit('enter', $event)"
        />
      </section>
    </template>
  </template>
  <EnterRuling
    v-if="data && entering"
    v-bind="entering"
    :one="data"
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
