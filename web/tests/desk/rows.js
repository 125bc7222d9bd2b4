// How a row of a table of sentences is played: an officer and a reviewer, each in a window.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { unfold, waitUnfolded } from '../case_page.js'
import { bringIfAsked, keepAccount } from '../robot.js'
import { BANK, closeBrowser, openBrowser, openPage, signIn } from '../world.js'
import { Loan, SCAN, act, at, day, demand, fill, must, now, press, push, until } from './mending.js'

export let yu, feng

/** Without loading the pages anew, which would take most of the time. */
export const goTo = async (page, path) => {
  await page.evaluate((to) => {
    history.pushState({}, '', to)
    dispatchEvent(new PopStateEvent('popstate', { state: {} }))
  }, path)
}
export const open = async (page, loan) => {
  await goTo(page, '/robots/flows')
  await now(page).waitFor({ state: 'detached' })
  await goTo(page, `/suits/${loan.id}`)
  await now(page).waitFor()
  await unfold(page)
}
/** Waits until 待办事项, the case's page and the list of cases agree on this next step. */
export const hasNextStep = (reference, kind) =>
  until(async () => {
    const { duties } = await must('yu', 'today?order=kind&duties=all&open=all')
    const first = duties.flatMap((row) => row.loans ?? row).find((row) => row.suit === reference)
    const { next } = await must('yu', `suits/${reference}/days?next=todo`)
    const { steps } = await must('yu', 'today/steps')
    const said = [first, next.todo, steps[reference]].map((step) =>
      [step?.kind, step?.act, step?.to, step?.on].join(),
    )
    return first?.kind === kind && new Set(said).size === 1
  }, `the next step ${kind}`)
export const title = (page, name) => now(page).getByRole('heading', { name, level: 2 }).waitFor()
export const draftButton = (page) =>
  now(page).getByRole('button', { name: /^(起草诉讼|提交复核|重新起草)$/ })
export const draft = async (loan, ends = /版待另一人复核/) => {
  await draftButton(yu).click()
  await title(yu, ends)
  loan.reference = (await must('yu', `suits/${loan.id}`)).reference
}
export const explain = (here, why = '已经核对，记录无误') =>
  act(here, '不修改，说明理由', { 理由: why })
