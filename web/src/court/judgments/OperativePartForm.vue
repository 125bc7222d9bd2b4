<script setup lang="ts">
import { computed, nextTick, reactive, ref, useId, watch } from 'vue'
import type { components } from '../../api/court'
import FormField from '../../bank/ui/FormField.vue'
import { askedFields, type Values } from '../../bank/ui/types'
import StatusBadge from '../../common/StatusBadge.vue'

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
const fields = computed(() => askedFields(props.form.fields, values))

/** Matches the keys of fields that few judgments need. Such fields are folded while empty. */
const RARE_FIELD_KEYS = /^(damages|deducted_until|rates|runs_until|bases|late_)/
const isRarelyNeededField = ({ key, known, optional }: (typeof fields.value)[number]) => {
  const [, place] = /^max\w*\.(\d+)$/.exec(key) ?? []
  const isUnlimited = !!place && ['还款', '不承担责任'].includes(values[`liable.${place}`] ?? '')
  const isNeedless =
    (key === 'uncompared_reason' && props.form.comparison?.is_matching !== false) ||
    (key === 'days' && !!values.instalments)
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
    await call(Object.fromEntries(fields.value.map(({ key }) => [key, values[key] ?? ''])))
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
    <p v-if="form.comparison">
      <StatusBadge :tone="form.comparison.is_matching ? 'info' : 'warn'" plain class="says"
        >预填内容：{{ form.comparison.says }}。</StatusBadge
      >
    </p>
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
      <span class="note">违约金、分笔或分段计息等，文书未涉及的无须填写。</span>
    </p>
    <slot name="end" :attempt="callWithFormValues" />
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
