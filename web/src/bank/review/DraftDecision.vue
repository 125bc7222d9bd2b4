<script setup lang="ts">
import { computed, ref } from 'vue'
import HolidayNote from '../../common/HolidayNote.vue'
import EmptyState from '../../common/EmptyState.vue'
import CourtDocument from '../../common/CourtDocument.vue'
import { getDataOrThrow } from '../../common/client'
import { formatYuanOrUnknown } from '../../common/format'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import ActionButtons from '../ui/ActionButtons.vue'
import DeadlineBadge from '../ui/DeadlineBadge.vue'
import type { PageAction, Values } from '../ui/types'
import OpenGrievanceLink from '../ui/OpenGrievanceLink.vue'
import IssueToResolveRow from '../suit/IssueToResolveRow.vue'
import { courtDocumentTitle, type SuitDocuments } from '../suit/types'
import DraftDifferences from './DraftDifferences.vue'
import { summariseDraftChanges } from './draft-changes'
import { approveDraft, returnDraftWithComment } from './decisions'
import {
  filingKindLabel,
  describeCloseReviewReasons,
  type DraftAwaitingReview,
} from './draft-labels'

/** Shows one draft to its reviewer. Approval is possible only after its documents have loaded. */
const props = defineProps<{ draft: DraftAwaitingReview }>()
const emit = defineEmits<{ decided: [] }>()

const path = { reference: props.draft.reference }
const {
  data: review,
  error,
  reload,
} = useLoad(() => getDataOrThrow(bank.GET('/api/reviews/{reference}', { params: { path } })))
/** The loaded draft, or undefined while its version differs from the one in the review queue. */
const loadedDraft = computed(() =>
  review.value?.page.version === props.draft.version ? review.value : undefined,
)
const papers = computed(() => (loadedDraft.value?.papers ?? []) as SuitDocuments['papers'])
const unusual = computed(() => loadedDraft.value && summariseDraftChanges(loadedDraft.value))
const notices = computed(
  () => loadedDraft.value?.page.findings.filter((f) => f.grade === 'notice') ?? [],
)
const basis = computed(() => [
  ...new Set(
    loadedDraft.value?.page.findings.filter((f) => f.code === 'books').map((f) => f.reason),
  ),
])
/** The changes that the reviewer or the court requested, with the drafter's answers. */
const requestedChanges = computed(() =>
  (loadedDraft.value?.page.now?.demands ?? [])
    .filter((demand) => demand.from !== 'screening')
    .map((demand) => ({ ...demand, acts: [] })),
)
const marked = computed(() => [
  ...(unusual.value?.changes ?? []).map((one) => one.row ?? ''),
  ...notices.value.map((finding) => finding.place ?? ''),
])

const chosen = ref(0)
/**
 * The selected document, with its figures made unclickable. The sources of the figures are shown
 * only on the suit's own page.
 */
const paper = computed(() => {
  const one = papers.value[chosen.value]?.paper
  return one && { ...one, rows: one.rows.map((row) => ({ ...row, marks: [] })) }
})

const RETURN: PageAction = {
  key: 'return',
  name: '退回',
  fields: [
    {
      key: 'reason',
      label: '修改意见',
      kind: 'long',
      hint: '每行一条，起草人将逐条查看。按 Ctrl Enter 提交。',
    },
  ],
}
const acts = ref<InstanceType<typeof ActionButtons>>()
const returnDraftToAuthor = (_: PageAction, values: Values) => {
  returnDraftWithComment(props.draft, values.reason!)
  emit('decided')
  return Promise.resolve()
}
const submitEnclosingForm = (event: KeyboardEvent) =>
  (event.target as HTMLTextAreaElement).form?.querySelector<HTMLElement>('[type=submit]')?.click()
const approveShownDraft = () => {
  if (!paper.value) return
  approveDraft(props.draft)
  emit('decided')
}
useKeyboardShortcuts({
  a: approveShownDraft,
  s: () => void acts.value?.ensureActionFormOpen(RETURN),
})
</script>

