<script setup lang="ts">
import { computed, onUnmounted, watch } from 'vue'
import { caseRun, forgetCaseRun } from './case-run'

/** The progress of a run, and then its result. A new `selection` puts the result away. */
const props = defineProps<{ selection?: string }>()
watch(() => props.selection, forgetCaseRun)
onUnmounted(forgetCaseRun)
const finished = computed(() => caseRun.done + caseRun.skipped.length + caseRun.refused.length)
const summary = computed(() => {
  const { verb, done, skipped, refused } = caseRun
  return [
    `已${verb} ${done} 件`,
    skipped.length && `${skipped.length} 件无需办理`,
    refused.length && `${refused.length} 件未${verb}`,
  ]
    .filter(Boolean)
    .join('，')
})
</script>

<template>
  <div v-if="caseRun.verb" class="status">
    <p v-if="caseRun.isRunning" role="status">
      正在{{ caseRun.verb }}：<b class="num">{{ finished }} / {{ caseRun.of }}</b> 件
      <progress :value="finished" :max="caseRun.of" aria-label="已完成的件数" />
      <span class="note">请勿关闭浏览器</span>
    </p>
    <p v-else role="status">{{ summary }}</p>
    <ul v-if="finished > caseRun.done" tabindex="0" aria-label="各件结果">
      <li v-for="{ key, borrower, why } in caseRun.refused" :key="key" class="urgent">
        <RouterLink :to="`/suits/${key}`">{{ borrower }}</RouterLink>：{{ why }}
      </li>
      <li v-for="{ key, borrower, why } in caseRun.skipped" :key="key" class="soft">
        <RouterLink :to="`/suits/${key}`">{{ borrower }}</RouterLink>：{{ why }}
      </li>
    </ul>
  </div>
</template>

<style scoped>
.status {
  order: 1;
  flex: 1 0 100%;
}
progress {
  width: 160px;
  height: 8px;
  margin: 0 8px;
  accent-color: var(--brand);
}
ul {
  max-height: 200px;
  overflow: auto;
  font-size: var(--t-table);
}
</style>
