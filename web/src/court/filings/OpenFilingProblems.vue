<script setup lang="ts">
import { computed } from 'vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import StatusBadge from '../../common/StatusBadge.vue'
import { describeFilingProblems } from './filing-problems'
import { caseDocumentUrl } from '../cases/case-actions'
import { court } from '../client'

/**
 * Shows the problems that the checks of a case's filing found, such as evidence that was recorded
 * late. The data is loaded only once, because each request makes the server verify every evidence
 * certificate.
 */
const props = defineProps<{ organisation: string; reference: string }>()
const { data, error } = useLoad(() =>
  getDataOrThrow(
    court.GET('/api/filings/{organisation}/{reference}', { params: { path: { ...props } } }),
  ),
)
const points = computed(() => (data.value ? describeFilingProblems(data.value) : []))
</script>

<template>
  <a
    v-if="data?.evidence.length"
    class="report no-print"
    :class="{ inset: points.length }"
    :href="caseDocumentUrl(props, 'report.pdf')"
    target="_blank"
    rel="noopener"
    >证据核验报告</a
  >
  <p v-if="error" class="points">
    <StatusBadge tone="warn">核对结果加载失败：{{ error }}</StatusBadge>
  </p>
  <details v-else-if="data && points.length" class="points panel" :open="points.length <= 4">
    <summary>
      <StatusBadge :tone="data.heading.tone" plain>核对结果：{{ data.heading.says }}</StatusBadge>
    </summary>
    <ul>
      <li v-for="(point, i) in points" :key="i">{{ point }}</li>
    </ul>
  </details>
  <p v-else class="points soft">核对结果：{{ data?.heading.says ?? '加载中' }}</p>
</template>

<style scoped>
.points {
  margin-bottom: 16px;
}
.report {
  float: right;
  margin-left: 16px;
}
.inset {
  margin: 9px 18px 0 16px;
}
details {
  padding: 8px 18px;
  overflow-wrap: anywhere;
}
summary {
  cursor: pointer;
}
summary > * {
  white-space: normal;
}
ul {
  margin: 4px 0 0 18px;
  font-size: 13px;
  list-style: disc;
}
</style>
