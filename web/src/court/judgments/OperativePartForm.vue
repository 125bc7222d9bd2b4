<script setup lang="ts">
import { computed, nextTick, reactive, ref, useId, watch } from 'vue'
import type { components } from '../../api/court'
import FormField from '../../bank/ui/FormField.vue'
import { askedFields, type Field, type Values } from '../../bank/ui/types'
import OrdersDifferences from '../../common/OrdersDifferences.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { usePaperCheck, type ComparePaper } from './paper-check'

/**
 * The form for confirming a decision's operative part (the court's orders), prefilled by the
 * server. The parent supplies the function that sends the values, so different pages can reuse the
 * form. The user's input is kept until the prop `form` changes.
 */
const props = defineProps<{
  form: Pick<components['schemas']['OperativeForm'], 'fields' | 'comparison'>
  /** The label of the submit button. */
  name: string
  /** Sends the form's values to the server, and throws an error if the server rejects them. */
  send: (answers: Values) => Promise<unknown>
  /** Compares the form's values with the sealed paper. It is absent while there is no paper. */
  compare?: ComparePaper
}>()
const emit = defineEmits<{ done: []; close: [] }>()

const id = useId()
const values = reactive<Values>({})
const refusal = ref('')
const isBusy = ref(false)
const showsAll = ref(false)
const alert = ref<HTMLElement>()
watch(
  () => props.form,
  ({ fields }) => {
    for (const key of Object.keys(values)) delete values[key]
    for (const field of fields) values[field.key] = field.known ?? ''
    refusal.value = ''
    showsAll.value = false
  },
  { immediate: true },
)
/** The judge's declarations stand below the orders, and print nothing. */
const DECLARATION_KEYS = ['reason', 'difference', 'uncompared_reason']
const answersTo = (list: Field[]) =>
  Object.fromEntries(list.map(({ key }) => [key, values[key] ?? '']))
const fields = computed(() =>
  askedFields(props.form.fields, values).filter(({ key }) => !DECLARATION_KEYS.includes(key)),
)
const { check, isStale, failure } = usePaperCheck(props, () => answersTo(fields.value))
const declarations = computed(() => {
  const { choices = [], needs_reason: needsReason = false } = check.value ?? {}
  return props.form.fields.flatMap((field): Field[] => {
    if (field.key === 'difference')
      return choices.length ? [{ ...field, choices, optional: needsReason }] : []
    if (field.key === 'uncompared_reason')
      return needsReason || !field.optional ? [{ ...field, optional: false }] : []
    return field.key === 'reason' ? [field] : []
  })
})
// A declaration holds only for the differences that the judge has seen.
watch(
  () => JSON.stringify(check.value?.differences),
  () => (values.difference = ''),
)

/** Matches the keys of fields that few judgments need. Such fields are folded while empty. */
const RARE_FIELD_KEYS = /^(damages|deducted_until|runs_until|late_|fee_p|termination)/
const isRarelyNeededField = ({ key, known, optional }: Field) => {
  const [, place] = /^max\w*\.(\d+)$/.exec(key) ?? []
  const isUnlimited = !!place && ['还款', '不承担责任'].includes(values[`liable.${place}`] ?? '')
  const isNeedless = key === 'days' && !!values.instalments
  return (
    !!optional && !known && !values[key] && (RARE_FIELD_KEYS.test(key) || isUnlimited || isNeedless)
  )
}
const folded = computed(() => (showsAll.value ? [] : fields.value.filter(isRarelyNeededField)))

/** Passes the form's values to `call`, and shows the error if the server refuses them. */
const callWithFormValues = async (call: (answers: Values) => Promise<unknown>) => {
  if (isBusy.value) return
  isBusy.value = true
  refusal.value = ''
  try {
    await call(answersTo([...fields.value, ...declarations.value]))
  } catch (refused) {
    refusal.value = (refused as Error).message
    showsAll.value ||= folded.value.some(({ label }) => refusal.value.includes(`“${label}”`))
    await nextTick()
    alert.value?.scrollIntoView({ block: 'nearest' })
  }
  isBusy.value = false
}
const submitOperativePart = () =>
  callWithFormValues(async (answers) => {
    await props.send(answers)
    emit('done')
  })
defineExpose({ submit: submitOperativePart })
</script>

<template>
  <form :aria-label="name" @submit.prevent="submitOperativePart" @keydown.esc.stop="emit('close')">
    <section v-if="check || failure" class="check" aria-label="与文书核对" tabindex="0">
      <p aria-live="polite">
        <StatusBadge v-if="isStale" tone="wait" plain>正在核对</StatusBadge>
        <StatusBadge v-else-if="failure" tone="warn" plain class="says"
          >暂无法核对：{{ failure }}</StatusBadge
        >
        <StatusBadge
          v-else-if="check"
          :tone="check.is_matching ? 'info' : 'warn'"
          plain
          class="says"
          >{{ check.says }}</StatusBadge
        >
      </p>
      <OrdersDifferences v-if="check?.differences.length" :differences="check.differences" />
    </section>
    <slot />
    <FormField
      v-for="field in fields"
      v-show="!folded.includes(field)"
      :id="`${id}${field.key}`"
      :key="field.key"
      v-model="values[field.key]!"
      :field="field"
      :is-refused="refusal.includes(`“${field.label}”`)"
    />
    <p v-if="folded.length">
      <el-button link type="primary" @click="showsAll = true">显示全部栏目</el-button>
      <span class="note">保全费、公告费、违约金、计息的终点等，文书未涉及的无须填写。</span>
    </p>
    <slot name="end" :attempt="callWithFormValues" />
    <FormField
      v-for="field in declarations"
      :id="`${id}${field.key}`"
      :key="field.key"
      v-model="values[field.key]!"
      :field="field"
      :is-refused="refusal.includes(`“${field.label}”`)"
    />
    <p v-if="refusal" ref="alert" class="refusal" role="alert">{{ refusal }}</p>
    <p>
      <el-button native-type="submit" type="primary" :loading="isBusy">{{ name }}</el-button>
      <el-button text @click="emit('close')">取消</el-button>
    </p>
  </form>
</template>

<style scoped>
form {
  container-type: inline-size;
  display: grid;
  gap: 10px;
}
.check {
  position: sticky;
  top: var(--check-top, 52px);
  z-index: 2;
  display: grid;
  gap: 6px;
  max-height: 34vh;
  padding: 8px 0;
  overflow-y: auto;
  border-bottom: 1px solid var(--line);
  background: var(--paper);
  font-size: var(--t-table);
}
form :deep(input),
form :deep(textarea) {
  scroll-margin-top: calc(34vh + 60px);
}
.note {
  margin-left: 8px;
}
.says {
  white-space: normal;
}
.refusal {
  color: var(--bad);
}
</style>
