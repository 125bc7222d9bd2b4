<script setup lang="ts">
import { computed, watch } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import ListExportButtons from '../../common/ListExportButtons.vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import type { ExportColumn } from '../../common/list-export'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import ScanUploadProgress from '../seals/ScanUploadProgress.vue'
import MotionCard from './MotionCard.vue'
import { FOLLOW_S, type Motion } from './motions'

/** Fetches the approved motions of all suits that still have to be sealed or submitted. */
const fetchApprovedMotions = (rowLimit?: 'all') =>
  getDataOrThrow(
    bank.GET('/api/motions', { params: { query: { state: 'approved', rows: rowLimit } } }),
  )
const { data, error, reload, startPolling } = useLoad(() => fetchApprovedMotions())
const motions = computed(() => data.value?.motions ?? [])
const count = defineModel<number>('count')
watch(motions, (list) => (count.value = list.length))
watch(sendAttemptCount, reload)
startPolling(FOLLOW_S, () => !!data.value?.piles.some((pile) => !pile.is_done))

const COLUMNS: ExportColumn<Motion>[] = [
  ['被告', (motion) => motion.borrower],
  ['申请', (motion) => motion.title],
  ['编号', (motion) => motion.reference],
  ['金额（元）', (motion) => motion.amount, 'money'],
]
const fetchAllMotionsForExport = async () => (await fetchApprovedMotions('all')).motions
</script>

<template>
  <EmptyState v-if="error" class="panel" kind="error" title="申请加载失败" :says="error" />
  <section v-else-if="data && motions.length" class="panel" aria-label="申请">
    <div class="bar">
      <h2>{{ motions.length }} 份已批准的申请</h2>
      <span class="note"
        >点击文书名称即可打印。{{
          data.has_more ? '另有申请未列出，待本页申请提交后办理。' : ''
        }}</span
      >
    </div>
    <ScanUploadProgress v-if="data.piles.length" class="piles" :piles="data.piles" />
    <MotionCard
      v-for="motion in motions"
      :key="motion.reference"
      :motion="motion"
      shows-suit
      @done="reload"
    />
    <ListExportButtons
      name="待盖章的申请"
      :rows="fetchAllMotionsForExport"
      :columns="COLUMNS"
      class="in-panel"
      small
    />
  </section>
</template>

<style scoped>
.panel {
  margin-bottom: var(--s4);
}
.piles {
  padding: 0 16px;
}
</style>
