<script setup lang="ts">
import { computed } from 'vue'
import { getDataOrThrow } from '../../common/client'
import EmptyState from '../../common/EmptyState.vue'
import { hasPermission } from '../../common/session'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'

/** An unfiltered list without cases. An import does not help if the loans are another branch's. */
const { data } = useLoad(() => getDataOrThrow(bank.GET('/api/first-steps')))
const notice = computed(() => data.value?.notices.find(({ key }) => key === 'empty_scope'))
</script>

<template>
  <EmptyState v-if="notice" kind="partial" :title="notice.title" :says="notice.says" />
  <EmptyState v-else kind="empty" title="暂无符合条件的案件">
    <RouterLink v-if="hasPermission('suit.enter')" to="/suits/import"
      >从表格导入现有的贷款或案件</RouterLink
    >
  </EmptyState>
</template>
