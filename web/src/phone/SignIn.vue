<script setup lang="ts">
import { ref } from 'vue'
import { session, completeSignIn, signInRequirements, type Session } from '../common/session'
import { isFromApp, ticketRefusal } from './sign-in-ticket'

const number = ref('')
const password = ref('')
const isShown = ref(false)
const why = ref('')
const isBusy = ref(false)

const signIn = async () => {
  isBusy.value = true
  why.value = ''
  try {
    const answer = await fetch('/phone/api/session', {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify({
        id_number: number.value.replace(/\s/g, '').toUpperCase(),
        password: password.value,
      }),
    })
    const reply = await answer.json()
    if (answer.ok) {
      number.value = ''
      completeSignIn(reply as Session)
    } else why.value = reply.detail
  } catch {
    why.value = '无法连接银行。请检查手机网络，再试一次。'
  }
  isBusy.value = false
  password.value = ''
}
</script>

<template>
  <section v-if="isFromApp" class="card">
    <h2>请返回手机银行，重新进入</h2>
    <p role="alert">{{ ticketRefusal || '本次登录已经结束。' }}</p>
  </section>
  <section v-else-if="signInRequirements.takes_only_tickets" class="card">
    <h2>请从手机银行进入</h2>
    <p>本页不用密码登录。请打开手机银行，从那里查看您的贷款和诉讼。</p>
    <p>没有手机银行，请带身份证到贷款的支行办理。</p>
  </section>
  <form v-else class="card" @submit.prevent="signIn">
    <h2>{{ session ? '您较长时间没有操作，请重新登录' : '查看我的贷款和诉讼' }}</h2>
    <label
      >身份证号码<input
        v-model="number"
        name="id_number"
        autocomplete="off"
        autocapitalize="characters"
        spellcheck="false"
        maxlength="24"
        required
    /></label>
    <label
      >密码<input
        v-model="password"
        name="password"
        :type="isShown ? 'text' : 'password'"
        autocomplete="off"
        autocapitalize="none"
        autocorrect="off"
        spellcheck="false"
        maxlength="128"
        required
    /></label>
    <label class="tick"><input v-model="isShown" type="checkbox" />显示我输入的字</label>
    <p v-if="why" class="why" role="alert">{{ why }}</p>
    <button type="submit" class="button" :disabled="isBusy">
      {{ isBusy ? '正在登录' : '登录' }}
    </button>
    <p class="small">从手机银行进入，不需要密码。</p>
    <p class="small">手机上不保存您的号码和密码。忘记密码，请带身份证到贷款的支行重设。</p>
  </form>
  <p class="safe"><b>小心诈骗</b>银行和法院不会打电话问您的密码。</p>
</template>

<style scoped>
section,
form {
  display: grid;
  gap: 14px;
  padding: 18px 16px;
}
.card h2 {
  padding: 0;
}
label {
  display: grid;
  gap: 6px;
  color: var(--ink-2);
  font-size: var(--note);
}
input {
  width: 100%;
  height: var(--target);
  padding: 0 12px;
  border: 1px solid var(--line-strong);
  border-radius: 6px;
  color: var(--ink);
  font: 400 var(--body) var(--sans);
}
.tick {
  display: flex;
  align-items: center;
  gap: 12px;
  min-height: var(--target);
}
.tick input {
  width: 1.5rem;
  height: 1.5rem;
}
.why {
  padding: 10px 12px;
  border-radius: 6px;
  background: var(--bad-soft);
  color: var(--bad);
}
</style>
