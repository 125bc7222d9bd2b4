<script setup lang="ts">
import LoanRecordsCompleteness from '../../common/LoanRecordsCompleteness.vue'
import { longDateTime } from '../../common/format'
import StatusBadge from '../../common/StatusBadge.vue'
import type { SuitPageData } from './types'

/**
 * Shows when the bank last sent the loan's records to the court, and whether the court found them
 * complete.
 */
defineProps<{ records: SuitPageData['records']; delivery: SuitPageData['delivery'] }>()
</script>

<template>
  <section v-if="records || delivery" class="panel" aria-label="还款记录完整性">
    <h2>还款记录完整性</h2>
    <LoanRecordsCompleteness v-if="records" :records="records" />
    <p v-if="delivery?.fault" role="status">
      <StatusBadge tone="warn" plain>记录未能提交法院</StatusBadge>
      {{ delivery.fault }}（系统自动重试）
    </p>
    <p v-else-if="delivery?.delivered_at" class="note">
      本行最近一次提交：{{ longDateTime(delivery.delivered_at) }}。{{
        delivery.next_at ? '裁判前由系统自动更新。' : '已不再提交。'
      }}
    </p>
    <p v-else-if="delivery?.next_at" class="note">系统正在向法院提交该笔贷款的全部记录。</p>
  </section>
</template>

<style scoped>
section {
  display: grid;
  gap: 8px;
  padding: var(--s4);
  overflow-wrap: anywhere;
}
</style>
