<script setup lang="ts">
import type { Schemas } from './client'
import { served } from './suit'

/** Where to pay a decision's debt, and whom to ask for today's sum, which the court cannot know. */
defineProps<{ payee: NonNullable<NonNullable<Schemas['ServedSuit']['judgment']>['payee']> }>()
</script>

<template>
  <p v-if="served.stage === 'enforced'">法院正在执行。钱交到哪里，请看执行通知，或者问法院。</p>
  <template v-else-if="payee.account">
    <p class="quote">
      <small>要还钱的，还到银行告诉法院的账户</small>{{ payee.account.replace(/；/g, '\n') }}
    </p>
    <p class="small">
      附言请写合同编号 {{ payee.contract_no }}。账户可能变更，转账前请向银行核对。不要转账给个人。
    </p>
  </template>
  <p>今天还欠多少{{ payee.account ? '' : '、还到哪个账户' }}，请问{{ served.plaintiff }}。</p>
  <a v-if="payee.phone" class="button quiet" :href="`tel:${payee.phone}`"
    >拨银行电话 {{ payee.phone }}</a
  >
</template>

<style scoped>
a.button {
  white-space: normal;
}
</style>
