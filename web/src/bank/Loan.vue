<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import HelpLink from '../common/HelpLink.vue'
import StatusBadge from '../common/StatusBadge.vue'
import { getDataOrThrow } from '../common/client'
import { longDate, formatYuan } from '../common/format'
import { useLoad } from '../common/use-load'
import { caseStageLabel } from '../common/case-states'
import { bank } from './api-client'
import Deadlines from './deadlines/Deadlines.vue'
import OwedToday from './loan/OwedToday.vue'
import LoanRecordTable from './loan/LoanRecordTable.vue'
import { isOwedUnderContract, loanStatusBadge } from './loan/amount-owed'
import DraftLetterButton from './notices/DraftLetterButton.vue'
import ActionButtons from './ui/ActionButtons.vue'
import PageHeader from './ui/PageHeader.vue'
import { useReturnPath } from './ui/return-path'
import { sendAction } from './ui/send-action'
import type { PageAction, FilesByField, Values } from './ui/types'

/**
 * This page shows one loan. In the URL, `?record=` with `&field=` opens the form that corrects that
 * field, and `?add=` opens the form for adding a record by hand.
 */
const route = useRoute()
const IMPORTED_HELP = 'loan-import.html#导入的记录能证明什么'
const router = useRouter()
const back = useReturnPath()
const getQueryParam = (name: string) => route.query[name]?.toString()
const id = computed(() => String(route.params.id))
const { data, error, reload, startPolling } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/loans/{id}/records', { params: { path: { id: id.value } } })),
)
startPolling(2, () => !!data.value?.records.some(({ fixing }) => !fixing))
watch(id, () => route.path.startsWith('/loans/') && void reload())

const links = computed((): PageAction[] => {
  const { suit, loan } = data.value ?? {}
  if (back.value) return [{ key: 'back', name: '返回本案', to: back.value }]
  const settle = {
    key: 'settle',
    name: '办理和解',
    to: `/suits/${suit || loan?.id}?view=settlement`,
  }
  const consents = { key: 'consents', name: '授权与个人信息', to: `/consents/${id.value}` }
  if (suit) return [{ key: 'suit', name: '查看案件', to: `/suits/${suit}` }, settle, consents]
  return loan?.tone === 'bad'
    ? [{ key: 'suit', name: '查看起诉条件', to: `/suits/${loan.id}` }, settle, consents]
    : [consents]
})

/** The booked principal. It is hidden after a judgment or a sale, where it would be misleading. */
const bookedPrincipal = computed(() =>
  data.value && isOwedUnderContract(data.value.loan) ? data.value.loan.left : undefined,
)
/** The amount owed today, or undefined for a loan without arrears or a judgment. */
const owed = computed(() => {
  const now = data.value?.loan.owed
  return now?.basis === 'contract' && now.total === '0.00' && !now.remainder ? undefined : now
})

const isAdding = ref(!!getQueryParam('add'))
const adding = ref<InstanceType<typeof ActionButtons>>()
const stop = watch(data, async (now) => {
  stop()
  await nextTick()
  const act = now?.additions.find(({ key }) => key === getQueryParam('add'))
  if (act) await adding.value?.ensureActionFormOpen(act)
})
const goBackOrReloadAfterEdit = () => (back.value ? router.push(back.value) : reload())
type EntryAnswer = { says: string; needs_review: boolean; balance_record?: string }
/** The balance that is taken to include the repayment that was just entered. */
const includingBalance = ref<string>()
watch(id, () => (includingBalance.value = undefined))
const previewNewRecord = async (action: PageAction, values: Values) => {
  const url = `/api/loans/${id.value}/events`
  return (await sendAction<EntryAnswer>(url, { ...action, event: 'preview' }, values)).says
}
const addLoanRecord = async (action: PageAction, values: Values, files: FilesByField) => {
  const { says, needs_review, balance_record } = await sendAction<EntryAnswer>(
    `/api/loans/${id.value}/events`,
    action,
    values,
    files,
  )
  includingBalance.value = balance_record
  // If the server says that the edit needs review, stay on this page instead of returning to the
  // page in `?back=`.
  await (needs_review ? reload() : goBackOrReloadAfterEdit())
  return says
}
</script>

