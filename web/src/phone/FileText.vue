<script setup lang="ts">
import { getBlob } from '../common/client'
import { fileTextUrl } from '../common/file-view-urls'
import { useLoad } from '../common/use-load'
import LoadingOrError from './LoadingOrError.vue'

/** A PDF's text, which wraps and can be spoken. Boxes become words, since readers skip symbols. */
const { url } = defineProps<{ url: string }>()
const {
  data: pages,
  error,
  reload,
} = useLoad(async () =>
  (await new Response(await getBlob(fileTextUrl(url))).text())
    .replace(/☑/g, '（已勾选）')
    .replace(/[□☐]/g, '（未勾选）')
    .split('\f')
    .slice(0, -1)
    .map((page) => page.split('\n').filter(Boolean)),
)
</script>

<template>
  <LoadingOrError v-if="!pages" :error="error" @again="reload" />
  <article v-else>
    <p class="small">这是从文件里读出的文字，没有印章、手写的字和图片，以原样为准。</p>
    <template v-for="(paragraphs, i) in pages" :key="i">
      <h3 class="small">第 {{ i + 1 }} 页，共 {{ pages.length }} 页</h3>
      <p v-for="(text, n) in paragraphs" :key="n">{{ text }}</p>
      <p v-if="!paragraphs.length" class="partial">
        这一页读不出文字，可能是扫描的图片。请点“看原样”，或者请家人、工作人员读给您听。
      </p>
    </template>
  </article>
</template>

<style scoped>
article {
  padding: 8px 16px;
  background: var(--paper);
  word-break: break-word;
}
h3 {
  padding-top: 0.5em;
  border-top: 1px solid var(--line);
}
p {
  margin: 0.5em 0;
}
</style>
