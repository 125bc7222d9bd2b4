<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import EmptyState from '../../common/EmptyState.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import StageRow from '../progress/StageRow.vue'
import ActionButtons from '../ui/ActionButtons.vue'
import DeadlineBadge from '../ui/DeadlineBadge.vue'
import EventHistory from '../ui/EventHistory.vue'
import { formatShortDate } from '../ui/short-date'
import { sendAction } from '../ui/send-action'
import type { FilesByField, PageAction, Values } from '../ui/types'
import PaymentsAndAssets from './PaymentsAndAssets.vue'
import OperativePartEntry from './OperativePartEntry.vue'
import JudgmentAmounts from './JudgmentAmounts.vue'
import type { ActionHandler, JudgmentStage } from './types'

/**
 * Shows a decided suit's stages from judgment to debt collection, newest first, and nothing before
 * the decision. The server calculates every amount. A change of `reloadTrigger` reloads the stages.
 */
const props = defineProps<{ reference: string; reloadTrigger?: unknown }>()
const emit = defineEmits<{ changed: [] }>()
defineSlots<{ stage?: (scope: { stage: JudgmentStage['key'] }) => unknown }>()
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/suits/{id}/judged', { params: { path: { id: props.reference } } })),
)
watch(() => [props.reference, props.reloadTrigger], reload)
const scans = computed(() => `/api/suits/${props.reference}/evidence`)
/** The keys of the stages that this component shows, or undefined while they are loading. */
const stageKeys = computed(() => (error.value ? [] : data.value?.stages.map(({ key }) => key)))
defineExpose({ stageKeys })

/** The action whose form stands beside the paper. */
const entering = ref<{ stage: string; action: PageAction }>()
watch(
  () => props.reference,
  () => (entering.value = undefined),
)
const isBesidePaper = ({ key }: PageAction) => key === 'judgment' || key === 'settlement'
/**
 * Motions are drafted from the next step or from their own panel. `in_full` is only for released
 * programs. An action without texts and fields has no form of its own, and runs at once.
 */
const ownActions = ({ acts }: JudgmentStage) =>
  acts
    .filter(({ key, to }) => key !== 'in_full' && !to?.includes('?motion='))
    .map((act) => (isBesidePaper(act) ? { ...act, fields: undefined, says: undefined } : act))

/**
 * The URL parameter `?enter=STAGE` opens that stage's first form. The form opens one animation
 * frame later, because a navigation first scrolls the page to the top.
 */
const route = useRoute()
const forms = new Map<string, unknown>()
const requestedStage = computed(() =>
  data.value?.stages.find((stage) => stage.key === route.query.enter && stage.is_due),
)
watch(
  () => requestedStage.value?.key,
  (key) => {
    const act = requestedStage.value && ownActions(requestedStage.value)[0]
    const form = forms.get(String(key)) as InstanceType<typeof ActionButtons> | undefined
    if (act) requestAnimationFrame(() => void form?.ensureActionFormOpen(act))
  },
  { flush: 'post' },
)

/**
 * The result message of the last action, and the stage under which to show it. The message is not
 * shown beside the button, because an action may remove its own button.
 */
const statusMessage = ref<{ stage: string; words?: string }>()
const sendIn =
  (stage: JudgmentStage) => async (action: PageAction, values: Values, files?: FilesByField) => {
    statusMessage.value = undefined
    const url = `/api/suits/${props.reference}/${action.key === 'waive' ? 'days' : 'judged'}`
    const { says } = await sendAction(url, action, values, files)
    await reload()
    statusMessage.value = { stage: stage.key, words: says }
    emit('changed')
  }
const runIn =
  (stage: JudgmentStage): ActionHandler =>
  async (action, values, files) => {
    if (!isBesidePaper(action)) return sendIn(stage)(action, values, files)
    entering.value = { stage: stage.key, action: stage.acts.find(({ key }) => key === action.key)! }
  }
</script>

<template>
  <EmptyState v-if="error" kind="error" title="判决和回款加载失败" :says="error">
    <el-button size="small" @click="reload">重试</el-button>
  </EmptyState>
  <StageRow v-for="stage in data?.stages" v-else :key="stage.key" :name="stage.name">
    <template #state>
      <StatusBadge :tone="stage.tone">{{ stage.state }}</StatusBadge>
      <StatusBadge
        v-if="stage.check_label"
        :tone="stage.check_label === '未经比对' ? 'warn' : 'info'"
        plain
        >{{ stage.check_label }}</StatusBadge
      >
      <b v-if="stage.on" class="num">{{ formatShortDate(stage.on) }}</b>
      <DeadlineBadge v-if="stage.until" :on="stage.until" long />
      <a v-if="stage.scan" :href="`${scans}/${stage.scan}`" target="_blank" rel="noopener"
        >扫描件</a
      >
      <a v-if="stage.paper" :href="stage.paper">下载文书</a>
    </template>
    <p v-for="words in stage.says" :key="words" class="soft">{{ words }}</p>
    <JudgmentAmounts :stage="stage" />
    <dl v-if="stage.facts.length" class="pairs">
      <template v-for="(fact, i) in stage.facts" :key="i">
        <dt>{{ fact.name }}</dt>
        <dd :class="{ less: fact.is_less }">{{ fact.says }}</dd>
      </template>
    </dl>
    <PaymentsAndAssets :items="stage.items" :scans="scans" :run="runIn(stage)" />
    <ActionButtons
      v-if="stage.acts.length"
      v-show="entering?.stage !== stage.key"
      :ref="(form) => forms.set(stage.key, form)"
      :acts="ownActions(stage)"
      place="tab"
      small
      :run="runIn(stage)"
    />
    <p v-if="statusMessage?.stage === stage.key" class="soft" role="status">
      {{ statusMessage.words }}
    </p>
    <details v-if="stage.story?.length">
      <summary class="soft">登记记录</summary>
      <EventHistory :events="stage.story" />
    </details>
    <template #beside>
      <OperativePartEntry
        v-if="entering?.stage === stage.key"
        class="entry"
        :reference="reference"
        :action="entering.action"
        :send="sendIn(stage)"
        @close="entering = undefined"
      />
      <slot v-else name="stage" :stage="stage.key" />
    </template>
  </StageRow>
</template>

<style scoped>
.entry {
  grid-column: 1 / -1;
}
</style>
