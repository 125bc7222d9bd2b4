import type { components } from '../../api/bank'
import { formatYuan } from '../../common/format'
import type { ExportColumn } from '../../common/list-export'
import {
  withDisplayNames,
  formatPercentage,
  UNKNOWN,
  type FigureTableRow,
  type ReportPeriod,
} from './suit-report'

type ApiSchemas = components['schemas']
export type RecoveryReportData = ApiSchemas['RecoveryReport']
export type RecoveryReportRow = ApiSchemas['RecoveryLine']
type RecoveryFigures = ApiSchemas['RecoveryFigures']
export type RecoveryFigureKey = Exclude<keyof RecoveryFigures, 'rate_base'>

export const GROUPING_LABELS = { month: '月份', branch: '支行', officer: '经办人', stage: '阶段' }
export type RecoveryGrouping = keyof typeof GROUPING_LABELS

/** The column header for each figure. `rate_cash` is an amount, but is shown as a recovery rate. */
export const FIGURE_LABELS: Record<RecoveryFigureKey, string> = {
  receipts: '回款（笔）',
  all_cash: '现金收回（元）',
  unsued_cash: '未诉（元）',
  sued_cash: '已诉（元）',
  written_off_cash: '已核销（元）',
  all_principal: '收回本金（元）',
  ledger_cash: '其中台账收回（元）',
  year_cash: '其中月份不详（元）',
  unknown_cash: '收回不详（件）',
  in_doubt: '可能重复，未计入（元）',
  book_fall: '账面本金减少（元）',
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
  other_fees: '上诉费、保全费等（元）',
  refunded: '退费（元）',
  unpriced_refunds: '退费金额不明（笔）',
  net_fees: '费用净支出（元）',
  undated_fees: '缴费日期不明（元）',
  open: '在办（件）',
  uncounted: '欠款不明（件）',
  owed: '当前欠款（元）',
  owed_principal: '其中本金（元）',
  stopped: '其中待核定（件）',
  provisional: '待核定的暂计金额（元）',
  in_kind: '以物抵债（元）',
  in_kind_principal: '其中抵本金（元）',
  raised: '核定调增（元）',
  lowered: '核定调减（元）',
}
export const PARTS: RecoveryFigureKey[] = [
  'cash',
  'principal',
  'interest',
  'costs',
  'excess',
  'unsplit',
]
export const STEPS: RecoveryFigureKey[] = ['filed', 'claimed', 'decided', 'awarded', 'unentered']
export const CASH: RecoveryFigureKey[] = [
  'all_cash',
  'unsued_cash',
  'sued_cash',
  'written_off_cash',
  'all_principal',
]
export const LEDGER: RecoveryFigureKey[] = ['ledger_cash', 'year_cash', 'unknown_cash']
export const FEES: RecoveryFigureKey[] = [
  'fees',
  'other_fees',
  'refunded',
  'net_fees',
  'unpriced_refunds',
]
export const STOCK: RecoveryFigureKey[] = ['open', 'owed', 'owed_principal', 'uncounted']

export const STOPPED: RecoveryFigureKey[] = ['stopped', 'provisional']
export const IN_KIND: RecoveryFigureKey[] = ['in_kind', 'in_kind_principal']
export const ADJUSTMENTS: RecoveryFigureKey[] = ['raised', 'lowered']

const COUNTS: RecoveryFigureKey[] = [
  'unknown_cash',
  'unpriced_refunds',
  'stopped',
  'receipts',
  'filed',
  'decided',
  'unentered',
  'open',
  'uncounted',
]
/**
 * For each sum, the keys of two counts: the events whose amount is unknown, and all events. If the
 * two counts are equal, the sum is shown as unknown.
 */
const EVENT_COUNTS_BY_SUM: Partial<
  Record<RecoveryFigureKey, [RecoveryFigureKey, RecoveryFigureKey]>
> = {
  awarded: ['unentered', 'decided'],
  owed: ['uncounted', 'open'],
  owed_principal: ['uncounted', 'open'],
}
const SPLIT_CASH: RecoveryFigureKey[] = ['all_principal', 'principal', 'interest', 'costs']
const WHOLE_CASH: RecoveryFigureKey[] = [
  'all_cash',
  'sued_cash',
  'unsued_cash',
  'written_off_cash',
  'ledger_cash',
  'cash',
]
/** Cash from before an import is unknown, and so is the split of what only a ledger shows. */
const mayLackCash = (figures: RecoveryFigures, figure: RecoveryFigureKey) =>
  SPLIT_CASH.includes(figure)
    ? figures.unknown_cash || figures.ledger_cash
    : WHOLE_CASH.includes(figure) && figures.unknown_cash

