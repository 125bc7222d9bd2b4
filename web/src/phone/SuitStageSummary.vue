<script setup lang="ts">
import { computed } from 'vue'
import HolidayNote from '../common/HolidayNote.vue'
import { session } from '../common/session'
import { NoBreak } from '../common/NoBreak'
import { buildSuitStageText, type SuitStageFacts } from './suit-stage-text'
import { describeAssetPreservation } from './amount-text'
import { payerName } from './display-text'

/** Shows the suit's current stage in plain language, and the dates that the user must not miss. */
const props = defineProps<{ facts: SuitStageFacts }>()
const today = computed(() => session.value?.today ?? '')
const stage = computed(() => buildSuitStageText(props.facts, today.value))
const frozen = computed(() => props.facts.standing.preserved.filter((p) => !p.released_on))
</script>

<template>
  <div class="stage">
    <h2 class="answer">{{ stage.headline }}</h2>
    <p v-for="says in stage.paragraphs" :key="says" class="says">
      <NoBreak>{{ says }}</NoBreak>
    </p>
    <p v-for="must in stage.keyDates" :key="must.label" class="must">
      <small>{{ must.label }}</small><b class="num">{{ must.date }}</b
      ><i>{{ must.daysLeftText }}</i
      ><HolidayNote :on="must.lastDay" /><small v-if="must.note">{{ must.note }}</small>
    </p>
    <p v-for="(p, i) in frozen" :key="i" class="frozen">
      <NoBreak>{{ describeAssetPreservation(p, today, payerName(facts)) }}</NoBreak>
    </p>
  </div>
</template>

<style scoped>
.says + .says {
  margin-top: 6px;
}
.frozen {
  margin-top: 12px;
}
.must {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 12px;
  margin-top: 12px;
  padding: 10px 14px;
  border-radius: 6px;
  background: var(--warn-soft);
  color: #6b4100;
}
.must b {
  color: var(--ink);
  font-size: var(--sum);
  line-height: 1.35;
  white-space: normal;
}
.must small {
  flex: 1 0 100%;
  font-size: var(--note);
}
.must i {
  margin-left: auto;
  font-style: normal;
  font-weight: 600;
}
</style>
