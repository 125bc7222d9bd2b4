<script setup lang="ts">
import { computed } from 'vue'
import HolidayNote from '../../common/HolidayNote.vue'
import StatusBadge, { type Tone } from '../../common/StatusBadge.vue'
import { daysBetween, daysLeftText, chineseWeekday } from '../../common/format'
import { session } from '../../common/session'
import { formatShortDate } from './short-date'

/** A deadline's badge: red if the deadline is within two days, and amber if within a week. */
const props = defineProps<{ on: string; hour?: string; short?: boolean; long?: boolean }>()
const days = computed(() => daysBetween(session.value!.today, props.on))
const tone = computed<Tone>(() => (days.value <= 2 ? 'bad' : days.value <= 7 ? 'warn' : 'wait'))
const says = computed(() => {
  if (props.hour) return `${days.value ? formatShortDate(props.on) : '今天'} ${props.hour}`
  if (days.value === 0) return props.short ? '今天' : '今日 24:00 前'
  if (props.short) return formatShortDate(props.on)
  if (props.long)
    return `${formatShortDate(props.on)}，${daysLeftText(session.value!.today, props.on)}`
  return days.value > 14
    ? formatShortDate(props.on)
    : `${formatShortDate(props.on)} 周${chineseWeekday(props.on)}`
})
</script>

<template>
  <StatusBadge :tone="tone" plain clock :title="daysLeftText(session!.today, on)" class="num"
    >{{ says }}<HolidayNote v-if="long && !hour" :on="on" short
  /></StatusBadge>
</template>
