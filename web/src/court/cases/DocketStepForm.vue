<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import DayField from '../../common/DayField.vue'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { session } from '../../common/session'
import { keepDialogInput } from '../../common/unsaved-input'
import type { CourtCase, DocketStep } from './case-actions'
import { useDocketPaper } from './docket-paper'
import PartyDomicileQuestion from './PartyDomicileQuestion.vue'
import { PUBLICATION_RULE } from './service'
import JudgeField from '../pretrial/JudgeField.vue'
import { useStepConsent } from '../pretrial/step-consent'
import StepConsent from '../pretrial/StepConsent.vue'
import PdfFilePicker from '../ui/PdfFilePicker.vue'
import ActionFormPanel from '../ui/ActionFormPanel.vue'

/**
 * The form for entering a docket step by hand, when the court's case management system has not
 * reported it. The server supplies the possible steps and their fields.
 */
const props = defineProps<{
  courtCase: CourtCase
  forms: CourtCase['forms']
  parties: CourtCase['parties']
  known: DocketStep
  isSending: boolean
  canMediate?: boolean
}>()
const emit = defineEmits<{
  send: [says: string, step: DocketStep, paper?: File]
  domicile: [party: number, result: string]
  mediate: []
  close: []
}>()
/**
 * The docket steps that record service of a document and start a time limit whose length depends on
 * whether the party is domiciled in mainland China.
 */
const SERVICE_STEP_CODES = [
  'served',
  'jurisdiction_ruled',
  'decision_served',
  'appeal_served',
  'final_served',
]
const today = session.value?.today ?? ''
const code = ref(props.known.code)
const isService = computed(() => SERVICE_STEP_CODES.includes(code.value))
const isHearing = computed(() => code.value === 'hearing')
/** Periods run from the day of a service, so it is typed from its receipt. */
const presetDay = () => (isHearing.value || isService.value ? '' : today)
const input = reactive({ on: presetDay(), ...props.known } as Record<string, string | number>)
const paper = ref<File>()
const [domicile, paperReason, resultReason] = [ref(''), ref(''), ref('')]
const typed = { code, input, paper, domicile, paperReason, resultReason }
keepDialogInput(`step ${JSON.stringify(props.known)}`, typed)
const form = computed(() => props.forms.find((f) => f.code === code.value))
watch(code, () => {
  for (const name of Object.keys(input)) delete input[name]
  paper.value = undefined
  input.on = presetDay()
})
const { judges, doubts, periodOf, isAccepted, isSettled } = useStepConsent(
  () => code.value,
  input,
  () => [props.courtCase],
  (): string[] => (answerPeriod.value?.is_early ? [answerPeriod.value.says!] : []),
)
const answerPeriod = computed(() => (isHearing.value ? periodOf(props.courtCase) : undefined))
const servedParty = computed(() =>
  isService.value ? props.parties.find((p) => `${p.place}` === `${input.party}`) : undefined,
)
/** A party whose complaint was published usually gets the later papers so too, except a 调解书. */
const expectsPublication = computed(
  () =>
    !!servedParty.value?.was_published &&
    !servedParty.value.publication?.published_on &&
    props.courtCase.decision?.word !== '调解书',
)
watch(
  expectsPublication,
  (now, before) => {
    if (now) input.way ||= 'publication'
    else if (before) delete input.way
  },
  { immediate: true },
)
const partyWithUnknownDomicile = computed(() =>
  servedParty.value?.domicile_question ? servedParty.value : undefined,
)
watch(
  () => partyWithUnknownDomicile.value?.place,
  () => (domicile.value = ''),
)
/** A publication has the day on which it appeared, in place of the day of service. */
const isPublication = computed(() => input.way === 'publication')
const hasOwnDay = computed(() => !isPublication.value || code.value === 'heard')
const fields = computed(() =>
  (form.value?.fields ?? []).filter(
    ({ name }) => name !== (isPublication.value ? 'came_on' : 'published_on'),
  ),
)
const isOfAppeal = computed(() => code.value === 'appeal_decision')
const { reading, isReading } = useDocketPaper(
  props.courtCase,
  paper,
  computed(() => ({
    code: code.value,
    result: code.value === 'decision' ? `${input.result ?? ''}` : '',
  })),
)
/** What the appeal decision's paper says: the chosen file, or else the one that the case has. */
const appealPaper = computed(() =>
  isOfAppeal.value ? (reading.value?.appeal ?? props.courtCase.appeals?.paper) : undefined,
)
watch(
  appealPaper,
  (now) => {
    const choices = form.value?.fields.find((f) => f.name === 'result')?.choices ?? []
    const admitted = choices.filter((c) => now?.results.includes(c.value))
    if (!input.result && admitted.length === 1 && now?.results.length === 1)
      input.result = admitted[0]!.value
  },
  { immediate: true },
)
const isContradicted = computed(
  () => !!input.result && appealPaper.value?.results.includes(`${input.result}`) === false,
)
const lacksReason = computed(
  () =>
    (isContradicted.value && !resultReason.value.trim()) ||
    (reading.value?.needs_reason && !paperReason.value.trim()),
)
/** The day of publication is shown only for a publication, which needs it. */
const isNeeded = ({ name, is_needed }: CourtCase['forms'][number]['fields'][number]) =>
  is_needed || name === 'published_on'
