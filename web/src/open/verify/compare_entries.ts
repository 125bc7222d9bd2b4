/**
 * Compares several certificates, as src/core/verify_set.c does (verification check 9). It finds
 * entries that contradict each other, and gaps in their sequence numbers.
 */
import type { Entry } from 'verify-core'

export interface EntryToCompare {
  /** The certificate's index in the list being verified. */
  certificateIndex: number
  origin: string
  entry: Entry
}
export interface EntryConflictOrGap {
  kind: 'conflict' | 'missing'
  /** Describes the conflict or gap, with one of the English messages in src/core/wording.c. */
  reason: string
  certificates: number[]
  firstMissingSeq?: number
  lastMissingSeq?: number
}

const groupBy = <T>(items: T[], key: (item: T) => string): T[][] => {
  const groups = new Map<string, T[]>()
  for (const item of items) {
    const name = key(item)
    const group = groups.get(name)
    if (group) group.push(item)
    else groups.set(name, [item])
  }
  return [...groups.values()]
}

const matterGroupingKey = ({ origin, entry }: EntryToCompare) =>
  `${origin}\n${entry.org}\n${entry.matter}`

/** Reports a conflict wherever different entries share a key that must be unique. */
const findDuplicates = (
  items: EntryToCompare[],
  key: (item: EntryToCompare) => string,
  reason: string,
): EntryConflictOrGap[] =>
  groupBy(items, key)
    .filter((group) => new Set(group.map((item) => item.entry.fingerprint)).size > 1)
    .map((group) => ({
      kind: 'conflict',
      reason,
      certificates: group.map((item) => item.certificateIndex),
    }))

/**
 * Checks the entries of one matter (usually one loan) in sequence order. Reports missing sequence
 * numbers, and entries whose `prev` is not the preceding entry's fingerprint.
 */
const findSequenceBreaks = (matterEntries: EntryToCompare[]): EntryConflictOrGap[] => {
  const found: EntryConflictOrGap[] = []
  const runs = groupBy(matterEntries, (item) => String(item.entry.seq)).sort(
    (a, b) => a[0]!.entry.seq - b[0]!.entry.seq,
  )
  let before: EntryToCompare[] = []
  for (const run of runs) {
    const { seq } = run[0]!.entry
    const expected = (before[0]?.entry.seq ?? 0) + 1
    const known = new Set(before.map((item) => item.entry.fingerprint))
    const broken = run.filter((item) => !known.has(item.entry.prev ?? ''))
    if (seq > expected)
      found.push({
        kind: 'missing',
        reason: 'entries of the matter are missing',
        certificates: [run[0]!.certificateIndex],
        firstMissingSeq: expected,
        lastMissingSeq: seq - 1,
      })
    else if (before.length > 0 && broken.length > 0)
      found.push({
        kind: 'conflict',
        reason: 'prev is not the fingerprint of the entry before',
        certificates: [...before, ...broken].map((item) => item.certificateIndex),
      })
    before = run
  }
  return found
}

export const findConflictsAndGaps = (items: EntryToCompare[]): EntryConflictOrGap[] => [
  ...findDuplicates(
    items,
    (item) => `${item.origin}\n${item.entry.org}\n${item.entry.id}`,
    'two different entries of one organisation with one id',
  ),
  ...findDuplicates(
    items.filter((item) => item.entry.prev !== null),
    (item) => `${matterGroupingKey(item)}\n${item.entry.prev}`,
    'two different entries of one matter with one prev',
  ),
  ...findDuplicates(
    items,
    (item) => `${matterGroupingKey(item)}\n${item.entry.seq}`,
    'two different entries of one matter with one seq',
  ),
  ...groupBy(items, matterGroupingKey).flatMap(findSequenceBreaks),
]
