<script setup lang="ts">
import { computed, reactive, ref, useId, watch } from 'vue'
import { useRouter } from 'vue-router'
import type { components } from '../../api/court'
import FormField from '../../bank/ui/FormField.vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { downloadResponseAsFile, getDataOrThrow } from '../../common/client'
import { formatYuan } from '../../common/format'
import { useLoad } from '../../common/use-load'
import StatusBadge from '../../common/StatusBadge.vue'
import { keepInput } from '../../common/unsaved-input'
import { casePagePath } from '../cases/case-actions'
import { court } from '../client'
import { panelIdForJudgmentObstacle } from '../dispute/disputed-issues'
import { defendantsPagePath, type CaseKey } from '../defendants/defendant-actions'
import { caseKeyString } from '../bulk/chosen-cases'
import { useFormSubmission } from '../ui/form-submission'
import { isObstacleListedSeparately } from '../cases/case-queries'

/**
 * Lets the judge set the drafting options and download a draft judgment, and lists whatever still
 * prevents a draft. The data is reloaded when the prop `revision` changes.
 *
 * The event `go` asks the parent to scroll to a panel of the disputed-issues page. The event
 * `judge` asks it to open the form that records the judgment.
 */
const props = defineProps<{
  courtCase: CaseKey & { case_number?: string }
  revision: number | object
  isOnDisputePage?: boolean
}>()
const emit = defineEmits<{ go: [panel: string]; judge: [] }>()
type JudgmentObstacle = components['schemas']['TrialObstacle']

const ROUTE = '/api/cases/{organisation}/{reference}/judgment'
const caseRequestParams = () => ({
  path: { organisation: props.courtCase.organisation, reference: props.courtCase.reference },
})
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(court.GET(ROUTE, { params: caseRequestParams() })),
)
watch([sendAttemptCount, () => props.revision], reload)

const id = useId()
const questions = computed(() => data.value?.questions ?? [])
const stored = computed(() => ({
  days: String(data.value?.days ?? ''),
  fee: data.value?.fee?.chosen ?? '',
  direct: data.value?.direct ?? false,
  answers: Object.fromEntries(questions.value.map(({ key, known }) => [key, known ?? ''])),
}))
const copyOfStored = () => ({ ...stored.value, answers: { ...stored.value.answers } })
const choices = reactive(copyOfStored())
const formName = ref('')
const { forget } = keepInput(formName, { choices })
/**
 * Resets the form only when the saved drafting options change, so that reloading the case does not
 * discard what the judge has typed.
 */
watch(
  () => data.value && JSON.stringify(stored.value),
  () => {
    Object.assign(choices, copyOfStored())
    forget()
    formName.value = 'judgment'
  },
)

const linkToResolveObstacle = (
  obstacle: JudgmentObstacle,
): { label: string; to: string } | undefined => {
  const { code, party } = obstacle
  const panel = panelIdForJudgmentObstacle(obstacle)
  const disputePagePath = `${casePagePath(props.courtCase)}/contest`
  if (panel) return { label: '作出认定', to: `${disputePagePath}#${panel}` }
  if (code === 'no_sum')
    return props.isOnDisputePage ? undefined : { label: '查看争议焦点', to: disputePagePath }
  if (code === 'unserved' || code === 'unforwarded' || (code === 'pending' && party))
    return { label: '查看被告材料', to: defendantsPagePath(props.courtCase) }
  return props.isOnDisputePage
    ? { label: '查看案件进展', to: casePagePath(props.courtCase) }
    : undefined
}
const obstacles = computed(() =>
  (data.value?.obstacles ?? [])
    .filter((o) => o.code !== 'question' && !o.is_caveat)
    .filter((o) => props.isOnDisputePage || isObstacleListedSeparately(o))
    .map((o) => ({ ...o, panel: panelIdForJudgmentObstacle(o), remedy: linkToResolveObstacle(o) })),
)
/** A warning about the loan's records may never go away. */
const isClear = computed(() => data.value?.obstacles.every((o) => o.code === 'records'))
const openQuestions = computed(
  () => data.value?.obstacles.filter((o) => o.code === 'question') ?? [],
)

/**
 * The state of the draft's download. The judge's drafting options are saved with each download, so
 * that the saved options always match the last draft.
 */
