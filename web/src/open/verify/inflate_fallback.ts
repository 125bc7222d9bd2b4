import { Inflate } from 'pako'

/** The compressed bytes to process at a time. They expand to at most 16 MB. */
const CHUNK_SIZE = 16 * 1024

/**
 * Decompresses data in chunks for browsers without DecompressionStream, and rejects the same
 * damaged input as that API.
 */
export async function* inflateInChunks(
  compressed: Blob,
  format: string,
): AsyncGenerator<Uint8Array> {
  const inflater = new Inflate({ windowBits: 15, raw: format === 'deflate-raw' })
  const parts: Uint8Array[] = []
  let stream: { total_in: number } | undefined
  inflater.onStart = (started) => (stream = started)
  inflater.onData = (part) => parts.push(part)
  for (let at = 0; at < compressed.size && !inflater.ended; at += CHUNK_SIZE) {
    inflater.push(await compressed.slice(at, at + CHUNK_SIZE).arrayBuffer())
    if (inflater.err) break
    yield* parts.splice(0)
  }
  if (inflater.err || !inflater.ended || stream?.total_in !== compressed.size)
    throw new Error('damaged')
}
