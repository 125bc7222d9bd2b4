<script setup lang="ts">
import StatusBadge from '../../common/StatusBadge.vue'
import { monthDay } from '../../common/format'
import type { FilingReviewData } from './filing-review'

/**
 * Shows the court's latest request to supplement a filing: each defect that the court named, and
 * what the filer sent in response.
 */
defineProps<{ request: NonNullable<FilingReviewData['asked']>; fileUrl: (sm3: string) => string }>()
const TONES = { came: 'ok', missing: 'bad', unchecked: 'warn' } as const
</script>

<template>
  <div class="asked">
    <h3>补正：{{ request.says }}</h3>
    <p>{{ monthDay(request.asked_at) }}发出，{{ monthDay(request.came_at) }}收到答复。</p>
    <ul>
      <li v-for="item in request.items" :key="item.code">
        <StatusBadge :tone="TONES[item.result]" plain>{{ item.says }}</StatusBadge>
        <div>
          <b>{{ item.what }}</b>
          <p v-for="file in item.files" :key="file.sm3">
            <a :href="fileUrl(file.sm3)" target="_blank" rel="noopener">{{ file.name }}</a>
          </p>
          <p v-if="item.note">{{ item.note }}</p>
          <p v-if="item.reply">原告答复：{{ item.reply }}</p>
        </div>
      </li>
    </ul>
    <p v-if="request.items.some((item) => item.result === 'came')">
      系统仅检查内容是否更新；是否符合要求，需人工审查。
    </p>
  </div>
</template>

<style scoped>
.asked {
  padding: 10px 14px;
  border-bottom: 1px solid var(--line);
  font-size: 13px;
  line-height: 1.5;
}
h3 {
  font-size: 13px;
}
p {
  color: var(--ink-2);
  overflow-wrap: anywhere;
}
li {
  display: grid;
  grid-template-columns: 76px minmax(0, 1fr);
  align-items: start;
  padding: 5px 0;
}
li .mark {
  line-height: 20px;
}
b {
  font-weight: 500;
}
</style>
