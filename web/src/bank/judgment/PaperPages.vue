<script setup lang="ts">
import { onMounted, ref, watch } from 'vue'
import { fileMetadataUrl, pageImageUrl, type FileMetadata } from '../../common/file-view-urls'

/**
 * Shows the court's decision beside the form, one PDF page at a time. The viewer opens at page
 * `start`, or else at the last page, where the court's orders usually are. The event `shown` is
 * emitted even if a page cannot be drawn.
 */
const props = defineProps<{ url: string; start?: number }>()
const emit = defineEmits<{ shown: [] }>()
const pages = ref<number>()
const page = ref(1)
const hasFailed = ref(false)
watch(page, () => (hasFailed.value = false))
watch(hasFailed, () => emit('shown'))
onMounted(async () => {
  const facts = await fetch(fileMetadataUrl(props.url, '裁判文书'))
    .then((answer) => answer.json() as Promise<Partial<FileMetadata>>)
    .catch(() => undefined)
  page.value = props.start ?? facts?.pages ?? 1
  pages.value = facts?.pages
  if (!pages.value) hasFailed.value = true
})
</script>

<template>
  <aside class="paper-pages no-print" aria-label="裁判文书">
    <p v-if="pages && pages > 1" class="turn">
      <el-button size="small" :disabled="page === 1" @click="page--">上一页</el-button>
      <span class="num">第 {{ page }} 页，共 {{ pages }} 页</span>
      <el-button size="small" :disabled="page === pages" @click="page++">下一页</el-button>
    </p>
    <p v-if="hasFailed" class="soft">文书无法在页面中显示，请下载后核对。</p>
    <img
      v-else-if="pages"
      :src="pageImageUrl(url, page)"
      :alt="`裁判文书第 ${page} 页`"
      @load="emit('shown')"
      @error="hasFailed = true"
    />
  </aside>
</template>

<style scoped>
.turn {
  display: flex;
  align-items: center;
  gap: 12px;
  margin-bottom: 8px;
  font-size: var(--t-table);
}
img {
  width: 100%;
  border: 1px solid var(--line);
}
</style>
