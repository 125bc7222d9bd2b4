import { expect, test } from 'vitest'
import { askedFields } from '../../src/bank/ui/types'

test('a person must choose the way of a service, which a script may leave out', () => {
  const fields = ['served_by', 'reason'].map((key) => ({ key, optional: true }))
  expect(askedFields(fields, {}).map((field) => field.optional)).toEqual([false, true])
})

test('the source is marked as optional only while a proof is attached', () => {
  const fields = [{ key: 'reason', optional: true, needed_without: 'proof' }]
  expect(askedFields(fields, { proof: '' })[0].optional).toBe(false)
  expect(askedFields(fields, { proof: '通知.pdf' })[0].optional).toBe(true)
})
