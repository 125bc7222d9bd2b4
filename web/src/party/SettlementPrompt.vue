<script setup lang="ts">
import { computed } from 'vue'
import { isAskedToSettle, suit, who } from './suit'

/** The home page's link to the bank's request for a mediation statement (调解书). */
const promptTexts = computed(() => {
  const { stage, reply } = suit.value.settlement ?? {}
  if (!stage) return undefined
  if (stage === 'declined')
    return { title: '法院不按银行的方案调解，案件继续审理', link: '查看方案' }
  if (!reply && stage === 'open')
    return { title: `银行请法院出调解书，法院问${who.value}是否同意`, link: '查看方案并答复' }
  if (!reply) return { title: '调解书还没有生效', link: '查看方案并答复' }
  const title = `${who.value}${reply.agrees ? '已经同意' : '不同意'}银行的调解方案`
  return { title, link: '查看方案，或者改变意见' }
})
</script>

<template>
  <section v-if="promptTexts" class="card">
    <h2>{{ promptTexts.title }}</h2>
    <div class="body">
      <RouterLink class="button" :class="{ quiet: !isAskedToSettle }" to="/settlement">{{
        promptTexts.link
      }}</RouterLink>
    </div>
  </section>
</template>
