<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import HolidayNote from '../common/HolidayNote.vue'
import EmptyState from '../common/EmptyState.vue'
import ListExportButtons from '../common/ListExportButtons.vue'
import StatusBadge from '../common/StatusBadge.vue'
import { getDataOrThrow } from '../common/client'
import { daysLeftText, formatYuan } from '../common/format'
import { joinFilterLabels } from '../common/list-export'
import { useLoad } from '../common/use-load'
import { session } from '../common/session'
import { caseStageLabel } from '../common/case-states'
import { bank } from './api-client'
import { describeStoppedSum } from './loan/amount-owed'
import {
  COLUMNS,
  STAGES,
  compareByNextDeadline,
  matchesSearch,
  isDueSoon,
  formatDebtorAndAsset,
  formatMeasureDate,
  totalOwed,
  type EnforcementRow,
} from './enforcement-list'
import PageHeader from './ui/PageHeader.vue'
import ViewTabs from './ui/ViewTabs.vue'
import { formatShortDate } from './ui/short-date'
import { suitPagePath } from './reports/suit-report'

/** The number of enforcement cases shown at first, and added by each click on "show more". */
const PAGE_ROWS = 100
const { data, error, reload } = useLoad(() => getDataOrThrow(bank.GET('/api/enforcement')), 60)
const today = computed(() => session.value?.today ?? '')
const all = computed(() => [...(data.value?.rows ?? [])].sort(compareByNextDeadline))

const stage = ref('all')
const officer = ref('')
const searchText = ref('')
const officers = computed(() => [...new Set(all.value.map((row) => row.officer))].filter(Boolean))
const found = computed(() =>
  all.value.filter(
    (row) =>
      (!officer.value || row.officer === officer.value) && matchesSearch(row, searchText.value),
  ),
)
const casesInStage = (stageCode: string) =>
  found.value.filter((row) => stageCode === 'all' || row.progress.code === stageCode)
const views = computed(() => STAGES.map((view) => ({ ...view, n: casesInStage(view.key).length })))
const rows = computed(() => casesInStage(stage.value))
const filter = computed(() =>
  joinFilterLabels(
    stage.value !== 'all' && STAGES.find((view) => view.key === stage.value)?.name,
    officer.value && `经办人：${officer.value}`,
    searchText.value.trim() && '按关键词筛选',
  ),
)
const shown = ref(PAGE_ROWS)
watch([stage, officer, searchText], () => (shown.value = PAGE_ROWS))

const hasUrgentDeadline = (row: EnforcementRow) => isDueSoon(row, today.value)
const title = computed(() =>
  rows.value.length
    ? `执行案件 ${rows.value.length} 件，欠款合计 ${formatYuan(totalOwed(rows.value))} 元`
    : '执行案件',
)
const unknown = computed(() => rows.value.filter((row) => !row.enforcement.owed.total).length)
const repeated = computed(() => rows.value.filter((row) => row.is_debt_repeated).length)
</script>

