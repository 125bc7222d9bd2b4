import { expect, test } from 'vitest'
import { itemizeClaim } from '../../src/phone/display-text'

const CLAIM = {
  ...{ drawn: '150000.00', repaid: '10000.00', principal: '140000.00', payments: [] },
  ...{ penalty: '1483.07', daily: '20.33', penalty_from: '2026-08-21', until: '2026-12-26' },
}
const why = (name, change) =>
  itemizeClaim({ ...CLAIM, ...change }).find((p) => name.test(p.name)).why

test.each([
  [{ daily_from: '2026-10-24' }, /10月24日起每天 20.33 元，64 天是 1,301.12 元。再加 181.95 元/],
  [{ daily_from: '2026-08-21', penalty: '2602.24' }, /128 天是 2,602.24 元。$/],
  [{ daily_from: '2026-08-21', penalty: '2602.67' }, /零头，再加 0.43 元/],
  [{ daily_from: '2026-08-21', penalty: '2601.90' }, /零头，再减 0.34 元/],
  [{ daily_from: '2026-10-24', penalty: '301.12', payments: [{}] }, /已经还的，再减 1,000.00 元/],
  [{ daily_from: null }, /^[^元]*$/],
])('the explanation of penalty interest adds up: %j', (change, words) => {
  expect(why(/罚息/, change)).toMatch(words)
})

test('the explanation of the principal names what is not claimed', () => {
  expect(why(/本金/, {})).toBe('借了 150,000.00 元，还过 10,000.00 元。')
  expect(why(/本金/, { principal: '40000.00' })).toContain('另有 100,000.00 元')
})
