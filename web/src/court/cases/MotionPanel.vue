<script setup lang="ts">
import { computed } from 'vue'
import { longDate, monthDay, formatYuan } from '../../common/format'
import StatusBadge, { type Tone } from '../../common/StatusBadge.vue'
import {
  queueMotionRegistration,
  isMotionRegistrationPending,
  isDocketStepPending,
  caseDocumentUrl,
  type CourtCase,
  type CaseMotion,
  type DocketStep,
} from './case-actions'
import CaseSettlement from './CaseSettlement.vue'

/**
 * Shows one motion filed in an existing case: its request, its documents, any objections to it, and
 * the court's available actions.
 */
const props = defineProps<{ courtCase: CourtCase; request: CaseMotion; isMediating?: boolean }>()
defineEmits<{ rule: [act: 'grant' | 'refuse']; enter: [known: DocketStep]; mediate: [] }>()
const TONES: Record<string, Tone> = { received: 'info', accepted: 'ok', refused: 'wait' }
const isRegistered = computed(() => ['appeal', 'enforcement'].includes(props.request.kind))
/**
 * Whether to show the button for this action on the motion. A request for mediation gets none of
 * these buttons, because it is not decided by a ruling and has buttons of its own.
 */
const isMotionActionOffered = (act: CaseMotion['acts'][number]) =>
  props.request.kind !== 'settlement' &&
  props.request.acts.includes(act) &&
  !isMotionRegistrationPending(props.courtCase, props.request)
const formatAmountOrText = (value: string) =>
  /^\d+\.\d\d$/.test(value) ? formatYuan(value) : value || '无'
const docketStepForAssetFreeze = (asset: CaseMotion['things'][number]) => ({
  code: 'preserved',
  thing: `${asset.number}`,
  result: asset.kind,
})
</script>

<template>
  <section class="panel" :aria-label="`${request.kind_label} ${request.reference}`">
    <header>
      <h2>{{ request.kind_label }}</h2>
      <StatusBadge :tone="TONES[request.state] ?? 'wait'">{{ request.state_label }}</StatusBadge>
      <span class="soft num">{{ monthDay(request.received_at) }}收到 {{ request.reference }}</span>
      <span class="acts">
        <el-button v-if="isMotionActionOffered('refuse')" @click="$emit('rule', 'refuse')">{{
          isRegistered ? '不予受理' : '不准许'
        }}</el-button>
        <el-button
          v-if="isMotionActionOffered('grant')"
          type="primary"
          @click="$emit('rule', 'grant')"
          >准许</el-button
        >
        <el-button
          v-if="isMotionActionOffered('register')"
          type="primary"
          @click="queueMotionRegistration(courtCase, request)"
          >登记{{ request.kind_label }}</el-button
        >
      </span>
    </header>
    <p v-if="request.late">
      <StatusBadge tone="warn" plain>{{ request.late }}</StatusBadge>
    </p>
    <p v-if="request.amount && !request.changes.length">
      {{ request.kind === 'enforcement_statement' ? '原告称现尚欠' : '金额' }}
      <b class="num">{{ formatYuan(request.amount) }}</b> 元
    </p>
    <table v-if="request.changes.length" class="grid" aria-label="变更内容">
      <thead>
        <tr>
          <th scope="col">变更项目</th>
          <th scope="col">变更前</th>
          <th scope="col">变更后</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="(c, i) in request.changes" :key="i">
          <td>{{ c.label }}</td>
          <td class="num">{{ formatAmountOrText(c.before) }}</td>
          <td class="num">
            <b>{{ formatAmountOrText(c.after) }}</b>
          </td>
        </tr>
      </tbody>
    </table>
    <p v-for="(c, i) in request.checks" :key="i">
      <StatusBadge :tone="(c.tone as Tone) || 'wait'" plain
        >{{ c.what }}：{{ c.result === 'matches' ? c.with : c.says }}</StatusBadge
      >
    </p>
    <p v-for="t in request.things" :key="t.number">
      第 {{ t.number }} 项{{ t.is_renewal ? '续行' : '' }}，{{ t.kind_label }}：{{ t.name }}
      <span v-if="t.is_released" class="soft">已解除</span>
      <span v-else-if="t.until" class="soft">查封、冻结至{{ longDate(t.until) }}</span>
      <button
        v-if="t.is_open && !courtCase.is_above"
        type="button"
        class="plainlink"
        :disabled="isDocketStepPending(courtCase, docketStepForAssetFreeze(t))"
        @click="$emit('enter', docketStepForAssetFreeze(t))"
      >
        登记查封、冻结
      </button>
    </p>
    <CaseSettlement
      v-if="courtCase.settlement?.reference === request.reference"
      :court-case="courtCase"
      :request="request"
      :settlement="courtCase.settlement"
      :is-mediating="isMediating"
      @enter="$emit('enter', $event)"
      @mediate="$emit('mediate')"
    />
    <p v-for="e in request.evidence" :key="e.number">
      <a :href="caseDocumentUrl(courtCase, e.sm3)" target="_blank" rel="noopener"
        >证据 {{ e.number }} {{ e.name }}</a
      >
      <span class="soft">{{ e.result_label }}</span>
    </p>
    <p class="papers">
      <a
        v-for="(p, i) in request.papers"
        :key="i"
        :href="caseDocumentUrl(courtCase, p.sm3)"
        target="_blank"
        rel="noopener"
        >{{ p.name }}</a
      >
    </p>
  </section>
</template>

<style scoped src="./case-tables.css"></style>
<style scoped>
section {
  padding: 12px 18px;
  overflow-wrap: anywhere;
}
header,
.acts,
.papers {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 12px;
}
.acts {
  margin-left: auto;
}
.acts .el-button + .el-button {
  margin: 0;
}
p,
table {
  margin-top: 6px;
}
p .mark {
  white-space: normal;
}
p > .soft,
p > .plainlink {
  margin-left: 8px;
}
</style>
