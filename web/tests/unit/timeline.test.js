import { expect, test } from 'vitest'
import { buildTimeline } from '../../src/bank/suit/timeline'

test('steps stand under their own days, newest first, and equal ones together', () => {
  const at = '2026-10-12T10:00:00+08:00'
  const rows = buildTimeline([
    { at: '2026-09-20', what: '还款' },
    { at, on: '2026-09-11', what: '送达被告' },
    { at, on: '2026-09-11', what: '送达被告' },
    { at, on: '2026-10-12', what: '作出裁判' },
    { at, on: '2026-10-12', what: '确认判项' },
  ])
  expect(rows.map(({ on, what, count }) => `${on} ${what} ${count}`)).toEqual([
    '2026-10-12 确认判项 1',
    '2026-10-12 作出裁判 1',
    '2026-09-20 还款 1',
    '2026-09-11 送达被告 2',
  ])
})
