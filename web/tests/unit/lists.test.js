// Filtering and sorting of the bank's list of suits and of the court's inbox.
import { expect, test } from 'vitest'
import { joinRows, suitToListRow } from '../../src/bank/suits/rows'
import { parseSort, sortAfterClick, sortRows } from '../../src/bank/suits/sorting'
import {
  commonLabelOf,
  describeCaveats,
  describeRecovered,
  describeTotal,
  totalOf,
} from '../../src/bank/suits/total'
import {
  VIEWS,
  exportedColumns,
  filterRows,
  isInStage,
  isInView,
  rowsOfView,
} from '../../src/bank/suits/views'
import {
  CASE_STATES,
  RECORDS_CHANGED_BADGE,
  STAGES,
  suitStateBadge,
} from '../../src/common/case-states'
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

const sorted = (rows, sort, view = viewOf('all')) => sortRows(rows, view, parseSort(sort, view))

test.each(VIEWS.filter(({ key }) => key !== 'hearing'))('$key opens by the next step', (view) => {
  const due = { on: '2025-01-01' }
  const steps = [{ step: { rank: 2 } }, { step: { rank: 10 }, due }, { step: {} }]
  const rows = [...steps, { due }, { due: { on: '2029-01-01' } }, {}, { view: 'ended', due }]
  for (const sort of ['', 'no-such-column', 'constructor'])
    expect(sorted([...rows].reverse(), sort, view)).toEqual(rows)
})

test('the fees to pay include entered sums, and an unknown one is not zero', () => {
  const filing = { fee_open: '0.00' }
  const rows = [
    { stage: 'fee', filing, suit: { fee_to_pay: '2138.00' } },
    { stage: 'fee', filing: { fee_open: '50.00' } },
    { stage: 'fee', filing },
    { stage: 'received', filing },
  ]
  expect(viewOf('filing').sums(rows)).toContain('待缴诉讼费 2,188.00 元（另有 1 件金额不明）')
  expect(viewOf('filing').sums(rows.slice(3))).toContain('无待缴诉讼费')
})

test('the hearings open as a timetable', () => {
  const at = (on, hour, rank) => ({ hearing: { on, hour }, step: { rank } })
  const rows = [at('2026-03-02', '09:00', 3), at('2026-03-02', '14:00', 2), at('2026-11-01')]
  expect(sorted([...rows].reverse(), '', viewOf('hearing'))).toEqual(rows)
})

test.each([
  ['borrower', (borrower) => ({ borrower }), ['安然', '李明', '张三', '']],
  ['total', (total) => ({ total }), ['0.00', '9.50', '100.00', undefined]],
  ['due', (on) => ({ due: on && { on } }), ['2025-12-31', '2026-01-02', '2029-01-01', undefined]],
  ['step', (rank) => ({ step: rank && { rank } }), [1, 2, 10, undefined]],
  ['officer', (officer) => ({ suit: { officer } }), ['曹文博', '冯志强', '于雅静', undefined]],
  ['recovered', (recovered) => ({ suit: { recovered } }), ['0.00', '9.50', '100.00', undefined]],
  ['court', (court) => ({ court }), ['安平法院', '澜屿法院', '青棠法院', undefined]],
  [
    'progress',
    (day) => ({ suit: { last_progress: day?.endsWith('2') ? { after: day } : { on: day } } }),
    ['2025-12-31', '2026-01-02', '2026-02-01', undefined],
  ],
  ['lines', (reason) => ({ reason }), ['第 2 期', '第 10 期', '台账导入', '']],
  [
    'stage',
    (stage) => ({ stage, suit: /^(fee|enforcing)/.test(stage) && {} }),
    ['loan_stop', 'fee', 'enforcing', ''],
  ],
])('by %s, a row without a value is last in both directions', (column, toRow, values) => {
  const [a, b, c, none] = values.map(toRow)
  expect(sorted([none, b, c, a], column)).toEqual([a, b, c, none])
  expect(sorted([none, b, c, a], `-${column}`)).toEqual([c, b, a, none])
})

test('a click on a heading begins with the largest sum, and a second one turns the order', () => {
  const click = (sort, column) => sortAfterClick(parseSort(sort, viewOf('all')), column)
  expect([click('', 'total'), click('-total', 'total')]).toEqual(['-total', 'total'])
  expect([click('', 'step'), click('-total', 'due')]).toEqual(['-step', 'due'])
})

test('a row of 待办事项 lists exactly its cases, each once and with that item', () => {
  const item = { kind: '执行期限', act: '询问法院', on: '2026-01-05' }
  const todos = [
    { ...item, suit: 'S1', to: '/first' },
    { ...item, suit: 'S1', to: '/second' },
    { ...item, loan: 'repaid', who: '赵六', contract_no: 'LS9' },
  ]
  expect(found({ todo: 'key' }, { todos })).toEqual(['S1', 'repaid'])
  expect(found({ todo: 'key' }, { todos: [] })).toEqual([])
  const steps = { S1: { kind: '续行保全', to: '/other' } }
  expect(joinRows({ list, steps, todos })[1].step.to).toBe('/first')
})

