// Filtering and sorting of the bank's list of suits and of the court's inbox.
import { expect, test } from 'vitest'
import { matchesSuitListFilter, loanToListRow, suitToListRow } from '../../src/bank/suits/rows'
import {
  CASE_STATES,
  RECORDS_CHANGED_BADGE,
  filingListBadge,
  suitStateBadge,
} from '../../src/common/case-states'
import { sortFilingsByUrgency, filingPagePath } from '../../src/court/filings/review-queue'

const TODAY = '2026-03-01'
const expiry = { on: '2026-03-31' }
const loan = loanToListRow({
  id: 'a',
  borrower: '王五',
  contract_no: 'LS2025-07',
  sub_branch: '东区',
  result: 'ready',
  expiry,
})
const suit = suitToListRow({
  reference: 'S1',
  state: 'approved',
  sub_branch: '西区',
  progress: { code: 'enforcing', label: '执行中', tone: 'info' },
  filed: { stage: 'filed', case_number: '（2026）鲁9922民初7号' },
})
const found = (filter) =>
  [loan, suit]
    .filter((row) => matchesSuitListFilter(row, { view: 'all', ...filter }, TODAY))
    .map((r) => r.key)

test.each([
  [{}, ['a', 'S1']],
  [{ view: 'ready' }, ['a']],
  [{ stage: 'any' }, ['S1']],
  [{ stage: 'enforcing' }, ['S1']],
  [{ view: 'unpaid' }, ['S1']],
  [{ stage: 'paid' }, []],
  [{ branch: '西区' }, ['S1']],
  [{ view: 'ready', branch: '西区' }, []],
  [{ within: 30 }, ['a']],
  [{ within: 29 }, []],
  [{ text: '王' }, ['a']],
  [{ text: 'ｌｓ２０２５' }, ['a']],
  [{ text: '(2026) 鲁9922' }, ['S1']],
])('the filter %j finds %j', (filter, keys) => expect(found(filter)).toEqual(keys))

test.each([
  ['review', undefined, 'filing'],
  ['supplement', undefined, 'filing'],
  ['fee', undefined, 'trial'],
  ['heard', undefined, 'trial'],
  ['suspended', undefined, 'unpaid'],
  ['enforcing', { is_sold: true, total: '5.00' }, 'unpaid'],
  ['enforcing', { is_sold: true }, 'ended'],
  ['paid', undefined, 'ended'],
  ['rejected', undefined, 'ended'],
])('a suit in the stage %s that is owed %j is under the tab %s', (code, owed, view) =>
  expect(suitToListRow({ state: 'approved', progress: { code }, owed }).view).toBe(view),
)

test('a dropped suit has neither a state nor a deadline', () => {
  expect(suitStateBadge({ state: 'dropped', filed: { stage: 'filed' } })).toBeUndefined()
  expect(suitToListRow({ state: 'dropped', expiry }).expiry).toBeUndefined()
})

test('changed records replace the state only until the suit is filed', () => {
  const approved = { state: 'approved' }
  expect(suitStateBadge(approved)).toBe(CASE_STATES.ready)
  expect(suitStateBadge({ ...approved, is_changed: true })).toBe(RECORDS_CHANGED_BADGE)
  expect(suitStateBadge({ ...approved, is_changed: true, filed: { stage: 'fee' } })).toBe(
    CASE_STATES.fee,
  )
})

test('a concluded case shows its stage, and is not green without one', () => {
  const progress = { code: 'enforceable', label: '待申请执行', tone: 'warn' }
  const shown = { word: '待申请执行', tone: 'warn' }
  expect(suitStateBadge({ state: 'approved', filed: { stage: 'concluded' }, progress })).toEqual(
    shown,
  )
  expect(filingListBadge({ stage: 'concluded', progress })).toEqual({
    key: 'enforceable',
    ...shown,
  })
  expect(filingListBadge({ stage: 'fee', progress }).key).toBe('fee')
  expect(filingListBadge({ stage: 'concluded' }).tone).not.toBe('ok')
})

test('the inbox is sorted by deadline, then by warnings, then by arrival', () => {
  const filing = (due, tone, received_at) => ({ due, hints: tone ? [{ tone }] : [], received_at })
  const sorted = [
    { supplement_due: '2026-03-01', hints: [], received_at: '9' },
    filing('2026-03-02', 'bad', '8'),
    filing('2026-03-02', 'warn', '7'),
    filing('2026-03-02', '', '5'),
    filing('2026-03-02', '', '6'),
    filing('2026-03-03', 'bad', '1'),
  ]
  const given = [...sorted].reverse()
  expect(sortFilingsByUrgency(given)).toEqual(sorted)
  expect(given[0]).toBe(sorted.at(-1))
})

test("a filer's reference stays one segment of the address", () =>
  expect(filingPagePath({ organisation: 'ccb.sd', reference: 'a/b?c' })).toBe(
    '/filings/ccb.sd/a%2Fb%3Fc',
  ))
