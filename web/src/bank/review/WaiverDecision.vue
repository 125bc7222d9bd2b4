<script setup lang="ts">
import { formatYuan } from '../../common/format'
import DeadlineRow from '../deadlines/DeadlineRow.vue'
import type { ActionHandler, WaiverAwaitingReview } from '../deadlines/types'
import ActionButtons from '../ui/ActionButtons.vue'
import { formatShortDate } from '../ui/short-date'
import { sendAction } from '../ui/send-action'

/** Shows a waiver, sale or write-off to its reviewer, with the reason and what would be lost. */
const props = defineProps<{ waiver: WaiverAwaitingReview }>()
const emit = defineEmits<{ decided: [] }>()
const run: ActionHandler = async (action, values) => {
  await sendAction(`/api/suits/${props.waiver.loan}/days`, action, values)
  emit('decided')
}
</script>

<template>
  <section class="panel" aria-label="复核决定">
    <div class="part">
      <div>
        <h2>{{ waiver.borrower }}</h2>
        <p class="soft facts">
          <span>{{ waiver.entry.title }}</span>
          <span v-if="waiver.total">欠款 {{ formatYuan(waiver.total) }} 元</span>
          <span
            >{{ waiver.entry.by }}
            {{ waiver.is_status ? '' : formatShortDate(waiver.entry.on) }}提出</span
          >
          <RouterLink :to="{ path: `/loans/${waiver.loan}`, query: { right: waiver.row?.code } }"
            >查看该笔贷款</RouterLink
          >
        </p>
      </div>
      <p v-if="waiver.is_status" class="reason facts">
        <span>发生日 {{ waiver.entry.on }}</span>
        <span v-if="waiver.entry.says">{{ waiver.entry.says }}</span>
        <a
          v-if="waiver.entry.scan"
          :href="`/api/suits/${waiver.loan}/evidence/${waiver.entry.scan}`"
          target="_blank"
          rel="noopener"
          >证明文件</a
        >
        <span v-else>未附证明文件</span>
      </p>
      <p v-else class="reason">{{ waiver.entry.reason }}</p>
      <p v-if="!waiver.row && !waiver.is_status" class="soft">
        该期限已结束，或在申请后重新起算：即使同意，新的提醒也不会停止。
      </p>
      <ActionButtons :acts="waiver.entry.acts" :run="run" />
    </div>
    <ul v-if="waiver.row">
      <DeadlineRow :row="{ ...waiver.row, waits_for_review: false }" />
    </ul>
  </section>
</template>

<style scoped>
.part {
  display: grid;
  gap: 12px;
  padding: 14px 20px;
}
.facts > * {
  display: inline-block;
  margin-right: 1em;
}
.reason {
  padding: 6px 12px;
  background: var(--sunk);
  border-left: 3px solid var(--line-strong);
  white-space: pre-line;
  overflow-wrap: anywhere;
}
ul > .day {
  grid-template-columns: 150px minmax(0, 1fr) minmax(0, 2fr);
}
</style>
