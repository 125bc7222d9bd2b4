<script setup lang="ts">
import { ref } from 'vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { postJson } from '../../common/client'
import { actionsAt, type Case, type CaseRequest } from './cases'
import { useSending } from '../ui/sending'
import ActionPanel from '../ui/ActionPanel.vue'

/** The form by which a judge declines a mediation request (调解书), with a reason but no ruling. */
const props = defineProps<{ one: Case; request: CaseRequest }>()
const emit = defineEmits<{ close: [] }>()
const reason = ref('')
const { isSending, refusal, attempt } = useSending()
const send = () =>
  attempt(async () => {
    const { version } = props.request
    await postJson(actionsAt(props.one, props.request), {
      act: 'refuse',
      version,
      text: reason.value,
    })
    sendAttemptCount.value++
    emit('close')
  })
</script>

<template>
  <ActionPanel
    name="不予调解"
    title="不按该方案调解，继续审理"
    says="不作裁定，提交后不能撤销。原告可以看到理由，也可以重新申请。"
    @send="send"
  >
    <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
    <template #send>
      <el-input v-model="reason" maxlength="500" aria-label="理由" placeholder="理由（原告可见）" />
      <el-button type="primary" native-type="submit" :disabled="!reason.trim()" :loading="isSending"
        >不予调解</el-button
      >
      <el-button @click="$emit('close')">取消</el-button>
    </template>
  </ActionPanel>
</template>

<style scoped src="../ui/fields.css"></style>
