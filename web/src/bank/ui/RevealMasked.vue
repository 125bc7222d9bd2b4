<script setup lang="ts">
import { onUnmounted, ref } from 'vue'
import type { components } from '../../api/bank'
import { getDataOrThrow } from '../../common/client'
import { hasPermission } from '../../common/session'
import { bank } from '../api-client'

/** Asks the user for a reason, and then shows the full value of a masked field for one minute. */
const props = defineProps<{ field: components['schemas']['MaskedField'] }>()
const SHOWN_MS = 60_000
const REASONS = ['核对身份', '联系客户', '办理诉讼', '客户要求']
const isAsking = ref(false)
const text = ref('')
const error = ref('')
let timer = 0

/**
 * Fetches the field's unmasked value. If no reason is given, the server refuses, and a dialog then
 * asks the user to type one.
 */
const revealMaskedValue = async (reason?: string) => {
  isAsking.value = false
  error.value = ''
  try {
    text.value = (
      await getDataOrThrow(bank.POST('/api/reveal', { body: { ...props.field, reason } }))
    ).text
    timer = window.setTimeout(() => (text.value = ''), SHOWN_MS)
  } catch (refusal) {
    error.value = (refusal as Error).message
  }
}
onUnmounted(() => clearTimeout(timer))
</script>

<template>
  <span v-if="hasPermission('reveal')" class="reveal no-print">
    <b v-if="text" role="status">{{ text }}</b>
    <span v-else-if="isAsking" role="group" aria-label="查看理由">
      查看理由：
      <el-button
        v-for="reason in REASONS"
        :key="reason"
        size="small"
        @click="revealMaskedValue(reason)"
        >{{ reason }}</el-button
      >
      <el-button size="small" @click="revealMaskedValue()">其他</el-button>
      <el-button size="small" link @click="isAsking = false">取消</el-button>
    </span>
    <el-button v-else size="small" type="primary" link @click="isAsking = true"
      >查看完整信息</el-button
    >
    <span v-if="error" class="refusal" role="alert">{{ error }}</span>
  </span>
</template>

<style scoped>
.reveal {
  margin-left: 8px;
}
.refusal {
  display: block;
  color: var(--bad);
}
</style>
