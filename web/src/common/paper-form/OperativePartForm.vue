<script setup lang="ts">
import { computed, nextTick, onMounted, provide, reactive, ref, useId } from 'vue'
import { askedFields, type Field, type Values } from '../../bank/ui/types'
import { formatYuan } from '../format'
import { useKeyboardShortcuts } from '../keyboard'
import StatusBadge from '../StatusBadge.vue'
import { areDaysAccepted } from '../typed-day'
import MarkedOrders from './MarkedOrders.vue'
import { BLANKS_AT_END, usePaperCheck, type CheckValues, type PaperForm } from './paper-check'
import PaperFormField from './PaperFormField.vue'
import PaperPages, { type OrdersPosition } from './PaperPages.vue'
import ValueSummary from './ValueSummary.vue'
import { keepInput } from '../unsaved-input'

/**
 * The form for a decision's operative part (判项), beside its paper. Judges and the bank's officers
 * both use it. It reads `form` once, so a parent gives another form another `:key`.
 */
const props = defineProps<{
  form: { fields: Field[]; paper_form?: PaperForm; orders?: OrdersPosition }
  /** The label of the submit button. */
  name: string
  /** The case, if the page has several. */
  about?: string
  paperUrl?: string
  /** Sends the answers, and throws an error if the server refuses them. */
  send: (answers: Values) => Promise<unknown>
  check?: CheckValues
  /** The form is one of a series: it stays where it opens, and the key Y confirms it. */
  isInSeries?: boolean
}>()
const emit = defineEmits<{ done: []; close: [] }>()
const id = useId()
const root = ref<HTMLElement>()
const offered = props.form.paper_form

/* --- the values ------------------------------------------------------------------------------- */

/** Beside a statement such as 全部支持, `known` is what a person may state, not what was read. */
const isStated = ({ key }: Field) => !!offered?.statement && key in offered.fields
/** Amounts are easier to hold against the paper with thousands separators. */
const knownValue = ({ kind, known = '' }: Field) =>
  kind === 'money' && /^\d+\.\d\d$/.test(known) ? formatYuan(known) : known
const initial = Object.fromEntries(
  props.form.fields.map((field) => [field.key, isStated(field) ? '' : knownValue(field)]),
)
const proposed = Object.fromEntries(
  props.form.fields.map((field) => [field.key, knownValue(field)]),
)
const values = reactive<Values>({ ...initial })
const isByStatement = ref(false)
/** A field that the user has once needed stays in sight, also when he empties it. */
const unfolded = new Set<string>()
const fillByStatement = (isOn: boolean) => {
  isByStatement.value = isOn
  for (const field of props.form.fields.filter(isStated))
    values[field.key] = isOn ? knownValue(field) : ''
  unfolded.clear()
}
const fields = computed(() => askedFields(props.form.fields, values))
const answersTo = (keys: { key: string }[]): Values => ({
  ...Object.fromEntries(keys.map(({ key }) => [key, values[key] ?? ''])),
  ...(isByStatement.value && { by_statement: '1' }),
})
const isEdited = computed(() =>
  Object.keys(values).some((key) => (values[key] ?? '') !== (initial[key] ?? '')),
)

/* --- what must be answered -------------------------------------------------------------------- */

const { result, checked, isStale, failure, checkNow } = usePaperCheck(props, () =>
  answersTo(fields.value),
)
// Restored values are checked against the paper, like typed ones.
const { save, forget } = keepInput([props.name, props.about, props.paperUrl].join(), {
  values,
  isByStatement,
})
const sentences = computed(() => result.value?.sentences ?? [])
const doubts = computed(() => result.value?.reasons ?? [])
const doubtOf = ({ key }: Field) => doubts.value.find((doubt) => doubt.field === key)
const isBlank = ({ key }: { key: string }) => !values[key]?.trim()
const awaitsCheckOfStatement = computed(() => isByStatement.value && !checked.value?.by_statement)
/** A form may have no paper yet, and then no check says that several instalments need this. */
const isConsequenceOfPlan = (key: string) =>
  key === 'on_default' && (values.instalments ?? '').trim().includes('\n')