export const KNOWN = { 信息来源: '本人确认' }
/** An act whose demand then goes, at once or when the courts have signed. */
export const mends = (name, values) => async (here) => {
  await press(here, name)
  await fill(here, values)
  await here.waitFor({ state: 'detached' })
}
/** The same on the loan's page, which opens that very form and leads back. */
export const mendsThere = (name, values) => async (here, loan) => {
  await press(here, name)
  await yu.waitForURL(/\/loans\//)
  await fill(yu.locator('main'), values(loan))
  await now(yu).waitFor()
  await here.waitFor({ state: 'detached' })
}
/** The reviewer changes settings, by the same link. */
export const mendsSettings = (says, values) => async (_, loan) => {
  await open(feng, loan)
  await press(demand(feng, says), '前往设置修改')
  await feng.waitForURL(/\/settings/)
  await fill(feng.locator('main'), { ...values, 修改原因: '对照合同' })
  await now(feng).waitFor()
  await open(yu, loan)
}
/** A damaged original shows only once it is linked. */
export const drafted = (loan) => draft(loan, /第 1 版有 \d 处待处理/)
export const attaches =
  (more = {}) =>
  async (here) => {
    await act(here, '补充证据', { 文件: SCAN, 发生日期: day(40), ...more })
  }
/** A party or a guarantee that was added has to be proved too. */
export const draftProved = async (loan) => {
  const { demands } = await until(async () => {
    const page = await must('yu', `suits/${loan.id}`)
    return !page.now.is_unsigned && page.now
  }, 'the cosignatures')
  for (const { code, words } of demands) if (code === 'proof') await attaches()(demand(yu, words))
  await draft(loan)
}
/** Robots are sent for what the other systems say of the loan. */
export const sendRobots = async (loan) => {
  for (const system of ['信贷台账', '影像平台', '客户系统']) await keepAccount(system)
  await must('yu', 'robots/collect', { contracts: [loan.no] })
}
export const robotsBring = (loan, resultOf) =>
  until(async () => {
    await bringIfAsked(resultOf)
    return (await must('yu', `loans/${loan.id}/collected`)).state === 'done'
  }, 'the robots')
/** One flow brings something, and the others nothing. */
export const collected = (flow, resultOf) => async (loan) => {
  await sendRobots(loan)
  await robotsBring(loan, (task) => (task.flow === flow ? resultOf(loan, task) : { values: {} }))
  await until(async () => (await must('yu', `loans/${loan.id}/collected`)).record, 'its record')
}
export const inLedger = (values, more) =>
  collected('loan-ledger', (loan) => ({
    values: { 合同: { 合同编号: loan.no, ...values }, ...more?.(loan) },
  }))
export const inCustomers = (file, more, unknown) =>
  collected('customer', () => ({
    values: { 客户: [{ 档案: { 客户名称: '林晓蓝', 证件号码: WHO, ...file }, ...more }] },
    unknown,
  }))

const WHO = new Loan('0').item('loan.party').fields.id_number
export const callIn = (loan) => {
  const later = { 'term.end': day(-300) }
  const plan = loan.item('loan.repayment_plan').fields
  loan.set('loan.contract', { ...later, repayment_method: '等额本金' })
  loan.set('loan.drawdown', later)
  loan.set('loan.repayment_plan', { principal: '50000.00' })
  const last = { instalment: '2', due_date: day(-300), principal: '50000.00', interest: '1800.00' }
  loan.add('loan.repayment_plan', { ...plan, ...last })
}
const GUARANTOR = {
  role: '保证人',
  name: '冯远山',
  id_type: '居民身份证',
  id_number: '379999197403180179',
  phone: '15430000002',
  address: '山东省云汀市青棠区望海街2号',
  occurred_at: at(330),
}
export const guaranteed = (loan, more = {}) =>
  loan.add('loan.party', { ...GUARANTOR, ...more }, loan.item('loan.party').files)
export const GUARANTEE = {
  'guarantee.mode': '连带责任保证',
  'guarantee.months': '36',
  'guarantee.signed_on': day(330),
}

/** key: of its loan; spoil(loan); says: the demand's heading; then either mend(demand, loan) with
 * `paper`, what the draft's papers say afterwards, or end(demand, loan). Returns the loans by key,
 * with a plain one for each of `others`, which `spoilOthers(loans)` may alter. */
export const playRows = (rows, others, spoilOthers) => {
  const keys = [...others, ...rows.map((row) => row.key)]
  const loans = Object.fromEntries(keys.map((key) => [key, new Loan(key)]))
  spoilOthers?.(loans)
  let browser

  before(async () => {
    for (const row of rows) row.spoil?.(loans[row.key])
    await push(Object.values(loans))
    browser = await openBrowser()
    ;[yu, feng] = [
      await openPage(browser, `${BANK}/suits`),
      await openPage(browser, `${BANK}/suits`),
    ]
    await signIn(yu, 'yu')
    await signIn(feng, 'feng')
    await until(async () => {
      const listed = (await must('yu', 'suits')).loans
      for (const loan of Object.values(loans))
        loan.id = listed.find((row) => row.contract_no === loan.no)?.id
      return Object.values(loans).every((loan) => loan.id)
    }, 'all loans in the list')
    const isSigned = async ({ id }) =>
      !(await must('yu', `suits/${id}`)).findings.some((f) => f.code === 'unpublished')
    await until(() => isSigned(Object.values(loans).at(-1)), 'the courts')
  })
  after(() => closeBrowser(browser))

  for (const row of rows)
    test(`${row.key}: ${row.says}`, async () => {
      const loan = loans[row.key]
      await row.first?.(loan)
      await open(yu, loan)
      await row.opened?.(loan)
      const here = demand(yu, row.says)
      await waitUnfolded(here).catch(async () => assert.fail(await now(yu).innerText()))
      assert.doesNotMatch(await now(yu).innerText(), /guzheng|--|\.yaml|matters|branches/)
      if (row.end) return row.end(here, loan)
      await row.mend(here, loan)
      await draftProved(loan)
      const { papers } = await must('yu', `suits/${loan.id}/papers`)
      if (row.paper) assert.ok(JSON.stringify(papers).includes(row.paper), row.paper)
    })

  return loans
}
