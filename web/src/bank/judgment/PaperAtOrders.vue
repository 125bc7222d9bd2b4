<script setup lang="ts">
import { onMounted, ref } from 'vue'
import PaperPages from './PaperPages.vue'

/** Shows a decision's PDF, open at its orders if the server can find them. */
const props = defineProps<{ url: string }>()
type Position = { page?: number; percent?: number }
const orders = ref<Position>()
const pane = ref<HTMLElement>()
let percent = 0
onMounted(async () => {
  orders.value = await fetch(`${props.url}?view=orders`)
    .then((answer) => answer.json() as Promise<Position>)
    .catch((): Position => ({}))
  percent = orders.value.percent ?? 0
})

/** Only the first page that is shown is scrolled; the others begin at their top. */
const scrollToOrders = () => {
  const TEXT_SHARE = 0.8
  pane.value?.scrollTo(0, (pane.value.scrollHeight * TEXT_SHARE * percent) / 100)
  percent = 0
}
</script>

<template>
  <div ref="pane" class="pane no-print" tabindex="0">
    <PaperPages
      v-if="orders"
      :url="url"
      :start="orders.page || undefined"
      @shown="scrollToOrders"
    />
  </div>
</template>

<style scoped>
.pane {
  max-height: calc(100vh - 80px);
  overflow-y: auto;
}
.pane :deep(.turn) {
  position: sticky;
  top: 0;
  background: var(--el-bg-color);
}
</style>
