<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import ActionButtons from '../ui/ActionButtons.vue'
import type { PageAction, Values } from '../ui/types'
import type { ReportPeriod } from './suit-report'

/**
 * The form that puts a report's period into the URL. It first calls `check`, which asks the server,
 * so that an invalid period is reported in the form.
 */
const props = defineProps<{ period?: ReportPeriod; check: (period: Values) => Promise<unknown> }>()
const route = useRoute()
const router = useRouter()
const acts = computed<PageAction[]>(() => [
  {
    key: 'period',
    name: '更改期间',
    fields: [
      { key: 'from', label: '起始日期', kind: 'date', known: props.period?.from },
      { key: 'to', label: '截止日期', kind: 'date', known: props.period?.to },
    ],
  },
])
const applyReportPeriod = async (_: PageAction, values: Values) => {
  await props.check(values)
  await router.replace({ query: { ...route.query, ...values } })
}
</script>

<template>
  <ActionButtons :acts="acts" :run="applyReportPeriod" />
</template>
