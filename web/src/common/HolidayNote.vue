<script setup lang="ts">
import { session } from './session'

/** Marks a last day that holidays still to be announced may move. */
defineProps<{ on?: string | null; short?: boolean }>()
</script>

<template>
  <small v-if="on && parseInt(on) > (session?.holidays_until ?? Infinity)">{{
    short ? '（节假日尚未公布）' : '（该年度节假日安排尚未公布）'
  }}</small>
</template>
