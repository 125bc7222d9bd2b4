<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { formatYuan } from '../../common/format'
import ViewTabs from '../ui/ViewTabs.vue'
import DoubtfulScans from './DoubtfulScans.vue'
import PreviewRow from './PreviewRow.vue'
import { commonRemarks, VERDICTS } from './remarks'
import type { Item, Preview, ScanChoice } from './types'

/** What an import would do, item by item, with the problems first. */
const props = defineProps<{ preview: Preview; name: string; draft: string; isFixed: boolean }>()
const emit = defineEmits<{ assign: [choices: ScanChoice[]] }>()
const PAGE_ROWS = 50
const ORDER = Object.keys(VERDICTS) as Item['verdict'][]
const tab = ref('all')
const search = ref('')
const remark = ref(-1)
const page = ref(0)
const scansShown = ref(10)
const showsRoutine = ref(false)
const hasNewChoices = ref(false)
const refusedScans = computed(() => props.preview.unused_scans.filter((scan) => !scan.is_doubtful))
watch([tab, search, remark, showsRoutine], () => (page.value = 0))

const isLoan = computed(() => props.preview.kind !== 'cases')
const unit = computed(() => (isLoan.value ? '笔' : '件'))
const heading = computed(() => {
  const { counts, can_go_ahead: canGoAhead, label } = props.preview
  const wrong = counts.wrong ? `，${counts.wrong} ${unit.value}有误` : ''
  if (!canGoAhead) return `没有可导入的内容${wrong}`
  return `可导入${label} ${counts.new + counts.changed} ${unit.value}${wrong}`
})
const tabs = computed(() => [
  { key: 'all', name: '全部', n: props.preview.items.length },
  ...ORDER.map((key) => ({ key, name: VERDICTS[key].name, n: props.preview.counts[key] })).filter(
    ({ n }) => n > 0,
  ),
])
const common = computed(() => commonRemarks(props.preview.items))
const commonTexts = computed(() => common.value.map(({ text }) => text))
const rankOf = (item: Item) => 2 * ORDER.indexOf(item.verdict) + Number(!item.stops.length)
const sorted = computed(() => [...props.preview.items].sort((a, b) => rankOf(a) - rankOf(b)))
const matching = computed(() =>
  sorted.value.filter(
    (item) =>
      (tab.value === 'all' || item.verdict === tab.value) &&
      (common.value[remark.value]?.items.has(item) ?? true) &&
      `${item.contract_no} ${item.borrower}`.includes(search.value.trim()),
  ),
)
/** Rows whose only news is a later day's balance are one line, unless a person looks for some. */
const routineN = computed(() =>
  search.value.trim() || remark.value >= 0
    ? 0
    : matching.value.filter((item) => item.is_routine).length,
)
const found = computed(() =>
  showsRoutine.value || !routineN.value
    ? matching.value
    : matching.value.filter((item) => !item.is_routine),
)
const pages = computed(() => Math.ceil(found.value.length / PAGE_ROWS))
const listed = computed(() =>
  found.value.slice(page.value * PAGE_ROWS, (page.value + 1) * PAGE_ROWS),
)
const sums = computed(() =>
  (props.preview.reading?.read_as?.sums ?? [])
    .map(({ column, sum }) => `${column} ${formatYuan(sum)} 元`)
    .join('，'),
)
const otherColumns = computed(() => {
  const { memo_columns: memos = [], read_as: reading } = props.preview.reading ?? {}
  const all = { 存为备注: memos, 不导入: reading?.passed_over ?? [] }
  return Object.fromEntries(Object.entries(all).filter(([, columns]) => columns.length))
})
const toggleRemark = (index: number) => {
  remark.value = remark.value === index ? -1 : index
  tab.value = 'all'
}
</script>

