<script setup lang="ts">
import { expandLawCitations } from '../../common/law-citation'

defineProps<{ law: string }>()
</script>

<template>
  <details class="note">
    <summary>法律依据</summary>
    <p>{{ expandLawCitations(law) }}</p>
  </details>
</template>
