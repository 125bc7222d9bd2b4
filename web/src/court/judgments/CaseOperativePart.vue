<script setup lang="ts">
import { computed, onUnmounted, ref, watch } from 'vue'
import type { components } from '../../api/court'
import type { Values } from '../../bank/ui/types'
import { sendAttemptCount } from '../../common/pending-actions'
import { getDataOrThrow } from '../../common/client'
import { longDate, formatYuan } from '../../common/format'
import DeductedPayments from '../../common/paper-form/DeductedPayments.vue'
import OperativePartForm from '../../common/paper-form/OperativePartForm.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { caseDocumentUrl, type CourtCase } from '../cases/case-actions'
import { court } from '../client'
import { useDeductionQuestion } from './deduction-question'

/** Shows a decision's operative part (判项), with the judge's form to confirm or correct it. */
type ApiSchemas = components['schemas']
const props = defineProps<{
  courtCase: CourtCase
  operative: NonNullable<CourtCase['operative']>
}>()
const URL = '/api/cases/{organisation}/{reference}/operative'
const path = computed(() => ({
  organisation: props.courtCase.organisation,
  reference: props.courtCase.reference,
}))
const part = computed(() => props.operative.confirmed)
const name = computed(() => (part.value ? '更正判项' : '确认判项'))
const form = ref<ApiSchemas['OperativeForm']>()
const { question, follow } = useDeductionQuestion(form)
const deduction = ref<InstanceType<typeof DeductedPayments>>()
const error = ref('')
const emit = defineEmits<{ editing: [isOpen: boolean] }>()
watch(form, (now) => emit('editing', !!now))
onUnmounted(() => emit('editing', false))

const openOperativePartForm = async (kind?: ApiSchemas['OperativeKind']) => {
  error.value = ''
  try {
    form.value = await getDataOrThrow(
      court.GET(URL, { params: { path: path.value, query: { kind } } }),
    )
  } catch (refused) {
    error.value = (refused as Error).message
  }
}
/**
 * Sends the operative part with the case's latest version number, so that a retry succeeds after
 * the server has reported a concurrent change.
 */
const submitOperativePart = (answers: Values) => {
  const { kind, version } = form.value!
  const body = {
    ...answers,
    ...deduction.value?.answers(),
    kind,
    version: Math.max(version, props.courtCase.version),
  }
  return getDataOrThrow(court.POST(URL, { params: { path: path.value }, body })).finally(
    () => sendAttemptCount.value++,
  )
}
const compareWithPaper = (answers: Values) => {
  const body = { ...answers, kind: form.value!.kind }
  return follow(
    getDataOrThrow(court.POST(`${URL}/comparison`, { params: { path: path.value }, body })),
  )
}
/** Closes the form and scrolls to the top of the page, where the case's next step is shown. */
const closeFormAndScrollToTop = () => {
  form.value = undefined
  scrollTo(0, 0)
}

const facts = computed(() => {
  if (!part.value) return []
  const { later_interest: later, fee, late_penalty: late, next } = part.value
  const asOf = part.value.counted_until ? `（计至${longDate(part.value.counted_until)}）` : ''
  const rows: [string, string][] = [
    ...part.value.sums.map((sum): [string, string] => [sum.what, `${formatYuan(sum.amount)} 元`]),
    ['合计', `${formatYuan(part.value.total)} 元${asOf}`],
  ]
  if (part.value.not_due)
    rows.push([
      '未到期本金',
      `${formatYuan(part.value.not_due)} 元，未计入合计，原告可在到期后另行主张`,
    ])
  for (const { on, amount } of part.value.repayments ?? [])
    rows.push(['判项已扣除', `${longDate(on)}还款 ${formatYuan(amount)} 元`])
  for (const { on, amount } of part.value.declined ?? [])
    rows.push(['判项未扣除', `${longDate(on)}还款 ${formatYuan(amount)} 元`])
  if (next) rows.unshift(['下一期', `${longDate(next.on)}前支付 ${formatYuan(next.amount)} 元`])
  if (!later) rows.push(['后续利息', '不再计息'])
  else {
    for (const period of later.periods) rows.push(['后续利息', period])
    rows.push(['利息计至', later.until])
  }
  if (part.value.days !== undefined) rows.push(['履行期限', `生效后 ${part.value.days} 日内`])
  for (const { number, on, named_on, amount } of part.value.instalments) {
    const moved = named_on ? `（${longDate(named_on)}为休假日，顺延）` : ''
    rows.push([`第 ${number} 期`, `${longDate(on)}前支付 ${formatYuan(amount)} 元${moved}`])
  }
  if (part.value.is_accelerated !== undefined)
    rows.push(['任一期未付', part.value.is_accelerated ? '其余各期一并到期' : '只能执行到期的各期'])
  if (late?.sum) rows.push(['逾期违约金', `${formatYuan(late.sum)} 元`])
  if (late?.rate)
    rows.push(['逾期利率', late.rate + (late.from ? `，自${longDate(late.from)}起` : '')])
  for (const party of part.value.liable) {
    const limit = party.max ?? party.max_principal
    const limitText = limit ? `，${party.max ? '最高' : '本金最高'} ${formatYuan(limit)} 元` : ''
    rows.push([party.name, party.label + limitText])
  }
  const isSplit = !fee.direct && !!fee.to_plaintiff && fee.to_plaintiff !== '0.00'
  const split = isSplit ? `其中 ${formatYuan(fee.to_plaintiff!)} 元直接向原告支付，其余` : ''
  const payee = fee.direct ? '直接向原告支付' : `${split}向法院交纳`
  rows.push([
    '诉讼费',
    `${formatYuan(fee.total)} 元，被告负担 ${formatYuan(fee.defendants)} 元，${payee}`,
  ])
  if (part.value.other) rows.push(['其他判项', part.value.other])
  if (part.value.further_orders) rows.push(['另有判项', part.value.further_orders])
  return rows
})
</script>

