/**
 * The fields that were read from a scanned document are stored as the text of a JSON object. This
 * module parses that text as src/document/read_fields.h does.
 */

const JSON_STRING = /"(?:[^"\\]|\\.)*"/g

/**
 * Returns the [name, text] pairs in document order. Returns none unless the value is a flat object
 * of strings with distinct names; the caller then shows the raw value.
 */
export const parseScannedFields = (value: unknown): [string, string][] => {
  if (typeof value !== 'string') return []
  const form = value.replace(JSON_STRING, '"').replace(/[ \t\r\n]/g, '')
  if (!value.startsWith('{') || !/^\{":"(,":")*\}$/.test(form)) return []
  try {
    // JSON.parse on the whole object would put numeric names first and hide duplicate names.
    const texts = [...value.matchAll(JSON_STRING)].map(([text]) => JSON.parse(text) as string)
    const rows = new Map(
      texts.flatMap((name, i) => (i % 2 ? [] : [[name, texts[i + 1]!] as const])),
    )
    return 2 * rows.size === texts.length ? [...rows] : []
  } catch {
    return []
  }
}

/**
 * Returns the [name, text] rows of values read from a scan. Only the field `read.fields` and a
 * correction's new value can hold such rows; any other field gives none.
 */
export const scannedFieldsInDisclosure = (
  recordKind: string,
  fieldName: string,
  value: unknown,
): [string, string][] =>
  fieldName === 'read.fields' || (recordKind === 'evidence.correction' && fieldName === 'value')
    ? parseScannedFields(value)
    : []

/**
 * Formats a value for a note about a correction. If the value holds the fields of a scanned
 * document, only the fields that differ from `comparedValue` are listed.
 */
export const describeChangedFields = (value: string, comparedValue: unknown): string => {
  const [rows, others] = [parseScannedFields(value), new Map(parseScannedFields(comparedValue))]
  if (rows.length === 0) return value
  const changed = rows.filter(([name, text]) => others.get(name) !== text)
  return changed.map(([name, text]) => `${name}“${text}”`).join('、') || '—'
}
