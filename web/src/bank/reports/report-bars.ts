import { formatYuan } from '../../common/format'
import { recoveryFigureValue, type RecoveryReportData } from './recovery-report'
import type { FigureTableRow } from './suit-report'

/** A chart's data. An undefined amount has no bar. */
export interface Bars {
  names: string[]
  series: { name: string; amounts: (string | number | undefined)[] }[]
  isLying?: boolean
}

/**
 * Months before the first cash have no sum, because the bank may not have used the system yet. Nor
 * has a month whose only cash is unknown.
 */
export const monthlyCashBars = ({
  to,
  monthly_cash: cash,
  is_month_unknown: unknown,
}: RecoveryReportData): Bars => {
  const names = Array.from({ length: 12 }, (_, i) => `${i + 1}月`)
  const known = cash.map((sum, i) =>
    cash.slice(unknown?.[i] ? i : 0, i + 1).some(Number) ? sum : undefined,
  )
  const series = [0, 1].map((year) => ({
    name: `${+to.slice(0, 4) - 1 + year}年`,
    amounts: names.map((_, month) => known[year * 12 + month]),
  }))
  return { names, series }
}

/** A stopped or unknown debt is in no bar. Its stage says how many such suits it has. */
export const openDebtBars = ({ stage }: RecoveryReportData): Bars => ({
  isLying: true,
  names: stage.map(({ name, figures: { uncounted } }) =>
    uncounted ? `${name}（${uncounted} 件欠款不明，未计入）` : name,
  ),
  series: [{ name: '欠款', amounts: stage.map((row) => recoveryFigureValue(row.figures, 'owed')) }],
})

export const rowsOfBars = ({ names, series }: Bars): FigureTableRow[] =>
  names.map((name, i) => ({
    name,
    cells: series.map(({ amounts }) => ({ text: amounts[i] ? formatYuan(`${amounts[i]}`) : '—' })),
  }))
