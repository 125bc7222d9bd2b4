<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import DayField from '../../common/DayField.vue'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { session } from '../../common/session'
import type { Case, Step } from './cases'
import DomicileQuestion from './DomicileQuestion.vue'
import PickPdf from '../ui/PickPdf.vue'
import ActionPanel from '../ui/ActionPanel.vue'

/**
 * The form for a docket step that the case system does not report. The server defines the steps.
 */
const props = defineProps<{
  forms: Case['forms']
  parties: Case['parties']
  known: Step
  isSending: boolean
  canMediate?: boolean
}>()
const emit = defineEmits<{
  send: [says: string, step: Step, paper?: File]
  domicile: [party: number, result: string]
  mediate: []
  close: []
}>()
const today = session.value?.today ?? ''
const code = ref(props.known.code)
const said = reactive<Record<string, string | number>>({ on: today, ...props.known })
const paper = ref<File>()
const form = computed(() => props.forms.find((f) => f.code === code.value))
const isHearing = computed(() => code.value === 'hearing')
watch(code, () => {
  for (const name of Object.keys(said)) delete said[name]
  paper.value = undefined
  said.on = isHearing.value ? '' : today
})
/** The service steps that start a period whose length depends on the party's domicile. */
const SERVICES = ['served', 'jurisdiction_ruled', 'decision_served', 'appeal_served']
const asked = computed(() =>
  SERVICES.includes(code.value)
    ? props.parties.find((p) => `${p.place}` === `${said.party}` && p.domicile_question)
    : undefined,
)
const domicile = ref('')
watch(
  () => asked.value?.place,
  () => (domicile.value = ''),
)
const isWhole = computed(
  () =>
    !!form.value &&
    !!said.on &&
    (!!paper.value || !form.value.needs_paper) &&
    form.value.fields.every((f) => !f.is_needed || `${said[f.name] ?? ''}`.trim()),
)
/** Whether the entered result is a court-mediated settlement (调解书), which has its own form. */
const isMediation = computed(() => props.canMediate && said.result === 'mediation')
const send = () => {
  if (isMediation.value) return emit('mediate')
  if (!form.value || !isWhole.value || props.isSending) return
  const members = ['on', ...form.value.fields.map((f) => f.name)]
  const step = Object.fromEntries(members.map((name) => [name, `${said[name] ?? ''}`.trim()]))
  if (asked.value && domicile.value) emit('domicile', asked.value.place, domicile.value)
  emit('send', `登记“${form.value.label}”`, { ...step, code: code.value }, paper.value)
}
useKeyboardShortcuts({ Escape: () => emit('close') })
</script>

<template>
  <ActionPanel
    name="补录流程节点"
    title="补录办案系统未同步的流程节点"
    says="登记后原告即可查看，其期限按所填日期计算。登记有误的，可在流程记录中撤销。"
    @send="send"
  >
    <div class="fields">
      <label
        >流程节点<select v-model="code">
          <option value="" disabled>请选择</option>
          <option v-for="f in forms" :key="f.code" :value="f.code">{{ f.label }}</option>
        </select></label
      >
      <template v-if="form">
        <label
          >{{ isHearing || code === 'heard' ? '开庭日期' : '发生日期'
          }}<DayField v-model="said.on" :latest="isHearing ? undefined : today"
        /></label>
        <label v-for="f in form.fields" :key="f.name" :class="{ wide: f.name === 'text' }"
          >{{ f.label }}{{ f.is_needed ? '' : '（选填）' }}
          <select v-if="f.choices" v-model="said[f.name]">
            <option v-if="!f.is_needed && f.choices.every((c) => c.value)" value="">不选</option>
            <option v-for="c in f.choices" :key="c.value" :value="c.value">{{ c.label }}</option>
          </select>
          <DayField v-else-if="f.kind === 'date'" v-model="said[f.name]" />
          <input v-else v-model="said[f.name]" :type="f.kind" maxlength="500" />
        </label>
        <DomicileQuestion
          v-if="asked"
          v-model="domicile"
          :name="asked.label"
          :why="asked.domicile_question!"
        />
      </template>
    </div>
    <p v-if="code === 'sent_up'" class="soft">
      登记后，上一级法院的立案人员和法官即可查阅、下载本案案卷。撤销该记录的，不能再查阅。
    </p>
    <p v-if="code === 'appeal_withdrawn'" class="soft">
      日期请填二审法院准许撤回或按撤回上诉处理的裁定送达之日。
    </p>
    <p v-if="said.result === 'judgment'" class="soft">
      本人在“争议焦点”中保存的认定将随判决记入流程记录，当事人可见。
    </p>
    <p v-if="isMediation" class="soft">调解书须连同分期等条款一并登记，并可先下载草稿。</p>
    <PickPdf
      v-else-if="form"
      :key="code"
      v-model="paper"
      :paper="form?.needs_paper ? '文书' : '附件'"
    />
    <template #send>
      <el-button v-if="isMediation" type="primary" native-type="submit">前往出具调解书</el-button>
      <el-button
        v-else
        type="primary"
        native-type="submit"
        :disabled="!isWhole"
        :loading="isSending"
        >{{ paper ? '登记并发出文书' : '登记' }}</el-button
      >
      <el-button @click="$emit('close')">取消</el-button>
    </template>
  </ActionPanel>
</template>

<style scoped src="../ui/fields.css"></style>
