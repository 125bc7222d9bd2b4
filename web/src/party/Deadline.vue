<script setup lang="ts">
import HolidayNote from '../common/HolidayNote.vue'
import { formatDateWithYearIfFar, daysLeftText } from '../common/format'
import { suit } from './suit'

defineProps<{ label: string; on: string }>()
</script>

<template>
  <p class="by">
    <small>{{ label }}</small><b class="num">{{ formatDateWithYearIfFar(suit.today, on) }}</b
    ><i>{{ daysLeftText(suit.today, on) }}</i
    ><HolidayNote :on="on" />
  </p>
</template>
