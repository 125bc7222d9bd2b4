<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import ActionButton from './ActionButton.vue'
import { saveDraft } from './form-draft'
import { suit } from './suit'
import { isFullyLoaded, loadCaseAndRestorePage } from './session'

/**
 * This component switches between the defendants that the user acts for. For example, a shop's
 * operator who also guaranteed its loan counts as two defendants and files two defences.
 */
const router = useRouter()
const others = computed(() => suit.value.seats.filter((seat) => seat.place !== suit.value.place))
const switchToDefendant = (participantNumber: number) =>
  saveDraft().then(() => loadCaseAndRestorePage(router, participantNumber))
</script>

<template>
  <section v-if="others.length && isFullyLoaded" class="card">
    <h2>每名被告要分别答复</h2>
    <div class="body">
      <ActionButton
        v-for="seat in others"
        :key="seat.place"
        :does="() => switchToDefendant(seat.place)"
        quiet
        >改办{{ seat.name }}的事</ActionButton
      >
    </div>
  </section>
</template>
