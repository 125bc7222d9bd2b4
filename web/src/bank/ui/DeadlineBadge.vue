<script setup lang="ts">
import { computed } from 'vue'
import StatusBadge, { type Tone } from '../../common/StatusBadge.vue'
import { daysBetween, daysLeftText, chineseWeekday } from '../../common/format'
import { session } from '../../common/session'
import { day } from './day'

/** A deadline's badge: red within two days, and amber within a week. */
const props = defineProps<{ on: string; hour?: string; short?: boolean; long?: boolean }>()
const days = computed(() => daysBetween(session.value!.today, props.on))
const tone = computed<Tone>(() => (days.value <= 2 ? 'bad' : days.value <= 7 ? 'warn' : 'wait'))
const says = computed(() => {
  if (props.hour) return `${days.value ? day(props.on) : '今天'} ${props.hour}`
  if (days.value === 0) return props.short ? '今天' : '今日 24:00 前'
  if (props.short) return day(props.on)
  if (props.long) return `${day(props.on)}，${daysLeftText(session.value!.today, props.on)}`
  return days.value > 14 ? day(props.on) : `${day(props.on)} 周${chineseWeekday(props.on)}`
})
</script>

<template>
  <StatusBadge :tone="tone" plain clock :title="daysLeftText(session!.today, on)" class="num">{{
    says
  }}</StatusBadge>
</template>
