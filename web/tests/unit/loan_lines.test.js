import { expect, test } from 'vitest'
import { linesOf } from '../../src/bank/loan/lines'

const ticks = (...kinds) =>
  Object.fromEntries(
    linesOf(kinds.map((kind, id) => ({ id: String(id), kind, at: '2026-01-01' }))).map((line) => [
      line.key,
      line.tick,
    ]),
  )

test('one row offers the repayment statement, also where only the court has paid', () => {
  expect(ticks('loan.repayment', 'case.judgment')).toEqual({
    'loan.repayment': 'repayments',
    'case.judgment': '',
  })
  expect(ticks('case.judgment', 'case.event')).toEqual({
    'case.judgment': 'repayments',
    'case.event': '',
  })
})
