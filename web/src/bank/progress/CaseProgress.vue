<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import JudgmentStages from '../judgment/JudgmentStages.vue'
import Motions from '../motions/Motions.vue'
import ActionButtons from '../ui/ActionButtons.vue'
import { formatShortDate } from '../ui/short-date'
import { sendAction } from '../ui/send-action'
import type { PageAction, Values } from '../ui/types'
import DefendantSubmissions from './DefendantSubmissions.vue'
import StageSteps from './StageSteps.vue'

/**
 * The progress tab of a suit. It lists the stages at court, newest first, each with the date on
 * which it happened. A change of `reloadTrigger` reloads the list.
 */
const props = defineProps<{ reference: string; loan: string; reloadTrigger?: unknown }>()
defineEmits<{ changed: [] }>()
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/suits/{id}/course', { params: { path: { id: props.reference } } })),
)
watch(() => props.reloadTrigger, reload)

/**
 * The child component that shows the judgment and all later stages. Those stages are left out of
 * this component's own list, so that none appears twice.
 */
const judgmentPanel = ref<InstanceType<typeof JudgmentStages>>()
const stages = computed(() => {
  const childStageKeys: string[] | undefined = judgmentPanel.value?.stageKeys
  return childStageKeys && data.value?.stages.filter(({ key }) => !childStageKeys.includes(key))
})
const stepsOfStage = (stageKey: string) =>
  data.value?.stages.find((one) => one.key === stageKey)?.steps ?? []

const statusMessage = ref('')
const assignHearingAttendee = async (action: PageAction, values: Values) => {
  statusMessage.value =
    (await sendAction(`/api/suits/${props.reference}/hearing`, action, values)).says ?? ''
  await reload()
}
</script>

<template>
  <div class="stack course" :class="{ spread: judgmentPanel?.showsPaper }">
    <DefendantSubmissions
      v-if="data?.defendant_papers"
      :reference="reference"
      :of="data.defendant_papers"
      @changed="reload"
    />
    <Motions
      :reference="reference"
      :loan="loan"
      :reload-trigger="reloadTrigger"
      @changed="$emit('changed')"
    />
    <JudgmentStages
      ref="judgmentPanel"
      :reference="reference"
      :reload-trigger="reloadTrigger"
      @changed="$emit('changed')"
    >
      <template #stage="{ stage }"><StageSteps :steps="stepsOfStage(stage)" /></template>
    </JudgmentStages>
    <EmptyState v-if="error" class="panel" kind="error" title="案件进展加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <EmptyState v-else-if="!stages" class="panel" kind="loading" />
    <EmptyState
      v-else-if="!stages.length"
      class="panel"
      kind="empty"
      title="法院尚未收件"
      says="法院收件后，各流程节点将在此列示。"
    />
    <ol v-if="stages?.length" class="panel" aria-label="法院办理进展">
      <li v-for="stage in stages" :key="stage.key" class="stage">
        <h2>{{ stage.name }}</h2>
        <div class="what">
          <p class="state">
            <StatusBadge :tone="stage.tone">{{ stage.state }}</StatusBadge>
            <b v-if="stage.on" class="num"
              >{{ stage.is_last_day ? '至 ' : '' }}{{ formatShortDate(stage.on) }}
              {{ stage.hour }}</b
            >
          </p>
          <p v-if="stage.says" class="soft">{{ stage.says }}</p>
          <dl v-if="stage.facts.length" class="pairs">
            <template v-for="(fact, i) in stage.facts" :key="i">
              <dt>{{ fact.name }}</dt>
              <dd :class="{ urgent: fact.tone === 'bad' }">{{ fact.says }}</dd>
            </template>
          </dl>
          <ActionButtons
            v-if="stage.acts.length"
            :acts="stage.acts"
            small
            :run="assignHearingAttendee"
          />
          <p v-if="stage.key === 'hearing' && statusMessage" class="soft" role="status">
            {{ statusMessage }}
          </p>
          <StageSteps :steps="stage.steps" />
        </div>
      </li>
    </ol>
  </div>
</template>

<style scoped>
.course {
  grid-template-columns: minmax(0, 1fr);
}
/* A decision's PDF needs the sidebar's room to be readable. */
.spread {
  grid-column: 1 / -1;
}
.stage {
  display: grid;
  grid-template-columns: 104px minmax(0, 1fr);
  gap: 4px 16px;
  padding: 14px 20px;
}
.stage + .stage {
  border-top: 1px solid var(--line);
}
h2 {
  font-size: var(--t-body);
}
.what {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 8px;
  font-size: var(--t-table);
}
.state {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 12px;
  align-items: center;
}
.pairs dt {
  max-width: 16em;
  white-space: normal;
}
@media (max-width: 600px) {
  .stage {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
