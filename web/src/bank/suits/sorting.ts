// The order of the list of cases. The browser holds all rows, so an order covers the whole list.
import { STAGES } from '../../common/case-states'
import { progressDayOf, toFen, type SuitListRow as Row } from './rows'
import { linesOf, type ListView } from './views'

type SortValue = string | number | bigint | undefined

const LOAN_STAGES = ['loan_ready', 'loan_attention', 'loan_stop']
const stageRank = ({ suit, stage }: Row) => {
  if (!suit) return stage ? LOAN_STAGES.indexOf(stage) - LOAN_STAGES.length : undefined
  const rank = Math.max(STAGES.indexOf(stage), STAGES.indexOf(suit.progress?.code ?? ''))
  return Math.max(rank, 0)
}
/** The to-do items by their weight, then other steps, then the nearest deadlines. Ended cases last. */
const nextStepKey = ({ step, view, due }: Row) =>
  `${step?.rank?.toString().padStart(9, '0') ?? (step ? 8 : 9)}${+(view === 'ended')}${due?.on ?? 9}`

/** Each column's value. A row without one stands last in both directions. */
const SORT_VALUES = {
  borrower: (row) => row.borrower || undefined,
  total: (row) => (row.total ? toFen(row.total) : undefined),
  recovered: ({ suit }) => (suit?.recovered ? toFen(suit.recovered) : undefined),
  stage: stageRank,
  court: (row) => row.court || undefined,
  progress: progressDayOf,
  lines: (row, view) => view.linesOrder?.(row) ?? (linesOf(row, view).join() || undefined),
  step: (row) => (row.step || (row.due && row.view !== 'ended') ? nextStepKey(row) : undefined),
  due: (row) => row.due?.on,
  officer: (row) => row.suit?.officer || undefined,
} satisfies Record<string, (row: Row, view: ListView) => SortValue>

export type SortColumn = keyof typeof SORT_VALUES
export interface ListSort {
  column: SortColumn
  isDescending: boolean
}

/** Reads the address's `sort`: a column, with `-` before it for the descending order. */
export const parseSort = (text: string, view: ListView): ListSort => {
  const column = Object.keys(SORT_VALUES).find((name) => name === text.replace(/^-/, ''))
  if (column) return { column: column as SortColumn, isDescending: text.startsWith('-') }
  return { column: view.linesOrder ? 'lines' : 'step', isDescending: false }
}

/** The `sort` after a click on a column's heading. Sums begin with the largest. */
export const sortAfterClick = (now: ListSort, column: SortColumn): string =>
  (now.column === column ? !now.isDescending : column === 'total' || column === 'recovered')
    ? `-${column}`
    : column

const pinyin = new Intl.Collator('zh-CN', { numeric: true })
const compareKeys = (a: NonNullable<SortValue>, b: NonNullable<SortValue>) => +(a > b) - +(a < b)

/** Rows with equal values stand in the order of their next steps. */
export const sortRows = (
  rows: Row[],
  view: ListView,
  { column, isDescending }: ListSort,
): Row[] => {
  const isText = ['borrower', 'court', 'lines', 'officer'].includes(column)
  const compare = (a: SortValue, b: SortValue) => {
    if (a === undefined || b === undefined) return +(a === undefined) - +(b === undefined)
    const order = isText ? pinyin.compare(String(a), String(b)) : compareKeys(a, b)
    return isDescending ? -order : order
  }
  return rows
    .map((row) => ({ row, value: SORT_VALUES[column](row, view), step: nextStepKey(row) }))
    .sort((a, b) => compare(a.value, b.value) || compareKeys(a.step, b.step))
    .map(({ row }) => row)
}
