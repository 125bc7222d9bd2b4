<script setup lang="ts">
import { computed, onUnmounted, ref, toRef, watch } from 'vue'
import { useRouter } from 'vue-router'
import StatusBadge from '../../common/StatusBadge.vue'
import { daysBetween, daysLeftText, formatYuan } from '../../common/format'
import { useKeyboardShortcuts } from '../../common/keyboard'
import { hasPermission, session } from '../../common/session'
import { useVirtualScroll } from '../../common/virtual-scroll'
import { formatShortDate } from '../ui/short-date'
import { UNKNOWN, recoveredOf, shortCourtName, type SuitListRow as Row } from './rows'
import type { ListSort, SortColumn } from './sorting'
import { commonLabelOf } from './total'
import type { SuitListFilter } from './url-filter'
import { linesOf, progressLinesOf, type ListView } from './views'

/** The table of every tab. The slot holds the details of the open row. */
const props = defineProps<{
  rows: Row[]
  view: ListView
  filter: SuitListFilter
  chosen: Set<string>
  sort: ListSort
}>()
const emit = defineEmits<{ choose: [rows: Row[], isChosen: boolean]; sort: [column: SortColumn] }>()
const open = defineModel<string>('open')

/** Each column's class, and the orders that its heading offers. */
type Heading = [string, Partial<Record<SortColumn, string>>]
const headings = computed((): Heading[] => {
  const stage: Heading = ['stage', { stage: '案件阶段' }]
  const middle: Heading[] = props.view.lines
    ? [stage, ['lines', { lines: '情况' }]]
    : [
        ['recovered right', { recovered: '已收回（元）' }],
        stage,
        ['court', { court: '法院' }],
        ['lines', { progress: '最近进展' }],
      ]
  return [
    ['name', { borrower: '借款人' }],
    ['sum right', { total: '欠款（元）' }],
    ...middle,
    ['step', { step: '下一步', due: '日期' }],
    ['officer', { officer: '经办人' }],
  ]
})
const shownLines = (row: Row) => (props.view.lines ? linesOf : progressLinesOf)(row, props.view)
const direction = computed(() => (props.sort.isDescending ? 'descending' : 'ascending'))

/** The sizes in px must match the CSS. The spare rows make up for the height of an open row. */
const ROW_HEIGHT = 52,
  PHONE_ROW_HEIGHT = 144,
  SPARE_ROWS = 16
const phone = matchMedia('(max-width: 760px)')
const rowHeight = ref(ROW_HEIGHT)
const fitRowHeight = () => (rowHeight.value = phone.matches ? PHONE_ROW_HEIGHT : ROW_HEIGHT)
fitRowHeight()
phone.onchange = fitRowHeight
onUnmounted(() => (phone.onchange = null))
const body = ref<HTMLElement>()
const { first, shown, before, after } = useVirtualScroll(
  toRef(props, 'rows'),
  rowHeight,
  body,
  SPARE_ROWS,
)

const mayChoose = (row: Row) => !!row.view && hasPermission(row.loan ? 'suit.draft' : 'suit.assign')
const choose = (row: Row) => mayChoose(row) && emit('choose', [row], !props.chosen.has(row.key))
const maySue = ({ loan }: Row) => !!loan && (loan.result !== 'stop' || loan.may_declare_due)
/** Loans and suits are never chosen together. The header's box takes suits once one is chosen. */
const isOfLoans = computed(
  () =>
    hasPermission('suit.draft') &&
    props.rows.some(maySue) &&
    !props.rows.some((row) => !row.loan && props.chosen.has(row.key)),
)
const choosable = computed(() =>
  props.rows.filter((row) => (isOfLoans.value ? maySue(row) : !row.loan && mayChoose(row))),
)
const hasAll = computed(() => choosable.value.every((row) => props.chosen.has(row.key)))
const toggle = (row: Row) => (open.value = open.value === row.key ? undefined : row.key)
const daysLeft = (on: string) => daysBetween(session.value!.today, on)
const NEAR_DAYS = 90
const isNear = (on: string) => daysLeft(on) <= NEAR_DAYS
const describeDay = (on: string) =>
  formatShortDate(on) + (isNear(on) ? `，${daysLeftText(session.value!.today, on)}` : '')
