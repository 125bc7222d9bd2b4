<script setup lang="ts">
import { computed, onMounted, ref, shallowRef, useId, watch } from 'vue'
import type { components } from '../../api/bank'
import EmptyState from '../../common/EmptyState.vue'
import DeductedPayments from '../../common/paper-form/DeductedPayments.vue'
import OperativePartForm from '../../common/paper-form/OperativePartForm.vue'
import type { PaperForm } from '../../common/paper-form/paper-check'
import ActionForm from '../case/ActionForm.vue'
import { useCase } from '../case/use-case'
import { judgmentSeries as series } from './next-judgment'
import FormField from '../ui/FormField.vue'
import { sendAction } from '../ui/send-action'
import type { Field, PageAction, Values } from '../ui/types'

/** The officer enters, accepts or corrects an operative part beside its paper, which he may upload. */
const props = defineProps<{
  reference: string
  action: PageAction
  send: (action: PageAction, values: Values) => Promise<unknown>
}>()
const emit = defineEmits<{ close: [] }>()
type Question = components['schemas']['DeductionQuestion']
type Reading = { fields: Field[]; paper_form: PaperForm; paper?: string; deduction?: Question }
const id = useId()
const url = `/api/suits/${props.reference}/judged`
const form = shallowRef<Reading>()
const error = ref('')

/** The typed sums decide whether the officer is asked about payments. */
const question = shallowRef<Question>()
const deduction = ref<InstanceType<typeof DeductedPayments>>()
let newestReading = 0
const readPaper = async (answers: Values) => {
  const own = ++newestReading
  const reading = await sendAction<Reading>(`${url}/reading`, props.action, answers)
  if (own === newestReading) question.value = reading.deduction
  return reading
}
const openForm = async () => {
  form.value = undefined
  error.value = ''
  try {
    form.value = await readPaper({ opening: '1' })
  } catch (refused) {
    error.value = (refused as Error).message
  }
}
onMounted(openForm)

/** The form is held against the decision's date, so a missing one is asked for first. */
const theCase = useCase()
const dates = computed(() =>
  theCase.stages.flatMap(({ acts }) => acts).find(({ key, main }) => key === 'dates' && main),
)
watch(dates, (now, before) => before && !now && void openForm())

const PAPER_REASON = { key: 'paper_reason', label: '采用该文书的理由' }
const uploadField = computed<Field>(() => ({
  key: 'proof',
  kind: 'file',
  label: form.value?.paper ? '另传文书' : '上传文书',
  hint: '多页的请合为一个 PDF。上传后，系统按文书重新填写各栏目。',
}))
const files = shallowRef<File[]>([])
const [fileNames, paperReason, uploadRefusal] = [ref(''), ref(''), ref('')]
const isUploading = ref(false)
const uploadPaper = async (chosen: File[]) => {
  files.value = chosen
  isUploading.value = true
  const reason: Values = paperReason.value ? { paper_reason: paperReason.value } : {}
  try {
    await sendAction(url, { key: 'paper', name: '上传文书' }, reason, { proof: chosen })
    fileNames.value = paperReason.value = uploadRefusal.value = ''
    await openForm()
  } catch (refused) {
    uploadRefusal.value = (refused as Error).message
  }
  isUploading.value = false
}
</script>

<template>
  <div>
    <ActionForm
      v-if="dates"
      :action="{ ...dates, name: '保存日期，核对判项' }"
      :run="theCase.send"
      @close="dates && emit('close')"
    />
    <EmptyState v-else-if="error" kind="error" title="表单加载失败" :says="error">
      <el-button size="small" @click="openForm">重试</el-button>
      <el-button size="small" text @click="emit('close')">取消</el-button>
    </EmptyState>
    <EmptyState v-else-if="!form" kind="loading" />
    <OperativePartForm
      v-else
      :form="form"
      :name="action.name"
      :paper-url="form.paper"
      :send="(answers) => send(action, { ...answers, ...deduction?.answers() })"
      :check="readPaper"
      @done="emit('close')"
      @close="emit('close')"
    >
      <p v-if="series?.next.suit === reference" role="status">
        已登记{{ series.entered.who }}的判项。本件：<b>{{ series.next.who }}</b
        >，尚余 {{ series.left }} 件。
      </p>
      <p v-if="action.says" class="soft">{{ action.says }}</p>
      <FormField
        v-if="!form.paper || form.paper_form.state === 'unreadable'"
        :id="`${id}proof`"
        v-model="fileNames"
        :field="uploadField"
        @files="uploadPaper"
      />
      <p v-if="isUploading" role="status">正在读取文书</p>
      <p v-else-if="uploadRefusal" class="urgent" role="alert">{{ uploadRefusal }}</p>
      <template v-if="uploadRefusal.includes(PAPER_REASON.label)">
        <FormField :id="`${id}reason`" v-model="paperReason" :field="PAPER_REASON" />
        <p>
          <el-button :disabled="!paperReason || isUploading" @click="uploadPaper(files)"
            >采用该文书</el-button
          >
        </p>
      </template>
      <template #end>
        <DeductedPayments v-if="question" ref="deduction" :question="question" />
      </template>
    </OperativePartForm>
  </div>
</template>
