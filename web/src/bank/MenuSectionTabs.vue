<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { sectionTabsForPath } from './menu'
import { robotTabCounts } from './robots/attention-counts'

const route = useRoute()
const tabs = computed(() => sectionTabsForPath(route.path))
const isUnfolded = ref(false)
const shown = computed(() =>
  tabs.value.filter((tab) => !tab.isRare || isUnfolded.value || tab.to === route.path),
)
</script>

<template>
  <div v-if="tabs.length > 1" class="section-tabs no-print" role="navigation" aria-label="分类">
    <RouterLink v-for="tab in shown" :key="tab.to" :to="tab.to"
      >{{ tab.name }}
      <b v-if="robotTabCounts[tab.key]" class="urgent">{{ robotTabCounts[tab.key] }}</b></RouterLink
    >
    <button v-if="shown.length < tabs.length" type="button" class="link" @click="isUnfolded = true">
      更多
    </button>
  </div>
</template>

<style scoped>
.section-tabs {
  display: flex;
  flex-wrap: wrap;
  margin-bottom: var(--s4);
  border-bottom: 1px solid var(--line);
}
a,
button {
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
