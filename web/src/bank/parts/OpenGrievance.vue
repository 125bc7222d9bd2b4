<script setup lang="ts">
import { computed } from 'vue'
import { workDue } from '../business'

/** Says that a complaint about this loan waits for the bank. It does not stop the suit. */
const props = defineProps<{ loan?: string }>()
const open = computed(() =>
  workDue('all').find(({ list, loan }) => list === 'grievances' && loan && loan === props.loan),
)
</script>

<template>
  <RouterLink v-if="open" :to="`/grievances?item=${open.key}`">有未办结的投诉</RouterLink>
</template>
