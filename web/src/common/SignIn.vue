<script setup lang="ts">
import { computed, nextTick, reactive, ref, watch } from 'vue'
import type { components } from '../api/bank'
import LogoSeal from './LogoSeal.vue'
import { isSignInShown, session, completeSignIn, signInRequirements, type Session } from './session'

/**
 * This dialog signs staff in. It covers the current page, so that typed input is not lost. It also
 * activates a new account: the user enters an activation code, scans a QR code with an
 * authenticator app, and then sets a password or enters the one from the company directory.
 */
defineProps<{ house: string }>()
type SignInStep = 'sign-in' | 'renew' | 'invitation' | 'enrol'
const BUTTONS = {
  'sign-in': '登录',
  renew: '修改密码并登录',
  invitation: '下一步',
  enrol: '激活并登录',
}
const NO_SECRETS = { password: '', code: '', invitation: '', new_password: '' }
const NEEDS_NEW_PASSWORD = 409

const step = ref<SignInStep>('sign-in')
const user = ref('')
const secrets = reactive({ ...NO_SECRETS })
const repeated = ref('')
const enrolment = ref<components['schemas']['Enrolment']>()
const why = ref('')
const renewalCause = ref('')
const isBusy = ref(false)
const box = ref<HTMLDialogElement>()
const isActivating = computed(() => step.value === 'invitation' || step.value === 'enrol')
const isSecondStep = computed(() => step.value === 'renew' || step.value === 'enrol')
const enrolsByDirectory = computed(() => !!enrolment.value?.uses_directory)
/** An account with a one-time password has no authenticator yet. */
const renewsWithCode = ref(false)
const asksCode = computed(() => {
  if (step.value === 'renew') return renewsWithCode.value
  return step.value === 'enrol' || (step.value === 'sign-in' && signInRequirements.value.asks_code)
})
const passwordHelp = computed(() =>
  signInRequirements.value.uses_directory
    ? '请使用本单位的统一身份密码，遗忘或过期的在统一身份认证系统中处理。管理员使用本系统的密码。'
    : '忘记密码，请联系安全管理员重置；没有安全管理员的，请联系运维人员。',
)

watch(
  isSignInShown,
  async (asked) => {
    await nextTick()
    if (asked && !box.value?.open) box.value?.showModal()
    if (!asked) box.value?.close()
  },
  { immediate: true },
)

const resetFormToStep = (newStep: SignInStep) => {
  step.value = newStep
  enrolment.value = undefined
  why.value = repeated.value = ''
  Object.assign(secrets, NO_SECRETS)
}
const postCredentials = async () => {
  const answer = await fetch(step.value === 'invitation' ? '/api/invitation' : '/api/session', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ user: user.value.trim().toLowerCase(), ...secrets }),
  })
  const reply = await answer.json()
  if (answer.status === NEEDS_NEW_PASSWORD) {
    renewalCause.value = reply.detail
    step.value = 'renew'
    renewsWithCode.value = !!secrets.code
    secrets.code = ''
  } else if (!answer.ok) why.value = reply.detail
  else if (step.value === 'invitation') {
    enrolment.value = reply
    step.value = 'enrol'
  } else {
    completeSignIn(reply as Session)
    resetFormToStep('sign-in')
  }
}
const submitSignInForm = async () => {
  why.value = secrets.new_password === repeated.value ? '' : '两次输入的新密码不一致。'
  if (why.value) return
  isBusy.value = true
  await postCredentials().catch(() => (why.value = '无法连接服务器，请稍后重试。'))
  isBusy.value = false
  if (step.value === 'sign-in') Object.assign(secrets, NO_SECRETS)
}
</script>