const isComplete = computed(
  () =>
    !!form.value &&
    (!!input.on || !hasOwnDay.value) &&
    !lacksReason.value &&
    isSettled.value &&
    !(isOfAppeal.value && isReading.value) &&
    (!!paper.value || !form.value.needs_paper) &&
    fields.value.every((f) => !isNeeded(f) || `${input[f.name] ?? ''}`.trim()),
)
/** Whether the entered result is a court-mediated settlement (调解书), which has its own form. */
const isMediation = computed(() => props.canMediate && input.result === 'mediation')
const submitDocketStep = () => {
  if (isMediation.value) return emit('mediate')
  if (!form.value || !isComplete.value || props.isSending) return
  const members = [...(hasOwnDay.value ? ['on'] : []), ...fields.value.map((f) => f.name)]
  const step = Object.fromEntries(members.map((name) => [name, `${input[name] ?? ''}`.trim()]))
  if (reading.value?.needs_reason) step.paper_reason = paperReason.value.trim()
  if (isContradicted.value) step.result_reason = resultReason.value.trim()
  if (partyWithUnknownDomicile.value && domicile.value)
    emit('domicile', partyWithUnknownDomicile.value.place, domicile.value)
  const consent = isAccepted.value && { confirm: true }
  emit('send', `登记“${form.value.label}”`, { ...step, ...consent, code: code.value }, paper.value)
}
useKeyboardShortcuts({ Escape: () => emit('close') })
</script>

