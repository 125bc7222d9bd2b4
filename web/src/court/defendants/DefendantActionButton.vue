<script setup lang="ts">
import {
  queueDefendantAction,
  isDefendantActionPending,
  type CaseKey,
  type DefendantActionRequest,
} from './defendant-actions'

/** A button for an action on a defendant that needs no form. */
defineProps<{
  courtCase: CaseKey & { changes: number }
  defendant: { place: number; name: string }
  says: string
  order: DefendantActionRequest
}>()
</script>

<template>
  <el-button
    size="small"
    :disabled="isDefendantActionPending(courtCase, defendant, order)"
    @click="queueDefendantAction(courtCase, defendant, says, order)"
    >{{ says }}</el-button
  >
</template>
