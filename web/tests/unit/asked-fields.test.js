import { expect, test } from 'vitest'
import { askedFields } from '../../src/bank/ui/types'

test('the source is marked as optional only while a proof is attached', () => {
  const fields = [{ key: 'reason', optional: true, needed_without: 'proof' }]
  expect(askedFields(fields, { proof: '' })[0].optional).toBe(false)
  expect(askedFields(fields, { proof: '通知.pdf' })[0].optional).toBe(true)
})
