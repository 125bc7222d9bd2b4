<script setup lang="ts">
import { onMounted, ref, watch } from 'vue'
import { pageImageUrl } from '../file-view-urls'

/**
 * Shows a decision's PDF one page at a time, or its photograph. A PDF opens at its orders, or else
 * at its last page, where they usually are. `shown` is emitted even if nothing can be drawn.
 */
export type OrdersPosition = { page?: number; percent?: number }
const props = defineProps<{
  url: string
  position?: OrdersPosition
  /** A single page may be nearly empty, so that scrolling would pass its orders. */
  showsSinglePageFromTop?: boolean
}>()
const emit = defineEmits<{ shown: [] }>()
const pane = ref<HTMLElement>()
const isKnown = ref(false)
const pages = ref<number>()
const page = ref(1)
const hasFailed = ref(false)
let percent = 0
watch(page, () => (hasFailed.value = false))
watch(hasFailed, () => emit('shown'))

/** A photograph has no views, so its answer is not JSON. */
const fetchView = (view: string): Promise<OrdersPosition & { pages?: number }> =>
  fetch(`${props.url}?view=${view}`)
    .then((answer) => answer.json())
    .catch(() => ({}))
onMounted(async () => {
  pages.value = (await fetchView('facts')).pages
  const orders = props.position ?? (pages.value ? await fetchView('orders') : {})
  page.value = orders.page || (pages.value ?? 1)
  percent = props.showsSinglePageFromTop && pages.value === 1 ? 0 : (orders.percent ?? 0)
  isKnown.value = true
})

/** Only the first page that is shown is scrolled; the others begin at their top. */
const scrollToOrders = ({ target }: Event) => {
  const TEXT_SHARE = 0.6 // too little rather than too much, since a last page is only partly filled
  pane.value?.scrollTo(0, ((target as HTMLImageElement).height * TEXT_SHARE * percent) / 100)
  percent = 0
  emit('shown')
}
</script>

<template>
  <div class="paper-pages">
    <p class="turn">
      <b>文书原件</b>
      <template v-if="pages && pages > 1">
        <el-button data-moves size="small" :disabled="page === 1" @click="page--">上一页</el-button>
        <span class="num">第 {{ page }} 页，共 {{ pages }} 页</span>
        <el-button data-moves size="small" :disabled="page === pages" @click="page++"
          >下一页</el-button
        >
      </template>
      <a class="push" :href="url" target="_blank" rel="noopener">打开文书</a>
    </p>
    <div ref="pane" class="sheet-pane" tabindex="0" role="region" aria-label="文书原件">
      <p v-if="hasFailed" class="soft">文书无法在页面中显示，请打开文书核对。</p>
      <img
        v-else-if="isKnown"
        :src="pages ? pageImageUrl(url, page) : url"
        :alt="`裁判文书第 ${page} 页`"
        @load="scrollToOrders"
        @error="hasFailed = true"
      />
    </div>
  </div>
</template>

<style scoped>
.paper-pages {
  display: grid;
  grid-template-rows: auto minmax(0, 1fr);
}
.turn {
  display: flex;
  align-items: center;
  gap: 12px;
  padding: 6px 12px;
  background: var(--sunk);
}
.sheet-pane {
  overflow-y: auto;
}
.sheet-pane p {
  padding: 12px;
}
img {
  display: block;
  width: 100%;
}
</style>
