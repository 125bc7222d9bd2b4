// What a task's line on 待办事项 says about its day.
import { expect, test } from 'vitest'
import { describeWhen, lookOfWhen, subjectOf } from '../../src/bank/todos/todo-line'

const TODAY = '2026-11-16'

test.each([
  [{ on: TODAY, stake: 'today' }, '今天', 'urgent'],
  [{ on: '2026-11-17', hour: '09:00' }, '明天 09:00', 'urgent'],
  [{ on: '2026-11-23' }, '11月23日', 'soon'],
  [{ on: '2026-11-24', last_on: '2026-12-02' }, '11月24日起', 'soft'],
  [{ on: '2026-11-13', stake: 'today' }, '已过 3 天', 'urgent'],
  [{ on: '2024-12-23', stake: 'today', is_doubtful: true }, '可能已过期', 'urgent'],
  [{ on: '2026-11-20', stake: 'today', is_doubtful: true }, '最迟11月20日', 'urgent'],
  [{ on: '2026-11-13', last_on: '2026-11-15', group: 'open' }, '最久 3 天', 'soft'],
  [{ on: TODAY, is_court: true }, '', 'soft'],
  [{ on: TODAY, group: 'open' }, '今天', 'soft'],
  [{ on: '2026-11-17', group: 'open', is_waiting: true }, '明天', 'urgent'],
  [{ on: null, since: '2026-11-06' }, '已等 10 天', 'soft'],
  [{ on: null }, '', 'soft'],
])('%o is %s, %s', (todo, when, look) => {
  expect([describeWhen(todo, TODAY), lookOfWhen(todo, TODAY)]).toEqual([when, look])
})

test("only the court's own period is named by what to ask for", () => {
  const refund = { code: 'refund', kind: '退费' }
  expect([refund, { ...refund, is_court: true }].map(subjectOf)).toEqual(['退费', '催问退费'])
})
