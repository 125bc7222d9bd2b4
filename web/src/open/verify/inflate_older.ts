import { Inflate } from 'pako'

/** Packed bytes at a time: they unpack to 16 MB at most. */
const PIECE = 16 * 1024

/** For a browser without an inflater of its own, and as strict as that. */
export async function* inflateParts(packed: Blob, format: string): AsyncGenerator<Uint8Array> {
  const inflater = new Inflate({ windowBits: 15, raw: format === 'deflate-raw' })
  const parts: Uint8Array[] = []
  let stream: { total_in: number } | undefined
  inflater.onStart = (started) => (stream = started)
  inflater.onData = (part) => parts.push(part)
  for (let at = 0; at < packed.size && !inflater.ended; at += PIECE) {
    inflater.push(await packed.slice(at, at + PIECE).arrayBuffer())
    if (inflater.err) break
    yield* parts.splice(0)
  }
  if (inflater.err || !inflater.ended || stream?.total_in !== packed.size)
    throw new Error('damaged')
}
