<script setup lang="ts">
import { shallowRef } from 'vue'
import { monthDay } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import { hasPermission } from '../../common/session'
import { keepOpenForm } from '../../common/unsaved-input'
import { queueDocketStep, isDocketStepPending } from '../cases/case-actions'
import { defendantDocumentUrl } from '../defendants/defendant-actions'
import JurisdictionRulingForm from './JurisdictionRulingForm.vue'
import type { CaseRulingsData } from '../cases/case-queries'

/** Lists the jurisdiction challenges that await the judge's ruling. */
type JurisdictionChallenge = CaseRulingsData['challenges'][number]
const props = defineProps<{ courtCase: CaseRulingsData }>()
const ruling = shallowRef<JurisdictionChallenge>()
keepOpenForm('challenge', { ruling })
const challengeWithdrawalDocketStep = ({ party = 0 }: JurisdictionChallenge) => ({
  code: 'jurisdiction_withdrawn',
  party,
})
const challengeDocumentUrl = ({ party = 0, paper = 0 }: JurisdictionChallenge) =>
  defendantDocumentUrl(props.courtCase, { place: party }, paper)
</script>

<template>
  <section v-if="courtCase.challenges.length" class="panel" aria-label="待裁定的管辖权异议">
    <h2>待裁定的管辖权异议</h2>
    <div v-for="c in courtCase.challenges" :key="c.party ?? 0" class="challenge">
      <p>
        {{ c.label }} {{ monthDay(c.came_on) }}提出
        <a v-if="c.paper" :href="challengeDocumentUrl(c)" target="_blank" rel="noopener"
          >管辖权异议申请书</a
        >
        <StatusBadge v-if="c.is_late" tone="warn">逾期提交</StatusBadge>
        <StatusBadge v-if="c.is_after_answer" tone="warn">答辩后提出</StatusBadge>
        <StatusBadge v-if="!c.is_forwarded" tone="warn">尚未转送原告</StatusBadge>
      </p>
      <p class="soft">{{ c.text }}</p>
      <p class="no-print">
        <el-button
          v-if="hasPermission('desk.rule')"
          type="primary"
          :disabled="isDocketStepPending(courtCase, challengeWithdrawalDocketStep(c))"
          @click="ruling = c"
          >作出裁定</el-button
        >
        <el-button
          v-if="c.party && hasPermission('desk.enter')"
          :disabled="isDocketStepPending(courtCase, challengeWithdrawalDocketStep(c))"
          @click="queueDocketStep(courtCase, '登记撤回异议', challengeWithdrawalDocketStep(c))"
          >登记撤回异议</el-button
        >
      </p>
    </div>
    <JurisdictionRulingForm
      v-if="ruling"
      :key="ruling.party"
      :court-case="courtCase"
      :title="`裁定${ruling.label}的管辖权异议`"
      :known="{ party: ruling.party }"
      @close="ruling = undefined"
    />
  </section>
</template>

<style scoped>
section {
  padding: 12px 18px;
  overflow-wrap: anywhere;
}
.challenge p {
  margin-top: 6px;
}
.challenge + .challenge {
  margin-top: 10px;
  border-top: 1px solid var(--line);
}
a,
.mark {
  margin-left: 8px;
}
</style>
