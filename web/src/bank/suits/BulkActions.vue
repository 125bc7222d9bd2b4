<script setup lang="ts">
import { computed, ref } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { hasPermission } from '../../common/session'
import DraftLetterButton from '../notices/DraftLetterButton.vue'
import { MAX_LOANS_PER_LINK } from '../notices/letters'
import ReassignCases from '../officers/ReassignCases.vue'
import ProgressMenu from '../progress/ProgressMenu.vue'
import type { ProgressStep } from '../progress/table'
import { mayStartCollection } from '../robots/attention-counts'
import type { RobotCollectionRequest } from '../robots/collection-request'
import { PAPERS } from '../motions/applications'
import BulkApplications from './BulkApplications.vue'
import BulkHandIn from './BulkHandIn.vue'
import BulkRedraft from './BulkRedraft.vue'
import CaseRunStatus from './CaseRunStatus.vue'
import DownloadPackages from './DownloadPackages.vue'
import { drafting } from './drafting'
import {
  DECLARE_DUE,
  SUE_ON_BOOKS,
  describeAmountTotal,
  isAtCourt,
  mayDownloadPackage,
  mayHandIn,
  type ListedLoan,
  type SuitListRow,
} from './rows'

/**
 * The bar with bulk actions for the chosen loans or suits, and afterwards their results. `hidden`
 * counts the chosen rows that the filter hides, and `listedSuits` the suits that could be chosen.
 */
const props = defineProps<{
  chosen: SuitListRow[]
  hidden: number
  listedSuits: number
  isInFilingTab: boolean
  robots: RobotCollectionRequest
}>()
const emit = defineEmits<{
  draft: [loans: ListedLoan[], decisions?: Record<string, string>]
  collect: []
  progress: [step: ProgressStep]
  changed: []
  chooseSuits: []
  clear: []
}>()

const keys = computed(() => props.chosen.map((row) => row.key))
const loans = computed(() => props.chosen.flatMap((row) => row.loan ?? []))
const draftable = computed(() => loans.value.filter((loan) => loan.result !== 'stop'))
const notDue = computed(() => loans.value.filter((loan) => loan.may_declare_due))
const onBooks = computed(() => loans.value.filter((loan) => loan.offers_books))
const declaresDue = computed(() => onBooks.value.some((loan) => loan.offers_books === 'not_due'))
const draftOnBooks = () =>
  emit('draft', onBooks.value, {
    balance: SUE_ON_BOOKS,
    ...(declaresDue.value && { not_due: DECLARE_DUE }),
  })
const stopped = computed(
  () => loans.value.length - draftable.value.length - notDue.value.length - onBooks.value.length,
)
const sum = computed(() => describeAmountTotal(props.chosen.map((row) => row.total)))
/** If some row allows the step, the unfiled ones take part too, so that each says what it lacks. */
const keysFor = (allows: (row: SuitListRow) => boolean) =>
  props.chosen.some(allows)
    ? props.chosen.filter((row) => allows(row) || !isAtCourt(row)).map((row) => row.key)
    : []
const toDownload = computed(() => keysFor(mayDownloadPackage))
const toHandIn = computed(() => keysFor(mayHandIn))
const hasMainStep = computed(() =>
  props.chosen.some(
    (row) => mayHandIn(row) || PAPERS.some(({ isDue }) => isDue(row)) || row.suit?.is_changed,
  ),
)
const hasFiled = computed(() => props.chosen.some(isAtCourt))
const leadsToFiling = computed(
  () =>
    !props.isInFilingTab &&
    hasPermission('suit.file') &&
    props.chosen.some(
      ({ suit }) => suit?.state === 'approved' && !suit.filed && !suit.is_at_counter,
    ),
)
const outcome = ref('')
const showOutcome = (says: string) => {
  outcome.value = says
  emit('clear')
  emit('changed')
}
const done = computed(() => drafting.results.filter((row) => row.outcome === 'drafted').length)
const unfinished = computed(() => drafting.results.filter((row) => row.outcome !== 'drafted'))
const incomplete = computed(
  () => unfinished.value.filter((row) => row.outcome === 'incomplete').length,
)
const failed = computed(() => unfinished.value.length - incomplete.value)
const clearDraftingResults = () => (drafting.results = [])
</script>

