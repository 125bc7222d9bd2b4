<script setup lang="ts">
import { reactive } from 'vue'
import { postJson } from '../../common/client'
import DayField from '../../common/DayField.vue'
import { keepDialogInput } from '../../common/unsaved-input'
import { defendantActionsUrl, type Defendant, type CaseDefendants } from './defendant-actions'
import { useFormSubmission } from '../ui/form-submission'
import ActionFormPanel from '../ui/ActionFormPanel.vue'

/** The clerk's form for a power of attorney that was submitted at the counter. */
const props = defineProps<{ courtCase: CaseDefendants; defendant: Defendant }>()
const emit = defineEmits<{ close: [] }>()
const typed = reactive({ name: '', number: '', relation: '', until: '', powers: '' })
keepDialogInput(`agent ${props.defendant.place}`, { typed })
const { isSending, refusal, attempt } = useFormSubmission()
const submitPowerOfAttorney = () =>
  attempt(async () => {
    await postJson(defendantActionsUrl(props.courtCase, props.defendant), {
      act: 'appoint',
      ...typed,
    })
    emit('close')
  })
</script>

<template>
  <ActionFormPanel
    name="登记代理人"
    :title="`登记${defendant.label}的委托诉讼代理人`"
    says="请按授权委托书填写。另一名立案人员审核通过后，代理人方可查看本案。"
    @send="submitPowerOfAttorney"
  >
    <div class="fields">
      <label>姓名<input v-model="typed.name" /></label>
      <label>身份证号码<input v-model="typed.number" /></label>
      <label>与被告的关系<input v-model="typed.relation" placeholder="如律师、配偶" /></label>
      <label
        >代理权限<select v-model="typed.powers">
          <option value="general">一般授权</option>
          <option value="special">特别授权</option>
        </select></label
      >
      <label>委托截止日期<DayField v-model="typed.until" /></label>
    </div>
    <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
    <template #send>
      <el-button type="primary" native-type="submit" :loading="isSending">登记代理人</el-button>
      <el-button @click="$emit('close')">取消</el-button>
    </template>
  </ActionFormPanel>
</template>

<style scoped src="../ui/form-fields.css"></style>