<template>
  <ActionFormPanel
    name="补录流程节点"
    title="补录办案系统未同步的流程节点"
    says="登记后原告即可查看，其期限按所填日期计算。登记有误的，可在流程记录中撤销。"
    @send="submitDocketStep"
  >
    <div class="fields">
      <label
        >流程节点<select v-model="code">
          <option value="" disabled>请选择</option>
          <option v-for="f in forms" :key="f.code" :value="f.code">{{ f.label }}</option>
        </select></label
      >
      <template v-if="form">
        <label v-if="hasOwnDay"
          >{{ isHearing || code === 'heard' ? '开庭日期' : isService ? '送达日期' : '发生日期'
          }}<DayField v-model="input.on" :latest="isHearing ? undefined : today"
        /></label>
        <template v-for="f in fields" :key="`${code}/${f.name}`">
          <JudgeField
            v-if="f.name === 'judge'"
            v-model="input.judge"
            :label="f.label + (isNeeded(f) ? '' : '（选填）')"
            :judges="judges"
          />
          <label v-else :class="{ wide: f.name === 'text' }"
            >{{ f.label }}{{ isNeeded(f) ? '' : '（选填）' }}
            <select v-if="f.choices" v-model="input[f.name]">
              <option v-if="!isNeeded(f) && f.choices.every((c) => c.value)" value="">不选</option>
              <option v-for="c in f.choices" :key="c.value" :value="c.value">{{ c.label }}</option>
            </select>
            <DayField v-else-if="f.kind === 'date'" v-model="input[f.name]" />
            <input v-else v-model="input[f.name]" :type="f.kind" maxlength="500" />
          </label>
        </template>
        <PartyDomicileQuestion
          v-if="partyWithUnknownDomicile"
          v-model="domicile"
          :name="partyWithUnknownDomicile.label"
          :why="partyWithUnknownDomicile.domicile_question!"
        />
      </template>
    </div>
    <p v-if="answerPeriod?.says && !answerPeriod.is_early" class="soft" role="status">
      {{ answerPeriod.says }}。
    </p>
    <StepConsent v-model="isAccepted" :code="code" :doubts="doubts" />
    <p v-if="isPublication" class="soft">{{ PUBLICATION_RULE }}送达日期由系统计算。</p>
    <p v-if="code === 'assigned'" class="soft">
      合议庭按署名顺序填写，如“审判长张三、审判员李四、人民陪审员王五”。独任审理的不填。
    </p>
    <p v-if="code === 'sent_up'" class="soft">
      登记后，上一级法院的立案人员和法官即可查阅、下载本案案卷。撤销该记录的，不能再查阅。
    </p>
    <p v-if="code === 'appeal_accepted'" class="soft">
      请在“说明”中填写二审案号，如（2027）鲁99民终1号。此后可按该案号查找本案。
    </p>
    <p v-if="code === 'appeal_withdrawn'" class="soft">
      日期请填二审法院准许撤回或按撤回上诉处理的裁定送达之日。
    </p>
    <p v-if="code === 'correcting_ruling'" class="soft">
      不选“结果”的，上诉期和履行期不变。登记后请更正判项，并向各方送达。
    </p>
    <p
      v-if="input.result === 'ruling' && forms.some((f) => f.code === 'correcting_ruling')"
      class="soft"
    >
      补正笔误的，请改选流程节点“补正裁定”。
    </p>
    <p v-if="input.result === 'judgment'" class="soft">
      本人在“争议焦点”中保存的认定将随判决记入流程记录，当事人可见。
    </p>
    <p v-if="isMediation" class="soft">调解书须连同分期等条款一并登记，并可先下载草稿。</p>
    <PdfFilePicker
      v-else-if="form"
      :key="code"
      v-model="paper"
      v-model:reason="paperReason"
      :is-doubted="!!reading?.needs_reason"
      :document-name="form?.needs_paper || isOfAppeal ? '文书' : '附件'"
    />
    <p v-if="reading?.objection && !isMediation" class="objection" role="status">
      {{ reading.objection }}
    </p>
    <template v-if="isOfAppeal">
      <p v-if="isReading" class="soft" role="status">正在读取文书…</p>
      <p v-else-if="appealPaper" role="status">
        系统从{{ reading?.is_recognised ? '扫描件识别出' : '文书读出' }}：<b>{{
          appealPaper.label
        }}</b
        >，请核对。
      </p>
      <p v-else class="soft">{{ paper ? '未能从文书读出结果' : '未附文书' }}，所选结果未经核对。</p>
      <blockquote v-if="reading?.orders" aria-label="文书主文">{{ reading.orders }}</blockquote>
      <template v-if="isContradicted">
        <p class="objection" role="alert">
          所选结果与文书不符，请按文书更正。系统读错的，须填写理由。
        </p>
        <div class="fields">
          <label class="wide"
            >结果与文书不同的理由（当事人可见）<input v-model="resultReason" maxlength="200"
          /></label>
        </div>
      </template>
    </template>
    <template #send>
      <el-button v-if="isMediation" type="primary" native-type="submit">前往出具调解书</el-button>
      <el-button
        v-else
        type="primary"
        native-type="submit"
        :disabled="!isComplete"
        :loading="isSending"
        >{{ paper ? '登记并发出文书' : '登记' }}</el-button
      >
      <el-button @click="$emit('close')">取消</el-button>
    </template>
  </ActionFormPanel>
</template>

<style scoped src="../ui/form-fields.css"></style>
<style scoped>
.objection {
  margin-bottom: 10px;
  color: var(--bad);
}
blockquote {
  max-height: 8em;
  margin: 6px 0 10px;
  padding-left: 12px;
  overflow-y: auto;
  border-left: 3px solid var(--line-strong);
}
</style>
