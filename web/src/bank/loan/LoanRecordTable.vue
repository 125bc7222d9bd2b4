<script setup lang="ts">
import { computed, nextTick, onMounted, reactive, ref } from 'vue'
import { SELF_SIGNED_LABEL, isOnChain } from '../../common/recording-time'
import ChainLink from '../ui/ChainLink.vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { downloadResponseAsFile } from '../../common/client'
import ListExportButtons from '../../common/ListExportButtons.vue'
import type { ExportColumn } from '../../common/list-export'
import { formatShortDate } from '../ui/short-date'
import RecordFields from './RecordFields.vue'
import { buildRecordTableRows, type RecordTableRow, type LoanRecord } from './record-table-rows'

/**
 * Lists a loan's evidence records, each with the delay from its event to its recording on the
 * chain. `expandedRecord` is the ID of the record to expand at first.
 */
const props = defineProps<{
  loan: { id: string; contract_no: string }
  records: LoanRecord[]
  repaid?: { principal: string; interest: string }
  expandedRecord?: string
  field?: string
}>()
const emit = defineEmits<{ corrected: [] }>()

const heading = computed(() => {
  const all = props.records.length
  const waiting = props.records.filter(({ fixing }) => !fixing).length
  const late = props.records.filter(({ fixing }) => fixing?.is_late).length
  const fixed = waiting ? `${all} 条记录，${waiting} 条正在存证` : `${all} 条记录均已存证`
  const isSelfSigned = props.records.some(({ fixing }) => fixing?.is_self_signed)
  const counts = late ? `${fixed}，${late} 条延迟存证` : fixed
  return isSelfSigned ? `${counts}。${SELF_SIGNED_LABEL}` : counts
})

const expandedKind = props.records.find(({ id }) => id === props.expandedRecord)?.kind
const open = reactive(new Set([props.expandedRecord, expandedKind]))
const toggleSetMember = (set: Set<string | undefined>, key: string) =>
  set.delete(key) || set.add(key)
const rows = computed(() => buildRecordTableRows(props.records, props.repaid))
const shown = computed(() =>
  rows.value.flatMap((row) => [row, ...((open.has(row.key) && row.members) || [])]),
)
const isGroupMemberRow = (row: RecordTableRow) => !rows.value.includes(row)
onMounted(async () => {
  await nextTick()
  if (props.expandedRecord)
    document.getElementById(props.expandedRecord)?.scrollIntoView({ block: 'center' })
})

const chosen = reactive(new Set<string>())
const busyWith = ref('')
const refusal = ref('')
const downloadSelectedRecords = async (endpoint: string, fileSuffix: string) => {
  const records = [...chosen].join(',')
  busyWith.value = endpoint
  refusal.value = ''
  try {
    const url = `/api/loans/${props.loan.id}/${endpoint}`
    await downloadResponseAsFile(url, { records }, `${props.loan.contract_no}-${fileSuffix}`)
  } catch (refused) {
    refusal.value = (refused as Error).message
  }
  busyWith.value = ''
}

const unfolded = computed(() => rows.value.flatMap((row) => row.members ?? [row]))
const COLUMNS: ExportColumn<RecordTableRow>[] = [
  ['日期', (row) => row.date, 'date'],
  ['事项', (row) => row.title],
  ['内容', (row) => row.details],
  ['存证间隔', (row) => row.recordingDelay?.says ?? '正在存证'],
  ['存证编号', (row) => row.record?.id],
]
</script>

<template>
  <section class="panel" aria-label="记录">
    <div class="bar">
      <h2>{{ heading }}</h2>
      <ChainLink v-if="isOnChain(records)" />
      <template v-if="chosen.size">
        <span class="soft no-print">已选 {{ chosen.size }} 份</span>
        <el-button
          size="small"
          type="primary"
          :loading="busyWith === 'print'"
          @click="downloadSelectedRecords('print', '证据.pdf')"
          >打印（附存证证明）</el-button
        >
        <el-button
          size="small"
          :loading="busyWith === 'package'"
          @click="downloadSelectedRecords('package', '证据包.zip')"
          >导出证据包</el-button
        >
      </template>
      <span v-else class="note no-print">请勾选需打印的记录</span>
      <p v-if="refusal" class="refusal urgent" role="alert">{{ refusal }}</p>
    </div>
    <table class="sheet">
      <thead>
        <tr>
          <th class="tick no-print"><span class="sr">打印</span></th>
          <th class="when">日期</th>
          <th class="what">事项</th>
          <th>内容</th>
          <th class="soon-fixed">存证间隔</th>
        </tr>
      </thead>
      <tbody v-for="row in shown" :key="row.key">
        <tr :id="row.key" :class="{ member: isGroupMemberRow(row) }">
          <td class="no-print">
            <input
              v-if="row.printId"
              type="checkbox"
              :checked="chosen.has(row.printId)"
              :aria-label="`打印${row.members ? '还款明细' : row.title}`"
              @change="toggleSetMember(chosen, row.printId)"
            />
          </td>
          <td class="num">{{ row.date && formatShortDate(row.date) }}</td>
          <th scope="row">
            <button
              type="button"
              class="link"
              data-moves
              :aria-expanded="open.has(row.key)"
              @click="toggleSetMember(open, row.key)"
            >
              {{ row.title }}
            </button>
          </th>
          <td class="says">
            {{ row.details }}<span v-if="row.record?.is_corrected" class="note">&ensp;已更正</span>
          </td>
          <td>
            <StatusBadge v-if="!row.recordingDelay" tone="info" plain>正在存证</StatusBadge>
            <StatusBadge v-else-if="row.recordingDelay.is_late" tone="warn" plain>{{
              row.recordingDelay.says
            }}</StatusBadge>
            <span v-else class="soft">{{ row.recordingDelay.says }}</span>
          </td>
        </tr>
        <tr v-if="row.record && open.has(row.key)" class="opened">
          <td colspan="5">
            <RecordFields
              :loan="loan.id"
              :record="row.key"
              :field="row.key === expandedRecord ? field : undefined"
              @corrected="emit('corrected')"
            />
          </td>
        </tr>
      </tbody>
    </table>
    <ListExportButtons
      name="存证记录"
      :rows="unfolded"
      :columns="COLUMNS"
      class="in-panel"
      small
      :filter="loan.contract_no"
    />
  </section>
</template>

<style scoped>
.sheet {
  table-layout: fixed;
}
.tick {
  width: 42px;
}
.when {
  width: 126px;
}
.what {
  width: 124px;
}
.soon-fixed {
  width: 160px;
}
.link {
  text-align: left;
}
.says {
  overflow-wrap: anywhere;
}
.bar .el-button {
  margin: 0;
}
.refusal {
  flex: 1 0 100%;
}
.sheet .member > * {
  padding-top: 3px;
  padding-bottom: 3px;
  border: 0;
  color: var(--ink-2);
}
.sheet .opened > td {
  padding: 0 16px 12px 52px;
  border: 0;
}
@media screen and (max-width: 640px) {
  .when,
  .what,
  .soon-fixed {
    width: auto;
  }
  .sheet th,
  .sheet .mark {
    white-space: normal;
  }
  .sheet .opened > td {
    padding-left: 16px;
  }
}
</style>