<template>
  <section
    v-if="drafting.isRunning || drafting.results.length"
    class="bulk run no-print"
    aria-label="生成起诉材料"
    aria-live="polite"
  >
    <template v-if="drafting.isRunning">
      <span
        >正在生成起诉材料：<b class="num">{{ drafting.results.length }} / {{ drafting.of }}</b>
        件</span
      >
      <progress :value="drafting.results.length" :max="drafting.of" aria-label="已完成的件数" />
      <p v-if="drafting.isWaiting" class="soft">正在存证，稍后自动继续。</p>
      <span class="note">可浏览其他页面，请勿关闭浏览器</span>
    </template>
    <template v-else>
      <span
        >已生成 <b class="num">{{ done }}</b> 件{{ done ? '，待复核' : ''
        }}<template v-if="incomplete"
          >；<b class="num">{{ incomplete }}</b> 件待补齐</template
        ><template v-if="failed"
          >；<b class="num">{{ failed }}</b> 件未生成</template
        ></span
      >
      <el-button text @click="clearDraftingResults">收起</el-button>
    </template>
    <ul v-if="drafting.results.length" tabindex="0" aria-label="各件结果">
      <li
        v-for="row in [
          ...unfinished,
          ...drafting.results.filter((r) => r.reference && r.outcome === 'drafted'),
        ]"
        :key="row.loan.id"
      >
        <StatusBadge :tone="row.outcome === 'drafted' ? 'ok' : 'bad'" plain>{{
          row.loan.borrower
        }}</StatusBadge>
        <RouterLink
          v-if="row.outcome === 'drafted' || row.outcome === 'incomplete'"
          :to="`/suits/${row.reference}`"
          >{{ row.reference }}</RouterLink
        >
        <span v-if="row.why">{{ row.why }}</span>
      </li>
    </ul>
  </section>
  <section
    v-else-if="robots.statusMessage.value"
    class="bulk run no-print"
    aria-label="发起机器人采集"
    aria-live="polite"
  >
    <span>{{ robots.statusMessage.value }} <RouterLink to="/robots">查看采集任务</RouterLink></span>
    <el-button text @click="robots.clearOutcome">收起</el-button>
    <ul v-if="robots.refused.value.length" tabindex="0" aria-label="未能提交的合同">
      <li v-for="row in robots.refused.value" :key="row.contract_no">
        <StatusBadge tone="bad" plain>{{ row.contract_no }}</StatusBadge><span>{{ row.why }}</span>
      </li>
    </ul>
  </section>
  <section v-else-if="loans.length" class="bulk no-print" aria-label="批量操作">
    <span
      >已选 <b class="num">{{ chosen.length }}</b> 件，欠款合计 <b class="num">{{ sum }}</b><i
        v-if="hidden"
        >，其中 {{ hidden }} 件不在当前条件内</i
      ><i v-if="notDue.length">，{{ notDue.length }} 件有本金尚未到期</i
      ><i v-if="onBooks.length">，{{ onBooks.length }} 件的还款记录与账面余额不符</i
      ><i v-if="stopped">，{{ stopped }} 件暂不能起诉</i></span
    >
    <el-button
      v-if="notDue.length"
      type="primary"
      @click="emit('draft', [...draftable, ...notDue], { not_due: DECLARE_DUE })"
      >{{ DECLARE_DUE }}，生成 {{ draftable.length + notDue.length }} 件</el-button
    >
    <el-button
      v-if="draftable.length || !notDue.length"
      :type="notDue.length ? 'default' : 'primary'"
      :disabled="!draftable.length"
      @click="emit('draft', draftable)"
      >{{ notDue.length ? `仅生成已到期的 ${draftable.length} 件` : '生成起诉材料' }}</el-button
    >
    <el-button v-if="onBooks.length" @click="draftOnBooks"
      >{{ SUE_ON_BOOKS }}{{ declaresDue ? '并宣布提前到期' : '' }}，生成
      {{ onBooks.length }} 件</el-button
    >
    <DraftLetterButton v-if="chosen.length <= MAX_LOANS_PER_LINK" :loans="keys" />
    <span v-else class="note">起草通知每次最多 {{ MAX_LOANS_PER_LINK }} 件</span>
    <el-button v-if="mayStartCollection" :loading="robots.isSending.value" @click="emit('collect')"
      >发起机器人采集</el-button
    >
    <el-button v-if="listedSuits" text @click="emit('chooseSuits')"
      >改选列出的 {{ listedSuits }} 件案件</el-button
    >
    <el-button text @click="emit('clear')">取消选择</el-button>
  </section>
  <section v-else-if="chosen.length" class="bulk no-print" aria-label="批量移交">
    <span
      >已选 <b class="num">{{ chosen.length }}</b> 件案件<i v-if="hidden"
        >，其中 {{ hidden }} 件不在当前条件内</i
      ></span
    >
    <el-button
      v-if="leadsToFiling"
      type="primary"
      @click="$router.push('/suits?view=filing&stage=ready')"
      >前往批量立案</el-button
    >
    <BulkRedraft :chosen="chosen" @changed="emit('changed')" />
    <BulkApplications
      v-for="paper in PAPERS"
      :key="paper.kind"
      :paper="paper"
      :chosen="chosen"
      @changed="emit('changed')"
    />
    <CaseRunStatus :selection="keys.join()" />
    <DownloadPackages v-if="toDownload.length" :references="toDownload" />
    <BulkHandIn
      v-if="toHandIn.length && hasPermission('suit.enter')"
      :references="toHandIn"
      @changed="emit('changed')"
      @done="showOutcome"
    />
    <ProgressMenu
      v-if="hasPermission('suit.enter') && hasFiled"
      :count="chosen.length"
      @choose="emit('progress', $event)"
    />
    <ReassignCases :suits="keys" :is-secondary="hasMainStep" @done="showOutcome" />
    <el-button text @click="emit('clear')">取消选择</el-button>
  </section>
  <section v-else-if="outcome" class="bulk run no-print" aria-label="批量移交">
    <span role="status">{{ outcome }}</span>
    <el-button text @click="outcome = ''">收起</el-button>
  </section>
</template>

<style scoped>
.bulk {
  position: sticky;
  bottom: 12px;
  z-index: 5;
  margin-top: var(--s3);
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px;
  padding: 10px 16px;
  background: var(--paper);
  border: 1px solid var(--brand);
  border-radius: var(--radius-panel);
  box-shadow: 0 4px 16px rgb(23 33 43 / 0.16);
}
.bulk > span:first-child {
  margin-right: var(--s4);
}
.bulk i {
  font-style: normal;
  color: var(--warn);
}
.bulk .el-button + .el-button {
  margin-left: 0;
}
.run .el-button {
  margin-left: auto;
}
progress {
  flex: 1;
  min-width: 120px;
  height: 8px;
  accent-color: var(--brand);
}
ul {
  flex: 1 0 100%;
  max-height: 200px;
  overflow: auto;
  font-size: var(--t-table);
}
li {
  display: flex;
  gap: 12px;
  padding: 3px 0;
}
li > :first-child {
  flex: none;
  min-width: 220px;
}
@media (max-width: 1000px) {
  li {
    flex-wrap: wrap;
    gap: 0 12px;
  }
}
</style>
