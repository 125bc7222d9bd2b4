<script setup lang="ts">
import StatusBadge from '../../common/StatusBadge.vue'
import ActionButtons from '../ui/ActionButtons.vue'
import { formatShortDate } from '../ui/short-date'
import {
  VOID_ENTRY_LABELS as GONE,
  type ManualDeadlineEventData,
  type ActionHandler,
} from './types'

/** A manually entered event with its proof. A corrected or revoked entry stays, struck through. */
defineProps<{ entry: ManualDeadlineEventData; loan: string; run: ActionHandler }>()
</script>

<template>
  <li class="entered">
    <time class="num soft" :datetime="entry.on">{{ entry.on && formatShortDate(entry.on) }}</time>
    <div>
      <p class="line">
        <component :is="GONE[entry.state] ? 's' : 'span'"
          >{{ entry.title }}{{ entry.says && `（${entry.says}）` }}</component
        >
        <StatusBadge v-if="GONE[entry.state]" tone="wait">{{ GONE[entry.state] }}</StatusBadge>
        <StatusBadge v-else-if="entry.state === 'waits'" tone="warn">待复核</StatusBadge>
        <a
          v-if="entry.scan"
          :href="`/api/suits/${loan}/evidence/${entry.scan}`"
          target="_blank"
          rel="noopener"
          >证明材料</a
        >
      </p>
      <p class="note">{{ entry.by }}{{ entry.reason && `：${entry.reason}` }}</p>
      <p v-if="entry.answer" class="note">
        {{ entry.answer.by }}：{{ entry.answer.reason || '同意' }}
      </p>
      <p v-if="entry.misfit && !GONE[entry.state]" class="urgent">
        本条未计入期限。{{ entry.misfit }}。
      </p>
    </div>
    <ActionButtons :acts="entry.acts" quiet :run="run" />
  </li>
</template>

<style scoped>
.entered {
  display: grid;
  grid-template-columns: 110px minmax(0, 1fr) 170px;
  gap: 8px 16px;
  align-items: start;
  padding: 7px 20px;
  border-top: 1px solid #e8ecef;
  font-size: var(--t-table);
  overflow-wrap: anywhere;
}
.line {
  display: flex;
  flex-wrap: wrap;
  gap: 0 10px;
}
.acts :deep(.row) {
  gap: 4px 14px;
}
.acts:has(form) {
  grid-column: 1 / -1;
}
@media (max-width: 720px) {
  .entered {
    display: block;
  }
}
</style>
