import { expect, test } from 'vitest'
import { askedFields } from '../../src/bank/ui/types'

test('the source is marked as optional only while a proof is attached', () => {
  const fields = [{ key: 'reason', optional: true, needed_without: 'proof' }]
  expect(askedFields(fields, { proof: '' })[0].optional).toBe(false)
  expect(askedFields(fields, { proof: '通知.pdf' })[0].optional).toBe(true)
})

test("a fee's kind is marked as optional only while no sum is typed", () => {
  const fields = [{ key: 'fee_kind', optional: true, needed_when: { key: 'sum', is: [] } }]
  expect(askedFields(fields, { sum: '' })[0].optional).toBe(true)
  expect(askedFields(fields, { sum: '520' })[0].optional).toBe(false)
})
