<script setup lang="ts">
import type { components } from '../../api/court'
import { monthDay } from '../../common/format'
import { caseDocumentUrl } from '../cases/case-actions'

/** Shows the plaintiff's response to a defendant's exhibit or jurisdiction challenge. */
defineProps<{
  courtCase: Parameters<typeof caseDocumentUrl>[0]
  response: components['schemas']['PlaintiffResponse']
}>()
</script>

<template>
  <p class="response">
    <b>原告{{ response.stances ? '质证' : '答辩' }}（{{ monthDay(response.came_on) }}）：</b
    >{{ response.stances && `${response.stances}。` }}{{ response.text }}
    <a
      v-if="response.sm3"
      :href="caseDocumentUrl(courtCase, response.sm3)"
      target="_blank"
      rel="noopener"
      >查看全文</a
    >
  </p>
</template>

<style scoped>
.response {
  white-space: pre-line;
  overflow-wrap: anywhere;
}
a {
  white-space: nowrap;
}
</style>
