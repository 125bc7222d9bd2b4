// Differences between two versions of a text, and the facts that are marked in a paper.
import { expect, test } from 'vitest'
import { diffTexts } from '../../src/bank/ui/text-diff'
import { splitCellIntoSegments } from '../../src/common/court-document'

const shown = (before, after) => diffTexts(before, after).map(({ kind, text }) => `${kind} ${text}`)

test('a number changes as a whole', () =>
  expect(shown('欠1,200.50元', '欠1,300.50元')).toEqual([
    'same 欠',
    'out 1,200.50',
    'in 1,300.50',
    'same 元',
  ]))

test('what two changes have between them stays', () =>
  expect(shown('甲乙丙', '丁乙戊')).toEqual(['out 甲', 'in 丁', 'same 乙', 'out 丙', 'in 戊']))

test.each([
  ['', ''],
  ['', '新'],
  ['旧', ''],
  ['甲甲甲', '甲甲'],
  ['𠮷田\n一', '吉田\n二'],
  [`头${'甲乙'.repeat(900)}尾`, `头${'乙丙'.repeat(900)}尾`],
])('the pieces give back both texts (%#)', (before, after) => {
  const pieces = diffTexts(before, after)
  const without = (kind) => pieces.map((piece) => (piece.kind === kind ? '' : piece.text)).join('')
  expect([without('in'), without('out')]).toEqual([before, after])
})

test('marks count characters, also beyond the basic plane, and belong to one cell', () => {
  const marks = [{ cell: 1, from: 2, to: 5, sources: '/total' }]
  const row = { cells: ['B8', '𠮷欠100元'], marks }
  expect(splitCellIntoSegments(row, 1)).toEqual([
    { text: '𠮷欠' },
    { text: '100', sources: '/total' },
    { text: '元' },
  ])
  expect(splitCellIntoSegments(row, 0)).toEqual([{ text: 'B8' }])
})
