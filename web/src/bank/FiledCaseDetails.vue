<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import HolidayNote from '../common/HolidayNote.vue'
import EmptyState from '../common/EmptyState.vue'
import { hasPendingAction, sendAttemptCount } from '../common/pending-actions'
import { getDataOrThrow } from '../common/client'
import { formatDateWithYearIfFar, daysLeftText, stripErrorCode, formatYuan } from '../common/format'
import { useLoad } from '../common/use-load'
import { hasPermission } from '../common/session'
import { isFilingFinished } from '../common/case-states'
import RecordsChangedNotice from './RecordsChangedNotice.vue'
import WithdrawOrAmendDialog from './WithdrawOrAmendDialog.vue'
import { bank } from './api-client'
import DeadlinesAfterSuit from './deadlines/DeadlinesAfterSuit.vue'
import { queueCourtSubmission } from './queue-court-submission'
import ActionButtons from './ui/ActionButtons.vue'
import EventHistory from './ui/EventHistory.vue'
import ChangesSinceDraft from './suit/ChangesSinceDraft.vue'
import type { ApiSchemas } from './menu-counts'

/** One filed case: its problems, the available actions, and the documents from the court. */
const props = defineProps<{ reference: string; stage: string; today: string; isByHand?: boolean }>()
const emit = defineEmits<{ changed: [] }>()

const { data, error, reload } = useLoad(
  () =>
    getDataOrThrow(
      bank.GET('/api/filings/{reference}', { params: { path: { reference: props.reference } } }),
    ),
  30,
)
watch([() => props.stage, sendAttemptCount], reload)
const page = computed(() => `/suits?view=filing&case=${props.reference}`)
const filedCase = computed(() => data.value?.case)
const isActionAvailable = (action: ApiSchemas['CaseDetail']['acts'][number]) =>
  !hasPendingAction(page.value) && data.value?.acts.includes(action)
const tasks = computed(() => data.value?.tasks ?? [])
const changed = computed(() => tasks.value.find((task) => task.task === 'changed'))
const others = computed(() => tasks.value.filter((t) => t.can_finish && t !== changed.value))
const isBusy = ref(false)
const refusal = ref('')

const queueCaseSubmission = () =>
  queueCourtSubmission(
    { references: [props.reference], batch: filedCase.value!.batch },
    {
      name: filedCase.value!.borrower,
      page: page.value,
      before: { url: `/api/filings/${props.reference}`, says: { acts: data.value!.acts } },
    },
  )
const markTaskDone = async (task: ApiSchemas['CaseDetail']['tasks'][number], reason?: string) => {
  isBusy.value = true
  refusal.value = ''
  try {
    const body = { reference: props.reference, filing: task.filing, task: task.task, reason }
    await getDataOrThrow(bank.POST('/api/filings/done', { body }))
    await reload()
    emit('changed')
  } catch (e) {
    refusal.value = (e as Error).message
  } finally {
    isBusy.value = false
  }
}
const reloadAndEmitChanged = async () => {
  await reload()
  emit('changed')
}
const toSuit = computed(() => [
  { key: 'suit', name: '逐项答复', main: true, to: `/suits/${props.reference}` },
])
/**
 * Links for drafting a motion to withdraw or amend the suit, offered after the loan's records have
 * changed. A motion already signed on paper is uploaded further down the page instead.
 */
const motionLinks = computed(() => {
  const to = (kind: string) => `/suits/${props.reference}?motion=${kind}`
  if (!changed.value || !hasPermission('suit.draft') || isFilingFinished(filedCase.value?.stage))
    return []
  const main = !changed.value.since?.includes('sold')
  return changed.value.since?.includes('settled')
    ? [{ key: 'withdrawal', name: '起草撤诉申请书', main: true, to: to('withdrawal') }]
    : [{ key: 'amendment', name: '起草变更诉讼请求申请书', main, to: to('amendment') }]
})
const RULING = {
  key: 'withdrawn',
  name: '登记撤诉裁定',
  says: '撤诉申请书须提交至立案窗口。请在法院裁定准许后登记，登记后不可撤销。',
}
const recordWithdrawalRuling = async () => {
  const body = { reference: props.reference, filing: props.reference, task: RULING.key }
  await getDataOrThrow(bank.POST('/api/filings/done', { body }))
  await reloadAndEmitChanged()
}
/**
 * Maps the URL of each document from the court to its link text. The filing receipt and the
 * evidence verification report also get a PDF link. A suit has only one such report, which also
 * covers its supplements.
 */
