<script setup lang="ts">
import { computed, nextTick, onBeforeUnmount, onMounted, ref, shallowRef, watchEffect } from 'vue'
import { pageImageUrl, type FileMetadata } from '../common/file-view-urls'
import { isSignInShown } from '../common/session'
import { fetchFileMetadata, isPhoto, startDownload, type StartedDownload } from './file-download'
import { useLazyPageImages } from './file-page-images'
import DownloadHint from './DownloadHint.vue'
import FileText from './FileText.vue'

/** A full-screen viewer of a document's pages, as images or text. The phone's back key closes it. */
const { url, title, facts } = defineProps<{ url: string; title: string; facts: FileMetadata }>()
const emit = defineEmits<{ close: [] }>()

const PAGES_MOST = 1000
const ZOOM_MOST = 4
const count = isPhoto(facts) ? 1 : (facts.pages ?? 0)
const { pages, loadNear, retry } = useLazyPageImages(
  Array.from({ length: Math.min(count, PAGES_MOST) }, (_, i) =>
    isPhoto(facts) ? url : pageImageUrl(url, i + 1),
  ),
)

const sheets = ref<HTMLElement>()
const zoom = ref(1)
/** Zooms around the top centre of the screen, so that the reader's place does not move. */
const zoomBy = async (step: number) => {
  const box = sheets.value!
  const top = box.scrollTop / box.scrollHeight
  const middle = (box.scrollLeft + box.clientWidth / 2) / box.scrollWidth
  zoom.value += step
  await nextTick()
  box.scrollTo(middle * box.scrollWidth - box.clientWidth / 2, top * box.scrollHeight)
}

const isText = ref(false)
const toggleText = () => {
  isText.value = !isText.value
  sheets.value!.scrollTo(0, 0)
  sheets.value!.focus()
}

const saving = shallowRef<StartedDownload>()
const isSaving = ref(false)
const saveError = ref('')
/**
 * Downloads the file with a new token, because the token from opening the viewer may have expired
 * while the user was reading.
 */
const downloadFile = async () => {
  isSaving.value = true
  saveError.value = ''
  saving.value = undefined
  try {
    saving.value = startDownload(url, title, await fetchFileMetadata(url, title))
  } catch (refused) {
    saveError.value = (refused as Error).message
  }
  isSaving.value = false
}

const goBackInHistory = () => history.back()
const closeViewer = () => emit('close')
let observer: IntersectionObserver | undefined
const loadPagesNearViewport = (entries: IntersectionObserverEntry[]) => {
  for (const { target, isIntersecting } of entries)
    pages[Number((target as HTMLElement).dataset.index)]!.isNearViewport = isIntersecting
  void loadNear()
}
onMounted(() => {
  history.pushState(history.state, '')
  addEventListener('popstate', closeViewer)
  observer = new IntersectionObserver(loadPagesNearViewport, {
    root: sheets.value,
    rootMargin: '50% 0px',
  })
  sheets.value!.querySelectorAll('figure').forEach((figure) => observer?.observe(figure))
  sheets.value!.focus()
})
/** Hides a non-public document while the sign-in is shown after the session has ended. */
const isShown = computed(() => !facts.token || !isSignInShown.value)
watchEffect(() => document.body.classList.toggle('viewing', isShown.value))
onBeforeUnmount(() => {
  removeEventListener('popstate', closeViewer)
  observer?.disconnect()
  document.body.classList.remove('viewing')
})
</script>