<template>
  <PageHeader :title="title">
    按下一期限排列。执行案号和执行措施，请在该案的“期限”中登记。
    <b v-if="unknown">{{ unknown }} 件的欠款不详，未计入合计。</b>
    <b v-if="repeated">{{ repeated }} 件的欠款与另案相同，未重复计入合计。</b>
    <template #do>
      <ListExportButtons
        v-if="rows.length"
        name="执行案件清单"
        :rows="rows"
        :columns="COLUMNS"
        :filter="filter"
      />
    </template>
  </PageHeader>
  <div class="choices no-print">
    <ViewTabs v-model="stage" :views="views" label="执行阶段" />
    <div class="filters">
      <el-select
        v-model="officer"
        aria-label="经办人"
        placeholder="全部经办人"
        clearable
        filterable
      >
        <el-option v-for="name in officers" :key="name" :value="name" />
      </el-select>
      <el-input
        v-model="searchText"
        aria-label="筛选"
        placeholder="借款人、案号、法院或措施"
        clearable
      />
    </div>
  </div>
  <section class="panel wide" tabindex="0" aria-label="执行案件">
    <EmptyState v-if="error" kind="error" title="执行案件加载失败" :says="error">
      <el-button size="small" @click="reload">重试</el-button>
    </EmptyState>
    <EmptyState v-else-if="!data" kind="loading" />
    <EmptyState
      v-else-if="!all.length"
      kind="empty"
      title="暂无执行案件"
      says="履行期届满仍未付清的案件，在此列示。"
    />
    <EmptyState v-else-if="!rows.length" kind="empty" title="无符合条件的案件" />
    <table v-else class="sheet">
      <thead>
        <tr>
          <th>借款人和经办人</th>
          <th>阶段和执行案号</th>
          <th class="right">当前欠款（元）</th>
          <th>执行措施</th>
          <th>下一期限</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="row in rows.slice(0, shown)" :key="row.suit.reference">
          <td>
            <RouterLink :to="suitPagePath(row.suit)">{{
              row.suit.borrower || row.suit.reference
            }}</RouterLink>
            <p class="note">{{ row.suit.sub_branch }} {{ row.officer || '未分配' }}</p>
          </td>
          <td>
            <StatusBadge :tone="row.progress.tone" plain>{{
              caseStageLabel(row.progress)
            }}</StatusBadge>
            <p v-if="row.enforcement.number" class="nowrap">{{ row.enforcement.number }}</p>
            <p v-else-if="row.enforcement.since" class="note">执行案号未登记</p>
            <p class="note">{{ row.suit.court }}</p>
          </td>
          <td class="right num nowrap">
            {{
              row.enforcement.owed.total
                ? formatYuan(row.enforcement.owed.total)
                : row.enforcement.owed.stopped
                  ? '待核定'
                  : '不详'
            }}
            <p v-if="row.enforcement.owed.stopped" class="note stopped">
              {{ describeStoppedSum(row.enforcement.owed) }}
            </p>
            <p v-if="row.enforcement.owed.is_estimate" class="note">估算</p>
            <p v-if="Number(row.enforcement.recovered)" class="note">
              已收回 {{ formatYuan(row.enforcement.recovered) }}
            </p>
          </td>
          <td>
            <p
              v-for="(one, i) in row.enforcement.measures"
              :key="i"
              :class="{ note: one.has_ended }"
            >
              {{ one.name }} {{ formatDebtorAndAsset(one) }}
              <span class="note nowrap">{{
                one.has_ended ? '已结束' : (formatMeasureDate(one) ?? one.on)
              }}</span>
            </p>
            <span v-if="!row.enforcement.measures.length" class="note">暂无</span>
          </td>
          <td>
            <template v-if="row.enforcement.next">
              <span class="nowrap" :class="{ urgent: hasUrgentDeadline(row) }"
                >{{ formatShortDate(row.enforcement.next.on) }}（{{
                  daysLeftText(today, row.enforcement.next.on)
                }}）</span
              >
              <p class="note">
                {{ row.enforcement.next.name }} {{ row.enforcement.next.about
                }}<HolidayNote :on="row.enforcement.next.on" short />
              </p>
            </template>
            <span v-else class="note">暂无</span>
          </td>
        </tr>
        <tr v-if="rows.length > shown" class="no-print">
          <td colspan="5">
            <button type="button" class="link" @click="shown += PAGE_ROWS">显示更多</button>
            <span class="note">另有 {{ rows.length - shown }} 件；导出和打印含全部案件。</span>
          </td>
        </tr>
      </tbody>
    </table>
  </section>
</template>

<style scoped>
.stopped {
  white-space: normal;
}
.choices,
.filters {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 8px;
}
.choices {
  flex-wrap: wrap;
}
.filters .el-select {
  width: 130px;
}
.filters .el-input {
  width: 210px;
}
td {
  padding-block: 8px;
  vertical-align: top;
}
</style>
