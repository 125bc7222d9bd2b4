<script setup lang="ts">
import { computed } from 'vue'
import HolidayNote from '../../common/HolidayNote.vue'
import { longDate, formatYuan } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import {
  LIABILITIES,
  sendJudicialFinding,
  type CaseDispute,
  type DefendantLiability,
} from './disputed-issues'
import type { CaseKey } from '../defendants/defendant-actions'
import { useFormSubmission } from '../ui/form-submission'

/**
 * Lets the judge record a finding on one defendant's liability. One click finds the defendant
 * liable as the plaintiff claims. After saving, the event `found` carries the case's updated data.
 */
const props = defineProps<{
  courtCase: CaseKey
  liability: DefendantLiability
  isLocked?: boolean
}>()
const emit = defineEmits<{ found: [dispute: CaseDispute] }>()

const guarantee = computed(() => props.liability.guarantee)
const noFindingLabel = computed(() =>
  props.liability.proposal ? `建议：${LIABILITIES[props.liability.proposal]}` : '未认定',
)
const { isSending, refusal, attempt } = useFormSubmission()
const saveLiabilityFinding = (result: string, reason = props.liability.finding?.text) =>
  attempt(async () => {
    const act = result ? 'save' : 'clear'
    emit(
      'found',
      await sendJudicialFinding(props.courtCase, {
        act,
        issue: props.liability.key,
        result,
        text: reason,
      }),
    )
  })
/**
 * Whether the judge should type a reason, because the draft judgment has no standard wording for
 * this finding.
 */
const needsReason = computed(() => {
  const { finding, claimed } = props.liability
  const isPeriodDoubtful = guarantee.value && (guarantee.value.is_missed || !guarantee.value.until)
  return finding && (finding.result !== claimed || !!finding.text || isPeriodDoubtful)
})
const saveTypedFindingReason = (event: Event) =>
  saveLiabilityFinding(props.liability.finding!.result, (event.target as HTMLTextAreaElement).value)
const saveSelectedLiability = async (event: Event) => {
  const select = event.target as HTMLSelectElement
  await saveLiabilityFinding(select.value)
  if (refusal.value) select.value = props.liability.finding?.result ?? ''
}
</script>

<template>
  <div role="group" :aria-label="`${liability.name}的责任`">
    <p class="choices">
      <b>{{ liability.name }}</b>
      <select
        :aria-label="`${liability.name}的责任方式`"
        :value="liability.finding?.result ?? ''"
        :disabled="isLocked || isSending"
        @change="saveSelectedLiability"
      >
        <option value="">{{ noFindingLabel }}</option>
        <option v-for="(word, code) in LIABILITIES" :key="code" :value="code">{{ word }}</option>
      </select>
      <el-button
        v-if="liability.is_open && liability.claimed && !isLocked"
        :loading="isSending"
        @click="saveLiabilityFinding(liability.claimed)"
        >认定{{ LIABILITIES[liability.claimed] }}</el-button
      >
      <span v-if="liability.max" class="num">最高额 {{ formatYuan(liability.max) }} 元</span>
      <span v-if="liability.remark && !isLocked" class="note">{{ liability.remark }}</span>
    </p>
    <dl v-if="guarantee">
      <dt>原告主张</dt>
      <dd>{{ guarantee.terms || '起诉状未写明保证的内容' }}</dd>
      <dt>保证期间</dt>
      <dd v-if="guarantee.from && guarantee.until">
        {{ longDate(guarantee.from) }}起算，{{ longDate(guarantee.until) }}届满{{
          guarantee.is_statutory ? '（未约定，按六个月）' : ''
        }}<HolidayNote :on="guarantee.until" />
      </dd>
      <dd v-else>系统无法推算，请查阅保证合同</dd>
      <dt>催告记录</dt>
      <dd v-if="guarantee.demand">
        {{ longDate(guarantee.demand.on) }}送达（证据 {{ guarantee.demand.evidence }}）
      </dd>
      <dd v-else>未读取到已送达该保证人的通知</dd>
      <dt>起诉</dt>
      <dd>
        {{ longDate(guarantee.sued_on) }}起诉，{{
          guarantee.served_on ? `起诉状于${longDate(guarantee.served_on)}送达` : '起诉状尚未送达'
        }}
      </dd>
    </dl>
    <StatusBadge v-if="guarantee?.is_missed" tone="warn"
      >未见保证期间内主张权利的记录，请审查</StatusBadge
    >
    <textarea
      v-if="needsReason"
      :value="liability.finding?.text"
      :aria-label="`${liability.name}的责任认定理由`"
      placeholder="理由（写入判决书草稿，离开此栏即保存）"
      rows="2"
      maxlength="500"
      :disabled="isLocked"
      @change="saveTypedFindingReason"
    />
    <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
  </div>
</template>

<style scoped src="../ui/form-fields.css"></style>
<style scoped>
.choices select {
  width: auto;
  max-width: 100%;
}
dl {
  display: grid;
  grid-template-columns: max-content minmax(0, 1fr);
  gap: 2px 12px;
  margin: 6px 0;
  font-size: 13px;
}
dt {
  color: var(--ink-3);
}
</style>