<template>
  <Teleport to="body">
    <section
      v-show="isShown"
      class="viewer"
      role="dialog"
      aria-modal="true"
      :aria-label="title"
      @keydown.esc="!$event.repeat && goBackInHistory()"
    >
      <header>
        <button type="button" @click="goBackInHistory">关闭</button>
        <h2>{{ title }}</h2>
        <button v-if="facts.pages" type="button" @click="toggleText">
          {{ isText ? '看原样' : '看文字' }}
        </button>
      </header>
      <div ref="sheets" class="sheets" tabindex="0" role="group" aria-label="文件内容">
        <p v-if="!count" class="partial" role="alert">
          这个文件无法在本页显示。请保存文件后再打开。
        </p>
        <FileText v-if="isText" :url="url" :style="{ fontSize: `${75 + 25 * zoom}%` }" />
        <p v-else-if="facts.pages" class="sr">下面是图片。要朗读，请点上面的“看文字”。</p>
        <figure
          v-for="(page, i) in pages"
          v-show="!isText"
          :key="i"
          :data-index="i"
          :style="{ width: `${100 * zoom}%` }"
        >
          <img
            v-if="page.objectUrl && !page.error"
            :src="page.objectUrl"
            :alt="`${title}，第 ${i + 1} 页`"
            @error="page.error = '这张图片无法显示。请保存文件后再打开。'"
          />
          <div v-else class="blank">
            <div v-if="page.error">
              <p role="alert">{{ page.error }}</p>
              <button type="button" class="button quiet" @click="retry(page)">再试一次</button>
            </div>
            <div v-else>正在加载</div>
          </div>
          <figcaption class="small">第 {{ i + 1 }} 页，共 {{ count }} 页</figcaption>
        </figure>
        <p v-if="!isText && count > pages.length" class="partial">后面的内容，请保存文件后再看。</p>
      </div>
      <div class="notes">
        <p v-if="saveError" class="partial" role="alert">{{ saveError }}</p>
        <DownloadHint v-if="saving" :saving="saving" />
      </div>
      <footer>
        <button type="button" :disabled="zoom === 1" @click="zoomBy(-1)">缩小</button>
        <button type="button" :disabled="zoom === ZOOM_MOST || !count" @click="zoomBy(1)">
          放大
        </button>
        <button type="button" :disabled="isSaving" @click="downloadFile">保存文件</button>
      </footer>
    </section>
  </Teleport>
</template>

<style>
@media screen {
  body.viewing {
    overflow: hidden;
  }
  body.viewing #app {
    visibility: hidden;
  }
}
</style>

<style scoped>
.viewer {
  position: fixed;
  top: 0;
  left: 0;
  z-index: 10;
  display: flex;
  flex-direction: column;
  width: 100%;
  height: 100%;
  background: var(--ground);
}
header,
footer {
  display: flex;
  flex: none;
  align-items: center;
  background: var(--paper);
}
header {
  border-bottom: 1px solid var(--line);
}
footer {
  flex-wrap: wrap;
  justify-content: space-around;
  padding-bottom: env(safe-area-inset-bottom);
  border-top: 1px solid var(--line);
}
header button,
footer button {
  flex: none;
  min-height: var(--target);
  padding: 0 16px;
  border: 0;
  background: none;
  color: var(--brand);
}
footer button:disabled {
  color: var(--line-strong);
}
h2 {
  flex: 1;
  overflow: hidden;
  padding-right: 16px;
  font-size: var(--body);
  text-overflow: ellipsis;
  white-space: nowrap;
}
.sheets {
  flex: 1;
  overflow: auto;
  min-height: 0;
  width: 100%;
  max-width: 900px;
  margin: 0 auto;
  padding: 8px 0;
  outline-offset: -3px;
}
img {
  display: block;
  width: 100%;
}
/* A page that has not loaded yet reserves the space of an A4 sheet. */
.blank {
  position: relative;
  padding-top: 141.4%;
  background: var(--paper);
}
.blank > div {
  position: absolute;
  top: 0;
  max-width: 100vw;
  padding: 24px 16px;
}
.blank .button {
  margin-top: 12px;
}
figcaption {
  padding: 4px 0 12px;
  text-align: center;
}
.notes {
  flex: none;
  overflow: auto;
  max-height: 60%;
}
@media print {
  .viewer {
    display: none;
  }
}
</style>
