<script setup lang="ts">
import { computed, ref } from 'vue'
import { useKeys } from '../common/keys'
import type { PaperOrder } from './held'
import Sheet from './Sheet.vue'

/** A judge's act takes effect by its ruling, and the clerk's notice is a paper too: there is none
 * without the PDF, and none by a key. */
export interface PaperAct {
  act: PaperOrder
  /** 裁定准许撤诉 */
  name: string
  /** Of what was asked of the suit, where the ruling is about that. */
  request?: { reference: string; version: number }
}
const props = defineProps<{
  title: string
  says: string
  /** 裁定书 */
  paper: string
  acts: PaperAct[]
  isSending: boolean
}>()
const emit = defineEmits<{ send: [act: PaperAct, text: string, file: File]; close: [] }>()
const MB_MAX = 20
const at = ref(0)
const act = computed(() => props.acts[at.value] ?? props.acts[0]!)
const text = ref('')
const file = ref<File>()
const why = ref('')
const canSend = computed(() => !!file.value && !why.value && !props.isSending)
useKeys({ Escape: () => emit('close') })

const take = async (event: Event) => {
  file.value = (event.target as HTMLInputElement).files?.[0]
  why.value = ''
  if (!file.value) return
  if ((await file.value.slice(0, 5).text()) !== '%PDF-')
    why.value = `这不是 PDF 文件。请把${props.paper}另存为 PDF 再选。`
  else if (file.value.size > MB_MAX * 1024 * 1024)
    why.value = `${props.paper}超过 ${MB_MAX} MB。请降低扫描的清晰度再选。`
}
const send = () => {
  if (file.value && canSend.value) emit('send', act.value, text.value.trim(), file.value)
}
</script>

<template>
  <Sheet :name="title" :title="title" :says="says">
    <el-radio-group v-if="acts.length > 1" v-model="at">
      <el-radio v-for="(a, i) in acts" :key="a.name" :value="i">{{ a.name }}</el-radio>
    </el-radio-group>
    <label class="file"
      ><input class="sr" type="file" accept="application/pdf,.pdf" @change="take" /><span
        class="pick"
        >选择{{ paper }}（PDF）</span
      >{{ file?.name ?? '还没有选' }}</label
    >
    <p v-if="why" class="why" role="alert">{{ why }}</p>
    <template #send>
      <el-input v-model="text" maxlength="500" aria-label="说明" placeholder="说明，可以不写" />
      <el-button type="primary" :disabled="!canSend" :loading="isSending" @click="send"
        >{{ act.name }}<template v-if="act.act !== 'notice'">，发出{{ paper }}</template></el-button
      >
      <el-button @click="$emit('close')">取消</el-button>
    </template>
  </Sheet>
</template>

<style scoped>
.file {
  display: flex;
  align-items: center;
  gap: 12px;
  margin: 10px 0;
}
.pick {
  padding: 5px 14px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  cursor: pointer;
}
.sr:focus-visible + .pick {
  outline: 3px solid #e0a100;
}
.why {
  color: var(--bad);
  margin-bottom: 10px;
}
</style>
