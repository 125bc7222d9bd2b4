<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import EmptyState from '../common/EmptyState.vue'
import { getDataOrThrow, postJson } from '../common/client'
import { hasPermission } from '../common/session'
import { useLoad } from '../common/use-load'
import { bank } from './api-client'
import ImportFiles from './case-import/ImportFiles.vue'
import ImportHistory from './case-import/ImportHistory.vue'
import ImportPreview from './case-import/ImportPreview.vue'
import SheetColumns from './case-import/SheetColumns.vue'
import UnknownWords from './case-import/UnknownWords.vue'
import WorkProgress from './case-import/WorkProgress.vue'
import { isDebtPart, REASON_LEAD } from './case-import/debt-parts'
import './case-import/import.css'
import { IMPORTS, type Import, type Sheet, type Survey } from './case-import/types'
import { useDraft } from './case-import/use-draft'
import { loadSession } from './load-session'
import ActionButtons from './ui/ActionButtons.vue'
import PageHeader from './ui/PageHeader.vue'
import type { PageAction, Values } from './ui/types'

const { data, error, reload, startPolling } = useLoad(() => getDataOrThrow(bank.GET(IMPORTS)), 15)
startPolling(2, () => !!data.value?.imports.some((one) => one.state === 'running'))
const mayImport = hasPermission('suit.enter')
const work = useDraft(mayImport)
const { draft, survey, files } = work
const submitted = ref(0)

const STEPS = { file: '选择文件', columns: '对应各列', preview: '预览结果' }
type Step = keyof typeof STEPS
const step = ref<Step>('file')
const furthest = computed((): Step => {
  if (draft.value.preview) return 'preview'
  return survey.value ? 'columns' : 'file'
})
const isReached = (one: Step) =>
  ({ file: true, columns: !!survey.value, preview: !!draft.value.preview })[one]
watch(furthest, (reached) => (step.value = reached))
watch(step, () => scrollTo(0, 0))

const reviewed = computed(() => data.value?.imports.find(({ id }) => id === draft.value.reviewed))
const isFixed = computed(() => !!draft.value.reviewed)
const refusal = computed(
  () => work.error.value || (draft.value.state === 'failed' ? draft.value.says : ''),
)
const changeSheet = (index: number, sheet: Sheet) => {
  const sheets = survey.value!.sheets.map((other, i) => (i === index ? sheet : other))
  work.choose('choose', { ...survey.value!, sheets })
}
const changeWords = (words: Survey['words']) => work.choose('choose', { ...survey.value!, words })
/** What the person must still do before the preview, or ''. */
const lacking = computed(() => {
  const sheets = survey.value?.sheets.filter(({ kind }) => kind !== 'none') ?? []
  const unconfirmed = sheets.flatMap((s) =>
    s.columns.filter((c) => c.needs_confirmation && !isDebtPart(survey.value!.kinds, s, c)),
  ).length
  const missing = sheets.flatMap((s) => s.missing)
  const wrong = sheets.flatMap((s) => s.questions).find(({ fault }) => fault)
  if (missing.length) return `请指定哪一列是：${missing.join('、')}。`
  if (wrong) return `${wrong.label}：${wrong.fault}`
  if (unconfirmed) return `还有 ${unconfirmed} 列待核对：请核对含义和单位，勾选“已核对”。`
  const debt = sheets.find((s) => s.debt?.needs_confirmation)?.debt
  if (!debt) return ''
  if (!debt.question) return '欠款的各列待核对：请核对“欠款构成”中的算式，勾选“已核对”。'
  return debt.difference
    ? '欠款待核对：所填的欠款与表中各项之和不符，请改选各列，或写明理由。'
    : '欠款待核对：请在“欠款构成”中填写本行系统中的欠款。'
})
const debtReasons = computed(
  () => new Set(survey.value?.sheets.flatMap((s) => s.debt?.reason ?? [])),
)

const nextActs = computed((): PageAction[] => {
  if (!draft.value.preview?.can_go_ahead) return []
  if (!isFixed.value) return [{ key: 'submit', name: '提交复核', main: true }]
  if (reviewed.value?.state !== 'waiting' || reviewed.value.is_own) return []
  const says = '批准后立即导入，欠款从表中的余额起算。导入后不能整批撤销。'
  const giveBack = { key: 'return', name: '退回', fields: [{ key: 'reason', label: '理由' }] }
  return hasPermission('suit.confirm')
    ? [{ key: 'approve', name: '批准导入', main: true, says }, giveBack]
    : []
})
const post = async (body: object) => {
  const answer = (await postJson(IMPORTS, body)) as { id?: number }
  submitted.value = answer.id ?? 0
  await reload()
  await loadSession()
}
const actOnImport = async ({ id }: Import, { key: act }: PageAction, values: Values) => {
  if (act === 'review') return work.review(id)
  await post({ ...values, act, id: `${id}` })
  if (draft.value.reviewed === id) work.reload()
}
const submitOrDecide = async (action: PageAction, values: Values) => {
  if (action.key === 'return') return actOnImport(reviewed.value!, action, values)
  await post({ act: action.key, id: `${draft.value.reviewed ?? ''}`, draft: draft.value.draft })
  work.reload()
}
</script>

