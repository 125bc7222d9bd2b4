<script setup lang="ts">
import { computed } from 'vue'
import { longDate, monthDay } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import {
  queueDocketStep,
  isDocketStepPending,
  type CourtCase,
  type DocketStep,
} from './case-actions'
import { publicationText, type Publication } from './service'

/**
 * Shows which parties have been served with the complaint. Once the case is decided, it shows
 * instead who has been served with the decision, and each party's deadline to appeal.
 */
const props = defineProps<{ courtCase: CourtCase }>()
defineEmits<{ enter: [known: DocketStep] }>()
const decision = computed(() => props.courtCase.decision)
const parties = computed(() =>
  props.courtCase.parties.filter((p) => decision.value || p.role !== 'plaintiff'),
)
const service = computed(() => (decision.value ? 'decision_served' : 'served'))
const canAppeal = computed(() => !!decision.value && !decision.value.is_final)
const canEnterDocketStep = (stepCode: string) =>
  props.courtCase.forms.some((f) => f.code === stepCode)
const docketStepForParty = (stepCode: string, party: { place: number }) => ({
  code: stepCode,
  party: `${party.place}`,
})
/** A party who turns up during the period is served in another way. */
const serviceButtonName = (publication?: Publication, hasFailed = false) => {
  if (publication) return publication.published_on ? '登记另行送达' : '重新登记'
  return hasFailed ? '登记再次送达' : '登记送达'
}
const confirmDecisionIsFinal = () =>
  queueDocketStep(props.courtCase, '确认生效', { code: 'effective', on: decision.value!.force_on! })

const nextSteps = computed(() => {
  const { word, stage, days, pay_until, is_final, has_second } = decision.value!
  const lines: [string, string][] = []
  if (decision.value!.appeal_result?.startsWith('suit_')) return lines
  const once = is_final || has_second ? '全部送达' : '全部送达且上诉期均届满'
  if (stage === 'appealed') lines.push(['二审裁判全部送达', '裁判生效。'])
  else if (stage !== 'confirmed') lines.push([once, `${word}生效。生效日期由系统计算，法官确认。`])
  const isEnforced = props.courtCase.docket.some((entry) => entry.code === 'enforcement')
  if (decision.value!.is_enforceable && !isEnforced) {
    const paymentDeadline = pay_until
      ? `${longDate(pay_until)}前`
      : days
        ? `生效后 ${days} 日内`
        : '生效后'
    const when =
      (props.courtCase.operative?.confirmed?.instalments.length ?? 0) > 1
        ? '各期到期日前'
        : paymentDeadline
    lines.push([when, `被告应当按${word}履行。`], ['逾期未履行', '原告可在 2 年内申请执行。'])
  }
  if (!is_final && !has_second && ['unserved', 'computed'].includes(stage))
    lines.push(['当事人上诉', `案卷移送上一级法院，本${word}暂不生效。`])
  return lines
})
</script>

