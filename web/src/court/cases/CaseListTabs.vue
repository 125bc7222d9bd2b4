<script setup lang="ts">
import { hasPermission } from '../../common/session'
import { IMPORTS_AT } from '../case-system/case-files'

/**
 * The tabs of the case lists. `toJudge` counts the heard cases without a judgment, and `toImport`
 * the cases whose files await import. A page omits a count that it has not loaded.
 */
defineProps<{ toJudge?: number; toImport?: number }>()
</script>

<template>
  <nav class="tabs no-print" aria-label="案件列表">
    <RouterLink to="/cases">全部</RouterLink>
    <RouterLink to="/cases/judgments"
      >待判决 <span class="num">{{ toJudge }}</span></RouterLink
    >
    <RouterLink v-if="hasPermission('desk.pass')" :to="IMPORTS_AT"
      >导入办案系统 <span class="num">{{ toImport }}</span></RouterLink
    >
  </nav>
</template>

<style scoped src="../ui/tabs.css"></style>
