<script setup lang="ts">
import { computed } from 'vue'
import EmptyState from '../common/EmptyState.vue'
import { hasPermission } from '../common/session'
import { business, reloadBusiness } from './business-status'
import WorklistDeadlines from './todos/WorklistDeadlines.vue'
import PageHeader from './ui/PageHeader.vue'
import Today from './Today.vue'

/** The user's own worklist deadlines, which are all that a role without access to suits sees. */
const work = computed(() => (business.value?.due ?? []).filter((due) => due.is_mine))
void reloadBusiness()
</script>

<template>
  <Today v-if="hasPermission('suit.list') || !hasPermission('process.read')" />
  <template v-else>
    <PageHeader title="待办事项" />
    <WorklistDeadlines v-if="work.length" :items="work" />
    <section v-else class="panel">
      <h2 class="sr">待办列表</h2>
      <EmptyState
        v-if="business"
        kind="empty"
        title="暂无待办事项"
        says="本岗位的工单期限将自动在此列示。"
      />
      <EmptyState v-else kind="loading" />
    </section>
  </template>
</template>
