<script setup lang="ts">
import { computed } from 'vue'
import { businessStatus } from '../business-status'

/** Warns that a customer's grievance about this loan is still open. It does not block the suit. */
const props = defineProps<{ loan?: string }>()
const open = computed(() =>
  businessStatus.value?.open_grievances.find(({ loan }) => loan === props.loan),
)
</script>

<template>
  <RouterLink v-if="open" :to="`/grievances?item=${open.key}`">有未办结的投诉</RouterLink>
</template>
