<script setup lang="ts">
import { computed } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import ActionButtons from '../ui/ActionButtons.vue'
import { formatShortDate } from '../ui/short-date'
import type { PageAction, FilesByField, Values } from '../ui/types'
import type { SuitIssueToResolve } from './types'

/**
 * Shows one thing to fix in a suit, as worded by the reviewer, the court or the pre-suit check.
 * Below it is the answer, or the buttons for resolving it.
 */
const props = defineProps<{
  demand: SuitIssueToResolve
  number: number
  run?: (action: PageAction, values: Values, files: FilesByField) => Promise<string | void>
}>()
const answer = computed(() => props.demand.answer)
const signed = computed(() => {
  const { by, at } = answer.value ?? {}
  return at ? `${by}，${formatShortDate(at.slice(0, 10))} ${at.slice(11, 16)}` : ''
})
</script>

<template>
  <li class="demand" :class="{ open: !answer }">
    <svg v-if="answer" viewBox="0 0 16 16" role="img" aria-label="已答复">
      <path d="M3 8.5 6.5 12 13 4.5" />
    </svg>
    <span v-else class="n num" :class="demand.grade"
      ><span class="sr">待处理，第</span>{{ number }}</span
    >
    <div class="what">
      <h3>
        {{ demand.words }}
        <StatusBadge v-if="demand.grade === 'notice'" tone="warn">提醒</StatusBadge>
      </h3>
      <p v-if="demand.says && !answer" class="soft">{{ demand.says }}</p>
      <div v-if="answer" class="answer">
        <p v-for="(change, i) in answer.changes" :key="i">
          {{ change.what }}&ensp;<del><span class="sr">变更前</span>{{ change.before }}</del
          >&ensp;<ins><span class="sr">变更后</span>{{ change.after }}</ins>
        </p>
        <p v-if="answer.why">{{ answer.did ?? '不修改' }}，理由：{{ answer.why }}</p>
        <p v-else-if="answer.did">{{ answer.did }}</p>
        <p v-if="signed" class="note">{{ signed }}</p>
      </div>
      <ActionButtons
        v-if="demand.acts.length"
        :acts="demand.acts"
        :quiet="!!answer"
        small
        :run="run"
      />
    </div>
  </li>
</template>

<style scoped>
.demand {
  display: grid;
  grid-template-columns: 32px minmax(0, 1fr);
  padding: 10px 0;
  border-top: 1px solid var(--line);
  font-size: var(--t-table);
  overflow-wrap: anywhere;
}
h3 .mark {
  margin-left: 8px;
}
.answer {
  margin-top: 2px;
  color: var(--ink-2);
}
ins {
  color: var(--ink);
}
.open .acts {
  margin-top: 8px;
}
.n {
  width: 18px;
  height: 18px;
  margin-top: 2px;
  line-height: 18px;
  text-align: center;
  font-size: 11px;
  background: var(--bad);
  color: #fff;
  border-radius: 3px;
}
.n.notice {
  background: var(--warn);
}
svg {
  width: 17px;
  margin-top: 2px;
  fill: none;
  stroke: var(--ok);
  stroke-width: 2.2;
  stroke-linecap: round;
  stroke-linejoin: round;
}
</style>
