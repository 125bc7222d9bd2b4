<script setup lang="ts">
import { computed, nextTick, ref } from 'vue'
import { formatYuan, longDate } from '../../common/format'
import { describeRecordedRepayment } from '../../common/recorded-repayments'
import StatusBadge from '../../common/StatusBadge.vue'
import { keepInput } from '../../common/unsaved-input'
import type { JudicialFindingRequest, RepaymentWithRuling } from './disputed-issues'
import { useFormSubmission } from '../ui/form-submission'

/** The repayments in the plaintiff's records, each of which the judge adopts or declines. */
const props = defineProps<{
  repayments: RepaymentWithRuling[]
  canFind: boolean
  send: (order: JudicialFindingRequest) => Promise<void>
}>()
const RULINGS = {
  open: '未计入重算的金额',
  counted: '已计入重算的金额',
  adopted: '已采纳',
  declined: '不予采纳',
  cancelled: '还款后 3 日内改动，无须认定',
}
/** The most repayments that the server accepts in one request. */
const REPAYMENTS_PER_REQUEST_MAX = 400
/** A ruling on a payment is a ruling on each part that the judge has seen. */
const keysOf = (r: RepaymentWithRuling) => r.parts?.map(({ key }) => key) ?? [r.key]
const open = computed(() => {
  let keysN = 0
  return props.repayments
    .filter((r) => r.ruling === 'open' && !r.may_be)
    .filter((r) => (keysN += keysOf(r).length) <= REPAYMENTS_PER_REQUEST_MAX)
})
const nameParts = ({ parts = [] }: RepaymentWithRuling) =>
  parts.map(({ note, amount }) => `借据 ${note} 项下 ${formatYuan(amount)} 元`).join('、')
/**
 * Whether the judge can undo the ruling on this repayment from this list. A repayment that has a
 * `remark` was accepted as part of the judge's finding on a disputed issue, so it can be undone
 * only by changing that finding.
 */
const canUndoRepaymentRuling = (repayment: RepaymentWithRuling) =>
  props.canFind &&
  !repayment.remark &&
  !repayment.is_adopted_unasked &&
  (repayment.ruling === 'adopted' || repayment.ruling === 'declined')

const list = ref<HTMLElement>()
const decliningKey = ref('')
const reason = ref('')
keepInput('declined repayment', { decliningKey, reason })
const askReasonForDeclining = async (repaymentKey: string) => {
  decliningKey.value = repaymentKey
  reason.value = ''
  await nextTick()
  list.value?.querySelector('textarea')?.focus()
}
const { isSending, refusal, attempt } = useFormSubmission()
const sendRepaymentRuling = (request: JudicialFindingRequest) =>
  attempt(async () => {
    await props.send(request)
    if (request.keys?.includes(decliningKey.value)) decliningKey.value = ''
  })
const nameTypedRepayment = ({ may_be: typed }: RepaymentWithRuling) =>
  `${longDate(typed!.on)}的还款 ${formatYuan(typed!.amount)} 元`
const declineAsSame = (repayment: RepaymentWithRuling) =>
  sendRepaymentRuling({
    act: 'decline',
    keys: keysOf(repayment),
    text: `该笔与已认定的${nameTypedRepayment(repayment)}为同一笔，不重复扣减`,
  })
</script>

<template>
  <div class="rulings">
    <ul ref="list">
      <li v-for="r in repayments" :key="r.key">
        <div class="choices" role="group" :aria-label="describeRecordedRepayment(r)">
          <span class="what">{{ describeRecordedRepayment(r) }}</span>
          <template v-if="canFind && r.ruling === 'open'">
            <StatusBadge tone="warn" plain>待认定</StatusBadge>
            <template v-if="r.may_be">
              <el-button @click="declineAsSame(r)">是同一笔，只计一次</el-button>
              <el-button
                @click="sendRepaymentRuling({ act: 'adopt', keys: keysOf(r), is_separate: true })"
                >是两笔，均予采纳</el-button
              >
            </template>
            <el-button
              v-else
              type="primary"
              @click="sendRepaymentRuling({ act: 'adopt', keys: keysOf(r) })"
              >采纳</el-button
            >
            <el-button :aria-expanded="decliningKey === r.key" @click="askReasonForDeclining(r.key)"
              >不予采纳</el-button
            >
          </template>
          <template v-else-if="r.is_adopted_unasked">
            <b>合计不超过 1 元，已直接扣减</b>
            <el-button
              v-if="canFind"
              :aria-expanded="decliningKey === r.key"
              @click="askReasonForDeclining(r.key)"
              >不予采纳</el-button
            >
          </template>
          <StatusBadge v-else-if="r.is_admitted_late" tone="warn" plain
            >未再扣减，请核实余额是否已计入</StatusBadge
          >
          <b v-else>{{ RULINGS[r.ruling] }}</b>
          <el-button
            v-if="canFind && r.ruling === 'cancelled'"
            @click="sendRepaymentRuling({ act: 'adopt', keys: keysOf(r) })"
            >仍予采纳</el-button
          >
          <el-button
            v-if="canUndoRepaymentRuling(r)"
            @click="sendRepaymentRuling({ act: 'reopen', keys: keysOf(r) })"
            >重新认定</el-button
          >
        </div>
        <p v-if="r.parts" class="note">其中{{ nameParts(r) }}。</p>
        <p v-if="r.may_be && r.ruling === 'open'" class="note">
          认定中另填有{{ nameTypedRepayment(r) }}，是否为同一笔？
        </p>
        <p v-else-if="r.may_be && r.ruling === 'counted'" class="note">
          认定中另填有{{ nameTypedRepayment(r) }}。是同一笔的，请从认定中删除，避免重复扣减。
        </p>
        <p v-if="r.has_twin" class="note">
          原告另记有一笔还款，可能是同一笔款项：请核对，避免重复扣减。
        </p>
        <p v-if="r.text" class="soft">理由：{{ r.text }}</p>
        <p v-if="r.remark" class="note">{{ r.remark }}</p>
        <form
          v-if="canFind && (r.ruling === 'open' || r.is_adopted_unasked) && decliningKey === r.key"
          class="fields"
          @submit.prevent="sendRepaymentRuling({ act: 'decline', keys: keysOf(r), text: reason })"
        >
          <label class="wide"
            >不予采纳的理由<textarea v-model="reason" rows="2" maxlength="500" required />
          </label>
          <p class="wide">
            <el-button type="primary" native-type="submit" :loading="isSending"
              >确认不予采纳</el-button
            >
            <el-button @click="decliningKey = ''">取消</el-button>
          </p>
        </form>
      </li>
    </ul>
    <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
    <p v-if="canFind && open.length" class="choices">
      <el-button
        v-if="open.length > 1"
        @click="sendRepaymentRuling({ act: 'adopt', keys: open.flatMap(keysOf) })"
        >采纳待认定的 {{ open.length }} 笔</el-button
      >
      <span class="note">采纳的还款从欠款中扣减。全部认定后方可生成判决书草稿。</span>
    </p>
  </div>
</template>

<style scoped src="../ui/form-fields.css"></style>
<style scoped>
ul + * {
  margin-top: 6px;
}
ul {
  border-top: 1px solid var(--line);
}
li {
  padding: 6px 0;
  border-bottom: 1px solid var(--line);
}
.what {
  flex: 1 1 16em;
}
.choices .el-button {
  margin-left: 0;
}
</style>
