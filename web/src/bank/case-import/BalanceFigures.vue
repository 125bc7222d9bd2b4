<script setup lang="ts">
import { formatYuan } from '../../common/format'
import type { Balance } from './month'

/** One balance in the month's reconciliation. */
defineProps<{ figures: Balance['now'] }>()
</script>

<template>
  <span class="num">{{ formatYuan(figures.total) }}</span>
  <p class="note">本金 {{ formatYuan(figures.principal) }}</p>
  <p class="note">{{ figures.on }}</p>
</template>
