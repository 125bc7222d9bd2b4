// The total of the list of cases in enforcement.
import { expect, test } from 'vitest'
import { totalOwed } from '../../src/bank/enforcement-list'

test('a debt that two suits claim counts once', () => {
  const row = (total, is_debt_repeated) => ({ enforcement: { owed: { total } }, is_debt_repeated })
  expect(totalOwed([row('100.00'), row('60.00', true), row('5.50'), row()])).toBe('105.50')
})
