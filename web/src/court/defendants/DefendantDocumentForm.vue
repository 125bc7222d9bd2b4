<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { postForm } from '../../common/client'
import DayField from '../../common/DayField.vue'
import { session } from '../../common/session'
import { keepDialogInput } from '../../common/unsaved-input'
import {
  defendantsPagePath,
  type Defendant,
  type CaseDefendants,
  type Repayment,
} from './defendant-actions'
import PdfFilePicker from '../ui/PdfFilePicker.vue'
import EditableRepaymentList from '../dispute/EditableRepaymentList.vue'
import { useFormSubmission } from '../ui/form-submission'
import ActionFormPanel from '../ui/ActionFormPanel.vue'

/** The clerk's form for a defendant's document that came by post or at the counter. */
const props = defineProps<{ courtCase: CaseDefendants; defendant: Defendant }>()
const emit = defineEmits<{ close: [] }>()
const KINDS = {
  answer: '答辩状',
  challenge: '管辖权异议',
  dispute: '质证意见',
  hand_in: '证据',
  propose: '调解申请',
  request: '其他申请',
  address: '送达地址确认书',
  appeal: '上诉状',
}
const REQUESTS = {
  appraisal: '申请鉴定',
  postponement: '申请延期',
  witness: '申请证人出庭',
  order: '申请调查取证',
}
const POINTS = { true: '真实性', lawful: '合法性', relevant: '关联性' }
const STANCES = [
  ['未表态', null],
  ['无异议', true],
  ['有异议', false],
] as const
const PAID_ROW = 'D8'

const kinds = computed(() =>
  Object.entries(KINDS).filter(([code]) =>
    code === 'appeal' ? props.defendant.takes_appeal : !props.defendant.is_closed,
  ),
)
const act = ref<keyof typeof KINDS | undefined>(props.defendant.is_closed ? 'appeal' : undefined)
const typed = reactive({
  on: '',
  text: '',
  name: '',
  what: '',
  row: '',
  item: '',
  points: [] as string[],
})
const contact = reactive({ address: '', receiver: '', phone: '', employer: '' })
const replies = reactive(
  [...props.courtCase.rows, { row: 'other', what: '其他事项（免责、减责事由）' }].map((row) => ({
    ...row,
    agrees: null as boolean | null,
    text: '',
  })),
)
const paid = ref<Repayment[]>([])
const scan = ref<File>()
keepDialogInput(`paper ${props.defendant.place}`, { act, typed, contact, replies, paid, scan })
const isComplete = computed(() => act.value && typed.on && scan.value)

/**
 * Builds the defendant's statement of defence from the form rows that the clerk has filled in.
 * Returns undefined if no row is filled in, in which case the judge must read the scanned document.
 */
const buildStatementOfDefence = () => {
  const given = replies.filter((reply) => reply.agrees !== null)
  const { other, ...rows } = Object.fromEntries(
    given.map(({ row, agrees, text }) => [
      row,
      agrees ? { agrees } : { agrees, text, ...(row === PAID_ROW && { paid: paid.value }) },
    ]),
  )
  return given.length ? { rows, other } : undefined
}
const fieldsForDocumentType = () => {
  const { text, name, what, row, item, points } = typed
  if (act.value === 'answer') return { answer: buildStatementOfDefence() }
  if (act.value === 'address') return contact
  if (act.value === 'dispute') return { text, item, points }
  if (act.value === 'hand_in') return { text, name, rows: row ? [row] : undefined }
  return act.value === 'request' ? { text, what } : { text }
}
const { isSending, refusal, attempt } = useFormSubmission()
watch(scan, () => (refusal.value = ''))
const submitDefendantDocument = () =>
  attempt(async () => {
    if (!scan.value) return
    const form = new FormData()
    form.append(
      'event',
      JSON.stringify({ act: act.value, on: typed.on, ...fieldsForDocumentType() }),
    )
    form.append('paper/1', scan.value)
    await postForm(
      `/api/with-files${defendantsPagePath(props.courtCase)}/${props.defendant.place}`,
      form,
    )
    emit('close')
  })
