import type { CourtDocumentData } from '../../common/court-document'
import { whoAndWhen } from '../suit/editing'
import { titleOf, type Papers } from '../suit/types'
import type { Schemas } from '../today'

type Named = Papers['papers']
export interface Change {
  /** The changed row of the complaint, such as A4. */
  row?: string
  name: string
  before: string
  after: string
  by?: string
  why?: string
}
/** The parts of a draft that its reviewer has to read. */
export interface UnusualParts {
  changes: Change[]
  /** The manual edits that the last reviewed version already had. */
  earlier: Change[]
  /**
   * The titles of tables that differ from the last reviewed version but are not compared in detail.
   */
  lists: string[]
}
interface Part extends Pick<Change, 'row' | 'name'> {
  lines: string[]
}

const EVIDENCE = 'evidence-list.pdf'
const textOf = (paper?: CourtDocumentData) => JSON.stringify(paper?.rows.map((row) => row.cells))

/** A row's display name. The form labels row D0 (事实与理由) only with a hint in brackets. */
const nameOfRow = (key: string, label = '') => (key === 'D0' ? '事实与理由' : label || '起诉状')

/**
 * Splits the documents into the parts that are compared: each row of the complaint, the evidence
 * list, and each letter. The other tables only repeat these. Rows with the same key, such as two
 * defendants, form one part.
 */
const partsOf = (papers: Named): Map<string, Part> => {
  const parts = new Map<string, Part>()
  const add = (key: string, about: Omit<Part, 'lines'>, text = '') => {
    if (!parts.has(key)) parts.set(key, { ...about, lines: [] })
    parts.get(key)!.lines.push(...text.split('\n'))
  }
  for (const { name, paper } of papers)
    for (const [first = '', second, third] of paper.rows.map((row) => row.cells))
      if (name === 'complaint.pdf')
        add(first, { row: first, name: nameOfRow(first, second) }, third)
      else if (name === EVIDENCE) add(name, { name: '证据清单' }, second)
      else if (!paper.columns.length) add(name, { name: titleOf(paper) }, second)
  return parts
}

/** Returns the lines that are missing from `others`, counting duplicates. */
const linesMissingFrom = (lines: string[] = [], others: string[] = []): string => {
  const left = [...others]
  const isPaired = (line: string) => left.includes(line) && left.splice(left.indexOf(line), 1)
  return lines.filter((line) => !isPaired(line)).join('\n')
}

const comparePapers = (former: Named, now: Named): Omit<UnusualParts, 'earlier'> => {
  const [was, is] = [partsOf(former), partsOf(now)]
  const changes = [...new Map([...was, ...is])]
    .map(([key, { row, name }]) => {
      const [old, own] = [was.get(key)?.lines, is.get(key)?.lines]
      return { row, name, before: linesMissingFrom(old, own), after: linesMissingFrom(own, old) }
    })
    .filter((change) => change.before || change.after)
  const lists = now
    .filter(({ name, paper }) => {
      const old = former.find((one) => one.name === name)?.paper
      return paper.columns.length && textOf(paper) !== textOf(old)
    })
    .map(({ paper }) => titleOf(paper))
    .filter((title) => !changes.some((change) => change.name === title))
  return { changes, lists }
}

const changeOfEdit = (one: Schemas['Mended']): Change => ({ ...one, by: whoAndWhen(one) })
const joined = (words: (string | undefined)[]) => [...new Set(words)].filter(Boolean).join('；')

/**
 * For a first draft, returns the manual edits. For a resubmitted draft, returns every change in its
 * documents, whatever the cause. A manual edit in a changed row then only adds the author and
 * reason.
 */
export const unusualPartsOf = ({
  differences,
  papers,
  former,
}: Schemas['Review']): UnusualParts => {
  if (!former) return { changes: differences.map(changeOfEdit), earlier: [], lists: [] }
  const known = new Set(former.differences.map((one) => JSON.stringify(one)))
  const isKnown = (one: Schemas['Mended']) => known.has(JSON.stringify(one))
  const fresh = differences.filter((one) => !isKnown(one)).map(changeOfEdit)
  const { changes, lists } = comparePapers(former.papers as Named, papers as Named)
  for (const change of changes) {
    const causes = fresh.filter((one) => one.row === change.row)
    change.by = joined(causes.map((one) => one.by))
    change.why = joined(causes.map((one) => one.why))
  }
  const elsewhere = fresh.filter((one) => !changes.some((change) => change.row === one.row))
  return {
    changes: [...elsewhere, ...changes],
    earlier: differences.filter(isKnown).map(changeOfEdit),
    lists,
  }
}
