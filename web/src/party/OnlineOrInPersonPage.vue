<script setup lang="ts">
import OnlineOrInPersonChoice from './OnlineOrInPersonChoice.vue'
import { suit } from './suit'
</script>

<template>
  <section class="card">
    <h2 class="title">没有选的，就到法院办</h2>
    <p class="body">
      每一步分开选，网上办和到法院办一样算数。选了“网上”再想改，要在这一步开始以前提出，由法官决定。
    </p>
    <OnlineOrInPersonChoice v-for="step in suit.ways" :key="step.step" :step="step" />
  </section>
</template>
