<script setup lang="ts">
import { computed, nextTick, onMounted, reactive, ref } from 'vue'
import StatusBadge from '../../common/StatusBadge.vue'
import { downloadResponseAsFile } from '../../common/client'
import ListExportButtons from '../../common/ListExportButtons.vue'
import type { ExportColumn } from '../../common/list-export'
import { day } from '../ui/day'
import Fields from './Fields.vue'
import { linesOf, type RecordTableRow, type LoanRecord } from './lines'

/** A loan's records, with each one's recording delay. `asked` is the record to expand at first. */
const props = defineProps<{
  loan: { id: string; contract_no: string }
  records: LoanRecord[]
  repaid?: { principal: string; interest: string }
  asked?: string
  field?: string
}>()
const emit = defineEmits<{ corrected: [] }>()

const heading = computed(() => {
  const all = props.records.length
  const waiting = props.records.filter(({ fixing }) => !fixing).length
  const late = props.records.filter(({ fixing }) => fixing?.is_late).length
  const fixed = waiting ? `${all} 条记录，${waiting} 条待法院共签` : `${all} 条记录均已存证`
  return late ? `${fixed}，${late} 条延迟存证` : fixed
})

const kindAsked = props.records.find(({ id }) => id === props.asked)?.kind
const open = reactive(new Set([props.asked, kindAsked]))
const toggle = (set: Set<string | undefined>, key: string) => set.delete(key) || set.add(key)
const lines = computed(() => linesOf(props.records, props.repaid))
const shown = computed(() =>
  lines.value.flatMap((line) => [line, ...((open.has(line.key) && line.members) || [])]),
)
const isInGroup = (line: RecordTableRow) => !lines.value.includes(line)
onMounted(async () => {
  await nextTick()
  if (props.asked) document.getElementById(props.asked)?.scrollIntoView({ block: 'center' })
})

const chosen = reactive(new Set<string>())
const busyWith = ref('')
const refusal = ref('')
const save = async (how: string, name: string) => {
  const records = [...chosen].join(',')
  busyWith.value = how
  refusal.value = ''
  try {
    const url = `/api/loans/${props.loan.id}/${how}`
    await downloadResponseAsFile(url, { records }, `${props.loan.contract_no}-${name}`)
  } catch (refused) {
    refusal.value = (refused as Error).message
  }
  busyWith.value = ''
}

const unfolded = computed(() => lines.value.flatMap((line) => line.members ?? [line]))
const COLUMNS: ExportColumn<RecordTableRow>[] = [
  ['日期', (line) => line.at, 'date'],
  ['事项', (line) => line.what],
  ['内容', (line) => line.says],
  ['存证间隔', (line) => line.fixing?.says ?? '待法院共签'],
  ['存证编号', (line) => line.record?.id],
]
</script>

<template>
  <section class="panel" aria-label="记录">
    <div class="bar">
      <h2>{{ heading }}</h2>
      <template v-if="chosen.size">
        <span class="soft no-print">已选 {{ chosen.size }} 份</span>
        <el-button
          size="small"
          type="primary"
          :loading="busyWith === 'print'"
          @click="save('print', '证据.pdf')"
          >打印（附存证证明）</el-button
        >
        <el-button
          size="small"
          :loading="busyWith === 'package'"
          @click="save('package', '证据包.zip')"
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
      <tbody v-for="line in shown" :key="line.key">
        <tr :id="line.key" :class="{ member: isInGroup(line) }">
          <td class="no-print">
            <input
              v-if="line.tick"
              type="checkbox"
              :checked="chosen.has(line.tick)"
              :aria-label="`打印${line.members ? '还款明细' : line.what}`"
              @change="toggle(chosen, line.tick)"
            />
          </td>
          <td class="num">{{ line.at && day(line.at) }}</td>
          <th scope="row">
            <button
              type="button"
              class="link"
              data-moves
              :aria-expanded="open.has(line.key)"
              @click="toggle(open, line.key)"
            >
              {{ line.what }}
            </button>
          </th>
          <td class="says">
            {{ line.says }}<span v-if="line.record?.is_corrected" class="note">&ensp;已更正</span>
          </td>
          <td>
            <StatusBadge v-if="!line.fixing" tone="info" plain>待法院共签</StatusBadge>
            <StatusBadge v-else-if="line.fixing.is_late" tone="warn" plain>{{
              line.fixing.says
            }}</StatusBadge>
            <span v-else class="soft">{{ line.fixing.says }}</span>
          </td>
        </tr>
        <tr v-if="line.record && open.has(line.key)" class="opened">
          <td colspan="5">
            <Fields
              :loan="loan.id"
              :record="line.key"
              :field="line.key === asked ? field : undefined"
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
