<script setup lang="ts">
import { computed, ref } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import CourtDocument from '../../common/CourtDocument.vue'
import { getDataOrThrow } from '../../common/client'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import MotionFiguresAndWarnings from '../motions/MotionFiguresAndWarnings.vue'
import { performMotionAction, motionDocumentUrl, type Motion } from '../motions/motions'
import ActionButtons from '../ui/ActionButtons.vue'
import type { PageAction, Values } from '../ui/types'

/** Shows one motion to its reviewer. Approval is possible only after its documents have loaded. */
const props = defineProps<{ motion: Motion }>()

const path = { id: props.motion.suit, motion: props.motion.reference }
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/suits/{id}/motions/{motion}', { params: { path } })),
)
/** The loaded motion, unless its version differs from the one in the list. */
const loadedMotion = computed(() =>
  data.value?.version === props.motion.version ? data.value : undefined,
)
const papers = computed(() =>
  (loadedMotion.value?.sheets ?? []).map((sheet) => ({
    ...sheet,
    rows: sheet.rows.map((cells) => ({ cells, sources: [], evidence: [] })),
  })),
)
const findMotionAction = (key: string) =>
  (loadedMotion.value ?? props.motion).acts.find((action) => action.key === key)
const approval = computed(() => findMotionAction('approve'))
const refusals = computed(() => [findMotionAction('return') ?? []].flat())
/** The reviewer's comment on the previous version, which this version answers. */
const previousReviewComment = computed(() =>
  props.motion.story.find((step) => step.code === 'returned'),
)

const acts = ref<InstanceType<typeof ActionButtons>>()
const runMotionAction = (action: PageAction, values: Values) =>
  performMotionAction(props.motion, action, values)
const approveMotion = () => {
  if (loadedMotion.value && approval.value)
    void runMotionAction({ ...approval.value, with: { confirm: true } }, {})
}
useKeyboardShortcuts({
  a: approveMotion,
  s: () => void (refusals.value[0] && acts.value?.ensureActionFormOpen(refusals.value[0])),
})
</script>

<template>
  <div class="stack">
    <section class="panel part" aria-label="复核决定">
      <div>
        <h2>{{ motion.borrower }}</h2>
        <p class="soft facts">
          <span>{{ motion.title }}</span>
          <span>{{ motion.drafted_by }}起草，第 {{ motion.version }} 版</span>
          <RouterLink :to="`/suits/${motion.suit}?view=course`" class="no-print"
            >查看本案</RouterLink
          >
        </p>
      </div>
      <p>{{ motion.says }}</p>
      <p v-if="previousReviewComment" class="soft">
        {{ previousReviewComment.by }}上次的修改意见：{{ previousReviewComment.says }}
      </p>
      <MotionFiguresAndWarnings :motion="loadedMotion ?? motion" />
      <ActionButtons ref="acts" :acts="refusals" :about="motion.reference" :run="runMotionAction">
        <template v-if="approval">
          <el-button type="primary" :disabled="!loadedMotion" @click="approveMotion">{{
            motion.notices.length ? `确认 ${motion.notices.length} 项提醒并批准` : '批准'
          }}</el-button>
          <span class="note">{{ approval.says }}按 A 批准，按 S 退回。</span>
        </template>
      </ActionButtons>
    </section>
    <EmptyState v-if="error" class="panel" kind="error" title="文书加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <section v-else-if="!loadedMotion" class="panel"><EmptyState kind="loading" /></section>
    <section
      v-for="(paper, i) in papers"
      :key="i"
      class="panel paper"
      :aria-label="motion.papers[i]?.title"
    >
      <div class="bar no-print">
        <h2>{{ motion.papers[i]?.title }}</h2>
        <a :href="motionDocumentUrl(motion, i)" target="_blank" rel="noopener"
          >PDF<span class="sr">（新窗口）</span></a
        >
      </div>
      <CourtDocument :paper="paper" />
    </section>
  </div>
</template>

<style scoped>
.stack,
.part {
  grid-template-columns: minmax(0, 1fr);
}
.part {
  display: grid;
  gap: 12px;
  padding: 14px 18px;
}
.facts > * {
  display: inline-block;
  margin-right: 1em;
}
.paper {
  overflow: hidden;
}
</style>
