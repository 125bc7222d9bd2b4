/**
 * Reads a ZIP by its central directory, as strictly as the C verifier does with libzip's
 * ZIP_CHECKCONS. An archive whose headers disagree counts as damaged.
 */
import { inflateInChunks, concatBytes } from './inflate'
import { UnreadableFileError } from './pdf_objects'

const MEMBERS_MAX = 4096
const UNPACKED_MAX = 2 * 1024 ** 3
const PIECE = 1024 * 1024
const [LOCAL, CENTRAL, END, END_SIZE, COMMENT_MAX] = [0x04034b50, 0x02014b50, 0x06054b50, 22, 65535]
const ZIP64_MARKER = 0xffffffff // ZIP64: the real value is in the extra field
const DAMAGED = 'the package is damaged'

export interface ZipMember {
  name: string
  /** The name's length in bytes, as stored in the ZIP. */
  nameSize: number
  /** The member is not encrypted, and is either stored or deflated. */
  isSupported: boolean
  version: number
  method: number
  time: number
  crc: number
  compressedSize: number
  size: number
  /**
   * The offset of the member's local header, until `checkAndSkipLocalHeader` changes it to the
   * offset of the member's content.
   */
  offset: number
}

export const throwUnreadableZip = (why = DAMAGED): never => {
  throw new UnreadableFileError(why)
}

const CRC = Uint32Array.from({ length: 256 }, (_, n) => {
  for (let i = 0; i < 8; i++) n = n & 1 ? (n >>> 1) ^ 0xedb88320 : n >>> 1
  return n
})
const updateCrc32 = (previous: number, part: Uint8Array): number => {
  let crc = ~previous
  for (let i = 0; i < part.length; i++) crc = CRC[(crc ^ part[i]!) & 255]! ^ (crc >>> 8)
  return ~crc >>> 0
}

const readByteRange = async (zip: Blob, from: number, to: number) =>
  from < 0 || to > zip.size
    ? throwUnreadableZip()
    : new DataView(await zip.slice(from, to).arrayBuffer())

/** Decodes a member's name. ZIP tools on Chinese Windows write names in GBK. */
const decodeMemberName = (bytes: Uint8Array): string => {
  for (const encoding of ['utf-8', 'gb18030'])
    try {
      return new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(bytes)
    } catch {
      // Try the next encoding.
    }
  return new TextDecoder('latin1').decode(bytes)
}

/** Locates the central directory, and returns its range and its number of members. */
const findCentralDirectory = async (
  zip: Blob,
): Promise<{ start: number; end: number; n: number }> => {
  const from = Math.max(0, zip.size - END_SIZE - COMMENT_MAX)
  const tail = await readByteRange(zip, from, zip.size)
  const isEnd = (at: number) =>
    tail.getUint32(at, true) === END &&
    tail.getUint16(at + 20, true) === tail.byteLength - END_SIZE - at
  let at = tail.byteLength - END_SIZE
  while (at >= 0 && !isEnd(at)) at--
  // Nonzero disk numbers mean a multi-disk archive, which is not supported.
  if (at < 0 || tail.getUint32(at + 4, true) !== 0) throwUnreadableZip()
  const [here, n] = [tail.getUint16(at + 8, true), tail.getUint16(at + 10, true)]
  const [size, start] = [tail.getUint32(at + 12, true), tail.getUint32(at + 16, true)]
  if (n > MEMBERS_MAX) throwUnreadableZip('the package has too many members')
  return here === n && start + size === from + at
    ? { start, end: from + at, n }
    : throwUnreadableZip()
}

/**
 * Reads the sizes and offset from a ZIP64 extra field. Streaming writers use that field even for
 * small members, because they do not know the size in advance.
 */
const applyZip64ExtraField = (extra: DataView, member: ZipMember): void => {
  for (let at = 0; at + 4 <= extra.byteLength; at += 4 + extra.getUint16(at + 2, true)) {
    if (extra.getUint16(at, true) !== 1) continue
    let from = at + 4
    for (const key of ['size', 'compressedSize', 'offset'] as const) {
      if (member[key] !== ZIP64_MARKER) continue
      if (from + 8 > extra.byteLength) throwUnreadableZip()
      member[key] = extra.getUint32(from, true) + extra.getUint32(from + 4, true) * 2 ** 32
      from += 8
    }
  }
}

