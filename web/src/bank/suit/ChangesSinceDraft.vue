<script setup lang="ts">
import type { components } from '../../api/bank'
import { monthDay, formatYuan } from '../../common/format'

/** Lists how the loan's records have changed since the draft, with the old and new values. */
defineProps<{
  changes: components['schemas']['SuitChange'][]
  records?: components['schemas']['NewRecord'][]
}>()
</script>

<template>
  <dl class="changes" aria-label="起草后的变更">
    <div v-for="(change, i) in changes" :key="i">
      <dt>{{ change.what }}</dt>
      <dd>
        <span class="before">变更前 {{ change.before }}</span>
        <b>变更后 {{ change.after }}</b>
      </dd>
    </div>
    <div v-if="records?.length">
      <dt>新增记录</dt>
      <dd class="soft">
        <span v-for="r in records" :key="r.id"
          >{{ monthDay(r.on) }}{{ r.record }}{{ r.amount && ` ${formatYuan(r.amount)} 元` }}</span
        >
      </dd>
    </div>
  </dl>
</template>

<style scoped>
.changes {
  font-size: var(--t-table);
}
.changes > div {
  display: flex;
  flex-wrap: wrap;
  gap: 0 16px;
  padding: 6px 0;
  border-top: 1px solid var(--line);
}
dt {
  flex: 0 1 260px;
}
dd {
  display: flex;
  flex: 1 1 280px;
  flex-wrap: wrap;
  gap: 0 16px;
  overflow-wrap: anywhere;
}
.before {
  flex: 0 1 min(200px, 45%);
  color: var(--ink-2);
}
</style>
