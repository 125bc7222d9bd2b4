<script setup lang="ts">
import { ref } from 'vue'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { keepDialogInput } from '../../common/unsaved-input'
import ChooseCourt from '../ui/ChooseCourt.vue'
import type { FilingReviewData } from './filing-review'
import ActionFormPanel from '../ui/ActionFormPanel.vue'

/** The form for transferring a filing to another court. Its date of first receipt is kept. */
const props = defineProps<{ filing: FilingReviewData }>()
const emit = defineEmits<{
  send: [body: { court: string; text: string }, name: string]
  close: []
}>()
const to = ref('')
const text = ref('')
keepDialogInput('transfer', { to, text })
const submitFilingTransfer = () => {
  const court = props.filing.courts.find((c) => c.code === to.value)
  if (court) emit('send', { court: court.code, text: text.value.trim() }, court.name)
}
useKeyboardShortcuts({ Enter: submitFilingTransfer, Escape: () => emit('close') })
</script>

<template>
  <ActionFormPanel
    name="移送"
    title="选择受移送法院"
    says="材料、核验结果和首次提交日一并移送，当事人无需重新提交。"
    @send="submitFilingTransfer"
  >
    <ChooseCourt v-model="to" :courts="filing.courts" />
    <template #send>
      <el-input
        v-model="text"
        maxlength="500"
        aria-label="移送理由"
        placeholder="理由（当事人可见）"
      />
      <el-button type="primary" native-type="submit" :disabled="!to"
        >移送<kbd>Enter</kbd></el-button
      >
      <el-button @click="$emit('close')">取消</el-button>
    </template>
  </ActionFormPanel>
</template>
