<script setup lang="ts">
import { computed } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { daysBetween, longDate } from '../../common/format'
import { session } from '../../common/session'
import { suitLabel } from '../suit/types'
import ActionButtons from '../ui/ActionButtons.vue'
import DeadlineBadge from '../ui/DeadlineBadge.vue'
import { formatShortDate } from '../ui/short-date'
import LegalBasis from './LegalBasis.vue'
import { NEAR_DAYS, type Deadline, type ActionHandler } from './types'

/**
 * Shows one deadline: its kind, its date, the consequence of missing it, and the actions that meet
 * or extend it.
 */
const props = defineProps<{
  row: Deadline
  run?: ActionHandler
  isMarked?: boolean
  isOpen?: boolean
}>()

const about = computed(() => {
  const { note, party, thing, suit_name } = props.row
  return [party, thing, note && `借据 ${note}`].filter(Boolean).join('，') || suitLabel(suit_name)
})
const isNear = computed(() => {
  const { who, state, last } = props.row
  const isOwn = who === 'bank' && state === 'running'
  return isOwn && !!last && daysBetween(session.value!.today, last) <= NEAR_DAYS
})
const state = computed(() => {
  const { who, state, code } = props.row
  if (state === 'running') return undefined
  if (state === 'held')
    return { tone: 'info', word: code === 'enforce' ? '执行中' : '诉讼中' } as const
  if (who === 'court') return { tone: 'warn', word: '待询问法院' } as const
  return { tone: 'bad', word: state === 'over' ? '已届满' : '可能已届满' } as const
})
const other = computed(() => {
  const { who, state, last, latest } = props.row
  if (state === 'held') return last && '如本案撤诉或被驳回起诉，仍以该日为准'
  if (latest === last || who !== 'bank') return ''
  return latest ? `另有观点认为至${longDate(latest)}` : '届满日可能更晚，按该日办理'
})
</script>

<template>
  <li class="day" :class="{ marked: isMarked }" :aria-current="isMarked || undefined">
    <div>
      <h3>{{ row.kind }}</h3>
      <p class="note">{{ about }}</p>
    </div>
    <div>
      <p class="when">
        <DeadlineBadge v-if="isNear" :on="row.last!" :hour="row.time" long />
        <span v-else class="num">{{ row.last ? longDate(row.last) : '无期限' }}</span>
        <StatusBadge v-if="state && !row.rests_until" :tone="state.tone">{{
          state.word
        }}</StatusBadge>
      </p>
      <p v-if="other" class="note">{{ other }}</p>
      <p v-if="row.provisional && !isNear" class="note">该年度节假日安排尚未公布</p>
    </div>
    <div>
      <p v-if="row.state !== 'held'">{{ row.who === 'party' ? '对方：' : '' }}{{ row.todo }}</p>
      <p v-if="row.who !== 'court'" class="note">逾期后果：{{ row.loss }}。</p>
      <p v-if="row.at_stake" class="urgent">
        如本案撤诉或被驳回起诉，{{ row.at_stake }}项权利的期限已届满。
      </p>
      <p v-if="row.motion" class="soon">{{ row.motion }}</p>
      <p v-if="row.waits_for_review" class="soon">已申请放弃办理，待复核；同意前照常提醒。</p>
      <p v-if="row.rests_until" class="soft">
        已询问，{{ formatShortDate(row.rests_until) }}再次询问。
      </p>
      <LegalBasis :law="row.law" />
    </div>
    <ActionButtons
      v-if="run && row.acts?.length"
      :acts="row.acts"
      quiet
      :place="isOpen ? 'near' : 'folded'"
      :run="run"
    />
  </li>
</template>

<style scoped>
.day {
  display: grid;
  grid-template-columns: 190px 230px minmax(0, 1fr) 170px;
  gap: 8px 16px;
  align-items: start;
  padding: 9px 20px;
  border-top: 1px solid #e8ecef;
  font-size: var(--t-table);
  overflow-wrap: anywhere;
  scroll-margin: 80px;
}
.marked {
  background: var(--brand-soft);
  box-shadow: inset 3px 0 var(--brand);
}
.marked .note {
  color: var(--ink-2);
}
h3 {
  font-size: var(--t-table);
}
.when {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 8px;
}
.acts :deep(.row) {
  gap: 4px 14px;
}
.acts:has(form) {
  grid-column: 1 / -1;
}
@container (max-width: 1000px) {
  .day {
    grid-template-columns: 150px 210px minmax(0, 1fr);
    row-gap: 4px;
  }
  .acts {
    grid-column: 3;
  }
}
@container (max-width: 640px) {
  .day {
    display: block;
  }
}
</style>
