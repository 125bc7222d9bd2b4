/** What a scan said is the text of a JSON object: as src/document/read_fields.h reads it. */

const TEXT = /"(?:[^"\\]|\\.)*"/g

/** Its names and texts in the order of the paper; none where it is shown as it is. */
export const rowsOf = (value: unknown): [string, string][] => {
  if (typeof value !== 'string') return []
  const form = value.replace(TEXT, '"').replace(/[ \t\r\n]/g, '')
  if (!value.startsWith('{') || !/^\{":"(,":")*\}$/.test(form)) return []
  try {
    // An object would put names that are numbers first, and hide one of two that are the same.
    const texts = [...value.matchAll(TEXT)].map(([text]) => JSON.parse(text) as string)
    const rows = new Map(
      texts.flatMap((name, i) => (i % 2 ? [] : [[name, texts[i + 1]!] as const])),
    )
    return 2 * rows.size === texts.length ? [...rows] : []
  } catch {
    return []
  }
}

/** The same of a disclosure that is this field, or what a correction puts into a field's place. */
export const disclosedRows = (kind: string, name: string, value: unknown): [string, string][] =>
  name === 'read.fields' || (kind === 'evidence.correction' && name === 'value')
    ? rowsOf(value)
    : []

/** For a sentence about a correction: of two such objects only the rows in which they differ. */
export const changedRows = (value: string, other: unknown): string => {
  const [rows, others] = [rowsOf(value), new Map(rowsOf(other))]
  if (rows.length === 0) return value
  const changed = rows.filter(([name, text]) => others.get(name) !== text)
  return changed.map(([name, text]) => `${name}“${text}”`).join('、') || '—'
}
