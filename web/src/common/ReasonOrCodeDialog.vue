<script setup lang="ts">
import { ref, watch } from 'vue'
import { activePrompt } from './reason-or-code-prompt'

const text = ref('')
const box = ref<HTMLDialogElement>()
watch(
  activePrompt,
  (asked) => {
    text.value = ''
    if (!asked) box.value?.close()
    else if (!box.value?.open) box.value?.showModal()
  },
  { flush: 'post' },
)
const submitReasonOrCode = () => {
  const typed = text.value.trim()
  // Normalise a one-time code: authenticator apps show it with a space, and Chinese input methods
  // may type full-width digits.
  activePrompt.value?.answer(
    activePrompt.value.code === 'code' ? typed.normalize('NFKC').replace(/\s/g, '') : typed,
  )
}
</script>

<template>
  <dialog ref="box" aria-label="操作确认" @cancel.prevent="activePrompt?.answer()" @keydown.stop>
    <form v-if="activePrompt" @submit.prevent="submitReasonOrCode">
      <h2>{{ activePrompt.action }}</h2>
      <template v-if="activePrompt.code === 'code'">
        <label
          >动态口令<input
            v-model="text"
            name="code"
            inputmode="numeric"
            autocomplete="one-time-code"
            required
            autofocus
        /></label>
        <p class="note">请输入手机上的 6 位数字，每个口令限用一次。</p>
      </template>
      <template v-else>
        <label
          >理由<input
            v-model="text"
            name="reason"
            maxlength="100"
            autocomplete="off"
            required
            autofocus
        /></label>
        <p class="note">理由将记入操作日志，请勿填写客户的个人信息。</p>
      </template>
      <p v-if="activePrompt.wasAnswerRejected" class="why" role="alert">
        {{ activePrompt.detail }}
      </p>
      <div class="buttons">
        <button type="button" @click="activePrompt.answer()">取消</button>
        <button type="submit">确认</button>
      </div>
    </form>
  </dialog>
</template>

<style scoped>
dialog {
  width: min(400px, calc(100vw - 32px));
  padding: 24px 28px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-panel);
  color: var(--ink);
}
dialog::backdrop {
  background: rgb(23 33 43 / 0.35);
}
form,
label,
.buttons {
  display: grid;
  gap: 10px;
}
.buttons {
  grid-template-columns: 1fr 1fr;
}
input,
button {
  height: 38px;
  padding: 0 10px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  background: var(--paper);
  font: inherit;
}
button {
  cursor: pointer;
}
button[type='submit'] {
  border: 0;
  background: var(--brand);
  color: #fff;
}
.why {
  color: var(--bad);
}
</style>
