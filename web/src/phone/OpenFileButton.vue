<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import type { FileMetadata } from '../common/file-view-urls'
import type { StartedDownload } from './file-download'

/**
 * This button shows a PDF or a photograph inside the page, and downloads any other file. Unlike a
 * plain link, it handles an expired session and shows errors. For a PDF or a photograph, the server
 * adds the file extension to `name`.
 */
defineOptions({ inheritAttrs: false })
const props = defineProps<{ url: string; name: string; first?: () => Promise<unknown> }>()
const button = ref<HTMLButtonElement>()
const isBusy = ref(false)
const error = ref('')
const shown = shallowRef<FileMetadata>()
const saving = shallowRef<StartedDownload>()

/** Loads the file viewer's code on the first tap, so that pages with this button load quickly. */
const importFileViewer = () =>
  import('./file-viewer-bundle').catch(() => {
    throw new Error('无法连接服务器。请检查手机网络，再试一次。')
  })
const parts = shallowRef<Awaited<ReturnType<typeof importFileViewer>>>()

const viewOrDownloadFile = async () => {
  isBusy.value = true
  error.value = ''
  saving.value = undefined
  try {
    await props.first?.()
    const { fetchFileMetadata, isPhotoOrPdf, startDownload } = (parts.value ??=
      await importFileViewer())
    const facts = await fetchFileMetadata(props.url, props.name)
    if (isPhotoOrPdf(facts)) shown.value = facts
    else if (button.value) saving.value = startDownload(props.url, props.name, facts)
  } catch (refused) {
    error.value = (refused as Error).message
  }
  isBusy.value = false
}
</script>

<template>
  <p v-if="error" class="file-refusal" role="alert">{{ error }}</p>
  <button ref="button" type="button" v-bind="$attrs" :disabled="isBusy" @click="viewOrDownloadFile">
    <span v-if="isBusy">请稍等…</span><slot v-else />
  </button>
  <template v-if="parts">
    <component :is="parts.DownloadHint" v-if="saving" :saving="saving" />
    <component
      :is="parts.FileViewer"
      v-if="shown"
      :url="url"
      :title="name"
      :facts="shown"
      @close="shown = undefined"
      @vue:unmounted="button?.focus()"
    />
  </template>
</template>

<style scoped>
.file-refusal {
  padding: 10px 12px;
  border-radius: 6px;
  background: var(--bad-soft);
  color: var(--bad);
}
</style>
