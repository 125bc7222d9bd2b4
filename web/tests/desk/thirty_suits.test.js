// What thirty suits cost after their filing. tests/web/test_thirty_suits.py runs this. Each step
// begins afresh at the menu, as it would on another day. Signing in is not counted.
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { fill } from '../forms.js'
import { sees, tap } from '../party.js'
import * as hand from '../progress_table.js'
import { reloadUntil, until } from '../wait.js'
import { BANK, FOLDER, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const SUITS = JSON.parse(process.env.SUITS)
const ALL = SUITS.length
const DEFENDANTS = SUITS.flatMap((suit) => suit.defendants).length
const NAMESAKES = [SUITS[3], SUITS[17]]
const INPUTS_MAX = 200
const MANY = { timeout: 300_000 }
/** These depend on each judgment's wording, so they are no part of the total. */
const JUDGMENT_FIELDS = '登记判项：填写'
const browser = await openBrowser()
after(() => closeBrowser(browser))

/* --- counting --------------------------------------------------------------------------------- */

/** Runs in the page. A click, a filled field, a paste and a drop count 1, and a drop-down list 2. */
const reportInputs = () => {
  let filled
  const report = (n) => void window.countInputs(n)
  addEventListener('pointerdown', () => report(1), true)
  addEventListener('focusin', () => (filled = undefined), true)
  const countFilling = ({ target }) => {
    if (/radio|checkbox/.test(target.type) || target === filled) return
    if (target.type !== 'file') filled = target
    report(target.localName === 'select' ? 2 : 1)
  }
  for (const name of ['input', 'paste']) addEventListener(name, countFilling, true)
}
const costs = new Map([[JUDGMENT_FIELDS, 0]])
let account
const addInputs = (n) => account && costs.set(account, (costs.get(account) ?? 0) + n)

let officer
let hasFailed = false
const step = (name, run) =>
  test(name, async (t) => {
    if (hasFailed) return t.skip('an earlier step has failed')
    account = name
    try {
      await run()
    } catch (error) {
      hasFailed = true
      console.log(await officer?.locator('body').innerText())
      throw error
    }
  })

const openDesk = async (user) => {
  const page = await openPage(browser, BANK)
  await page.setViewportSize({ width: 1366, height: 768 })
  await signIn(page, user, process.env.PASSWORD)
  await page.getByRole('navigation', { name: '主菜单' }).getByText('诉讼案件').waitFor()
  await page.exposeFunction('countInputs', addInputs)
  await page.addInitScript(reportInputs)
  await page.evaluate(reportInputs)
  return page
}

/* --- a person's hand -------------------------------------------------------------------------- */

const day = (ahead) => new Date(Date.now() + 8 * 3600e3 + ahead * 864e5).toISOString().slice(0, 10)
const goToDay = async (ahead) => {
  writeFileSync(`${FOLDER}/clock`, `+${ahead}d`)
  const serverDay = async () => new Date((await fetch(BANK)).headers.get('Date')).getTime()
  await until(async () => (await serverDay()) > Date.now() + (ahead - 1) * 864e5, 'the new day')
  await officer?.context().close()
  officer = await openDesk('jingban')
}
const region = (name, page = officer) => page.getByRole('region', { name, exact: true })
const menu = (name, page = officer) => tap(page.getByRole('navigation', { name: '主菜单' }), name)
const tickAll = async () => {
  await officer.goto(BANK)
  await menu('诉讼案件')
  await sees(officer, `共 ${ALL} 件`)
  await officer.getByLabel('全选当前列出的案件').check()
}
const table = () => hand.progressTable(officer)
const openTable = async (name, shared) => {
  await tickAll()
  await hand.openProgressTable(officer, name, shared)
}
const dropDelivery = (folder, outcome) => hand.dropPapers(officer, `${FOLDER}/${folder}`, outcome)
const rowOf = (suit) => table().locator('tbody', { hasText: suit.contract })
const cell = (suit, label) => rowOf(suit).getByLabel(new RegExp(` ${label}$`))
const save = (count) => hand.saveProgress(officer, count)
const saveAndLeave = (count) => hand.saveProgressAndLeave(officer, count)
const chooseSuit = async (select, suit) => {
  const option = select.locator('option', {
    hasText: new RegExp(`${suit.contract}|${suit.number}`),
  })
  await select.selectOption(await option.first().getAttribute('value'))
}

/* --- the steps -------------------------------------------------------------------------------- */

step('登记已提交', async () => {
  await goToDay(10)
  await tickAll()
  await tap(region('批量移交'), '登记已提交')
  await fill(region('批量移交'), { 法院收件日: day(1) })
  await sees(officer, `已登记 ${ALL} 件`)
})

step('法院立案', async () => {
  await openTable('法院立案', { 立案日: day(5), 审理程序: '简易程序' })
  await dropDelivery('受理', `已对应 ${ALL - 2} 份，待选择 3 份`)
  await checkPage(officer, 'thirty-papers')
  const undecided = (number) => region('法院文书').getByRole('listitem').filter({ hasText: number })
  await undecided('民初999号').waitFor()
  for (const suit of NAMESAKES) {
    assert.equal(await cell(suit, '案号').inputValue(), '')
    await chooseSuit(undecided(suit.number).getByRole('combobox'), suit)
  }
  await saveAndLeave(`${ALL} 件`)
})

step('收到缴费通知', async () => {
  for (const name of ['下载立案材料', '登记已提交'])
    await region('批量移交').getByRole('button', { name }).waitFor({ state: 'detached' })
  await openTable('收到缴费通知', { 收到日: day(8), 费用种类: '一审受理费' })
  await dropDelivery('受理', `已对应 ${ALL} 份`)
  await tap(table(), '填入减半')
  await checkPage(officer, 'thirty-fees')
  await saveAndLeave(`${ALL} 件`)
})

step('登记缴费', async () => {
  await menu('诉讼费用')
  await reloadUntil(officer, officer.getByRole('heading', { name: `${ALL} 笔` }))
  await officer.getByLabel('全选', { exact: true }).check()
  await tap(officer, '登记缴费')
  await fill(officer, { 凭证号: '记-0112' })
  await sees(officer, `已登记 ${ALL} 笔`)
})

step('起诉状送达被告', async () => {
  await openTable('起诉状送达被告', { 送达日: day(8), 送达方式: '电子', 说明: '法院电话告知' })
  await cell(SUITS[0], '送达日').fill(day(0))
  await save(`${DEFENDANTS} 人`)
  await sees(table(), `已登记 ${DEFENDANTS - 1} 人。1 人未登记`)
  await sees(rowOf(SUITS[0]), '早于法院收件日')
  assert.equal(await cell(SUITS[0], '送达日').inputValue(), day(0))
  await checkPage(officer, 'thirty-refused')
  await cell(SUITS[0], '送达日').fill(day(9))
  await save('1 人')
  await sees(region('诉讼案件'), `已登记 ${DEFENDANTS} 人`)
})

step('收到开庭传票', async () => {
  await openTable('收到开庭传票', { 收到日: day(9), 开庭日: day(30) })
  const hours = SUITS.map((_, n) => `${9 + (n % 3)}:${n % 2 ? '30' : '00'}`)
  await hand.pasteCells(
    table()
      .getByLabel(/ 时间$/)
      .first(),
    hours,
  )
  assert.equal(
    await table()
      .getByLabel(/ 时间$/)
      .last()
      .inputValue(),
    hours.at(-1),
  )
  // The server stores the first row, but its answer is lost. The row is then sent again.
  const loseAnswer = (route) => route.fetch().then(() => route.abort())
  await officer.route('**/days', loseAnswer, { times: 1 })
  await save(`${ALL} 件`)
  await sees(table(), '无法连接服务器')
  officer.said.length = 0
  await saveAndLeave(`${ALL} 件`)
  await sees(officer, '其中 1 件此前已登记，未重复记录')
})

step('法院作出判决', async () => {
  await goToDay(70)
  await openTable('法院作出判决', { 判决日: day(32), 说明: '见判决书' })
  await saveAndLeave(`${ALL} 件`)
})

step('收到判决书', async () => {
  await openTable('收到判决书', { 收到日: day(35), 送达方式: '电子' })
  await dropDelivery('判决', `已对应 ${ALL} 份`)
  await saveAndLeave(`${ALL} 件`)
})

step('判决书送达被告', async () => {
  await openTable('判决书送达被告', { 收到日: day(36), 送达方式: '电子', 说明: '法院电话告知' })
  await saveAndLeave(`${DEFENDANTS} 人`)
})

step('登记判项', async () => {
  await officer.goto(BANK)
  await menu('诉讼案件')
  await officer.locator('a[href*="enter=judgment"]').first().click()
  const form = officer.getByRole('form', { name: '登记判项' })
  for (const waiting = new Map(SUITS.map((suit) => [suit.reference, suit])); waiting.size;) {
    const reference = () => new URL(officer.url()).pathname.split('/').at(-1)
    const suit = await until(() => waiting.get(reference()), 'the next judgment')
    waiting.delete(suit.reference)
    account = JUDGMENT_FIELDS
    const principal = form.getByLabel('本金', { exact: true })
    const isRead = async () =>
      (await principal.inputValue()).replace(/,|\.00/g, '') === suit.principal
    await until(isRead, `the principal of ${suit.contract}`)
    account = '登记判项'
    await form.locator('button[type=submit]').click()
  }
  await form.waitFor({ state: 'detached' })
})

step('判决或调解书生效', async () => {
  await openTable('判决或调解书生效', { 生效日: day(55), 说明: '法院电话告知' })
  await saveAndLeave(`${ALL} 件`)
})

step('起草执行申请书', async () => {
  await reloadUntil(officer, officer.getByRole('button', { name: `已裁判 ${ALL}` }))
  await tickAll()
  await tap(region('批量移交'), '起草执行申请书')
  await officer.getByText(`已提交复核 ${ALL} 件`).waitFor(MANY)
})

step('批准执行申请', async () => {
  const reviewer = await openDesk('fuhe')
  await menu('复核', reviewer)
  await tap(reviewer, '批量批准执行申请')
  const warnings = region('待确认的提醒', reviewer)
  await warnings.waitFor(MANY)
  await reviewer.getByText('正在读取').waitFor({ state: 'detached', ...MANY })
  for (const box of await warnings.getByRole('checkbox').all()) await box.check()
  await tap(reviewer, `批准 ${ALL} 件`)
  await fill(reviewer, {})
  await reviewer.getByText(`已批准 ${ALL} 件`).waitFor(MANY)
  await reviewer.context().close()
})

step('登记窗口提交', async () => {
  await tickAll()
  const bar = region('批量移交')
  await tap(bar, '下载执行材料')
  await bar.getByText(`已下载 ${ALL} 件`).waitFor(MANY)
  await tap(bar, '登记窗口提交')
  const buffer = readFileSync(`${FOLDER}/收件凭证.pdf`)
  const receipt = { name: '收件凭证.pdf', mimeType: 'application/pdf', buffer }
  await fill(bar, { 法院收件日: day(70), 收件凭证: receipt })
  await officer.getByText(`已登记 ${ALL} 件`).waitFor(MANY)
})

step('执行立案', async () => {
  await openTable('执行立案', {})
  const line = (suit) => [
    suit.enforcement,
    suit.defendants.join('、'),
    day(70).replaceAll('-', '/'),
  ]
  await hand.pasteProgressList(officer, [
    ['案号', '被执行人', '立案日期'],
    ...SUITS.toReversed().map(line),
  ])
  await sees(table(), `已对应 ${ALL - 2} 行`)
  await checkPage(officer, 'thirty-list')
  await officer.setViewportSize({ width: 390, height: 844 })
  await checkPage(officer, 'thirty-narrow')
  await officer.setViewportSize({ width: 1366, height: 768 })
  for (const suit of NAMESAKES)
    await chooseSuit(table().getByLabel(`第 ${ALL + 1 - SUITS.indexOf(suit)} 行对应的案件`), suit)
  await saveAndLeave(`${ALL} 件`)
})

test(`all steps together take at most ${INPUTS_MAX} inputs`, () => {
  account = undefined
  const fields = costs.get(JUDGMENT_FIELDS)
  costs.delete(JUDGMENT_FIELDS)
  const total = [...costs.values()].reduce((sum, n) => sum + n, 0)
  for (const [name, n] of costs) console.log(`${String(n).padStart(4)} ${name}`)
  console.log(`${total} inputs for ${ALL} suits, and ${fields} in the fields of 登记判项`)
  assert.ok(!hasFailed && total > ALL && total <= INPUTS_MAX)
})

test('more suits than the limit get the reason in place of the button', async () => {
  await officer.route('**/progress-steps', async (route) => {
    const json = await (await route.fetch()).json()
    await route.fulfill({ json: { ...json, suits_max: ALL - 1 } })
  })
  await tickAll()
  await sees(region('批量移交'), `登记进展每次最多 ${ALL - 1} 件`)
  assert.equal(await officer.getByRole('button', { name: '登记进展' }).count(), 0)
})
