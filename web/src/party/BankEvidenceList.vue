<script setup lang="ts">
import DownloadButton from './DownloadButton.vue'
import EvidenceBadge from './EvidenceBadge.vue'
import LinkRow from './LinkRow.vue'
import { currentDefendantApiUrl, served } from './suit'
import { evidenceSummary } from './display-text'
</script>

<template>
  <section class="card">
    <h2 class="title">{{ evidenceSummary(served.evidence) }}</h2>
    <p class="body">文件留下了记录，以后改动能查出来（存证）。存证以前有没有改过，记录说明不了。</p>
    <LinkRow
      v-for="item in served.evidence"
      :key="item.number"
      class="line"
      :title="`${item.number}. ${item.name}`"
      :to="`/evidence/${item.number}`"
    >
      <EvidenceBadge :item="item" /> {{ item.is_disputed ? '您提过意见' : '' }}
    </LinkRow>
    <div v-if="served.evidence.length > 0" class="body">
      <DownloadButton :url="currentDefendantApiUrl('suit/report.pdf')" name="证据核验报告"
        >打开法院的核验报告</DownloadButton
      >
    </div>
  </section>
</template>
