<script setup lang="ts">
import { computed, ref } from 'vue'
import { getDataOrThrow } from '../common/client'
import { bank } from './api-client'
import { deadlineKey, type Deadline } from './deadlines/types'

/** The dialog for withdrawing or amending a filed suit by uploading the bank's signed request. */
const props = defineProps<{ act: 'withdraw' | 'amend'; reference: string; borrower: string }>()
const emit = defineEmits<{ done: [] }>()

const captions = computed(
  () =>
    ({
      withdraw: {
        name: '撤诉',
        title: `撤回对${props.borrower}的诉讼`,
        effect: '撤诉后，诉讼时效和保证期间不再因本案而得以维持。',
        not: '暂不撤诉',
      },
      amend: {
        name: '变更诉讼请求',
        title: `变更对${props.borrower}的诉讼请求`,
        effect: '申请书须载明当前的当事人和金额。法院收件后，本项待办即办结。',
        not: '暂不提交',
      },
    })[props.act],
)
const REASONS = { paid: '已还清', settled: '已和解', other: '其他（手写）' }
const FILE_MAX = 10 * 1024 * 1024
const dialog = ref<HTMLDialogElement>()
const file = ref<File>()
const error = ref('')
const isBusy = ref(false)

/** The bank's deadlines after a withdrawal. The user must see them before withdrawing. */
const deadlinesAfterWithdrawal = ref<{ rows: Deadline[]; stop?: string; says?: string }>()
const canSubmit = computed(
  () =>
    props.act === 'amend' ||
    (!!deadlinesAfterWithdrawal.value && !deadlinesAfterWithdrawal.value.stop),
)
const mayHaveExpired = (deadline: Deadline) =>
  deadline.state === 'doubtful' || deadline.state === 'over'
const openDialogAndLoadDeadlines = async () => {
  deadlinesAfterWithdrawal.value = undefined
  error.value = ''
  dialog.value?.showModal()
  if (props.act === 'amend') return
  const params = { path: { id: props.reference } }
  try {
    deadlinesAfterWithdrawal.value = await getDataOrThrow(
      bank.GET('/api/suits/{id}/days/withdrawn', { params }),
    )
  } catch (e) {
    error.value = (e as Error).message
  }
}
const onRequestFileChosen = (event: Event) => {
  file.value = (event.target as HTMLInputElement).files?.[0]
  error.value =
    file.value && file.value.size > FILE_MAX ? '文件超过 10 MB：请降低分辨率后重新扫描。' : ''
}
const uploadSignedRequest = async () => {
  isBusy.value = true
  error.value = ''
  try {
    const answer = bank.POST(`/api/filings/${props.act}`, {
      params: { query: { reference: props.reference } },
      headers: { 'Content-Type': 'application/octet-stream' },
      body: file.value as unknown as string, // the API types lack a binary body
      bodySerializer: (body) => body,
    })
    await getDataOrThrow(answer)
    dialog.value?.close()
    emit('done')
  } catch (e) {
    error.value = (e as Error).message
  } finally {
    isBusy.value = false
  }
}
</script>

<template>
  <el-button @click="openDialogAndLoadDeadlines">{{ captions.name }}</el-button>
  <dialog ref="dialog" :aria-labelledby="`${act}-title`">
    <form @submit.prevent="uploadSignedRequest">
      <h2 :id="`${act}-title`">{{ captions.title }}</h2>
      <p>{{ captions.effect }}提交法院后不可撤回。</p>
      <p v-if="deadlinesAfterWithdrawal?.stop" class="refusal" role="alert">
        {{ deadlinesAfterWithdrawal.stop }}
      </p>
      <section
        v-else-if="deadlinesAfterWithdrawal?.rows.length"
        class="after"
        aria-label="撤诉后的期限"
      >
        <h3>如今日撤诉</h3>
        <p
          v-for="row in deadlinesAfterWithdrawal.rows"
          :key="deadlineKey(row)"
          :class="{ urgent: mayHaveExpired(row) || row.level === 'red' }"
        >
          {{ row.says }}{{ mayHaveExpired(row) ? `。该期限已过：${row.loss}` : '' }}
        </p>
        <p v-if="deadlinesAfterWithdrawal.says" class="urgent">
          {{ deadlinesAfterWithdrawal.says }}
        </p>
      </section>
      <p v-if="act === 'withdraw' && !deadlinesAfterWithdrawal?.stop" class="written">
        按撤诉理由打印申请书：<a
          v-for="(words, reason) in REASONS"
          :key="reason"
          :href="`/api/filings/${reference}/withdrawal?reason=${reason}`"
          target="_blank"
          rel="noopener"
          >{{ words }}</a
        >
      </p>
      <label :for="`${act}-request`">签章后的{{ captions.name }}申请书（PDF，10 MB 以内）</label>
      <input
        :id="`${act}-request`"
        type="file"
        accept="application/pdf"
        @change="onRequestFileChosen"
      />
      <p v-if="file && !error" class="note">
        系统不校验文件内容：请确认“{{ file.name }}”为{{ captions.name }}申请书。
      </p>
      <p v-if="error" class="refusal" role="alert">{{ error }}</p>
      <div class="do">
        <el-button @click="dialog?.close()">{{ captions.not }}</el-button>
        <el-button
          :type="act === 'withdraw' ? 'danger' : 'primary'"
          native-type="submit"
          :loading="isBusy"
          :disabled="!canSubmit || !file || file.size > FILE_MAX"
          >向法院提交{{ captions.name }}申请</el-button
        >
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
}
label {
  display: block;
  margin-bottom: 6px;
  font-weight: 500;
}
.after {
  margin-top: 10px;
  padding: 8px 12px;
  background: var(--sunk);
  font-size: var(--t-table);
}
.written a {
  display: inline-block;
  margin-right: 12px;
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