<template>
  <dialog ref="box" aria-labelledby="sign-in" @cancel.prevent>
    <form @submit.prevent="submitSignInForm">
      <p class="house"><LogoSeal :size="28" />{{ house }}</p>
      <h1 id="sign-in">{{ isActivating ? '激活账号' : session ? '请重新登录' : '登录' }}</h1>
      <template v-if="enrolment">
        <p v-if="enrolsByDirectory" class="soft">
          请用手机上的动态口令应用扫码，再输入统一身份密码。
        </p>
        <p v-else class="soft">请用手机上的动态口令应用扫码，再设置密码。</p>
        <svg
          class="qr"
          role="img"
          aria-label="二维码"
          :viewBox="`-4 -4 ${enrolment.width + 8} ${enrolment.width + 8}`"
        >
          <path :d="enrolment.path" />
        </svg>
        <p class="note">
          无法扫码时，手动输入密钥：<code>{{ enrolment.secret }}</code>
        </p>
      </template>
      <p v-else-if="step === 'renew'" class="soft">{{ renewalCause }}。</p>
      <p v-else-if="signInRequirements.code === 'replaced'" class="soft">
        本账号已在其他设备登录。如非本人操作，请立即联系安全管理员。
      </p>
      <p v-else-if="session" class="soft">
        登录已失效：长时间未操作，或账号已停用、注销。本页已填写的内容仍保留。
      </p>
      <label v-if="!isSecondStep"
        >登录名<input v-model="user" name="user" autocomplete="username" required autofocus
      /></label>
      <label v-if="step === 'sign-in' || enrolsByDirectory"
        >{{ enrolsByDirectory ? '统一身份密码' : '密码'
        }}<input
          v-model="secrets.password"
          name="password"
          type="password"
          autocomplete="current-password"
          required
      /></label>
      <label v-if="step === 'invitation'"
        >激活码<input v-model="secrets.invitation" name="invitation" autocomplete="off" required
      /></label>
      <template v-if="isSecondStep && !enrolsByDirectory">
        <label
          >新密码<input
            v-model="secrets.new_password"
            name="new_password"
            type="password"
            autocomplete="new-password"
            placeholder="至少 12 个字符，可以是一句话"
            required
        /></label>
        <label
          >确认新密码<input
            v-model="repeated"
            name="repeated"
            type="password"
            autocomplete="new-password"
            required
        /></label>
      </template>
      <label v-if="asksCode"
        >动态口令<input
          v-model="secrets.code"
          name="code"
          inputmode="numeric"
          autocomplete="one-time-code"
          placeholder="手机显示的 6 位数字，每个限用一次"
          :required="isSecondStep"
      /></label>
      <p v-if="why" class="why" role="alert">{{ why }}</p>
      <button type="submit" :disabled="isBusy">{{ BUTTONS[step] }}</button>
      <p v-if="step === 'sign-in'" class="note">
        {{ passwordHelp }}<a href="#" @click.prevent="resetFormToStep('invitation')">激活账号</a>
      </p>
      <p v-else class="note">
        <a href="#" @click.prevent="resetFormToStep('sign-in')">返回登录</a>
      </p>
    </form>
  </dialog>
</template>

<style scoped>
dialog {
  width: min(380px, calc(100vw - 32px));
  padding: 28px 32px 24px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-panel);
  color: var(--ink);
}
dialog::backdrop {
  background: var(--ground);
  opacity: 0.96;
}
form {
  display: grid;
  gap: 14px;
}
.house {
  display: flex;
  align-items: center;
  gap: 10px;
  color: var(--ink-2);
}
label {
  display: grid;
  gap: 4px;
  font-size: var(--t-table);
}
input {
  height: 38px;
  padding: 0 10px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  font: inherit;
  font-size: var(--t-body);
}
button {
  height: 40px;
  border: 0;
  border-radius: var(--radius);
  background: var(--brand);
  color: #fff;
  font-weight: 500;
  cursor: pointer;
}
button:disabled {
  opacity: 0.6;
}
.qr {
  width: 196px;
  height: 196px;
  margin: 0 auto;
  background: #fff;
  shape-rendering: crispEdges;
}
a {
  text-decoration: underline;
}
.why {
  color: var(--bad);
}
</style>
