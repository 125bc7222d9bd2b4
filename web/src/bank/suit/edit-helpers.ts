import { formatShortDate } from '../ui/short-date'
import type { PageAction, FilesByField, Values } from '../ui/types'
import type { SuitEdit, SuitDocuments } from './types'

/** Sends an action that edits the suit, reloads the suit, and returns a message for the user. */
export type SuitEditHandler = (
  action: PageAction,
  values: Values,
  files: FilesByField,
) => Promise<string | void>

export const defendantLabel = (index: number, defendantCount: number): string =>
  defendantCount > 1 ? `被告${'一二三四五六七八九十'[index] ?? index + 1}` : '被告'

/** Formats the author, date and time of an edit as one line of text. */
export const formatEditAuthorAndTime = ({ by, at }: SuitEdit): string =>
  `${by}，${formatShortDate(at)} ${at.slice(11, 16)}`

const AMOUNT = /(\d[\d,]*(?:\.\d+)?)\s*(万?)元/g
const parseAmountToFen = (digits: string, unit = ''): number =>
  Math.round(Number(digits.replace(/,/g, '')) * (unit ? 1e6 : 100))

/** Returns the amounts in `text` that appear nowhere in the generated parts of the documents. */
export const findAmountsNotInDocuments = (text: string, documents: SuitDocuments): string[] => {
  const known = new Set<number>()
  for (const { paper } of documents.papers)
    for (const row of paper.rows)
      for (const { cell, from, to, sources } of row.marks ?? []) {
        const markedText = [...row.cells[cell]!].slice(from, to).join('')
        if (/^[\d,]+\.\d\d$/.test(markedText) && !sources.startsWith('/own_'))
          known.add(parseAmountToFen(markedText))
      }
  return [...text.matchAll(AMOUNT)]
    .filter(([, figures, unit]) => !known.has(parseAmountToFen(figures!, unit)))
    .map(([match]) => match)
}
