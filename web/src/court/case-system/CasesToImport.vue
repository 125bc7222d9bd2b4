<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import HolidayNote from '../../common/HolidayNote.vue'
import type { components } from '../../api/court'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import { formatDateWithYearIfFar, daysLeftText } from '../../common/format'
import type { ExportColumn } from '../../common/list-export'
import ListExportButtons from '../../common/ListExportButtons.vue'
import { useLoad } from '../../common/use-load'
import StatusBadge from '../../common/StatusBadge.vue'
import { hasPermission, session } from '../../common/session'
import {
  DOWNLOAD_CASES_MAX,
  startCaseFilesDownload,
  useOneRequestAtATime,
  type CaseFilesDownload,
} from './case-files'
import CaseListTabs from '../cases/CaseListTabs.vue'
import { casePagePath } from '../cases/case-actions'
import { court } from '../client'
import { abbreviatePartyNames } from '../filings/review-queue'
import DownloadsAwaitingImport from './DownloadsAwaitingImport.vue'

type CaseToImport = components['schemas']['CaseRow']

/** The cases whose files a clerk must import by hand, the earliest deadline first. */
const { data, error, isLoading, reload } = useLoad(
  () => getDataOrThrow(court.GET('/api/imports')),
  60,
)
const today = computed(() => session.value?.today ?? '')
const rows = computed(() => data.value?.rows ?? [])
const heading = computed(() => {
  const late = rows.value.filter((row) => row.on && row.on < today.value).length
  if (!data.value?.total) return '暂无待导入办案系统的案件'
  return `${data.value.total} 件待导入办案系统${late ? `，${late} 件已超期` : ''}`
})

/**
 * The cases that the clerk has ticked. It is undefined until the clerk changes a checkbox, and the
 * most urgent cases are then selected by default.
 */
const tickedCasePaths = ref<string[]>()
const selectedCases = computed(() =>
  tickedCasePaths.value
    ? rows.value.filter((row) => tickedCasePaths.value?.includes(casePagePath(row)))
    : rows.value.slice(0, DOWNLOAD_CASES_MAX),
)
const toggleCaseSelection = (row: CaseToImport) => {
  const others = selectedCases.value.filter((one) => one !== row)
  tickedCasePaths.value = (
    others.length < selectedCases.value.length ? others : [...others, row]
  ).map(casePagePath)
}
const toggleSelectAllCases = () =>
  (tickedCasePaths.value = selectedCases.value.length ? [] : undefined)

const started = shallowRef<CaseFilesDownload>()
const { isBusy, refusal, run } = useOneRequestAtATime()
const downloadSelectedCaseFiles = (scope: 'all' | 'open') =>
  run(async () => (started.value = await startCaseFilesDownload(selectedCases.value, scope)))
const reloadAfterImportConfirmed = async () => {
  await reload()
  started.value = tickedCasePaths.value = undefined
}

const fetchRowsForExport = async () =>
  (await getDataOrThrow(court.GET('/api/imports', { params: { query: { rows: 'all' } } }))).rows
const COLUMNS: ExportColumn<CaseToImport>[] = [
  ['截止日期', (row) => row.on, 'date'],
  ['案号', (row) => row.case_number],
  ['被告', (row) => row.defendants.join('、')],
  ['待导入材料（份）', (row) => row.files, 'number'],
]
</script>

<template>
  <EmptyState v-if="error" kind="error" title="列表加载失败" :says="error"
    ><el-button @click="reload">重试</el-button></EmptyState
  >
  <EmptyState v-if="!data && isLoading" kind="loading" />
  <template v-if="data">
    <ListExportButtons
      v-if="rows.length"
      name="导入办案系统"
      :rows="fetchRowsForExport"
      :columns="COLUMNS"
      class="beside-title"
    />
    <h1>{{ heading }}</h1>
    <CaseListTabs :to-import="data.total" />
    <p class="soft">
      下载卷宗，解压后按案号导入办案系统，再点击“已导入”。文件夹“不得送达被告”中的材料不能随起诉状送达。
    </p>
    <section class="panel" aria-label="导入办案系统">
      <div v-if="rows.length" class="bar no-print">
        <el-button
          type="primary"
          :disabled="!selectedCases.length"
          :loading="isBusy"
          @click="downloadSelectedCaseFiles('open')"
          >下载卷宗（{{ selectedCases.length }} 件）</el-button
        >
        <el-button
          :disabled="!selectedCases.length || isBusy"
          @click="downloadSelectedCaseFiles('all')"
          >下载全部材料</el-button
        >
        <span class="soft"
          >一次最多 {{ DOWNLOAD_CASES_MAX }} 件。“下载卷宗”不含已发送和已导入的材料。</span
        >
        <StatusBadge v-if="refusal" tone="bad" role="alert">{{ refusal }}</StatusBadge>
      </div>
      <DownloadsAwaitingImport
        v-if="hasPermission('desk.pass')"
        :downloads="data.downloads"
        :started="started"
        @confirmed="reloadAfterImportConfirmed"
      />
      <table v-if="rows.length" class="grid">
        <thead>
          <tr>
            <th scope="col" class="tick">
              <input
                type="checkbox"
                :aria-label="`选择最早到期的 ${DOWNLOAD_CASES_MAX} 件`"
                :checked="selectedCases.length > 0"
                @change="toggleSelectAllCases"
              />
            </th>
            <th scope="col" class="due">截止日期</th>
            <th scope="col">案号</th>
            <th scope="col">被告</th>
            <th scope="col" class="due">待导入材料</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="row in rows" :key="casePagePath(row)">
            <td>
              <input
                type="checkbox"
                :aria-label="`选择 ${row.case_number}`"
                :checked="selectedCases.includes(row)"
                :disabled="
                  selectedCases.length === DOWNLOAD_CASES_MAX && !selectedCases.includes(row)
                "
                @change="toggleCaseSelection(row)"
              />
            </td>
            <td>
              <template v-if="row.on">
                <b class="num">{{ formatDateWithYearIfFar(today, row.on) }}</b><br /><StatusBadge
                  :tone="row.on < today ? 'bad' : 'warn'"
                  plain
                  clock
                  >{{ daysLeftText(today, row.on) }}</StatusBadge
                ><HolidayNote :on="row.on" short />
              </template>
            </td>
            <td>
              <RouterLink class="num" :to="casePagePath(row)">{{ row.case_number }}</RouterLink>
            </td>
            <td>{{ abbreviatePartyNames(row.defendants) }}</td>
            <td class="num">{{ row.files }} 份</td>
          </tr>
        </tbody>
      </table>
      <EmptyState
        v-else
        kind="empty"
        title="暂无待导入的材料"
        says="此处列出有材料无法自动发送到办案系统的案件。"
      />
    </section>
    <p v-if="data.total > rows.length" class="soft">仅列出最早到期的 {{ rows.length }} 件。</p>
  </template>
</template>

<style scoped src="../cases/case-tables.css"></style>
<style scoped>
.panel {
  margin-top: var(--s4);
}
.bar {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 8px 12px;
  padding: 12px 18px;
}
.bar .el-button + .el-button {
  margin-left: 0;
}
.bar .mark {
  white-space: normal;
}
table {
  table-layout: fixed;
  border-top: 1px solid var(--line);
}
.tick {
  width: 44px;
}
.due {
  width: 16%;
}
</style>
