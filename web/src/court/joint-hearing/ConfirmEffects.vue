<script setup lang="ts">
import { computed, reactive } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { postJson } from '../../common/client'
import { monthDay } from '../../common/format'
import { session } from '../../common/session'
import CaseNumberAndDefendants from '../cases/CaseNumberAndDefendants.vue'
import { casePagePath } from '../cases/case-actions'
import { useFormSubmission } from '../ui/form-submission'
import { caseKeyString, type ReloadCasesCallback } from '../bulk/chosen-cases'
import { hasUnconfirmedEffect, type JointHearingCase } from './joint-hearing-cases'

/** Confirms the calculated days of effect. The server refuses a day that has changed meanwhile. */
const props = defineProps<{ cases: JointHearingCase[]; refresh: ReloadCasesCallback }>()
const ticks = reactive(new Map<string, boolean>())
const refusals = reactive(new Map<string, string>())
const rows = computed(() =>
  props.cases.flatMap((courtCase) => {
    const [key, judgment] = [caseKeyString(courtCase), courtCase.judgment]
    const isChosen = hasUnconfirmedEffect(courtCase) && (ticks.get(key) ?? !courtCase.is_colleagues)
    return judgment ? [{ courtCase, key, judgment, isChosen }] : []
  }),
)
const chosen = computed(() => rows.value.filter((row) => row.isChosen))
const describeEffect = (courtCase: JointHearingCase) => {
  const { judgment } = courtCase
  if (!judgment?.force_on) return '判决书尚未送达各方，或已有上诉'
  const day = monthDay(judgment.force_on)
  if (judgment.is_effect_confirmed) return `已确认${day}生效`
  if (hasUnconfirmedEffect(courtCase)) return `${day}生效，待确认`
  return judgment.force_on > session.value!.today
    ? `无人上诉的，${day}生效`
    : '判项、当事人的住所或逾期的上诉待处理，请打开案件办理'
}

const { isSending, attempt } = useFormSubmission()
const confirmChosen = () =>
  attempt(async () => {
    refusals.clear()
    for (const { courtCase, key, judgment } of chosen.value) {
      const step = { code: 'effective', on: judgment.force_on }
      await postJson(`/api${casePagePath(courtCase)}/docket`, step).catch((refused: Error) =>
        refusals.set(key, refused.message),
      )
      await props.refresh([courtCase])
    }
  })
</script>

<template>
  <EmptyState
    v-if="!rows.length"
    kind="empty"
    title="暂无待确认生效的判决"
    says="判决书送达且上诉期届满后，在此确认生效。"
  />
  <div v-else>
    <table class="grid" aria-label="判决生效">
      <thead>
        <tr>
          <th scope="col" class="case">案号和被告</th>
          <th scope="col">判决书送达</th>
          <th scope="col">生效日期</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ courtCase, key, judgment, isChosen } in rows" :key="key">
          <td><CaseNumberAndDefendants :court-case="courtCase" /></td>
          <td>
            <p v-for="{ party, label, served_on } in judgment.parties" :key="party">
              {{ label }}：{{ served_on ? monthDay(served_on) : '未送达' }}
            </p>
          </td>
          <td>
            <label>
              <input
                v-if="hasUnconfirmedEffect(courtCase)"
                type="checkbox"
                :checked="isChosen"
                :disabled="isSending"
                @change="ticks.set(key, !isChosen)"
              />
              {{ describeEffect(courtCase) }}
            </label>
            <p v-if="judgment.is_effect_provisional" class="soft">
              该年度的放假安排尚未公布，日期可能顺延。
            </p>
            <p v-if="refusals.has(key)" class="refusal" role="alert">
              未确认：{{ refusals.get(key) }}
            </p>
          </td>
        </tr>
      </tbody>
    </table>
    <div class="bar foot">
      <el-button
        type="primary"
        :disabled="!chosen.length"
        :loading="isSending"
        @click="confirmChosen"
        >确认生效（{{ chosen.length }} 件）</el-button
      >
      <span v-if="refusals.size" class="refusal">{{ refusals.size }} 件确认失败，原因见各行。</span>
      <span class="soft">确认后随即结案。系统无法获知邮寄在途的上诉状，尚未核实的请取消勾选。</span>
    </div>
  </div>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped src="../ui/form-fields.css"></style>
<style scoped src="../bulk/bulk.css"></style>
