// Sums of court fees, of which some amounts stand only in the court's document.
import { expect, test } from 'vitest'
import { totalFeeAmount } from '../../src/bank/reports/fees'

test('fees without any known amount have no total', () => {
  expect(totalFeeAmount([{}, {}])).toBeUndefined()
})

test('a total leaves out the unknown amounts', () => {
  expect(totalFeeAmount([{ amount: '1.50' }, {}, { amount: '2.00' }])).toBe('3.50')
})
