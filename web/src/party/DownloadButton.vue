<script setup lang="ts">
import OpenFileButton from '../phone/OpenFileButton.vue'

/** A button that opens or downloads a file, styled for the defendant's pages. */
defineProps<{ url: string; name: string; first?: () => Promise<unknown> }>()
</script>

<template>
  <OpenFileButton class="button quiet" :url="url" :name="name" :first="first"
    ><slot
  /></OpenFileButton>
</template>
