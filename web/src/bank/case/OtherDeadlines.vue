<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import HolidayNote from '../../common/HolidayNote.vue'
import { daysBetween, longDate } from '../../common/format'
import { session } from '../../common/session'
import DeadlineRow from '../deadlines/DeadlineRow.vue'
import OtherSuitsOfLoan from '../deadlines/OtherSuitsOfLoan.vue'
import SueAgainButton from '../deadlines/SueAgainButton.vue'
import { deadlineKey, type ActionHandler, type Deadline } from '../deadlines/types'
import type { NextCaseStep } from '../deadlines/types'
import ActionButtons from '../ui/ActionButtons.vue'
import type { CaseAction, LoanDays } from './types'
import { useCase } from './use-case'

/**
 * The questions and deadlines besides the next step. The deadlines are folded in one line, which is
 * red if one of the bank's is near. The URL parameter `?right=CODE` opens it and marks those rows.
 */
const props = defineProps<{ days: LoanDays; next?: NextCaseStep }>()
const theCase = useCase()
const route = useRoute()
const WEEK_DAYS = 7

/** The debt's card says what stops it, and a link to the timeline would lead nowhere new. */
const asks = computed(() => {
  const stop = theCase.page.owed?.stopped?.says
  const timeline = `/suits/${theCase.page.reference}?view=course`
  return props.days.asks
    .filter((_, i) => i !== props.next?.ask)
    .map((ask) => ({ ...ask, acts: ask.acts.filter(({ to }) => to !== timeline) }))
    .filter(({ says, acts }) => acts.length || !stop || !says.includes(stop))
})
const rows = computed(() => {
  const others = props.days.rows.filter((_, i) => i !== props.next?.row)
  return [true, false].flatMap((isOwn) => others.filter(({ who }) => (who === 'bank') === isOwn))
})
const own = computed(() => rows.value.filter(({ who }) => who === 'bank'))
const first = computed(() =>
  own.value
    .filter(({ state, last }) => state === 'running' && last)
    .sort((a, b) => a.last!.localeCompare(b.last!))
    .at(0),
)
const lapsed = computed(() => own.value.filter(({ state }) => /over|doubtful/.test(state)).length)
const isUrgent = computed(
  () =>
    lapsed.value > 0 ||
    (!!first.value && daysBetween(session.value!.today, first.value.last!) <= WEEK_DAYS),
)
const courtsLate = computed(() => {
  const late = rows.value.filter(({ who, state }) => who === 'court' && state !== 'running')
  return [...new Set(late.map(({ kind }) => kind))].join('、')
})

const isMarked = (row: Deadline) => row.code === route.query.right
const isOpen = ref(false)
watch(
  () => rows.value.some(isMarked),
  (hasMarked) => (isOpen.value ||= hasMarked),
  { immediate: true },
)

const end = computed(() => props.days.ends[theCase.page.reference])
/** The bank cannot sue again once the loan is repaid or a later suit exists. */
const maySueAgain = computed(
  () =>
    props.days.rows.some((row) => row.code === 'limitation') &&
    props.days.suits.at(-1)?.reference === theCase.page.reference,
)
const run: ActionHandler = (action, values, files) =>
  theCase.send({ ...action, route: 'days' } as CaseAction, values, files)
</script>

<template>
  <section class="others" aria-label="期限">
    <div v-if="end" class="part">
      <p>
        <b>{{ end.title }}</b>&emsp;<span class="soft"
          >期限已重新计算；列有两个日期的，按较早的办理。</span
        >
      </p>
      <SueAgainButton v-if="maySueAgain" :page="theCase.page" />
    </div>
    <div v-for="ask in asks" :key="ask.suit + ask.says" class="part ask">
      <p class="soon">{{ ask.says }}</p>
      <ActionButtons :acts="ask.acts" quiet place="near" :run="run" />
    </div>
    <OtherSuitsOfLoan class="soft" :suits="days.suits" :current-suit="theCase.page.reference" />
    <details
      v-if="rows.length"
      :open="isOpen"
      @toggle="isOpen = ($event.target as HTMLDetailsElement).open"
    >
      <summary :class="isUrgent ? 'urgent' : 'soft'">
        {{ next ? '其他期限' : '期限' }} {{ rows.length }} 项<template v-if="lapsed"
          >，{{ lapsed }} 项已届满或可能已届满</template
        ><template v-if="first"
          >，最早为{{ first.kind }} {{ longDate(first.last!)
          }}<HolidayNote v-if="isUrgent" :on="first.last" /></template
        ><template v-if="courtsLate">。法院已超过{{ courtsLate }}，可询问</template>
      </summary>
      <ul>
        <DeadlineRow
          v-for="row in rows"
          :key="deadlineKey(row)"
          :row="row"
          :run="run"
          :is-marked="isMarked(row)"
        />
      </ul>
    </details>
  </section>
</template>

<style scoped>
.others {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 6px;
  font-size: var(--t-table);
}
.others:not(:has(*)) {
  display: none;
}
.part {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 2px 14px;
}
.part > :has(form) {
  flex: 1 0 100%;
}
b {
  font-size: 15px;
}
ul {
  container-type: inline-size;
  margin: 6px -16px -12px;
}
</style>
