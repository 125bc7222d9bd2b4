/**
 * Reads a PDF's objects at the offsets in its cross-reference table. Like the C verifier, and
 * unlike a PDF viewer, this module never repairs a file or searches elsewhere for an object.
 */
import { inflatePdfStream } from './inflate'
import {
  PdfReader,
  PdfReference,
  PdfStream,
  UnreadableFileError,
  requireUnsignedInteger,
  throwDamagedPdf,
  equalsPdfName,
  type PdfDictionary,
  type PdfValue,
} from './pdf_objects'

const OBJECTS_MAX = 500000
const TABLE_MAX = 64 * 1024 * 1024 // bytes of an unpacked cross-reference or object stream
const TAIL = 1054
const decodeLatin1 = (bytes: Uint8Array) => new TextDecoder('latin1').decode(bytes)

/** Reverses the PNG predictors (ISO 32000-1, 7.4.4.4) that cross-reference streams use. */
const undoPngPredictor = (rows: Uint8Array, columns: number): Uint8Array => {
  const out = new Uint8Array(Math.floor(rows.length / (columns + 1)) * columns)
  for (let row = 0, to = 0; to < out.length; row += columns + 1, to += columns)
    for (let i = 0; i < columns; i++) {
      const left = i > 0 ? out[to + i - 1]! : 0
      const up = to > 0 ? out[to + i - columns]! : 0
      const corner = i > 0 && to > 0 ? out[to + i - columns - 1]! : 0
      const near = [left, up, corner].map((x) => Math.abs(left + up - corner - x))
      const paeth =
        near[0]! <= near[1]! && near[0]! <= near[2]! ? left : near[1]! <= near[2]! ? up : corner
      const add = [0, left, up, (left + up) >> 1, paeth][rows[row]!]
      out[to + i] = rows[row + 1 + i]! + (add ?? throwDamagedPdf())
    }
  return out
}

type PdfObjectLocation = { offset: number } | { objectStreamId: number; index: number }

export class PdfFile {
  /** All object numbers are below this value. */
  size = 0
  trailer: PdfDictionary = new Map()
  #locations = new Map<number, PdfObjectLocation | null>()
  #objectStreams = new Map<number, PdfValue[]>()
  #idsBeingRead = new Set<number>()

  private constructor(readonly bytes: Uint8Array<ArrayBuffer>) {}

  static async open(bytes: Uint8Array<ArrayBuffer>): Promise<PdfFile> {
    const file = new PdfFile(bytes)
    const tail = decodeLatin1(bytes.subarray(-TAIL))
    const start = /^startxref\s+(\d+)/.exec(tail.slice(Math.max(tail.lastIndexOf('startxref'), 0)))
    if (!start) return throwDamagedPdf()
    file.trailer = await file.#readTables(Number(start[1]))
    if (file.trailer.has('Encrypt')) throw new UnreadableFileError('the PDF is encrypted')
    file.size = requireUnsignedInteger(file.trailer.get('Size'))
    if (file.size < 1 || file.size > OBJECTS_MAX)
      throw new UnreadableFileError('the PDF is nested too deeply or has too many objects')
    for (const location of file.#locations.values())
      if (
        location &&
        'objectStreamId' in location &&
        !file.#objectStreams.has(location.objectStreamId)
      )
        file.#objectStreams.set(
          location.objectStreamId,
          await file.#readObjectStream(location.objectStreamId).catch(() => []),
        )
    return file
  }

