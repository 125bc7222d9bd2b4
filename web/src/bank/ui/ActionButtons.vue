<script setup lang="ts">
import { computed, nextTick, reactive, ref, shallowRef, useId, watch } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { keepInput, useProvidedInputScope } from '../../common/unsaved-input'
import FormField from './FormField.vue'
import { useSoleActions, type ActionPlace } from './sole-actions'
import {
  actionInputName,
  askedFields,
  type PageAction,
  type FilesByField,
  type Values,
} from './types'

/**
 * Renders the user's available actions as buttons, each of which opens its form in place. A form
 * first states the consequences. Its submit button has the action's name, never a generic 确定
 * (OK).
 */
const props = defineProps<{
  acts: PageAction[]
  /**
   * The item on which `run` acts, if the page has several. Unsaved input is kept only with it, or
   * on a case's page, so that it never turns up in another item's form.
   */
  about?: string | number
  small?: boolean
  quiet?: boolean
  place?: ActionPlace
  /** Only the form is drawn. The parent opens it, from a menu for example. */
  hidesButtons?: boolean
  /**
   * Performs the action and may return a message. If it throws, the form shows the error and keeps
   * its input.
   */
  run?: (action: PageAction, values: Values, files: FilesByField) => Promise<string | void>
  /**
   * For an action with `has_preview`: describes what would be saved, or throws the reason why not.
   */
  preview?: (action: PageAction, values: Values) => Promise<string>
  /** Reads values from a paper, when the form opens and when a file is chosen. */
  propose?: (action: PageAction, files: FilesByField) => Promise<Values>
}>()
const emit = defineEmits<{ done: [act: PageAction, values: Values]; close: [] }>()

const id = useId()
const { isShownElsewhere, mayBeFilled } = useSoleActions(props)
const buttons = computed(() =>
  props.acts.filter((action) => !props.hidesButtons && !isShownElsewhere(action)),
)
/**
 * The key of the action whose form is open. Storing the key keeps the form open when a reload
 * replaces the action objects. A parent that switches between items must therefore set a different
 * `:key` on this component for each item.
 */
const openActionKey = ref('')
const open = computed(() => props.acts.find((action) => action.key === openActionKey.value))
const values = reactive<Values>({})
const files = shallowRef<FilesByField>({})
const isOnCasePage = !!useProvidedInputScope()
const inputNameOf = (action: PageAction) =>
  (isOnCasePage || props.about !== undefined) &&
  !action.fields?.some(({ kind }) => kind === 'password')
    ? actionInputName(action, props.about)
    : ''
const inputName = ref('')
const input = keepInput(inputName, { values, files })
const statusMessage = ref('')
const refusal = ref('')
const isBusy = ref(false)
const form = ref<HTMLFormElement>()
const fields = computed(() => askedFields(open.value?.fields ?? [], values))
/**
 * 所属案件 is not asked of a loan that has only one suit, and the reason for a case number, a second
 * fee or a long freeze only once the server has doubted it.
 */
const shownFields = computed(() =>
  fields.value.filter(({ key, label, choices, known }) =>
    ['number_reason', 'fee_reason', 'term_reason'].includes(key)
      ? values[key] || refusal.value.includes(label)
      : !(key === 'suit' && known && choices?.length === 1),
  ),
)
/** The values to send. Input in a field that is now hidden is omitted. */
const visibleFieldValues = (): Values =>
  Object.fromEntries(fields.value.map(({ key }) => [key, values[key]!]))
const unanswered = computed(() => fields.value.filter((f) => !f.optional && !values[f.key]?.trim()))
const isFull = computed(() => !unanswered.value.length)
const LABELS_NAMED = 3
/** Why the submit button is disabled. */
const unansweredLabels = computed(() => {
  const labels = unanswered.value.map(({ label }) => label)
  const rest = labels.length > LABELS_NAMED ? `等 ${labels.length} 项` : ''
  return labels.slice(0, LABELS_NAMED).join('、') + rest
})

