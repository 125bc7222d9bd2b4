/** Reads the objects of a PDF from its bytes (ISO 32000-1, 7.2 and 7.3), one at a time. */

/**
 * Thrown when a supplied PDF or ZIP cannot be read. The message is one of the failure reasons in
 * src/core/wording.c.
 */
export class UnreadableFileError extends Error {}
export const DAMAGED = 'the PDF is damaged'

export class PdfName {
  constructor(readonly text: string) {}
}
export class PdfReference {
  constructor(
    readonly id: number,
    readonly generation: number,
  ) {}
}
/** A bare token, such as "obj", "endstream" or "xref". */
class PdfKeyword {
  constructor(readonly text: string) {}
}
export class PdfStream {
  constructor(
    readonly dictionary: PdfDictionary,
    readonly content: Uint8Array<ArrayBuffer>,
  ) {}
}
export type PdfDictionary = Map<string, PdfValue>
export type PdfValue =
  | null
  | boolean
  | number
  | Uint8Array
  | PdfName
  | PdfReference
  | PdfKeyword
  | PdfDictionary
  | PdfStream
  | PdfValue[]

const DEPTH_MAX = 100
const WHITE = new Set([0, 9, 10, 12, 13, 32])
const DELIMITERS = new Set([...'()<>[]{}/%'].map((c) => c.charCodeAt(0)))
const ESCAPES: Record<string, number> = { n: 10, r: 13, t: 9, b: 8, f: 12 }
const isPdfTokenByte = (byte: number | undefined) =>
  byte !== undefined && !WHITE.has(byte) && !DELIMITERS.has(byte)

export const throwDamagedPdf = (): never => {
  throw new UnreadableFileError(DAMAGED)
}
export const requireUnsignedInteger = (value: PdfValue | undefined): number =>
  typeof value === 'number' && Number.isSafeInteger(value) && value >= 0 ? value : throwDamagedPdf()
export const equalsPdfName = (value: PdfValue | undefined, text: string): boolean =>
  value instanceof PdfName && value.text === text

export class PdfReader {
  constructor(
    readonly bytes: Uint8Array,
    public offset = 0,
  ) {}

  #char = (): string => String.fromCharCode(this.bytes[this.offset] ?? 0)

  skipWhite(): void {
    for (; this.offset < this.bytes.length; this.offset++) {
      if (this.bytes[this.offset] === 0x25)
        while (this.offset < this.bytes.length && !/[\r\n]/.test(this.#char())) this.offset++
      else if (!WHITE.has(this.bytes[this.offset]!)) return
    }
  }

  #regular(): string {
    const from = this.offset
    while (isPdfTokenByte(this.bytes[this.offset])) this.offset++
    return String.fromCharCode(...this.bytes.subarray(from, Math.min(this.offset, from + 1000)))
  }

  #name(): PdfName {
    this.offset++
    const text = this.#regular()
    return new PdfName(
      text.replace(/#([0-9a-f]{2})/gi, (_, hex) => String.fromCharCode(parseInt(hex, 16))),
    )
  }

  #hexText(): Uint8Array {
    const end = this.bytes.indexOf(0x3e, this.offset)
    if (end < 0) throwDamagedPdf()
    const digits = String.fromCharCode(...this.bytes.subarray(this.offset + 1, end)).replace(
      /\s/g,
      '',
    )
    this.offset = end + 1
    return Uint8Array.from(digits.match(/..?/g) ?? [], (pair) => parseInt(pair.padEnd(2, '0'), 16))
  }

  /** Reads the escape after a backslash. Returns its byte, or undefined for a line continuation. */
  #escaped(): number | undefined {
    const octal = /^[0-7]{1,3}/.exec(
      String.fromCharCode(...this.bytes.subarray(this.offset, this.offset + 3)),
    )
    if (octal) {
      this.offset += octal[0].length
      return parseInt(octal[0], 8) & 255
    }
    const char = this.#char()
    this.offset++
    if (char === '\r' && this.bytes[this.offset] === 10) this.offset++
    return char === '\r' || char === '\n' ? undefined : (ESCAPES[char] ?? char.charCodeAt(0))
  }

  #plainText(): Uint8Array {
    const out: number[] = []
    this.offset++
    for (let depth = 1; ;) {
      const byte = this.bytes[this.offset++]
      if (byte === undefined) return throwDamagedPdf()
      if (byte === 0x5c) {
        const escaped = this.#escaped()
        if (escaped !== undefined) out.push(escaped)
        continue
      }
      if (byte === 0x28) depth++
      if (byte === 0x29 && --depth === 0) return Uint8Array.from(out)
      out.push(byte)
    }
  }

  #list(end: string, depth: number): PdfValue[] {
    const list: PdfValue[] = []
    for (;;) {
      this.skipWhite()
      if (this.offset >= this.bytes.length) throwDamagedPdf()
      if (this.#char() === end[0]) {
        this.offset += end.length
        return list
      }
      list.push(this.value(depth + 1))
    }
  }

  #dictionary(depth: number): PdfDictionary {
    this.offset += 2
    const list = this.#list('>>', depth)
    const out: PdfDictionary = new Map()
    for (let i = 0; i + 1 < list.length; i += 2) {
      const key = list[i]
      if (!(key instanceof PdfName)) return throwDamagedPdf()
      out.set(key.text, list[i + 1]!)
    }
    return out
  }

  /** Looks ahead to distinguish the reference "12 0 R" from the number "12". */
  #numberOrReference(text: string): PdfValue {
    const behind = this.offset
    if (/^\d+$/.test(text)) {
      this.skipWhite()
      const generation = this.#regular()
      this.skipWhite()
      if (/^\d+$/.test(generation) && this.#regular() === 'R')
        return new PdfReference(Number(text), Number(generation))
    }
    this.offset = behind
    return Number(text)
  }

  value(depth = 0): PdfValue {
    if (depth > DEPTH_MAX) throwDamagedPdf()
    this.skipWhite()
    const char = this.#char()
    if (char === '/') return this.#name()
    if (char === '(') return this.#plainText()
    if (char === '<')
      return this.bytes[this.offset + 1] === 0x3c ? this.#dictionary(depth) : this.#hexText()
    if (char === '[') {
      this.offset++
      return this.#list(']', depth)
    }
    const text = this.#regular()
    if (text === '') return throwDamagedPdf()
    if (/^[+-]?(\d+\.?\d*|\.\d+)$/.test(text)) return this.#numberOrReference(text)
    return text === 'null'
      ? null
      : text === 'true'
        ? true
        : text === 'false' || new PdfKeyword(text)
  }

  /** Consumes the next token and returns true if it is the keyword `word`. */
  acceptKeyword(word: string): boolean {
    const from = this.offset
    const value = this.value()
    if (value instanceof PdfKeyword && value.text === word) return true
    this.offset = from
    return false
  }
}
