import type { CaseProgressStep } from '../progress/types'
import type { SuitEdit, SuitPageData } from './types'

/** The events of the loan and the bank's own steps, newest first. The stages have the court's. */
export const buildTimeline = (
  history: SuitPageData['history'],
  edits: SuitEdit[] = [],
): CaseProgressStep[] =>
  [
    ...history.filter((event) => !event.is_in_course),
    ...edits.map(({ at, name, by }) => ({ at, on: undefined, what: `修改${name}`, by })),
  ]
    .map(({ at, on = at.slice(0, 10), what, by = '' }) => ({ at, on, what, says: by, papers: [] }))
    .reverse()
    .sort((a, b) => (b.on + b.at).localeCompare(a.on + a.at))
