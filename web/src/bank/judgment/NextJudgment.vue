<script setup lang="ts">
import { onUnmounted } from 'vue'
import { useRouter } from 'vue-router'
import { judgmentFormPath, judgmentSeries as series } from './next-judgment'

/** Offers the next judgment on the page of the one just entered. Another page ends the series. */
const props = defineProps<{ reference: string }>()
const router = useRouter()
onUnmounted(() => {
  const next = series.value?.next.suit
  if (next === props.reference || next !== router.currentRoute.value.params.reference)
    series.value = undefined
})
</script>

<template>
  <p v-if="series?.entered.suit === reference" role="status">
    另有 {{ series.left }} 件判项待登记：<RouterLink :to="judgmentFormPath(series.next)"
      >下一件（{{ series.next.who }}）</RouterLink
    >
  </p>
</template>
