// An officer, a clerk and an invented borrower type impossible and forbidden days. Each field keeps
// the text, says why it refuses it, and lets nothing be sent.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { openProgressTable, pasteCells, progressTable, saveProgress } from '../progress_table.js'
import { BANK, COURT, FOLDER, checkPage, openPage, signIn, signInPhone } from '../world.js'
import { Loan, approve, atStage, clerk, day, fileSuit, fill, must } from './mending.js'
import { press, until } from './mending.js'
import { goTo, playRows, yu } from './rows.js'

const loans = playRows([], ['plain', 'sued'])
const IMPOSSIBLE = ['2026-09-31', '2026-13-01', '2027/2/29']

/** Types key by key over the field's text, and leaves the field. */
const typeOver = async (input, text) => {
  await input.selectText()
  await input.pressSequentially(text)
  await input.press('Tab')
}
const isRefused = async (input, text, why) => {
  await typeOver(input, text)
  await input.page().getByRole('alert').getByText(why).first().waitFor()
  assert.equal(await input.inputValue(), text)
  assert.equal(await input.getAttribute('aria-invalid'), 'true')
}
const refusesImpossibleDays = async (input) => {
  for (const text of IMPOSSIBLE) await isRefused(input, text, '没有这一天')
}
/** Returns a list that collects the page's posts to such a path. */
const postsTo = (page, path) => {
  const posts = []
  page.on('request', (request) => {
    if (request.method() === 'POST' && path.test(request.url())) posts.push(request)
  })
  return posts
}

/** Returns the suit's reference once the bank's list has its case number. */
const sue = async ({ id }) => {
  const { reference } = await must('yu', `suits/${id}/draft`, {})
  await approve(reference)
  await fileSuit(reference)
  await atStage(reference, 'review')
  clerk('accept', reference)
  const isListed = async () => JSON.stringify(await must('yu', 'suits')).includes('民初')
  await until(isListed, 'the case number')
  return reference
}

test('a memo is saved neither with another day nor without its day', async () => {
  const posts = postsTo(yu, /memos$/)
  const path = `suits/${await sue(loans.sued)}`
  await goTo(yu, `/${path}`)
  const form = yu.getByRole('form', { name: '添加备注' })
  await form.getByRole('textbox', { name: '备注' }).fill('电话催收')
  await refusesImpossibleDays(form.getByLabel('提醒日'))
  await checkPage(yu, 'typed-days-memo')
  await press(form, '添加备注')
  await typeOver(form.getByLabel('提醒日'), day(-3).replaceAll('-', '/'))
  await press(form, '添加备注')
  await form.getByLabel('提醒日').waitFor({ state: 'detached' })
  assert.equal(posts.length, 1)
  assert.ok(JSON.stringify(await must('yu', `${path}/timeline`)).includes(day(-3)))
})

test('the calendar replaces a refused text, by mouse and by keys', async () => {
  await yu.getByRole('textbox', { name: '备注' }).fill('上门')
  const [input, calendar] = [yu.getByLabel('提醒日'), yu.getByRole('dialog', { name: '日历' })]
  const shows = async (text) => {
    await calendar.waitFor({ state: 'detached' })
    assert.equal(await input.inputValue(), text)
  }
  await isRefused(input, IMPOSSIBLE[0], '没有这一天')
  await input.click()
  await calendar.waitFor()
  await checkPage(yu, 'typed-days-calendar')
  await calendar.getByText('15', { exact: true }).click()
  await shows(`${day(0).slice(0, 8)}15`)
  await input.press('ArrowDown')
  await calendar.locator('td:focus').press('ArrowRight')
  await calendar.locator('td:focus', { hasText: '16' }).press('Enter')
  await shows(`${day(0).slice(0, 8)}16`)
})

