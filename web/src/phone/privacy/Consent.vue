<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import type { components } from '../../api/phone'
import AgreementText from '../../common/AgreementText.vue'
import { postJson } from '../../common/client'
import { longDate } from '../../common/format'
import { session } from '../../common/session'
import LoadingOrError from '../LoadingOrError.vue'
import PhoneDayField from '../PhoneDayField.vue'
import AgreedText from './AgreedText.vue'
import { MEANINGS, stateWord, useLoanConsents, useScreenSwitcher } from './consents-and-screens'

/**
 * This page lets the customer give or withdraw one consent. The server accepts a consent only after
 * its text was shown, and a withdrawal only after its effects were shown.
 */
type ConsentActionResult = components['schemas']['ConsentResult']
const { loan, agreement } = useRoute().params as { loan: string; agreement: string }
const { data, error, reload } = useLoanConsents(loan)
const { screen, why, isBusy, go } = useScreenSwitcher<'give' | 'withdraw'>()
const one = computed(() => data.value?.authorisations.find(({ key }) => key === agreement))
const grant = computed(() => one.value?.grants[0])
const text = computed(() => one.value?.current)
const hasEnded = computed(() => data.value?.has_service_ended)
const items = ref<string[]>([])
const until = ref('')
const effects = ref<ConsentActionResult['effects']>()

const postConsentAction = (act: string, extraFields = {}) =>
  postJson(`/phone/api/loans/${loan}/consents`, {
    act,
    agreement,
    ...extraFields,
  }) as Promise<ConsentActionResult>
const recordConsentTextShown = async () => {
  items.value = []
  await reload()
  await postConsentAction('show', { version: text.value?.version, sm3: text.value?.sm3 })
}
const loadWithdrawalEffects = async () =>
  (effects.value = (await postConsentAction('foresee')).effects)
const giveConsent = () =>
  postConsentAction('give', { items: items.value, until: until.value }).then(reload)
const withdrawConsent = () => postConsentAction('withdraw').then(reload)
</script>

<template>
  <LoadingOrError
    v-if="!one || error"
    :error="error || (data ? '没有这项授权。' : '')"
    @again="reload"
  />
  <form
    v-else-if="screen === 'give' && text"
    class="card privacy"
    @submit.prevent="go('', giveConsent)"
  >
    <h2 tabindex="-1">请阅读《{{ one.name }}》</h2>
    <AgreementText :text="text" />
    <div role="group" aria-labelledby="purposes">
      <b id="purposes">请勾选您同意的用途</b>
      <label v-for="item in [...text.needed, ...text.free]" :key="item" class="tick">
        <input v-model="items" type="checkbox" :value="item" />{{ item }}（{{
          text.needed.includes(item) ? '必选' : '可以不选'
        }}）
      </label>
    </div>
    <PhoneDayField v-model="until" label="授权到哪一天（可以不填）" :earliest="session?.today" />
    <p v-if="one.state === 'live'">这次同意会取代原来的授权。</p>
    <p v-if="why" class="why" role="alert">{{ why }}</p>
    <button type="submit" class="button" :disabled="isBusy">同意这项授权</button>
    <button type="button" class="button quiet" @click="go('', reload)">再想一想</button>
  </form>

  <section v-else-if="screen === 'withdraw'" class="card privacy">
    <h2 tabindex="-1">撤回“{{ MEANINGS[one.key] }}”，会怎样？</h2>
    <dl>
      <template v-for="effect in effects" :key="effect.name"
        ><dt>{{ effect.name }}</dt>
        <dd>{{ effect.says }}</dd></template
      >
    </dl>
    <p v-if="why" class="why" role="alert">{{ why }}</p>
    <button type="button" class="button" :disabled="isBusy" @click="go('', withdrawConsent)">
      确认撤回
    </button>
    <button type="button" class="button quiet" @click="go('', reload)">再想一想</button>
  </section>

  <template v-else>
    <section class="card privacy">
      <h2 tabindex="-1">{{ MEANINGS[one.key] }}：{{ stateWord(one.state, hasEnded) }}</h2>
      <p>{{ hasEnded ? '本服务已终止，不再使用这项授权，也不再接受新的授权。' : one.governs }}</p>
      <p v-if="grant?.withdrawn_on">{{ longDate(grant.withdrawn_on) }}撤回，当时就生效了。</p>
      <template v-else-if="grant">
        <p>用途：{{ grant.purposes }}。</p>
        <p>
          从 {{ longDate(grant.from!) }}起{{
            grant.until ? `，到 ${longDate(grant.until)}止` : ''
          }}。
        </p>
      </template>
      <p v-if="one.state === 'live' && text && text.version !== grant?.version" class="partial">
        银行现在用的是 {{ text.version }} 版。您不重新同意，就仍按原来的版本。
      </p>
      <p v-if="why" class="why" role="alert">{{ why }}</p>
      <button
        v-if="one.state === 'live'"
        type="button"
        class="button"
        :disabled="isBusy"
        @click="go('withdraw', loadWithdrawalEffects)"
      >
        我要撤回
      </button>
      <button
        v-if="text"
        type="button"
        class="button quiet"
        :disabled="isBusy"
        @click="go('give', recordConsentTextShown)"
      >
        {{ grant ? '重新授权' : '阅读并授权' }}
      </button>
      <p v-else-if="one.state !== 'live' && !hasEnded">如果要授权，请联系贷款的支行。</p>
    </section>
    <section v-if="grant" class="card privacy">
      <h2>您当时同意的《{{ one.name }}》</h2>
      <AgreedText :agreed="grant" :loan="loan" />
      <details v-for="(earlier, i) in one.grants.slice(1)" :key="i">
        <summary>
          {{ longDate(earlier.from!) }}同意的 {{ earlier.version }} 版（{{
            earlier.state === 'live' ? '仍然有效' : '已失效'
          }}）
        </summary>
        <p>您同意的用途：{{ earlier.purposes }}。</p>
        <AgreedText :agreed="earlier" :loan="loan" />
      </details>
    </section>
  </template>
</template>
