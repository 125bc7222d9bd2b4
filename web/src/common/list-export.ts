import { postJson, downloadResponseAsFile } from './client'
import { session } from './session'

/**
 * The type of a column's values. A `money` value is a decimal string, and a `date` value is an ISO
 * date or timestamp.
 */
type ColumnType = 'text' | 'number' | 'money' | 'date'
export type ExportColumn<Row> = [
  name: string,
  value: (row: Row) => string | number | null | undefined,
  type?: ColumnType,
]
export interface ExportTable {
  name: string
  title: string
  columns: { name: string; type: ColumnType }[]
  rows: string[][]
  /**
   * The row of totals. It is excluded from the row count, and Excel neither sorts nor filters it.
   */
  total?: string[]
}

const rowToCellTexts = <Row>(columns: ExportColumn<Row>[], row: Row): string[] =>
  columns.map(([, value, type]) => {
    const text = String(value(row) ?? '')
    return type === 'date' ? text.replace(/T\d\d:.*/, '') : text
  })

export const buildExportTable = <Row>(
  name: string,
  filter: string | undefined,
  columns: ExportColumn<Row>[],
  rows: Row[],
  total?: Row,
): ExportTable => ({
  name,
  title: `${name}（${filter ? `${filter}，` : ''}共 ${rows.length} 行）`,
  columns: columns.map(([name, , type = 'text']) => ({ name, type })),
  rows: rows.map((row) => rowToCellTexts(columns, row)),
  total: total && ['合计', ...rowToCellTexts(columns.slice(1), total)],
})

/**
 * Joins the labels of the active filters, for the title of an exported list. Empty labels are
 * skipped.
 */
export const joinFilterLabels = (...labels: unknown[]): string => labels.filter(Boolean).join('，')

/** Fetches every page of a paginated list, and returns all rows. */
export const fetchAllPages = async <Row>(after: (last?: Row) => Promise<Row[]>): Promise<Row[]> => {
  const rows: Row[] = []
  for (let page = await after(); page.length; page = await after(page[page.length - 1]))
    rows.push(...page)
  return rows
}

export type ShowProgress = (done: number, all: number) => void

export const downloadTableAsExcel = ({ rows, total, ...head }: ExportTable): Promise<void> => {
  const first = { ...head, count: rows.length, has_total: !!total }
  const lines = [first, ...rows, ...(total ? [total] : [])].map(
    (line) => JSON.stringify(line) + '\n',
  )
  const body = new Blob([lines.join('')], { type: 'application/x-ndjson' })
  return downloadResponseAsFile(
    '/api/lists/file',
    body,
    `${head.name}-${session.value?.today}.xlsx`,
  )
}

/** Records a printout in the audit log, and returns the line to print on each of its pages. */
export const recordPrintoutInAuditLog = async ({ name, rows }: ExportTable): Promise<string> =>
  ((await postJson('/api/lists/print', { name, count: rows.length })) as { stamp: string }).stamp
