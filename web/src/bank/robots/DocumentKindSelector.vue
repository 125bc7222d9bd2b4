<script setup lang="ts">
import { ref, watch } from 'vue'
import type { ApiSchemas } from './labels'

/**
 * The document kinds that the user can choose if OCR misjudged a scan. A separate button reruns
 * OCR, because choosing with the keyboard changes a <select> at each key press.
 */
const KINDS: Record<string, string> = {
  id_front: '身份证正面',
  id_back: '身份证背面',
  licence: '营业执照',
  contract: '合同',
  delivery: '送达回执',
  receipt: '银行回单',
}
const props = defineProps<{ paper: ApiSchemas['RecognitionDetail']; isBusy: boolean }>()
defineEmits<{ read: [kind: string] }>()
const kind = ref('')
watch(
  () => props.paper,
  (paper) => (kind.value = paper.kind),
  { immediate: true },
)
</script>

<template>
  <div class="kind no-print">
    <label
      >材料类型有误，改为
      <select v-model="kind">
        <option v-if="!KINDS[paper.kind]" :value="paper.kind">{{ paper.label }}</option>
        <option v-for="(name, one) in KINDS" :key="one" :value="one">{{ name }}</option>
      </select></label
    >
    <el-button :disabled="isBusy || kind === paper.kind" @click="$emit('read', kind)"
      >重新识别</el-button
    >
  </div>
</template>

<style scoped>
.kind {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px;
  color: var(--ink-2);
  font-size: var(--t-table);
}
select {
  height: 32px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  background: var(--paper);
  font: inherit;
}
</style>
