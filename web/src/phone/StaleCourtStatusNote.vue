<script setup lang="ts">
import { monthDay } from '../common/format'
import type { CourtSyncStatus } from './display-text'

/**
 * This note says when the bank last fetched case updates from the court, and whom to ask for the
 * current state.
 */
defineProps<{ news: CourtSyncStatus }>()
</script>

<template>
  <template v-if="news.read_at"
    >银行上次查法院的消息是
    <span class="nowrap">{{ monthDay(news.read_at) }} {{ news.read_at.slice(11, 16) }}</span
    >。</template
  >请以法院送给您的文书为准，或者拨 <a href="tel:12368">12368</a> 咨询。
</template>
