<script setup lang="ts">
import { monthDay } from '../common/format'
import type { Schemas } from './client'
import LinkRow from './LinkRow.vue'
import { submissionStatusText } from './display-text'

defineProps<{ title: string; papers: Schemas['Paper'][] }>()
</script>

<template>
  <section v-if="papers.length" class="card">
    <h2>{{ title }}</h2>
    <LinkRow
      v-for="one in [...papers].reverse()"
      :key="one.number"
      :title="one.label"
      :to="`/sent/${one.number}`"
    >
      {{ monthDay(one.came_on) }}收到，{{ submissionStatusText(one) }}
    </LinkRow>
  </section>
</template>
