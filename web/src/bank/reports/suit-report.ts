import type { RouteLocationRaw } from 'vue-router'
import type { components } from '../../api/bank'
import { formatYuan } from '../../common/format'
import type { ExportColumn } from '../../common/list-export'

type ApiSchemas = components['schemas']
export type SuitReportFigures = ApiSchemas['ReportFigures']
export type SuitFigureKey = keyof SuitReportFigures
export type SuitReportRow = ApiSchemas['ReportLine']
export type SuitReport = ApiSchemas['SuitReport']

export const UNKNOWN = '不详'

export interface ReportPeriod {
  from: string
  to: string
}
/** A row of FigureTable.vue. */
export interface FigureTableRow {
  name: string
  to?: RouteLocationRaw
  isSum?: boolean
  cells: { text: string; to?: RouteLocationRaw }[]
}

export const GROUPING_LABELS = {
  month: '起诉月份',
  branch: '支行',
  officer: '经办人',
  court: '法院',
}
export type ReportGrouping = keyof typeof GROUPING_LABELS

/**
 * A column of the report. If `shareOf` names a second figure, the column shows the first figure as
 * a percentage of the second.
 */
export interface ReportColumn {
  name: string
  figure: SuitFigureKey
  shareOf?: SuitFigureKey
  type?: 'money'
}
export const RESULTS: ReportColumn[] = [
  { name: '起诉（件）', figure: 'suits' },
  { name: '起诉金额（元）', figure: 'claimed', type: 'money' },
  { name: '裁判（件）', figure: 'decided' },
  { name: '裁判金额（元）', figure: 'awarded', type: 'money' },
  { name: '支持率（%）', figure: 'awarded', shareOf: 'tried' },
  { name: '收回（元）', figure: 'recovered', type: 'money' },
  { name: '收回率（%）', figure: 'priced_recovered', shareOf: 'rate_base' },
  { name: '胜诉未收（元）', figure: 'owed', type: 'money' },
]
export const EFFORTS: ReportColumn[] = [
  { name: '诉讼费（元）', figure: 'fees', type: 'money' },
  { name: '待退费（元）', figure: 'refunds', type: 'money' },
  { name: '其他费用（元）', figure: 'costs', type: 'money' },
  { name: '补正（件）', figure: 'supplemented' },
  { name: '立案（天）', figure: 'accept_days' },
  { name: '一审（天）', figure: 'trial_days' },
  { name: '生效（天）', figure: 'force_days' },
  { name: '回款（天）', figure: 'collect_days' },
]
export const MEASURES = [...RESULTS, ...EFFORTS]
export const RATE_BASE: ReportColumn = {
  name: '收回率基数（元）',
  figure: 'rate_base',
  type: 'money',
}

/** Formats `part` as a percentage of `whole`, rounded half up to two decimals. */
export const formatPercentage = (part: unknown, whole: unknown): string | undefined => {
  const [own = 0, all = 0] = [part, whole].map((amount) => Math.round(Number(amount ?? 0) * 100))
  return all ? (Math.round((own * 10_000) / all) / 100).toFixed(2) : undefined
}
export const isCashUnknown = ({ recovered, unknown_cash }: SuitReportFigures): boolean =>
  !!unknown_cash && !Number(recovered)
const columnValue = (figures: SuitReportFigures, { figure, shareOf }: ReportColumn) => {
  if (shareOf) return formatPercentage(figures[figure], figures[shareOf])
  return figure === 'recovered' && isCashUnknown(figures) ? UNKNOWN : figures[figure]
}
export const formatColumnValue = (figures: SuitReportFigures, column: ReportColumn): string => {
  const value = columnValue(figures, column) ?? '—'
  return column.type && value !== '—' && value !== UNKNOWN
    ? formatYuan(String(value))
    : String(value)
}
/**
 * Whether any suits contribute to a figure, so that it can link to them. A figure of zero has no
 * suits, except for a duration in days or an awarded amount.
 */
const hasSuitsBehindFigure = (figures: SuitReportFigures, { figure }: ReportColumn): boolean =>
  figure.endsWith('_days')
    ? figure in figures
    : Number(figures[figure === 'awarded' ? 'tried' : figure]) > 0
export const toExportColumn = (
  column: ReportColumn,
): ExportColumn<{ figures: SuitReportFigures }> => [
  column.name,
  (row) => columnValue(row.figures, column),
  column.shareOf ? 'money' : (column.type ?? 'number'), // 'money' gives a percentage two decimals
]

export const formatYearMonth = (isoMonth: string) =>
  `${isoMonth.slice(0, 4)}年${Number(isoMonth.slice(5))}月`
/**
 * Gives each report row its display name, such as the month's name. If two sub-branches have the
 * same name, their keys are shown instead, which include the lender.
 */
export const withDisplayNames = <Row extends { key: string; name: string }>(
  rows: Row[],
  grouping: string,
): Row[] => {
  if (grouping === 'month') return rows.map((row) => ({ ...row, name: formatYearMonth(row.key) }))
  const needsLender = (row: Row) =>
    grouping === 'branch' && rows.some((other) => other !== row && other.name === row.name)
  return rows.map((row) => ({
    ...row,
    name: (needsLender(row) ? row.key : row.name) || '未登记',
  }))
}
/**
 * Returns the report's rows. Months are in calendar order, and other groupings are sorted by the
 * amount claimed, the largest first.
 */
export const sortedReportRows = (report: SuitReport, grouping: ReportGrouping): SuitReportRow[] =>
  withDisplayNames(report[grouping], grouping).sort((a, b) =>
    grouping === 'month' ? 0 : Number(b.figures.claimed) - Number(a.figures.claimed),
  )

/**
 * Returns the link to the list of suits that make up one figure. The figure is that of `row`, or
 * the report's total if `row` is absent.
 */
export const linkToFigureSuits = (
  { from, to }: SuitReport,
  figure: SuitFigureKey,
  by?: ReportGrouping,
  row?: SuitReportRow,
) => ({
  path: '/reports/suits',
  query: { from, to, figure, ...(row && { by, key: row.key, name: row.name }) },
})
export const buildSuitReportTable = (
  report: SuitReport,
  grouping: ReportGrouping,
  columns: ReportColumn[],
): FigureTableRow[] =>
  [...sortedReportRows(report, grouping), undefined].map((row) => {
    const figures = row?.figures ?? report.total
    return {
      name: row?.name ?? '合计',
      to: linkToFigureSuits(report, 'suits', grouping, row),
      isSum: !row,
      cells: columns.map((column) => ({
        text: formatColumnValue(figures, column),
        to: hasSuitsBehindFigure(figures, column)
          ? linkToFigureSuits(report, column.figure, grouping, row)
          : undefined,
      })),
    }
  })
export const suitPagePath = (suit: ApiSchemas['ReportedSuit']): string =>
  `/suits/${suit.reference}?view=course`
