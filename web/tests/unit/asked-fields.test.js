import { expect, test } from 'vitest'
import { askedFields } from '../../src/bank/ui/types'

test('a person must choose the way of a service, which a script may leave out', () => {
  const fields = ['served_by', 'reason'].map((key) => ({ key, optional: true }))
  expect(askedFields(fields, {}).map((field) => field.optional)).toEqual([false, true])
})
