<script setup lang="ts">
import { hasPermission } from '../../common/session'
import { IMPORTS_PAGE_PATH } from '../case-system/case-files'
import { PRETRIAL_LIST } from '../pretrial/pretrial-cases'

/**
 * The tabs above the case lists. A tab without its count shows no number.
 */
defineProps<{ toPrepare?: number; toJudge?: number; toRegister?: number; toImport?: number }>()
</script>

<template>
  <nav class="tabs no-print" aria-label="案件列表">
    <RouterLink to="/cases">全部</RouterLink>
    <RouterLink :to="PRETRIAL_LIST.path"
      >{{ PRETRIAL_LIST.name }} <span class="num">{{ toPrepare }}</span></RouterLink
    >
    <RouterLink to="/cases/judgments"
      >待判决 <span class="num">{{ toJudge }}</span></RouterLink
    >
    <RouterLink to="/cases/applications"
      >执行申请 <span class="num">{{ toRegister }}</span></RouterLink
    >
    <RouterLink v-if="hasPermission('desk.pass')" :to="IMPORTS_PAGE_PATH"
      >导入办案系统 <span class="num">{{ toImport }}</span></RouterLink
    >
  </nav>
</template>

<style scoped src="../ui/tabs.css"></style>
