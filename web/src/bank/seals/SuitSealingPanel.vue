<script setup lang="ts">
import { computed, watch } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import ActionButtons from '../ui/ActionButtons.vue'
import ScansToCheck from './ScansToCheck.vue'
import ScanUploadProgress from './ScanUploadProgress.vue'
import {
  isProcessingScans,
  unsealedDocuments,
  printableDocumentsUrl,
  sendSealingAction,
  useSealingStatus,
} from './sealing'

/** Shows which of a suit's documents are sealed, and offers paper and electronic sealing. */
const props = defineProps<{ reference: string }>()
const emit = defineEmits<{ done: [] }>()

const { data, error, suits, reload } = useSealingStatus(() => props.reference)
const suit = computed(() => suits.value[0])
const open = computed(() => (suit.value ? unsealedDocuments(suit.value) : []))
/**
 * The documents that are already sealed. They get their own links while some are unsealed, because
 * the print link then covers only the unsealed ones.
 */
const sealedDocuments = computed(() =>
  open.value.length ? suit.value!.papers.filter((paper) => paper.state === 'sealed') : [],
)
const follows = computed(() =>
  data.value?.has_service
    ? '提交时将加盖电子印章。'
    : data.value?.is_required
      ? '盖章后方可提交法院。'
      : '未盖章仍可提交，但法院通常会要求补正。',
)
const reloadAndEmitDone = async () => {
  await reload()
  emit('done')
}
watch(
  () => isProcessingScans(data.value),
  (is) => is || emit('done'),
)
</script>

<template>
  <div class="seal no-print" role="group" aria-label="盖章">
    <p v-if="error" class="urgent">{{ error }}</p>
    <template v-if="data && suit?.papers.length">
      <p v-if="open.length">
        <StatusBadge :tone="data.has_service ? 'wait' : 'warn'" plain
          >{{ open.length }} 份文书未盖章</StatusBadge
        >
        <span class="soft">&emsp;{{ open.map((p) => p.title).join('、') }}。{{ follows }}</span>
      </p>
      <p v-else-if="suit.unsealed" class="soft">批准后盖章。</p>
      <p v-else><StatusBadge tone="ok" plain>已盖章</StatusBadge></p>
      <ActionButtons
        v-if="suit.acts.length"
        small
        :acts="suit.acts"
        :run="sendSealingAction"
        @done="reloadAndEmitDone"
      >
        <a :href="printableDocumentsUrl([suit])" target="_blank" rel="noopener"
          >打印待盖章文书<span class="sr">（新窗口）</span></a
        >
        <a
          v-for="paper in sealedDocuments"
          :key="paper.name"
          :href="`/api/suits/${reference}/papers/${paper.name}`"
          target="_blank"
          rel="noopener"
          >重新打印{{ paper.title }}<span class="sr">（新窗口）</span></a
        >
      </ActionButtons>
      <ScanUploadProgress :piles="data.piles" />
      <ScansToCheck
        v-if="!isProcessingScans(data)"
        :suit="suit"
        hides-missing
        @done="reloadAndEmitDone"
      />
    </template>
  </div>
</template>

<style scoped>
.seal {
  font-size: var(--t-table);
}
.acts,
ul :deep(li) {
  margin-top: 8px;
}
</style>