<template>
  <section class="panel import-part" aria-label="导入预览">
    <div class="bar">
      <h2 class="answer">{{ name }}：{{ heading }}</h2>
      <slot name="links" />
    </div>
    <div class="remarks">
      <p v-for="(one, i) in preview.blocking" :key="i" class="urgent">
        整份文件不能导入。<span translate="no">{{ one.sheet }} {{ one.cell }}</span>
        {{ one.column }}：{{ one.cause }}
      </p>
      <p v-if="preview.reading?.unread_sheets.length" class="soon">
        未导入的工作表：<span translate="no">{{ preview.reading.unread_sheets.join('、') }}</span>
      </p>
      <p v-if="sums" class="soft">请与原表（第一张）的合计核对：{{ sums }}。</p>
      <p v-if="preview.reading?.passed_lines?.length" class="note">
        第 {{ preview.reading.passed_lines.join('、') }} 行是合计、表头、说明或示例，已跳过。
      </p>
      <p v-if="preview.reading?.hidden_rows" class="soon">
        表中有 {{ preview.reading.hidden_rows }} 行被隐藏或筛选掉，它们也会导入。
      </p>
      <p v-for="(columns, use) in otherColumns" :key="use" class="note">
        {{ use }}的列：<span translate="no">{{ columns.join('、') }}</span>
      </p>
      <p v-if="preview.scans" class="soft">
        扫描件 {{ preview.scans }} 份，{{ preview.scans - preview.unused_scans.length }} 份已对应。
      </p>
      <p v-if="hasNewChoices" class="soon">扫描件的选择已更改：请重新预览后提交。</p>
      <slot v-else />
    </div>
    <ul v-if="common.length" class="remarks" aria-label="共同的原因">
      <li v-for="(one, i) in common" :key="i">
        <span :class="one.look">{{ one.text }}</span>
        <button type="button" class="link only" @click="toggleRemark(i)">
          {{ remark === i ? '查看全部' : `查看这 ${one.items.size} ${unit}` }}
        </button>
      </li>
    </ul>
    <DoubtfulScans
      v-if="preview.doubtful_scans?.length"
      :scans="preview.doubtful_scans"
      :chosen="preview.scan_choices ?? []"
      :draft="draft"
      :is-fixed="isFixed"
      @change="hasNewChoices = true"
      @assign="(choices) => emit('assign', choices)"
    />
    <div v-if="refusedScans.length" class="remarks">
      <h3 class="soon">{{ refusedScans.length }} 份扫描件不会导入</h3>
      <p v-for="(scan, i) in refusedScans.slice(0, scansShown)" :key="i">
        <span translate="no">{{ scan.name }}</span> <span class="soft">{{ scan.cause }}</span>
      </p>
      <p v-if="refusedScans.length > scansShown">
        <button type="button" class="link" @click="scansShown += 200">显示更多</button>
      </p>
    </div>
    <template v-if="preview.items.length">
      <ViewTabs v-model="tab" :views="tabs" label="预览结果分类" />
      <div v-if="preview.items.length > PAGE_ROWS" class="bar">
        <input v-model="search" type="search" aria-label="查找" placeholder="合同编号或借款人" />
        <span class="note push"
          >{{ found.length }} {{ unit }}，第 {{ pages && page + 1 }} / {{ pages }} 页</span
        >
        <el-button size="small" :disabled="page === 0" @click="page--">上一页</el-button>
        <el-button size="small" :disabled="page + 1 >= pages" @click="page++">下一页</el-button>
      </div>
      <p v-if="routineN" class="remarks">
        <span
          >{{ routineN }} {{ unit }}只有新基准日的余额，照常导入。<button
            type="button"
            class="link"
            @click="showsRoutine = !showsRoutine"
          >
            {{ showsRoutine ? '收起' : '展开' }}
          </button></span
        >
      </p>
      <table v-if="listed.length" class="sheet rows">
        <thead>
          <tr>
            <th class="verdict">结果</th>
            <th class="who">借款人和合同</th>
            <th class="figure right">账面余额（元）</th>
            <th v-if="isLoan" class="figure right">系统试算（元）</th>
            <th class="figure right">今日欠款（元）</th>
            <th class="figure">最近的期限</th>
            <th>变更和待处理事项</th>
          </tr>
        </thead>
        <tbody>
          <PreviewRow
            v-for="item in listed"
            :key="`${item.sheet} ${item.line} ${item.contract_no}`"
            :item="item"
            :common="commonTexts"
            :is-loan="isLoan"
          />
        </tbody>
      </table>
    </template>
  </section>
</template>

<style scoped>
.bar .answer {
  font-size: var(--t-section);
}
.only {
  margin-left: 8px;
  white-space: nowrap;
}
.verdict {
  width: 100px;
}
.who {
  width: 21%;
}
.figure {
  width: 122px;
}
</style>
