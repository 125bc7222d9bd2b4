// Sums of court fees, of which some amounts stand only in the court's document.
import { expect, test } from 'vitest'
import { totalOf } from '../../src/bank/reports/fees'

test('fees without any known amount have no total', () => {
  expect(totalOf([{}, {}])).toBeUndefined()
})

test('a total leaves out the unknown amounts', () => {
  expect(totalOf([{ amount: '1.50' }, {}, { amount: '2.00' }])).toBe('3.50')
})
