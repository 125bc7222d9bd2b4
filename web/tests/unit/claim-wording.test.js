import { expect, test } from 'vitest'
import { describePenaltyRate, labelNoteOfStep } from '../../src/bank/suit/claim-wording'

const atRates = (...rates) => rates.map((penalty_rate) => ({ penalty_rate }))

test('one note does not lend its penalty rate to the others', () => {
  expect(describePenaltyRate(atRates('6.525', '6.525'))).toBe('逾期后按年利率 6.525%')
  expect(describePenaltyRate(atRates('6.525', '10.8'))).toMatch(/分别按年利率 6.525%、10.8%$/)
  expect(describePenaltyRate([])).toBe('逾期后的利息')
})

test('each step of a claim on several notes names its note', () => {
  const notes = [{ no: 'JJ-1' }, { no: 'JJ-2' }]
  expect(labelNoteOfStep({ kind: 'books', note: 2 }, notes)).toBe('借据 JJ-2')
  expect(labelNoteOfStep({ kind: 'cost' }, notes)).toBe('')
  expect(labelNoteOfStep({ kind: 'penalty', note: 1 }, notes.slice(0, 1))).toBe('')
  expect(labelNoteOfStep({ kind: 'principal', note: 1 }, notes.slice(0, 1))).toBe('借据 JJ-1')
})
