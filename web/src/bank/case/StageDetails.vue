<script setup lang="ts">
import StatusBadge from '../../common/StatusBadge.vue'
import JudgmentAmounts from '../judgment/JudgmentAmounts.vue'
import DeadlineBadge from '../ui/DeadlineBadge.vue'
import EventHistory from '../ui/EventHistory.vue'
import StageItems from './StageItems.vue'
import type { CaseStage } from './types'

/** A stage in a row's details. A guest has no row of its own, and a marked state is on the line. */
defineProps<{ stage: CaseStage; isGuest: boolean; isMarked: boolean }>()
</script>

<template>
  <component
    :is="isGuest ? 'section' : 'div'"
    class="stage"
    :class="{ guest: isGuest }"
    :aria-label="isGuest ? stage.name : undefined"
  >
    <p class="standing">
      <b v-if="isGuest">{{ stage.name }}</b>
      <StatusBadge v-if="isGuest || !isMarked" :tone="stage.tone" plain>{{
        stage.state
      }}</StatusBadge>
      <StatusBadge v-if="stage.check_label && stage.check_label !== '未经比对'" tone="info" plain>{{
        stage.check_label
      }}</StatusBadge>
      <DeadlineBadge v-if="stage.until" :on="stage.until" long />
    </p>
    <p v-for="words in stage.says" :key="words" class="soft">{{ words }}</p>
    <JudgmentAmounts :stage="stage" />
    <dl v-if="stage.facts.length" class="pairs">
      <template v-for="(fact, i) in stage.facts" :key="i">
        <dt>{{ fact.name }}</dt>
        <dd :class="{ less: fact.is_less || fact.tone === 'bad' }">{{ fact.says }}</dd>
      </template>
    </dl>
    <StageItems :items="stage.items" />
    <details v-if="stage.story?.length">
      <summary class="note">判项的登记记录</summary>
      <EventHistory :events="stage.story" />
    </details>
  </component>
</template>

<style scoped>
.stage {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 6px;
}
.guest {
  padding-top: 6px;
  border-top: 1px dashed var(--line);
}
.standing {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 12px;
}
.standing:not(:has(*)) {
  display: none;
}
.pairs dt {
  max-width: 16em;
  white-space: normal;
}
.less {
  color: var(--bad);
  font-weight: 600;
}
</style>
