<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import HolidayNote from '../../common/HolidayNote.vue'
import { daysBetween, longDate } from '../../common/format'
import { session } from '../../common/session'
import LegalBasis from '../deadlines/LegalBasis.vue'
import { NEAR_DAYS, type NextCaseStep } from '../deadlines/types'
import { APPLICATION, STATEMENT, isApproved, isUnfiled, packageOf } from '../motions/applications'
import { hasPendingMotionDecision, performMotionAction } from '../motions/motions'
import DownloadPackages from '../suits/DownloadPackages.vue'
import ActionButtons from '../ui/ActionButtons.vue'
import DeadlineBadge from '../ui/DeadlineBadge.vue'
import MenuButton from '../ui/MenuButton.vue'
import type { FilesByField, PageAction, Values } from '../ui/types'
import { routed } from './stages'
import type { CaseAction } from './types'
import { useCase } from './use-case'

/** The case's first to-do item, with the page's only filled button, or what the case waits for. */
const props = defineProps<{ next: NextCaseStep }>()
const theCase = useCase()
const route = useRoute()
const row = computed(() => theCase.days!.rows[props.next.row ?? -1])
const ask = computed(() => theCase.days!.asks[props.next.ask ?? -1])
const here = computed(() => `/suits/${theCase.page.reference}`)

/** The to-do item's own link comes first, unless this page has the buttons that it leads to. */
const offered = computed((): CaseAction[] => {
  const all = props.next.acts ?? row.value?.acts ?? ask.value?.acts
  const own = routed('days', all)
  const { to = '', act: name = '' } = props.next.todo ?? {}
  const [path = '', query = ''] = to.split('?')
  const isCovered =
    path === here.value
      ? own.length || !query.startsWith('view=')
      : !to || query.startsWith('right=') || own.some((action) => action.to?.startsWith(path))
  own.sort((a, b) => Number(b.key === 'asked') - Number(a.key === 'asked'))
  return isCovered ? own : [{ key: 'todo', name, to, route: 'days' }, ...own]
})
/** The key of the stage's action that does a to-do item, by the item's code. */
const ANSWERS: Record<string, string> = {
  hearing: 'attend',
  agreement: 'agreement',
  money_expected: 'transfer',
  sum_stopped: 'balance',
  balance_review: 'approve_balance',
}
const leadsToTimeline = ({ to }: CaseAction) => !!to?.startsWith(`${here.value}?view=course`)
/** A link to the timeline gives way to the action that it leads to, if a stage urges that. */
const resolve = (action: CaseAction): CaseAction | undefined => {
  if (!leadsToTimeline(action)) return action
  const all = theCase.stages.flatMap(({ acts }) => acts)
  if (action.to!.includes('enter=judgment'))
    return all.find((one) => one.besidePaper && one.main) ?? action
  const key = action.key === 'goer' ? 'attend' : ANSWERS[props.next.todo?.code ?? '']
  const isElsewhere = !!route.query.view && route.query.view !== 'course'
  const isUrged = (one: CaseAction) => one.main || key === 'transfer'
  const answers = (one: CaseAction) =>
    one.key === key || (key === 'balance' && one.key === 'deducted')
  return all.find((one) => answers(one) && isUrged(one)) ?? (isElsewhere ? action : undefined)
}
const code = computed(() => row.value?.code ?? props.next.todo?.code ?? '')
const paper = computed(() => (code.value === 'tell_court' ? STATEMENT : APPLICATION))
/** The approved paper for the enforcing court, if the step is about it. Its own next act leads. */
const application = computed(() =>
  ['enforce', 'enforceable', 'motion', 'tell_court'].includes(code.value)
    ? theCase.motions?.motions.find(
        (one) =>
          one.kind === paper.value.kind && isApproved(one.state) && !hasPendingMotionDecision(one),
      )
    : undefined,
)
const applicationAct = computed(() => {
  const urged = application.value?.acts.find(
    ({ key, main }) => main && ['counter', 'file', 'draft'].includes(key),
  )
  return urged && { ...urged, route: 'motions' as const }
})
const isDraftedAlready = ({ key }: CaseAction) =>
  key === STATEMENT.kind &&
  theCase.motions?.motions.some((one) => one.kind === key && isUnfiled(one))
const acts = computed((): CaseAction[] => {
  const own = offered.value.flatMap((action, i) => {
    const one = isDraftedAlready(action) ? undefined : resolve(action)
    return one ? [{ ...one, main: i === 0 && !applicationAct.value }] : []
  })
  return applicationAct.value ? [applicationAct.value, ...own] : own
})
const run = async (action: PageAction, values: Values, files: FilesByField) => {
  if (action.key !== applicationAct.value?.key) return theCase.send(action, values, files)
  const says = await performMotionAction(application.value!, action, values, files)
  await theCase.reload()
  theCase.message = says ?? ''
}
/** The events that would end the step too stand in a menu, since 登记进展 is their usual place. */
const isFurtherEntry = ({ event, main }: CaseAction) => event === 'enter' && !main
const entries = computed(() => acts.value.filter(isFurtherEntry))
const buttons = computed(() => acts.value.filter((action) => !isFurtherEntry(action)))
const day = computed(() =>
  row.value?.who === 'court' ? undefined : (props.next.todo?.on ?? row.value?.last),
)
</script>

<template>
  <section class="next" aria-label="下一步">
    <div class="what">
      <div class="head">
        <DeadlineBadge
          v-if="day && daysBetween(session!.today, day) <= NEAR_DAYS"
          :on="day"
          :hour="row?.time"
          long
        />
        <span v-else-if="day && row?.code === 'hearing'" class="soft num"
          >{{ longDate(day) }} {{ row.time }}</span
        >
        <span v-else-if="day" class="soft num"
          >截止 {{ longDate(day) }}<HolidayNote :on="day"
        /></span>
        <h2>{{ next.title }}</h2>
        <b v-if="next.todo?.missed" class="urgent">{{ next.todo.missed }}</b>
        <span v-if="row?.code !== 'appeal'" class="soft">{{ row?.thing ?? row?.party }}</span>
      </div>
      <div v-if="next.says || row" class="why">
        <p v-if="next.says" class="soft">{{ next.says }}</p>
        <LegalBasis v-if="row" :law="row.law" />
      </div>
      <p v-if="row?.motion" class="soon">{{ row.motion }}</p>
    </div>
    <ActionButtons v-if="acts.length" :key="next.title" :acts="buttons" place="top" :run="run">
      <DownloadPackages
        v-if="applicationAct?.key === 'counter'"
        :references="[theCase.page.reference]"
        :kind="packageOf(paper)"
      />
      <MenuButton
        v-if="entries.length"
        name="登记本项的进展"
        :items="entries"
        is-compact
        @choose="theCase.open"
      />
    </ActionButtons>
  </section>
</template>

<style scoped>
.next {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 16px;
  overflow-wrap: anywhere;
}
.what {
  flex: 1 1 340px;
  min-width: 0;
}
.acts:has(form) {
  flex: 1 0 100%;
}
.head,
.why {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 12px;
}
.why,
.soon {
  font-size: var(--t-table);
}
h2 {
  font-size: 15px;
}
</style>
