<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import BulkSteps from '../bulk/BulkSteps.vue'
import {
  caseKeyString,
  caseNumberOrReference,
  parseCaseKeys,
  useCaseLoader,
} from '../bulk/chosen-cases'
import SealedPaperUpload from '../bulk/SealedPaperUpload.vue'
import ServiceTable from '../bulk/ServiceTable.vue'
import { court } from '../client'
import CommonStepTable from './CommonStepTable.vue'
import {
  PRETRIAL_CASES_MAX,
  PRETRIAL_LIST,
  PRETRIAL_STEPS,
  PRETRIAL_STEP_KEYS,
  isStepDue,
  type PretrialCase,
} from './pretrial-cases'

/**
 * Takes the chosen cases from their notice of acceptance to a booked hearing. A visited step stays
 * mounted, so that its input survives a switch to another step.
 */
const STEPS = PRETRIAL_STEP_KEYS.map((key) => ({
  ...PRETRIAL_STEPS[key],
  key,
  isNeededBy: (courtCase: PretrialCase) => isStepDue(courtCase, key),
}))
const NOTICE_WORDS = {
  button: '选择通知书并发出',
  table: '待发通知书的案件',
  none: '本批暂无待发的通知书。',
}
const paths = parseCaseKeys(useRoute().hash.slice(1))
const loader = useCaseLoader((path) =>
  getDataOrThrow(court.GET('/api/cases/{organisation}/{reference}/pretrial', { params: { path } })),
)
const { loaded, refresh } = loader
const all = computed(() => paths.flatMap((path) => loaded.get(caseKeyString(path)) ?? []))
const cases = computed(() => all.value.filter((courtCase) => courtCase.is_open))
const apart = computed(() => all.value.filter((courtCase) => !courtCase.is_open))
/** A hearing is due again if a later service lets the time to answer run into it. */
const isOvertaken = (one: PretrialCase) => !!one.hearing && isStepDue(one, 'hearing')
const overtaken = computed(() => cases.value.filter(isOvertaken))
</script>

<template>
  <BulkSteps
    :paths="paths"
    :cases-max="PRETRIAL_CASES_MAX"
    :loader="loader"
    :steps="STEPS"
    :is-done="(courtCase) => courtCase.is_open && !!courtCase.hearing && !isOvertaken(courtCase)"
    :list="PRETRIAL_LIST"
  >
    <template #notes>
      <EmptyState
        v-if="overtaken.length"
        kind="partial"
        :title="`${overtaken.length} 件的答辩期在已定的开庭日未满，不能缺席判决，请改期`"
        :says="overtaken.map(caseNumberOrReference).join('、')"
      />
      <EmptyState
        v-if="apart.length"
        kind="partial"
        :title="`${apart.length} 件已到开庭日、移送或结案，不在此办理`"
        :says="apart.map(caseNumberOrReference).join('、')"
      />
    </template>
    <template #default="{ step }">
      <EmptyState v-if="!cases.length" kind="empty" title="暂无可在此办理的案件" />
      <KeepAlive v-else>
        <SealedPaperUpload
          v-if="step === 'notice'"
          :words="NOTICE_WORDS"
          route="pretrial/notices"
          :cases="cases"
          :waiting="cases.filter((courtCase) => isStepDue(courtCase, 'notice'))"
          :refresh="refresh"
        />
        <ServiceTable
          v-else-if="step === 'served'"
          code="served"
          :cases="cases"
          :refresh="refresh"
        />
        <CommonStepTable
          v-else-if="step === 'assigned' || step === 'fee_paid' || step === 'hearing'"
          :key="step"
          :code="step"
          :cases="cases"
          :refresh="refresh"
        />
      </KeepAlive>
    </template>
  </BulkSteps>
</template>
