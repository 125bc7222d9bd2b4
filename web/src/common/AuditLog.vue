<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import type { components, paths } from '../api/bank'
import PageHeader from '../bank/ui/PageHeader.vue'
import '../bank/ui/parts.css'
import EmptyState from './EmptyState.vue'
import DayField from './DayField.vue'
import ListExportButtons from './ListExportButtons.vue'
import StatusBadge from './StatusBadge.vue'
import { createApiClient, saveFile, getDataOrThrow } from './client'
import { longDateTime } from './format'
import type { ExportColumn } from './list-export'
import { useLoad } from './use-load'

/**
 * This page lets auditors search the audit log. The bank's and the court's servers offer the same
 * endpoints for it.
 */
const api = createApiClient<paths>()
const { data: state, error: stateError } = useLoad(() => getDataOrThrow(api.GET('/api/log')))
const isAltered = computed(
  () => !!state.value && !['whole', 'unknown'].includes(state.value.verdict),
)
const title = computed(() => {
  const { verdict, says = '操作日志', verified_at: at } = state.value ?? {}
  return verdict === 'whole' && at ? `${says}，截至 ${longDateTime(at)}` : says
})

type AuditLogEntry = components['schemas']['LogLine']
const filterForm = reactive({ account: '', group: '', name: '', thing: '', from: '', to: '' })
const offered = computed(() =>
  state.value?.groups?.filter((group) => !filterForm.group || group.label === filterForm.group),
)
/** The filter of the last search. Loading older entries and exporting use it too. */
let appliedFilter: Record<string, string> = {}
const lines = ref<AuditLogEntry[]>()
const hasMore = ref(false)
const isBusy = ref(false)
const error = ref('')
const done = ref('')

const runRequest = async (work: () => Promise<void>) => {
  isBusy.value = true
  error.value = done.value = ''
  await work().catch((refused: Error) => (error.value = refused.message))
  isBusy.value = false
}
const loadLogEntries = (filter: typeof appliedFilter, loadedEntries: typeof lines.value = []) =>
  runRequest(async () => {
    const body = { ...filter, before: loadedEntries[loadedEntries.length - 1]?.n }
    const found = await getDataOrThrow(api.POST('/api/log', { body }))
    appliedFilter = filter
    lines.value = [...loadedEntries, ...found.lines]
    hasMore.value = found.has_more
  })
const searchLog = () =>
  loadLogEntries(Object.fromEntries(Object.entries(filterForm).filter(([, text]) => text)))
const loadOlderEntries = () => loadLogEntries(appliedFilter, lines.value)
const checkLogIntegrity = () =>
  runRequest(async () => {
    state.value = { ...state.value, ...(await getDataOrThrow(api.POST('/api/log/check'))) }
    done.value = `比对完成，共 ${state.value.count} 条。`
  })
const exportLogAsCsv = () =>
  runRequest(async () => {
    const { csv, count } = await getDataOrThrow(api.POST('/api/log/file', { body: appliedFilter }))
    saveFile(new Blob([csv!], { type: 'text/csv' }), '操作日志.csv')
    done.value = `已导出 ${count} 条。`
  })
void searchLog()

const describeAction = (entry: AuditLogEntry) =>
  entry.item ? `${entry.act_label}：${entry.item}` : entry.act_label
/**
 * Returns the identifiers that a log entry concerns: its main object first, then the related suit,
 * case and contract numbers.
 */
const listAffectedIdentifiers = (entry: AuditLogEntry) =>
  [...new Set([entry.object, entry.reference, entry.case_number, entry.contract_no])]
    .filter(Boolean)
    .map((number) => (number === entry.contract_no ? `合同 ${number}` : number))

const COLUMNS: ExportColumn<AuditLogEntry>[] = [
  ['序号', (line) => line.n, 'number'],
  ['日期', (line) => line.at, 'date'],
  ['时间', (line) => line.at.slice(11, 19)],
  ['操作人', (line) => line.by_label],
  ['角色', (line) => line.role_label],
  ['机构', (line) => line.unit],
  ['操作', describeAction],
  ['对象', (line) => line.object],
  ['条数', (line) => line.count, 'number'],
  ['理由', (line) => line.reason_label],
  ['结果', (line) => (line.is_intact ? line.result_label : '本条校验不符')],
  ['合同编号', (line) => line.contract_no],
  ['案件编号', (line) => line.reference],
  ['案号', (line) => line.case_number],
]
/**
 * Fetches all log entries that match the filter. As for the CSV export, the server asks the user
 * for a reason and a one-time code.
 */
const fetchAllLogEntries = async () => {
  const params = { query: { form: 'lines' as const } }
  return (await getDataOrThrow(api.POST('/api/log/file', { params, body: appliedFilter }))).lines!
}
</script>

