import { expect, test } from 'vitest'
import { describeCollateral, describeDeclaration } from '../../src/phone/claim-text'
import { describeCourtFee } from '../../src/phone/court-fee-text'

test('a fee with two payees names both, and the last day at the court', () => {
  const fee = { payee: 'court', amount: '8291.38', to_bank: '400.00', by: '2026-07-28' }
  expect(describeCourtFee(fee, '2026-07-22').join('')).toMatch(
    /8,291\.38 元，交给法院\n最晚 7月28日交[^]*400\.00 元付给银行/,
  )
})

test('a fee for the bank does not rule out another for the court', () => {
  const text = describeCourtFee({ payee: 'bank', amount: '400.00' }, '2026-07-22').join('')
  expect(text).not.toMatch(/不用另外交/)
})

test('a declaration has no day until every borrower is served', () => {
  expect(describeDeclaration({})).toBe('')
  expect(describeDeclaration({ declaration: {} })).toMatch(/每位借款人都收到起诉状/)
  expect(describeDeclaration({ declaration: { due_on: '2026-05-10' } })).toMatch(/2026年5月10日/)
})

test('only a known order lets the bank sell the collateral', () => {
  const says = (is_granted, isDecided) =>
    describeCollateral({ collateral: { things: ['望江路13号房产'], is_granted } }, isDecided)
  expect(says(false, false)).toMatch(/^银行还要求拍卖或者变卖望江路13号房产/)
  expect(says(false, true)).toMatch(/是否支持，请看法院的文书/)
  expect(says(true, true)).toMatch(/银行可以申请拍卖/)
})
