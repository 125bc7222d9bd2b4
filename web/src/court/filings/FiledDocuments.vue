<script setup lang="ts">
import { computed } from 'vue'
import type { FilingReviewData } from './filing-review'

/** Lists the submitted documents without duplicates. Those from the last supplement come first. */
const props = defineProps<{ filing: FilingReviewData; fileUrl: (sm3: string) => string }>()
const papers = computed(() => {
  const once = new Map(props.filing.documents.map((d) => [`${d.slot} ${d.sm3}`, d]))
  return [...once]
    .map(([key, d]) => ({ ...d, key, isNew: props.filing.asked?.new.includes(d.sm3) ?? false }))
    .sort((a, b) => Number(b.isNew) - Number(a.isNew))
})
const fresh = computed(() => papers.value.filter((p) => p.isNew).length)
</script>

<template>
  <details class="papers floating">
    <summary>原件和其他文书 {{ papers.length }} 份{{ fresh ? `，${fresh} 份新提交` : '' }}</summary>
    <ul class="panel">
      <li v-for="d in papers" :key="d.key">
        <span class="which">
          <a :href="fileUrl(d.sm3)" target="_blank" rel="noopener">{{ d.label }}</a>
          <b v-if="d.isNew">新提交</b>
        </span>
        <span class="note" translate="no">{{ d.name }}</span>
      </li>
    </ul>
  </details>
</template>

<style scoped>
.papers {
  position: relative;
  font-weight: 400;
  font-size: 12px;
}
.papers summary {
  color: var(--brand);
  cursor: pointer;
}
.papers ul {
  position: absolute;
  right: 0;
  width: 300px;
  padding: 6px 14px;
  box-shadow: 0 8px 32px rgb(23 33 43 / 0.25);
}
.papers li {
  display: flex;
  justify-content: space-between;
  gap: 12px;
  padding: 5px 0;
}
.which {
  flex: none;
}
.which b {
  margin-left: 8px;
  color: var(--info);
  font-weight: 500;
}
.note {
  overflow-wrap: anywhere;
}
</style>
