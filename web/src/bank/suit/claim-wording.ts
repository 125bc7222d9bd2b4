import type { ClaimCalculationStep } from './types'

export const describePenaltyRate = (notes: { penalty_rate?: string }[]): string => {
  const rates = [...new Set(notes.map((note) => note.penalty_rate))]
  if (!rates.length || !rates.every(Boolean)) return '逾期后的利息'
  return `逾期后${rates.length > 1 ? '各借据分别' : ''}按年利率 ${rates.join('%、')}%`
}

/** Names a step's note. The only note of a claim is named once, beside its principal. */
export const labelNoteOfStep = (step: ClaimCalculationStep, notes: { no?: string }[]): string => {
  const isNamed = step.kind === 'principal' || (notes.length > 1 && !!step.note)
  return isNamed ? `借据 ${notes[(step.note ?? 1) - 1]?.no ?? step.note}` : ''
}
