<script setup lang="ts">
import { computed } from 'vue'
import HolidayNote from '../../common/HolidayNote.vue'
import { expandLawCitations } from '../../common/law-citation'
import { daysBetween, longDate } from '../../common/format'
import { session } from '../../common/session'
import ActionButtons from '../ui/ActionButtons.vue'
import DeadlineBadge from '../ui/DeadlineBadge.vue'
import { NEAR_DAYS, type Deadline, type NextCaseStep, type ActionHandler } from './types'
import type { PageAction } from '../ui/types'

/**
 * The card at the top of a case's page. It shows the bank's next decision, or what the case is
 * waiting for. `row` is the deadline for that decision.
 */
const props = defineProps<{
  next: NextCaseStep
  row?: Deadline
  acts: PageAction[]
  run: ActionHandler
}>()

const acts = computed(() => props.acts.map((action, i) => ({ ...action, main: i === 0 })))
const isNear = computed(
  () => !!props.row?.last && daysBetween(session.value!.today, props.row.last) <= NEAR_DAYS,
)
</script>

<template>
  <section class="panel next" aria-label="下一步">
    <div>
      <div class="head">
        <h2>{{ next.title }}</h2>
        <DeadlineBadge v-if="isNear" :on="row!.last!" :hour="row!.time" long />
        <span v-else-if="row?.last" class="soft num"
          >截止日期 {{ longDate(row.last) }}<HolidayNote :on="row.last"
        /></span>
        <span v-if="row?.thing" class="soft">{{ row.thing }}</span>
      </div>
      <p class="soft">{{ next.says }}</p>
      <p v-if="row && isNear" class="note">
        逾期后果：{{ row.loss }}。依据：{{ expandLawCitations(row.law) }}
      </p>
      <p v-if="row?.at_stake" class="urgent">
        如本案撤诉或被驳回起诉，{{ row.at_stake }}项权利的期限已届满。
      </p>
      <p v-if="row?.motion" class="soon">{{ row.motion }}</p>
    </div>
    <ActionButtons v-if="acts.length" :key="next.title" :acts="acts" :run="run" />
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
