<script setup lang="ts">
import { computed } from 'vue'
import { monthDay } from '../../common/format'
import type { FilingReviewData } from './filing-review'

/**
 * Shows the corrections made to a filing after its registration, and any question that the clerk
 * referred to a judge. The rest of the review page shows the corrected values, but the submitted
 * documents are unchanged.
 */
const props = defineProps<{ filing: FilingReviewData }>()
const corrected = computed(() => props.filing.docket.filter((entry) => entry.changes))
const question = computed(() =>
  props.filing.registration?.referral === 'open'
    ? props.filing.docket.filter((entry) => entry.result === 'referred').at(-1)
    : undefined,
)
const isDismissed = computed(() => props.filing.registration?.referral === 'dismissed')
</script>

<template>
  <section v-if="corrected.length || question || isDismissed" class="panel" aria-label="登记更正">
    <p v-if="isDismissed"><b>已裁定驳回起诉。</b>裁定书见流程记录。</p>
    <p v-if="question">
      <b>{{ question.person }}提请法官审查是否应予受理：</b>{{ question.text }}
    </p>
    <div v-for="(entry, i) in corrected" :key="i">
      <p>
        <b>{{ monthDay(entry.when ?? entry.at) }}{{ entry.when ? '' : entry.person }}更正登记：</b
        >{{ entry.text }}
      </p>
      <p v-for="change in entry.changes" :key="change.at">
        {{ change.label }}原为 {{ change.before || '（空）' }}，更正为
        {{ change.value }}。所提交的原件不变。
      </p>
      <p v-if="!entry.changes?.length">
        本次更正的内容在平台由旧备份恢复时丢失。如此后未重新更正，请再次更正。
      </p>
    </div>
  </section>
</template>

<style scoped>
section {
  padding: 8px 16px;
  margin-bottom: 12px;
  background: var(--warn-soft);
  font-size: var(--t-table);
  overflow-wrap: anywhere;
}
</style>
