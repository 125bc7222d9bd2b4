<script setup lang="ts">
import { computed, ref } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import CourtDocument from '../../common/CourtDocument.vue'
import { getDataOrThrow } from '../../common/client'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { useLoad } from '../../common/use-load'
import { bank } from '../client'
import MotionEffects from '../motions/MotionEffects.vue'
import { performMotionAction, paperUrl, type Motion } from '../motions/motions'
import ActionButtons from '../ui/ActionButtons.vue'
import type { Action, Values } from '../ui/types'
import CourtWarnings from './CourtWarnings.vue'

/** Shows one motion to its reviewer. Approval is possible only after its documents have loaded. */
const props = defineProps<{ motion: Motion }>()

const path = { id: props.motion.suit, motion: props.motion.reference }
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/suits/{id}/motions/{motion}', { params: { path } })),
)
/** The loaded motion, unless its version differs from the one in the list. */
const shown = computed(() =>
  data.value?.version === props.motion.version ? data.value : undefined,
)
const papers = computed(() =>
  (shown.value?.sheets ?? []).map((sheet) => ({
    ...sheet,
    rows: sheet.rows.map((cells) => ({ cells, sources: [], evidence: [] })),
  })),
)
const actionNamed = (key: string) =>
  (shown.value ?? props.motion).acts.find((act) => act.key === key)
const approval = computed(() => actionNamed('approve'))
const refusals = computed(() => [actionNamed('return') ?? []].flat())
/** The reviewer's comment on the previous version, which this version answers. */
const asked = computed(() => props.motion.story.find((step) => step.code === 'returned'))

const acts = ref<InstanceType<typeof ActionButtons>>()
const run = (act: Action, values: Values) => performMotionAction(props.motion, act, values)
const approve = () => {
  if (shown.value && approval.value) void run(approval.value, {})
}
useKeyboardShortcuts({
  a: approve,
  s: () => void (refusals.value[0] && acts.value?.start(refusals.value[0])),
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
      <p v-if="asked" class="soft">{{ asked.by }}上次的修改意见：{{ asked.says }}</p>
      <MotionEffects :motion="shown ?? motion" />
      <CourtWarnings :warnings="shown?.court_warnings" />
      <ActionButtons ref="acts" :acts="refusals" :run="run">
        <template v-if="approval">
          <el-button type="primary" :disabled="!shown" @click="approve">{{
            motion.notices.length ? `确认 ${motion.notices.length} 项提醒并批准` : '批准'
          }}</el-button>
          <span class="note">{{ approval.says }}按 A 批准，按 S 退回。</span>
        </template>
      </ActionButtons>
    </section>
    <EmptyState v-if="error" class="panel" kind="error" title="文书加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <section v-else-if="!shown" class="panel"><EmptyState kind="loading" /></section>
    <section
      v-for="(paper, i) in papers"
      :key="i"
      class="panel paper"
      :aria-label="motion.papers[i]?.title"
    >
      <div class="bar no-print">
        <h2>{{ motion.papers[i]?.title }}</h2>
        <a :href="paperUrl(motion, i)" target="_blank" rel="noopener"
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