<template>
  <div class="stack">
    <section class="panel part" aria-label="复核决定">
      <div class="name">
        <div>
          <h2>{{ draft.borrower }}</h2>
          <p class="soft facts">
            <span
              >{{ filingKindLabel(draft) }}，起诉金额 {{ formatYuanOrUnknown(draft.total) }}</span
            >
            <span v-for="line in basis" :key="line">{{ line }}</span>
            <span>{{ draft.court }}</span>
            <span>{{ draft.drafted_by }}起草，第 {{ draft.version }} 版</span>
            <OpenGrievanceLink :loan="loadedDraft?.page.id" />
            <RouterLink :to="`/suits/${draft.reference}`" class="no-print"
              >查看欠款和证据</RouterLink
            >
          </p>
        </div>
        <p v-if="draft.due" class="last">
          <span class="note">截止日期&ensp;</span><DeadlineBadge :on="draft.due" /><HolidayNote
            :on="draft.due"
          />
        </p>
      </div>
      <div v-if="loadedDraft?.to_confirm?.length" role="group" aria-label="批准即确认">
        <b>批准即确认下列内容；不属实的，请退回：</b>
        <ul class="to-confirm">
          <li v-for="one in loadedDraft.to_confirm" :key="one">{{ one }}</li>
        </ul>
      </div>
      <ActionButtons
        ref="acts"
        :acts="[RETURN]"
        :about="`${draft.reference} ${draft.version}`"
        :run="returnDraftToAuthor"
        @keydown.ctrl.enter.prevent="submitEnclosingForm"
      >
        <el-button type="primary" :disabled="!paper" @click="approveShownDraft"
          >{{ notices.length ? `确认 ${notices.length} 项提醒并批准` : '批准' }}
          <kbd>A</kbd></el-button
        >
        <span class="note">批准后由经办人盖章并提交法院。按 S 退回，按 J 查看下一件。</span>
      </ActionButtons>
    </section>
    <EmptyState v-if="error" class="panel" kind="error" title="文书加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <template v-else-if="loadedDraft && paper">
      <section v-if="requestedChanges.length" class="panel part" aria-label="答复">
        <h2>{{ requestedChanges.length }} 项要求的答复</h2>
        <p v-if="loadedDraft.page.clerk_says" class="soft">
          法院意见：{{ loadedDraft.page.clerk_says }}
        </p>
        <ol>
          <IssueToResolveRow
            v-for="(one, i) in requestedChanges"
            :key="one.key"
            :demand="one"
            :number="i + 1"
          />
        </ol>
      </section>
      <DraftDifferences
        :review="loadedDraft"
        :unusual="unusual!"
        :notices="notices"
        :marks="describeCloseReviewReasons(draft)"
      />
      <section class="panel papers" aria-label="文书">
        <div class="bar no-print">
          <button
            v-for="(one, i) in papers"
            :key="one.name"
            type="button"
            :aria-pressed="i === chosen"
            @click="chosen = i"
          >
            {{ courtDocumentTitle(one.paper) }}
          </button>
        </div>
        <CourtDocument :paper="paper" :marked="chosen ? [] : marked" />
      </section>
    </template>
    <section v-else class="panel"><EmptyState kind="loading" /></section>
  </div>
</template>

<style scoped>
.stack {
  grid-template-columns: minmax(0, 1fr);
}
.part {
  display: grid;
  gap: 12px;
  padding: 14px 18px;
}
.name {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 16px;
  align-items: start;
}
.to-confirm {
  margin: 4px 0 0;
  padding-left: 1.4em;
  list-style: disc;
}
.last {
  display: flex;
  align-items: center;
}
.facts > * {
  display: inline-block;
  margin-right: 1em;
}
.papers {
  overflow: hidden;
}
.bar button {
  border: 0;
  border-bottom: 2px solid transparent;
  background: none;
  padding: 0 2px;
  color: var(--ink-2);
  font-size: var(--t-table);
  cursor: pointer;
}
.bar [aria-pressed='true'] {
  border-color: var(--brand);
  color: var(--brand-dark);
  font-weight: 600;
}
kbd {
  font: 11px/16px var(--sans);
  padding: 0 4px;
  margin-left: 6px;
  border: 1px solid currentColor;
  border-radius: 3px;
}
</style>
