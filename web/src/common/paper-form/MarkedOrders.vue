<script setup lang="ts">
import { ref, watch } from 'vue'
import type { PaperForm } from './paper-check'

/**
 * A paper's orders as text. The words of each read value are marked, and so is each unread sentence.
 * `active` and `choose` have the key of a field or of a sentence.
 */
const props = defineProps<{ orders: PaperForm['orders']; active: string; isRecognised?: boolean }>()
defineEmits<{ choose: [key: string] }>()
const keysOf = ({ keys = [], sentence }: PaperForm['orders'][number]) =>
  sentence ? [...keys, sentence] : keys

/** The reader has dropped the paper's line breaks. */
const breakLines = (text: string) => text.replace(/[。；](?![”）\n])/g, '$&\n')

const pane = ref<HTMLElement>()
const scrollToActiveWords = () => {
  const [box, words] = [pane.value, pane.value?.querySelector<HTMLElement>('.active')]
  if (box && words) box.scrollTop = words.offsetTop - box.clientHeight / 3
}
watch(() => props.active, scrollToActiveWords, { flush: 'post' })
</script>

<template>
  <details open>
    <summary>
      <b>{{ isRecognised ? '从扫描件识别的主文' : '文书主文' }}</b>
      <span class="key read">已读出</span>
      <span v-if="orders.some((piece) => piece.sentence)" class="key unread">未读出</span>
    </summary>
    <p ref="pane" class="orders" tabindex="0" role="region" aria-label="文书主文" translate="no">
      <template v-for="(piece, i) in orders" :key="i">
        <mark
          v-if="keysOf(piece).length"
          :class="[
            piece.keys?.length ? 'read' : 'unread',
            { active: keysOf(piece).includes(active) },
          ]"
          @click="$emit('choose', keysOf(piece)[0]!)"
          >{{ breakLines(piece.text) }}</mark
        >
        <template v-else>{{ breakLines(piece.text) }}</template>
      </template>
    </p>
  </details>
</template>

<style scoped>
summary {
  padding: 6px 12px;
  background: var(--sunk);
  cursor: pointer;
}
.key {
  margin-left: 12px;
  font-size: var(--t-note);
}
.orders {
  position: relative;
  max-height: 38vh;
  padding: 8px 14px;
  overflow-y: auto;
  font: 15px/1.8 var(--song);
  white-space: pre-line;
  overflow-wrap: anywhere;
}
mark {
  color: inherit;
  cursor: pointer;
}
.read {
  border-bottom: 1px solid var(--info);
  background: var(--info-soft);
}
.unread {
  border-bottom: 2px dotted var(--warn);
  background: var(--warn-soft);
}
.active {
  background: var(--brand);
  color: var(--paper);
}
</style>
