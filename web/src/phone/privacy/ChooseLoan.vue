<script setup lang="ts">
import { watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { phone } from '../client'
import LoadingOrError from '../LoadingOrError.vue'
import './privacy.css'

/** Asks which loan's consents or data to show. A user with only one loan is redirected at once. */
const { path } = useRoute()
const router = useRouter()
const { data, error, reload } = useLoad(() => getDataOrThrow(phone.GET('/phone/api/consents')))
watch(data, (now) => now?.loans.length === 1 && router.replace(`${path}/${now.loans[0]!.id}`))
</script>

<template>
  <LoadingOrError v-if="!data || data.loans.length === 1" :error="error" @again="reload" />
  <section v-else class="card privacy">
    <h2>{{ data.loans.length ? '您要看哪一笔贷款？' : '这里没有您的贷款' }}</h2>
    <RouterLink
      v-for="loan in data.loans"
      :key="loan.id"
      class="button quiet"
      :to="`${path}/${loan.id}`"
      >合同 {{ loan.contract_no }}</RouterLink
    >
  </section>
</template>
