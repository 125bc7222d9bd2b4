<script setup lang="ts">
import { computed, ref } from 'vue'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { keepDialogInput } from '../../common/unsaved-input'
import type { RulingOrNoticeAction } from '../filings/filing-actions'
import PdfFilePicker from '../ui/PdfFilePicker.vue'
import ActionFormPanel from '../ui/ActionFormPanel.vue'

/**
 * A ruling or notice that the user can choose to issue in this form. Issuing it always requires the
 * document's PDF, and has no keyboard shortcut.
 */
export interface RulingOrNoticeOption {
  act: RulingOrNoticeAction
  /** The button's label, such as 裁定准许撤诉 (allow the withdrawal of the suit). */
  name: string
  /** The motion that the ruling decides, if any. */
  request?: { reference: string; version: number }
  /** Why a PDF that the server doubts is the right one. */
  paperReason?: string
}
const props = defineProps<{
  title: string
  says: string
  /** The name of the document to upload, such as 裁定书 (written ruling). */
  documentName: string
  acts: RulingOrNoticeOption[]
  isSending: boolean
}>()
const emit = defineEmits<{
  send: [act: RulingOrNoticeOption, text: string, file: File]
  close: []
}>()
const selectedIndex = ref(0)
const act = computed(() => props.acts[selectedIndex.value] ?? props.acts[0]!)
const text = ref('')
const file = ref<File>()
const paperReason = ref('')
const subject = props.acts.map(({ name, request }) => name + (request?.reference ?? '')).join()
keepDialogInput(`ruling ${subject}`, { selectedIndex, text, file, paperReason })
const canSend = computed(() => !!file.value && !props.isSending)
useKeyboardShortcuts({ Escape: () => emit('close') })

const submitRulingOrNotice = () => {
  if (file.value && canSend.value)
    emit('send', { ...act.value, paperReason: paperReason.value }, text.value.trim(), file.value)
}
</script>

<template>
  <ActionFormPanel :name="title" :title="title" :says="says">
    <el-radio-group v-if="acts.length > 1" v-model="selectedIndex" aria-label="处理方式">
      <el-radio v-for="(a, i) in acts" :key="a.name" :value="i">{{ a.name }}</el-radio>
    </el-radio-group>
    <PdfFilePicker v-model="file" v-model:reason="paperReason" :document-name="documentName" />
    <template #send>
      <el-input v-model="text" maxlength="500" aria-label="说明" placeholder="说明（选填）" />
      <el-button
        type="primary"
        :disabled="!canSend"
        :loading="isSending"
        @click="submitRulingOrNotice"
        >{{ act.name
        }}<template v-if="act.act !== 'notice'">，发出{{ documentName }}</template></el-button
      >
      <el-button @click="$emit('close')">取消</el-button>
    </template>
  </ActionFormPanel>
</template>
