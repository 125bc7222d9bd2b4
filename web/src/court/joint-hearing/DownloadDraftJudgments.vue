<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import type { components } from '../../api/court'
import EmptyState from '../../common/EmptyState.vue'
import { downloadResponseAsFile, getDataOrThrow } from '../../common/client'
import DayField from '../../common/DayField.vue'
import { formatYuan } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import { session } from '../../common/session'
import CaseNumberAndDefendants from '../cases/CaseNumberAndDefendants.vue'
import { court } from '../client'
import { useFormSubmission } from '../ui/form-submission'
import {
  caseKeyString,
  caseNumberOrReference,
  pickCaseKeyFields,
  type ReloadCasesCallback,
} from '../bulk/chosen-cases'
import { isAwaitingJudgment, type JointHearingCase, listedObstacles } from './joint-hearing-cases'
import CaseJudgmentObstacles from './CaseJudgmentObstacles.vue'

/**
 * Downloads the selected cases' drafts or final texts as one ZIP. Cases for which no draft can be
 * generated yet are listed first.
 */
const props = defineProps<{ cases: JointHearingCase[]; refresh: ReloadCasesCallback }>()
const undecided = computed(() => props.cases.filter(isAwaitingJudgment))
const ready = computed(() =>
  undecided.value.filter((courtCase) => courtCase.draft && !courtCase.is_colleagues),
)
const caveatCount = computed(
  () => ready.value.filter(({ obstacles }) => obstacles.some((o) => o.is_caveat)).length,
)
const blocked = computed(() =>
  undecided.value.filter((courtCase) => !ready.value.includes(courtCase)),
)

const saveDraftOptions = async (
  courtCase: JointHearingCase,
  changes: Partial<components['schemas']['JudgmentChoices']>,
) => {
  const { days, direct, fee = '' } = courtCase.draft!
  await getDataOrThrow(
    court.POST('/api/cases/{organisation}/{reference}/judgment', {
      params: { path: pickCaseKeyFields(courtCase) },
      body: { days: String(days), direct, fee, ...changes },
    }),
  ).catch((refused: Error) => {
    throw new Error(`${caseNumberOrReference(courtCase)}及其后的案件未修改：${refused.message}`)
  })
  await props.refresh([courtCase])
}

/** 公告费 and 保全费 are typed beside their case, and saved before each download. */
const typedFees = reactive(new Map<string, Record<string, string>>())
const feesOf = (courtCase: JointHearingCase) =>
  courtCase
    .draft!.questions.filter(({ key }) => key.startsWith('fee_'))
    .map(({ key, label, known }) => ({
      key,
      label,
      value: typedFees.get(caseKeyString(courtCase))?.[key] ?? known ?? '',
    }))
const typeFee = (courtCase: JointHearingCase, key: string, event: Event) =>
  typedFees.set(caseKeyString(courtCase), {
    ...typedFees.get(caseKeyString(courtCase)),
    [key]: (event.target as HTMLInputElement).value.trim(),
  })
const saveTypedFees = async () => {
  for (const courtCase of ready.value) {
    const fees = typedFees.get(caseKeyString(courtCase))
    if (fees) await saveDraftOptions(courtCase, { answers: fees })
    typedFees.delete(caseKeyString(courtCase))
  }
}
const withoutFee = computed(
  () => ready.value.filter((courtCase) => feesOf(courtCase).some(({ value }) => !value)).length,
)

const { isSending, refusal, attempt } = useFormSubmission()
const saved = ref('')
const downloadZip = (signing?: components['schemas']['JudgmentSigning']) =>
  attempt(async () => {
    const name = `判决书${signing ? '' : '草稿'}_${session.value?.today}.zip`
    await saveTypedFees()
    await downloadResponseAsFile(
      '/api/judgments/drafts',
      { cases: undecided.value.map(pickCaseKeyFields), signing },
      name,
    )
    saved.value = signing
      ? '已下载。请审阅，签发盖章后上传 PDF。文件名仍带“草稿”的，须先补写。'
      : '草稿已下载。请审阅修改，删去“草稿”字样，签发盖章后上传 PDF。'
    // Reload the cases. The server leaves a case out of the ZIP if something now blocks its
    // judgment, and the page must show this.
    await props.refresh(undecided.value)
  })

const on = defineModel<string>('on', { required: true })
const answers = reactive({ clerk: '', attendees: [] as string[], sits_alone: false })
const attendees = computed(() => new Set(ready.value.flatMap(({ draft }) => draft!.attendees)))
const withoutPanel = computed(() => ready.value.filter(({ draft }) => draft!.lacks_panel).length)
const downloadFinalTexts = () =>
  downloadZip({ ...answers, on: on.value, attendees: answers.attendees.join('\n') })

const choices = reactive({ days: '10', direct: false })
const isChoosing = ref(false)
/**
 * Saves the chosen drafting options for every case that is ready for a draft judgment. Each case
 * keeps its existing split of the court fee.
 */
const applyDraftOptionsToAllCases = () =>
  attempt(async () => {
    for (const courtCase of ready.value) await saveDraftOptions(courtCase, choices)
    isChoosing.value = false
    saved.value = ''
  })
