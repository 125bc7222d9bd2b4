/** A court document, as `guzheng papers … --json` and the servers produce it. */
export interface CourtDocumentData {
  title: string
  head: string
  foot: string
  columns: string[]
  rows: CourtDocumentRow[]
}
export interface CourtDocumentRow {
  cells: string[]
  /** JSON pointers to the values in the suit's data from which this row was filled in. */
  sources: string[]
  /** The numbers of the supporting items in the evidence list. */
  evidence: number[]
  /**
   * The character ranges of the cells that were filled in from the suit's data. Each `sources`
   * holds space-separated JSON pointers to that data.
   */
  marks?: { cell: number; from: number; to: number; sources: string }[]
}
/** A fact in the document that the user has clicked. */
export interface ClickedDocumentFact {
  sources: string
  text: string
  /**
   * The id of the row that contains the fact, such as B8. It is the text of the row's first cell.
   */
  row: string
  evidence: number[]
}

export interface CellTextSegment {
  text: string
  /**
   * JSON pointers to the suit's data that this text shows. Absent if the text is the form's fixed
   * wording.
   */
  sources?: string
}

/**
 * Splits a cell's text into segments of the form's fixed wording and segments filled in from the
 * suit's data.
 */
export const splitCellIntoSegments = (row: CourtDocumentRow, cell: number): CellTextSegment[] => {
  const text = Array.from(row.cells[cell] ?? '')
  const pieces: CellTextSegment[] = []
  let at = 0
  for (const mark of row.marks?.filter((m) => m.cell === cell) ?? []) {
    if (mark.from > at) pieces.push({ text: text.slice(at, mark.from).join('') })
    pieces.push({ text: text.slice(mark.from, mark.to).join(''), sources: mark.sources })
    at = mark.to
  }
  if (at < text.length) pieces.push({ text: text.slice(at).join('') })
  return pieces
}
