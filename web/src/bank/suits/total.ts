// The total above the list of cases. It never counts a debt twice, and names all that it leaves out.
import { formatYuan } from '../../common/format'
import {
  ESTIMATED,
  RATE_UNKNOWN,
  UNKNOWN,
  isWonButUnpaid,
  recoveredOf,
  sumAmounts,
  toFen,
  type SuitListRow as Row,
} from './rows'

type Amount = (row: Row) => string | undefined
const owedOf = (row: Row) => (row.loan ?? row.suit)?.owed
/** A suit's row may show the sum of its complaint instead, which is not what is owed today. */
const debtOf: Amount = (row) => (row.suit ? row.suit.owed?.total : row.total)
const provisionalDebtOf: Amount = (row) => owedOf(row)?.stopped?.total
const remainderOf: Amount = (row) => owedOf(row)?.remainder?.principal

const sumOf = (rows: Row[], amount: Amount) => sumAmounts(rows.flatMap((row) => amount(row) ?? []))
const isPursuedAtCourt = (row: Row) => row.view === 'trial' || isWonButUnpaid(row)

/**
 * Of the rows of one loan, returns those that count. Suits at court add up, unless the server says
 * that one repeats another, and so does any suit on notes of its own. Another suit shows their debt
 * once more, and a loan or a draft shows the whole loan's. The largest of these counts only instead.
 */
const countedRowsOfLoan = (rows: Row[], amount: Amount): Row[] => {
  const own = rows.filter((row) => !row.isDebtRepeated)
  if (own.length < 2) return own
  const fen = (some: Row[]) => toFen(sumOf(some, amount))
  const orLargest = (together: Row[], alone: Row[]) =>
    alone.reduce((most, row) => (fen([row]) > fen(most) ? [row] : most), together)
  const others = own.filter((row) => !isPursuedAtCourt(row))
  const separate = (is?: boolean) => others.filter((row) => owedOf(row)?.is_separate === is)
  const overlapping = own.filter((row) => isPursuedAtCourt(row) && !owedOf(row)?.is_separate)
  const suits = [
    ...own.filter((row) => owedOf(row)?.is_separate),
    ...orLargest(overlapping, separate(false)),
  ]
  return orLargest(suits, separate(undefined))
}

const withoutRepeats = (rows: Row[], amount: Amount): Row[] => {
  const loans = new Map<string, Row[]>()
  for (const row of rows.filter(amount)) {
    // Nothing is repeated by a debt of 0.
    const key = (Number(amount(row)) && row.contractNo) || row.key
    if (!loans.get(key)?.push(row)) loans.set(key, [row])
  }
  return [...loans.values()].flatMap((ofLoan) => countedRowsOfLoan(ofLoan, amount))
}

const describeStopped = (stopped: Row[]) => {
  const priced = stopped.filter(provisionalDebtOf)
  if (!priced.length) return '欠款待核定'
  const sum = formatYuan(sumOf(withoutRepeats(priced, provisionalDebtOf), provisionalDebtOf))
  return `欠款待核定（${priced.length < stopped.length ? `其中 ${priced.length} 件` : ''}暂计 ${sum} 元）`
}

export interface ListTotal {
  /** In yuan. It is absent if no row has a debt that counts. */
  sum?: string
  /** How many of the counted debts are estimates. */
  estimates: number
  /** What the sum leaves out, such as 2 件欠款不明. */
  omitted: string[]
}

export const totalOf = (rows: Row[]): ListTotal => {
  const counted = withoutRepeats(rows, debtOf)
  const open = rows.filter((row) => !debtOf(row))
  const sold = open.filter((row) => owedOf(row)?.is_sold)
  const stopped = open.filter((row) => owedOf(row)?.stopped && !owedOf(row)?.is_sold)
  const unjudged = withoutRepeats(
    rows.filter((row) => row.suit),
    remainderOf,
  )
  const omitted: [number, string][] = [
    [stopped.length, describeStopped(stopped)],
    [open.length - sold.length - stopped.length, '欠款不明'],
    [sold.length, '已转让'],
    [rows.length - open.length - counted.length, '欠款与另案重复'],
    [unjudged.length, `的未判本金 ${formatYuan(sumOf(unjudged, remainderOf))} 元`],
  ]
  return {
    sum: counted.length ? sumOf(counted, debtOf) : undefined,
    estimates: counted.filter((row) => owedOf(row)?.is_estimate).length,
    omitted: omitted.flatMap(([n, words]) => (n ? `${n} 件${words}` : [])),
  }
}

/** The total in one line, for the title of an export or a printout. */
export const describeTotal = ({ sum, estimates, omitted }: ListTotal): string =>
  [
    sum ? `欠款合计 ${formatYuan(sum)} 元` : '无可合计的欠款',
    estimates && `其中 ${estimates} 件为估算`,
    omitted.length && `未计入：${omitted.join('；')}`,
  ]
    .filter(Boolean)
    .join('，')

/** The cash of the listed suits. Where a suit's total is unknown, the sum is only the least. */
export const describeRecovered = (rows: Row[]): string => {
  const sued = rows.filter(recoveredOf)
  const unknown = sued.filter((row) => recoveredOf(row) === UNKNOWN).length
  const sum = sumOf(sued, ({ suit }) => suit?.recovered ?? suit?.recovered_since)
  if (!sued.length) return ''
  if (!unknown) return `已收回 ${formatYuan(sum)} 元`
  if (unknown === sued.length && !Number(sum)) return '已收回不详'
  return `已收回至少 ${formatYuan(sum)} 元（${unknown} 件不详）`
}

/** What holds for too many rows to be said in each. */
export const describeCaveats = (rows: Row[]): string[] => {
  const caveats: [number, string][] = [
    [
      rows.filter((row) => owedOf(row)?.lacks_rate || owedOf(row)?.lacks_compound_rate).length,
      '的年利率或复利利率不详，相应利息未计入',
    ],
    [rows.filter((row) => owedOf(row)?.lacks_interest).length, '的台账未填此前的利息'],
    [rows.filter((row) => row.suit?.owed?.omits_delay).length, '的加倍利息未核算'],
  ]
  return caveats.flatMap(([n, words]) => (n ? `${n} 件${words}` : []))
}

const MANY_ROWS = 4
/** The label that most of many debts carry. The total states it, so their rows do not repeat it. */
export const commonLabelOf = (rows: Row[]): string | undefined =>
  [ESTIMATED, RATE_UNKNOWN].find((label) => {
    const n = rows.filter((row) => row.totalLabel === label).length
    return n >= MANY_ROWS && 2 * n > rows.length
  })
