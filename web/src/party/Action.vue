<script setup lang="ts">
import { useAction } from './client'

/** A button whose refusal appears right above it. */
defineProps<{ does: () => Promise<unknown>; quiet?: boolean }>()
const { isBusy, error, run } = useAction()
</script>

<template>
  <p v-if="error" class="refusal" role="alert">{{ error }}</p>
  <button type="button" class="button" :class="{ quiet }" :disabled="isBusy" @click="run(does)">
    <template v-if="isBusy">请稍等…</template><slot v-else />
  </button>
</template>
