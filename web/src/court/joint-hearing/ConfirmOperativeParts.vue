<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import type { components } from '../../api/court'
import PaperPages from '../../bank/judgment/PaperPages.vue'
import { askedFields, type Field, type Values } from '../../bank/ui/types'
import EmptyState from '../../common/EmptyState.vue'
import { ApiError, getDataOrThrow } from '../../common/client'
import { longDate, formatYuan } from '../../common/format'
import { useKeyboardShortcuts } from '../../common/keyboard'
import StatusBadge from '../../common/StatusBadge.vue'
import { casePagePath, caseDocumentUrl } from '../cases/case-actions'
import { court } from '../client'
import OperativePartForm from '../judgments/OperativePartForm.vue'
import { useFormSubmission } from '../ui/form-submission'
import {
  caseKeyString,
  hasUnconfirmedOperativePart,
  caseNumberOrReference,
  pickCaseKeyFields,
  type ReloadCasesCallback,
  type JointHearingCase,
} from './joint-hearing-cases'

/**
 * Lets the judge confirm each judgment's operative part (the court's orders) beside its PDF, one
 * case at a time. The key Y confirms only after the PDF has been displayed. If the prefilled values
 * are incomplete or cannot be compared, Y opens the form instead. Differences open it at once.
 */
const props = defineProps<{ cases: JointHearingCase[]; refresh: ReloadCasesCallback }>()
const URL = '/api/cases/{organisation}/{reference}/operative'
const waiting = computed(() => props.cases.filter(hasUnconfirmedOperativePart))
const requestedIndex = ref(0)
const caseIndex = computed(() => Math.min(requestedIndex.value, waiting.value.length - 1))
const courtCase = computed(() => waiting.value[caseIndex.value])
const form = shallowRef<components['schemas']['OperativeForm']>()
const error = ref('')
const isEditing = ref(false)
const isPdfShown = ref(false)
const confirmed = ref('')
const { isSending, refusal, attempt } = useFormSubmission()

let latestRequestId = 0
const loadOperativePartForm = async () => {
  const requestId = ++latestRequestId
  form.value = undefined
  error.value = ''
  isEditing.value = isPdfShown.value = false
  if (!courtCase.value) return
  try {
    const answer = await getDataOrThrow(
      court.GET(URL, { params: { path: pickCaseKeyFields(courtCase.value) } }),
    )
    if (requestId !== latestRequestId) return
    form.value = answer
    isEditing.value = !!answer.comparison?.differences.length
  } catch (refused) {
    if (requestId === latestRequestId) error.value = (refused as Error).message
  }
}
watch(
  () => courtCase.value && caseKeyString(courtCase.value),
  () => {
    refusal.value = ''
    void loadOperativePartForm()
  },
  { immediate: true },
)

/**
 * The scrollable pane that shows the judgment's PDF. It opens just above the operative part (the
 * court's orders). When the user turns to another page, it scrolls to the top of that page.
 */
const pane = ref<HTMLElement>()
const scrollToOperativePart = () => {
  const TEXT_SHARE = 0.8
  const height = pane.value?.querySelector('img')?.height ?? 0
  const percent = isPdfShown.value ? 0 : (form.value?.orders?.percent ?? 0)
  pane.value?.scrollTo(0, (height * TEXT_SHARE * percent) / 100)
  isPdfShown.value = true
}

const known = computed<Values>(() =>
  Object.fromEntries((form.value?.fields ?? []).map((field) => [field.key, field.known ?? ''])),
)
const fields = computed(() => askedFields(form.value?.fields ?? [], known.value))
const filled = computed(() => fields.value.filter((field) => field.known))
const unfilled = computed(() => fields.value.filter((field) => !field.known && !field.optional))
const isConfirmable = computed(
  () => !!form.value?.comparison?.is_matching && !unfilled.value.length,
)
const formatPrefilledValue = ({ kind, known: text = '' }: Field) =>
  kind === 'money' ? `${formatYuan(text)} 元` : kind === 'date' ? longDate(text) : text

/**
 * Confirms the judgment's operative part. If the server reports that the case has changed
 * meanwhile, but the judgment's PDF is the same, the form keeps its input so that the judge can
 * submit it again.
 */
const submitOperativePart = async (answers: Values) => {
  const [sent, seen] = [courtCase.value!, form.value!]
  const params = { path: pickCaseKeyFields(sent) }
  const body = { ...answers, kind: seen.kind, version: seen.version }
  try {
    await getDataOrThrow(court.POST(URL, { params, body }))
    confirmed.value = caseNumberOrReference(sent)
  } catch (refused) {
    if (!(refused instanceof ApiError) || refused.status !== 409) throw refused
    const now = isEditing.value ? await getDataOrThrow(court.GET(URL, { params })) : undefined
    if (now && now.paper === seen.paper) seen.version = now.version
    else await loadOperativePartForm()
    throw refused
  } finally {
    await props.refresh([sent])
  }
}
const compareWithPaper = (answers: Values) => {
  const params = { path: pickCaseKeyFields(courtCase.value!) }
  const body = { ...answers, kind: form.value!.kind }
  return getDataOrThrow(court.POST(`${URL}/comparison`, { params, body }))
}
const confirmOrEditOperativePart = () => {
  if (!form.value || isEditing.value) return
  if (!isConfirmable.value) isEditing.value = true
  else if (isPdfShown.value)
    void attempt(() =>
      submitOperativePart(
        Object.fromEntries(fields.value.map(({ key }) => [key, known.value[key] ?? ''])),
      ),
    )
}
const showAdjacentCase = (offset: number) => {
  if (!isSending.value && !isEditing.value)
    requestedIndex.value = Math.max(0, caseIndex.value + offset)
}
useKeyboardShortcuts({
  y: confirmOrEditOperativePart,
  j: () => showAdjacentCase(1),
  k: () => showAdjacentCase(-1),
})
</script>