export const recoveryFigureValue = (
  figures: RecoveryFigures,
  figure: RecoveryFigureKey,
): string | number | undefined => {
  if (figure === 'rate_cash') return formatPercentage(figures.rate_cash, figures.rate_base)
  const [unknown, all] = EVENT_COUNTS_BY_SUM[figure]?.map((count) => figures[count]) ?? []
  if (unknown && unknown === all) return undefined
  // A filed suit lacks a claimed amount only if it was drafted outside this system. The amount is
  // then unknown, not zero.
  if (figure === 'claimed' && figures.filed) return figures.claimed
  // A month without a file has no such figure.
  if (figure === 'book_fall') return figures.book_fall
  if (mayLackCash(figures, figure)) return figures[figure] ?? UNKNOWN
  return figures[figure] ?? (COUNTS.includes(figure) ? 0 : '0.00')
}
export const formatRecoveryFigure = (
  figures: RecoveryFigures,
  figure: RecoveryFigureKey,
): string => {
  const value = recoveryFigureValue(figures, figure) ?? '—'
  return typeof value === 'string' && !['—', UNKNOWN].includes(value)
    ? formatYuan(value)
    : String(value)
}
export const figureToExportColumn = (
  figure: RecoveryFigureKey,
): ExportColumn<{ figures: RecoveryFigures }> => [
  FIGURE_LABELS[figure],
  (row) => recoveryFigureValue(row.figures, figure),
  COUNTS.includes(figure) ? 'number' : 'money',
]
const UNUSUAL: RecoveryFigureKey[] = [
  'excess',
  'unsplit',
  'unentered',
  'uncounted',
  'unpriced_refunds',
  'in_doubt',
  'book_fall',
  ...LEDGER,
]
/** Drops a column without any figure if it is for unusual cases, or would only say 不详. */
export const withoutUnusedColumns = (
  figures: RecoveryFigureKey[],
  total: RecoveryFigures,
): RecoveryFigureKey[] =>
  figures.filter(
    (figure) => figure in total || !(UNUSUAL.includes(figure) || mayLackCash(total, figure)),
  )

/**
 * Returns the report's rows: months and stages in the server's order, and other groupings by cash
 * recovered, the largest first.
 */
export const sortedRecoveryRows = (
  report: RecoveryReportData,
  grouping: RecoveryGrouping,
): RecoveryReportRow[] =>
  withDisplayNames(report[grouping], grouping).sort((a, b) =>
    grouping === 'month' ? 0 : Number(b.figures.all_cash ?? 0) - Number(a.figures.all_cash ?? 0),
  )

/**
 * Returns the link to the list of payments, filings or other events that make up one figure. The
 * figure is that of `row`, or the report's total if `row` is absent.
 */
export const linkToFigureEvents = (
  { from, to }: ReportPeriod,
  figure: RecoveryFigureKey,
  by?: RecoveryGrouping,
  row?: RecoveryReportRow,
) => ({
  path: '/reports/events',
  query: { from, to, figure, ...(row && { by, key: row.key, name: row.name }) },
})
export const buildFigureCells = (
  figures: RecoveryFigures,
  columns: RecoveryFigureKey[],
  link: (figure: RecoveryFigureKey) => FigureTableRow['to'],
): FigureTableRow['cells'] =>
  columns.map((figure) => ({
    text: formatRecoveryFigure(figures, figure),
    to: figure in figures && figure !== 'rate_cash' ? link(figure) : undefined,
  }))
export const buildRecoveryTable = (
  report: RecoveryReportData,
  grouping: RecoveryGrouping,
  columns: RecoveryFigureKey[],
): FigureTableRow[] =>
  [...sortedRecoveryRows(report, grouping), undefined].map((row) => ({
    name: row?.name ?? '合计',
    isSum: !row,
    cells: buildFigureCells(row?.figures ?? report.total, columns, (figure) =>
      linkToFigureEvents(report, figure, grouping, row),
    ),
  }))

export const monthToDatePeriod = (to: string): ReportPeriod => ({
  from: `${to.slice(0, 7)}-01`,
  to,
})
export const yearToDatePeriod = (to: string): ReportPeriod => ({
  from: `${to.slice(0, 4)}-01-01`,
  to,
})
const dayBefore = (day: string) => new Date(Date.parse(day) - 1).toISOString().slice(0, 10)
export const presetReportPeriods = (today: string): Record<string, ReportPeriod> => ({
  本月: monthToDatePeriod(today),
  上月: monthToDatePeriod(dayBefore(monthToDatePeriod(today).from)),
  本年: yearToDatePeriod(today),
  上年: yearToDatePeriod(dayBefore(yearToDatePeriod(today).from)),
})
