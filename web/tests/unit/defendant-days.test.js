// What a defendant reads first on his phone, and what it says of repayments that it cannot list.
import { expect, test, vi } from 'vitest'
import { createSSRApp, ref } from 'vue'
import { renderToString } from 'vue/server-renderer'
import Home from '../../src/party/Home.vue'
import { served } from '../../src/party/suit'
import { describeUnlistedRepayments } from '../../src/phone/display-text'
import { buildSuitStageText } from '../../src/phone/suit-stage-text'

vi.hoisted(() => {
  vi.stubGlobal('addEventListener', () => {})
  vi.stubGlobal('location', { origin: '', pathname: '/' })
})
vi.mock('../../src/party/suit', () => ({
  who: ref('您'),
  isOpen: ref(true),
  isAskedToSettle: ref(false),
  foundRepayments: ref([]),
  submittedDocuments: ref([]),
  submittedDocumentsOfKind: () => [],
  served: ref(),
  suit: ref({ today: '2027-03-01', state: 'served', ways: [], court: {} }),
}))
vi.mock('../../src/party/rulings', () => ({ leadingRulings: ref([]), earlierRulings: ref([]) }))
vi.mock('../../src/party/session', () => ({ saveDraftAndSignOut: () => {} }))
vi.mock('../../src/party/CaseOutcome.vue', () => ({ default: () => null }))
vi.mock('../../src/party/DefendantSwitcher.vue', () => ({ default: () => null }))
vi.mock('../../src/party/LinkRow.vue', () => ({ default: () => null }))
vi.mock('../../src/party/Ruling.vue', () => ({ default: () => null }))
vi.mock('../../src/party/SettlementPrompt.vue', () => ({ default: () => null }))
vi.mock('../../src/common/HolidayNote.vue', () => ({ default: () => null }))

const ANSWER_BY = '2027-03-09'
const standing = (heardOn, before) => ({
  stage: 'hearing',
  hearing: { at: `${heardOn}T09:00:00+08:00`, room: '第一法庭', before },
  last_days: [{ code: 'answer', last: ANSWER_BY }],
  total: '100.00',
  amendments: [],
})

test('the phone puts the nearer day first, and says when a hearing has moved', () => {
  const show = (...hearing) => {
    const facts = { standing: standing(...hearing), role: 'borrower', pay_ground: 'claim' }
    const { headline, keyDates } = buildSuitStageText(facts, '2027-03-01')
    return [headline, ...keyDates.map((one) => one.lastDay)]
  }
  expect(show('2027-03-29')).toEqual(['银行起诉了您', ANSWER_BY, '2027-03-29'])
  expect(show('2027-03-05')).toEqual(['3月5日开庭', '2027-03-05', ANSWER_BY])
  expect(show('2027-03-29', { at: '2027-03-20T09:00:00+08:00' })[0]).toMatch('开庭改到')
})

test("the defendant's page puts the nearer day first", async () => {
  const show = async (heardOn) => {
    const rest = { claim: { total: '100.00' }, evidence: [], defendants: [] }
    served.value = { ...standing(heardOn), ...rest, answer_by: ANSWER_BY, served_on: '2027-02-22' }
    const app = createSSRApp(Home)
    app.config.warnHandler = () => {}
    return (await renderToString(app)).match(/开庭的日子|最晚在这天书面答复/g)
  }
  expect(await show('2027-03-29')).toEqual(['最晚在这天书面答复', '开庭的日子'])
  expect(await show('2027-03-05')).toEqual(['开庭的日子', '最晚在这天书面答复'])
})

test('a loan that has been repaid in part never has "no repayments"', () => {
  const loan = { drawn: '200000.00', left: '150000.00', payments: [] }
  const books = { on: '2026-03-15' }
  expect(describeUnlistedRepayments({ ...loan, books })).toMatch(/3月15日和更早.*还款明细/)
  expect(describeUnlistedRepayments({ ...loan, books, payments: [{}] })).toMatch('更早的还款')
  expect(describeUnlistedRepayments(loan)).toMatch(/以前的还款.*还款明细/)
  expect(describeUnlistedRepayments({ ...loan, payments: [{}] })).toBe('')
  expect(describeUnlistedRepayments({ ...loan, left: loan.drawn })).toMatch('还没有还款的记录')
})
