<script setup lang="ts">
import { ref, watch } from 'vue'
import type { components } from '../api/phone'
import { sendAction } from '../bank/ui/send-action'
import { storeUnsentInput, readUnsentInput, sessionKeyPrefix } from './unsent-input'

/**
 * This component shows a button for each action that the server offers, and opens the action's form
 * in place. Typed text survives errors and reloads.
 */
type CustomerAction = components['schemas']['Act']
const props = defineProps<{
  acts: CustomerAction[]
  url: string
  isOpen?: boolean
  prefix?: string
}>()
const emit = defineEmits<{ done: [] }>()
const chosen = ref<CustomerAction>()
const values = ref<Record<string, string>>({})
const why = ref('')
const confirmation = ref('')
const isBusy = ref(false)
let file: File[] = []

const openActionForm = (act?: CustomerAction) => {
  chosen.value = act
  values.value = Object.fromEntries((act?.fields ?? []).map((f) => [f.key, f.known ?? '']))
  why.value = confirmation.value = ''
  file = []
}
if (props.isOpen) openActionForm(props.acts[0])

const hasEditedFields = () =>
  chosen.value?.fields?.some((f) => values.value[f.key] !== (f.known ?? ''))
const saveUnsentForm = () =>
  storeUnsentInput(
    props.url,
    hasEditedFields() ? { act: chosen.value?.key, values: values.value } : undefined,
  )
/**
 * Restores the form's unsent input from storage. It runs whenever the session changes, because the
 * session may load after the form or restart while the form is open.
 */
const restoreUnsentForm = () => {
  if (hasEditedFields()) return saveUnsentForm()
  const unsent = readUnsentInput<{ act: string; values: Record<string, string> }>(props.url)
  const act = props.acts.find(({ key }) => key === unsent?.act)
  if (!unsent || !act) return
  openActionForm(act)
  Object.assign(values.value, unsent.values)
}
watch(sessionKeyPrefix, restoreUnsentForm, { immediate: true })
watch(values, saveUnsentForm, { deep: true })
watch(values, () => (why.value = ''), { deep: true })

const storeChosenFiles = (event: Event) => {
  file = [...((event.target as HTMLInputElement).files ?? [])]
  why.value = ''
}
const submitActionForm = async () => {
  isBusy.value = true
  try {
    await sendAction(props.url, chosen.value!, values.value, { file })
    openActionForm()
    confirmation.value = '银行已经收到。'
    emit('done')
  } catch (refused) {
    why.value = (refused as Error).message
  }
  isBusy.value = false
}
</script>

<template>
  <p v-if="confirmation" role="status">{{ confirmation }}</p>
  <form v-if="chosen" :aria-label="chosen.name" @submit.prevent="submitActionForm">
    <label v-for="{ key, label, kind, choices, optional } in chosen.fields" :key="key">
      {{ label }}{{ kind === 'money' ? '（元）' : ''
      }}{{ optional && !choices ? '（可以不填）' : '' }}
      <textarea v-if="kind === 'long'" v-model="values[key]" rows="5" :required="!optional" />
      <select v-else-if="choices" v-model="values[key]">
        <option v-for="choice in choices" :key="choice">{{ choice }}</option>
      </select>
      <input
        v-else-if="kind === 'file'"
        type="file"
        accept="image/jpeg,image/png,application/pdf"
        @change="storeChosenFiles"
      />
      <input
        v-else
        v-model="values[key]"
        :inputmode="kind === 'money' ? 'decimal' : 'text'"
        :required="!optional"
      />
    </label>
    <p v-if="chosen.says" class="small">{{ chosen.says }}</p>
    <p v-if="why" class="why" role="alert">{{ why }}</p>
    <button type="submit" class="button" :disabled="isBusy">{{ chosen.name }}</button>
    <button type="button" class="button quiet" @click="openActionForm()">取消</button>
  </form>
  <template v-else>
    <button
      v-for="act in acts"
      :key="act.key"
      type="button"
      class="button quiet"
      @click="openActionForm(act)"
    >
      {{ prefix }}{{ act.name }}
    </button>
  </template>
</template>

<style scoped>
form,
label {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 12px;
}
label {
  gap: 6px;
  color: var(--ink-2);
  font-size: var(--note);
}
input,
select,
textarea {
  width: 100%;
  min-height: var(--target);
  padding: 8px 12px;
  border: 1px solid var(--line-strong);
  border-radius: 6px;
  background: none;
  color: var(--ink);
  font: 400 var(--body) var(--sans);
}
.why {
  padding: 10px 12px;
  border-radius: 6px;
  background: var(--bad-soft);
  color: var(--bad);
}
</style>
