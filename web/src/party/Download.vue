<script setup lang="ts">
import { saveAnswer } from '../common/client'
import Action from './Action.vue'

/** Unlike a link, this button survives an expired session and explains a refusal. */
const props = defineProps<{ url: string; name: string; first?: () => Promise<unknown> }>()
const ENDINGS: Record<string, string> = {
  'application/pdf': '.pdf',
  'image/jpeg': '.jpg',
  'image/png': '.png',
}
const save = async () => {
  await props.first?.()
  await saveAnswer(props.url, undefined, (type) => props.name + (ENDINGS[type] ?? ''))
}
</script>

<template>
  <Action :does="save" quiet><slot /></Action>
</template>
