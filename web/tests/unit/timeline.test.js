import { expect, test } from 'vitest'
import { buildTimeline } from '../../src/bank/suit/timeline'

test('events stand under their own days, newest first, without those of the stages', () => {
  const at = '2026-10-12T10:00:00+08:00'
  const history = [
    { at: '2026-09-20', what: '还款' },
    { at, on: '2026-09-11', what: '送达被告（已撤销）' },
    { at, on: '2026-10-12', what: '作出裁判', is_in_course: true },
    { at, what: '起草' },
  ]
  expect(
    buildTimeline(history, [{ at, name: '地址' }]).map(({ on, what }) => `${on} ${what}`),
  ).toEqual([
    '2026-10-12 修改地址',
    '2026-10-12 起草',
    '2026-09-20 还款',
    '2026-09-11 送达被告（已撤销）',
  ])
})
