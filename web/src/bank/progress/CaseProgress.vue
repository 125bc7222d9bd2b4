<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { getDataOrThrow } from '../../common/client'
import { useLoad } from '../../common/use-load'
import { bank } from '../client'
import JudgmentStages from '../judgment/JudgmentStages.vue'
import Motions from '../motions/Motions.vue'
import ActionButtons from '../ui/ActionButtons.vue'
import { day } from '../ui/day'
import { sendAction } from '../ui/send-action'
import type { Action, Values } from '../ui/types'
import DefendantPapers from './DefendantPapers.vue'
import Steps from './Steps.vue'

/**
 * The progress tab (案件进展): the suit's stages at the court, newest first, dated by the events
 * themselves. A change of `seen` triggers a reload.
 */
const props = defineProps<{ reference: string; loan: string; seen?: unknown }>()
defineEmits<{ changed: [] }>()
const { data, error, reload } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/suits/{id}/course', { params: { path: { id: props.reference } } })),
)
watch(() => props.seen, reload)

/**
 * The child component that shows the stages from the judgment on. This component leaves those
 * stages out of its own list, and passes their steps to the child.
 */
const judged = ref<InstanceType<typeof JudgmentStages>>()
const stages = computed(() => {
  const told: string[] | undefined = judged.value?.told
  return told && data.value?.stages.filter(({ key }) => !told.includes(key))
})
const stepsOf = (key: string) => data.value?.stages.find((one) => one.key === key)?.steps ?? []

const said = ref('')
const attend = async (act: Action, values: Values) => {
  said.value = (await sendAction(`/api/suits/${props.reference}/hearing`, act, values)).says ?? ''
  await reload()
}
</script>

<template>
  <div class="stack course">
    <DefendantPapers
      v-if="data?.defendant_papers"
      :reference="reference"
      :of="data.defendant_papers"
      @changed="reload"
    />
    <Motions :reference="reference" :loan="loan" :seen="seen" @changed="$emit('changed')" />
    <JudgmentStages ref="judged" :reference="reference" :seen="seen" @changed="$emit('changed')">
      <template #stage="{ stage }"><Steps :steps="stepsOf(stage)" /></template>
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
              >{{ stage.is_last_day ? '至 ' : '' }}{{ day(stage.on) }} {{ stage.hour }}</b
            >
          </p>
          <p v-if="stage.says" class="soft">{{ stage.says }}</p>
          <dl v-if="stage.facts.length" class="pairs">
            <template v-for="(fact, i) in stage.facts" :key="i">
              <dt>{{ fact.name }}</dt>
              <dd :class="{ urgent: fact.tone === 'bad' }">{{ fact.says }}</dd>
            </template>
          </dl>
          <ActionButtons v-if="stage.acts.length" :acts="stage.acts" small :run="attend" />
          <p v-if="stage.key === 'hearing' && said" class="soft" role="status">{{ said }}</p>
          <Steps :steps="stage.steps" />
        </div>
      </li>
    </ol>
  </div>
</template>

<style scoped>
.course {
  grid-template-columns: minmax(0, 1fr);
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
