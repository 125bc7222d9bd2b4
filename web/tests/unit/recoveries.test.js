// The rates, unknown sums and usual periods of the recovery report.
import { expect, test } from 'vitest'
import { RESULTS, formatColumnValue, formatPercentage } from '../../src/bank/reports/suit-report'
import {
  figureToExportColumn,
  formatRecoveryFigure,
  presetReportPeriods,
} from '../../src/bank/reports/recovery-report'
import { monthlyCashBars, openDebtBars, rowsOfBars } from '../../src/bank/reports/report-bars'

test('a rate has two decimals and is rounded half up', () => {
  expect(formatPercentage('30000.00', '3614457.83')).toBe('0.83')
  expect(formatPercentage('1.01', '200.00')).toBe('0.51')
  expect(formatPercentage(undefined, '5.00')).toBe('0.00')
  expect(formatPercentage('5.00', undefined)).toBeUndefined()
})

test('a sum whose amounts are all unknown is not shown as zero', () => {
  expect(formatRecoveryFigure({ decided: 2, unentered: 2 }, 'awarded')).toBe('—')
  expect(formatRecoveryFigure({ filed: 1 }, 'claimed')).toBe('—')
  expect(formatRecoveryFigure({ decided: 2, unentered: 1 }, 'awarded')).toBe('0.00')
})

test('cash from before an import is unknown on the page and in the export', () => {
  const [, exported] = figureToExportColumn('all_cash')
  expect(exported({ figures: { unknown_cash: 3 } })).toBe('不详')
  expect(formatRecoveryFigure({ unknown_cash: 3 }, 'all_cash')).toBe('不详')
  expect(formatRecoveryFigure({ unknown_cash: 3, all_cash: '1000.00' }, 'all_cash')).toBe(
    '1,000.00',
  )
  expect(formatRecoveryFigure({ ledger_cash: '5.00' }, 'all_principal')).toBe('不详')
  expect(formatRecoveryFigure({ unknown_cash: 3 }, 'ledger_cash')).toBe('不详')
  expect(formatRecoveryFigure({}, 'all_cash')).toBe('0.00')
  const recovered = RESULTS.find(({ figure }) => figure === 'recovered')
  expect(formatColumnValue({ recovered: '0.00', unknown_cash: 1 }, recovered)).toBe('不详')
  const months = { monthly_cash: ['7.00', '0.00', '0.00'], is_month_unknown: [true, true, false] }
  expect(monthlyCashBars({ to: '2027-01-15', ...months }).series[0].amounts.slice(0, 3)).toEqual([
    '7.00',
    undefined,
    '0.00',
  ])
})

const lines = (bars) =>
  rowsOfBars(bars).map(({ name, cells }) => [name, ...cells.map(({ text }) => text)].join(' '))

test('a stopped or unknown debt has no bar, and its stage says so', () => {
  const stage = [
    { name: '执行中', figures: { open: 1, uncounted: 1, stopped: 1, provisional: '9.00' } },
    { name: '终本', figures: { open: 3, uncounted: 2, owed: '5.00' } },
  ]
  expect(lines(openDebtBars({ stage }))).toEqual([
    '执行中（1 件欠款不明，未计入） —',
    '终本（2 件欠款不明，未计入） 5.00',
  ])
})

test('a month stands beside last year’s, and has no sum before the first cash or after the period', () => {
  const monthly_cash = ['0.00', '7.00', ...Array(10).fill('0.00'), '8.00']
  const bars = monthlyCashBars({ to: '2027-01-15', monthly_cash })
  expect(bars.series.map(({ name }) => name)).toEqual(['2026年', '2027年'])
  expect(lines(bars).slice(0, 3)).toEqual(['1月 — 8.00', '2月 7.00 —', '3月 0.00 —'])
})

test('last month crosses the new year and knows leap days', () => {
  expect(presetReportPeriods('2027-01-15')['上月']).toEqual({
    from: '2026-12-01',
    to: '2026-12-31',
  })
  expect(presetReportPeriods('2028-03-01')['上月'].to).toBe('2028-02-29')
})