<template>
  <table class="panel grid" aria-label="送达">
    <thead>
      <tr>
        <th scope="col">当事人</th>
        <th scope="col">
          {{ decision?.appeal_result ? '一审判决' : (decision?.word ?? '起诉状') }}送达
        </th>
        <th v-if="canAppeal" scope="col">上诉期届满日</th>
        <th v-if="canAppeal" scope="col">上诉</th>
        <th v-if="decision?.has_second" scope="col">二审裁判送达</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="p in parties" :key="p.place">
        <td>
          <b>{{ p.label }}</b>
          <p v-if="!p.served_on && p.address" class="soft">{{ p.address }}</p>
          <p v-if="p.domicile || p.domicile_question">
            <StatusBadge v-if="p.domicile_question" tone="warn" plain
              >住所待确认：{{ p.domicile_question }}</StatusBadge
            >
            <span v-else class="soft">{{
              p.domicile === 'abroad' ? '在内地没有住所' : '在内地有住所'
            }}</span>
            <button
              v-if="canEnterDocketStep('domicile')"
              type="button"
              class="plainlink domicile"
              :disabled="isDocketStepPending(courtCase, docketStepForParty('domicile', p))"
              @click="$emit('enter', docketStepForParty('domicile', p))"
            >
              {{ p.domicile ? '更正住所' : '登记住所' }}
            </button>
          </p>
        </td>
        <td>
          <template v-if="p.served_on"
            >{{ monthDay(p.served_on) }}{{ p.how ? `，${p.how}` : '' }}</template
          >
          <template v-else>
            <StatusBadge
              v-if="p.publication"
              :tone="p.publication.published_on ? 'wait' : 'warn'"
              plain
              >{{ publicationText(p.publication) }}</StatusBadge
            >
            <StatusBadge v-else tone="warn" plain>{{
              p.failed_on ? `${monthDay(p.failed_on)}未能送达` : '未送达'
            }}</StatusBadge>
            <p v-if="canEnterDocketStep(service)">
              <button
                type="button"
                class="plainlink"
                :disabled="isDocketStepPending(courtCase, docketStepForParty(service, p))"
                @click="$emit('enter', docketStepForParty(service, p))"
              >
                {{ serviceButtonName(p.publication, !!p.failed_on) }}
              </button>
            </p>
          </template>
        </td>
        <td v-if="canAppeal" class="num">
          {{ p.appeal_until ? monthDay(p.appeal_until) : `送达后 ${p.appeal_days} 日` }}
        </td>
        <td v-if="canAppeal">
          <template v-if="p.appealed_on">{{ monthDay(p.appealed_on) }}上诉</template>
          <span
            v-else-if="
              decision?.stage === 'confirmed' ||
              decision?.has_second ||
              !canEnterDocketStep('appeal')
            "
            class="soft"
            >未上诉</span
          >
          <button
            v-else
            type="button"
            class="plainlink"
            :disabled="isDocketStepPending(courtCase, docketStepForParty('appeal', p))"
            @click="$emit('enter', docketStepForParty('appeal', p))"
          >
            登记上诉状
          </button>
        </td>
        <td v-if="decision?.has_second">
          <p v-if="p.final_publication">{{ publicationText(p.final_publication) }}</p>
          <template v-if="p.final_on">{{ monthDay(p.final_on) }}</template>
          <button
            v-else-if="canEnterDocketStep('final_served')"
            type="button"
            class="plainlink"
            :disabled="isDocketStepPending(courtCase, docketStepForParty('final_served', p))"
            @click="$emit('enter', docketStepForParty('final_served', p))"
          >
            {{ serviceButtonName(p.final_publication) }}
          </button>
        </td>
      </tr>
    </tbody>
  </table>
  <template v-if="decision">
    <p v-if="decision.can_confirm" class="act">
      <el-button
        type="primary"
        :disabled="isDocketStepPending(courtCase, { code: 'effective' })"
        @click="confirmDecisionIsFinal"
        >确认{{ monthDay(decision.force_on!) }}生效</el-button
      >
      <span class="soft">按以上已登记的送达计算。系统无法获知邮寄在途的上诉状。</span>
    </p>
    <p v-if="decision.is_provisional" class="soft act">该年度的放假安排尚未公布，日期可能顺延。</p>
    <template v-if="nextSteps.length">
      <h2>后续程序</h2>
      <ol>
        <li v-for="[when, what] in nextSteps" :key="when">
          <b>{{ when }}</b>{{ what }}
        </li>
      </ol>
    </template>
  </template>
</template>

<style scoped src="./case-tables.css"></style>
<style scoped>
.act {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 14px;
  margin-top: 14px;
}
.domicile {
  margin-left: 8px;
}
h2 {
  margin: 24px 0 6px;
}
li {
  display: grid;
  grid-template-columns: minmax(90px, 190px) minmax(50%, 1fr);
  padding: 8px 0;
  border-top: 1px solid var(--line);
}
li b {
  font-weight: 500;
}
</style>
