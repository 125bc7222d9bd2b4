<script setup lang="ts">
import { ref } from 'vue'
import type { components } from '../../api/bank'
import Screenshot from '../robots/Screenshot.vue'

/**
 * Shows where a robot read a value: the system, the page, the time and, on request, a screenshot.
 */
defineProps<{ source: components['schemas']['CollectedSource'] }>()
const isOpen = ref(false)
</script>

<template>
  <span class="soft">{{ source.system }}</span>
  <span v-if="source.page" class="note">&ensp;{{ source.page }}</span>
  <span v-if="source.at" class="note num"
    >&ensp;{{ +source.at.slice(5, 7) }}月{{ +source.at.slice(8, 10) }}日
    {{ source.at.slice(11, 16) }}</span
  >
  <span v-if="source.record" class="note"
    >&ensp;已存证 <span class="num" translate="no">{{ source.record }}</span></span
  >
  <button
    v-if="source.picture"
    type="button"
    class="no-print"
    :aria-expanded="isOpen"
    @click="isOpen = !isOpen"
  >
    {{ isOpen ? '收起' : '截图' }}
  </button>
  <Screenshot
    v-if="isOpen"
    :src="`/api/robots/pictures/${source.picture}`"
    :alt="`${source.system}的屏幕`"
  />
</template>

<style scoped>
button {
  padding: 2px 6px;
  border: 0;
  background: none;
  color: var(--brand);
  font-size: 12px;
  text-decoration: underline;
  text-underline-offset: 3px;
  cursor: pointer;
}
</style>
