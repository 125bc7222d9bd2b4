<script setup lang="ts">
import { computed } from 'vue'
import { monthDay } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import { hasPermission } from '../../common/session'
import AttendanceTable from './AttendanceTable.vue'
import { isObstacleListedSeparately, useHearingAttendance } from '../cases/case-queries'

/**
 * Shows who attended the hearing, and what still prevents a judgment. The panel appears from the
 * day of the hearing.
 */
const props = defineProps<{ organisation: string; reference: string }>()
const { data, error } = useHearingAttendance(props)
/**
 * The obstacles to a judgment that this panel shows to a clerk, without the matters that await the
 * judge's decision. The list is empty for a judge, who sees the obstacles beside the draft
 * judgment.
 */
const obstacles = computed(() =>
  hasPermission('desk.find')
    ? []
    : (data.value?.obstacles.filter((o) => isObstacleListedSeparately(o) && o.code !== 'pending') ??
      []),
)
const summary = computed(() => {
  const parties = data.value?.parties ?? []
  if (parties.some((p) => !p.is_entered)) return undefined
  const absent = parties.filter((p) => p.result === 'absent').map((p) => p.label)
  return absent.length ? `${absent.join('、')}未到庭` : '各方均到庭'
})
</script>

<template>
  <p v-if="error">
    <StatusBadge tone="warn">出庭情况加载失败：{{ error }}</StatusBadge>
  </p>
  <section v-else-if="data?.is_due && data.hearing_on" class="panel" aria-label="庭审">
    <details :open="!summary">
      <summary>
        <h2>{{ monthDay(data.hearing_on) }}开庭的出庭情况</h2>
        <span class="soft">{{ summary }}</span>
      </summary>
      <AttendanceTable :cases="[data]" />
    </details>
    <ul v-if="obstacles.length" aria-label="判决前须处理的事项">
      <li v-for="(o, i) in obstacles" :key="i">
        <StatusBadge tone="warn" plain>{{ o.text }}</StatusBadge>
      </li>
    </ul>
  </section>
</template>

<style scoped>
summary,
ul {
  padding: 12px 18px;
}
summary {
  cursor: pointer;
}
h2 {
  display: inline;
  margin-right: 12px;
}
ul {
  border-top: 1px solid var(--line);
}
li .mark {
  white-space: normal;
}
</style>