const TYPING_MS = 250
const previewed = ref<{ says: string; isRefusal?: boolean }>()
const isPreviewed = computed(() => !!open.value?.has_preview && !!props.preview)
/**
 * The form's values that can change an amount, joined into one string. Free text is left out, so
 * that typing it does not request a new preview.
 */
const previewInputs = computed(() =>
  isPreviewed.value && isFull.value
    ? fields.value.map(({ kind, key }) => (kind && kind !== 'text' ? values[key] : '')).join('|')
    : '',
)
watch(previewInputs, (now, _, onCleanup) => {
  let isCurrent = true
  previewed.value = undefined
  if (!now) return
  const ask = async () => {
    const answer = await props.preview!(open.value!, visibleFieldValues()).then(
      (says) => ({ says }),
      (refused: Error) => ({ says: refused.message, isRefusal: true }),
    )
    if (isCurrent) previewed.value = answer
  }
  const timer = setTimeout(ask, TYPING_MS)
  onCleanup(() => {
    isCurrent = false
    clearTimeout(timer)
  })
})
/** Whether the form can be submitted: it is complete, and any required preview has been shown. */
const isReady = computed(() => isFull.value && (!isPreviewed.value || !!previewed.value))

/**
 * Whether the action only records an event that happened outside this system. When actions are
 * drawn as links (`quiet`), such an action is grey and tagged, so that nobody expects a click to
 * carry out the step itself.
 */
const isExternalEventEntry = (action: PageAction) =>
  action.event === 'enter' && !action.with?.replaces
const actionButtonProps = (action: PageAction) => ({
  type: (props.quiet ? !isExternalEventEntry(action) : action.main && mayBeFilled())
    ? ('primary' as const)
    : undefined,
  size: props.small ? ('small' as const) : undefined,
  link: props.quiet,
})
const closeActionForm = () => {
  input.forget()
  openActionKey.value = inputName.value = refusal.value = ''
  emit('close')
}
const submitAction = async (action: PageAction) => {
  if (isBusy.value) return
  refusal.value = ''
  isBusy.value = true
  try {
    const word = await input.save(() =>
      props.run?.(action, visibleFieldValues(), { ...files.value }),
    )
    closeActionForm()
    statusMessage.value = word ?? action.done ?? ''
    emit('done', action, { ...values })
  } catch (refused) {
    refusal.value = (refused as Error).message
  }
  isBusy.value = false
}
let proposed: Values = {}
/** A proposal replaces an earlier one, but nothing that was typed. Without one, the person types. */
const proposeValues = async () => {
  const [action, sent] = [open.value, files.value]
  const read = (await (action && props.propose?.(action, sent))?.catch((): Values => ({}))) ?? {}
  if (sent !== files.value) return
  for (const key of Object.keys({ ...proposed, ...read }))
    if (!values[key] || values[key] === proposed[key]) values[key] = read[key] ?? ''
  proposed = read
}
const chooseFiles = (key: string, list: File[]) => {
  files.value = { ...files.value, [key]: list }
  void proposeValues()
}
const resetForm = (action?: PageAction) => {
  statusMessage.value = refusal.value = inputName.value = ''
  for (const key of Object.keys(values)) delete values[key]
  files.value = {}
  proposed = {}
  openActionKey.value = action?.key ?? ''
  for (const field of open.value?.fields ?? []) values[field.key] = field.known ?? ''
  if (open.value) inputName.value = inputNameOf(open.value)
}
const openFormOrRunAction = async (action: PageAction) => {
  const hasForm = !!(action.fields || action.says)
  resetForm(hasForm ? action : undefined)
  if (!hasForm) return submitAction(action)
  void proposeValues()
  await nextTick()
  form.value?.querySelector<HTMLElement>('input, textarea, button')?.focus()
}
/** A form that was left with input opens again. */
watch(
  () => !open.value && buttons.value.find((action) => input.has(inputNameOf(action))),
  (left) => left && input.has(inputNameOf(left)) && resetForm(left),
  { immediate: true },
)
/** Opens an action's form. If that form is already open, it stays open and keeps its input. */
const ensureActionFormOpen = (action: PageAction) =>
  openActionKey.value === action.key ? undefined : openFormOrRunAction(action)
