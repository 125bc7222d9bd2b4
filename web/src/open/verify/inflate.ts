/** Unpacks with the browser's own inflater, where it has one for both formats. */

const hasInflater = ((): boolean => {
  try {
    return !!new DecompressionStream('deflate-raw')
  } catch {
    return false
  }
})()
const substitute = () => import('./inflate_older')

/** False: the browser has none, and the substitute cannot be fetched. */
export const canInflate = async (): Promise<boolean> =>
  hasInflater || substitute().then(Boolean, () => false)

/** Parts as they come; throws where the data is damaged. */
export async function* inflateParts(
  packed: Blob,
  format: 'deflate' | 'deflate-raw',
): AsyncGenerator<Uint8Array> {
  if (!hasInflater) return yield* (await substitute()).inflateParts(packed, format)
  const stream = packed.stream().pipeThrough(new DecompressionStream(format))
  const reader = stream.getReader()
  try {
    for (let part = await reader.read(); !part.done; part = await reader.read()) yield part.value
  } finally {
    await reader.cancel().catch(() => {}) // who stops early wants no more
  }
}

export const joined = (parts: Uint8Array[], max = Infinity): Uint8Array<ArrayBuffer> => {
  const out = new Uint8Array(
    Math.min(
      max,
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

const inflateOnce = async (packed: Uint8Array<ArrayBuffer>, max: number) => {
  const parts: Uint8Array[] = []
  let size = 0
  for await (const part of inflateParts(new Blob([packed]), 'deflate')) {
    parts.push(part)
    size += part.length
    if (size >= max) break
  }
  return joined(parts, max)
}

/** A stream of a PDF, at most max bytes; undefined: it is damaged. */
export const inflate = async (
  packed: Uint8Array<ArrayBuffer>,
  max: number,
): Promise<Uint8Array | undefined> => {
  // Some writers count the line end behind the stream to it, which the browser takes for damage.
  for (let rest = packed; ; rest = rest.subarray(0, -1)) {
    const isLineEnd =
      packed.length - rest.length < 2 && /[\r\n]/.test(String.fromCharCode(rest.at(-1) ?? 0))
    try {
      return await inflateOnce(rest, max)
    } catch {
      if (!isLineEnd) return undefined
    }
  }
}