<template>
  <EmptyState
    v-if="!courtCase"
    kind="empty"
    title="暂无待确认的判项"
    says="判决书上传后，在此逐件确认判项。已确认的判项可在案件页更正。"
  />
  <div v-else class="confirm">
    <div class="facts">
      <h2>
        <RouterLink :to="casePagePath(courtCase)">{{
          caseNumberOrReference(courtCase)
        }}</RouterLink>
      </h2>
      <p>原告 {{ courtCase.plaintiffs.join('、') }}</p>
      <p>被告 {{ courtCase.defendants.join('、') }}</p>
      <EmptyState v-if="error" kind="error" title="判项加载失败" :says="error"
        ><el-button @click="loadOperativePartForm">重试</el-button></EmptyState
      >
      <EmptyState v-else-if="!form" kind="loading" />
      <OperativePartForm
        v-else-if="isEditing"
        :form="form"
        name="确认判项"
        :send="submitOperativePart"
        :compare="compareWithPaper"
        @close="isEditing = false"
      />
      <template v-else>
        <p v-if="form.comparison">
          <StatusBadge :tone="form.comparison.is_matching ? 'info' : 'warn'" plain>{{
            form.comparison.says
          }}</StatusBadge>
        </p>
        <p v-if="unfilled.length">
          <StatusBadge tone="warn" plain
            >须填写：{{ unfilled.map(({ label }) => label).join('、') }}</StatusBadge
          >
        </p>
        <dl class="pairs">
          <template v-for="field in filled" :key="field.key">
            <dt>{{ field.label }}</dt>
            <dd>{{ formatPrefilledValue(field) }}</dd>
          </template>
        </dl>
      </template>
    </div>
    <div ref="pane" class="paper" tabindex="0" role="region" aria-label="判决书">
      <template v-if="form?.paper">
        <a :href="caseDocumentUrl(courtCase, form.paper)" target="_blank" rel="noopener"
          >打开文书</a
        >
        <PaperPages
          :key="form.paper"
          :url="caseDocumentUrl(courtCase, form.paper)"
          :start="form.orders?.page"
          @shown="scrollToOperativePart"
        />
      </template>
      <p v-else-if="form" class="soft">本案未上传判决书。</p>
    </div>
    <div v-if="!isEditing" class="bar foot">
      <el-button
        type="primary"
        :disabled="!form || isSending || (isConfirmable && !isPdfShown)"
        @click="confirmOrEditOperativePart"
        >{{ !form || isConfirmable ? '确认判项' : '核对并填写判项' }}<kbd>Y</kbd></el-button
      >
      <el-button v-if="isConfirmable" :disabled="isSending" @click="isEditing = true"
        >修改判项</el-button
      >
      <span v-if="refusal" class="refusal" role="alert">{{ refusal }}</span>
      <span v-else class="soft" role="status">{{
        confirmed ? `${confirmed}已确认` : '确认后判项即发送原告。'
      }}</span>
      <span class="push num">第 {{ caseIndex + 1 }} 件，待确认 {{ waiting.length }} 件</span>
      <el-button data-moves :disabled="caseIndex === 0" @click="showAdjacentCase(-1)"
        >上一件<kbd>K</kbd></el-button
      >
      <el-button
        data-moves
        :disabled="caseIndex === waiting.length - 1"
        @click="showAdjacentCase(1)"
        >下一件<kbd>J</kbd></el-button
      >
    </div>
  </div>
</template>

<style scoped src="../ui/form-fields.css"></style>
<style scoped src="./joint-hearing.css"></style>
<style scoped>
.confirm {
  --check-top: -12px;
  display: grid;
  grid-template-columns: minmax(0, 4fr) minmax(0, 5fr);
}
.facts,
.paper {
  height: max(360px, calc(100vh - 276px));
  padding: 12px;
  overflow-y: auto;
}
.facts > * + * {
  margin-top: 4px;
}
.pairs {
  grid-template-columns: fit-content(45%) minmax(0, 1fr);
  gap: 2px 16px;
}
.pairs dt {
  white-space: normal;
}
.pairs dd {
  white-space: pre-line;
}
.paper {
  border-left: 1px solid var(--line);
}
.paper > a {
  position: sticky;
  top: 0;
  z-index: 1;
  float: right;
}
.paper :deep(.turn) {
  position: sticky;
  top: -12px;
  margin: -12px 0 0;
  padding: 10px 0;
  background: var(--paper);
}
.foot {
  grid-column: 1 / -1;
}
kbd {
  margin-left: 6px;
  padding: 0 5px;
  border: 1px solid currentColor;
  border-radius: 3px;
  font: 11px/16px var(--sans);
}
</style>
