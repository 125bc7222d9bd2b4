export interface DiffSegment {
  text: string
  kind: 'same' | 'out' | 'in'
}

/**
 * If the differing part has more tokens than this, it is shown as one change without a finer diff.
 */
const MAX_TOKENS = 1500

/**
 * Splits text into characters, but keeps numbers and Latin words whole, to keep changes readable.
 */
const splitIntoTokens = (text: string): string[] => text.match(/[\w.,-]+|[^]/gu) ?? []

/** Returns the unchanged, deleted and inserted pieces that turn `before` into `after`. */
export const diffTexts = (before: string, after: string): DiffSegment[] => {
  const a = splitIntoTokens(before)
  const b = splitIntoTokens(after)
  let start = 0
  while (start < a.length && start < b.length && a[start] === b[start]) start++
  let end = 0
  while (end < a.length - start && end < b.length - start && a.at(-1 - end) === b.at(-1 - end))
    end++
  const out = a.slice(start, a.length - end)
  const put = b.slice(start, b.length - end)
  const pieces: DiffSegment[] = []
  const add = (kind: DiffSegment['kind'], text: string) => {
    if (!text) return
    const last = pieces.at(-1)
    if (last?.kind === kind) last.text += text
    else pieces.push({ kind, text })
  }
  add('same', a.slice(0, start).join(''))
  if (out.length > MAX_TOKENS || put.length > MAX_TOKENS || !out.length || !put.length) {
    add('out', out.join(''))
    add('in', put.join(''))
  } else {
    const row = put.length + 1
    const common = new Uint16Array((out.length + 1) * row)
    for (let i = out.length - 1; i >= 0; i--)
      for (let j = put.length - 1; j >= 0; j--)
        common[i * row + j] =
          out[i] === put[j]
            ? common[(i + 1) * row + j + 1]! + 1
            : Math.max(common[(i + 1) * row + j]!, common[i * row + j + 1]!)
    let i = 0
    let j = 0
    while (i < out.length || j < put.length) {
      if (i < out.length && j < put.length && out[i] === put[j]) {
        add('same', out[i]!)
        i++
        j++
      } else if (
        j >= put.length ||
        (i < out.length && common[(i + 1) * row + j]! >= common[i * row + j + 1]!)
      )
        add('out', out[i++]!)
      else add('in', put[j++]!)
    }
  }
  add('same', a.slice(a.length - end).join(''))
  return pieces
}
