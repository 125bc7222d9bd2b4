<script setup lang="ts">
import { computed } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { formatYuan } from '../../common/format'
import ActionButtons from '../ui/ActionButtons.vue'
import EventHistory from '../ui/EventHistory.vue'
import { formatShortDate } from '../ui/short-date'
import type { PageAction, FilesByField, Values } from '../ui/types'
import SealBadge from '../seals/SealBadge.vue'
import MotionFiguresAndWarnings from './MotionFiguresAndWarnings.vue'
import {
  TONES,
  performMotionAction,
  hasPendingMotionDecision,
  canActOnUnsubmittedMotion,
  motionDocumentUrl,
  motionReviewPath,
  type Motion,
} from './motions'

/**
 * Shows one motion's documents and actions. `showsSuit` selects a short layout with a heading and a
 * link to the suit, for lists that span several suits. In a timeline, its row is the heading.
 */
const props = defineProps<{ motion: Motion; showsSuit?: boolean }>()
defineEmits<{ done: [] }>()

const runMotionAction = (action: PageAction, values: Values, files: FilesByField) =>
  performMotionAction(props.motion, action, values, files)
/**
 * The motion's actions. "Approve" is turned into a link to the review page, where the reviewer sees
 * the documents first.
 */
const acts = computed(() =>
  props.motion.acts.map((action) =>
    action.key === 'approve'
      ? { ...action, name: '前往复核', to: motionReviewPath(props.motion) }
      : action,
  ),
)
const fromCourt = computed(() => {
  const { reference, suit, has_receipt, court_papers, counter_record } = props.motion
  const at = `/api/filings/papers/${reference}`
  return [
    ...(counter_record
      ? [{ name: '收件凭证', url: `/api/suits/${suit}/evidence/${counter_record}` }]
      : []),
    ...(has_receipt ? [{ name: '收件回执', url: `${at}/receipt.pdf` }] : []),
    ...court_papers.map((name, i) => ({ name, url: `${at}/${i + 1}` })),
  ]
})
/** The court's technical reports are folded away with the history. */
const reports = computed(() => fromCourt.value.filter(({ name }) => name.endsWith('.txt')))
</script>

<template>
  <component
    :is="showsSuit ? 'article' : 'div'"
    class="motion"
    :aria-label="showsSuit ? motion.title : undefined"
  >
    <header v-if="showsSuit">
      <h3>
        <RouterLink :to="`/suits/${motion.suit}?view=course`">{{
          motion.borrower
        }}</RouterLink>&ensp;{{ motion.title }}
      </h3>
      <StatusBadge :tone="TONES[motion.state]">{{ motion.label }}</StatusBadge>
      <span v-if="motion.handed_in_on" class="note"
        >{{ formatShortDate(motion.handed_in_on) }}收件</span
      >
      <span class="note push">{{ motion.reference }}</span>
    </header>
    <p>{{ motion.says }}</p>
    <p v-if="motion.note" :class="motion.state === 'dropped' ? 'soft' : 'urgent'" class="lines">
      {{ motion.state === 'returned' ? `${motion.story[0]?.by}要求：` : '' }}{{ motion.note }}
    </p>
    <p v-for="defect in motion.defects" :key="defect" class="urgent">{{ defect }}</p>
    <p v-if="motion.fee_sent">本项费用{{ motion.fee_sent }}。请勿重复付款。</p>
    <p v-else-if="motion.fee" class="soon">
      法院尚未收到本项费用 {{ formatYuan(motion.fee) }} 元。
    </p>
    <p v-if="motion.is_for_counter" class="soft">
      本申请不支持在线提交：批准后请打印盖章，提交至法院窗口，再登记收件凭证。
    </p>
    <MotionFiguresAndWarnings
      v-if="canActOnUnsubmittedMotion(motion) && !showsSuit"
      :motion="motion"
    />
    <p v-else-if="motion.outdated" class="urgent">{{ motion.outdated }}</p>
    <ul class="papers">
      <li v-for="(paper, i) in motion.papers" :key="paper.name">
        <a :href="motionDocumentUrl(motion, i)" target="_blank" rel="noopener"
          >{{ paper.title }}<span class="sr">（新窗口）</span></a
        >
        <SealBadge :paper="paper" />
        <a
          v-if="paper.state === 'sealed' && canActOnUnsubmittedMotion(motion)"
          :href="motionDocumentUrl(motion, i, 'plain')"
          target="_blank"
          rel="noopener"
          >重新打印<span class="sr">{{ paper.title }}（新窗口）</span></a
        >
        <template v-if="paper.doubt?.has_scan">
          <StatusBadge tone="warn" plain class="doubt">{{ paper.doubt.says }}</StatusBadge>
          <a :href="motionDocumentUrl(motion, i, 'scan')" target="_blank" rel="noopener"
            >查看扫描件<span class="sr">：{{ paper.title }}（新窗口）</span></a
          >
          <ActionButtons
            quiet
            :acts="paper.doubt.acts"
            :about="motion.reference"
            :run="runMotionAction"
            @done="$emit('done')"
          />
        </template>
      </li>
      <li v-for="paper in fromCourt.filter((one) => !reports.includes(one))" :key="paper.url">
        <a :href="paper.url" target="_blank" rel="noopener"
          >{{ paper.name }}<span class="sr">（新窗口）</span></a
        >
      </li>
    </ul>
    <ActionButtons
      v-if="!hasPendingMotionDecision(motion)"
      small
      :acts="acts"
      :about="motion.reference"
      :run="runMotionAction"
      @done="$emit('done')"
    />
    <details v-if="!showsSuit" class="no-print">
      <summary class="note">办理记录（{{ motion.reference }}）</summary>
      <EventHistory :events="motion.story" />
      <a v-for="{ name, url } in reports" :key="url" :href="url" download>{{ name }}</a>
    </details>
  </component>
</template>

<style scoped>
.motion {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 8px;
}
article {
  padding: 14px 16px;
}
article + article {
  border-top: 1px solid var(--line);
}
header,
.papers,
.papers li {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 4px 10px;
}
.papers {
  column-gap: 24px;
  font-size: var(--t-table);
}
h3 {
  font-size: var(--t-body);
}
p {
  overflow-wrap: anywhere;
}
.lines {
  white-space: pre-line;
}
.doubt {
  white-space: normal;
}
</style>
