<script setup lang="ts">
import StatusBadge from '../../common/StatusBadge.vue'
import type { SealingOverview } from './sealing'

/** Shows the progress and outcome of the scans that this user has uploaded. */
defineProps<{ piles: SealingOverview['piles'] }>()
</script>

<template>
  <div class="piles" role="status">
    <template v-for="(pile, i) in piles" :key="i">
      <p v-if="!pile.is_done">
        <StatusBadge tone="info" plain
          >正在识别扫描件：{{ pile.read }} / {{ pile.sheets }} 张</StatusBadge
        >
        <span class="soft">&emsp;每张需数秒，其间可办理其他事项。</span>
      </p>
      <p v-if="pile.why" class="urgent">{{ pile.why }}</p>
      <p v-if="pile.strangers.length" class="soon">
        扫描件第 {{ pile.strangers.join('、') }} 张无法对应到任何文书页，未予采用。
      </p>
    </template>
  </div>
</template>

<style scoped>
.piles {
  font-size: var(--t-table);
}
p {
  margin-top: 8px;
}
</style>
