<script setup lang="ts">
import Mark from '../../common/Mark.vue'
import type { Seals } from './seals'

/** What became of the scans that this person has uploaded. */
defineProps<{ piles: Seals['piles'] }>()
</script>

<template>
  <div class="piles" role="status">
    <template v-for="(pile, i) in piles" :key="i">
      <p v-if="!pile.is_done">
        <Mark tone="info" plain>正在读扫描件：{{ pile.read }} / {{ pile.sheets }} 张</Mark>
        <span class="soft">&emsp;每张要几秒，可以先办别的事。</span>
      </p>
      <p v-if="pile.why" class="urgent">{{ pile.why }}</p>
      <p v-if="pile.strangers.length" class="soon">
        扫描件的第 {{ pile.strangers.join('、') }} 张认不出是这里的哪一页，没有采用。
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
