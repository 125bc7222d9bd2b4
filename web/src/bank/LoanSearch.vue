<script setup lang="ts">
import { computed, onUnmounted, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import StatusBadge from '../common/StatusBadge.vue'
import { getDataOrThrow } from '../common/client'
import { useKeyboardShortcuts } from '../common/keyboard'
import { hasPermission } from '../common/session'
import { useLoad } from '../common/use-load'
import ListExportButtons from '../common/ListExportButtons.vue'
import type { ExportColumn } from '../common/list-export'
import { bank } from './api-client'
import {
  judgmentDebtLabel,
  loanStatusBadge,
  formatAmountOwed,
  formatOutstandingPrincipal,
} from './loan/amount-owed'
import PageHeader from './ui/PageHeader.vue'
import RevealMasked from './ui/RevealMasked.vue'
import { suitLabel } from './suit/types'

/**
 * This page searches all loans by any detail that a customer can give. The search text is stored in
 * the browser's history state and never in the URL, because URLs are logged.
 */
const router = useRouter()
const searchState = () => history.state as { sought?: string; wantsList?: boolean } | null
const searchTextFromHistoryState = () => searchState()?.sought ?? ''
const text = ref(searchTextFromHistoryState())
const cursor = ref(0)
const fetchSearchResults = (text: string, rowLimit?: 'all') =>
  getDataOrThrow(
    bank.POST('/api/loans/find', { params: { query: { rows: rowLimit } }, body: { text } }),
  )
const { data, error, reload } = useLoad(async () => {
  const asked = searchTextFromHistoryState()
  if (!asked) return undefined
  return { asked, ...(await fetchSearchResults(asked)) }
})
onUnmounted(
  router.afterEach(({ path }) => {
    if (path !== '/loans') return
    text.value = searchTextFromHistoryState()
    cursor.value = 0
    void reload()
  }),
)
const startLoanSearch = () =>
  router.push({
    path: '/loans',
    state: { sought: text.value.trim(), wantsList: true },
    force: true,
  })
const mayOpenCases = () => hasPermission('suit.read')
const addressOf = ({ id, suit }: { id: string; suit?: string }) =>
  suit && mayOpenCases() ? `/suits/${suit}` : `/loans/${id}`
// The header's search opens the case itself if it has found nothing else.
watch(data, (now) => {
  if (!now || now.has_more || now.is_behind || searchState()?.wantsList || !mayOpenCases()) return
  const [only, ...others] = new Set([
    ...now.loans.map(({ suit }) => suit),
    ...now.suits.map(({ reference }) => reference),
  ])
  if (only && !others.length) void router.replace(`/suits/${only}`)
})
// Move the focus out of the search field, so that the keys J, K and Enter work.
watch(data, (now) => {
  if (now?.loans[0] ?? now?.suits[0]) document.querySelector('main')?.focus({ preventScroll: true })
})

const found = computed(() => (error.value ? undefined : data.value))
const loans = computed(() => found.value?.loans ?? [])
const title = computed(() => {
  if (!found.value) return '贷款查询'
  const { asked, suits, has_more } = found.value
  const counts = [
    loans.value.length && ` ${loans.value.length} 笔${has_more ? '以上' : ''}贷款`,
    suits.length && ` ${suits.length} 件诉讼`,
  ].filter(Boolean)
  return counts.length ? `“${asked}”找到${counts.join('、')}` : `未找到“${asked}”`
})
useKeyboardShortcuts({
  j: () => (cursor.value = Math.max(0, Math.min(loans.value.length - 1, cursor.value + 1))),
  k: () => (cursor.value = Math.max(0, cursor.value - 1)),
  Enter: () => {
    const [loan, suit] = [loans.value[cursor.value], found.value?.suits[0]]
    if (loan ?? suit) void router.push(loan ? addressOf(loan) : `/suits/${suit?.reference}`)
  },
})

const COLUMNS: ExportColumn<(typeof loans.value)[number]>[] = [
  ['借款人', (loan) => loan.borrower],
  ['合同号', (loan) => loan.contract_no],
  ['尚欠本金（元）', (loan) => formatOutstandingPrincipal(loan)?.replace(/,/g, ''), 'money'],
  [
    '逾期欠款（元）',
    (loan) => loan.owed && (loan.owed.total ?? formatAmountOwed(loan.owed)),
    'money',
  ],
  ['状态', (loan) => loanStatusBadge(loan).word],
  ['支行', (loan) => loan.sub_branch],
  ['欠款说明', judgmentDebtLabel],
]
const SUIT_COLUMNS: ExportColumn<NonNullable<typeof data.value>['suits'][number]>[] = [
  ['借款人', (suit) => suit.borrower],
  ['案号', (suit) => suit.case_number],
  ['案件编号', (suit) => suitLabel(suit.reference)],
]
const fetchAllMatchingLoans = async () => {
  const all = await fetchSearchResults(found.value!.asked, 'all')
  if (all.has_more) throw new Error('匹配的贷款过多，无法全部列出：请补全查询条件。')
  return all.loans
}
const fetchAllMatchingSuits = async () =>
  (await fetchSearchResults(found.value!.asked, 'all')).suits
</script>

<template>
  <PageHeader :title="title">
    <template #do>
      <RouterLink to="/exports">批量导出</RouterLink>
    </template>
  </PageHeader>
  <form
    class="panel find no-print"
    role="search"
    aria-label="查询贷款"
    @submit.prevent="startLoanSearch"
  >
    <el-input
      v-model="text"
      size="large"
      clearable
      placeholder="姓名、单位、合同号、借据号、电话、身份证号、案号"
      aria-label="查找"
    />
    <el-button native-type="submit" type="primary" size="large">查找</el-button>
    <p class="note">支持按保证人的姓名和电话查询。号码可只输入后四位，单位可只输入字号。</p>
  </form>
  <div class="stack">
    <EmptyState v-if="error" kind="error" title="查询失败" :says="error" />
    <EmptyState
      v-if="found?.is_behind"
      kind="partial"
      title="结果可能不完整"
      says="部分贷款和案件的当事人尚未编入索引。请几分钟后再查，或输入完整的合同号。"
    />
    <section v-if="found && loans.length" class="panel wide" tabindex="0" aria-label="贷款查询结果">
      <table class="sheet">
        <thead>
          <tr>
            <th>借款人</th>
            <th>匹配项</th>
            <th>合同号</th>
            <th class="right">尚欠本金（元）</th>
            <th class="right">逾期欠款（元）</th>
            <th>状态</th>
            <th>支行</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(loan, i) in loans" :key="loan.id" :class="{ cursor: i === cursor }">
            <th scope="row">
              <RouterLink :to="addressOf(loan)">{{ loan.borrower || '借款人不详' }}</RouterLink>
            </th>
            <td>
              <template v-for="(part, k) in loan.found_in?.split(found.asked)" :key="k"
                ><b v-if="k">{{ found.asked }}</b
                >{{ part }}</template
              >
              <RevealMasked v-if="loan.reveal" :key="found.asked" :field="loan.reveal" />
            </td>
            <td class="num soft">
              <RouterLink v-if="loan.suit" :to="`/loans/${loan.id}`">{{
                loan.contract_no
              }}</RouterLink>
              <template v-else>{{ loan.contract_no }}</template>
            </td>
            <td class="right num">{{ formatOutstandingPrincipal(loan) }}</td>
            <td class="right num">
              <span v-if="judgmentDebtLabel(loan)" class="note"
                >{{ judgmentDebtLabel(loan) }}&ensp;</span
              >{{ loan.owed && formatAmountOwed(loan.owed) }}
            </td>
            <td>
              <StatusBadge :tone="loanStatusBadge(loan).tone">{{
                loanStatusBadge(loan).word
              }}</StatusBadge>
            </td>
            <td class="soft nowrap">{{ loan.sub_branch }}</td>
          </tr>
        </tbody>
      </table>
      <ListExportButtons
        name="贷款查询结果"
        :rows="fetchAllMatchingLoans"
        :columns="COLUMNS"
        class="in-panel"
        small
        :filter="found.is_behind ? '尚不完整' : ''"
      />
    </section>
    <p v-if="found?.has_more" class="note">仅列出最新的记录。请补全查询条件，或改用号码查询。</p>
    <section v-if="found?.suits.length" class="panel wide" tabindex="0" aria-label="案件查询结果">
      <table class="sheet">
        <thead>
          <tr>
            <th>诉讼</th>
            <th>案号</th>
            <th>案件编号</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="suit in found.suits" :key="suit.reference">
            <th scope="row">
              <RouterLink :to="`/suits/${suit.reference}`">{{ suit.borrower }}</RouterLink>
            </th>
            <td class="num">{{ suit.case_number ?? '暂无' }}</td>
            <td class="num soft">{{ suitLabel(suit.reference) }}</td>
          </tr>
        </tbody>
      </table>
      <ListExportButtons
        name="案件查询结果"
        :rows="fetchAllMatchingSuits"
        :columns="SUIT_COLUMNS"
        class="in-panel"
        small
      />
    </section>
    <section v-else-if="found && !loans.length" class="panel">
      <EmptyState
        kind="empty"
        title="请调整查询条件"
        says="按合同号查询最准确；名称请从姓氏或字号开始输入。其他机构的贷款请由所属支行查询。"
      />
    </section>
  </div>
</template>

<style scoped>
.find {
  display: grid;
  grid-template-columns: minmax(0, 560px) auto;
  justify-content: start;
  gap: 6px 10px;
  padding: 16px;
  margin-bottom: var(--s4);
}
.find p {
  grid-column: 1 / -1;
}
.stack {
  grid-template-columns: minmax(0, 1fr);
}
.cursor > * {
  background: var(--brand-soft);
}
.sheet .cursor > th {
  background: var(--brand-soft);
  box-shadow: inset 3px 0 var(--brand);
}
</style>
