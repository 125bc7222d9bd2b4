<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import type { components } from '../../api/court'
import type { Values } from '../../bank/ui/types'
import EmptyState from '../../common/EmptyState.vue'
import { ApiError, getDataOrThrow } from '../../common/client'
import { useKeyboardShortcuts } from '../../common/keyboard'
import DeductedPayments from '../../common/paper-form/DeductedPayments.vue'
import OperativePartForm from '../../common/paper-form/OperativePartForm.vue'
import { casePagePath, caseDocumentUrl } from '../cases/case-actions'
import { court } from '../client'
import { useDeductionQuestion } from '../judgments/deduction-question'
import {
  caseKeyString,
  caseNumberOrReference,
  pickCaseKeyFields,
  type ReloadCasesCallback,
} from '../bulk/chosen-cases'
import { hasUnconfirmedOperativePart, type JointHearingCase } from './joint-hearing-cases'

/**
 * Lets the judge confirm each judgment's operative part (the court's orders) beside its PDF, one
 * case at a time.
 */
const props = defineProps<{ cases: JointHearingCase[]; refresh: ReloadCasesCallback }>()
const URL = '/api/cases/{organisation}/{reference}/operative'
const waiting = computed(() => props.cases.filter(hasUnconfirmedOperativePart))
const requestedIndex = ref(0)
const caseIndex = computed(() => Math.min(requestedIndex.value, waiting.value.length - 1))
const courtCase = computed(() => waiting.value[caseIndex.value])
const form = shallowRef<components['schemas']['OperativeForm']>()
const { question, follow } = useDeductionQuestion(form)
const deduction = ref<InstanceType<typeof DeductedPayments>>()
const error = ref('')
const confirmed = ref('')
const replaced = ref('')
const editor = ref<InstanceType<typeof OperativePartForm>>()

let latestRequestId = 0
const loadOperativePartForm = async () => {
  const requestId = ++latestRequestId
  form.value = undefined
  error.value = ''
  if (!courtCase.value) return
  try {
    const answer = await getDataOrThrow(
      court.GET(URL, { params: { path: pickCaseKeyFields(courtCase.value) } }),
    )
    if (requestId === latestRequestId) form.value = answer
  } catch (refused) {
    if (requestId === latestRequestId) error.value = (refused as Error).message
  }
}
watch(
  () => courtCase.value && caseKeyString(courtCase.value),
  () => {
    replaced.value = ''
    void loadOperativePartForm()
  },
  { immediate: true },
)

/**
 * Confirms the judgment's operative part. If the server reports that the case has changed
 * meanwhile, but the judgment's PDF is the same, the form keeps its input so that the judge can
 * submit it again.
 */
const submitOperativePart = async (answers: Values) => {
  const [sent, seen] = [courtCase.value!, form.value!]
  const params = { path: pickCaseKeyFields(sent) }
  const body = { ...answers, ...deduction.value?.answers(), kind: seen.kind, version: seen.version }
  try {
    await getDataOrThrow(court.POST(URL, { params, body }))
    confirmed.value = caseNumberOrReference(sent)
  } catch (refused) {
    if (!(refused instanceof ApiError) || refused.status !== 409) throw refused
    const now = await getDataOrThrow(court.GET(URL, { params }))
    if (now.paper === seen.paper && editor.value?.isEdited) seen.version = now.version
    else {
      replaced.value = refused.message
      await loadOperativePartForm()
    }
    throw refused
  } finally {
    await props.refresh([sent])
  }
}
const compareWithPaper = (answers: Values) => {
  const params = { path: pickCaseKeyFields(courtCase.value!) }
  const body = { ...answers, kind: form.value!.kind }
  return follow(getDataOrThrow(court.POST(`${URL}/comparison`, { params, body })))
}
const showAdjacentCase = (offset: number) => {
  if (!editor.value?.isEdited) requestedIndex.value = Math.max(0, caseIndex.value + offset)
}
useKeyboardShortcuts({ j: () => showAdjacentCase(1), k: () => showAdjacentCase(-1) })
</script>

<template>
  <EmptyState
    v-if="!courtCase"
    kind="empty"
    title="暂无待确认的判项"
    says="判决书上传后，在此逐件确认判项。已确认的判项可在案件页更正。"
  />
  <div v-else class="confirm">
    <div class="bar">
      <h2>
        <RouterLink :to="casePagePath(courtCase)">{{
          caseNumberOrReference(courtCase)
        }}</RouterLink>
      </h2>
      <span v-if="replaced" class="refusal" role="alert">{{ replaced }}</span>
      <span v-else class="soft" role="status">{{
        confirmed ? `${confirmed}已确认` : '确认后判项即发送原告。'
      }}</span>
      <span class="push num">第 {{ caseIndex + 1 }} 件，待确认 {{ waiting.length }} 件</span>
      <el-button
        data-moves
        size="small"
        :disabled="caseIndex === 0 || editor?.isEdited"
        @click="showAdjacentCase(-1)"
        >上一件<kbd>K</kbd></el-button
      >
      <el-button
        data-moves
        size="small"
        :disabled="caseIndex === waiting.length - 1 || editor?.isEdited"
        @click="showAdjacentCase(1)"
        >下一件<kbd>J</kbd></el-button
      >
    </div>
    <EmptyState v-if="error" kind="error" title="判项加载失败" :says="error"
      ><el-button @click="loadOperativePartForm">重试</el-button></EmptyState
    >
    <EmptyState v-else-if="!form" kind="loading" />
    <OperativePartForm
      v-else
      ref="editor"
      :form="form"
      name="确认判项"
      :about="caseKeyString(courtCase)"
      :paper-url="form.paper && caseDocumentUrl(courtCase, form.paper)"
      :send="submitOperativePart"
      :check="compareWithPaper"
      is-in-series
      @close="loadOperativePartForm"
    >
      <p>
        原告 {{ courtCase.plaintiffs.join('、') }}<br />被告 {{ courtCase.defendants.join('、') }}
      </p>
      <template #end>
        <DeductedPayments v-if="question" ref="deduction" :question="question" />
      </template>
    </OperativePartForm>
  </div>
</template>

<style scoped src="../ui/form-fields.css"></style>
<style scoped src="../bulk/bulk.css"></style>
<style scoped>
.beside-paper {
  --above-paper: 104px;
  padding: 0 12px 12px;
}
/* The whole pane is in sight without scrolling. */
.beside-paper :deep(aside) {
  max-height: max(420px, calc(100vh - 230px));
}
kbd {
  margin-left: 6px;
  padding: 0 5px;
  border: 1px solid currentColor;
  border-radius: 3px;
  font: 11px/16px var(--sans);
}
</style>
