<script setup lang="ts">
import { formatYuan, longDate } from '../common/format'
import { NoBreak } from '../common/NoBreak'
import { foundRepayments } from './suit'
</script>

<template>
  <div v-if="foundRepayments.length" class="partial">
    <b>法院查到的还款</b>
    <p v-for="one in foundRepayments" :key="one.key">
      <NoBreak>{{ longDate(one.on) }}，{{ formatYuan(one.amount) }} 元{{ one.note }}</NoBreak>
      <span v-if="one.parts" class="small"
        >这是一次还款，银行按借据分成 {{ one.parts.length }} 笔记账。</span
      >
    </p>
    <p class="small">起诉状没有算上。法官也看得到，扣不扣以法院的裁判为准。</p>
  </div>
</template>