const documentLinks = computed(() => {
  const links = new Map<string, string>()
  for (const { filing, number, name, label, is_data } of data.value?.papers ?? []) {
    if (is_data) continue
    const at = `/api/filings/papers/${encodeURIComponent(filing)}`
    if (number === 0) links.set(`${at}/receipt.pdf`, label)
    if (name === '核验报告.txt' && filing === props.reference)
      links.set(`${at}/report.pdf`, '证据核验报告')
    links.set(
      `${at}/${number}`,
      (label || name.replace(/\.txt$/, '')) + (name.endsWith('.txt') ? '（文本）' : ''),
    )
  }
  return links
})
const history = computed(() =>
  (data.value?.docket ?? []).map(({ happened_on, what, hour, room, says }) => ({
    at: happened_on ?? '',
    what: [what, hour, room].filter(Boolean).join(' '),
    says,
  })),
)
</script>

<template>
  <aside aria-live="polite" aria-label="案件详情">
    <EmptyState v-if="error" kind="error" title="案件加载失败" :says="error" />
    <EmptyState v-if="!data && !error" kind="loading" />
    <template v-if="data && filedCase">
      <div>
        <p class="soft">
          {{ filedCase.reference }} {{ data.case_number }} 合同 {{ filedCase.contract_no }}
          <RouterLink :to="`/suits/${reference}`">查看案件</RouterLink>
        </p>

        <template v-if="data.defects.length">
          <p class="once">
            <b>{{ data.defects.length }} 处问题须一并修改后一次提交。</b
            ><template v-if="filedCase.due_on"
              >截止日期 {{ formatDateWithYearIfFar(today, filedCase.due_on) }}，{{
                daysLeftText(today, filedCase.due_on)
              }}<HolidayNote :on="filedCase.due_on" short />。</template
            >
          </p>
          <p v-if="data.clerk_says" class="once">法院意见：{{ data.clerk_says }}</p>
          <ol class="defects">
            <li v-for="(defect, i) in data.defects" :key="i">
              <span class="n num">{{ i + 1 }}</span>
              <div>
                <h3>{{ defect.place }}</h3>
                <p v-if="defect.cause">{{ defect.cause }}</p>
                <p class="fix">{{ defect.remedy }}</p>
                <p v-if="data.replies?.[i]">答复：{{ data.replies[i] }}</p>
                <p v-if="data.answers?.[i]" :class="{ lacks: data.answers[i].answer !== 'new' }">
                  {{ data.answers[i].says }}。
                </p>
              </div>
            </li>
          </ol>
          <ActionButtons
            v-if="!data.acts.some((act) => act === 'supplement' || act === 'file')"
            :acts="toSuit"
          />
        </template>

        <template v-if="data.changes">
          <h3 class="part">起草后记录有变更</h3>
          <ChangesSinceDraft :changes="data.changes" :records="data.new_records" />
        </template>
        <RecordsChangedNotice
          v-if="changed"
          :task="changed"
          :today="today"
          :is-busy="isBusy"
          @reason="markTaskDone(changed, $event)"
        />

        <ActionButtons v-if="motionLinks.length" class="do" :acts="motionLinks" small />

        <dl v-if="data.payment" class="pairs once">
          <dt>诉讼费</dt>
          <dd class="num">{{ formatYuan(data.payment.amount) }} 元</dd>
          <dt>待缴金额</dt>
          <dd class="num">{{ formatYuan(filedCase.fee_open) }} 元</dd>
          <template v-if="filedCase.fee_sent">
            <dt>付款</dt>
            <dd>{{ filedCase.fee_sent }}</dd>
          </template>
          <template v-if="data.payment.payment_code && filedCase.fee_open !== '0.00'">
            <dt>缴款码</dt>
            <dd class="num code">{{ data.payment.payment_code }}</dd>
          </template>
          <template v-if="filedCase.due_on && (filedCase.stage === 'fee' || filedCase.fee_sent)">
            <dt>截止日期</dt>
            <dd>
              {{ formatDateWithYearIfFar(today, filedCase.due_on) }}，{{
                daysLeftText(today, filedCase.due_on)
              }}<HolidayNote :on="filedCase.due_on" short />
            </dd>
          </template>
        </dl>

        <ul v-if="others.length" class="tasks">
          <li v-for="task in others" :key="task.filing + task.task">
            <p>{{ stripErrorCode(task.words) }}</p>
            <el-button size="small" :disabled="isBusy" @click="markTaskDone(task)"
              >标记已办结</el-button
            >
          </li>
        </ul>

        <DeadlinesAfterSuit
          v-if="filedCase.stage === 'withdrawn' || filedCase.stage === 'stopped'"
          :key="reference"
          :reference="reference"
        />

        <p v-if="data.guide" class="guide">{{ data.guide }}</p>
        <p v-if="refusal" class="refusal" role="alert">{{ refusal }}</p>
        <p v-if="isActionAvailable('amend') || isActionAvailable('withdraw')" class="guide note">
          在案件页起草的申请书，复核通过后自动提交法院。如已另有签章的申请书，请在此提交：
        </p>
        <div v-if="data.acts.length" class="do">
          <el-button
            v-if="isActionAvailable('supplement')"
            type="primary"
            @click="queueCaseSubmission"
            >提交补正材料</el-button
          >
          <el-button v-if="isActionAvailable('resend')" type="primary" @click="queueCaseSubmission"
            >按原内容再次提交</el-button
          >
          <RouterLink v-if="isActionAvailable('file') && isByHand" :to="`/suits/${reference}`"
            >到案件页下载立案材料、登记已提交</RouterLink
          >
          <el-button
            v-else-if="isActionAvailable('file')"
            type="primary"
            @click="queueCaseSubmission"
            >提交本案</el-button
          >
          <WithdrawOrAmendDialog
            v-for="act in (['amend', 'withdraw'] as const).filter(isActionAvailable)"
            :key="act"
            :act="act"
            :reference="reference"
            :borrower="filedCase.borrower"
            @done="reloadAndEmitChanged"
          />
        </div>

        <ActionButtons
          v-if="data.can_enter_withdrawal"
          class="do"
          :acts="[RULING]"
          :run="recordWithdrawalRuling"
        />
      </div>
      <div v-if="data.papers.length">
        <h3>法院文书</h3>
        <ul>
          <li v-for="[href, label] in documentLinks" :key="href">
            <a :href="href" download>{{ label }}</a>
          </li>
        </ul>
      </div>
      <div v-if="history.length" class="history" tabindex="0">
        <h3>流程记录</h3>
        <EventHistory :events="history" />
      </div>
    </template>
  </aside>
