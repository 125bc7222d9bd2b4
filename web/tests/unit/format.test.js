// Money and dates as the pages show them.
import { expect, test } from 'vitest'
import { formatShortDate } from '../../src/bank/ui/short-date'
import { sumAmounts } from '../../src/bank/suits/rows'
import { formatFieldValue } from '../../src/common/format-field-value'
import {
  formatDateWithYearIfFar,
  daysBetween,
  daysLeftText,
  longDate,
  monthDay,
  chineseWeekday,
  formatYuan,
} from '../../src/common/format'
import { session } from '../../src/common/session'

test.each([
  ['0.05', '0.05'],
  ['999.99', '999.99'],
  ['1000', '1,000.00'],
  ['-123456.70', '−123,456.70'],
  ['90071992547409931.01', '90,071,992,547,409,931.01'],
])('the amount %s is shown as %s', (amount, shown) => expect(formatYuan(amount)).toBe(shown))

test.each([
  [[], '0.00'],
  [['0.01', '0.02'], '0.03'],
  [['0.10', '0.20', '99.70'], '100.00'],
  [['90071992547409.93', '0.01'], '90071992547409.94'],
])('the sum of %j is exactly %s', (amounts, sum) => expect(sumAmounts(amounts)).toBe(sum))

test('dates have no leading zeros', () => {
  expect(monthDay('2026-01-05')).toBe('1月5日')
  expect(longDate('2026-10-20T08:00:00+08:00')).toBe('2026年10月20日')
})

test('days are counted across leap days and years, in both directions', () => {
  expect(daysBetween('2028-02-28', '2028-03-01')).toBe(2)
  expect(daysBetween('2026-02-28', '2026-03-01')).toBe(1)
  expect(daysBetween('2027-01-01', '2026-12-31')).toBe(-1)
  expect(['2026-03-01', '2026-03-07'].map(chineseWeekday)).toEqual(['日', '六'])
})

test('a deadline is never shown as a negative number, and past differs from future', () => {
  const [past, today, tomorrow, future] = ['07', '10', '11', '13'].map((due) =>
    daysLeftText('2026-03-10', `2026-03-${due}`),
  )
  expect(past).toMatch(/(?<![-\d])3 天/)
  expect(future).toMatch(/(?<![-\d])3 天/)
  expect(new Set([past, today, tomorrow, future]).size).toBe(4)
})

test('the year appears where the day could be mistaken', () => {
  expect(formatDateWithYearIfFar('2026-01-01', '2025-10-09')).toBe('2025年10月9日')
  expect(formatDateWithYearIfFar('2026-01-01', '2026-10-28')).toBe('10月28日')
  expect(formatDateWithYearIfFar('2026-01-01', '2026-10-29')).toBe('2026年10月29日')
  session.value = { today: '2026-01-10' }
  expect(formatShortDate('2026-01-02')).toBe('1月2日')
  expect(formatShortDate('2025-12-31')).toBe('2025年12月31日')
  expect(formatShortDate('2026-12-31')).toBe('2026年12月31日')
})

test("a signature's time is worded although its field is a text", () => {
  expect(formatFieldValue('text', '2026-06-02T09:38:20.000+08:00')).toBe('2026年6月2日 09:38')
  expect(formatFieldValue('text', '2026-06-02 签订')).toBe('2026-06-02 签订')
  expect(formatFieldValue('money', '1200.00')).toBe('1,200.00 元')
})
