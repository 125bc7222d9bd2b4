// The rates, unknown sums and usual periods of the recovery report.
import { expect, test } from 'vitest'
import { formatPercentage } from '../../src/bank/reports/suit-report'
import { formatRecoveryFigure, presetReportPeriods } from '../../src/bank/reports/recovery-report'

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

test('last month crosses the new year and knows leap days', () => {
  expect(presetReportPeriods('2027-01-15')['上月']).toEqual({
    from: '2026-12-01',
    to: '2026-12-31',
  })
  expect(presetReportPeriods('2028-03-01')['上月'].to).toBe('2028-02-29')
})
