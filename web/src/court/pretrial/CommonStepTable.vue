<script setup lang="ts">
import { computed, nextTick, reactive, ref, watch } from 'vue'
import DayField from '../../common/DayField.vue'
import { formatYuan, longDate } from '../../common/format'
import { session } from '../../common/session'
import { keepInput } from '../../common/unsaved-input'
import { enterDocketStep } from '../bulk/docket-entry'
import {
  caseKeyString,
  caseNumberOrReference,
  type ReloadCasesCallback,
} from '../bulk/chosen-cases'
import CaseNumberAndDefendants from '../cases/CaseNumberAndDefendants.vue'
import JudgeField from './JudgeField.vue'
import { PRETRIAL_STEPS, isStepDue, type PretrialCase } from './pretrial-cases'
import { useStepConsent } from './step-consent'
import StepConsent from './StepConsent.vue'

/**
 * Enters one docket step with the same values in each ticked case. Each case is its own request, so
 * every check of the single step applies. A refused case stays ticked and shows the reason.
 */
const props = defineProps<{
  code: 'assigned' | 'fee_paid' | 'hearing'
  cases: PretrialCase[]
  refresh: ReloadCasesCallback
}>()
interface StepForm {
  dayLabel: string
  fields: { name: string; label: string; type?: string; isOptional?: boolean }[]
  column: string
  hint: string
  describe: (courtCase: PretrialCase) => string
  /** Whether the case has the step with these values. */
  holds: (courtCase: PretrialCase, step: Record<string, string>) => boolean
}
const FORMS: Record<typeof props.code, StepForm> = {
  assigned: {
    dayLabel: '分案日期',
    fields: [
      { name: 'judge', label: '承办法官' },
      { name: 'panel', label: '合议庭（选填）', isOptional: true },
    ],
    column: '承办法官',
    hint: '勾选已分案的案件，即改分。',
    describe: ({ judge }) => judge ?? '未分案',
    holds: (one, { judge, panel = '' }) => one.judge === judge && one.panel === panel,
  },
  fee_paid: {
    dayLabel: '缴费日期',
    fields: [],
    column: '案件受理费',
    hint: '请按缴费凭证勾选已缴清的案件。',
    describe: (one) =>
      `${one.fee ? `${formatYuan(one.fee)} 元` : '办案系统未提供金额'}，` +
      (isStepDue(one, 'fee_paid') ? '未登记缴费' : '已缴清'),
    holds: (one) => one.is_open && !isStepDue(one, 'fee_paid'),
  },
  hearing: {
    dayLabel: '开庭日期',
    fields: [
      { name: 'time', label: '时间', type: 'time' },
      { name: 'room', label: '法庭' },
    ],
    column: '开庭',
    hint: '勾选已排期的案件，即改期。传票须另行送达。',
    describe: (one) => {
      if (!one.hearing) return isStepDue(one, 'hearing') ? '未排期' : '管辖未定，暂不排期'
      const { on, at = '', room } = one.hearing
      return `${longDate(on)} ${at.slice(11, 16)} ${room}${isStepDue(one, 'hearing') ? '，届时答辩期未满，请改期' : ''}`
    },
    holds: ({ hearing }, { on, time, room }) =>
      !!hearing?.at?.startsWith(`${on}T${time}`) && hearing.room === room,
  },
}
const form = FORMS[props.code]
const [isFee, isHearing] = [props.code === 'fee_paid', props.code === 'hearing']
const today = session.value?.today ?? ''
const input = reactive<Record<string, string>>({ on: isHearing ? '' : today })
const { forget } = keepInput(props.code, { input })
const left = ref(0)
/** The server is asked again after all entries, and not after each. */
const askedCases = computed<PretrialCase[]>((before) => (left.value && before) || props.cases)
const { judges, doubts, periodOf, isAccepted, isSettled } = useStepConsent(
  () => props.code,
  input,
  () => askedCases.value,
)
const isComplete = computed(
  () =>
    !!input.on &&
    isSettled.value &&
    form.fields.every((f) => f.isOptional || input[f.name]?.trim()),
)

/** A judge and a hearing can be replaced. */
const canTick = (one: PretrialCase) =>
  isStepDue(one, props.code) || props.code === 'assigned' || (isHearing && !!one.hearing)
const due = computed(() => props.cases.filter((one) => isStepDue(one, props.code)))
/** No payment is presumed, so no fee is ticked at first. */
const ticked = ref(isFee ? [] : due.value.map(caseKeyString))
const untick = (keys: string[]) =>
  (ticked.value = ticked.value.filter((key) => !keys.includes(key)))
