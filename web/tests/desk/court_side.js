// A case from the court's side: the judge rules on what the bank asks, clerk and judge enter what
// the case system does not bring, and the bank's last days follow.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { addStaff } from '../filer.js'
import { fillService } from '../forms.js'
import * as world from '../world.js'
import { heading, narrow } from './calls.js'
import { SCAN, day, must, press, push, until } from './mending.js'
import { yu } from './rows.js'

const { COURT, checkPage, heldActs, sendNow } = world
let judge, clerk

const staff = async (role, person) => {
  const password = addStaff(`own-${role}`, '鲁9902', role, person)
  const page = await world.openPage(yu.context().browser(), `${COURT}/cases`)
  await world.signIn(page, `own-${role}`, password)
  return page
}
const asks = async ({ reference }, kind, answers = {}) => {
  const path = `suits/${reference}/motions`
  const said = { act: 'draft', kind, ...answers }
  let { motion } = await must('yu', path, said)
  for (const [who, act] of [
    ['yu', 'submit'],
    ['feng', 'approve'],
  ])
    ({ motion } = await must(who, `${path}/${motion.reference}`, {
      act,
      version: motion.version,
      confirm: act === 'approve',
    }))
  const state = async () => (await must('yu', `${path}/${motion.reference}`)).state
  await until(async () => (await state()) === 'received', `the receipt of the ${kind}`)
  return () => until(async () => (await state()) === 'accepted', `the answer to the ${kind}`)
}
const sheet = (page) => page.getByRole('dialog')
const type = async (page, values) => {
  for (const [label, value] of Object.entries(values)) {
    const field = sheet(page).getByLabel(label)
    const isChoice = (await field.evaluate((e) => e.tagName)) === 'SELECT'
    await (isChoice ? field.selectOption({ label: value }) : field.fill(value))
  }
}
const grant = async (name) => {
  await press(judge.getByRole('region', { name }), /^准许/)
  await judge.setInputFiles('input[type=file]', SCAN)
  await press(sheet(judge), '发出裁定书')
  await judge.getByRole('region', { name }).getByText('已准许').waitFor()
}
const rowOf = (page, name) => page.getByRole('table', { name: '送达' }).getByRole('row', { name })
const enters = (page, values = {}) =>
  sendNow(page, async () => {
    await type(page, values)
    await press(sheet(page), /^登记$/)
  })
const bankMayAppeal = async ({ reference }) =>
  JSON.stringify(await must('yu', `suits/${reference}/days`)).includes('决定是否上诉')

/** register: brings the loan's suit to its case number. */
export const playCourtSide = (loan, register) => {
  after(() => Promise.all([judge?.close(), clerk?.close()]))

  test('the judge sees an amendment beside his own recalculation, and grants it', async () => {
    ;[judge, clerk] = await Promise.all([staff('judge', '傅嘉懿'), staff('clerk', '钟衡')])
    await register(loan)
    // The contract's order pays all interest first, so only this split leaves the stated balance.
    const interest = { interest: '2200.00', penalty: '922.05' }
    const paid = { principal: '20000.00', ...interest, balance: '80000.00' }
    const occurred_at = new Date(Date.now() - 1000).toISOString()
    loan.add('loan.repayment', { note_no: loan.note, ...paid, occurred_at })
    await push([loan])
    const granted = await asks(loan, 'amendment')
    await judge.reload()
    await heading(judge, /件待处理$/)
    await checkPage(judge, 'court-cases')
    await narrow(judge, 'court-cases')
    await press(judge, '原告申请变更诉讼请求')
    const request = judge.getByRole('region', { name: /^变更诉讼请求/ })
    await request.getByText('本金：本院重算，差额 0.00').waitFor()
    await checkPage(judge, 'court-amendment')
    const amount = await request.getByRole('row', { name: '标的额' }).locator('b').innerText()
    await grant(/^变更诉讼请求/)
    await judge.getByText(`标的额 ${amount} 元`).waitFor()
    await granted()
  })

  test('a granted preservation is frozen thing by thing', async () => {
    await asks(loan, 'preservation', { amount: '50000.00', deposit: '尾号 1234 的存款账户' })
    await judge.reload()
    await grant(/^财产保全/)
    await clerk.goto(judge.url())
    await press(clerk, '登记查封、冻结')
    await type(clerk, { 截止日期: day(-364) })
    await checkPage(clerk, 'court-enter')
    await enters(clerk)
    await clerk.getByText(/查封、冻结至/).waitFor()
  })

  test("after the judgment each has his own last day, and the bank's follows a strike", async () => {
    await press(judge, '补录流程节点')
    await type(judge, { 流程节点: '作出裁判', 结果: '判决', '履行期限（生效后日数）': '10' })
    assert.ok(await sheet(judge).getByRole('button', { name: '登记' }).isDisabled())
    await judge.setInputFiles('input[type=file]', SCAN)
    await press(sheet(judge), '登记并发出文书')
    await heading(judge, /^判决尚未生效：未送达.*银行/)
    await clerk.reload()
    await press(rowOf(clerk, /银行/), '登记送达')
    await fillService(clerk)
    await press(sheet(clerk), /^登记$/)
    await press(heldActs(clerk), '撤销')
    await press(rowOf(clerk, /银行/), '登记送达')
    await fillService(clerk)
    await enters(clerk, { 送达方式: '电子' })
    await heading(clerk, '判决尚未生效：未送达林晓蓝')
    await until(() => bankMayAppeal(loan), "the bank's last day")
    await checkPage(clerk, 'court-judgment')
    await narrow(clerk, 'court-judgment')
    await sendNow(clerk, async () => {
      await press(clerk, '撤销登记“裁判文书送达”')
      await clerk.getByLabel('理由').fill('登到别的案件了')
      await press(clerk, '确认撤销')
    })
    await clerk.getByText('（已撤销）').waitFor()
    await until(async () => !(await bankMayAppeal(loan)), 'the end of that day')
  })

  test('the judge confirms the day of force that the program has computed', async () => {
    await press(clerk, '补录流程节点')
    await enters(clerk, { 流程节点: '变更审理程序', 结果: '小额诉讼程序' })
    for (const name of [/银行/, '林晓蓝']) {
      await press(rowOf(clerk, name), '登记送达')
      await fillService(clerk)
      await enters(clerk)
    }
    await heading(clerk, /生效，待法官确认$/)
    assert.equal(await clerk.getByRole('button', { name: /^确认/ }).count(), 0)
    await judge.reload()
    await sendNow(judge, () => press(judge, /^确认.*生效/))
    await heading(judge, /^判决已于.*生效$/)
    await checkPage(judge, 'court-in-force')
  })
}
