<script setup lang="ts">
import type { PaperForm } from './paper-check'

/** What the form will enter, in the server's words. `isStale`: newer lines are on their way. */
defineProps<{ lines: PaperForm['summary']; isStale: boolean }>()
</script>

<template>
  <section class="summary" aria-label="将登记的判项" :aria-busy="isStale">
    <dl class="pairs">
      <template v-for="{ name, says } in lines" :key="name">
        <dt>{{ name }}</dt>
        <dd>{{ says }}</dd>
      </template>
    </dl>
  </section>
</template>

<style scoped>
.summary {
  padding: 10px 12px;
  background: var(--sunk);
}
.pairs {
  grid-template-columns: auto minmax(0, 1fr);
  gap: 6px 16px;
}
.pairs dd {
  white-space: pre-line;
  overflow-wrap: anywhere;
}
</style>
