<script setup lang="ts">
import { monthDay } from '../../common/format'
import { caseDocumentUrl, docketEntryAttachments } from '../cases/case-actions'
import { describeDocketEntryAuthor, type FilingReviewData } from './filing-review'

/**
 * Lists a filing's docket entries, each with links to the documents that the court issued for it.
 */
defineProps<{ filing: FilingReviewData }>()
</script>

<template>
  <details class="docket floating">
    <summary>流程记录 {{ filing.docket.length }} 条</summary>
    <ol class="panel" tabindex="0" aria-label="流程记录">
      <li v-for="(entry, i) in filing.docket" :key="i">
        <span class="num soft">{{ monthDay(entry.at) }} {{ entry.at.slice(11, 16) }}</span>
        <span>
          {{ entry.label }}{{ entry.is_struck ? '（已撤销）' : ''
          }}{{ entry.text ? `：${entry.text}` : '' }}
          <a
            v-for="paper in docketEntryAttachments(entry, i === 0)"
            :key="paper.sm3"
            :href="caseDocumentUrl(filing, paper.sm3)"
            target="_blank"
            rel="noopener"
            >{{ paper.name }}</a
          >
          <span v-if="entry.to" class="soft more">由{{ entry.from }}移送{{ entry.to }}</span>
          <span class="soft more">{{ describeDocketEntryAuthor(entry) }}</span>
        </span>
      </li>
    </ol>
  </details>
</template>

<style scoped>
.docket {
  margin-left: auto;
  position: relative;
}
summary {
  color: var(--brand);
  cursor: pointer;
}
.docket ol {
  position: absolute;
  right: 0;
  z-index: 5;
  width: 360px;
  max-width: calc(100vw - 32px);
  max-height: 70vh;
  overflow-y: auto;
  padding: 8px 14px;
  box-shadow: 0 8px 32px rgb(23 33 43 / 0.25);
}
.docket li {
  display: grid;
  grid-template-columns: 104px minmax(0, 1fr);
  overflow-wrap: anywhere;
  padding: 4px 0;
}
.more {
  display: block;
}
a {
  margin-left: 6px;
}
</style>
