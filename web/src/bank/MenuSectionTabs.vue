<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { sectionTabsForPath } from './menu'

const route = useRoute()
const tabs = computed(() => sectionTabsForPath(route.path))
</script>

<template>
  <div v-if="tabs.length > 1" class="section-tabs no-print" role="navigation" aria-label="分类">
    <RouterLink v-for="tab in tabs" :key="tab.to" :to="tab.to">{{ tab.name }}</RouterLink>
  </div>
</template>

<style scoped>
.section-tabs {
  display: flex;
  flex-wrap: wrap;
  margin-bottom: var(--s4);
  border-bottom: 1px solid var(--line);
}
a {
  padding: 8px 14px;
  border-bottom: 2px solid transparent;
  color: var(--ink-2);
  text-decoration: none;
}
a[aria-current] {
  border-color: var(--brand);
  color: var(--brand-dark);
  font-weight: 600;
}
</style>
