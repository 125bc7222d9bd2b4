<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { getDataOrThrow } from '../../common/client'
import { session } from '../../common/session'
import { useLoad } from '../../common/use-load'
import { bank } from '../api-client'
import JudgmentStages from '../judgment/JudgmentStages.vue'
import Motions from '../motions/Motions.vue'
import ActionButtons from '../ui/ActionButtons.vue'
import { formatShortDate } from '../ui/short-date'
import { sendAction } from '../ui/send-action'
import type { PageAction, Values } from '../ui/types'
import DefendantSubmissions from './DefendantSubmissions.vue'
import StageRow from './StageRow.vue'
import StageSteps from './StageSteps.vue'

/**
 * The progress tab of a suit. It lists the stages at court, newest first, each with the date on
 * which it happened, and then the slot. A change of `reloadTrigger` reloads the list.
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
/** After a decision, the stages of the trial are folded, unless one still needs attention. */
const isUnfolded = ref(false)
const isFolded = computed(
  () => !isUnfolded.value && !!judgmentPanel.value?.stageKeys?.some((key) => key !== 'loans'),
)
const shownStages = computed(() =>
  stages.value?.filter(
    ({ key, tone, acts, on = '' }) =>
      !isFolded.value ||
      acts.length ||
      on > session.value!.today ||
      /warn|bad/.test(tone) ||
      !/hearing|service|fee|filing/.test(key),
  ),
)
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
  <div class="stack">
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
    <div class="panel">
      <JudgmentStages
        ref="judgmentPanel"
        :reference="reference"
        :reload-trigger="reloadTrigger"
        @changed="$emit('changed')"
      >
        <template #stage="{ stage }"><StageSteps :steps="stepsOfStage(stage)" /></template>
      </JudgmentStages>
      <EmptyState v-if="error" kind="error" title="案件进展加载失败" :says="error">
        <el-button size="small" @click="reload">重试</el-button>
      </EmptyState>
      <EmptyState v-else-if="!stages" kind="loading" />
      <StageRow v-for="stage in shownStages" :key="stage.key" :name="stage.name">
        <template #state>
          <StatusBadge :tone="stage.tone">{{ stage.state }}</StatusBadge>
          <b v-if="stage.on" class="num"
            >{{ stage.is_last_day ? '至 ' : '' }}{{ formatShortDate(stage.on) }} {{ stage.hour }}</b
          >
        </template>
        <p v-if="stage.says" class="soft">{{ stage.says }}</p>
        <dl
          v-if="stage.facts.length && !(stage.key === 'service' && stage.tone === 'ok')"
          class="pairs"
        >
          <template v-for="(fact, i) in stage.facts" :key="i">
            <dt>{{ fact.name }}</dt>
            <dd :class="{ urgent: fact.tone === 'bad' }">{{ fact.says }}</dd>
          </template>
        </dl>
        <ActionButtons
          v-if="stage.acts.length"
          :acts="stage.acts"
          place="tab"
          small
          :run="assignHearingAttendee"
        />
        <p v-if="stage.key === 'hearing' && statusMessage" class="soft" role="status">
          {{ statusMessage }}
        </p>
        <template #beside><StageSteps :steps="stage.steps" /></template>
      </StageRow>
      <StageRow v-if="isFolded" name="审理经过">
        <template #state>
          <button type="button" class="link" @click="isUnfolded = true">展开全部记录</button>
        </template>
      </StageRow>
      <slot v-else />
    </div>
  </div>
</template>