</template>

<style scoped>
aside {
  display: grid;
  grid-template-columns: minmax(0, 5fr) minmax(0, 3fr) minmax(0, 4fr);
  gap: var(--s5);
}
.history {
  max-height: 320px;
  overflow-y: auto;
}
.once {
  margin: 8px 0 4px;
}
.defects li {
  display: grid;
  grid-template-columns: 24px 1fr;
  padding: 10px 0;
  border-top: 1px solid var(--line);
  line-height: 1.55;
}
.defects .n {
  width: 17px;
  height: 17px;
  margin-top: 2px;
  line-height: 17px;
  text-align: center;
  font-size: 11px;
  background: var(--bad);
  color: #fff;
  border-radius: 3px;
}
.lacks {
  color: var(--warn);
  font-weight: 500;
}
.fix {
  color: var(--ok);
}
.code {
  font-weight: 600;
  user-select: all;
  white-space: normal;
  overflow-wrap: anywhere;
}
.tasks li {
  display: flex;
  gap: 12px;
  align-items: center;
  justify-content: space-between;
  padding: 8px 0;
  border-top: 1px solid var(--line);
}
.guide {
  margin-top: 8px;
}
.refusal {
  margin-top: 8px;
  padding: 6px 10px;
  background: var(--bad-soft);
  border-radius: var(--radius);
}
.do {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
  padding-top: 10px;
}
.part {
  margin-top: 14px;
  padding-top: 10px;
  border-top: 1px solid var(--line);
  font-size: 13px;
}
@media (max-width: 900px) {
  aside {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
