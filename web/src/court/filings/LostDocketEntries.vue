<script setup lang="ts">
import { monthDay } from '../../common/format'
import type { FilingReviewData } from './filing-review'

/**
 * Lists the docket entries that were reported to the filer but lost when the platform was restored
 * from a backup. The user restores or rejects each entry. This is not automatic, because the
 * filer's copy of an entry is unsigned.
 */
defineProps<{
  entries: FilingReviewData['told']
  isActionPending: boolean
  fileUrl: (sm3: string) => string
}>()
defineEmits<{ decide: [act: 'enter' | 'reject', entry: FilingReviewData['told'][number]] }>()
</script>

<template>
  <section class="told panel" aria-label="待补登">
    <h2>{{ entries.length }} 个流程节点曾告知申请人，在平台数据库由旧备份恢复后丢失</h2>
    <ul>
      <li v-for="(entry, i) in entries" :key="entry.id">
        <span class="num soft">{{ monthDay(entry.at) }} {{ entry.at.slice(11, 16) }}</span>
        <b>{{ entry.label }}</b>
        <span v-if="entry.text">{{ entry.text }}</span>
        <a
          v-for="file in entry.files"
          :key="file.sm3"
          :href="fileUrl(file.sm3)"
          target="_blank"
          rel="noopener"
          >{{ file.name }}</a
        >
        <span v-if="!entry.is_his" class="note act">由{{ entry.who }}补登</span>
        <span
          v-else-if="i === entries.findIndex((e) => e.is_his) && !isActionPending"
          class="act no-print"
        >
          <el-button @click="$emit('decide', 'reject', entry)">否认该节点</el-button>
          <el-button type="primary" @click="$emit('decide', 'enter', entry)">补登</el-button>
        </span>
      </li>
    </ul>
  </section>
</template>

<style scoped>
.told {
  padding: 12px 16px;
  margin-bottom: var(--s4);
  background: var(--warn-soft);
}
h2 {
  font-size: var(--t-body);
}
li {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 14px;
  min-height: 40px;
}
.act {
  margin-left: auto;
}
</style>
