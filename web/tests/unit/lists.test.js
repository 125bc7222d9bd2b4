// Filtering and sorting of the bank's list of suits and of the court's inbox.
import { expect, test } from 'vitest'
import { joinRows, suitToListRow } from '../../src/bank/suits/rows'
import { VIEWS, filterRows, isInStage, rowsOfView } from '../../src/bank/suits/views'
import { CASE_STATES, RECORDS_CHANGED_BADGE, suitStateBadge } from '../../src/common/case-states'
import { sortFilingsByUrgency, filingPagePath } from '../../src/court/filings/review-queue'

const TODAY = '2026-03-01'
const expiry = { on: '2026-03-31' }
const loan = {
  id: 'a',
  borrower: '王五',
  contract_no: 'LS2025-07',
  sub_branch: '东区',
  result: 'ready',
  expiry,
}
const suit = {
  reference: 'S1',
  state: 'approved',
  sub_branch: '西区',
  progress: { code: 'enforcing', label: '执行中', tone: 'info' },
  filed: { stage: 'filed', case_number: '（2026）鲁9922民初7号' },
}
const list = { loans: [loan], suits: [suit] }
const viewOf = (key) => VIEWS.find((view) => view.key === key)
const found = ({ view = 'all', stage, ...filter }, answers) =>
  rowsOfView(
    filterRows(joinRows({ list, ...answers }), { q: '', ...filter }, TODAY),
    viewOf(view),
    filter,
    TODAY,
  )
    .filter((row) => !stage || isInStage(row, stage))
    .map((row) => row.key)

test("a pending suit is due on its step's day", () => {
  const steps = { S1: { kind: '补正', on: '2026-03-08' } }
  expect(found({ within: 7 }, { steps })).toEqual(['S1'])
  expect(found({ within: 6 }, { steps })).toEqual([])
})

test('what is at stake orders the cases before their days do', () => {
  const due = { on: '2025-01-01' }
  const rows = [{ step: { rank: 2 } }, { step: { rank: 10 }, due }, { due }, {}]
  const keys = rows.map(viewOf('trial').order)
  expect([...keys].sort()).toEqual(keys)
})

test('a case in enforcement is among the filings only for its batch', () => {
  const filing = { cases: [{ ...suit, stage: 'concluded', batch: '甲' }] }
  expect(found({ view: 'filing' }, { filing })).toEqual([])
  expect(found({ view: 'filing', batch: '甲' }, { filing })).toEqual(['S1'])
  expect(found({ view: 'filing', news: 'served' }, { filing })).toEqual([])
})

test('an unpaid fee keeps a suit among the filings, although its hearing is set', () => {
  const filing = { cases: [{ ...suit, stage: 'fee', progress: { code: 'hearing' } }] }
  expect(found({ view: 'filing', stage: 'fee' }, { filing })).toEqual(['S1'])
})

test('the settlements include a running 调解书, and the plan of a loan that is repaid', () => {
  const answers = {
    list: { loans: [], suits: [{ ...suit, progress: { code: 'settlement' } }] },
    settlement: { groups: [{ items: [{ key: 'repaid', number: 'LS1' }] }] },
  }
  expect(found({ view: 'settlement' }, answers)).toEqual(['S1', 'repaid'])
  expect(found({ view: 'ended' }, answers)).toEqual([])
  expect(found({}, answers)).toEqual(['S1'])
})

test('a debt that two suits in enforcement claim counts once', () => {
  const row = (total, isDebtRepeated) => ({ enforcement: { owed: { total } }, isDebtRepeated })
  const rows = [row('100.00'), row('60.00', true), row('5.50'), row()]
  expect(viewOf('enforcement').heading(rows)[0]).toContain(' 105.50 元')
  const [, mark] = viewOf('enforcement').columns.find(([name]) => name === '欠款与另案重复')
  expect(rows.filter(mark)).toEqual([rows[1]])
})

test.each([
  [{}, ['a', 'S1']],
  [{ view: 'loans' }, ['a']],
  [{ stage: 'any' }, ['S1']],
  [{ stage: 'enforcing' }, ['S1']],
  [{ view: 'unpaid' }, ['S1']],
  [{ stage: 'paid' }, []],
  [{ branch: '西区' }, ['S1']],
  [{ view: 'loans', branch: '西区' }, []],
  [{ within: 30 }, ['a']],
  [{ within: 29 }, []],
  [{ q: '王' }, ['a']],
  [{ q: 'ｌｓ２０２５' }, ['a']],
  [{ q: '(2026) 鲁9922' }, ['S1']],
])('the filter %j finds %j', (filter, keys) => expect(found(filter)).toEqual(keys))

test.each([
  ['review', undefined, 'filing'],
  ['supplement', undefined, 'filing'],
  ['fee', undefined, 'filing'],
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
  expect(suitStateBadge({ state: 'approved', filed: { stage: 'concluded' } }).tone).not.toBe('ok')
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
