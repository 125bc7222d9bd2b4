<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useRoute } from 'vue-router'
import { session } from '../common/session'
import { useAsyncActionState } from './client'
import LinkRow from './LinkRow.vue'
import { loadedSuit } from './suit'
import {
  signIn,
  signInOptions,
  goToIdentityService,
  readPageStateFromStorage,
  ticketError,
} from './session'

const route = useRoute()
const linked = new URLSearchParams(location.search).get('case')
const typed = reactive({
  case_number:
    loadedSuit.value?.case_number ?? linked ?? readPageStateFromStorage()?.caseNumber ?? '',
  number: '',
  code: '',
})
const wantsCode = ref(false)
const hasOnlyCodes = computed(() => signInOptions.value && !signInOptions.value.identity_url)
const usesCode = computed(() => wantsCode.value || hasOnlyCodes.value)
const { isBusy, error, run } = useAsyncActionState()
const submitSignInForm = () => {
  ticketError.value = ''
  return usesCode.value ? signIn(typed) : goToIdentityService(typed.case_number, route.fullPath)
}
</script>

<template>
  <section class="card">
    <h2 class="title">{{ session ? '请再确认一次是您本人' : '您收到法院的文件了吗？' }}</h2>
    <form class="body" @submit.prevent="run(submitSignInForm)">
      <p v-if="session">时间长了，或者您在别处进入过，本页已经退出。您写的内容还在。</p>
      <label class="field">
        <span>案号，在文件的右上角</span>
        <input
          v-model.trim="typed.case_number"
          name="case_number"
          required
          autocomplete="off"
          placeholder="例如 2026 鲁9902 民初 5137"
        />
      </label>
      <template v-if="usesCode">
        <label class="field">
          <span>身份证号码（单位、店铺填统一社会信用代码）</span>
          <input v-model.trim="typed.number" required autocomplete="off" />
        </label>
        <label class="field">
          <span>访问码，法院窗口给您的</span>
          <input
            v-model.trim="typed.code"
            required
            autocomplete="off"
            autocapitalize="characters"
          />
        </label>
      </template>
      <p v-if="error || ticketError" class="refusal" role="alert">{{ error || ticketError }}</p>
      <button class="button" :disabled="isBusy">查看案件</button>
      <p v-if="!usesCode" class="small">下一步确认是您本人，请准备好身份证和手机。</p>
      <button
        v-if="!hasOnlyCodes"
        type="button"
        class="button quiet"
        @click="wantsCode = !wantsCode"
      >
        {{ wantsCode ? '改在网上核对身份' : '我有法院给的访问码' }}
      </button>
    </form>
  </section>
  <section class="card">
    <LinkRow title="没有案号" phone="12368"
      >拨 12368，说出姓名和身份证号码，问有没有您的案件</LinkRow
    >
    <LinkRow title="不想在手机上办" to="/paper">每件事都可以用纸办，也可以请家人来</LinkRow>
    <LinkRow title="看不懂，想找人问" phone="12348">拨 12348，免费法律咨询</LinkRow>
  </section>
  <p class="safe">
    <b>小心诈骗</b>法院不会打电话让您转账。不放心就挂断，自己拨 <a href="tel:12368">12368</a>。
  </p>
</template>
