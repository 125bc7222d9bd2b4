<script setup lang="ts">
import FileButton from '../phone/FileButton.vue'

/** The button for a file on the defendant's pages. */
defineProps<{ url: string; name: string; first?: () => Promise<unknown> }>()
</script>

<template>
  <FileButton class="button quiet" :url="url" :name="name" :first="first"><slot /></FileButton>
</template>