</script>

<template>
  <ActionFormPanel
    name="录入纸质材料"
    :title="`录入${defendant.label}的纸质材料`"
    says="期限按收到日期计算。录入后即出具回执，不能撤销。"
    @send="submitDefendantDocument"
  >
    <div class="fields">
      <label>收到日期<DayField v-model="typed.on" :latest="session?.today" /></label>
      <label
        >材料类型<select v-model="act">
          <option v-for="[code, word] in kinds" :key="code" :value="code">{{ word }}</option>
        </select></label
      >
      <label v-if="act === 'request'"
        >申请事项<select v-model="typed.what">
          <option v-for="(word, code) in REQUESTS" :key="code" :value="code">{{ word }}</option>
        </select></label
      >
      <template v-if="act === 'dispute'">
        <label
          >原告证据<select v-model="typed.item">
            <option v-for="item in courtCase.items" :key="item.number" :value="item.number">
              {{ item.number }}. {{ item.name }}
            </option>
          </select></label
        >
        <div class="choices wide" role="group" aria-label="异议内容">
          异议内容<label v-for="(word, code) in POINTS" :key="code"
            ><input v-model="typed.points" type="checkbox" :value="code" /> {{ word }}</label
          >
        </div>
      </template>
      <template v-if="act === 'hand_in'">
        <label>证据名称<input v-model="typed.name" maxlength="60" /></label>
        <label
          >所涉事项（选填）<select v-model="typed.row">
            <option value="">未注明</option>
            <option v-for="r in courtCase.rows" :key="r.row" :value="r.row">{{ r.what }}</option>
          </select></label
        >
      </template>
      <template v-if="act === 'address'">
        <label class="wide">送达地址<input v-model="contact.address" /></label>
        <label>收件人（选填）<input v-model="contact.receiver" /></label>
        <label>联系电话（选填）<input v-model="contact.phone" /></label>
        <label>工作单位（选填）<input v-model="contact.employer" /></label>
      </template>
      <label v-else-if="act && act !== 'answer'" class="wide"
        >内容摘要（选填）<textarea v-model="typed.text" rows="2" maxlength="1000" />
      </label>
    </div>
    <p v-if="act === 'appeal'" class="soft">
      邮寄的，收到日期请填交邮日期。按期的上诉随即记入流程记录，逾期的待法官决定。
    </p>
    <PdfFilePicker v-model="scan" document-name="扫描件" takes-pictures />
    <div v-if="act === 'answer'" class="replies">
      <p class="soft">请按答辩状逐项录入。被告未写明的，保留“未表态”。</p>
      <div
        v-for="reply in replies"
        :key="reply.row"
        class="reply"
        role="group"
        :aria-label="reply.what"
        :data-row="reply.row"
      >
        <div class="choices">
          <span>{{ reply.what }}</span>
          <label v-for="[word, value] in STANCES" :key="word"
            ><input v-model="reply.agrees" type="radio" :name="reply.row" :value="value" />
            {{ word }}</label
          >
        </div>
        <template v-if="reply.agrees === false">
          <textarea
            v-model="reply.text"
            aria-label="事实和理由"
            placeholder="事实和理由"
            rows="2"
            maxlength="2000"
          />
          <EditableRepaymentList v-if="reply.row === PAID_ROW" v-model="paid" />
        </template>
      </div>
    </div>
    <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
    <template #send>
      <el-button type="primary" native-type="submit" :disabled="!isComplete" :loading="isSending"
        >录入并出具回执</el-button
      >
      <el-button @click="$emit('close')">取消</el-button>
    </template>
  </ActionFormPanel>
</template>

<style scoped src="../ui/form-fields.css"></style>
<style scoped>
.replies {
  margin-bottom: 12px;
}
.reply {
  padding: 3px 0;
  border-bottom: 1px solid var(--line);
}
.reply span {
  flex: 1;
}
</style>
