<script setup lang="ts">
import { computed, nextTick, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import EmptyState from '../common/EmptyState.vue'
import StatusBadge from '../common/StatusBadge.vue'
import { getDataOrThrow } from '../common/client'
import { longDate, formatYuan } from '../common/format'
import { useLoad } from '../common/use-load'
import { caseStageLabel } from '../common/case-states'
import { bank } from './client'
import Deadlines from './deadlines/Deadlines.vue'
import OwedToday from './loan/OwedToday.vue'
import Records from './loan/Records.vue'
import { isOwedUnderContract, loanState } from './loan/amount-owed'
import WriteNotice from './notices/WriteNotice.vue'
import ActionButtons from './ui/ActionButtons.vue'
import PageHeader from './ui/PageHeader.vue'
import { useReturnPath } from './ui/return-path'
import { sendAction } from './ui/send-action'
import type { Action, Files, Values } from './ui/types'

/**
 * One loan's page. `?record=` with `&field=` opens a correction form, and `?add=` opens the form
 * for adding a record by hand.
 */
const route = useRoute()
const router = useRouter()
const back = useReturnPath()
const queryValue = (name: string) => route.query[name]?.toString()
const id = computed(() => String(route.params.id))
const { data, error, reload, startPolling } = useLoad(() =>
  getDataOrThrow(bank.GET('/api/loans/{id}/records', { params: { path: { id: id.value } } })),
)
startPolling(2, () => !!data.value?.records.some(({ fixing }) => !fixing))
watch(id, () => route.path.startsWith('/loans/') && void reload())

const links = computed((): Action[] => {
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
const booked = computed(() =>
  data.value && isOwedUnderContract(data.value.loan) ? data.value.loan.left : undefined,
)
/** The amount owed today, or undefined for a loan without arrears. */
const owed = computed(() => {
  const now = data.value?.loan.owed
  return now?.basis === 'contract' && now.total === '0.00' ? undefined : now
})

const isAdding = ref(!!queryValue('add'))
const adding = ref<InstanceType<typeof ActionButtons>>()
const stop = watch(data, async (now) => {
  stop()
  await nextTick()
  const act = now?.additions.find(({ key }) => key === queryValue('add'))
  if (act) await adding.value?.start(act)
})
const onEdited = () => (back.value ? router.push(back.value) : reload())
const preview = async (act: Action, values: Values) => {
  const url = `/api/loans/${id.value}/events`
  return (await sendAction<{ says: string }>(url, { ...act, event: 'preview' }, values)).says
}
const add = async (act: Action, values: Values, files: Files) => {
  const { says, needs_review } = await sendAction<{ says: string; needs_review: boolean }>(
    `/api/loans/${id.value}/events`,
    act,
    values,
    files,
  )
  // If the server says that the edit needs review, stay on this page instead of returning to the
  // page in `?back=`.
  await (needs_review ? reload() : onEdited())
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
          <RouterLink to="/loans">贷款与证据</RouterLink> / {{ data.loan.contract_no }}
        </p></template
      >
      <template #mark
        ><StatusBadge :tone="loanState(data.loan).tone">{{ loanState(data.loan).word }}</StatusBadge
        ><StatusBadge v-for="status in data.awaits_review" :key="status" tone="warn"
          >{{ status }}待复核</StatusBadge
        ><StatusBadge v-if="data.loan.progress" :tone="data.loan.progress.tone"
          >案件{{ caseStageLabel(data.loan.progress) }}</StatusBadge
        ></template
      >
      <template v-if="booked">尚欠本金 {{ formatYuan(booked) }} 元&emsp;</template
      >{{ data.loan.sub_branch }}&emsp;{{ data.ends_on && `${longDate(data.ends_on)}到期` }}
      <template #do>
        <ActionButtons :acts="links">
          <WriteNotice v-if="loanState(data.loan).tone !== 'ok'" :loans="[data.loan.id]" />
          <el-button
            v-if="data.additions.length"
            :aria-expanded="isAdding"
            @click="isAdding = !isAdding"
            >补录记录</el-button
          >
        </ActionButtons>
      </template>
    </PageHeader>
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
        :run="add"
        :preview="preview"
      />
    </section>
    <OwedToday v-if="owed" :owed="owed" :booked="booked" />
    <Deadlines
      :key="data.loan.id"
      :loan="data.loan.id"
      :seen="data.records.length"
      @changed="reload"
    />
    <div class="cols">
      <Records
        :key="`${data.loan.id} ${queryValue('record')}`"
        :loan="data.loan"
        :records="data.records"
        :repaid="data.repaid"
        :asked="queryValue('record')"
        :field="queryValue('field')"
        @corrected="onEdited"
      />
      <aside v-if="data.people.length" class="panel side">
        <h2>当事人</h2>
        <dl class="pairs">
          <template v-for="one in data.people" :key="one.record">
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
