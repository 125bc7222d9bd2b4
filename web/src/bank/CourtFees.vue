<script setup lang="ts">
import { computed, reactive, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import HolidayNote from '../common/HolidayNote.vue'
import EmptyState from '../common/EmptyState.vue'
import ListExportButtons from '../common/ListExportButtons.vue'
import StatusBadge from '../common/StatusBadge.vue'
import { getDataOrThrow } from '../common/client'
import { daysLeftText, formatYuan } from '../common/format'
import { useLoad } from '../common/use-load'
import { hasPermission, session } from '../common/session'
import { bank } from './api-client'
import FeeAccounts from './reports/FeeAccounts.vue'
import ActionButtons from './ui/ActionButtons.vue'
import PageHeader from './ui/PageHeader.vue'
import ViewTabs from './ui/ViewTabs.vue'
import { formatShortDate } from './ui/short-date'
import type { PageAction, Values } from './ui/types'
import {
  FEE_LISTS,
  IN_PART,
  describeFeeCountAndTotal,
  refundCauseOrPaymentReference,
  feeExportColumns,
  feeKey,
  feeSumFields,
  moveFeeAction,
  statedFeeSum,
  totalFeeAmount,
  type CourtFee,
  type FeeListKind,
} from './reports/fees'
import { suitPagePath } from './reports/suit-report'

const BATCH_MAX = 50
const { data, error, reload, startPolling } = useLoad(
  () => getDataOrThrow(bank.GET('/api/fees')),
  60,
)
const today = computed(() => session.value?.today ?? '')
const list = ref<FeeListKind>(useRoute().query.list === 'refunds' ? 'refunds' : 'due')
const showsAccounts = ref(false)
const captions = computed(() => FEE_LISTS[list.value])

/** Returns a fee's selection key. It includes the amount, so that a changed fee is deselected. */
const feeSelectionKey = (fee: CourtFee, feeList = list.value) =>
  `${feeList} ${feeKey(fee)} ${fee.amount}`
const selectedKeys = reactive(new Set<string>())
/**
 * The fees whose payment or refund was just entered. The server lists them a moment longer, so the
 * page hides them to prevent a second payment.
 */
const justRecordedKeys = reactive(new Set<string>())
const LISTS = Object.keys(FEE_LISTS) as FeeListKind[]
watch(data, (sheet) => {
  const listed = new Set(LISTS.flatMap((of) => sheet![of].map((fee) => feeSelectionKey(fee, of))))
  for (const key of justRecordedKeys) if (!listed.has(key)) justRecordedKeys.delete(key)
})
startPolling(1, () => justRecordedKeys.size > 0)
const feesInList = (feeList: FeeListKind) =>
  (data.value?.[feeList] ?? []).filter(
    (fee) => !justRecordedKeys.has(feeSelectionKey(fee, feeList)),
  )

const views = computed(() => [
  ...LISTS.map((key) => ({ key, name: FEE_LISTS[key].name, n: feesInList(key).length })),
  { key: 'accounts', name: '费用去向' },
])
const chooseView = (key: string) => {
  showsAccounts.value = key === 'accounts'
  if (!showsAccounts.value) list.value = key as FeeListKind
}
const fees = computed(() =>
  feesInList(list.value).sort(
    (a, b) => a.on.localeCompare(b.on) || a.suit.court.localeCompare(b.suit.court),
  ),
)
const groups = computed(() =>
  [...new Set(fees.value.map((fee) => fee.on))].map((on) => {
    const ofDay = fees.value.filter((fee) => fee.on === on)
    return { on, fees: ofDay, total: totalFeeAmount(ofDay) }
  }),
)
const isFeeLateOrDueToday = (fee: CourtFee) =>
  fee.is_late || (list.value === 'due' && fee.on === today.value)
const title = computed(() => {
  const urgent = fees.value.filter(isFeeLateOrDueToday)
  if (!fees.value.length) return '诉讼费用'
  if (!urgent.length) return `${captions.value.name} ${describeFeeCountAndTotal(fees.value)}`
  return `${list.value === 'due' ? '今日须缴' : captions.value.late} ${describeFeeCountAndTotal(urgent)}`
})
const unconfirmed = computed(() => feesInList('sent').filter((fee) => fee.is_late).length)

const canEnter = computed(() => hasPermission('fee.pay') && list.value !== 'sent')
const chosen = computed(() => fees.value.filter((fee) => selectedKeys.has(feeSelectionKey(fee))))
const sheet = computed(() => (chosen.value.length ? chosen.value : fees.value))
const hasKinds = computed(() => fees.value.some((fee) => fee.fee_kind))
const areAllFeesSelected = (feeGroup: CourtFee[]) =>
  feeGroup.every((fee) => selectedKeys.has(feeSelectionKey(fee)))
const toggleFeeSelection = (feeGroup: CourtFee[]) => {
  const change = areAllFeesSelected(feeGroup) ? 'delete' : 'add'
  for (const fee of feeGroup) selectedKeys[change](feeSelectionKey(fee))
}
const acts = computed<PageAction[]>(() => [
  {
    key: list.value,
    name: list.value === 'due' ? '登记缴费' : '登记退费到账',
    main: true,
    not: chosen.value.length ? undefined : '请先勾选',
    says: `已选 ${describeFeeCountAndTotal(chosen.value)}。`,
    fields: [
      {
        key: 'on',
        label: list.value === 'due' ? '付款日' : '到账日',
        kind: 'date',
        known: today.value,
      },
      { key: 'voucher', label: '凭证号' },
      ...chosen.value.flatMap(feeSumFields),
    ],
  },
  ...(list.value === 'refunds' && hasPermission('suit.waive') ? [moveFeeAction(chosen.value)] : []),
])
const askToMoveFee = async (values: Values) => {
  const { reference } = chosen.value[0]!.suit
  await getDataOrThrow(
    bank.POST('/api/suits/{id}/days', {
      params: { path: { id: reference } },
      body: { ...values, act: 'waive', code: 'refund', suit: reference },
    }),
  )
  selectedKeys.clear()
  await reload()
  return '已提交复核'
}
/**
 * Records the selected fees as paid or refunded. Fees that the server refuses stay selected, and
 * the form stays open and shows the reasons.
 */
const recordPaymentsOrRefunds = async ({ on, voucher, ...values }: Values) => {
  const [feeList, all] = [list.value, chosen.value]
  const path = feeList === 'due' ? '/api/fees/payments' : '/api/fees/refunds'
  const refusals: string[] = []
  if (!all.length) throw new Error('请先勾选要登记的案件')
  for (let at = 0; at < all.length; at += BATCH_MAX) {
    const batch = all.slice(at, at + BATCH_MAX)
    const items = batch.map((fee) => ({
      loan: fee.suit.loan,
      reference: fee.suit.reference,
      amount: fee.amount,
      ...statedFeeSum(fee, values),
    }))
    const { refused } = await getDataOrThrow(
      bank.POST(path, { body: { on: on!, voucher: voucher!, items } }),
    )
    for (const [i, fee] of batch.entries()) {
      const why = refused.find(({ item }) => item === i)?.why
      if (why) refusals.push(`${fee.suit.borrower}：${why}。`)
      else {
        // A partial refund of an unknown sum leaves its row as it is.
        if (fee.amount || statedFeeSum(fee, values).rest !== IN_PART)
          justRecordedKeys.add(feeSelectionKey(fee, feeList))
        selectedKeys.delete(feeSelectionKey(fee, feeList))
      }
    }
  }
  await reload()
  const done = `已登记 ${all.length - refusals.length} 笔`
  if (refusals.length) throw new Error(`${done}，${refusals.length} 笔未登记。${refusals.join('')}`)
  return done
}
const run = (act: PageAction, values: Values) =>
  act.key === 'move' ? askToMoveFee(values) : recordPaymentsOrRefunds(values)
</script>

<template>
  <PageHeader v-if="showsAccounts" title="费用去向">
    已缴金额等于其余四项之和。尚未裁判的，暂列入本行负担。
  </PageHeader>
  <PageHeader v-else :title="title">
    {{ captions.says }}
    <b v-if="unconfirmed && list !== 'sent'" class="urgent"
      >{{ unconfirmed }} 笔付款已超过两天，法院尚未确认到账。</b
    >
    <template #do>
      <ListExportButtons
        v-if="fees.length"
        :name="`诉讼费${captions.name}清单`"
        :rows="sheet"
        :total="{ amount: totalFeeAmount(sheet) }"
        :signatures="list === 'due' ? ['经办', '复核', '财务', '付款日'] : undefined"
        :columns="feeExportColumns(list, hasKinds)"
        :filter="
          chosen.length
            ? `已选 ${describeFeeCountAndTotal(chosen)}`
            : describeFeeCountAndTotal(fees)
        "
      />
      <ActionButtons v-if="canEnter" :key="list" :acts="acts" :run="run" />
    </template>
  </PageHeader>
  <ViewTabs
    :model-value="showsAccounts ? 'accounts' : list"
    :views="views"
    label="诉讼费用"
    @update:model-value="chooseView"
  />
  <FeeAccounts v-if="showsAccounts" />
  <section v-else class="panel wide" tabindex="0" :aria-label="captions.name">
    <EmptyState v-if="error" kind="error" title="诉讼费用加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <EmptyState v-else-if="!data" kind="loading" />
    <EmptyState v-else-if="!fees.length" kind="empty" :title="`暂无${captions.name}的案件`" />
    <table v-else class="sheet">
      <thead>
        <tr>
          <th v-if="canEnter" class="tick">
            <input
              type="checkbox"
              aria-label="全选"
              :checked="areAllFeesSelected(fees)"
              @change="toggleFeeSelection(fees)"
            />
          </th>
          <th>法院</th>
          <th>案号</th>
          <th>被告</th>
          <th class="right">{{ captions.sum }}</th>
          <th>{{ captions.detail }}</th>
          <th>状态</th>
        </tr>
      </thead>
      <tbody v-for="group in groups" :key="group.on">
        <tr class="sum">
          <td v-if="canEnter">
            <input
              type="checkbox"
              :aria-label="`选择${formatShortDate(group.on)}到期的全部案件`"
              :checked="areAllFeesSelected(group.fees)"
              @change="toggleFeeSelection(group.fees)"
            />
          </td>
          <th scope="rowgroup" colspan="3">
            {{ captions.day }} {{ formatShortDate(group.on)
            }}<span v-if="list !== 'sent'" :class="{ urgent: group.fees.some(isFeeLateOrDueToday) }"
              >（{{ daysLeftText(today, group.on) }}）<HolidayNote :on="group.on" short /></span
            >，{{ group.fees.length }} 笔
          </th>
          <td class="right num">{{ group.total && formatYuan(group.total) }}</td>
          <td colspan="2" />
        </tr>
        <tr v-for="fee in group.fees" :key="feeKey(fee)">
          <td v-if="canEnter">
            <input
              type="checkbox"
              :aria-label="`选择${fee.suit.borrower}${fee.fee_kind ?? ''}`"
              :checked="areAllFeesSelected([fee])"
              @change="toggleFeeSelection([fee])"
            />
          </td>
          <td>{{ fee.suit.court }}</td>
          <td class="num">{{ fee.suit.case_number }}</td>
          <td>
            <RouterLink v-if="hasPermission('suit.read')" :to="suitPagePath(fee.suit)">{{
              fee.suit.borrower || fee.suit.reference
            }}</RouterLink>
            <template v-else>{{ fee.suit.borrower }}</template>
          </td>
          <td class="right num">
            <span v-if="fee.fee_kind" class="note kind">{{ fee.fee_kind }}</span>
            {{ fee.amount ? formatYuan(fee.amount) : '见法院文书' }}
          </td>
          <td v-if="fee.pay_by">
            {{ fee.voucher }} <span class="note">缴费期限 {{ formatShortDate(fee.pay_by) }}</span>
          </td>
          <td v-else-if="fee.payment_code" class="num code">
            <span v-for="(digits, i) in fee.payment_code.match(/.{1,4}/g)" :key="i">{{
              digits
            }}</span>
          </td>
          <td v-else>{{ refundCauseOrPaymentReference(fee) || '见缴费通知' }}</td>
          <td class="nowrap">
            <StatusBadge :tone="fee.is_late ? 'bad' : list === 'due' ? 'warn' : 'info'" plain>{{
              fee.is_late ? captions.late : captions.state
            }}</StatusBadge>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
.tick {
  width: 36px;
}
input {
  vertical-align: middle;
}
.kind {
  margin-right: var(--s2);
}
.code {
  user-select: all;
}
/* The digit groups of a payment code are separated by margins, so that a copy has no spaces. */
.code span + span {
  margin-left: 0.35em;
}
</style>