  /** Reads the cross-reference tables from newest to oldest. An object's newest entry wins. */
  async #readTables(start: number): Promise<PdfDictionary> {
    let newest: PdfDictionary | undefined
    const seen = new Set<number>()
    const next = [start]
    for (let at = next.shift(); at !== undefined; at = next.shift()) {
      if (seen.has(at) || at >= this.bytes.length) return throwDamagedPdf()
      seen.add(at)
      const trailer = await this.#readTable(at)
      newest ??= trailer
      for (const key of ['XRefStm', 'Prev'])
        if (trailer.has(key)) next.push(requireUnsignedInteger(trailer.get(key)))
    }
    return newest ?? throwDamagedPdf()
  }

  async #readTable(at: number): Promise<PdfDictionary> {
    const reader = new PdfReader(this.bytes, at)
    if (!reader.acceptKeyword('xref')) return this.#readTableStream(at)
    while (!reader.acceptKeyword('trailer')) {
      const from = requireUnsignedInteger(reader.value())
      const n = requireUnsignedInteger(reader.value())
      if (from + n > OBJECTS_MAX) throwDamagedPdf()
      for (let id = from; id < from + n; id++) {
        const offset = requireUnsignedInteger(reader.value())
        requireUnsignedInteger(reader.value())
        if (reader.acceptKeyword('n')) this.#setLocationIfNew(id, { offset })
        else if (reader.acceptKeyword('f')) this.#setLocationIfNew(id, null)
        else throwDamagedPdf()
      }
    }
    const trailer = reader.value()
    return trailer instanceof Map ? trailer : throwDamagedPdf()
  }

  #setLocationIfNew(id: number, location: PdfObjectLocation | null): void {
    if (!this.#locations.has(id)) this.#locations.set(id, location)
  }

  async #readTableStream(at: number): Promise<PdfDictionary> {
    const stream = this.#readAt(at)
    if (!(stream instanceof PdfStream) || !equalsPdfName(stream.dictionary.get('Type'), 'XRef'))
      return throwDamagedPdf()
    const widths = stream.dictionary.get('W')
    const index = stream.dictionary.get('Index') ?? [0, stream.dictionary.get('Size') ?? null]
    if (!Array.isArray(widths) || widths.length !== 3 || !Array.isArray(index))
      return throwDamagedPdf()
    const table = await this.#unpack(stream)
    let from = 0
    const number = (width: PdfValue | undefined, otherwise: number) => {
      let out = width === 0 ? otherwise : 0
      for (let i = requireUnsignedInteger(width); i > 0; i--)
        out = out * 256 + (table[from++] ?? throwDamagedPdf())
      return out
    }
    for (let i = 0; i + 1 < index.length; i += 2) {
      const end = requireUnsignedInteger(index[i]) + requireUnsignedInteger(index[i + 1])
      if (end > OBJECTS_MAX) throwDamagedPdf()
      for (let id = requireUnsignedInteger(index[i]); id < end; id++) {
        const kind = number(widths[0], 1)
        const [a, b] = [number(widths[1], 0), number(widths[2], 0)]
        this.#setLocationIfNew(
          id,
          kind === 1 ? { offset: a } : kind === 2 ? { objectStreamId: a, index: b } : null,
        )
      }
    }
    return stream.dictionary
  }

  /** Parses "12 0 obj … endobj" at offset `at`. If `id` is given, the object number must match. */
  #readAt(at: number, id?: number): PdfValue {
    const reader = new PdfReader(this.bytes, at)
    const found = requireUnsignedInteger(reader.value())
    requireUnsignedInteger(reader.value())
    if (!reader.acceptKeyword('obj') || (id !== undefined && id !== found)) return throwDamagedPdf()
    const value = reader.value()
    if (!(value instanceof Map) || !reader.acceptKeyword('stream')) return value
    if (this.bytes[reader.offset] === 13) reader.offset++
    if (this.bytes[reader.offset] === 10) reader.offset++
    const length = requireUnsignedInteger(this.resolve(value.get('Length')))
    const content = this.bytes.subarray(reader.offset, reader.offset + length)
    reader.offset += length
    return reader.acceptKeyword('endstream') ? new PdfStream(value, content) : throwDamagedPdf()
  }

  async #unpack(stream: PdfStream): Promise<Uint8Array> {
    const content = await this.content(stream, TABLE_MAX, true)
    if (!content || content.length === TABLE_MAX) return throwDamagedPdf()
    const parameters = this.resolve(stream.dictionary.get('DecodeParms'))
    if (!(parameters instanceof Map) || (parameters.get('Predictor') ?? 1) === 1) return content
    return undoPngPredictor(content, requireUnsignedInteger(parameters.get('Columns') ?? 1))
  }

  async #readObjectStream(id: number): Promise<PdfValue[]> {
    const stream = this.get(id)
    if (!(stream instanceof PdfStream)) return []
    const content = await this.#unpack(stream)
    const head = new PdfReader(content)
    const first = requireUnsignedInteger(this.resolve(stream.dictionary.get('First')))
    const n = requireUnsignedInteger(this.resolve(stream.dictionary.get('N')))
    const values: PdfValue[] = []
    for (let i = 0; i < n; i++) {
      requireUnsignedInteger(head.value())
      values.push(new PdfReader(content, first + requireUnsignedInteger(head.value())).value())
    }
    return values
  }

  /** Returns the PDF object with this number. Like the C verifier, gives null if unreadable. */
  get(id: number): PdfValue {
    const location = this.#locations.get(id)
    if (!location || this.#idsBeingRead.has(id)) return null
    if ('objectStreamId' in location)
      return this.#objectStreams.get(location.objectStreamId)?.[location.index] ?? null
    this.#idsBeingRead.add(id)
    try {
      return this.#readAt(location.offset, id)
    } catch (e) {
      if (e instanceof UnreadableFileError) return null
      throw e
    } finally {
      this.#idsBeingRead.delete(id)
    }
  }

  resolve(value: PdfValue | undefined): PdfValue {
    return value instanceof PdfReference ? this.get(value.id) : (value ?? null)
  }

  /**
   * Returns up to `max` bytes of a stream that is uncompressed or uses Flate without a predictor.
   * Returns undefined for any other encoding, and for a damaged stream.
   */
  async content(stream: PdfStream, max: number, isTable = false): Promise<Uint8Array | undefined> {
    let filter = this.resolve(stream.dictionary.get('Filter'))
    if (Array.isArray(filter) && filter.length < 2) filter = this.resolve(filter[0])
    if (filter === null) return stream.content.subarray(0, max)
    const isPredicted = this.resolve(stream.dictionary.get('DecodeParms')) instanceof Map
    if (!equalsPdfName(filter, 'FlateDecode') || (isPredicted && !isTable)) return undefined
    return inflatePdfStream(stream.content, max)
  }
}
