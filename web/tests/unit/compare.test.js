// The verifier's comparison of several certificates of one matter.
import { expect, test } from 'vitest'
import { findConflictsAndGaps } from '../../src/open/verify/compare_entries'
import { guessFileFormat, mayHaveMediaType } from '../../src/open/verify/file_format'

const entry = (seq, change) => ({
  org: 'bank',
  matter: 'm',
  id: `id${seq}`,
  seq,
  fingerprint: `f${seq}`,
  prev: seq > 1 ? `f${seq - 1}` : null,
  ...change,
})
const findings = (...entries) =>
  findConflictsAndGaps(
    entries.map((entry, certificateIndex) => ({ certificateIndex, origin: 'log', entry })),
  )

test('a whole chain passes in any order, also with a certificate given twice', () =>
  expect(findings(entry(3), entry(1), entry(2), entry(2))).toEqual([]))

test('gaps are reported with their numbers', () =>
  expect(findings(entry(2), entry(5))).toMatchObject([
    { kind: 'missing', firstMissingSeq: 1, lastMissingSeq: 1, certificates: [0] },
    { kind: 'missing', firstMissingSeq: 3, lastMissingSeq: 4, certificates: [1] },
  ]))

test.each([
  ['id', [entry(1), entry(1, { matter: 'other', fingerprint: 'x' })]],
  ['seq', [entry(1), entry(1, { id: 'other', fingerprint: 'x' })]],
  ['prev', [entry(1), entry(2, { prev: 'x' })]],
])('a contradiction in %s is a conflict', (member, entries) =>
  expect(findings(...entries)).toEqual([
    { kind: 'conflict', reason: expect.stringContaining(member), certificates: [0, 1] },
  ]),
)

test('entries of two organisations do not contradict each other', () =>
  expect(findings(entry(1), entry(1, { org: 'other', fingerprint: 'x' }))).toEqual([]))

test('a file can be an altered original only in the format of the original', () => {
  expect(mayHaveMediaType(guessFileFormat('renamed.bin', '%PDF-1.7'), 'application/pdf')).toBe(true)
  expect(mayHaveMediaType(guessFileFormat('photo.HEIC'), 'application/pdf')).toBe(false)
  expect(mayHaveMediaType(guessFileFormat('photo.HEIC'), 'text/plain')).toBe(false)
  expect(mayHaveMediaType(guessFileFormat('call.wav'), 'audio/wav')).toBe(true)
})
