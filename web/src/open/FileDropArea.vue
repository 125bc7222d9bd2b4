<script setup lang="ts">
import { ref } from 'vue'
import { useRoute } from 'vue-router'
import { useTranslations } from './language'
import { filesFromDrop, filesFromInput, type DroppedFile } from './verify/dropped_files'

/**
 * This component is the area for dropping or choosing files. `slim` selects the compact layout, and
 * `lacks` names the kind of file that the user still has to supply.
 */
defineProps<{ slim: boolean; lacks: '' | 'certificate' | 'original' }>()
const emit = defineEmits<{ files: [files: DroppedFile[]]; policy: [file: File] }>()
const t = useTranslations()
const route = useRoute()
const isOver = ref(false)
const folder = ref<HTMLInputElement>()
const policy = ref<HTMLInputElement>()

/** Returns the chosen files and clears the input, so that the same file can be chosen again. */
const readAndClearFileInput = (event: Event): File[] => {
  const input = event.target as HTMLInputElement
  const files = [...(input.files ?? [])]
  input.value = ''
  return files
}
const emitChosenFiles = (event: Event) => {
  const files = readAndClearFileInput(event)
  if (files.length > 0) emit('files', filesFromInput(files))
}
const emitChosenPolicyFile = (event: Event) => {
  const [file] = readAndClearFileInput(event)
  if (file) emit('policy', file)
}
const emitDroppedFiles = async (event: DragEvent) => {
  isOver.value = false
  if (event.dataTransfer) emit('files', await filesFromDrop(event.dataTransfer))
}
</script>

<template>
  <label
    class="drop no-print"
    :class="{ over: isOver, slim }"
    @dragover.prevent="isOver = true"
    @dragleave="isOver = false"
    @drop.prevent="emitDroppedFiles"
  >
    <input type="file" name="files" multiple class="sr" @change="emitChosenFiles" />
    <svg viewBox="0 0 48 48" aria-hidden="true">
      <path d="M12 5h16l9 9v29H12zM28 5v9h9M24.500 36V22m-6 5.500 6-6 6 6" />
    </svg>
    <span
      ><b>{{ lacks ? t.addLacking[lacks] : slim ? t.again : t.drop }}</b
      ><span class="soft">{{ slim ? t.againHow : t.kinds }}</span></span
    >
  </label>
  <div class="other no-print" :class="{ slim }">
    <p>
      <button type="button" @click="folder?.click()">{{ t.folder }}</button><span class="soft">{{
        t.folderSays
      }}</span>
    </p>
    <p>
      <button type="button" @click="policy?.click()">{{ t.ownPolicy }}</button><span class="soft">{{
        t.ownPolicySays
      }}</span>
    </p>
    <p v-if="!slim">
      <RouterLink :to="{ path: '/chain', query: route.query }">{{ t.toChain }}</RouterLink><span
        class="soft"
        >{{ t.toChainSays }}</span
      >
    </p>
    <input
      ref="folder"
      type="file"
      name="folder"
      webkitdirectory
      hidden
      @change="emitChosenFiles"
    />
    <input ref="policy" type="file" name="policy" hidden @change="emitChosenPolicyFile" />
  </div>
</template>

<style scoped>
.drop {
  display: flex;
  align-items: center;
  justify-content: center;
  gap: 20px;
  max-width: 720px;
  min-height: 220px;
  margin: 0 auto;
  padding: 24px;
  border: 2px dashed var(--line-strong);
  border-radius: 8px;
  background: var(--sunk);
  cursor: pointer;
}
.drop:hover,
.over {
  border-color: var(--brand);
  background: var(--brand-soft);
}
.drop:focus-within {
  outline: 3px solid #e0a100;
}
svg {
  width: 52px;
  flex: none;
  fill: none;
  stroke: var(--brand);
  stroke-width: 2;
  stroke-linejoin: round;
  stroke-linecap: round;
}
b {
  display: block;
  font-size: 18px;
}
.drop.slim {
  min-height: 0;
  max-width: none;
  padding: 10px 20px;
  justify-content: flex-start;
  gap: 14px;
}
.slim svg {
  width: 26px;
}
.slim b {
  display: inline;
  font-size: 15px;
  margin-right: 12px;
}
.other {
  max-width: 720px;
  margin: 24px auto 0;
  display: grid;
  grid-template-columns: repeat(3, 1fr);
  gap: 20px;
}
.other button,
.other a {
  display: block;
  padding: 0;
  border: 0;
  background: none;
  color: var(--brand);
  font-weight: 500;
  text-decoration: underline;
  text-decoration-thickness: 1px;
  text-underline-offset: 3px;
  text-align: left;
  cursor: pointer;
}
.other span {
  font-size: 13px;
}
.other.slim {
  display: flex;
  gap: 24px;
  max-width: none;
  margin-top: 8px;
}
.other.slim span {
  display: none;
}
.other.slim button {
  font-size: 14px;
  font-weight: 400;
}
@media (max-width: 800px) {
  .drop:not(.slim) {
    min-height: 150px;
  }
  .other:not(.slim) {
    grid-template-columns: 1fr;
    gap: 12px;
  }
  .slim .soft {
    display: none;
  }
}
</style>
