import type { CourtDocumentData } from '../../common/court-document'
import { formatEditAuthorAndTime } from '../suit/edit-helpers'
import { courtDocumentTitle, type SuitDocuments } from '../suit/types'
import type { ApiSchemas } from '../menu-counts'

type NamedDocuments = SuitDocuments['papers']
export interface DraftChange {
  /** The code of the changed row in the complaint form, such as A4. */
  row?: string
  name: string
  before: string
  after: string
  by?: string
  why?: string
}
/**
 * What a reviewer must read in a draft: its differences from the template or the last reviewed
 * version.
 */
export interface DraftChangeSummary {
  changes: DraftChange[]
  /** The manual edits that the last reviewed version already had. */
  earlierEdits: DraftChange[]
  /**
   * The titles of tables that differ from the last reviewed version but are not compared in detail.
   */
  changedTableTitles: string[]
}
interface DocumentSection extends Pick<DraftChange, 'row' | 'name'> {
  lines: string[]
}

const EVIDENCE = 'evidence-list.pdf'
const serialiseDocumentCells = (doc?: CourtDocumentData) =>
  JSON.stringify(doc?.rows.map((row) => row.cells))

/**
 * Returns the display name of a row of the complaint form. Row D0 (facts and reasons) gets a fixed
 * name, because its label in the form is only a hint in brackets.
 */
const complaintRowName = (key: string, label = '') =>
  key === 'D0' ? '事实与理由' : label || '起诉状'

/**
 * Splits a suit's documents into the sections that are compared between versions: each row of the
 * complaint, the evidence list, and each letter. Other tables are skipped, because they repeat the
 * same content. Complaint rows with the same key, such as two defendants, form one section.
 */
const splitIntoSections = (documents: NamedDocuments): Map<string, DocumentSection> => {
  const parts = new Map<string, DocumentSection>()
  const add = (key: string, about: Omit<DocumentSection, 'lines'>, text = '') => {
    if (!parts.has(key)) parts.set(key, { ...about, lines: [] })
    parts.get(key)!.lines.push(...text.split('\n'))
  }
  for (const { name, paper } of documents)
    for (const [first = '', second, third] of paper.rows.map((row) => row.cells))
      if (name === 'complaint.pdf')
        add(first, { row: first, name: complaintRowName(first, second) }, third)
      else if (name === EVIDENCE) add(name, { name: '证据清单' }, second)
      else if (!paper.columns.length) add(name, { name: courtDocumentTitle(paper) }, second)
  return parts
}

/** Returns the lines that are missing from `others`, counting duplicates. */
const linesMissingFrom = (lines: string[] = [], others: string[] = []): string => {
  const left = [...others]
  const isPaired = (line: string) => left.includes(line) && left.splice(left.indexOf(line), 1)
  return lines.filter((line) => !isPaired(line)).join('\n')
}

const compareDocumentVersions = (
  former: NamedDocuments,
  current: NamedDocuments,
): Omit<DraftChangeSummary, 'earlierEdits'> => {
  const [was, is] = [splitIntoSections(former), splitIntoSections(current)]
  const changes = [...new Map([...was, ...is])]
    .map(([key, { row, name }]) => {
      const [old, newLines] = [was.get(key)?.lines, is.get(key)?.lines]
      return {
        row,
        name,
        before: linesMissingFrom(old, newLines),
        after: linesMissingFrom(newLines, old),
      }
    })
    .filter((change) => change.before || change.after)
  const changedTableTitles = current
    .filter(({ name, paper }) => {
      const old = former.find((one) => one.name === name)?.paper
      return paper.columns.length && serialiseDocumentCells(paper) !== serialiseDocumentCells(old)
    })
    .map(({ paper }) => courtDocumentTitle(paper))
    .filter((title) => !changes.some((change) => change.name === title))
  return { changes, changedTableTitles }
}

const manualEditToChange = (edit: ApiSchemas['Mended']): DraftChange => ({
  ...edit,
  by: formatEditAuthorAndTime(edit),
})
const joinDistinct = (texts: (string | undefined)[]) =>
  [...new Set(texts)].filter(Boolean).join('；')

/**
 * Summarises what the reviewer must read. For a first draft, these are the manual edits. For a
 * resubmitted draft, these are all changes in its documents, with the author and reason wherever a
 * manual edit caused the change.
 */
export const summariseDraftChanges = ({
  differences,
  papers,
  former,
}: ApiSchemas['Review']): DraftChangeSummary => {
  if (!former)
    return {
      changes: differences.map(manualEditToChange),
      earlierEdits: [],
      changedTableTitles: [],
    }
  const known = new Set(former.differences.map((one) => JSON.stringify(one)))
  const isKnown = (one: ApiSchemas['Mended']) => known.has(JSON.stringify(one))
  const fresh = differences.filter((one) => !isKnown(one)).map(manualEditToChange)
  const { changes, changedTableTitles } = compareDocumentVersions(
    former.papers as NamedDocuments,
    papers as NamedDocuments,
  )
  for (const change of changes) {
    const causes = fresh.filter((one) => one.row === change.row)
    change.by = joinDistinct(causes.map((one) => one.by))
    change.why = joinDistinct(causes.map((one) => one.why))
  }
  const elsewhere = fresh.filter((one) => !changes.some((change) => change.row === one.row))
  return {
    changes: [...elsewhere, ...changes],
    earlierEdits: differences.filter(isKnown).map(manualEditToChange),
    changedTableTitles,
  }
}
