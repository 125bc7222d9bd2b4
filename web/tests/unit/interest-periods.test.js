import assert from 'node:assert/strict'
import { test } from 'vitest'
import {
  formatInterestPeriods,
  parseInterestPeriods,
} from '../../src/common/paper-form/interest-periods'

test("the contract's values are empty cells, and return as they came", () => {
  const text = '本金 2025-12-22 100000.00/320000.00 合同，以年利率24%为限\n利息 合同 合同 合同'
  const rows = parseInterestPeriods(text)
  assert.deepEqual(rows[1], { on: '利息', from: '', base: '', rate: '' })
  assert.equal(formatInterestPeriods(rows), text)
  assert.deepEqual(parseInterestPeriods(''), [])
})

test('typed spaces and line breaks shift no column', () => {
  const row = { on: '本金', from: '', base: '300 000', rate: ' 月利率 3‰\n上浮50%' }
  assert.equal(formatInterestPeriods([row]), '本金 合同 300000 月利率3‰上浮50%')
})