<template>
  <section class="panel operative" aria-label="判项">
    <div class="top">
      <h2>判项</h2>
      <StatusBadge v-if="operative.differs" tone="bad" plain>与文书不一致</StatusBadge>
      <StatusBadge v-else-if="!part" :tone="operative.is_due ? 'warn' : 'wait'" plain>{{
        operative.is_due ? '待确认' : '未确认'
      }}</StatusBadge>
      <StatusBadge v-else-if="operative.is_due" tone="warn" plain>已补正，待更正</StatusBadge>
      <StatusBadge v-else :tone="part.check_label === '未经比对' ? 'warn' : 'info'" plain>{{
        part.check_label
      }}</StatusBadge>
      <el-button
        v-if="operative.can_confirm && !form"
        class="no-print"
        :type="operative.is_due || operative.differs ? 'primary' : undefined"
        @click="openOperativePartForm()"
        >{{ name }}</el-button
      >
    </div>
    <p v-if="operative.differs">
      系统重新核对后发现，文书的金额、期限或当事人与此前确认的判项不同，须由法官{{
        name
      }}。在此之前，被告的页面不显示金额和付款期限。
    </p>
    <p v-for="(paper, i) in courtCase.decision?.papers" :key="i">
      <a
        v-if="paper.sm3"
        :href="caseDocumentUrl(courtCase, paper.sm3)"
        target="_blank"
        rel="noopener"
        >{{ longDate(paper.on) }}{{ paper.name }}</a
      >
      <span v-if="paper.is_correction && operative.is_due">（请据此核对并{{ name }}）</span>
    </p>
    <p v-if="error" class="refusal" role="alert">{{ error }}</p>
    <OperativePartForm
      v-if="form"
      :key="form.kind"
      :form="form"
      :paper-url="form.paper && caseDocumentUrl(courtCase, form.paper)"
      :name="name"
      :send="submitOperativePart"
      :check="compareWithPaper"
      @done="closeFormAndScrollToTop"
      @close="form = undefined"
    >
      <p class="soft">确认后判项即发送原告，被告在文书送达后可见。</p>
      <p v-if="form.is_second">
        <button
          type="button"
          class="plainlink"
          @click="openOperativePartForm(form.kind === 'judgment' ? 'settlement' : 'judgment')"
        >
          改按二审{{ form.kind === 'judgment' ? '调解书' : '判决' }}填写
        </button>
      </p>
      <template #end>
        <DeductedPayments v-if="question" ref="deduction" :question="question" />
      </template>
    </OperativePartForm>
    <template v-else-if="part">
      <dl>
        <template v-for="([what, says], i) in facts" :key="i">
          <dt>{{ what }}</dt>
          <dd class="num">{{ says }}</dd>
        </template>
      </dl>
      <p v-if="part.reason" class="soft">理由：{{ part.reason }}</p>
      <p v-for="(remark, i) in part.check?.remarks" :key="i" class="soft">{{ remark.says }}</p>
    </template>
    <p v-else class="soft">确认前，原告须自行登记判项，被告的页面不显示金额。</p>
  </section>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped>
.operative {
  display: grid;
  gap: 10px;
  padding: 14px 16px;
}
.top {
  display: flex;
  align-items: center;
  gap: 12px;
}
.top .el-button {
  margin-left: auto;
}
dl {
  display: grid;
  grid-template-columns: fit-content(16em) minmax(0, 1fr);
  gap: 4px 16px;
  margin: 0;
}
dt {
  color: var(--ink-2);
}
dd {
  margin: 0;
  white-space: normal;
  overflow-wrap: anywhere;
}
.refusal {
  color: var(--bad);
}
</style>
