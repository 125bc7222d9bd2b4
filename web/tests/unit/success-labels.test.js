// Renders single components with the least data that could earn a success label wrongly.
import assert from 'node:assert/strict'
import { test, vi } from 'vitest'
import { createSSRApp, ref } from 'vue'
import { renderToString } from 'vue/server-renderer'
import BulkJudgmentPage from '../../src/court/joint-hearing/BulkJudgmentPage.vue'
import BulkJudicialFindings from '../../src/court/joint-hearing/BulkJudicialFindings.vue'
import CaseJudgmentObstacles from '../../src/court/joint-hearing/CaseJudgmentObstacles.vue'
import RecordServiceOfJudgments from '../../src/court/joint-hearing/RecordServiceOfJudgments.vue'
import UploadSealedJudgments from '../../src/court/joint-hearing/UploadSealedJudgments.vue'
import JudgmentOrders from '../../src/party/JudgmentOrders.vue'
import LoanRecordList from '../../src/phone/LoanRecordList.vue'

const loaded = vi.hoisted(() => new Map())
vi.hoisted(() => {
  vi.stubGlobal('addEventListener', () => {})
  vi.stubGlobal('location', { origin: '', pathname: '/' })
})
vi.mock('vue-router', () => ({
  useRoute: () => ({ params: {}, query: { cases: 'bank/1' } }),
  useRouter: () => ({ replace: async () => {} }),
}))
vi.mock('../../src/court/joint-hearing/joint-hearing-cases', async (original) => ({
  ...(await original()),
  useJointHearingCaseLoader: () => ({ loaded, errors: new Map(), refresh: async () => {} }),
}))
vi.mock('../../src/common/use-load', () => ({ useLoad: () => ({ data: ref({ records: [] }) }) }))
vi.mock('../../src/phone/verify-evidence', () => ({}))
vi.mock('../../src/party/suit', () => ({ who: ref('您') }))

const render = (component, props) => {
  const app = createSSRApp(component, props)
  // Links and buttons are not registered here.
  app.config.warnHandler = () => {}
  return renderToString(app)
}

const SERVED = { party: 1, role: 'plaintiff', label: '银行', served_on: '2026-03-03' }
const UNSERVED = { parties: [SERVED, { party: 2, role: 'defendant', label: '甲' }] }
const UNFINISHED = [{ has_paper: false }, { is_confirmed: false }, UNSERVED]
const judgedCase = (changes) => ({
  organisation: 'bank',
  reference: '1',
  stage: 'done',
  defendants: ['甲'],
  obstacles: [],
  judgment: { has_paper: true, is_confirmed: true, parties: [SERVED], ...changes },
})

test('never says 「已办完」: of a case that has left the list with a step undone', async () => {
  const show = (changes) => {
    loaded.set('bank/1', judgedCase(changes))
    return render(BulkJudgmentPage)
  }
  assert.match(await show({}), /已办完 1 件/)
  for (const changes of UNFINISHED) assert.doesNotMatch(await show(changes), /已办完/)
})

test('never says 「判项已确认，判决书已送达」: without paper, confirmation or service', async () => {
  const show = (changes) => render(CaseJudgmentObstacles, { courtCase: judgedCase(changes) })
  assert.match(await show({}), /判项已确认，判决书已送达/)
  for (const changes of UNFINISHED) assert.doesNotMatch(await show(changes), /判项已确认/)
})

test('never says 「均已送达」: of no judgment, or with one party unserved', async () => {
  const show = (...cases) => render(RecordServiceOfJudgments, { cases })
  assert.match(await show(judgedCase({})), /均已送达/)
  assert.doesNotMatch(await show(), /均已送达/)
  assert.doesNotMatch(await show(judgedCase({}), judgedCase(UNSERVED)), /均已送达/)
})

test('never says 「暂无待上传判决书的案件」: of a judgment reported without its paper', async () => {
  const show = (changes) => render(UploadSealedJudgments, { cases: [judgedCase(changes)] })
  assert.match(await show({}), /暂无待上传/)
  assert.doesNotMatch(await show({ has_paper: false }), /暂无待上传/)
})

test('never says 「暂无待认定的事项」: while a finding needs more than one click', async () => {
  const heard = { ...judgedCase({}), liabilities: [], topics: [] }
  const show = (...obstacles) => render(BulkJudicialFindings, { cases: [{ ...heard, obstacles }] })
  assert.match(await show(), /暂无待认定/)
  for (const code of ['finding', 'repayment'])
    assert.doesNotMatch(await show({ code }), /暂无待认定/)
})

const showOrders = (changes) =>
  render(JudgmentOrders, {
    paper: '判决书',
    orders: { total: '100.00', sums: [], liable: [], instalments: [], fee: {}, ...changes },
  })

test('never says 「不用还这笔钱」: to a defendant whom the orders do not name', async () => {
  assert.match(await showOrders({ liable: [{ part: 'none' }] }), /不用还这笔钱/)
  assert.doesNotMatch(await showOrders({}), /不用还/)
})

test('never says 「已人工核对」: of orders that were only stated', async () => {
  assert.match(await showOrders({ check_label: '已人工核对' }), /已人工核对/)
  const stated = await showOrders({ check_label: '未经比对', liable: [{ part: 'none' }] })
  assert.match(stated, /未经比对/)
  assert.doesNotMatch(stated, /已人工核对/)
})

test('never says 「没有要求还借款和利息」: when interest on repaid principal is due', async () => {
  const periods = ['自2026年3月2日起至2026年4月1日止，以本金100.00元为基数，按年利率5.4%']
  const later = { counted_until: '2026-03-01', later_interest: { periods, until: '实际清偿之日' } }
  assert.match(await showOrders({ total: '0.00' }), /没有要求还借款和利息/)
  assert.doesNotMatch(await showOrders({ total: '0.00', ...later }), /没有要求还/)
})

test('never says 「没有改过」: of an empty list of records', async () => {
  assert.match(await render(LoanRecordList), /和您有关的记录有 0 条/)
})
