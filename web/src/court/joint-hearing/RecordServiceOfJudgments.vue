<script setup lang="ts">
import { computed } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import type { ReloadCasesCallback } from '../bulk/chosen-cases'
import ServiceTable from '../bulk/ServiceTable.vue'
import type { JointHearingCase } from './joint-hearing-cases'

/** Records the service of those of the chosen cases that have a judgment. */
const props = defineProps<{ cases: JointHearingCase[]; refresh: ReloadCasesCallback }>()
const judged = computed(() =>
  props.cases.flatMap((one) => (one.judgment ? { ...one, parties: one.judgment.parties } : [])),
)
</script>

<template>
  <ServiceTable v-if="judged.length" code="decision_served" :cases="judged" :refresh="refresh" />
  <EmptyState
    v-else
    kind="empty"
    title="暂无待送达的判决书"
    says="判决登记后，在此登记各当事人的送达日期。"
  />
</template>