/** An optional field is required where its blank would decide what nobody has read. */
const isRequired = ({ key, optional }: Field) =>
  !optional ||
  isConsequenceOfPlan(key) ||
  (!awaitsCheckOfStatement.value && !!result.value?.fields[key]?.is_needed)
const missing = computed(() => fields.value.filter((field) => isRequired(field) && isBlank(field)))
const unanswered = computed(() =>
  [...sentences.value, ...missing.value, ...doubts.value].filter(isBlank),
)
const blanksAtEnd = ref<{ key: string }[]>([])
provide(BLANKS_AT_END, blanksAtEnd)
const toFill = computed(() => [...unanswered.value, ...blanksAtEnd.value])

/** A blank sum is unknown. One click says that the paper awards none of these.
 * It is not about the principal, nor about a limit, for which 0 means none at all. */
const blankSums = computed(() =>
  missing.value.filter(({ kind, key }) => kind === 'money' && !/^(principal|max)/.test(key)),
)
const lastBlankSum = computed(() =>
  blankSums.value.length > 1 ? blankSums.value.at(-1) : undefined,
)
const stateNoSums = () => blankSums.value.forEach(({ key }) => (values[key] = '0'))

/* --- what is shown ---------------------------------------------------------------------------- */

/** A form that is typed by hand has no lines, since its values stand in open fields. */
const hasSummary = computed(() => isByStatement.value || !!initial.principal)
const isDescribed = (key: string) => values[key] === (checked.value ?? proposed)[key]
/** A line about other values is dropped, unless a check is about to replace it. */
const lines = computed(() =>
  (hasSummary.value ? (result.value?.summary ?? []) : []).filter(
    ({ keys }) => isStale.value || keys.every(isDescribed),
  ),
)
const showsAll = ref(false)
const refusal = ref('')
const isRefused = ({ label }: Field) => refusal.value.includes(`“${label}”`)
/** Where nothing was read, only the person can know whether a guarantor's liability has a limit. */
const mayBeLimit = ({ key }: Field) => {
  const [, place] = /^max\w*\.(\d+)$/.exec(key) ?? []
  const isSecuring = !['', '还款', '不承担责任'].includes(values[`liable.${place}`] ?? '')
  return isSecuring && offered?.state === 'unreadable'
}
/** Nobody confirms a value that he cannot see. */
const isUnseen = (field: Field) =>
  !isBlank(field) && !lines.value.some(({ keys }) => keys.includes(field.key))
/** A statement says all but the time to pay, which no claim has. */
const isOfferedOpen = ({ key }: Field) =>
  isByStatement.value
    ? key === 'days' && !proposed.days && !proposed.instalments
    : !(offered?.fields[key]?.is_folded ?? hasSummary.value)
const folded = computed(() =>
  fields.value.filter((field) => {
    const { key } = field
    const isNeeded = missing.value.includes(field) || doubtOf(field) || isRefused(field)
    const isChanged = values[key] !== (isByStatement.value ? proposed : initial)[key]
    const isLimit = mayBeLimit(field) && !isByStatement.value
    if (isNeeded || isChanged || isLimit || isUnseen(field)) unfolded.add(key)
    return !showsAll.value && !isOfferedOpen(field) && !unfolded.has(key)
  }),
)

/* --- moving between the form and the paper ---------------------------------------------------- */

