<script setup lang="ts">
import { computed } from 'vue'
import Deadline from './Deadline.vue'
import { leadingRulings } from './rulings'
import { served, who } from './suit'
import { OUTCOME_HEADINGS } from './display-text'

/**
 * The defendant's running deadlines, except those that the home page already shows next to a
 * button. They are in the order of their days, with the hearing if it is given.
 */
const props = defineProps<{ hearingOn?: string }>()
const days = computed(() => {
  const { last_days, answer_by, judgment, stage } = served.value
  const shown = OUTCOME_HEADINGS[stage] ? judgment : undefined
  const labels = {
    answer: '',
    jurisdiction: '认为不该由这家法院审理，最晚在这天提出（管辖权异议）',
    jurisdiction_appeal: '不服由哪家法院审理的裁定，最晚在这天上诉',
    proof: '最晚在这天把证据交到法院（举证期限）',
    appeal: shown?.appeal_by ? '' : '不服的，最晚在这天上诉',
    appeal_answer: '有人上诉了。有意见的，最晚在这天书面答复法院',
    perform:
      shown?.pay_by || shown?.operative?.next ? '' : `文书要${who.value}还钱的，最晚在这天还`,
  }
  const isOnRuling = (code: string, last: string) =>
    ['appeal', 'jurisdiction_appeal'].includes(code) &&
    leadingRulings.value.some((ruling) => ruling.appeal_by === last)
  return last_days
    .filter(({ code, last }) => !isOnRuling(code, last))
    .map(({ code, last }) => ({
      last,
      label: labels[code],
      isWithAnswer: code === 'jurisdiction' && last === answer_by,
    }))
    .filter(({ label }) => label)
    .concat(
      props.hearingOn ? { last: props.hearingOn, label: '开庭的日子', isWithAnswer: false } : [],
    )
    .sort((a, b) => a.last.localeCompare(b.last))
})
</script>

<template>
  <template v-for="day in days" :key="day.label">
    <p v-if="day.isWithAnswer" class="small">
      认为不该由这家法院审理，也请在答复的期限以内提出（管辖权异议）。
    </p>
    <Deadline v-else :label="day.label" :on="day.last" />
  </template>
</template>
