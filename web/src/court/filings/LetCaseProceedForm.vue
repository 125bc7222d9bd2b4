<script setup lang="ts">
import { ref } from 'vue'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { keepDialogInput } from '../../common/unsaved-input'
import ActionFormPanel from '../ui/ActionFormPanel.vue'

/** The form by which a judge lets a case proceed after the clerk has referred it for review. */
const emit = defineEmits<{ send: [reason: string]; close: [] }>()
const reason = ref('')
keepDialogInput('uphold', { reason })
const submitReasonToProceed = () => reason.value.trim() && emit('send', reason.value.trim())
useKeyboardShortcuts({ Escape: () => emit('close') })
</script>

<template>
  <ActionFormPanel
    name="继续审理"
    title="应当受理，继续审理"
    says="不应受理的，请通过“作出裁定”驳回起诉。"
    @send="submitReasonToProceed"
  >
    <template #send>
      <el-input
        v-model="reason"
        maxlength="500"
        aria-label="理由"
        placeholder="理由（当事人可见）"
      />
      <el-button type="primary" native-type="submit" :disabled="!reason.trim()"
        >继续审理<kbd>Enter</kbd></el-button
      >
      <el-button @click="$emit('close')">返回</el-button>
    </template>
  </ActionFormPanel>
</template>
