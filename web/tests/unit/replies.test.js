// Which rows of the answer form a defendant's replies admit, deny or leave open.
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { composeAnswer, replyKey, replyTo } from '../../src/party/replies.ts'

const question = (kind, rows, bank = '欠 100 元') => ({
  number: 5,
  kind,
  bank: '',
  rows: rows.map((row) => ({ row, bank })),
})
const draftOf = (asked, typed) => ({ [replyKey(asked)]: { ...replyTo(asked, {}), ...typed } })
const answerOf = (asked, typed) => composeAnswer([asked], draftOf(asked, typed))
const REPAID = question('rows', ['D8', 'D9'])
const paid = [{ on: '2026-10-28', amount: '5' }]

test('a denial without a tick denies every row, and drops empty repayments', () => {
  const { rows } = answerOf(REPAID, { choice: 'no', paid: [...paid, { on: '', amount: '' }] })
  assert.deepEqual(rows, { D8: { agrees: false, text: '', paid }, D9: { agrees: false, text: '' } })
})

test('fields that a later choice has hidden are not sent', () => {
  assert.deepEqual(answerOf(REPAID, { choice: 'yes', text: '不对', paid }).rows.D8, {
    agrees: true,
  })
  assert.equal(answerOf(REPAID, { choice: 'no', rows: ['D9'], paid }).rows.D8, undefined)
})

test('having no other defence does not admit the costs', () => {
  assert.deepEqual(answerOf(question('other', ['B5']), { choice: 'yes' }), {
    rows: {},
    other: { agrees: true },
  })
})

test('an admission does not extend to a claim that the bank has amended since', () => {
  const [draft, amended] = [
    draftOf(REPAID, { choice: 'yes', text: '理由' }),
    question('rows', ['D8', 'D9'], '欠 900 元'),
  ]
  assert.deepEqual(composeAnswer([amended], draft), { rows: {} })
  assert.equal(replyTo(amended, draft).text, '理由')
})