const active = ref('')
const focusOn = async (key: string) => {
  showsAll.value ||= folded.value.some((field) => field.key === key)
  await nextTick()
  const place = root.value?.querySelector(`[data-key="${key}"]`)
  const chosen = place?.querySelector<HTMLElement>('input:checked')
  const input = chosen ?? place?.querySelector<HTMLElement>('input, textarea, button')
  place?.scrollIntoView({ block: 'center' })
  input?.focus({ preventScroll: true })
}
/** The browser does not know that the bar with the buttons can cover a field. */
const keepInSight = ({ target }: Event) => (target as Element).scrollIntoView({ block: 'nearest' })
onMounted(() => {
  if (props.isInSeries) return
  root.value?.scrollIntoView()
  root.value?.focus({ preventScroll: true })
})

/* --- sending ---------------------------------------------------------------------------------- */

const isBusy = ref(false)
const isPaperShown = ref(!props.paperUrl)
/** Passes the answers to `call`. If the server refuses them, it shows why and where. */
const attempt = async (call: (answers: Values) => Promise<unknown>) => {
  if (isBusy.value) return
  isBusy.value = true
  refusal.value = ''
  try {
    if (isStale.value) await checkNow()
    await call(answersTo([...fields.value, ...sentences.value, ...doubts.value]))
  } catch (refused) {
    refusal.value = (refused as Error).message
    const field = fields.value.find(isRefused)
    if (field) void focusOn(field.key)
  }
  isBusy.value = false
}
const submit = () => {
  if (!isPaperShown.value || !areDaysAccepted()) return
  void attempt(async (answers) => {
    if (unanswered.value[0]) return focusOn(unanswered.value[0].key)
    await save(() => props.send(answers))
    emit('done')
  })
}
const cancel = () => {
  forget()
  emit('close')
}
useKeyboardShortcuts(props.isInSeries ? { y: submit } : {})
defineExpose({ isEdited })
</script>

<template>
  <div
    ref="root"
    class="beside-paper no-print"
    :class="{ paired: paperUrl || result?.orders.length }"
    tabindex="-1"
  >
    <form :aria-label="name" @submit.prevent="submit" @input="keepInSight" @keyup.tab="keepInSight">
      <slot />
      <p v-if="result && check" aria-live="polite">
        <StatusBadge v-if="failure && !missing.length" tone="warn" plain
          >暂无法核对：{{ failure }}</StatusBadge
        >
        <StatusBadge v-else-if="result.state === 'equal' && (isStale || failure)" tone="wait" plain
          >尚未核对</StatusBadge
        >
        <StatusBadge v-else :tone="result.state === 'unreadable' ? 'warn' : 'info'" plain>{{
          result.says
        }}</StatusBadge>
      </p>
      <p v-for="note in offered?.notes" :key="note" class="soft">{{ note }}</p>
      <p v-if="offered?.statement" class="statement">
        <el-button @click="fillByStatement(!isByStatement)">{{
          isByStatement ? '改为逐项填写' : offered.statement
        }}</el-button>
        <span class="soft">{{
          isByStatement
            ? `已按“${offered.statement}”填入，判项将标为“未经比对”。`
            : '看过文书、确属此情形的，点击即可填入；判项将标为“未经比对”。'
        }}</span>
      </p>
      <ValueSummary v-if="lines.length" :lines="lines" :is-stale="isStale" />
      <div
        v-for="{ key, text } in sentences"
        :key="key"
        class="sentence"
        role="radiogroup"
        :aria-label="text"
        :data-key="key"
        @focusin="active = key"
      >
        <p>
          <b>未读出：</b><span translate="no">{{ text }}</span>
        </p>
        <label v-for="{ code, label } in result?.choices" :key="code"
          ><input v-model="values[key]" type="radio" :name="id + key" :value="code" />{{
            label
          }}</label
        >
        <p v-if="values[key] === 'further'">银行的欠款将暂停计算，标为“待核定”。</p>
      </div>
      <template v-for="field in fields" :key="field.key">
        <PaperFormField
          v-show="!folded.includes(field)"
          :id="id + field.key"
          v-model="values[field.key]!"
          v-model:reason="values[`reason.${field.key}`]"
          :data-key="field.key"
          :field="{ ...field, optional: !isRequired(field) }"
          :reading="result?.state === 'read' ? result.fields[field.key] : undefined"
          :doubt="doubtOf(field)"
          :is-refused="isRefused(field)"
          :ledger-rate="offered?.ledger_rate"
          @focusin="active = field.key"
        />
        <p v-if="field === lastBlankSum" class="zeros">
          <el-button size="small" @click="stateNoSums">以上空白金额均填 0</el-button>
          <span class="note"
            >文书没有{{ blankSums.map(({ label }) => label).join('、') }}的，请点击。</span
          >
        </p>
      </template>
      <p v-if="folded.length">
        <el-button link type="primary" @click="showsAll = true">{{
          hasSummary ? '修改判项' : `显示其余 ${folded.length} 个栏目`
        }}</el-button>
        <span v-if="!hasSummary" class="note">{{
          folded.map(({ label }) => label).join('、')
        }}</span>
      </p>
      <slot name="end" :attempt="attempt" />
      <div class="foot">
        <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
        <el-button native-type="submit" type="primary" :disabled="!isPaperShown" :loading="isBusy"
          >{{ name }}<kbd v-if="isInSeries">Y</kbd></el-button
        >
        <el-button v-if="!isInSeries || isEdited" text @click="cancel">{{
          isInSeries ? '放弃修改' : '取消'
        }}</el-button>
        <el-button v-if="toFill[0]" link type="primary" @click="focusOn(toFill[0].key)"
          >还有 {{ toFill.length }} 项待填写</el-button
        >
      </div>
    </form>
    <aside v-if="paperUrl || result?.orders.length" aria-label="裁判文书">
      <MarkedOrders
        v-if="result?.orders.length"
        :orders="result.orders"
        :active="active"
        :is-recognised="result.is_recognised"
        @choose="focusOn"
      />
      <PaperPages
        v-if="paperUrl"
        :url="paperUrl"
        :position="form.orders"
        @shown="isPaperShown = true"
      />
    </aside>
  </div>