<template>
  <PageHeader :title="title">
    <span v-if="isAltered" class="urgent" role="alert"
      >请立即报告负责人，并保留数据库和此前的备份。</span
    >
    <template v-else-if="state?.head"
      >{{ longDateTime(state.head.at) }} 之前的
      {{ state.head.count }} 条已将摘要写入账本。</template
    >
    <template v-else-if="state">尚无摘要写入账本。</template>
    <template v-if="state?.compared_at"
      >上次全量比对：{{ longDateTime(state.compared_at) }}。</template
    >
    <template #do>
      <el-button :disabled="isBusy" @click="checkLogIntegrity">立即比对</el-button>
      <el-button :disabled="isBusy || !lines?.length" @click="exportLogAsCsv"
        >导出查询结果</el-button
      >
      <ListExportButtons
        v-if="lines?.length"
        name="操作日志"
        :rows="fetchAllLogEntries"
        :columns="COLUMNS"
      />
    </template>
  </PageHeader>
  <p v-if="error || stateError" class="above urgent" role="alert">{{ error || stateError }}</p>
  <p v-if="done" class="above" role="status">{{ done }}</p>
  <section class="panel">
    <form class="bar no-print" @submit.prevent="searchLog">
      <el-input v-model="filterForm.account" placeholder="姓名或登录名" aria-label="操作人" />
      <el-select
        v-model="filterForm.group"
        clearable
        placeholder="全部类别"
        aria-label="操作类别"
        @change="filterForm.name = ''"
      >
        <el-option v-for="one in state?.groups" :key="one.label" :value="one.label" />
      </el-select>
      <el-select
        v-model="filterForm.name"
        class="wide"
        clearable
        filterable
        placeholder="全部操作"
        aria-label="操作名称"
      >
        <el-option-group v-for="one in offered" :key="one.label" :label="one.label">
          <el-option v-for="name in one.names" :key="name" :value="name" />
        </el-option-group>
      </el-select>
      <el-input
        v-model="filterForm.thing"
        class="wide"
        placeholder="合同编号、案件编号或案号"
        aria-label="对象"
      />
      <span class="days">
        <DayField v-model="filterForm.from" label="开始日期" />至
        <DayField v-model="filterForm.to" label="结束日期" />
      </span>
      <el-button type="primary" native-type="submit" :disabled="isBusy">查询</el-button>
    </form>
    <table v-if="lines?.length" class="sheet">
      <thead>
        <tr>
          <th>序号</th>
          <th>时间</th>
          <th>操作人</th>
          <th>操作</th>
          <th>对象</th>
          <th>结果</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="line in lines" :key="line.n">
          <td class="num">{{ line.n }}</td>
          <td class="num nowrap">{{ line.at.slice(0, 19).replace('T', ' ') }}</td>
          <td>
            {{ line.by_label }} <span class="note">{{ line.role_label }}</span>
            <p class="note">
              {{ [line.unit, line.door_label, line.from].filter(Boolean).join(' · ') }}
            </p>
          </td>
          <td>
            {{ describeAction(line) }}
            <p v-if="line.reason_label && line.reason_label !== line.act_label" class="note">
              理由：{{ line.reason_label }}
            </p>
          </td>
          <td class="objects">
            <p
              v-for="(one, place) in listAffectedIdentifiers(line)"
              :key="one"
              :class="{ note: place > 0 }"
            >
              {{ one }}
            </p>
            <span v-if="line.count !== undefined" class="note"
              >{{ line.count }} {{ line.result === 'done' ? '条' : '次' }}</span
            >
          </td>
          <td>
            <StatusBadge v-if="!line.is_intact" tone="bad" plain>本条校验不符</StatusBadge>
            <StatusBadge v-else :tone="line.result === 'done' ? 'ok' : 'warn'" plain>{{
              line.result_label
            }}</StatusBadge>
          </td>
        </tr>
      </tbody>
    </table>
    <EmptyState
      v-else-if="lines"
      kind="empty"
      title="无符合条件的日志"
      says="姓名和编号须填写完整。日志不含客户姓名，请按合同编号、案件编号或案号查询。"
    />
    <EmptyState v-else-if="isBusy" kind="loading" />
    <p v-if="hasMore" class="bar no-print">
      <el-button :disabled="isBusy" @click="loadOlderEntries">加载更早的日志</el-button>
    </p>
  </section>
</template>

<style scoped>
.above {
  margin-bottom: var(--s4);
}
form {
  flex-wrap: wrap;
}
form > .el-input,
form > .el-select {
  width: 130px;
}
form > .wide {
  width: 200px;
}
.days {
  display: flex;
  align-items: center;
  gap: var(--s2);
  width: 310px;
}
.objects {
  min-width: 15em;
}
td {
  overflow-wrap: anywhere;
}
</style>