defineExpose({ ensureActionFormOpen })
</script>

<template>
  <div class="acts no-print" :class="{ quiet }" @keydown.esc.stop="closeActionForm">
    <form v-if="open" ref="form" :aria-label="open.name" @submit.prevent="submitAction(open)">
      <h3 v-if="hidesButtons">{{ open.name }}</h3>
      <p v-if="open.says" class="then">{{ open.says }}</p>
      <template v-for="field in shownFields" :key="field.key">
        <p v-if="field.heading">
          <b>{{ field.heading }}</b>
        </p>
        <FormField
          :id="`${id}${field.key}`"
          v-model="values[field.key]!"
          :field="field"
          :is-refused="refusal.includes(`“${field.label}”`)"
          @files="(list) => chooseFiles(field.key, list)"
        />
      </template>
      <p
        v-if="previewed && previewed.says !== refusal"
        class="foot"
        :class="{ refusal: previewed.isRefusal }"
        role="status"
      >
        {{ previewed.says }}
      </p>
      <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
      <div class="row" :class="{ foot: fields.length }">
        <el-button native-type="submit" type="primary" :disabled="!isReady" :loading="isBusy"
          ><span v-if="isExternalEventEntry(open)" class="record" aria-hidden="true" />{{
            open.name
          }}</el-button
        >
        <el-button text @click="closeActionForm">取消</el-button>
        <slot name="beside-submit" />
        <span v-if="!isFull" class="note unanswered">待填写：{{ unansweredLabels }}</span>
      </div>
    </form>
    <div v-else-if="buttons.length || $slots.default" class="row">
      <template v-for="act in buttons" :key="act.key">
        <RouterLink v-if="act.to" v-slot="{ href, navigate }" :to="act.to" custom>
          <el-button tag="a" :href="href" v-bind="actionButtonProps(act)" @click="navigate">{{
            act.name
          }}</el-button>
        </RouterLink>
        <el-button
          v-else
          v-bind="actionButtonProps(act)"
          :disabled="!!act.not"
          @click="openFormOrRunAction(act)"
          ><span v-if="isExternalEventEntry(act)" class="record" aria-hidden="true" />{{
            act.name
          }}</el-button
        >
      </template>
      <slot />
      <span v-for="act in buttons.filter((one) => one.not)" :key="act.key" class="note">{{
        act.not
      }}</span>
    </div>
    <p v-if="refusal && !open" class="refusal" role="alert">{{ refusal }}</p>
    <p v-if="statusMessage" role="status">
      <StatusBadge tone="ok" plain class="said">{{ statusMessage }}</StatusBadge>
    </p>
  </div>
</template>

<style scoped>
.acts {
  display: grid;
  gap: 10px;
}
.row {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  align-items: center;
}
.row :deep(.el-button) {
  margin: 0;
}
form {
  container-type: inline-size;
  min-width: 250px;
  display: grid;
  gap: 10px;
  padding: 14px 16px;
  background: var(--sunk);
  border: 1px solid var(--line);
  border-left: 3px solid var(--brand);
  border-radius: var(--radius);
}
.then {
  max-width: 62em;
}
.foot {
  padding-left: 116px;
}
.refusal {
  white-space: pre-line;
  color: var(--bad);
}
.quiet :deep(.el-button.is-link) {
  padding: 0;
  font-size: var(--t-table);
}
.record::before {
  content: '登记';
  margin-right: 5px;
  padding: 0 3px;
  border: 1px solid;
  border-radius: 3px;
  font-size: 11px;
}
.said {
  white-space: normal;
  align-items: baseline;
  line-height: 1.6;
}
@container (max-width: 440px) {
  .foot {
    padding-left: 0;
  }
}
</style>