test("the table of 登记进展 refuses a day in a shared field and in a row's cell", async () => {
  const posts = postsTo(yu, /days$/)
  await yu.goto(`${BANK}/suits`)
  await yu.getByRole('row', { name: /民初/ }).getByRole('checkbox').check()
  await openProgressTable(yu, '收到开庭传票', { 收到日: day(0), 法庭: '第三法庭' })
  const shared = progressTable(yu).getByLabel('开庭日', { exact: true })
  const cell = progressTable(yu).getByLabel(/ 开庭日$/)
  await refusesImpossibleDays(cell)
  await saveProgress(yu, '1 件')
  await cell.selectText()
  await cell.press('Delete')
  await pasteCells(cell, [`${day(-20)} 14:30`])
  await cell.press('Tab')
  await refusesImpossibleDays(shared)
  await saveProgress(yu, '1 件')
  await checkPage(yu, 'typed-days-table')
  await shared.clear()
  await saveProgress(yu, '1 件')
  await yu.getByText('已登记 1 件').waitFor()
  const { on, hour, room } = await until(async () => (await must('yu', 'hearings')).hearings[0])
  assert.deepEqual([posts.length, on, hour, room], [1, day(-20), '14:30', '第三法庭'])
})

test('a future 分案日期 does not become today', async () => {
  const page = await openPage(yu.context().browser(), `${COURT}/cases/pretrial`)
  await signIn(page, 'clerk-9902')
  await page.locator('dialog[open]').waitFor({ state: 'hidden' })
  const [{ organisation, reference }] = (
    await (await page.request.get(`${COURT}/api/pretrial`)).json()
  ).rows
  await page.goto(`${COURT}/cases/preparing?step=fee_paid#${organisation}/${reference}`)
  await page.getByRole('link', { name: /登记分案/ }).click()
  const input = page.getByLabel('分案日期')
  assert.equal(await input.inputValue(), day(0))
  await refusesImpossibleDays(input)
  await isRefused(input, day(-5), '不能晚于')
  await checkPage(page, 'typed-days-court')
  await page.getByRole('link', { name: /登记缴费/ }).click()
  await page.getByLabel('选择全部案件').check()
  const button = page.getByRole('button', { name: /^登记缴费/ })
  await isRefused(page.getByLabel('缴费日期'), day(-5), '不能晚于')
  assert.ok(await button.isDisabled())
})

test("the borrower's phone refuses a day of the past too", async () => {
  const [number, password] = [
    new Loan('0').item('loan.party').fields.id_number,
    'a long password of a borrower',
  ]
  await goTo(yu, `/loans/${loans.plain.id}`)
  await press(yu, '办理和解')
  const panel = yu.getByRole('region', { name: '和解状态' })
  await press(panel, '提出还款方案')
  await refusesImpossibleDays(panel.getByLabel('首期还款日'))
  await fill(panel, { 期数: '3', 首期还款日: day(-10) })
  await yu.getByRole('region', { name: '待答复方案' }).waitFor()
  const account = ['--config', `${FOLDER}/bank/config.yaml`, '--role', 'borrower', '--by', 'test']
  execFileSync(process.env.GUZHENG, ['account', 'add', ...account], {
    input: `${number}\n${password}\n`,
  })
  const phone = await openPage(yu.context().browser(), `${BANK}/phone`, 360)
  await signInPhone(phone, number, password)
  await press(phone, '银行提出了还款方案')
  await press(phone, '提出另一个方案')
  const posts = postsTo(phone, /events$/)
  await phone.getByLabel('期数').fill('6')
  const input = phone.getByLabel('首期还款日')
  await refusesImpossibleDays(input)
  await isRefused(input, day(1), '不能早于')
  await checkPage(phone, 'typed-days-phone')
  await press(phone, '算一算')
  await phone.locator('input[type=date]').fill(day(-12))
  assert.equal(await input.inputValue(), day(-12))
  await press(phone, '算一算')
  await phone.getByText(/分 6 期/).waitFor()
  assert.equal(posts.length, 1)
  assert.ok((await (await posts[0].response()).text()).includes(day(-12)))
})