/** Parses the central directory entry at `offset`. Returns it with the offset of the next entry. */
const parseCentralDirectoryEntry = (
  directory: DataView,
  offset: number,
): { member: ZipMember; next: number } => {
  if (offset + 46 > directory.byteLength || directory.getUint32(offset, true) !== CENTRAL)
    return throwUnreadableZip()
  const nameEnd = offset + 46 + directory.getUint16(offset + 28, true)
  const extraEnd = nameEnd + directory.getUint16(offset + 30, true)
  const next = extraEnd + directory.getUint16(offset + 32, true)
  if (next > directory.byteLength) return throwUnreadableZip()
  const method = directory.getUint16(offset + 10, true)
  const member: ZipMember = {
    name: decodeMemberName(new Uint8Array(directory.buffer, offset + 46, nameEnd - offset - 46)),
    nameSize: nameEnd - offset - 46,
    isSupported:
      (directory.getUint16(offset + 8, true) & 1) === 0 && (method === 0 || method === 8),
    version: directory.getUint16(offset + 6, true),
    method,
    time: directory.getUint32(offset + 12, true),
    crc: directory.getUint32(offset + 16, true),
    compressedSize: directory.getUint32(offset + 20, true),
    size: directory.getUint32(offset + 24, true),
    offset: directory.getUint32(offset + 42, true),
  }
  applyZip64ExtraField(new DataView(directory.buffer, nameEnd, extraEnd - nameEnd), member)
  return { member, next }
}

/**
 * Checks a member's local header against the central directory, and advances `member.offset` past
 * that header to the content.
 */
const checkAndSkipLocalHeader = async (
  zip: Blob,
  member: ZipMember,
  dataEnd: number,
): Promise<void> => {
  const head = await readByteRange(zip, member.offset, member.offset + 30)
  const nameEnd = member.offset + 30 + head.getUint16(26, true)
  const name = decodeMemberName(
    new Uint8Array((await readByteRange(zip, member.offset + 30, nameEnd)).buffer),
  )
  const numbers = [14, 18, 22].map((i) => head.getUint32(i, true))
  const areSame = [member.crc, member.compressedSize, member.size].every((x, i) => x === numbers[i])
  const areLater = (head.getUint16(6, true) & 8) !== 0 && numbers.every((x) => x === 0)
  const isSame =
    head.getUint32(0, true) === LOCAL &&
    head.getUint16(4, true) <= member.version &&
    head.getUint16(8, true) === member.method &&
    head.getUint32(10, true) === member.time &&
    name === member.name &&
    (areSame || areLater || numbers.includes(ZIP64_MARKER))
  member.offset = nameEnd + head.getUint16(28, true)
  if (!isSame || member.offset + member.compressedSize > dataEnd) throwUnreadableZip()
}

export const listZipMembers = async (zip: Blob): Promise<ZipMember[]> => {
  const { start, end, n } = await findCentralDirectory(zip)
  const list = await readByteRange(zip, start, end)
  const members: ZipMember[] = []
  for (let at = 0; at < list.byteLength;) {
    const { member, next } = parseCentralDirectoryEntry(list, at)
    members.push(member)
    at = next
  }
  if (members.length !== n) throwUnreadableZip()
  for (const member of members) await checkAndSkipLocalHeader(zip, member, start)
  return members
}

async function* readInChunks(blob: Blob): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < blob.size; at += PIECE)
    yield new Uint8Array(await blob.slice(at, at + PIECE).arrayBuffer())
}

export class ZipExtractor {
  #unpacked = 0
  constructor(readonly zip: Blob) {}

  async *#contentOf({
    offset: at,
    compressedSize: packed,
    method,
  }: ZipMember): AsyncGenerator<Uint8Array> {
    const blob = this.zip.slice(at, at + packed)
    try {
      yield* method === 0 ? readInChunks(blob) : inflateInChunks(blob, 'deflate-raw')
    } catch {
      throwUnreadableZip()
    }
  }

  /**
   * Yields a member's content in chunks. Throws if its size or CRC differs from the directory's.
   */
  async *readChunks(member: ZipMember): AsyncGenerator<Uint8Array> {
    let [sum, size] = [0, 0]
    for await (const part of this.#contentOf(member)) {
      sum = updateCrc32(sum, part)
      size += part.length
      this.#unpacked += part.length
      if (this.#unpacked > UNPACKED_MAX)
        throwUnreadableZip('the package unpacks to more than 2 GiB')
      yield part
    }
    if (sum !== member.crc || size !== member.size) throwUnreadableZip()
  }

  /** Reads and checks a whole member, but returns at most `max` bytes. */
  async readBytes(member: ZipMember, max: number): Promise<Uint8Array<ArrayBuffer>> {
    const parts: Uint8Array[] = []
    let size = 0
    for await (const part of this.readChunks(member)) {
      if (size < max) parts.push(part)
      size += part.length
    }
    return concatBytes(parts, max)
  }
}
