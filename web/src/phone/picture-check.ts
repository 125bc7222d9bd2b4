/** Checks that an image file is complete. src/document/image_integrity_check.c explains the same rules. */
import { Inflate, Z_SYNC_FLUSH } from 'pako'
import type { FileCheckVerdict } from './file-check'

const PIXELS_MAX = 250_000_000
const ROWS_BYTES_MAX = 2 ** 30

const toDataView = (bytes: Uint8Array) => new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
const readFourCharCode = (bytes: Uint8Array, offset: number) =>
  String.fromCharCode(...bytes.subarray(offset, offset + 4))

const JPEG = {
  baseline: 0xc0,
  progressive: 0xc2,
  restart: 0xd0,
  end: 0xd9,
  scan: 0xda,
  tables: 0xdb,
}
const JPEG_PIXELS_PER_BYTE_MAX = 8 * 64

export const checkJpegIntegrity = (jpeg: Uint8Array): FileCheckVerdict => {
  const view = toDataView(jpeg)
  let [pixels, coded] = [0, 0]
  let [hasTables, hasScan, hasEnd] = [false, false, false]
  for (let at = 2; at + 1 < jpeg.length && !hasEnd; at++) {
    const marker = jpeg[at] === 0xff ? jpeg[at + 1]! : 0
    hasEnd = marker === JPEG.end
    if (hasScan && !hasEnd) coded++
    if (marker < JPEG.baseline || marker === 0xff) continue
    if (marker >= JPEG.restart && marker <= JPEG.end) continue
    const size = jpeg.length - at < 4 ? Infinity : view.getUint16(at + 2)
    if (size > jpeg.length - at - 2) break
    if (marker <= JPEG.progressive && !hasScan && size >= 8 && jpeg[at + 4] === 8)
      pixels = view.getUint16(at + 5) * view.getUint16(at + 7)
    hasTables ||= marker === JPEG.tables
    hasScan ||= marker === JPEG.scan
    at += size + 1
  }
  if (pixels > PIXELS_MAX) return 'tooHeavy'
  hasEnd ||= readFourCharCode(jpeg, jpeg.length - 4) === 'SEFT'
  const hasPixels = pixels > 0 && coded * JPEG_PIXELS_PER_BYTE_MAX >= pixels
  return hasTables && hasEnd && hasPixels ? 'opens' : 'broken'
}

const PNG = { signature: 8, headerEnd: 33, around: 12, piece: 16 * 1024 }
const CHANNELS = [1, 0, 3, 1, 2, 0, 4]
const CRC_TABLE = Int32Array.from({ length: 256 }, (_, crc) => {
  for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? 0xedb88320 ^ (crc >>> 1) : crc >>> 1
  return crc
})
const crc32 = (bytes: Uint8Array): number =>
  ~bytes.reduce((crc, byte) => CRC_TABLE[(crc ^ byte) & 0xff]! ^ (crc >>> 8), -1)

export const checkPngIntegrity = (png: Uint8Array): FileCheckVerdict => {
  if (png.length < PNG.headerEnd || readFourCharCode(png, 12) !== 'IHDR') return 'broken'
  const view = toDataView(png)
  const [width, height] = [view.getUint32(16), view.getUint32(20)]
  const bits = png[24]! * (CHANNELS[png[25]!] ?? 0)
  let missing = height * (1 + Math.ceil((width * bits) / 8))
  if (width * height * bits === 0) return 'broken'
  if (width * height > PIXELS_MAX || missing > ROWS_BYTES_MAX) return 'tooHeavy'

  const inflater = new Inflate({ windowBits: 15 })
  inflater.onData = (rows) => (missing -= rows.length)
  for (let at = PNG.signature; png.length - at >= PNG.around;) {
    const end = at + 8 + view.getUint32(at)
    if (end + 4 > png.length) break
    const type = readFourCharCode(png, at + 4)
    if (type < 'a' && crc32(png.subarray(at + 4, end)) !== view.getInt32(end)) break
    if (type === 'IEND') return missing <= 0 ? 'opens' : 'broken'
    for (let from = at + 8; type === 'IDAT' && from < end && missing > 0; from += PNG.piece)
      inflater.push(png.subarray(from, Math.min(from + PNG.piece, end)), Z_SYNC_FLUSH)
    at = end + 4
  }
  return 'broken'
}