<template>
  <PageHeader title="导入贷款和案件">
    <template #do>
      <el-button v-if="draft.preview || survey || isFixed" @click="work.discard">{{
        isFixed ? '关闭预览' : '放弃本次上传'
      }}</el-button>
    </template>
  </PageHeader>
  <div class="stack parts">
    <nav v-if="mayImport" class="steps" aria-label="导入的步骤">
      <button
        v-for="(name, key, i) in STEPS"
        :key="key"
        type="button"
        :aria-current="step === key ? 'step' : undefined"
        :disabled="!isReached(key)"
        @click="step = key"
      >
        {{ i + 1 }} {{ name }}
      </button>
    </nav>
    <ImportFiles
      v-if="mayImport && !isFixed"
      v-show="step === 'file'"
      :files="files"
      @add="work.addFiles"
      @remove="work.removeFile"
    />
    <p v-if="submitted && draft.state === 'none'" role="status">
      第 {{ submitted }} 批已提交，请另一名复核人在本页批准。
    </p>
    <ImportPreview
      v-if="draft.preview && step === 'preview'"
      :key="draft.draft"
      :preview="draft.preview"
      :name="isFixed ? `第 ${draft.reviewed} 批` : '预览'"
      :draft="draft.draft ?? ''"
      :reviewed="draft.reviewed"
      @assign="work.assignScans"
      @explain="work.explainZeros"
    >
      <template #links>
        <a
          v-if="draft.preview.has_rest"
          :href="`${IMPORTS}/rest?${isFixed ? `id=${draft.reviewed}` : `draft=${draft.draft}`}`"
          download
          >下载有误的行</a
        >
      </template>
      <p v-if="draft.preview.has_rest && draft.preview.can_go_ahead" class="soft">
        有误的行不导入，其余照常。请下载有误的行，改正后再次上传。
      </p>
      <p v-for="reason in debtReasons" :key="reason" class="soon">
        {{ REASON_LEAD }}<span translate="no">{{ reason }}</span>
      </p>
      <ActionButtons :acts="nextActs" :run="submitOrDecide" />
    </ImportPreview>
    <template v-if="survey && step === 'columns'">
      <UnknownWords
        v-if="survey.words.length"
        :words="survey.words"
        :is-fixed="isFixed"
        @change="changeWords"
      />
      <SheetColumns
        v-for="(sheet, i) in survey.sheets"
        :key="sheet.name"
        :sheet="sheet"
        :kinds="survey.kinds"
        :is-fixed="isFixed"
        @change="(changed) => changeSheet(i, changed)"
      />
    </template>
    <div
      v-if="refusal || draft.says || (step === 'columns' && !isFixed)"
      class="panel next"
      aria-live="polite"
    >
      <p v-if="refusal" class="urgent" role="alert">{{ refusal }}</p>
      <p v-else-if="draft.state === 'working'">
        {{ draft.says }}
        <template v-if="draft.total">
          <WorkProgress
            :done="draft.done ?? 0"
            :total="draft.total"
            label="预览进度"
          />，可以离开本页
        </template>
      </p>
      <p v-else :class="{ soon: lacking }">{{ lacking || '预览不保存任何记录。' }}</p>
      <el-button
        v-if="step === 'columns' && !isFixed"
        type="primary"
        :disabled="!!lacking || !!draft.total"
        @click="work.choose('try')"
        >预览导入结果</el-button
      >
    </div>
    <section v-if="step === 'file'" class="panel import-part" aria-label="导入记录">
      <div class="bar"><h2>导入记录</h2></div>
      <EmptyState v-if="error" kind="error" title="导入记录加载失败" :says="error" />
      <EmptyState v-else-if="!data" kind="loading" />
      <EmptyState v-else-if="!data.imports.length" kind="empty" title="暂无导入记录" />
      <ImportHistory v-else :imports="data.imports" :run="actOnImport" />
    </section>
  </div>
</template>

<style scoped>
.parts {
  grid-template-columns: minmax(0, 1fr);
}
.steps {
  display: flex;
  gap: 4px;
  border-bottom: 1px solid var(--line);
}
.steps button {
  padding: 6px 14px;
  border: 0;
  border-bottom: 3px solid transparent;
  background: none;
  color: var(--ink-2);
  font: inherit;
  white-space: nowrap;
  cursor: pointer;
}
.steps button:disabled {
  color: var(--ink-3);
  cursor: default;
}
.steps button[aria-current] {
  border-color: var(--brand);
  color: var(--brand-dark);
  font-weight: 600;
}
.next {
  position: sticky;
  bottom: 0;
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: space-between;
  gap: 8px 16px;
  padding: 10px 16px;
  border-color: var(--line-strong);
}
.next p {
  flex: 1 1 200px;
}
</style>