</script>

<template>
  <EmptyState
    v-if="!undecided.length"
    kind="empty"
    title="暂无待判决的案件"
    says="本批案件均已登记判决，或不在此办理。"
  />
  <div v-else>
    <form v-if="ready.length" class="bar" aria-label="定稿" @submit.prevent="downloadFinalTexts">
      <label for="signed-on">判决日期</label>
      <DayField id="signed-on" v-model="on" :latest="session?.today" />
      <label>书记员<input v-model="answers.clerk" class="days" maxlength="30" required /></label>
      <label v-for="name in attendees" :key="name"
        ><input v-model="answers.attendees" type="checkbox" :value="name" />{{ name }}到庭</label
      >
      <label v-if="withoutPanel"
        ><input v-model="answers.sits_alone" type="checkbox" />未登记合议庭的
        {{ withoutPanel }} 件普通程序案件由本人独任审理</label
      >
      <el-button type="primary" native-type="submit" :loading="isSending"
        >下载 {{ ready.length - withoutFee }} 份定稿</el-button
      >
      <span v-if="withoutFee" class="soft"
        >另有 {{ withoutFee }} 件须先在下表填写费用，未收取的填 0</span
      >
    </form>
    <form v-if="isChoosing" class="bar" @submit.prevent="applyDraftOptionsToAllCases">
      <label
        >履行天数<input v-model="choices.days" class="days" inputmode="numeric" required
      /></label>
      <label
        ><input v-model="choices.direct" type="checkbox" />原告同意由被告直接向其支付受理费</label
      >
      <el-button type="primary" native-type="submit" :loading="isSending"
        >用于 {{ ready.length }} 件</el-button
      >
      <el-button text :disabled="isSending" @click="isChoosing = false">取消</el-button>
    </form>
    <div v-else class="bar">
      <el-button :disabled="!ready.length || isSending" @click="downloadZip()"
        >下载 {{ ready.length }} 份草稿</el-button
      >
      <el-button :disabled="!ready.length || isSending" @click="isChoosing = true"
        >修改履行期限和受理费交纳方式</el-button
      >
      <span class="soft" role="status">{{
        saved || '文书仅本人可见。有【请补充】之处的不能定稿，仍为草稿。'
      }}</span>
    </div>
    <p v-if="refusal" class="bar refusal" role="alert">{{ refusal }}</p>
    <p v-if="caveatCount" class="bar soft">
      {{ caveatCount }}
      件有一段期间没有存证记录，请向当事人核实其间有无还款。期间见各案的“还款记录完整性”。
    </p>
    <table v-if="blocked.length" class="grid" aria-label="不能生成草稿的案件">
      <thead>
        <tr>
          <th scope="col" class="case">不能生成草稿（{{ blocked.length }} 件）</th>
          <th scope="col">待处理事项</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="courtCase in blocked" :key="caseKeyString(courtCase)">
          <td><CaseNumberAndDefendants :court-case="courtCase" /></td>
          <td>
            <StatusBadge v-if="courtCase.is_colleagues" tone="warn" plain
              >本案由{{ courtCase.judge }}承办</StatusBadge
            >
            <CaseJudgmentObstacles v-else :court-case="courtCase" />
          </td>
        </tr>
      </tbody>
    </table>
    <table v-if="ready.length" class="grid" aria-label="可生成草稿的案件">
      <thead>
        <tr>
          <th scope="col" class="case">可生成草稿（{{ ready.length }} 件）</th>
          <th scope="col" class="sum right">标的额（元）</th>
          <th scope="col" class="sum right">拟判金额（元）</th>
          <th scope="col">履行期限和受理费</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="courtCase in ready" :key="caseKeyString(courtCase)">
          <td><CaseNumberAndDefendants :court-case="courtCase" /></td>
          <td class="num right">{{ courtCase.amount && formatYuan(courtCase.amount) }}</td>
          <td class="num right">{{ formatYuan(courtCase.draft!.total) }}</td>
          <td>
            生效后 {{ courtCase.draft!.days }} 日内；受理费{{
              courtCase.draft!.direct ? '直接向原告支付' : '向法院交纳'
            }}
            <p v-for="{ key, label, value } in feesOf(courtCase)" :key="key">
              <label class="fee"
                >{{ label }}（元）<input
                  :value="value"
                  inputmode="decimal"
                  @input="typeFee(courtCase, key, $event)"
              /></label>
            </p>
            <CaseJudgmentObstacles
              v-if="listedObstacles(courtCase).length"
              :court-case="courtCase"
            />
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped src="../ui/form-fields.css"></style>
<style scoped src="../bulk/bulk.css"></style>
<style scoped>
.sum {
  width: 140px;
}
label.fee {
  display: inline-flex;
  align-items: center;
  gap: 8px;
  white-space: nowrap;
}
label.fee input:not([type]),
.bar label input.days:not([type]) {
  width: 80px;
}
.bar.refusal {
  margin: 0;
  white-space: pre-line;
}
</style>
