<script setup lang="ts">
import { computed } from 'vue'
import EmptyState from '../common/EmptyState.vue'
import { hasPermission } from '../common/session'
import { businessStatus, reloadBusinessStatus } from './business-status'
import WorklistDeadlines from './todos/WorklistDeadlines.vue'
import PageHeader from './ui/PageHeader.vue'
import TodoList from './TodoList.vue'

/** The deadlines of the user's own work items. A user without access to suits sees only these. */
const myDeadlines = computed(() => (businessStatus.value?.due ?? []).filter((due) => due.is_mine))
void reloadBusinessStatus()
</script>

<template>
  <TodoList v-if="hasPermission('suit.list') || !hasPermission('process.read')" />
  <template v-else>
    <PageHeader title="待办事项" />
    <WorklistDeadlines v-if="myDeadlines.length" :items="myDeadlines" />
    <section v-else class="panel">
      <h2 class="sr">待办列表</h2>
      <EmptyState
        v-if="businessStatus"
        kind="empty"
        title="暂无待办事项"
        says="本岗位的工单期限将自动在此列示。"
      />
      <EmptyState v-else kind="loading" />
    </section>
  </template>
</template>
