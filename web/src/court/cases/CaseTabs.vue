<script setup lang="ts">
import { watchEffect } from 'vue'
import { casePagePath } from './case-actions'
import { defendantsPagePath, type CaseKey } from '../defendants/defendant-actions'
import { filingPagePath } from '../filings/review-queue'
import { rememberIfCaseIsOnAppeal } from '../appeals/appealed-cases'

const props = defineProps<{ courtCase: CaseKey & { is_above?: boolean } }>()
watchEffect(() => rememberIfCaseIsOnAppeal(props.courtCase))
</script>

<template>
  <nav class="tabs no-print" aria-label="本案">
    <RouterLink :to="casePagePath(courtCase)">案件进展</RouterLink>
    <RouterLink :to="`${casePagePath(courtCase)}/contest`">争议焦点</RouterLink>
    <RouterLink :to="defendantsPagePath(courtCase)">被告材料</RouterLink>
    <RouterLink :to="filingPagePath(courtCase)">起诉状和证据</RouterLink>
  </nav>
</template>

<style scoped src="../ui/tabs.css"></style>
