import { expect, test } from 'vitest'
import { buildRecordTableRows } from '../../src/bank/loan/record-table-rows'

const printIds = (...kinds) =>
  Object.fromEntries(
    buildRecordTableRows(kinds.map((kind, id) => ({ id: String(id), kind, at: '2026-01-01' }))).map(
      (row) => [row.key, row.printId],
    ),
  )

test('one row offers the repayment statement, also where only the court has paid', () => {
  expect(printIds('loan.repayment', 'case.judgment')).toEqual({
    'loan.repayment': 'repayments',
    'case.judgment': '',
  })
  expect(printIds('case.judgment', 'case.event')).toEqual({
    'case.judgment': 'repayments',
    'case.event': '',
  })
})
