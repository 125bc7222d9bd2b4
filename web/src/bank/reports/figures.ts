import type { RouteLocationRaw } from 'vue-router'
import type { components } from '../../api/bank'
import { formatYuan } from '../../common/format'
import type { ExportColumn } from '../../common/list-export'

type Schemas = components['schemas']
export type Figures = Schemas['ReportFigures']
export type FigureKey = keyof Figures
export type ReportRow = Schemas['ReportLine']
export type Report = Schemas['SuitReport']

export interface Period {
  from: string
  to: string
}
/** A row of FigureTable.vue. */
export interface FigureRow {
  name: string
  to?: RouteLocationRaw
  isSum?: boolean
  cells: { text: string; to?: RouteLocationRaw }[]
}

export const AXES = { month: '起诉月份', branch: '支行', officer: '经办人', court: '法院' }
export type ReportGrouping = keyof typeof AXES

/**
 * A column of the report. If `of` names a second figure, the column shows the first figure as a
 * share of the second.
 */
export interface ReportColumn {
  name: string
  figure: FigureKey
  of?: FigureKey
  type?: 'money'
}
export const RESULTS: ReportColumn[] = [
  { name: '起诉（件）', figure: 'suits' },
  { name: '起诉金额（元）', figure: 'claimed', type: 'money' },
  { name: '裁判（件）', figure: 'decided' },
  { name: '裁判金额（元）', figure: 'awarded', type: 'money' },
  { name: '支持率（%）', figure: 'awarded', of: 'tried' },
  { name: '收回（元）', figure: 'recovered', type: 'money' },
  { name: '收回率（%）', figure: 'priced_recovered', of: 'rate_base' },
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

/** A rate with two decimals, rounded half up from the amounts in fen. */
export const percent = (part: unknown, whole: unknown): string | undefined => {
  const [own = 0, all = 0] = [part, whole].map((amount) => Math.round(Number(amount ?? 0) * 100))
  return all ? (Math.round((own * 10_000) / all) / 100).toFixed(2) : undefined
}
const valueOf = (figures: Figures, { figure, of }: ReportColumn) =>
  of ? percent(figures[figure], figures[of]) : figures[figure]
export const textOf = (figures: Figures, measure: ReportColumn): string => {
  const value = valueOf(figures, measure) ?? '—'
  return measure.type && value !== '—' ? formatYuan(String(value)) : String(value)
}
/** Whether a figure has suits to link to. A zero has none, except for a duration or an award. */
const hasSuits = (figures: Figures, { figure }: ReportColumn): boolean =>
  figure.endsWith('_days')
    ? figure in figures
    : Number(figures[figure === 'awarded' ? 'tried' : figure]) > 0
export const columnOf = (measure: ReportColumn): ExportColumn<{ figures: Figures }> => [
  measure.name,
  (row) => valueOf(row.figures, measure),
  measure.of ? 'money' : (measure.type ?? 'number'), // the type with two decimals
]

export const monthName = (key: string) => `${key.slice(0, 4)}年${Number(key.slice(5))}月`
/**
 * Sets each report row's display name: the month's name, or else the row's own name. Sub-branches
 * of the same name get their full key.
 */
export const withDisplayNames = <Named extends { key: string; name: string }>(
  lines: Named[],
  axis: string,
): Named[] => {
  if (axis === 'month') return lines.map((line) => ({ ...line, name: monthName(line.key) }))
  const needsLender = (line: Named) =>
    axis === 'branch' && lines.some((other) => other !== line && other.name === line.name)
  return lines.map((line) => ({
    ...line,
    name: (needsLender(line) ? line.key : line.name) || '未登记',
  }))
}
/** The report's lines: months in calendar order, and other lines by the amount claimed. */
export const linesOf = (report: Report, axis: ReportGrouping): ReportRow[] =>
  withDisplayNames(report[axis], axis).sort((a, b) =>
    axis === 'month' ? 0 : Number(b.figures.claimed) - Number(a.figures.claimed),
  )

/** The link to the suits behind a figure of `line`, or of the total if no line is given. */
export const linkToFigureSuits = (
  { from, to }: Report,
  figure: FigureKey,
  by?: ReportGrouping,
  line?: ReportRow,
) => ({
  path: '/reports/suits',
  query: { from, to, figure, ...(line && { by, key: line.key, name: line.name }) },
})
export const rowsOf = (
  report: Report,
  axis: ReportGrouping,
  measures: ReportColumn[],
): FigureRow[] =>
  [...linesOf(report, axis), undefined].map((line) => {
    const figures = line?.figures ?? report.total
    return {
      name: line?.name ?? '合计',
      to: linkToFigureSuits(report, 'suits', axis, line),
      isSum: !line,
      cells: measures.map((measure) => ({
        text: textOf(figures, measure),
        to: hasSuits(figures, measure)
          ? linkToFigureSuits(report, measure.figure, axis, line)
          : undefined,
      })),
    }
  })
export const pageOfSuit = (suit: Schemas['ReportedSuit']): string =>
  suit.is_entered ? `/loans/${suit.loan}` : `/suits/${suit.reference}?view=course`
