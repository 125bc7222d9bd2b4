<script setup lang="ts">
import { computed } from 'vue'
import { suitLabel } from '../suit/types'

/** Links to the loan's earlier and later suits. */
const props = defineProps<{
  suits: { reference: string; name: string; end?: string }[]
  currentSuit?: string
}>()
const others = computed(() => {
  const at = props.suits.findIndex(({ reference }) => reference === props.currentSuit)
  const label = (i: number, end?: string) =>
    at >= 0 && i > at ? '此后重新起诉' : end ? '此前曾起诉' : '当前案件'
  return props.suits
    .map((suit, i) => ({ ...suit, label: label(i, suit.end) }))
    .filter((suit, i) => i !== at && (at >= 0 || !!props.currentSuit || !!suit.end))
})
</script>

<template>
  <div v-if="others.length">
    <p v-for="suit in others" :key="suit.reference">
      {{ suit.label }}：<RouterLink :to="`/suits/${suit.reference}`">{{
        suitLabel(suit.name)
      }}</RouterLink
      ><template v-if="suit.end">，{{ suit.end }}</template
      >。
    </p>
  </div>
</template>
