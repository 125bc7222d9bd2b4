/** Whether the browser can decompress both "deflate" and "deflate-raw" natively. */

const hasInflater = ((): boolean => {
  try {
    return !!new DecompressionStream('deflate-raw')
  } catch {
    return false
  }
})()
const importInflateFallback = () => import('./inflate_fallback')

/** Returns false if the browser cannot decompress natively and the fallback cannot be loaded. */
export const canInflate = async (): Promise<boolean> =>
  hasInflater || importInflateFallback().then(Boolean, () => false)

/** Yields the decompressed data in chunks. Throws if the data is damaged. */
export async function* inflateInChunks(
  compressed: Blob,
  format: 'deflate' | 'deflate-raw',
): AsyncGenerator<Uint8Array> {
  if (!hasInflater)
    return yield* (await importInflateFallback()).inflateInChunks(compressed, format)
  const stream = compressed.stream().pipeThrough(new DecompressionStream(format))
  const reader = stream.getReader()
  try {
    for (let part = await reader.read(); !part.done; part = await reader.read()) yield part.value
  } finally {
    await reader.cancel().catch(() => {}) // the caller may have stopped early
  }
}

export const concatBytes = (parts: Uint8Array[], maxBytes = Infinity): Uint8Array<ArrayBuffer> => {
  const out = new Uint8Array(
    Math.min(
      maxBytes,
      parts.reduce((sum, part) => sum + part.length, 0),
    ),
  )
  let at = 0
  for (const part of parts) {
    out.set(part.subarray(0, out.length - at), at)
    at += part.length
    if (at >= out.length) break
  }
  return out
}

const inflateUpToLimit = async (compressed: Uint8Array<ArrayBuffer>, maxBytes: number) => {
  const parts: Uint8Array[] = []
  let size = 0
  for await (const part of inflateInChunks(new Blob([compressed]), 'deflate')) {
    parts.push(part)
    size += part.length
    if (size >= maxBytes) break
  }
  return concatBytes(parts, maxBytes)
}

/** Decompresses up to `maxBytes` of a PDF stream. Returns undefined if the stream is damaged. */
export const inflatePdfStream = async (
  compressed: Uint8Array<ArrayBuffer>,
  maxBytes: number,
): Promise<Uint8Array | undefined> => {
  // Some PDF writers count the line break after a stream as part of the stream. The browser rejects
  // such data, so retry without the line break.
  for (let rest = compressed; ; rest = rest.subarray(0, -1)) {
    const isLineEnd =
      compressed.length - rest.length < 2 && /[\r\n]/.test(String.fromCharCode(rest.at(-1) ?? 0))
    try {
      return await inflateUpToLimit(rest, maxBytes)
    } catch {
      if (!isLineEnd) return undefined
    }
  }
}
