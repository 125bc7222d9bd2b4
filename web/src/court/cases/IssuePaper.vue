<script setup lang="ts">
import { computed, ref } from 'vue'
import { useKeyboardShortcuts } from '../../common/keyboard'
import type { RulingOrNoticeAction } from '../filings/pending-actions'
import PickPdf from '../ui/PickPdf.vue'
import ActionPanel from '../ui/ActionPanel.vue'

/**
 * An action that issues a court document: a judge's ruling or a clerk's notice. It always needs the
 * PDF, and has no keyboard shortcut.
 */
export interface PaperAction {
  act: RulingOrNoticeAction
  /** The button's label, such as 裁定准许撤诉. */
  name: string
  /** The motion that the ruling decides, if any. */
  request?: { reference: string; version: number }
}
const props = defineProps<{
  title: string
  says: string
  /** The document's name, such as 裁定书. */
  paper: string
  acts: PaperAction[]
  isSending: boolean
}>()
const emit = defineEmits<{ send: [act: PaperAction, text: string, file: File]; close: [] }>()
const at = ref(0)
const act = computed(() => props.acts[at.value] ?? props.acts[0]!)
const text = ref('')
const file = ref<File>()
const canSend = computed(() => !!file.value && !props.isSending)
useKeyboardShortcuts({ Escape: () => emit('close') })

const send = () => {
  if (file.value && canSend.value) emit('send', act.value, text.value.trim(), file.value)
}
</script>

<template>
  <ActionPanel :name="title" :title="title" :says="says">
    <el-radio-group v-if="acts.length > 1" v-model="at" aria-label="处理方式">
      <el-radio v-for="(a, i) in acts" :key="a.name" :value="i">{{ a.name }}</el-radio>
    </el-radio-group>
    <PickPdf v-model="file" :paper="paper" />
    <template #send>
      <el-input v-model="text" maxlength="500" aria-label="说明" placeholder="说明（选填）" />
      <el-button type="primary" :disabled="!canSend" :loading="isSending" @click="send"
        >{{ act.name }}<template v-if="act.act !== 'notice'">，发出{{ paper }}</template></el-button
      >
      <el-button @click="$emit('close')">取消</el-button>
    </template>
  </ActionPanel>
</template>
