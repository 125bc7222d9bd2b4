<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import type { ApiSchemas } from './labels'
import { useScreenshot } from './screenshot-loader'

/** A scanned page with a box around each field. The selected field is shown enlarged above it. */
const props = defineProps<{
  pages: ApiSchemas['RecognitionPage'][]
  fields: ApiSchemas['RecognitionField'][]
  at: number
}>()
defineEmits<{ pick: [field: number] }>()

const shown = ref(1)
const field = computed(() => props.fields[props.at])
watch(
  () => field.value?.page,
  (page) => (shown.value = page || shown.value),
  { immediate: true },
)
const page = computed(() => props.pages[shown.value - 1])
const { url, failed } = useScreenshot(() => page.value?.picture)

const toCssPercent = (part: number, total: number) => `${(100 * part) / total}%`
const boxes = computed(() =>
  props.fields.flatMap((f, index) =>
    f.page === shown.value && page.value
      ? [
          {
            index,
            name: f.name,
            isDoubtful: !!f.check,
            style: {
              left: toCssPercent(f.box[0]!, page.value.width),
              top: toCssPercent(f.box[1]!, page.value.height),
              width: toCssPercent(f.box[2]!, page.value.width),
              height: toCssPercent(f.box[3]!, page.value.height),
            },
          },
        ]
      : [],
  ),
)
/** The SVG view box of the enlargement: the selected field with a small margin. */
const zoomViewBox = computed(() => {
  const [x = 0, y = 0, w = 0, h = 0] = field.value?.box ?? []
  if (!page.value || !w || !h || field.value?.page !== shown.value) return ''
  const margin = Math.max(h * 0.5, 8)
  return [x - margin, y - margin, w + 2 * margin, h + 2 * margin].join(' ')
})
</script>

<template>
  <section class="panel" aria-label="扫描件">
    <svg
      v-if="url && zoomViewBox"
      class="lens"
      :viewBox="zoomViewBox"
      role="img"
      :aria-label="`放大：${field?.name}`"
    >
      <image :href="url" :width="page!.width" :height="page!.height" />
    </svg>
    <div v-else class="lens note">
      {{ field && !field.page ? `图片中未找到${field.name}` : '' }}
    </div>
    <div class="page">
      <img v-if="url" :src="url" alt="扫描件当前页" />
      <p v-else class="note">{{ failed ? '本页图片加载失败' : '' }}</p>
      <button
        v-for="box in boxes"
        :key="box.index"
        type="button"
        tabindex="-1"
        :class="{ on: box.index === at, doubt: box.isDoubtful }"
        :style="box.style"
        :aria-label="box.name"
        @click="$emit('pick', box.index)"
      />
    </div>
    <nav v-if="pages.length > 1" aria-label="页">
      <button
        v-for="n in pages.length"
        :key="n"
        type="button"
        :aria-current="n === shown ? 'page' : undefined"
        @click="shown = n"
      >
        第 {{ n }} 页
      </button>
    </nav>
  </section>
</template>

<style scoped>
.lens {
  display: grid;
  place-items: center;
  width: 100%;
  height: 96px;
  border-bottom: 1px solid var(--line);
  background: var(--sunk);
}
.page {
  position: relative;
  min-height: 120px;
}
img {
  display: block;
  width: 100%;
}
.page button {
  position: absolute;
  padding: 0;
  border: 1px solid rgb(26 81 120 / 0.45);
  border-radius: 2px;
  background: none;
  cursor: pointer;
}
.page button.doubt {
  border: 2px solid var(--warn);
}
.page button.on {
  border: 3px solid var(--bad);
  background: rgb(224 161 0 / 0.12);
}
nav {
  display: flex;
  flex-wrap: wrap;
  gap: 4px;
  padding: 8px;
  border-top: 1px solid var(--line);
}
nav button {
  padding: 4px 10px;
  border: 1px solid var(--line);
  border-radius: var(--radius);
  background: var(--paper);
  cursor: pointer;
}
nav button[aria-current] {
  border-color: var(--brand);
  background: var(--brand-soft);
}
</style>