test('the day of a right that a suit keeps only informs', () => {
  const dueOf = (group) =>
    joinRows({ list, todos: [{ suit: 'S1', on: TODAY, group, is_court: false }] })[1].due
  expect(['open', 'due'].map((group) => dueOf(group).onlyInforms)).toEqual([true, false])
})

test('a loan that the later sheet of its sub-branch lacks is questioned', () => {
  const loans = [
    { ...loan, id: 'old', books_on: '2026-01-31', is_lacking: true },
    { ...loan, id: 'new', books_on: '2026-02-28' },
    { ...loan, id: 'beside a supplement', books_on: '2026-01-31' },
  ]
  const questioned = joinRows({ list: { loans, suits: [] } }).filter((row) => row.reason)
  expect(questioned.map((row) => row.key)).toEqual(['old'])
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

const rowsOf = (suits, loans = []) => {
  const all = suits.map((one, i) => ({ ...suit, reference: `S${i}`, contract_no: `C${i}`, ...one }))
  return joinRows({ list: { loans, suits: all } })
}

test('a suit is idle from the same day three months earlier, unless it has ended or is to be heard', () => {
  const at = (last_progress, more) => ({
    last_progress: { what: '立案', ...last_progress },
    ...more,
  })
  const rows = rowsOf([
    at({ on: '2025-12-01' }),
    at({ after: '2024-05-26' }),
    at({}),
    at({ on: '2025-12-02' }),
    at({ on: '2024-01-01' }, { progress: { code: 'paid' } }),
    {},
    at({ on: '2024-01-01' }),
  ])
  rows.at(-1).hearing = { on: '2026-03-09' }
  expect(filterRows(rows, { q: '', idle: 3 }, TODAY)).toEqual(rows.slice(0, 3))
})

test('an unknown recovery is never filtered as none', () => {
  const last_progress = { what: '立案' }
  const rows = rowsOf([
    { last_progress, recovered: '1000.00' },
    { last_progress, recovered: '0.00' },
    { last_progress, recovered_since: '20.00' },
    { last_progress, recovered_since: '0.00' },
    { state: 'drafted' },
  ])
  const keys = (recovered) => filterRows(rows, { q: '', recovered }, TODAY).map(({ key }) => key)
  expect(['some', 'none', 'unknown'].map(keys)).toEqual([['S0', 'S2'], ['S1'], ['S2', 'S3']])
})

test('a label that most debts carry is said once, above the table', () => {
  const [unrated, rated] = [{ total: '1.00', lacks_rate: true }, { total: '1.00' }]
  const rows = rowsOf([...Array(4).fill({ owed: unrated }), ...Array(4).fill({ owed: rated })])
  expect([rows.slice(0, 7), rows, rows.slice(0, 1)].map(commonLabelOf)).toEqual([
    '利率不详',
    undefined,
    undefined,
  ])
  expect(describeCaveats(rows)).toEqual(['4 件的年利率或复利利率不详，相应利息未计入'])
})

test('an unknown recovery is never summed or exported as 0', () => {
  const last_progress = { what: '立案' }
  const rows = rowsOf([
    { last_progress, recovered: '1000.00' },
    { last_progress, recovered_since: '20.00' },
    { last_progress, owed: { omits_delay: true } },
    { state: 'drafted' },
  ])
  expect(
    [
      [0, 1],
      [0, 4],
      [2, 4],
      [3, 4],
    ].map((range) => describeRecovered(rows.slice(...range))),
  ).toEqual(['已收回 1,000.00 元', '已收回至少 1,020.00 元（2 件不详）', '已收回不详', ''])
  const [, cell] = exportedColumns(viewOf('all')).find(([name]) => name === '已收回（元）')
  expect(rows.map(cell)).toEqual(['1000.00', '不详', '不详', undefined])
  expect(describeCaveats(rows)).toEqual(['1 件的加倍利息未核算'])
})

test.each(STAGES)('a suit in the stage %s is under exactly one tab', (code) => {
  const tabs = VIEWS.filter((view) => !view.isFilter && view.key !== 'all')
  for (const row of rowsOf(
    ['filed', 'fee'].map((stage) => ({ progress: { code }, filed: { stage } })),
  ))
    expect(tabs.filter((view) => isInView(row, view))).toHaveLength(1)
})

test('a debt that starts from a balance says so', () => {
  const loan = { result: 'ready', owed: { total: '158100.00' } }
  const loans = [
    { ...loan, id: 'a', books_on: '2026-02-28' },
    { ...loan, id: 'b' },
  ]
  expect(rowsOf([], loans).map((row) => row.totalLabel)).toEqual(['按账面起算', undefined])
})

test('a total names the stopped, unknown and sold debts that it leaves out', () => {
  const rows = rowsOf([
    { owed: { total: '251451.32', is_estimate: true, remainder: { principal: '7.00' } } },
    { owed: { total: '0.00' } },
    { owed: { stopped: { total: '139310.00' } } },
    { owed: { stopped: {} } },
    { total: '80000.00', owed: { basis: 'unknown' } },
    { owed: { is_sold: true } },
  ])
  expect(totalOf(rows)).toEqual({
    sum: '251451.32',
    estimates: 1,
    omitted: [
      '2 件欠款待核定（其中 1 件暂计 139,310.00 元）',
      '1 件欠款不明',
      '1 件已转让',
      '1 件的未判本金 7.00 元',
    ],
  })
  expect(totalOf(rows.slice(2)).sum).toBeUndefined()
})

test('the debt of one loan counts once, however many rows show it', () => {
  const of = (total, more) => ({ contract_no: loan.contract_no, owed: { total }, ...more })
  const once = { sum: '100.00', estimates: 0, omitted: ['1 件欠款与另案重复'] }
  const dropped = of('100.00', { state: 'dropped' })
  expect(totalOf(rowsOf([dropped], [{ ...loan, owed: { total: '100.00' } }]))).toEqual(once)
  expect(totalOf(rowsOf([of('100.00'), dropped]))).toEqual(once)
  expect(totalOf(rowsOf([of('60.00'), of('40.00')]))).toEqual({ ...once, omitted: [] })
  const twice = rowsOf([of('100.00'), of('', { owed: { total: '60.00', is_repeated: true } })])
  expect(totalOf(twice)).toEqual(once)
  const [, mark] = viewOf('enforcement').columns.find(([name]) => name === '欠款与另案重复')
  expect(twice.filter(mark)).toEqual([twice[1]])
})

test.each(['fee', 'withdrawn'])('a suit on another note adds up in the stage %s too', (code) => {
  const of = (total, more) => ({ contract_no: 'C', owed: { total, is_separate: true }, ...more })
  const suits = [of('100.00'), of('60.00', { progress: { code } })]
  expect(totalOf(rowsOf(suits))).toMatchObject({ sum: '160.00', omitted: [] })
  const whole = { ...loan, contract_no: 'C', owed: { total: '170.00' } }
  expect(totalOf(rowsOf(suits, [whole])).sum).toBe('170.00')
  const ended = { progress: { code: 'withdrawn' }, owed: { total: '9.00', is_separate: false } }
  expect(totalOf(rowsOf([...suits, of('', ended), of('', ended)])).sum).toBe('169.00')
})

test('the title of an export states the total and what it leaves out', () => {
  const rows = rowsOf([{ owed: { total: '1000.00', is_estimate: true } }, { total: '80000.00' }])
  expect(describeTotal(totalOf(rows))).toBe(
    '欠款合计 1,000.00 元，其中 1 件为估算，未计入：1 件欠款不明',
  )
  expect(describeTotal(totalOf(rows.slice(1)))).toBe('无可合计的欠款，未计入：1 件欠款不明')
})

test('a claim or a fee without an amount is not 0', () => {
  const rows = rowsOf([{ total: '5.00' }, { progress: { code: 'fee' } }])
  expect(viewOf('filing').sums(rows)).toMatch(/5.00 元（另有 1 件金额不明）.*费 金额不明/)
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
  ['enforceable', undefined, 'judged'],
  ['suspended', undefined, 'enforcing'],
  ['enforcing', { is_sold: true, total: '5.00' }, 'enforcing'],
  ['enforcing', { is_sold: true }, 'ended'],
  ['paid', undefined, 'ended'],
  ['rejected', undefined, 'ended'],
])('a suit in the stage %s that is owed %j is under the tab %s', (code, owed, view) =>
  expect(suitToListRow({ state: 'approved', progress: { code }, owed }).view).toBe(view),
)

test('a paid suit names the delay interest that its balance left blank', () => {
  const paid = { state: 'approved', progress: { code: 'paid' }, case_number: '民初1号' }
  expect(suitToListRow({ ...paid, owed: { omits_delay: true } }).reason).toBe('加倍利息未核算')
  expect(suitToListRow({ ...paid, owed: {} }).reason).not.toContain('加倍利息')
})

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
  const inbox = [
    { supplement_due: '2026-03-01', hints: [], received_at: '9' },
    filing('2026-03-02', 'bad', '8'),
    filing('2026-03-02', 'warn', '7'),
    filing('2026-03-02', '', '5'),
    filing('2026-03-02', '', '6'),
    filing('2026-03-03', 'bad', '1'),
  ]
  const given = [...inbox].reverse()
  expect(sortFilingsByUrgency(given)).toEqual(inbox)
  expect(given[0]).toBe(inbox.at(-1))
})

test("a filer's reference stays one segment of the address", () =>
  expect(filingPagePath({ organisation: 'ccb.sd', reference: 'a/b?c' })).toBe(
    '/filings/ccb.sd/a%2Fb%3Fc',
  ))
