<script setup lang="ts">
import { computed, onUnmounted, reactive, ref } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { bank } from '../api-client'
import { useMenuCounts } from '../menu-counts'
import { approveConfirmed } from '../motions/applications'
import { motionDocumentUrl, motionReviewPath, type Motion } from '../motions/motions'
import CaseRunStatus from '../suits/CaseRunStatus.vue'
import { CASES_MAX, caseRun, runForCases } from '../suits/case-run'
import { describeAmountTotal } from '../suits/rows'
import ActionButtons from '../ui/ActionButtons.vue'
import PageHeader from '../ui/PageHeader.vue'
import type { PageAction } from '../ui/types'
import { awaitsBulkReview, obstacleToBulkApproval } from './applications'

/** Shows the waiting papers for the enforcing courts in one table, and approves the ticked ones. */
interface Row {
  motion: Motion
  isTicked: boolean
  isApproved?: boolean
}
const rows = reactive<Row[]>([])
const [waiting, isLoading, error] = [ref(0), ref(true), ref('')]
let isShown = true
onUnmounted(() => (isShown = false))

/** Only a single motion has the warnings about the court's platform. */
const load = async () => {
  const query = { state: 'review', rows: 'all' } as const
  const { motions } = await getDataOrThrow(bank.GET('/api/motions', { params: { query } }))
  const listed = motions.filter(awaitsBulkReview)
  waiting.value = listed.length
  for (const { suit: id, reference } of listed.slice(0, CASES_MAX)) {
    if (!isShown) return
    const params = { path: { id, motion: reference } }
    const motion = await getDataOrThrow(bank.GET('/api/suits/{id}/motions/{motion}', { params }))
    if (awaitsBulkReview(motion)) rows.push({ motion, isTicked: true })
  }
}
void load()
  .catch((refused: Error) => (error.value = refused.message))
  .finally(() => (isLoading.value = false))

const isOpen = ({ motion, isApproved }: Row) => !isApproved && !obstacleToBulkApproval(motion)
const ticked = computed(() => rows.filter((row) => row.isTicked && isOpen(row)))
const NAMED_MAX = 3
/** Each different warning is asked about once. A row cites a common one by its number. */
const warnings = computed(() => {
  const cases = new Map<string, Row[]>()
  for (const row of rows)
    for (const words of new Set(row.motion.notices))
      cases.set(words, [...(cases.get(words) ?? []), row])
  return [...cases]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([words, rows], i) => ({ words, rows, number: i + 1, isCommon: rows.length > NAMED_MAX }))
})
const asked = computed(() =>
  warnings.value.filter(({ rows }) => rows.some((row) => row.isTicked && isOpen(row))),
)
const warningsIn = (row: Row, areCommon: boolean) =>
  warnings.value.filter(({ rows, isCommon }) => isCommon === areCommon && rows.includes(row))
const confirmed = ref<string[]>([])
const unconfirmedOf = ({ motion }: Row) =>
  motion.notices.filter((words) => !confirmed.value.includes(words))
const ready = computed(() => ticked.value.filter((row) => !unconfirmedOf(row).length))

const approval = computed((): PageAction => {
  const motions = ready.value.map(({ motion }) => motion)
  const amounts = motions.flatMap(({ amount }) => amount ?? [])
  const left = ticked.value.length - motions.length
  const after = motions.map(({ acts }) => acts.find(({ key }) => key === 'approve')?.says ?? '')
  return {
    key: `approve ${motions.map(({ reference }) => reference).join()}`,
    name: `批准 ${motions.length} 件`,
    says: [
      amounts.length ? `申请金额合计 ${describeAmountTotal(amounts)}。` : '',
      left ? `另有 ${left} 件的提醒未确认，不在其中。` : '',
      ...new Set(after),
      '每件均记录由您批准，立即生效。',
    ].join(''),
    main: true,
    not: motions.length ? undefined : '请先确认提醒',
  }
})
const menuCounts = useMenuCounts()
const approve = async () => {
  const cases = ready.value.map((row) => ({
    key: row.motion.suit,
    borrower: row.motion.borrower,
    row,
  }))
  await runForCases('批准', cases, async ({ row }) => {
    await approveConfirmed(row.motion)
    row.isApproved = true
  })
  await menuCounts.reload()
}
</script>