/** A suit's distant deadline is no next step, so it shows only while the list is sorted by it. */
const showsDay = ({ step, due, loan }: Row) =>
  due && (step?.on || loan || isNear(due.on) || props.sort.column === 'due')
const commonLabel = computed(() => commonLabelOf(props.rows))

const router = useRouter()
const cursor = ref(0)
const current = computed(() => props.rows[cursor.value] ?? props.rows[0]!)
watch(toRef(props, 'filter'), () => (cursor.value = 0))
const move = (by: number) => {
  cursor.value = Math.max(0, Math.min(props.rows.length - 1, cursor.value + by))
  open.value &&= current.value.key
}
const showCursor = () => body.value?.querySelector('.cursor')?.scrollIntoView({ block: 'nearest' })
watch(cursor, showCursor, { flush: 'post' })
useKeyboardShortcuts({
  j: () => move(1),
  k: () => move(-1),
  x: () => choose(current.value),
  ' ': () => toggle(current.value),
  Enter: () => router.push(`/suits/${current.value.key}`),
  Escape: () => (open.value = undefined),
})
</script>

<template>
  <div class="frame">
    <table :class="{ wide: !view.lines }" :aria-rowcount="rows.length + 1">
      <caption v-if="session?.holidays_until" class="note right">
        {{
          `${session.holidays_until + 1} 年起的节假日安排尚未公布，其间的届满日可能顺延。`
        }}
      </caption>
      <thead>
        <tr aria-rowindex="1">
          <th class="tick">
            <input
              type="checkbox"
              :checked="choosable.length > 0 && hasAll"
              :disabled="!choosable.length"
              :aria-label="`全选当前列出的${isOfLoans ? '可起草的贷款' : '案件'}`"
              @change="emit('choose', choosable, !hasAll)"
            />
          </th>
          <th
            v-for="[name, orders] in headings"
            :key="name"
            :class="name"
            :aria-sort="sort.column in orders ? direction : undefined"
          >
            <button
              v-for="(label, column) in orders"
              :key="column"
              type="button"
              :class="sort.column === column && direction"
              @click="emit('sort', column)"
            >
              {{ label }}
            </button>
          </th>
        </tr>
      </thead>
      <tbody ref="body">
        <tr v-if="before" :style="{ height: `${before}px` }" aria-hidden="true" />
        <template v-for="(row, i) in shown" :key="row.key">
          <tr
            class="case"
            :class="{ cursor: row === current, chosen: chosen.has(row.key), on: open === row.key }"
            :aria-rowindex="first + i + 2"
            @click="cursor = first + i"
          >
            <td class="tick">
              <input
                v-if="mayChoose(row)"
                type="checkbox"
                :checked="chosen.has(row.key)"
                :aria-label="row.loan ? `选中${row.borrower}` : `选择${row.borrower}一案`"
                @change="choose(row)"
              />
            </td>
            <td class="name">
              <p :title="row.borrower">
                <RouterLink :to="`/suits/${row.key}`">{{
                  row.borrower || row.contractNo
                }}</RouterLink>
              </p>
              <p class="note" :title="row.contractNo">{{ row.number || row.contractNo }}</p>
            </td>
            <td class="sum right num" :title="row.totalLabel">
              {{ row.total && formatYuan(row.total) }}
              <p
                v-if="row.totalLabel !== commonLabel"
                class="note"
                :title="row.suit?.owed?.stopped?.says"
              >
                {{ row.totalLabel }}
              </p>
            </td>
            <td v-if="!view.lines" class="recovered right num">
              <span v-if="recoveredOf(row) === UNKNOWN" class="soft">{{ UNKNOWN }}</span>
              <template v-else-if="row.suit?.last_progress">{{
                formatYuan(row.suit.recovered!)
              }}</template>
              <p v-if="row.suit?.recovered_since" class="note">
                至少 {{ formatYuan(row.suit.recovered_since) }}
              </p>
            </td>
            <td class="stage">
              <StatusBadge :tone="row.state.tone">{{ row.state.word }}</StatusBadge>
            </td>
            <td v-if="!view.lines" class="court">
              <p :title="row.court">{{ row.court && shortCourtName(row.court) }}</p>
            </td>
            <td class="lines">
              <button
                type="button"
                :class="{
                  urgent: view.key === 'hearing' && (row.hearing?.clash || !row.hearing?.goer),
                }"
                :aria-expanded="open === row.key"
                :title="shownLines(row).join('\n') || '详情'"
                @click="toggle(row)"
              >
                <span v-for="(line, k) in shownLines(row)" :key="k" :class="{ note: k }">{{
                  line
                }}</span>
              </button>
            </td>
            <td class="step">
              <p v-if="row.step">
                <RouterLink :to="row.step.to" :title="row.step.kind">{{ row.step.act }}</RouterLink>
              </p>
              <p v-if="row.step?.is_doubtful" class="note urgent" :title="row.step.on">
                可能已过期
              </p>
              <p
                v-else-if="row.due && showsDay(row)"
                class="note"
                :class="{ urgent: !row.due.onlyInforms && daysLeft(row.due.on) <= 7 }"
              >
                {{ row.step?.on ? '' : row.due.name }} {{ describeDay(row.due.on) }}
              </p>
            </td>
            <td class="officer">
              <p :title="row.suit?.officer">{{ row.suit?.officer }}</p>
              <p class="note" :title="row.branch">{{ row.branch }}</p>
            </td>
          </tr>
          <tr v-if="open === row.key" class="no-print">
            <td :colspan="headings.length + 1" class="detail">
              <div class="stack"><slot :row="row" /></div>
            </td>
          </tr>
        </template>
        <tr v-if="after" :style="{ height: `${after}px` }" aria-hidden="true" />
      </tbody>
    </table>
  </div>
