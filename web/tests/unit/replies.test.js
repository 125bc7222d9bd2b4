// Which replies the page sends, also from a draft of the release that asked one question a topic.
import assert from 'node:assert/strict'
import { test } from 'vitest'
import {
  buildRepliesPayload,
  draftKeyForQuestion,
  readReplyFromDraft,
} from '../../src/party/defence-replies.ts'

const question = (number, topic, subject, rows, claim = rows.join('\n')) => ({
  number,
  topic,
  subject,
  claim,
  rows: rows.map((row) => ({ row })),
})
const draftOf = (asked, typed) => ({
  [draftKeyForQuestion(asked)]: { ...readReplyFromDraft(asked, {}), ...typed },
})
const sent = (asked, typed) => buildRepliesPayload([asked], draftOf(asked, typed))[asked.number]
const REPAID = question(5, 5, 'fact', ['D8'])
const paid = [{ on: '2026-10-28', amount: '5' }]

test('a denial drops empty repayments', () => {
  const reply = sent(REPAID, { choice: 'no', paid: [...paid, { on: '', amount: '' }] })
  assert.deepEqual(reply, { choice: 'no', rows: [], text: '', paid })
})

test('fields that a later choice has hidden are not sent', () => {
  const reply = sent(REPAID, { choice: 'yes', rows: ['D8'], text: '不对', paid })
  assert.deepEqual(reply, { choice: 'yes', claim: 'D8' })
})

test('an admission does not extend to a claim that the bank has amended since', () => {
  const draft = draftOf(REPAID, { choice: 'yes', text: '理由' })
  const amended = { ...REPAID, claim: '欠 900 元' }
  assert.deepEqual(buildRepliesPayload([amended], draft), {})
  assert.equal(readReplyFromDraft(amended, draft).text, '理由')
})

const ASKED = [
  question(3, 3, 'fact', ['D4', 'D7']),
  question(11, undefined, 'notice', []),
  question(14, 3, 'claim', ['B3']),
  question(6, 6, 'claim', ['B1']),
  question(15, 8, 'claim', ['B5']),
  question(8, undefined, 'other', []),
]
test.each([
  [3, { choice: 'yes' }, '3 yes'],
  [3, { choice: 'yes', claim: 'amended' }, ''],
  [3, { choice: 'no' }, '3 no D4,D7 理由;14 no B3 理由'],
  [3, { choice: 'no', rows: ['B3'] }, '14 no B3 理由'],
  [3, { choice: 'unsure' }, '3 unsure;14 unsure'],
  [6, { choice: 'yes', claim: 'B1' }, ''],
  [8, { choice: 'yes' }, '8 yes'],
  [8, { choice: 'no' }, '8 no 理由'],
  [8, { choice: 'no', rows: ['B5'] }, '8 no 理由;15 no B5 理由'],
])('a stored reply on topic %i, %j, keeps its meaning', (topic, former, expected) => {
  const stored = { claim: 'D4\nD7\nB3', rows: [], text: '理由', paid: [], ...former }
  const replies = Object.entries(buildRepliesPayload(ASKED, { [`question-${topic}`]: stored }))
  const words = replies.map(([number, { choice, rows = [], text }]) =>
    [number, choice, rows.join(), text].filter(Boolean).join(' '),
  )
  assert.equal(words.join(';'), expected)
})
