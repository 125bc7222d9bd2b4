// An officer offers a plan, an invented borrower answers with another on a phone, and the reviewer
// agrees in the worklist.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { BANK, FOLDER, checkPage, openPage, signInPhone } from '../world.js'
import { Loan, day, fill, press } from './mending.js'
import { feng, goTo, playRows, yu } from './rows.js'

const NUMBER = new Loan('0').item('loan.party').fields.id_number
const PASSWORD = 'a long password of a borrower'
const NOT_DUE = '欠款里有本金 100,000.00 元还没有到期'
// Only the first instalment of interest is overdue.
const { loan } = playRows([], ['loan'], ({ loan }) => {
  const end = day(-120)
  loan.set('loan.contract', { 'term.end': end, repayment_method: '按期付息到期还本' })
  loan.set('loan.drawdown', { 'term.end': end })
  const first = loan.item('loan.repayment_plan').fields
  loan.add('loan.repayment_plan', { ...first, instalment: '2', due_date: end, interest: '1800.00' })
  first.principal = '0.00'
})
const heading = (page, name) => page.getByRole('heading', { name }).waitFor()
let phone

test('the officer offers a plan', async () => {
  await goTo(yu, `/loans/${loan.id}`)
  await press(yu, '办理和解')
  const panel = yu.getByRole('region', { name: '和解状态' })
  await press(panel, '提出还款方案')
  await fill(panel, { 期数: '3', 首期还款日: day(-10) })
  await yu.getByRole('region', { name: '待答复方案' }).getByText('分 3 期').waitFor()
})

test('the borrower proposes another, and a refusal keeps what was typed', async () => {
  const account = ['--config', `${FOLDER}/bank/config.yaml`, '--role', 'borrower', '--by', 'test']
  execFileSync(process.env.GUZHENG, ['account', 'add', ...account], {
    input: `${NUMBER}\n${PASSWORD}\n`,
  })
  phone = await openPage(yu.context().browser(), `${BANK}/phone`, 360)
  await signInPhone(phone, NUMBER, PASSWORD)
  await press(phone, '银行提出了还款方案')
  await heading(phone, '银行提出了还款方案')
  await checkPage(phone, 'settlement-phone-offer')
  await press(phone, '同意方案')
  await phone.getByText(NOT_DUE).waitFor()
  await press(phone, '再想一想')
  await press(phone, '提出另一个方案')
  await phone.getByText(NOT_DUE).waitFor()
  await phone.getByLabel('期数').fill('99')
  await phone.getByLabel('首期还款日').fill(day(-12))
  await phone.getByLabel('首期还款额').fill('5000')
  await press(phone, '算一算')
  await phone.getByRole('alert').getByText('1 至 60').waitFor()
  await phone.evaluate(() => (document.documentElement.style.fontSize = '200%'))
  await checkPage(phone, 'settlement-phone-form')
  await phone.getByLabel('期数').fill('6')
  await phone.getByRole('alert').waitFor({ state: 'detached' })
  await press(phone, '算一算')
  await phone.getByText(/分 6 期.*首期 5,000.00/).waitFor()
  await phone.getByText(NOT_DUE).waitFor()
  await press(phone, '发给银行')
  await heading(phone, '正在等银行答复')
})

test('the reviewer agrees from the to-do list, and both sides see the plan', async () => {
  await goTo(feng, '/today')
  await press(feng, '查看方案')
  await heading(feng, '1 件和解待处理')
  await checkPage(feng, 'settlement-worklist')
  await press(feng, '同意方案')
  await press(feng.getByRole('form'), '同意方案')
  await heading(feng, '暂无待处理的和解')
  await press(feng, '查看详情')
  const plan = feng.getByRole('region', { name: '达成的方案' })
  await plan.getByText('待还 5,000.00').waitFor()
  assert.equal(await plan.locator('tbody tr').count(), 7)
  await checkPage(feng, 'settlement-panel')
  await phone.reload()
  await heading(phone, /下一次.*5,000.00 元/)
})
