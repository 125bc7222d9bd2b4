import type { components } from '../../api/bank'
import { formatYuan } from '../../common/format'
import type { ExportColumn } from '../../common/list-export'
import { withDisplayNames, percent, type FigureRow, type Period } from './figures'

type Schemas = components['schemas']
export type Report = Schemas['RecoveryReport']
export type RecoveryRow = Schemas['RecoveryLine']
type Figures = Schemas['RecoveryFigures']
export type RecoveryFigureKey = Exclude<keyof Figures, 'rate_base'>

export const AXES = { month: '月份', branch: '支行', officer: '经办人', stage: '阶段' }
export type RecoveryGrouping = keyof typeof AXES

/** The columns' names. The figure `rate_cash` is shown as a rate. */
export const NAMES: Record<RecoveryFigureKey, string> = {
  receipts: '回款（笔）',
  cash: '收回（元）',
  principal: '本金（元）',
  interest: '利息（元）',
  costs: '费用（元）',
  excess: '多收（元）',
  unsplit: '待分配（元）',
  rate_cash: '累计收回率（%）',
  filed: '起诉（件）',
  claimed: '起诉金额（元）',
  decided: '裁判（件）',
  unentered: '判项未登记（件）',
  awarded: '裁判金额（元）',
  fees: '缴纳诉讼费（元）',
  undated_fees: '缴费日期不明（元）',
  open: '在办（件）',
  uncounted: '欠款不明（件）',
  owed: '当前欠款（元）',
  owed_principal: '其中本金（元）',
}
export const PARTS: RecoveryFigureKey[] = [
  'cash',
  'principal',
  'interest',
  'costs',
  'excess',
  'unsplit',
]
export const STEPS: RecoveryFigureKey[] = [
  'filed',
  'claimed',
  'decided',
  'awarded',
  'unentered',
  'fees',
]
export const STOCK: RecoveryFigureKey[] = ['open', 'owed', 'owed_principal', 'uncounted']

const COUNTS: RecoveryFigureKey[] = [
  'receipts',
  'filed',
  'decided',
  'unentered',
  'open',
  'uncounted',
]
/** Maps each sum to two counts: its events whose amount is unknown, and all its events. */
const UNKNOWN: Partial<Record<RecoveryFigureKey, [RecoveryFigureKey, RecoveryFigureKey]>> = {
  awarded: ['unentered', 'decided'],
  owed: ['uncounted', 'open'],
  owed_principal: ['uncounted', 'open'],
}
const valueOf = (figures: Figures, figure: RecoveryFigureKey): string | number | undefined => {
  if (figure === 'rate_cash') return percent(figures.rate_cash, figures.rate_base)
  const [unknown, all] = UNKNOWN[figure]?.map((count) => figures[count]) ?? []
  if (unknown && unknown === all) return undefined
  // A filed suit lacks a claimed amount only if it was drafted outside this system. The amount is
  // then unknown, not zero.
  if (figure === 'claimed' && figures.filed) return figures.claimed
  return figures[figure] ?? (COUNTS.includes(figure) ? 0 : '0.00')
}
export const textOf = (figures: Figures, figure: RecoveryFigureKey): string => {
  const value = valueOf(figures, figure) ?? '—'
  return typeof value === 'string' && value !== '—' ? formatYuan(value) : String(value)
}
export const columnOf = (figure: RecoveryFigureKey): ExportColumn<{ figures: Figures }> => [
  NAMES[figure],
  (row) => valueOf(row.figures, figure),
  COUNTS.includes(figure) ? 'number' : 'money',
]
/** Drops the columns for unusual cases, such as overpayments, if the report has no such case. */
export const withoutUnusedColumns = (
  figures: RecoveryFigureKey[],
  total: Figures,
): RecoveryFigureKey[] =>
  figures.filter(
    (figure) =>
      figure in total || !['excess', 'unsplit', 'unentered', 'uncounted'].includes(figure),
  )

/**
 * Returns the report's rows: months and stages in the server's order, and other groupings by cash
 * recovered, the largest first.
 */
export const linesOf = (report: Report, axis: RecoveryGrouping): RecoveryRow[] =>
  withDisplayNames(report[axis], axis).sort((a, b) =>
    axis === 'month' ? 0 : Number(b.figures.cash ?? 0) - Number(a.figures.cash ?? 0),
  )

/** The link to the events behind a figure of `line`, or of the total if no line is given. */
export const linkToFigureEvents = (
  { from, to }: Period,
  figure: RecoveryFigureKey,
  by?: RecoveryGrouping,
  line?: RecoveryRow,
) => ({
  path: '/reports/events',
  query: { from, to, figure, ...(line && { by, key: line.key, name: line.name }) },
})
export const cellsOf = (
  figures: Figures,
  columns: RecoveryFigureKey[],
  link: (figure: RecoveryFigureKey) => FigureRow['to'],
): FigureRow['cells'] =>
  columns.map((figure) => ({
    text: textOf(figures, figure),
    to: figure in figures && figure !== 'rate_cash' ? link(figure) : undefined,
  }))
export const rowsOf = (
  report: Report,
  axis: RecoveryGrouping,
  columns: RecoveryFigureKey[],
): FigureRow[] =>
  [...linesOf(report, axis), undefined].map((line) => ({
    name: line?.name ?? '合计',
    isSum: !line,
    cells: cellsOf(line?.figures ?? report.total, columns, (figure) =>
      linkToFigureEvents(report, figure, axis, line),
    ),
  }))

export const monthUntil = (to: string): Period => ({ from: `${to.slice(0, 7)}-01`, to })
export const yearUntil = (to: string): Period => ({ from: `${to.slice(0, 4)}-01-01`, to })
const dayBefore = (day: string) => new Date(Date.parse(day) - 1).toISOString().slice(0, 10)
export const usualPeriods = (today: string): Record<string, Period> => ({
  本月: monthUntil(today),
  上月: monthUntil(dayBefore(monthUntil(today).from)),
  本年: yearUntil(today),
  上年: yearUntil(dayBefore(yearUntil(today).from)),
})
