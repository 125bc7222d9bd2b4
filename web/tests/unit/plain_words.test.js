// Short citations and error codes from the server become text for people.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { compareWithBookedPrincipal } from '../../src/bank/suit/balance-comparison'
import { expandLawCitations } from '../../src/common/law-citation'
import { stripErrorCode } from '../../src/common/format'

test('a citation names the statute in full, and each article', () =>
  expect(expandLawCitations('民诉法139, 146; 交纳办法16（参照）')).toBe(
    '《中华人民共和国民事诉讼法》第139条、第146条；《诉讼费用交纳办法》第16条（参照）',
  ))

test('every statute in the table of deadlines has its title', () => {
  const table = readFileSync(new URL('../../../data/legal/deadlines.tbl', import.meta.url), 'utf8')
  const cited = [...table.matchAll(/"([^"\n]+)"\)$/gm)].map(([, law]) => expandLawCitations(law))
  expect(cited.length).toBeGreaterThan(20)
  expect(cited.filter((law) => /(?<![第\d])\d/.test(law))).toEqual([])
})

test('a message loses the code that scripts look for, and nothing else', () => {
  expect(stripErrorCode('新业务已暂停 (new_business_stopped)：请稍后')).toBe('新业务已暂停：请稍后')
  expect(stripErrorCode('附件 (1).pdf 过大')).toBe('附件 (1).pdf 过大')
})

test('a repayment without a balance leaves the earlier comparison standing', () => {
  const balance = { note: 'JJ-1', own: '9.00', ours: '9.00', at: '2026-07-21', repaid_since: 1 }
  const suit = { notes: [{}], claim: { cutoff: '2026-07-22' } }
  expect(compareWithBookedPrincipal({ balances: [balance], findings: [], suit })).toMatchObject({
    tone: 'wait',
    word: '本金仅核对至 2026年7月21日',
    notes: [expect.any(String), '此后的 1 笔还款未载明余额'],
  })
})

test('a difference in rounding is shown, and is no warning', () => {
  const suit = { notes: [{}], claim: { cutoff: '2026-07-22' } }
  const compare = (more) => {
    const balance = { note: 'JJ-1', own: '9.00', ours: '9.01', at: '2026-07-21', ...more }
    return compareWithBookedPrincipal({ balances: [balance], findings: [], suit })
  }
  expect(compare({ is_rounding: true })).toMatchObject({
    tone: 'ok',
    notes: [expect.any(String), '借据 JJ-1：账面 9.00，按合同计算 9.01，属舍入尾差'],
  })
  expect(compare({ ours: '11.00' }).word).toBe('本金与账面不一致')
})
