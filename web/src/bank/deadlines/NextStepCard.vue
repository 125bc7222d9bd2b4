<script setup lang="ts">
import { computed } from 'vue'
import HolidayNote from '../../common/HolidayNote.vue'
import { daysBetween, longDate } from '../../common/format'
import { session } from '../../common/session'
import ActionButtons from '../ui/ActionButtons.vue'
import DeadlineBadge from '../ui/DeadlineBadge.vue'
import LegalBasis from './LegalBasis.vue'
import { NEAR_DAYS, type Deadline, type NextCaseStep, type ActionHandler } from './types'
import type { PageAction } from '../ui/types'

/**
 * The card at the top of a case's page. It shows the case's first to-do item, or what the case is
 * waiting for. `row` is that item's deadline.
 */
const props = defineProps<{
  next: NextCaseStep
  suit?: string
  row?: Deadline
  acts: PageAction[]
  run: ActionHandler
}>()

/** The to-do item's own link comes first, unless this page has the buttons that it leads to. */
const acts = computed(() => {
  const own = props.acts.filter((action) => !action.is_past)
  const { to = '', act: name = '' } = props.next.todo ?? {}
  const [path = '', query = ''] = to.split('?')
  const isCovered =
    path === `/suits/${props.suit}`
      ? own.length || !query.startsWith('view=')
      : !to || query.startsWith('right=') || own.some((action) => action.to?.startsWith(path))
  return [...(isCovered ? [] : [{ key: 'todo', name, to }]), ...own].map((action, i) => ({
    ...action,
    main: i === 0,
  }))
})
/** A step that is done in a tab below has its button there, and only a link here. */
const leadsToTab = computed(() => acts.value.every(({ to }) => to?.includes('?view=course')))
const day = computed(() =>
  props.row?.who === 'court' ? undefined : (props.next.todo?.on ?? props.row?.last),
)
</script>

<template>
  <section class="panel next" aria-label="下一步">
    <div>
      <div class="head">
        <span class="soft">下一步</span>
        <h2>{{ next.title }}</h2>
        <b v-if="next.todo?.missed" class="urgent">{{ next.todo.missed }}</b>
        <DeadlineBadge
          v-if="day && daysBetween(session!.today, day) <= NEAR_DAYS"
          :on="day"
          :hour="row?.time"
          long
        />
        <span v-else-if="day" class="soft num"
          >截止日期 {{ longDate(day) }}<HolidayNote :on="day"
        /></span>
        <span v-if="row?.code !== 'appeal'" class="soft">{{ row?.thing ?? row?.party }}</span>
      </div>
      <p class="soft">{{ next.says }}</p>
      <p v-if="row?.motion" class="soon">{{ row.motion }}</p>
    </div>
    <ActionButtons
      v-if="acts.length || row"
      :key="next.title"
      :acts="acts"
      :quiet="leadsToTab"
      place="top"
      :run="run"
      ><LegalBasis v-if="row" :law="row.law"
    /></ActionButtons>
  </section>
</template>

<style scoped>
.next {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 10px;
  padding: 14px 20px;
  margin-bottom: var(--s3);
  overflow-wrap: anywhere;
}
.head {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 14px;
  margin-bottom: 2px;
}
</style>