<template>
  <EmptyState v-if="error" kind="error" title="贷款加载失败" :says="error" />
  <EmptyState v-else-if="!data" kind="loading" />
  <template v-if="data">
    <PageHeader :title="data.loan.borrower || '借款人不详的贷款'">
      <template #before
        ><p class="crumb">
          <RouterLink to="/loans">贷款查询</RouterLink> / {{ data.loan.contract_no }}
        </p></template
      >
      <template #mark
        ><StatusBadge :tone="loanStatusBadge(data.loan).tone">{{
          loanStatusBadge(data.loan).word
        }}</StatusBadge
        ><StatusBadge v-for="status in data.awaits_review" :key="status" tone="warn"
          >{{ status }}待复核</StatusBadge
        ><StatusBadge v-if="data.loan.progress" :tone="data.loan.progress.tone"
          >案件{{ caseStageLabel(data.loan.progress) }}</StatusBadge
        ></template
      >
      <template v-if="bookedPrincipal">尚欠本金 {{ formatYuan(bookedPrincipal) }} 元&emsp;</template
      >{{ data.loan.sub_branch }}&emsp;{{ data.ends_on && `${longDate(data.ends_on)}到期` }}
      <template #do>
        <ActionButtons :acts="links">
          <DraftLetterButton
            v-if="loanStatusBadge(data.loan).tone !== 'ok'"
            :loans="[data.loan.id]"
          />
          <el-button
            v-if="data.additions.length"
            :aria-expanded="isAdding"
            @click="isAdding = !isAdding"
            >补录记录</el-button
          >
        </ActionButtons>
      </template>
    </PageHeader>
    <p v-if="data.imported" class="soft">
      {{ data.imported }}。<HelpLink :chapter="IMPORTED_HELP" />
    </p>
    <section v-if="isAdding" class="panel side adding no-print" aria-label="补录">
      <p class="soft">
        {{
          data.additions.length
            ? '用于补录系统未报送且影响欠款的业务。补录后自动重新计算欠款。'
            : '补录由经办人办理。'
        }}
      </p>
      <ActionButtons
        ref="adding"
        :key="data.loan.id"
        :acts="data.additions"
        :about="data.loan.id"
        :run="addLoanRecord"
        :preview="previewNewRecord"
      />
      <RouterLink
        v-if="includingBalance"
        :to="{ query: { record: includingBalance, field: 'balance', back: back || undefined } }"
        replace
        >更正账面余额</RouterLink
      >
    </section>
    <OwedToday v-if="owed" :owed="owed" :booked="bookedPrincipal" />
    <Deadlines
      :key="data.loan.id"
      :loan="data.loan.id"
      :reload-trigger="data.records.length"
      @changed="reload"
    />
    <div class="cols">
      <LoanRecordTable
        :key="`${data.loan.id} ${getQueryParam('record')}`"
        :loan="data.loan"
        :records="data.records"
        :repaid="data.repaid"
        :expanded-record="getQueryParam('record')"
        :field="getQueryParam('field')"
        @corrected="goBackOrReloadAfterEdit"
      />
      <aside v-if="data.people.length" class="panel side">
        <h2>当事人</h2>
        <dl class="pairs">
          <template v-for="(one, i) in data.people" :key="i">
            <dt>{{ one.role }}</dt>
            <dd>
              <RouterLink
                :to="{ query: { record: one.record, back: back || undefined } }"
                replace
                >{{ one.name }}</RouterLink><br /><span class="num">{{ one.phone }}</span>
            </dd>
          </template>
        </dl>
      </aside>
    </div>
  </template>
</template>

<style scoped>
.crumb {
  font-size: var(--t-table);
  color: var(--ink-3);
}
.side {
  padding: 12px 16px;
}
.side h2 {
  font-size: var(--t-body);
  margin-bottom: 6px;
}
.adding {
  margin-bottom: var(--s4);
}
.adding > p {
  margin-bottom: 10px;
}
@media (max-width: 1240px) {
  .cols {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
