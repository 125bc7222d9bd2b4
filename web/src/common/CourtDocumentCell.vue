<script setup lang="ts">
import { splitCellIntoSegments, type CourtDocumentRow } from './court-document'

/**
 * This component renders one cell of a court document. The form's fixed wording is plain text.
 * Values filled in from the suit are buttons, whose clicks CourtDocument.vue handles.
 */
const props = defineProps<{ row: CourtDocumentRow; cell: number; active?: string }>()
</script>

<template>
  <template v-for="(piece, i) in splitCellIntoSegments(props.row, props.cell)" :key="i">
    <!-- Not a <button>, because a long address must be able to wrap onto the next line. -->
    <span
      v-if="piece.sources"
      role="button"
      tabindex="0"
      class="fact"
      :class="{ on: piece.sources === active }"
      :aria-pressed="piece.sources === active"
      :data-sources="piece.sources"
      >{{ piece.text }}</span><template v-else>{{ piece.text }}</template>
  </template>
</template>

<style scoped>
.fact {
  border-bottom: 1px dashed var(--brand);
  cursor: pointer;
  padding: 0 1px;
}
.fact:hover {
  background: var(--brand-soft);
}
.fact.on {
  background: #ffe9ad;
  border-bottom: 2px solid #9a6700;
}
@media print {
  .fact {
    border: 0;
    background: none !important;
  }
}
</style>
