<script setup lang="ts">
import { ref } from 'vue'
import { sendAttemptCount } from '../../common/pending-actions'
import { postJson } from '../../common/client'
import { keepDialogInput } from '../../common/unsaved-input'
import { motionActionsUrl, type CourtCase, type CaseMotion } from './case-actions'
import { useFormSubmission } from '../ui/form-submission'
import ActionFormPanel from '../ui/ActionFormPanel.vue'

/** The form by which a judge declines a mediation request (调解书), with a reason but no ruling. */
const props = defineProps<{ courtCase: CourtCase; request: CaseMotion }>()
const emit = defineEmits<{ close: [] }>()
const reason = ref('')
keepDialogInput('decline mediation', { reason })
const { isSending, refusal, attempt } = useFormSubmission()
const declineMediationRequest = () =>
  attempt(async () => {
    const { version } = props.request
    await postJson(motionActionsUrl(props.courtCase, props.request), {
      act: 'refuse',
      version,
      text: reason.value,
    })
    sendAttemptCount.value++
    emit('close')
  })
</script>

<template>
  <ActionFormPanel
    name="不予调解"
    title="不按该方案调解，继续审理"
    says="不作裁定，提交后不能撤销。原告可以看到理由，也可以重新申请。"
    @send="declineMediationRequest"
  >
    <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
    <template #send>
      <el-input v-model="reason" maxlength="500" aria-label="理由" placeholder="理由（原告可见）" />
      <el-button type="primary" native-type="submit" :disabled="!reason.trim()" :loading="isSending"
        >不予调解</el-button
      >
      <el-button @click="$emit('close')">取消</el-button>
    </template>
  </ActionFormPanel>
</template>

<style scoped src="../ui/form-fields.css"></style>
