<script setup lang="ts">
import { computed } from 'vue'
import DefendantRequestDecision from './DefendantRequestDecision.vue'
import {
  queueDefendantAction,
  isDefendantActionPending,
  type Defendant,
  type CaseDefendants,
} from './defendant-actions'

/** Lists the defendants' requests that await the judge's decision. */
const props = defineProps<{ courtCase: CaseDefendants }>()
const parties = computed(() => props.courtCase.parties.filter((defendant) => !defendant.is_closed))
const all = computed(() =>
  parties.value.flatMap((defendant) =>
    defendant.papers
      .filter((paper) => paper.ruling)
      .map((paper) => ({
        defendant,
        paper,
        key: `${defendant.place}-${paper.number}-${paper.ruling}`,
      })),
  ),
)
const requests = computed(() => all.value.filter((r) => r.paper.ruling === 'open'))
const decided = computed(() => all.value.filter((r) => r.paper.ruling !== 'open'))
const offlineRequests = computed(() =>
  parties.value.flatMap((defendant) =>
    defendant.ways
      .filter((w) => w.way === 'asked')
      .map(({ step, label }) => ({
        defendant,
        step,
        label,
        isPending: isDefendantActionPending(props.courtCase, defendant, { act: 'way', step }),
      })),
  ),
)
const CHANNEL_LABELS = { off: '改为线下', on: '仍在线办理' }
const decideOfflineProceedingRequest = (
  defendant: Defendant,
  step: string,
  channel: keyof typeof CHANNEL_LABELS,
) =>
  queueDefendantAction(props.courtCase, defendant, CHANNEL_LABELS[channel], {
    act: 'way',
    step,
    way: channel,
  })
</script>

<template>
  <section v-if="requests.length + offlineRequests.length" class="panel" aria-label="待决定的申请">
    <h2>待决定的申请</h2>
    <DefendantRequestDecision
      v-for="r in requests"
      :key="r.key"
      class="request"
      :court-case="courtCase"
      :defendant="r.defendant"
      :paper="r.paper"
    />
    <div v-for="w in offlineRequests" :key="w.defendant.place + w.step" class="request">
      <p>{{ w.defendant.label }}申请{{ w.label }}改为线下</p>
      <el-button
        v-for="(word, way) in CHANNEL_LABELS"
        :key="way"
        :disabled="w.isPending"
        @click="decideOfflineProceedingRequest(w.defendant, w.step, way)"
        >{{ word }}</el-button
      >
    </div>
  </section>
  <details v-if="decided.length" class="panel">
    <summary>更正已作出的决定</summary>
    <DefendantRequestDecision
      v-for="r in decided"
      :key="r.key"
      class="request"
      :court-case="courtCase"
      :defendant="r.defendant"
      :paper="r.paper"
    />
  </details>
</template>

<style scoped>
section,
details {
  margin-bottom: 16px;
  padding: 14px 18px;
  overflow-wrap: anywhere;
}
.request {
  margin-top: 10px;
  padding-top: 10px;
  border-top: 1px solid var(--line);
}
</style>
