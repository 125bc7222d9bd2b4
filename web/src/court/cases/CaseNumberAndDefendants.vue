<script setup lang="ts">
import { casePagePath } from './case-actions'
import type { CaseKey } from '../defendants/defendant-actions'
import { abbreviatePartyNames } from '../filings/review-queue'
import { caseNumberOrReference } from '../bulk/chosen-cases'

/** Shows a case's number as a link, and its defendants, in a table that lists several cases. */
defineProps<{ courtCase: CaseKey & { case_number?: string; defendants: string[] } }>()
</script>

<template>
  <RouterLink class="num" :to="casePagePath(courtCase)">{{
    caseNumberOrReference(courtCase)
  }}</RouterLink>
  <p>{{ abbreviatePartyNames(courtCase.defendants) }}</p>
</template>
