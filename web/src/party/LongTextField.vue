<script setup lang="ts">
import { computed } from 'vue'
import UnprintableCharacterWarning from './UnprintableCharacterWarning.vue'

/**
 * A text area that warns when its text is too long. It sets no `maxlength`, which would silently
 * truncate pasted text.
 */
const props = withDefaults(defineProps<{ label: string; most?: number }>(), { most: 2000 })
const text = defineModel<string>({ required: true })
const excess = computed(() => [...text.value].length - props.most)
</script>

<template>
  <label class="field"
    ><span>{{ label }}</span
    ><textarea v-model="text" />
  </label>
  <UnprintableCharacterWarning :text="text" />
  <p v-if="excess > 0" class="refusal">最多写 {{ most }} 个字，请删掉 {{ excess }} 个字。</p>
</template>
