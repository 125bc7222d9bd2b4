<script setup lang="ts">
import { ref } from 'vue'
import { postJson } from '../../common/client'
import { defendantActionsUrl, type Defendant, type CaseDefendants } from './defendant-actions'
import { useFormSubmission } from '../ui/form-submission'
import ActionFormPanel from '../ui/ActionFormPanel.vue'

/**
 * Issues the access code with which a defendant or their agent signs in to the defendants' website.
 * The code is displayed only once.
 */
const props = defineProps<{
  courtCase: CaseDefendants
  defendant: Defendant
  agent?: Defendant['agents'][number]
}>()
defineEmits<{ close: [] }>()
const code = ref('')
const { isSending, refusal, attempt } = useFormSubmission()
const issueAccessCode = () =>
  attempt(async () => {
    const answer = await postJson(defendantActionsUrl(props.courtCase, props.defendant), {
      act: 'hand_out',
      agent: props.agent?.id,
    })
    code.value = (answer as { code: string }).code
  })
</script>

<template>
  <ActionFormPanel
    name="发放访问码"
    :title="`向${(agent ?? defendant).name}发放访问码`"
    says="请先当面核对身份证件。新的访问码生成后，原访问码失效。"
    @send="issueAccessCode"
  >
    <div class="fields">
      <p>案号<br />{{ courtCase.case_number }}</p>
      <p>证件号码<br />{{ (agent ?? defendant).number }}</p>
      <p v-if="code">
        访问码<br /><output class="num" aria-label="访问码">{{ code }}</output>
      </p>
      <p v-if="code" class="wide">访问码仅显示一次。请告知本人在当事人页面填写以上三项。</p>
    </div>
    <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
    <template #send>
      <el-button v-if="!code" type="primary" native-type="submit" :loading="isSending"
        >已核对身份，生成访问码</el-button
      >
      <el-button @click="$emit('close')">{{ code ? '关闭' : '取消' }}</el-button>
    </template>
  </ActionFormPanel>
</template>

<style scoped src="../ui/form-fields.css"></style>
<style scoped>
output {
  font-size: var(--t-title);
  font-weight: 600;
}
</style>
