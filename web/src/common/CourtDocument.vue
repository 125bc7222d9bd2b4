<script setup lang="ts">
import { computed } from 'vue'
import CourtDocumentCell from './CourtDocumentCell.vue'
import type { CourtDocumentData, ClickedDocumentFact, CourtDocumentRow } from './court-document'

/**
 * Renders a court document in the layout of the official form: a complaint, a table (case elements,
 * evidence or interest), or one-page letters.
 *
 * Props: `paper` is the server's JSON, unchanged (see `guzheng papers complaint --json`). `active`
 * is the `sources` value of the fact to show as selected. `marked` lists the rows to highlight,
 * each identified by the text of its first cell, such as B8.
 *
 * The `pick` event fires when the user clicks a fact, such as an amount. Its `sources` holds
 * space-separated JSON pointers to the data behind that fact, such as "/result/total".
 */
const props = defineProps<{ paper: CourtDocumentData; active?: string; marked?: string[] }>()
const emit = defineEmits<{ pick: [figure: ClickedDocumentFact] }>()

const isComplaint = computed(() => props.paper.rows[0]?.cells[0] === 'T1')
const isList = computed(() => props.paper.columns.length > 0)
const rows = computed(() => props.paper.rows.map((row, index) => ({ ...row, index })))
const titles = computed(() => rows.value.filter((r) => /^T/.test(r.cells[0]!)))
const ends = computed(() => rows.value.filter((r) => /^F\d/.test(r.cells[0]!)))
const form = computed(() => rows.value.filter((r) => !/^(T|F\d)/.test(r.cells[0]!)))
/** The instructions and warnings at the top of the form, one for each line. */
const notes = computed(() => props.paper.head.split('\n').filter(Boolean))

/** Column widths in percent, as in the printed tables. The key is the number of columns. */
const WIDTHS: Record<number, number[]> = {
  5: [8, 18, 46, 15, 13],
  6: [6, 12, 26, 7, 34, 15],
  8: [5, 18, 11, 25, 6, 8, 18, 9],
  9: [5, 14, 9, 20, 5, 7, 15, 7, 18],
}
/**
 * The indexes of the numeric columns in the interest table and the evidence list, keyed by the
 * table's number of columns.
 */
const NUMERIC_COLUMNS: Record<number, number[]> = { 6: [3, 5], 8: [4, 5], 9: [4, 5] }
/** The index of the column that shows record numbers in the evidence list. */
const RECORD_COLUMN = 6
const isNumericColumn = (column: number) =>
  NUMERIC_COLUMNS[props.paper.columns.length]?.includes(column)
const isSectionHeading = (row: CourtDocumentRow) =>
  row.cells[1] === '' && row.cells[0]!.length === 1
/**
 * Whether the row spans both columns. A label in parentheses is an explanation, so it is shown
 * above the row's text and not beside it.
 */
const isFullWidthRow = (row: CourtDocumentRow) => row.cells[1]!.startsWith('（')
const isRowHighlighted = (row: CourtDocumentRow) => props.marked?.includes(row.cells[0]!)

const emitClickedFact = (event: Event) => {
  const at = (event.target as HTMLElement).closest<HTMLElement>('[data-sources]')
  const row = props.paper.rows[Number(at?.closest<HTMLElement>('[data-row]')?.dataset.row)]
  if (!at || !row) return
  event.preventDefault()
  const { cells, evidence } = row
  emit('pick', { sources: at.dataset.sources!, text: at.innerText, row: cells[0]!, evidence })
}
</script>