<template>
  <PageHeader title="批量批准执行申请">
    <template v-if="isLoading">正在读取：{{ rows.length }} 件</template>
    <template v-else-if="waiting > CASES_MAX"
      >共 {{ waiting }} 件，每次最多 {{ CASES_MAX }} 件。批准后请刷新页面。</template
    >
    <template #do><RouterLink to="/review">返回复核</RouterLink></template>
  </PageHeader>
  <EmptyState v-if="error" class="panel" kind="error" title="申请加载失败" :says="error" />
  <EmptyState
    v-else-if="!rows.length && !isLoading"
    class="panel"
    kind="empty"
    title="暂无待复核的执行申请"
  />
  <section v-if="rows.length && !isLoading" class="panel decision" aria-label="复核决定">
    <section v-if="asked.length" class="warnings" aria-label="待确认的提醒">
      <h2>待确认的提醒</h2>
      <label v-for="{ words, rows: cases, number, isCommon } in asked" :key="words">
        <input v-model="confirmed" type="checkbox" :value="words" :disabled="caseRun.isRunning" />
        <span
          >{{ number }}. {{ words }}
          <span class="soft">{{
            isCommon ? `${cases.length} 件` : cases.map(({ motion }) => motion.borrower).join('、')
          }}</span></span
        >
      </label>
    </section>
    <ActionButtons
      v-if="ticked.length"
      v-show="!caseRun.isRunning"
      :acts="[approval]"
      :run="approve"
    />
    <CaseRunStatus />
  </section>
  <section v-if="rows.length" class="panel" aria-label="执行申请">
    <table class="sheet">
      <thead>
        <tr>
          <th scope="col">案件</th>
          <th scope="col">申请内容</th>
          <th scope="col">提醒</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows" :key="row.motion.reference">
          <td>
            <label>
              <input
                v-if="isOpen(row)"
                v-model="row.isTicked"
                type="checkbox"
                :disabled="caseRun.isRunning"
              />
              <b>{{ row.motion.borrower }}</b>
            </label>
            <p class="soft">{{ row.motion.drafted_by }}起草</p>
            <p>
              <a :href="motionDocumentUrl(row.motion, 0)" target="_blank" rel="noopener"
                >{{ row.motion.kind === 'enforcement' ? '申请书' : row.motion.title
                }}<span class="sr">（新窗口）</span></a
              >&ensp;<span v-if="row.isApproved">已批准</span>
              <RouterLink v-else :to="motionReviewPath(row.motion)">逐件复核</RouterLink>
            </p>
          </td>
          <td>
            <span v-for="({ name, after }, i) in row.motion.figures" :key="i" class="figure"
              ><span class="soft">{{ name }}</span> {{ after }}</span
            >
            <p v-if="row.motion.asset_leads">
              <span class="soft">财产线索</span>&ensp;<span translate="no">{{
                row.motion.asset_leads
              }}</span>
            </p>
          </td>
          <td>
            <p v-if="obstacleToBulkApproval(row.motion)" class="urgent">
              {{ obstacleToBulkApproval(row.motion) }}
            </p>
            <p
              v-for="{ words } in warningsIn(row, false)"
              :key="words"
              :class="confirmed.includes(words) ? 'soft' : 'soon'"
            >
              {{ words }}
            </p>
            <p v-if="warningsIn(row, true).length" class="soft">
              见上方第
              {{
                warningsIn(row, true)
                  .map(({ number }) => number)
                  .join('、')
              }}
              项
            </p>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
.decision {
  display: grid;
  gap: 12px;
  margin-bottom: var(--s4);
  padding: 14px 18px;
}
.warnings {
  display: grid;
  gap: 6px;
}
label {
  display: flex;
  align-items: baseline;
  gap: 8px;
}
table {
  table-layout: fixed;
}
th:first-child {
  width: 18%;
}
th:last-child {
  width: 32%;
}
td {
  vertical-align: top;
  white-space: normal;
  overflow-wrap: anywhere;
}
.figure {
  display: inline-block;
  margin-right: 1.2em;
  font-variant-numeric: tabular-nums;
}
</style>