// If a colleague enters the step meanwhile, the next click must not replace it unasked.
watch(
  () => due.value.map(caseKeyString),
  (now, before) => untick(before.filter((key) => !now.includes(key))),
)
const tickedCases = computed(() =>
  props.cases.filter((one) => canTick(one) && ticked.value.includes(caseKeyString(one))),
)
const isTooEarly = (one: PretrialCase) => !!periodOf(one)?.is_early
const earlyCount = computed(() => tickedCases.value.filter(isTooEarly).length)
const allowsEarly = ref(false)
watch(
  () => input.on,
  () => (allowsEarly.value = false),
)
const chosen = computed(() =>
  tickedCases.value.filter((one) => allowsEarly.value || !isTooEarly(one)),
)
/** Ticking all replaces nothing while some cases still lack the step. */
const usual = computed(() => (due.value.length ? due.value : props.cases.filter(canTick)))
const areAllTicked = computed({
  get: () => !!usual.value.length && usual.value.every((one) => tickedCases.value.includes(one)),
  set: (all) => (ticked.value = all ? usual.value.map(caseKeyString) : []),
})

const refusals = reactive(new Map<string, string>())
const entered = ref(0)
const enterInCase = async (one: PretrialCase, step: Record<string, string>) => {
  const key = caseKeyString(one)
  const confirm = isAccepted.value || (allowsEarly.value && isTooEarly(one))
  const { failure } = await enterDocketStep(one, { ...step, code: props.code, confirm })
  await props.refresh([one])
  // The case decides, because the answer to this or an earlier request may have been lost.
  const now = props.cases.find((other) => caseKeyString(other) === key) ?? one
  if (failure && !(now.version !== one.version && form.holds(now, step)))
    return void refusals.set(key, failure)
  entered.value++
  untick([key])
}
const enterInChosenCases = async () => {
  if (left.value || !isComplete.value) return
  const step = Object.fromEntries(Object.entries(input).map(([name, v]) => [name, v?.trim()]))
  refusals.clear()
  entered.value = 0
  left.value = chosen.value.length
  for (const one of chosen.value) {
    await enterInCase(one, step)
    left.value--
  }
  if (!refusals.size) forget()
  await nextTick()
  document.querySelector('[data-refused]')?.scrollIntoView({ block: 'center' })
}
const progress = computed(() =>
  [
    entered.value && `已登记 ${entered.value} 件。`,
    left.value && `还有 ${left.value} 件。`,
    refusals.size && `${refusals.size} 件登记失败，原因见各行。`,
  ]
    .filter(Boolean)
    .join(''),
)
</script>

<template>
  <div>
    <div class="bar">
      <label :for="`${code}-on`">{{ form.dayLabel }}</label>
      <DayField :id="`${code}-on`" v-model="input.on" :latest="isHearing ? undefined : today" />
      <template v-for="f in form.fields" :key="f.name">
        <JudgeField
          v-if="f.name === 'judge'"
          v-model="input.judge"
          :label="f.label"
          :judges="judges"
        />
        <label v-else
          >{{ f.label }}<input v-model="input[f.name]" :type="f.type ?? 'text'" maxlength="200"
        /></label>
      </template>
    </div>
    <StepConsent v-model="isAccepted" :code="code" :doubts="doubts" class="consent" />
    <table class="grid" :aria-label="PRETRIAL_STEPS[code].name">
      <thead>
        <tr>
          <th scope="col" class="tick">
            <input
              v-model="areAllTicked"
              type="checkbox"
              aria-label="选择全部案件"
              :disabled="!usual.length || left > 0"
            />
          </th>
          <th scope="col" class="case">案号和被告</th>
          <th scope="col">{{ form.column }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="one in cases" :key="caseKeyString(one)">
          <td>
            <input
              v-if="canTick(one)"
              v-model="ticked"
              type="checkbox"
              :value="caseKeyString(one)"
              :aria-label="`选择${caseNumberOrReference(one)}`"
              :disabled="left > 0"
            />
          </td>
          <td><CaseNumberAndDefendants :court-case="one" /></td>
          <td>
            {{ form.describe(one) }}
            <p v-if="periodOf(one)?.says" :class="isTooEarly(one) ? 'refusal' : 'soft'">
              {{ periodOf(one)?.says }}
            </p>
            <p v-if="refusals.has(caseKeyString(one))" class="refusal" role="alert" data-refused>
              {{ refusals.get(caseKeyString(one)) }}
            </p>
          </td>
        </tr>
      </tbody>
    </table>
    <div class="bar foot">
      <el-button
        type="primary"
        :disabled="!chosen.length || !isComplete"
        :loading="left > 0"
        @click="enterInChosenCases"
        >{{ PRETRIAL_STEPS[code].name }}（{{ chosen.length }} 件）</el-button
      >
      <label v-if="earlyCount" class="refusal"
        ><input v-model="allowsEarly" type="checkbox" :disabled="left > 0" />
        {{ earlyCount }} 件尚未送达或届时答辩期未满，仍一并排期</label
      >
      <span class="soft">{{ form.hint }}</span>
      <span role="status" :class="{ refusal: refusals.size }">{{ progress }}</span>
    </div>
  </div>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped src="../ui/form-fields.css"></style>
<style scoped src="../bulk/bulk.css"></style>
<style scoped>
.consent {
  padding: 0 12px;
}
</style>
