<script setup lang="ts">
import { computed, onUnmounted } from 'vue'
import { useTranslations } from './language'
import { escapeInvisible } from './escape-invisible'
import type { DroppedFile } from './verify/dropped_files'
import { createDownloadUrl } from './verify/embedded_archive'
import { lacksOnlyWitness } from './verify/report_summary'
import type { VerifiedCertificate } from './verify/verify_files'

/**
 * This component offers download links for the original files of a valid certificate, taken from a
 * self-checking HTML file.
 */
const props = defineProps<{
  judged: VerifiedCertificate
  embedded: DroppedFile[]
  isShort?: boolean
}>()
const t = useTranslations()
const urls: string[] = []
const links = computed(() =>
  props.embedded
    .filter(({ path }) => props.judged.report.originals.some((one) => one.path === path))
    .filter(() => props.judged.result === 'valid' || lacksOnlyWitness(props.judged))
    .map(({ file }) => {
      const url = createDownloadUrl(file)
      urls.push(url)
      // The archive puts a number before each original's file name. Remove the prefix "1-" from the
      // first one.
      return { url, name: file.name.replace(/^1-/, '') }
    }),
)
onUnmounted(() => urls.forEach((url) => URL.revokeObjectURL(url)))
</script>

<template>
  <a
    v-for="{ url, name } in links"
    :key="url"
    :href="url"
    :download="name"
    :aria-label="t.saveOriginal(escapeInvisible(name))"
    :class="{ whole: !isShort }"
    class="no-print"
    >{{ isShort ? t.save : t.saveOriginal(escapeInvisible(name)) }}</a
  >
</template>

<style scoped>
a {
  margin-right: 8px;
}
.whole {
  display: block;
  margin-top: 12px;
  overflow-wrap: anywhere;
}
</style>
