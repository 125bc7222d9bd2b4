<script setup lang="ts">
import { watch } from 'vue'
import { useAsyncActionState } from './client'

/**
 * This button runs the async function `does` and shows any error above itself. The error is cleared
 * when the prop `subject` changes.
 */
const props = defineProps<{ does: () => Promise<unknown>; quiet?: boolean; subject?: unknown }>()
const { isBusy, error, run } = useAsyncActionState()
watch(
  () => props.subject,
  () => (error.value = ''),
)
</script>

<template>
  <p v-if="error" class="refusal" role="alert">{{ error }}</p>
  <button type="button" class="button" :class="{ quiet }" :disabled="isBusy" @click="run(does)">
    <template v-if="isBusy">请稍等…</template><slot v-else />
  </button>
</template>
