<script setup lang="ts">
import { computed, ref } from 'vue'
import { taken } from '../common/client'
import { bank } from './client'

/** A suit that a court has is withdrawn or amended with a request that the bank has signed. */
const props = defineProps<{ act: 'withdraw' | 'amend'; reference: string; borrower: string }>()
const emit = defineEmits<{ done: [] }>()

const says = computed(
  () =>
    ({
      withdraw: {
        name: '撤诉',
        title: `撤回对${props.borrower}的诉讼`,
        effect: '撤诉以后，诉讼时效和每位保证人的期间要重新计算。',
        not: '不撤诉',
      },
      amend: {
        name: '变更诉讼请求',
        title: `变更对${props.borrower}的诉讼请求`,
        effect: '申请书要写明现在的当事人和金额。法院收到以后，这项待办就办完了。',
        not: '先不交',
      },
    })[props.act],
)
const REASONS = { paid: '已经还清', settled: '已经和解', other: '别的，手写' }
const FILE_MAX = 10 * 1024 * 1024
const dialog = ref<HTMLDialogElement>()
const file = ref<File>()
const error = ref('')
const isBusy = ref(false)

const choose = (event: Event) => {
  file.value = (event.target as HTMLInputElement).files?.[0]
  error.value =
    file.value && file.value.size > FILE_MAX ? '文件超过 10 MB：请用较低的分辨率重新扫描。' : ''
}
const handIn = async () => {
  isBusy.value = true
  error.value = ''
  try {
    const answer = bank.POST(`/api/filings/${props.act}`, {
      params: { query: { reference: props.reference } },
      headers: { 'Content-Type': 'application/octet-stream' },
      body: file.value as unknown as string, // the types know no binary body
      bodySerializer: (body) => body,
    })
    await taken(answer)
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
  <el-button @click="dialog?.showModal()">{{ says.name }}</el-button>
  <dialog ref="dialog" :aria-labelledby="`${act}-title`">
    <form @submit.prevent="handIn">
      <h2 :id="`${act}-title`">{{ says.title }}</h2>
      <p>{{ says.effect }}交给法院以后不能收回。</p>
      <p v-if="act === 'withdraw'" class="written">
        按理由打印写好的申请书：<a
          v-for="(words, reason) in REASONS"
          :key="reason"
          :href="`/api/filings/${reference}/withdrawal?reason=${reason}`"
          target="_blank"
          rel="noopener"
          >{{ words }}</a
        >
      </p>
      <label :for="`${act}-request`">签章后的{{ says.name }}申请书（PDF，10 MB 以内）</label>
      <input :id="`${act}-request`" type="file" accept="application/pdf" @change="choose" />
      <p v-if="file && !error" class="note">
        程序不读这份文件的内容：请确认“{{ file.name }}”就是{{ says.name }}申请书。
      </p>
      <p v-if="error" class="refusal" role="alert">{{ error }}</p>
      <div class="do">
        <el-button @click="dialog?.close()">{{ says.not }}</el-button>
        <el-button
          :type="act === 'withdraw' ? 'danger' : 'primary'"
          native-type="submit"
          :loading="isBusy"
          :disabled="!file || file.size > FILE_MAX"
          >把{{ says.name }}申请交给法院</el-button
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
