<script setup lang="ts">
import { computed } from 'vue'
import HolidayNote from '../common/HolidayNote.vue'
import { NoBreak } from '../common/NoBreak'
import { describeCourtFee, type CourtFee } from './court-fee-text'

/** The defendants' court fee, in the same words on the bank's and the court's pages. */
const props = defineProps<{ fee: CourtFee; today: string }>()
const text = computed(() => describeCourtFee(props.fee, props.today))
</script>

<template>
  <div class="fee" :class="{ partial: fee.by && fee.by >= today }">
    <b
      ><NoBreak>{{ text[0] }}</NoBreak></b
    >
    <HolidayNote :on="fee.by" />
    <p class="small">{{ text[1] }}</p>
  </div>
</template>

<style scoped>
.fee {
  margin-top: 12px;
}
b {
  white-space: pre-line;
}
</style>