<template>
  <article
    class="paper"
    lang="zh-CN"
    @click="emitClickedFact"
    @keydown.enter.exact="emitClickedFact"
    @keydown.space.exact="emitClickedFact"
  >
    <template v-if="isComplaint">
      <h2 v-for="row in titles.slice(0, 1)" :key="row.index">{{ row.cells[2] }}</h2>
      <p v-for="row in titles.slice(1)" :key="row.index" class="sub">{{ row.cells[2] }}</p>
      <table>
        <colgroup>
          <col class="label" />
          <col />
        </colgroup>
        <tbody>
          <tr v-if="notes.length">
            <td colspan="2" class="notes">
              <details translate="no">
                <summary>{{ notes[0] }}{{ notes[1] }}</summary>
                <p v-for="line in notes.slice(2)" :key="line">{{ line }}</p>
              </details>
            </td>
          </tr>
          <tr
            v-for="row in form"
            :key="row.index"
            :data-row="row.index"
            :class="{ part: isSectionHeading(row), marked: isRowHighlighted(row) }"
          >
            <th v-if="isSectionHeading(row)" colspan="2" scope="rowgroup">{{ row.cells[2] }}</th>
            <td v-else-if="isFullWidthRow(row)" colspan="2">
              <p class="small">{{ row.cells[1] }}</p>
              <CourtDocumentCell :row="row" :cell="2" :active="active" />
            </td>
            <template v-else>
              <th scope="row">{{ row.cells[1] }}</th>
              <td><CourtDocumentCell :row="row" :cell="2" :active="active" /></td>
            </template>
          </tr>
        </tbody>
      </table>
      <p v-for="(row, i) in ends" :key="row.index" :data-row="row.index" :class="{ hand: i > 0 }">
        <CourtDocumentCell :row="row" :cell="2" :active="active" />
      </p>
    </template>

    <template v-else-if="isList">
      <h2>{{ paper.title }}</h2>
      <p v-if="paper.head" class="above">{{ paper.head }}</p>
      <div class="wide" tabindex="0" role="region" :aria-label="paper.title">
        <table class="list">
          <colgroup>
            <col
              v-for="(_, i) in paper.columns"
              :key="i"
              :style="{ width: `${WIDTHS[paper.columns.length]?.[i]}%` }"
            />
          </colgroup>
          <thead>
            <tr>
              <th v-for="column in paper.columns" :key="column" scope="col">{{ column }}</th>
            </tr>
          </thead>
          <tbody>
            <tr
              v-for="row in rows"
              :key="row.index"
              :data-row="row.index"
              :class="{ marked: isRowHighlighted(row) }"
            >
              <td
                v-for="(column, i) in paper.columns"
                :key="column"
                :class="{ right: isNumericColumn(i), id: i === RECORD_COLUMN }"
                :translate="i === RECORD_COLUMN ? 'no' : undefined"
              >
                <CourtDocumentCell :row="row" :cell="i" :active="active" />
              </td>
            </tr>
          </tbody>
        </table>
      </div>
      <p v-if="paper.foot" class="below">{{ paper.foot }}</p>
    </template>

    <section v-for="row in rows" v-else :key="row.index" class="letter" :data-row="row.index">
      <h2>{{ row.cells[0] }}</h2>
      <p><CourtDocumentCell :row="row" :cell="1" :active="active" /></p>
    </section>
  </article>
</template>

<style scoped>
.paper {
  background: #fff;
  padding: 32px 36px 24px;
  color: #111;
  font-family: var(--song);
  font-size: 13.5px;
  line-height: 1.75;
  overflow-wrap: anywhere;
}
h2 {
  font: 700 21px/1.4 var(--song);
  text-align: center;
  letter-spacing: 5px;
  margin-right: -5px;
}
.sub {
  text-align: center;
  margin-bottom: 12px;
}
table {
  table-layout: fixed;
}
th,
td {
  border: 1px solid #333;
  padding: 4px 8px;
  font-weight: 400;
  text-align: left;
  vertical-align: middle;
  white-space: pre-wrap;
}
td {
  vertical-align: top;
}
.label {
  width: 26%;
}
.part th {
  text-align: center;
  font-weight: 700;
  background: #f4f4f2;
}
.marked > * {
  background: var(--warn-soft);
}
.marked > :first-child {
  box-shadow: inset 3px 0 var(--warn);
}
.notes,
.small {
  font-size: 12px;
  white-space: normal;
}
.notes summary {
  cursor: pointer;
}
.hand {
  margin-left: 50%;
}
.paper > p:not(.sub) {
  margin-top: 10px;
  white-space: pre-wrap;
}
.wide {
  overflow-x: auto;
  margin-top: 10px;
}
.list {
  min-width: 620px;
  font-size: 12.5px;
  line-height: 1.6;
}
.list th {
  background: #f4f4f2;
  font-weight: 700;
}
.list th,
.list td {
  padding: 3px 6px;
}
.list .right {
  text-align: right;
  font-variant-numeric: tabular-nums;
}
.list .id {
  font: 11px/1.6 var(--mono);
}
.letter + .letter {
  margin-top: 36px;
  padding-top: 28px;
  border-top: 1px dashed #999;
}
.letter p {
  white-space: pre-wrap;
  margin-top: 12px;
}
@media (max-width: 700px) {
  .paper {
    padding: 20px 14px;
  }
}
@media print {
  .paper {
    padding: 0;
  }
}
</style>
