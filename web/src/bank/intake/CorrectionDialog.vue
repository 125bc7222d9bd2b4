<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { bank } from '../api-client'
import type { CorrectionForm, UnmatchedRecord } from './correction-forms'

/** The dialog for adding a correction or an annotation to an unmatched record. */
const emit = defineEmits<{ done: [message: string] }>()
const dialog = ref<HTMLDialogElement>()
const form = shallowRef<CorrectionForm>()
const about = shallowRef<UnmatchedRecord>()
const typed = ref<Record<string, string>>({})
const error = ref('')
const isBusy = ref(false)
/** The idempotency key, new each time the dialog opens, so that a second click records nothing. */
let idempotencyKey = ''

const openCorrectionDialog = (chosenForm: CorrectionForm, record: UnmatchedRecord) => {
  form.value = chosenForm
  about.value = record
  error.value = ''
  typed.value = { value: record.likely ?? '' }
  idempotencyKey = Array.from(crypto.getRandomValues(new Uint32Array(3)), (n) =>
    n.toString(36),
  ).join('')
  dialog.value?.showModal()
}
defineExpose({ open: openCorrectionDialog })

const submitCorrection = async () => {
  const chosenForm = form.value!
  const fields = { ...chosenForm.fixedValues }
  for (const { name } of chosenForm.fields) fields[name] = typed.value[name] ?? ''
  const body = { key: idempotencyKey, kind: chosenForm.kind, fields, about: about.value!.id }
  isBusy.value = true
  try {
    const { id, notices } = await getDataOrThrow(bank.POST('/api/intake/records', { body }))
    dialog.value?.close()
    emit('done', `已登记，证据编号 ${id}。${notices && `请核对：${notices}`}`)
  } catch (refusal) {
    error.value = (refusal as Error).message
  } finally {
    isBusy.value = false
  }
}
</script>

<template>
  <dialog ref="dialog" :aria-label="form?.title">
    <form v-if="form" @submit.prevent="submitCorrection">
      <h2>{{ form.title }}</h2>
      <p>{{ form.explanation }}登记后即存证，不可删除。</p>
      <p v-if="about" class="soft">
        合同 {{ about.contract_no }} 的{{ about.kind }}，事件 {{ about.event_number }}
      </p>
      <label v-for="f in form.fields" :key="f.name">
        {{ f.label }}<input v-model="typed[f.name]" required />
      </label>
      <p v-if="error" class="refusal" role="alert">{{ error }}</p>
      <div class="do">
        <el-button @click="dialog?.close()">取消登记</el-button>
        <el-button type="primary" native-type="submit" :loading="isBusy">登记</el-button>
      </div>
    </form>
  </dialog>
</template>

<style scoped>
dialog {
  width: min(440px, calc(100vw - 32px));
  padding: 20px 24px;
  border: 1px solid var(--line-strong);
  border-radius: 6px;
  color: var(--ink);
}
dialog::backdrop {
  background: rgb(23 33 43 / 0.35);
}
h2 {
  font-size: 16px;
}
p {
  margin: 8px 0 12px;
  overflow-wrap: anywhere;
}
label {
  display: grid;
  gap: 4px;
  margin-bottom: 10px;
  font-weight: 500;
}
input {
  height: 32px;
  padding: 0 8px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  font: inherit;
  font-weight: 400;
}
.refusal {
  padding: 6px 10px;
  background: var(--bad-soft);
  border-radius: var(--radius);
}
.do {
  display: flex;
  justify-content: flex-end;
  margin-top: 16px;
}
</style>
