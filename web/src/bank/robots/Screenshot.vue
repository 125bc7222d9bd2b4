<script setup lang="ts">
import { ref } from 'vue'
import { useScreenshot } from './screenshot-loader'

/** A screenshot. A click shows it at full size. */
const props = defineProps<{ src: string; alt: string }>()
const { url, failed } = useScreenshot(() => props.src)
const large = ref<HTMLDialogElement>()
</script>

<template>
  <div class="picture">
    <button v-if="url" type="button" :aria-label="`放大：${alt}`" @click="large?.showModal()">
      <img :src="url" :alt="alt" />
    </button>
    <p v-else class="note">{{ failed ? '截图加载失败' : '' }}</p>
    <dialog ref="large" :aria-label="alt" @click="large?.close()">
      <img v-if="url" :src="url" :alt="alt" />
      <p><button type="button">关闭</button></p>
    </dialog>
  </div>
</template>

<style scoped>
.picture {
  aspect-ratio: 16 / 9;
  display: grid;
  place-items: center;
  overflow: hidden;
  background: var(--sunk);
  border: 1px solid var(--line);
  border-radius: var(--radius);
}
.picture > button {
  width: 100%;
  height: 100%;
  padding: 0;
  border: 0;
  background: none;
  cursor: zoom-in;
}
.picture > button img {
  display: block;
  width: 100%;
  height: 100%;
  object-fit: contain;
  object-position: top;
}
dialog {
  max-width: 96vw;
  max-height: 94vh;
  padding: 12px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius-panel);
  cursor: zoom-out;
}
dialog::backdrop {
  background: rgb(23 33 43 / 0.5);
}
dialog img {
  display: block;
  max-width: 100%;
}
dialog p {
  position: sticky;
  bottom: 0;
  margin-top: 8px;
  text-align: center;
}
dialog p button {
  padding: 4px 24px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  background: var(--paper);
  cursor: pointer;
}
</style>