const { isSending, refusal, attempt } = useFormSubmission()
const saveChoices = async () => {
  if (JSON.stringify(choices) !== JSON.stringify(stored.value))
    data.value = await getDataOrThrow(
      court.POST(ROUTE, { params: caseRequestParams(), body: choices }),
    )
}
const downloadDraftJudgment = () =>
  attempt(async () => {
    await saveChoices()
    const name = `${props.courtCase.case_number ?? props.courtCase.reference}判决书草稿.docx`
    await downloadResponseAsFile(
      `/api${casePagePath(props.courtCase)}/judgment.docx`,
      undefined,
      name,
    )
  })
const router = useRouter()
const openFinalText = () =>
  attempt(async () => {
    await saveChoices()
    const query = { cases: caseKeyString(props.courtCase), step: 'drafts' }
    await router.push({ path: '/cases/sitting', query })
  })
</script>

<template>
  <p v-if="error">
    <StatusBadge tone="warn">判决书草稿加载失败：{{ error }}</StatusBadge>
  </p>
  <section v-else-if="data && !data.refusal" class="panel no-print" aria-label="判决书草稿">
    <h2>判决书草稿</h2>
    <ul v-if="obstacles.length" aria-label="判决前须处理的事项">
      <li v-for="(o, i) in obstacles" :key="i">
        <StatusBadge :tone="o.is_warning ? 'info' : 'warn'" plain>{{ o.text }}</StatusBadge>
        <a
          v-if="o.panel && isOnDisputePage"
          :href="`#${o.panel}`"
          @click.prevent="emit('go', o.panel)"
          >作出认定</a
        >
        <RouterLink v-else-if="o.remedy" :to="o.remedy.to">{{ o.remedy.label }}</RouterLink>
      </li>
    </ul>
    <form
      v-if="data.is_ready || data.has_gaps || questions.length"
      @submit.prevent="downloadDraftJudgment"
    >
      <fieldset class="fields" :disabled="data.is_locked">
        <label
          >履行天数（自判决生效之日起）
          <input v-model="choices.days" inputmode="numeric" required />
        </label>
        <label v-if="data.fee"
          >被告负担的受理费（共 {{ formatYuan(data.fee.total) }} 元）
          <input
            v-model="choices.fee"
            inputmode="decimal"
            :placeholder="`不填的，按建议的 ${formatYuan(data.fee.proposed)} 元`"
          />
        </label>
        <p v-if="data.fee" class="wide">
          <label
            ><input v-model="choices.direct" type="checkbox" />
            原告同意由被告直接向其支付受理费</label
          >
        </p>
      </fieldset>
      <fieldset
        v-if="questions.length"
        class="questions"
        aria-label="待决定的判项"
        :disabled="data.is_locked"
      >
        <p v-if="openQuestions.length">
          <StatusBadge tone="warn" plain
            >下列判项有 {{ openQuestions.length }} 项尚未决定，{{
              openQuestions.every((o) => o.is_warning)
                ? '草稿首部将予注明'
                : '填写最高额并保存后才能生成草稿'
            }}</StatusBadge
          >
        </p>
        <FormField
          v-for="field in questions"
          :id="`${id}${field.key}`"
          :key="field.key"
          v-model="choices.answers[field.key]!"
          :field="field"
          :is-refused="refusal.includes(`“${field.label}”`)"
        />
      </fieldset>
      <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
      <el-button
        native-type="submit"
        :type="isClear ? 'primary' : undefined"
        :loading="isSending"
        :disabled="!data.is_ready && !data.has_gaps"
        >{{ data.has_gaps ? '生成金额留空的草稿' : '生成判决书草稿' }}</el-button
      >
      <el-button
        v-if="questions.length && !data.is_locked"
        :disabled="isSending"
        @click="attempt(saveChoices)"
        >保存决定</el-button
      >
      <el-button
        v-if="data.is_ready && !data.is_locked && data.obstacles.every((o) => o.code !== 'unheard')"
        :disabled="isSending"
        @click="openFinalText"
        >前往定稿</el-button
      >
      <el-button v-if="!isOnDisputePage && isClear" @click="emit('judge')">登记判决</el-button>
      <p class="note">草稿仅本人可见。请补写【请补充】之处，并对照庭审笔录核对到庭人员。</p>
    </form>
    <p v-else class="note">处理上述事项后可生成草稿，也可以自行拟写判决书。</p>
  </section>
</template>

<style scoped src="../ui/form-fields.css"></style>
<style scoped>
fieldset.questions {
  container-type: inline-size;
  display: grid;
  gap: 10px;
  margin-bottom: 12px;
}
section {
  padding: 14px 18px;
}
li,
.note {
  margin-top: 6px;
}
.questions .mark,
li .mark {
  margin-right: 8px;
  white-space: normal;
}
fieldset.fields {
  margin: 12px 0;
}
</style>
