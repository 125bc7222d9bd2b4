<script setup lang="ts">
import { computed } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import ActionButtons from '../ui/ActionButtons.vue'
import {
  documentsWithScanProblems,
  sealedDocumentUrl,
  sendSealingAction,
  type SuitSealingStatus,
} from './sealing'

/**
 * Lists a suit's stamped documents whose scans must be checked or redone. `hidesMissing` leaves out
 * the documents without a scan, for a parent that already lists them.
 */
const props = defineProps<{ suit: SuitSealingStatus; hidesMissing?: boolean }>()
defineEmits<{ done: [] }>()

const doubts = computed(() =>
  documentsWithScanProblems(props.suit).filter((paper) => paper.doubt!.has_scan),
)
const missing = computed(() =>
  documentsWithScanProblems(props.suit).filter((paper) => !paper.doubt!.has_scan),
)
/**
 * The upload buttons for documents without a scan. If several are missing, one scan covers them
 * all.
 */
const missingActs = computed(() =>
  (missing.value[0]?.doubt!.acts ?? []).map((action) =>
    missing.value.length > 1 ? { ...action, with: { references: [props.suit.reference] } } : action,
  ),
)
</script>

<template>
  <ul>
    <li v-for="paper in doubts" :key="paper.name">
      <StatusBadge tone="warn" plain class="says">{{ paper.doubt!.says }}</StatusBadge>
      <ActionButtons
        quiet
        :acts="paper.doubt!.acts"
        :run="sendSealingAction"
        @done="$emit('done')"
      />
      <a :href="`${sealedDocumentUrl(suit.reference, paper)}?scan=1`" target="_blank" rel="noopener"
        >查看扫描件<span class="sr">：{{ paper.title }}（新窗口）</span></a
      >
    </li>
    <li v-if="missing.length && !hidesMissing">
      <StatusBadge tone="warn" plain class="says"
        >缺少{{ missing.map((p) => p.title).join('、') }}</StatusBadge
      >
      <ActionButtons quiet :acts="missingActs" :run="sendSealingAction" @done="$emit('done')" />
    </li>
  </ul>
</template>

<style scoped>
li {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  align-items: baseline;
}
li + li {
  margin-top: 8px;
}
li .says {
  grid-column: 1 / 3;
  white-space: normal;
  font-size: inherit;
}
a {
  grid-area: 2 / 1;
  margin-right: 10px;
}
.acts {
  grid-area: 2 / 2;
}
</style>
