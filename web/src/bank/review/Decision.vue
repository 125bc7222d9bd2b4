<script setup lang="ts">
import { computed, ref } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import CourtDocument from '../../common/CourtDocument.vue'
import { getDataOrThrow } from '../../common/client'
import { formatYuanOrUnknown } from '../../common/format'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { useLoad } from '../../common/use-load'
import { bank } from '../client'
import ActionButtons from '../ui/ActionButtons.vue'
import DeadlineBadge from '../ui/DeadlineBadge.vue'
import type { Action, Values } from '../ui/types'
import OpenGrievance from '../ui/OpenGrievance.vue'
import DemandRow from '../suit/OpenItem.vue'
import { titleOf, type Papers } from '../suit/types'
import Differences from './Differences.vue'
import { unusualPartsOf } from './changes'
import { approve, returnDraft, previousComment } from './decisions'
import { kindOf, badgesOf, type Waiting } from './badges'

/** Shows one draft to its reviewer. Approval is possible only after its documents have loaded. */
const props = defineProps<{ draft: Waiting }>()
const emit = defineEmits<{ decided: [] }>()

const path = { reference: props.draft.reference }
const {
  data: review,
  error,
  reload,
} = useLoad(() => getDataOrThrow(bank.GET('/api/reviews/{reference}', { params: { path } })))
/** The loaded draft, or undefined while its version differs from the one in the review queue. */
const shown = computed(() =>
  review.value?.page.version === props.draft.version ? review.value : undefined,
)
const papers = computed(() => (shown.value?.papers ?? []) as Papers['papers'])
const unusual = computed(() => shown.value && unusualPartsOf(shown.value))
const notices = computed(() => shown.value?.page.findings.filter((f) => f.grade === 'notice') ?? [])
/** The changes that the reviewer or the court requested, with the drafter's answers. */
const asked = computed(() =>
  (shown.value?.page.now?.demands ?? [])
    .filter((demand) => demand.from !== 'screening')
    .map((demand) => ({ ...demand, acts: [] })),
)
const marked = computed(() => [
  ...(unusual.value?.changes ?? []).map((one) => one.row ?? ''),
  ...notices.value.map((finding) => finding.place ?? ''),
])

const chosen = ref(0)
/** The selected document, without clickable figures. Their sources are shown on the suit's page. */
const paper = computed(() => {
  const one = papers.value[chosen.value]?.paper
  return one && { ...one, rows: one.rows.map((row) => ({ ...row, marks: [] })) }
})

const RETURN: Action = {
  key: 'return',
  name: '退回',
  fields: [
    {
      key: 'reason',
      label: '修改意见',
      kind: 'long',
      known: previousComment(props.draft),
      hint: '每行一条，起草人将逐条查看。按 Ctrl Enter 提交。',
    },
  ],
}
const acts = ref<InstanceType<typeof ActionButtons>>()
const sendBack = (_: Action, values: Values) => {
  returnDraft(props.draft, values.reason!)
  emit('decided')
  return Promise.resolve()
}
const sendForm = (event: KeyboardEvent) =>
  (event.target as HTMLTextAreaElement).form?.querySelector<HTMLElement>('[type=submit]')?.click()
const approveDraft = () => {
  if (!paper.value) return
  approve(props.draft)
  emit('decided')
}
useKeyboardShortcuts({ a: approveDraft, s: () => void acts.value?.start(RETURN) })
</script>

<template>
  <div class="stack">
    <section class="panel part" aria-label="复核决定">
      <div class="name">
        <div>
          <h2>{{ draft.borrower }}</h2>
          <p class="soft facts">
            <span>{{ kindOf(draft) }}，起诉金额 {{ formatYuanOrUnknown(draft.total) }}</span>
            <span>{{ draft.court }}</span>
            <span>{{ draft.drafted_by }}起草，第 {{ draft.version }} 版</span>
            <OpenGrievance :loan="shown?.page.id" />
            <RouterLink :to="`/suits/${draft.reference}`" class="no-print"
              >查看欠款和证据</RouterLink
            >
          </p>
        </div>
        <p v-if="draft.due" class="last">
          <span class="note">截止日期&ensp;</span><DeadlineBadge :on="draft.due" />
        </p>
      </div>
      <ActionButtons
        ref="acts"
        :acts="[RETURN]"
        :run="sendBack"
        @keydown.ctrl.enter.prevent="sendForm"
      >
        <el-button type="primary" :disabled="!paper" @click="approveDraft"
          >{{ notices.length ? `确认 ${notices.length} 项提醒并批准` : '批准' }}
          <kbd>A</kbd></el-button
        >
        <span class="note">批准后由经办人盖章并提交法院。按 S 退回，按 J 查看下一件。</span>
      </ActionButtons>
    </section>
    <EmptyState v-if="error" class="panel" kind="error" title="文书加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <template v-else-if="shown && paper">
      <section v-if="asked.length" class="panel part" aria-label="答复">
        <h2>{{ asked.length }} 项要求的答复</h2>
        <p v-if="shown.page.clerk_says" class="soft">法院意见：{{ shown.page.clerk_says }}</p>
        <ol>
          <DemandRow v-for="(one, i) in asked" :key="one.key" :demand="one" :number="i + 1" />
        </ol>
      </section>
      <Differences
        :review="shown"
        :unusual="unusual!"
        :notices="notices"
        :marks="badgesOf(draft)"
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
            {{ titleOf(one.paper) }}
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