</template>

<style scoped>
.beside-paper {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  align-items: start;
  gap: 20px;
  outline: none;
  font-size: var(--t-table);
  scroll-margin-top: 110px;
}
form {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 8px;
  max-width: 680px;
}
form :deep(input),
form :deep(textarea) {
  scroll-margin: 120px 0 170px;
}
.mark {
  white-space: normal;
}
.statement {
  display: flex;
  align-items: center;
  gap: 12px;
}
.sentence,
.foot {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 12px;
}
.sentence > p,
.foot > p {
  width: 100%;
  overflow-wrap: anywhere;
}
.sentence {
  padding: 6px 10px;
  border-left: 3px solid var(--warn);
  background: var(--warn-soft);
}
.sentence input {
  margin: 0 6px 0 0;
  accent-color: var(--brand);
  vertical-align: -2px;
}
.zeros {
  margin-left: 116px;
}
.el-button + .note {
  margin-left: 8px;
}
.foot {
  position: sticky;
  bottom: 0;
  z-index: 2;
  padding: 10px 0;
  border-top: 1px solid var(--line);
  background: var(--paper);
}
.foot .el-button {
  margin: 0;
}
.refusal {
  color: var(--bad);
  white-space: pre-line;
}
kbd {
  margin-left: 6px;
  padding: 0 5px;
  border: 1px solid currentColor;
  border-radius: 3px;
  font: 11px/16px var(--sans);
}
aside {
  display: flex;
  flex-direction: column;
  max-height: max(420px, calc(100vh - var(--above-paper, 64px) - 12px));
  border: 1px solid var(--line);
}
aside > .paper-pages {
  min-height: 0;
}
@media (min-width: 1001px) {
  .paired {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  aside {
    position: sticky;
    top: var(--above-paper, 64px);
  }
}
</style>
