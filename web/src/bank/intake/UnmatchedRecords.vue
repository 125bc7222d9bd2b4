<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import EmptyState from '../../common/EmptyState.vue'
import { getDataOrThrow } from '../../common/client'
import type { ExportColumn } from '../../common/list-export'
import ListExportButtons from '../../common/ListExportButtons.vue'
import { useLoad } from '../../common/use-load'
import StatusBadge from '../../common/StatusBadge.vue'
import { bank } from '../api-client'
import {
  loanNoteCorrectionForm,
  annotationForm,
  type CorrectionForm,
  type UnmatchedRecord,
} from './correction-forms'
import CorrectionDialog from './CorrectionDialog.vue'
import { formatCount, formatMonthDayTime } from './labels'

/**
 * This component lists the records that match no contract or drawdown. It shows those of one batch
 * file if `batch` is given, and otherwise all that the user may see. Records received since last
 * night may still find a match, so they are shown only on request.
 */
const props = defineProps<{ batch?: number }>()
const fetchUnmatchedRecordsPage = (cursor?: number) =>
  getDataOrThrow(
    bank.GET('/api/intake/strays', { params: { query: { after: cursor, batch: props.batch } } }),
  )
const { data, error, reload } = useLoad(fetchUnmatchedRecordsPage)
const further = shallowRef<NonNullable<typeof data.value>[]>([])
const pages = computed(() => (data.value ? [data.value, ...further.value] : []))
const next = computed(() => pages.value.at(-1)?.next ?? undefined)
const loadNextPage = async () =>
  (further.value = [...further.value, await fetchUnmatchedRecordsPage(next.value)])

const resolvedIds = ref<string[]>([])
const all = computed(() =>
  pages.value.flatMap((p) => p.strays).filter((s) => !resolvedIds.value.includes(s.id)),
)
const due = computed(() => all.value.filter((s) => s.is_due))
const wantsAll = ref(false)
const rows = computed(() => (wantsAll.value ? all.value : due.value))
const waiting = computed(() => all.value.length - due.value.length)

const entry = ref<InstanceType<typeof CorrectionDialog>>()
const statusMessage = ref('')
let editedRecordId = ''
const openCorrectionForm = (form: CorrectionForm, record: UnmatchedRecord) => {
  editedRecordId = record.id
  entry.value?.open(form, record)
}
const onRecordResolved = (message: string) => {
  statusMessage.value = message
  resolvedIds.value.push(editedRecordId)
}

const COLUMNS: ExportColumn<UnmatchedRecord>[] = [
  ['记录', (s) => s.kind],
  ['合同号', (s) => s.contract_no],
  ['借据号', (s) => s.note_no],
  ['问题', (s) => s.says],
  ['接收日期', (s) => s.received_at, 'date'],
  ['来源', (s) => s.source],
  ['文件', (s) => s.file],
  ['事件编号', (s) => s.event_number],
]
/**
 * Fetches all pages of unmatched records. A page may be empty although more follow, because the
 * server leaves out other sub-branches' records.
 */
const fetchAllUnmatchedRecords = async () => {
  const records: UnmatchedRecord[] = []
  let after: number | undefined
  do {
    const page = await fetchUnmatchedRecordsPage(after)
    records.push(...page.strays)
    after = page.next ?? undefined
  } while (after)
  return records.filter((s) => wantsAll.value || s.is_due)
}
</script>

<template>
  <EmptyState v-if="error" kind="partial" title="未匹配记录加载失败" :says="error">
    <el-button @click="reload">重试</el-button>
  </EmptyState>
  <section
    v-else-if="all.length > 0 || next || statusMessage"
    class="panel"
    aria-labelledby="strays"
  >
    <div class="cap">
      <h2 id="strays">
        {{ due.length > 0 ? `${formatCount(due.length)} 条记录未匹配到贷款` : '未匹配记录' }}
      </h2>
      <p v-if="waiting > 0" class="soft">
        {{ formatCount(waiting) }} 条新记录暂未匹配到合同或放款，待夜间文件到齐后再核对。
        <el-button link type="primary" @click="wantsAll = !wantsAll">
          {{ wantsAll ? '收起' : '立即查看' }}
        </el-button>
      </p>
      <p v-if="statusMessage" role="status">{{ statusMessage }}</p>
    </div>
    <ul v-if="rows.length > 0">
      <li v-for="s in rows" :key="s.id">
        <div>
          <p>
            <b>{{ s.kind }}</b> 合同 <span class="mono" translate="no">{{ s.contract_no }}</span>
            <template v-if="s.note_no">
              借据 <span class="mono" translate="no">{{ s.note_no }}</span>
            </template>
            <template v-if="s.likely"
              >，可能为 <b class="mono" translate="no">{{ s.likely }}</b>
            </template>
          </p>
          <p>
            <StatusBadge :tone="s.is_due ? 'warn' : 'wait'" plain>{{ s.says }}</StatusBadge>
          </p>
          <p class="soft">{{ s.remedy }}</p>
          <p class="soft">
            {{ formatMonthDayTime(s.received_at) }} 来自
            <span translate="no">{{ s.source }} {{ s.file }}</span
            >，事件 <span translate="no">{{ s.event_number }}</span>
          </p>
        </div>
        <div class="no-print">
          <el-button v-if="s.note_no" @click="openCorrectionForm(loanNoteCorrectionForm, s)"
            >更正借据编号</el-button
          >
          <el-button @click="openCorrectionForm(annotationForm, s)">添加附注</el-button>
        </div>
      </li>
    </ul>
    <p v-if="next" class="foot">
      <el-button link type="primary" @click="loadNextPage">查看更多</el-button>
    </p>
    <ListExportButtons
      v-if="rows.length"
      name="未匹配记录"
      :rows="fetchAllUnmatchedRecords"
      :columns="COLUMNS"
      class="in-panel"
      small
    />
    <CorrectionDialog ref="entry" @done="onRecordResolved" />
  </section>
</template>

<style scoped>
.panel {
  margin-block: var(--s4);
}
.cap,
li {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 16px;
  align-items: baseline;
  padding: 12px 20px;
}
ul {
  margin: 0;
  padding: 0;
}
li {
  justify-content: space-between;
}
li,
.foot {
  border-top: 1px solid var(--line);
}
p {
  font-size: var(--t-table);
  overflow-wrap: anywhere;
}
li :deep(.mark) {
  white-space: normal;
}
.foot {
  padding: 10px 20px;
}
</style>