</template>

<style scoped>
table {
  table-layout: fixed;
  font-size: var(--t-table);
}
th {
  height: 38px;
  color: var(--ink-3);
  background: var(--sunk);
}
th,
td {
  padding: 0 6px;
  box-shadow: inset 0 -1px #e8ecef;
}
caption {
  caption-side: bottom;
  padding: 8px 16px;
}
tr {
  scroll-margin: 100px 0;
}
.chosen {
  background: #f3f8fb;
}
.cursor {
  background: var(--brand-soft);
}
.cursor .tick {
  box-shadow: inset 3px 0 var(--brand);
}
.tick {
  width: 38px;
  padding-left: 16px;
}
input {
  display: block;
  width: 15px;
  height: 15px;
  margin: 0;
  accent-color: var(--brand);
}
.name,
.step {
  width: 20%;
}
.name a:not(:hover) {
  color: var(--ink);
  text-decoration: none;
}
.name a {
  font-weight: 500;
}
.sum,
.stage,
.officer {
  width: 11%;
}
.recovered {
  width: 11%;
}
.court {
  width: 9%;
}
.stage .mark {
  white-space: normal;
}
th button {
  min-height: 24px;
  padding: 0;
  border: 0;
  background: none;
  white-space: nowrap;
  cursor: pointer;
}
th button + button {
  margin-left: 12px;
}
th button:hover,
.ascending,
.descending {
  color: var(--brand-dark);
}
.ascending::after,
.descending::after {
  content: '';
  display: inline-block;
  margin: 0 0 2px 3px;
  border: solid transparent;
  border-width: 0 4px 5px;
  border-bottom-color: currentcolor;
}
.descending::after {
  transform: rotate(180deg);
}
td button {
  position: relative;
  display: block;
  width: 100%;
  min-height: 24px;
  padding: 0 0 0 16px;
  border: 0;
  background: none;
  text-align: left;
  cursor: pointer;
}
td button::before {
  content: '';
  position: absolute;
  top: calc(50% - 4px);
  left: 1px;
  padding: 3px;
  border: solid var(--brand);
  border-width: 0 1.5px 1.5px 0;
  transform: rotate(-45deg);
}
.on button::before {
  transform: rotate(45deg);
}
button span {
  display: block;
}
.detail {
  padding: 14px 16px 14px 44px;
  background: var(--sunk);
}
.detail > div {
  max-width: calc(100vw - 90px);
  gap: 8px;
}
@media screen {
  table {
    min-width: 950px;
  }
  th {
    position: sticky;
    top: 52px;
    z-index: 2;
  }
  td {
    height: 52px;
  }
  p,
  button span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
}
@media (min-width: 761px) {
  .wide .step {
    width: 16%;
  }
  .wide .stage {
    width: 12%;
    padding-left: 16px;
  }
  .wide .officer {
    width: 7%;
  }
  .wide .sum {
    width: 10%;
  }
}
@media screen and (max-width: 1279px) {
  .court {
    display: none;
  }
}
/* An open row spans the hidden column too, which would then take half of the free width. */
@media screen and (min-width: 761px) and (max-width: 1279px) {
  .wide th.officer {
    width: 10%;
  }
  .wide th.lines {
    width: 16%;
  }
}
/* In the second range, the menu stands beside the page and takes the table's room. */
@media screen and (max-width: 1015px), screen and (min-width: 1101px) and (max-width: 1200px) {
  .frame {
    position: relative;
    overflow-x: auto;
  }
  th {
    position: static;
  }
}
/* On a phone, a row is a card of three lines, and the headings are a bar of orders. */
@media screen and (max-width: 760px) {
  table,
  caption,
  thead,
  tbody,
  tr,
  .detail {
    display: block;
    min-width: 0;
  }
  table {
    display: flex;
    flex-direction: column;
  }
  caption {
    order: 1;
  }
  thead tr {
    display: flex;
    flex-wrap: wrap;
    padding: 4px 0 4px 38px;
    background: var(--sunk);
    box-shadow: inset 0 -1px #e8ecef;
  }
  tr > th,
  .case > td {
    height: auto;
    box-shadow: none;
  }
  tr > th:not(.tick),
  .case > td:not(.tick) {
    width: auto;
  }
  tr > .recovered,
  tr > .court {
    display: none;
  }
  th {
    display: flex;
    align-items: center;
    padding-block: 4px;
  }
  .case {
    display: grid;
    grid-template:
      'tick name name sum' 48px
      'tick step step officer' 46px
      'tick stage lines lines' 50px / 38px auto minmax(0, 1fr) minmax(0, 116px);
    align-items: center;
    height: 144px;
    padding-right: 6px;
    box-shadow: inset 0 -1px var(--line);
  }
  th.tick {
    margin-left: -38px;
  }
  td.tick {
    display: grid;
    grid-area: tick;
    align-items: center;
    align-self: stretch;
  }
  .case > td {
    min-width: 0;
  }
  td.name {
    grid-area: name;
  }
  td.sum {
    grid-area: sum;
  }
  td.step {
    grid-area: step;
  }
  td.officer {
    grid-area: officer;
    text-align: right;
  }
  td.stage {
    grid-area: stage;
    max-width: 140px;
  }
  td.lines {
    grid-area: lines;
  }
  .detail {
    height: auto;
    padding-left: 16px;
  }
  .detail > div {
    max-width: none;
  }
}
@media print {
  table,
  .note {
    font-size: 7.5pt;
  }
  th,
  td {
    padding: 2px;
  }
}
</style>
