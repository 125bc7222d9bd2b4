<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { formatYuan } from '../../common/format'
import ViewTabs from '../ui/ViewTabs.vue'
import DoubtfulScans from './DoubtfulScans.vue'
import LackingLoans from './LackingLoans.vue'
import PreviewRow from './PreviewRow.vue'
import { countsOfMonth, isLaterFile, lookOf, rankOfLook, ZERO_MEANINGS } from './month'
import { commonRemarks, VERDICTS } from './remarks'
import type { Item, Preview, ScanChoice, ZeroChoices, ZeroMeaning } from './types'
import { useRoutine } from './use-routine'

/** What an import would do, item by item, with the problems first. */
const props = defineProps<{ preview: Preview; name: string; draft: string; reviewed?: number }>()
const emit = defineEmits<{ assign: [choices: ScanChoice[]]; explain: [choices: ZeroChoices] }>()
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

const isFixed = computed(() => !!props.reviewed)
const routineN = computed(() => props.preview.routine?.n ?? 0)
const itemsN = computed(() => props.preview.items.length + routineN.value)
const isLoan = computed(() => props.preview.kind !== 'cases')
const unit = computed(() => (isLoan.value ? '笔' : '件'))
const heading = computed(() => {
  const { counts, blocking, can_go_ahead: canGoAhead, label } = props.preview
  const wrong = counts.wrong ? `，${counts.wrong} ${unit.value}有误` : ''
  const awaitsOnlyZeros = awaitsZeros.value && !blocking.length
  if (!canGoAhead && !awaitsOnlyZeros) return `没有可导入的内容${wrong}`
  return `可导入${label} ${counts.new + counts.changed} ${unit.value}${wrong}`
})
const tabs = computed(() => [
  { key: 'all', name: '全部', n: itemsN.value },
  ...ORDER.map((key) => ({ key, name: VERDICTS[key].name, n: props.preview.counts[key] })).filter(
    ({ n }) => n > 0,
  ),
])
const common = computed(() => commonRemarks(props.preview))
const commonTexts = computed(() => common.value.map(({ text }) => text))
const isLater = computed(() => isLaterFile(props.preview))
const monthCounts = computed(() =>
  countsOfMonth(props.preview)
    .map(({ name, n }) => `${name} ${n} ${unit.value}`)
    .join('，'),
)
const rankOf = (item: Item) => 2 * ORDER.indexOf(item.verdict) + Number(!item.stops.length)
/** In a later file, the balances that need a look follow the wrong rows. */
const rankInMonth = (item: Item) => {
  if (!isLater.value || item.verdict === 'wrong') return -1
  return lookOf(item) ? rankOfLook(item) : Number.MAX_SAFE_INTEGER
}
const sorted = computed(() =>
  props.preview.items
    .map((item) => ({ item, first: rankInMonth(item), second: rankOf(item) }))
    .sort((a, b) => a.first - b.first || a.second - b.second)
    .map(({ item }) => item),
)
const matching = computed(() =>
  sorted.value.filter(
    (item) =>
      (tab.value === 'all' || item.verdict === tab.value) &&
      (common.value[remark.value]?.items.has(item) ?? true) &&
      `${item.contract_no} ${item.borrower}`.includes(search.value.trim()),
  ),
)
const tabHasRoutine = computed(() => !!routineN.value && ['all', 'changed'].includes(tab.value))
/** Rows whose balances need no look are one line, unless a person looks for some. */
const isLooking = computed(() => !!search.value.trim() || remark.value >= 0)
const routine = useRoutine(() =>
  tabHasRoutine.value && (isLooking.value || showsRoutine.value)
    ? {
        draft: props.draft,
        id: `${props.reviewed ?? ''}`,
        text: search.value.trim(),
        remark: common.value[remark.value]?.text ?? '',
        skip: `${Math.max(0, page.value * PAGE_ROWS - matching.value.length)}`,
      }
    : undefined,
)
const foundN = computed(() => matching.value.length + routine.total.value)
const pages = computed(() => Math.ceil(foundN.value / PAGE_ROWS))
const listed = computed(() =>
  [
    ...matching.value.slice(page.value * PAGE_ROWS, (page.value + 1) * PAGE_ROWS),
    ...routine.items.value,
  ].slice(0, PAGE_ROWS),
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
const lacking = computed(() =>
  tab.value === 'all' && page.value === 0 && remark.value < 0
    ? (props.preview.lacking ?? []).filter((loan) =>
        `${loan.contract_no} ${loan.borrower}`.includes(search.value.trim()),
      )
    : [],
)

const zerosN = computed(() => props.preview.items.filter((item) => item.asks_zero).length)
const zeros = computed(() => props.preview.zeros ?? {})
const meaningOf = ({ contract_no: number }: Item) =>
  zeros.value.rows?.find((row) => row.contract_no === number)?.means ?? zeros.value.means
const awaitsZeros = computed(() =>
  props.preview.items.some((item) => item.asks_zero && !meaningOf(item)),
)
const zerosPrompt = computed(() => {
  if (!awaitsZeros.value) return '原因：'
  return isFixed.value ? '提交人未选择原因，请退回：' : '请选择原因，然后提交：'
})
const explainRow = ({ contract_no: number }: Item, event: Event) => {
  const means = (event.target as HTMLSelectElement).value as ZeroMeaning
  const others = zeros.value.rows?.filter((row) => row.contract_no !== number) ?? []
  emit('explain', { ...zeros.value, rows: [...others, { contract_no: number, means }] })
}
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
      <p v-if="isLater" class="month">与上次余额核对：{{ monthCounts }}。</p>
      <p v-for="(one, i) in preview.blocking" :key="i" class="urgent">
        整份文件不能导入。<span translate="no">{{ one.sheet }} {{ one.cell }}</span>
        {{ one.column }}：{{ one.cause }}
      </p>
      <p v-if="preview.reading?.unread_sheets.length" class="soon">
        未导入的工作表：<span translate="no">{{ preview.reading.unread_sheets.join('、') }}</span>
      </p>
      <p v-for="one in preview.reading?.skipped" :key="one" class="soon" translate="no">
        {{ one }}。
      </p>
      <p v-if="sums" class="soft">请与原表（第一张）的合计核对：{{ sums }}。</p>
      <p v-if="preview.reading?.passed_lines?.length" class="note">
        第 {{ preview.reading.passed_lines.join('、') }} 行是合计、表头、说明或示例，已跳过。
      </p>
      <p v-for="one in preview.reading?.passed_in_sheets" :key="one.sheet" class="note">
        工作表“<span translate="no">{{ one.sheet }}</span
        >”第 {{ one.lines.join('、') }} 行是合计、表头、说明或示例，已跳过。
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
      <div v-if="zerosN" role="radiogroup" aria-label="余额为零的原因" class="zeros">
        <span :class="{ soon: awaitsZeros }"
          >{{ zerosN }} {{ unit }}的余额为零，没有对应的回款。{{ zerosPrompt }}</span
        >
        <label v-for="(text, means) in ZERO_MEANINGS" :key="means">
          <input
            type="radio"
            name="zeros"
            :checked="means === zeros.means"
            :disabled="isFixed"
            @change="emit('explain', { ...zeros, means })"
          />{{ text }}
        </label>
      </div>
      <slot v-if="!hasNewChoices && !awaitsZeros" />
    </div>
    <ul v-if="common.length" class="remarks" aria-label="共同的原因">
      <li v-for="(one, i) in common" :key="i">
        <span :class="one.look">{{ one.text }}</span>
        <button type="button" class="link only" @click="toggleRemark(i)">
          {{ remark === i ? '查看全部' : `查看这 ${one.n} ${unit}` }}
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
    <template v-if="itemsN">
      <ViewTabs v-model="tab" :views="tabs" label="预览结果分类" />
      <div v-if="itemsN > PAGE_ROWS" class="bar">
        <input v-model="search" type="search" aria-label="查找" placeholder="合同编号或借款人" />
        <span class="note push"
          >{{ foundN }} {{ unit }}，第 {{ pages && page + 1 }} / {{ pages }} 页</span
        >
        <el-button size="small" :disabled="page === 0" @click="page--">上一页</el-button>
        <el-button size="small" :disabled="page + 1 >= pages" @click="page++">下一页</el-button>
      </div>
      <p v-if="tabHasRoutine && !isLooking" class="remarks">
        <span
          >{{ routineN }} {{ unit }}的新余额未见异常，照常导入。<button
            type="button"
            class="link"
            @click="showsRoutine = !showsRoutine"
          >
            {{ showsRoutine ? '收起' : '展开' }}
          </button></span
        >
      </p>
      <table v-if="listed.length || lacking.length" class="sheet rows">
        <thead>
          <tr>
            <th class="verdict">结果</th>
            <th class="who">借款人和合同</th>
            <template v-if="isLater">
              <th class="figure right">上次余额（元）</th>
              <th class="figure right">已知回款（元）</th>
              <th class="figure right">本次余额（元）</th>
            </template>
            <template v-else>
              <th class="figure right">账面余额（元）</th>
              <th v-if="isLoan" class="figure right">系统试算（元）</th>
            </template>
            <th class="figure right">今日欠款（元）</th>
            <th v-if="!isLater" class="figure">最近的期限</th>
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
            :is-later="isLater"
          >
            <p v-if="item.asks_zero && meaningOf(item)">
              <select
                :aria-label="`${item.contract_no} 余额为零的原因`"
                :value="meaningOf(item)"
                :disabled="isFixed"
                @change="explainRow(item, $event)"
              >
                <option v-for="(text, means) in ZERO_MEANINGS" :key="means" :value="means">
                  {{ text }}
                </option>
              </select>
            </p>
          </PreviewRow>
          <LackingLoans :loans="lacking" />
        </tbody>
      </table>
      <p v-if="routine.error.value" class="remarks urgent" role="alert">
        {{ routine.error.value }}
      </p>
      <p v-else-if="routine.isLoading.value" class="remarks soft" role="status">正在加载</p>
    </template>
  </section>
</template>

<style scoped>
.bar .answer {
  font-size: var(--t-section);
}
.month {
  font-weight: 600;
}
.zeros {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 16px;
}
.only {
  margin-left: 8px;
  white-space: nowrap;
}
.verdict {
  width: 120px;
}
.who {
  width: 18%;
}
.figure {
  width: 136px;
}
</style>
