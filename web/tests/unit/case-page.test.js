// How the case's page joins its rows, and where it puts the server's actions.
import { expect, test, vi } from 'vitest'
import { furtherActions, progressMenu } from '../../src/bank/case/menus'
import { buildRows } from '../../src/bank/case/rows'
import { actionsAt, listStages } from '../../src/bank/case/stages'

vi.mock('../../src/bank/motions/motions', () => ({ TONES: {} }))

const act = (key, more) => ({ key, name: key, ...more })
const stage = (key, more) => ({
  ...{ key, name: key, state: '', tone: 'info' },
  ...{ says: [], facts: [], items: [], acts: [], ...more },
})
const row = (key, on, more) => ({ key, kind: 'event', on, what: key, ...more })
const build = (timeline, { history = [], edits = [], motions = [] } = {}) => {
  const page = { id: 'L', reference: 'S', history }
  return buildRows({
    page,
    timeline,
    stages: listStages(timeline),
    motions,
    edits,
    may: () => true,
  })
}
const keys = (list) => list.map(({ key }) => key)

test("the suit's own history stands under its own days, without the court's steps", () => {
  const at = '2026-10-12T10:00:00+08:00'
  const history = [
    { at: '2026-09-20', what: '还款' },
    { at, on: '2026-09-11', what: '送达被告（已撤销）' },
    { at, on: '2026-10-12', what: '作出裁判', is_in_course: true },
    { at, what: '起草' },
  ]
  const { rows } = build(
    { rows: [row('立案', '2026-10-01')] },
    { history, edits: [{ at, name: '地址' }] },
  )
  expect(rows.map(({ on, what }) => `${on} ${what}`)).toEqual([
    '2026-10-12 修改地址',
    '2026-10-12 起草',
    '2026-10-01 立案',
    '2026-09-20 还款',
    '2026-09-11 送达被告（已撤销）',
  ])
})

test('an action that nobody has placed stands in its row, or else under 更多', () => {
  const timeline = {
    rows: [row('判决', '2026-01-05', { stage: 'judgment' })],
    judged: [
      stage('money', { acts: [act('new_for_money')] }),
      stage('appeal', { acts: [act('new_for_appeal')] }),
      stage('new_stage', { acts: [act('new_for_it')] }),
    ],
  }
  expect(keys(furtherActions(listStages(timeline)))).toEqual(['new_for_money'])
  expect(build(timeline).rows.map(({ acts }) => keys(acts))).toEqual([
    ['new_for_appeal'],
    ['new_for_it'],
  ])
})

test('a payment has the actions and questions of its item, and no item is lost', () => {
  const items = [
    { key: 'R', on: '2026-03-01', amount: '5.00', says: '', acts: [act('take_back')] },
    { key: 'R/Q', says: '', is_counted_above: true, acts: [act('same')] },
    { key: 'other', on: '2026-02-01', amount: '1.00', says: '', acts: [] },
  ]
  const { rows, beside } = build({
    rows: [row('R', '2026-03-01', { kind: 'money' })],
    judged: [stage('money', { items }), stage('balance', { items: [{ key: 'stop', acts: [] }] })],
  })
  expect(keys(rows)).toEqual(['R', 'other'])
  expect([keys(rows[0].acts), keys(rows[0].questions), rows[0].isOpen]).toEqual([
    ['take_back'],
    ['R/Q'],
    true,
  ])
  expect(beside.flatMap((one) => keys(one.items))).toEqual(['stop'])
})

test('a row without a day asks for it, and is never given one', () => {
  const undated = {
    ...row('立案'),
    acts: [act('accepted', { event: 'enter' })],
  }
  const { rows } = build({ rows: [row('判决', '2024-12-02'), undated, row('起诉', '2024-01-05')] })
  const shown = rows[1]
  expect([shown.on, shown.remedies[0].name]).toEqual([undefined, '补填日期'])
})

test('登记进展 begins with what is due, then the likeliest, and keeps every event', () => {
  const days = { acts: ['a', 'b', 'c', 'd'].map((key) => act(key)), possible: ['a', 'c'] }
  const stages = listStages({
    judged: [stage('judgment', { tone: 'warn', acts: [act('agreement', { main: true })] })],
  })
  const { now, others } = progressMenu(days, stages, { likely: ['d', 'c'] })
  expect([keys(now), keys(others)]).toEqual([
    ['agreement', 'c', 'a'],
    ['b', 'd'],
  ])
})

test('the question about deducted repayments is answered beside the debt', () => {
  const stages = listStages({ judged: [stage('balance', { acts: [act('deducted')] })] })
  expect(keys(actionsAt('debt', stages))).toEqual(['deducted'])
})

test('an entry that is only possible does not come before the likeliest event', () => {
  const days = { acts: [act('preserved')], possible: ['preserved'] }
  const judged = [stage('judgment', { acts: [act('judgment', { main: true })] })]
  expect(keys(progressMenu(days, listStages({ judged }), { likely: ['preserved'] }).now)).toEqual([
    'preserved',
    'judgment',
  ])
})

test("a payment that is not among the suit's receipts is not shown as recovered", () => {
  const items = ['R', 'other'].map((key) => ({ key, on: '2026-03-01', says: '', acts: [] }))
  const { rows } = build({
    rows: [row('R', '2026-03-01', { kind: 'money' })],
    judged: [stage('money', { items })],
  })
  expect(rows.map((one) => one.uncounted)).toEqual([undefined, '不另计入本案收回'])
})

test('a warning that no link answers is read without opening its row', () => {
  const warningsOf = (key, more) =>
    build({
      rows: [row('判决', '2026-01-05', { stage: 'judgment' })],
      judged: [stage(key, { tone: 'warn', says: ['请核对'], ...more })],
    }).rows[0].warnings
  expect(warningsOf('judgment')).toEqual(['请核对'])
  expect(warningsOf('enforcement')).toEqual(['请核对'])
  expect(warningsOf('judgment', { tone: 'info' })).toEqual([])
  expect(warningsOf('judgment', { acts: [act('judgment', { main: true })] })).toEqual([])
  expect(warningsOf('appeal', { until: '2026-01-20' })).toEqual([])
})

test('a lapsed freeze is marked although another one holds', () => {
  const { rows } = build({
    rows: [row('查封', '2026-01-05', { stage: 'preservation' })],
    course: [stage('preservation', { tone: 'bad', state: '部分保全已失效', says: '' })],
  })
  expect(rows[0].marks).toEqual([{ word: '部分保全已失效', tone: 'bad' }])
})
