<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import LoadingOrError from '../LoadingOrError.vue'
import AgreedText from './AgreedText.vue'
import { MEANINGS, stateWord, useLoanConsents } from './consents-and-screens'

const loan = String(useRoute().params.loan)
const { data, error, reload } = useLoanConsents(loan)
const live = computed(
  () => data.value?.authorisations.filter(({ state }) => state === 'live').length,
)
</script>

<template>
  <LoadingOrError v-if="!data" :error="error" @again="reload" />
  <template v-else>
    <section class="card privacy">
      <template v-if="data.has_service_ended">
        <h2>本服务已终止，不再使用您的授权</h2>
        <p>下面是以前的记录。贷款本身的授权，请问贷款的支行。</p>
      </template>
      <h2 v-else>{{ live ? `您有 ${live} 项授权，都可以撤回` : '您现在没有生效的授权' }}</h2>
      <p v-if="live && !data.has_service_ended">撤回以前，会先告诉您有什么影响。</p>
      <p class="small">合同 {{ data.contract_no }}</p>
    </section>
    <section class="card">
      <RouterLink
        v-for="one in data.authorisations"
        :key="one.key"
        class="link"
        :to="`/consents/${loan}/${one.key}`"
      >
        <span
          ><b>{{ MEANINGS[one.key] }}</b
          ><i class="small below"
            >{{ one.name }}：{{ stateWord(one.state, data.has_service_ended) }}</i
          ></span
        >
      </RouterLink>
    </section>
    <section v-if="data.contract" class="card privacy">
      <h2>借款合同</h2>
      <p>合同不是授权，不能撤回。</p>
      <AgreedText :agreed="data.contract" :loan="loan" />
    </section>
  </template>
</template>
