// What thirty suits cost after their filing. tests/web/test_thirty_suits.py runs this. Each step
// begins afresh at the menu, as it would on another day. Signing in is not counted.
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { fill, fillField } from '../forms.js'
import { sees, tap } from '../party.js'
import { until } from '../wait.js'
import { BANK, FOLDER, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const SUITS = JSON.parse(process.env.SUITS)
const ALL = SUITS.length
const NAMESAKES = [SUITS[3], SUITS[17]]
const INPUTS_MAX = 200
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
const costs = new Map()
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
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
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
const table = () => region('登记进展')
const openTable = async (name, shared) => {
  await tickAll()
  await tap(region('批量移交'), '登记进展')
  await officer.getByRole('menuitem', { name, exact: true }).click()
  const fields = table().getByRole('group', { name: '共同内容' })
  await fields.waitFor()
  for (const [label, value] of Object.entries(shared)) await fillField(fields, label, value)
}
const paste = async (into, lines) => {
  const text = lines.map((cells) => `${[cells].flat().join('\t')}\r\n`).join('')
  await officer.evaluate((copied) => navigator.clipboard.writeText(copied), text)
  await into.click()
  await officer.keyboard.press('Control+V')
}
const pasteList = (lines) => paste(table().getByLabel('粘贴清单'), lines)
const rowOf = (suit) => table().locator('tbody', { hasText: suit.contract })
const cell = (suit, label) => rowOf(suit).getByLabel(new RegExp(` ${label}$`))
const save = (count) =>
  table()
    .getByRole('button', { name: `登记 ${count}` })
    .click()
const saveAndLeave = async (count) => {
  await save(count)
  await sees(region('诉讼案件'), `已登记 ${count}`)
}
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
  await openTable('法院立案', {})
  const line = (suit) => [suit.number, suit.defendants.join('、'), day(5).replaceAll('-', '/')]
  await pasteList([['案号', '被告', '立案日期'], ...SUITS.toReversed().map(line)])
  await sees(table(), `已对应 ${ALL - 2} 行`)
  await checkPage(officer, 'thirty-list')
  for (const suit of NAMESAKES)
    await chooseSuit(table().getByLabel(`第 ${ALL + 1 - SUITS.indexOf(suit)} 行对应的案件`), suit)
  await saveAndLeave(`${ALL} 件`)
})

step('起诉状送达被告', async () => {
  await openTable('起诉状送达被告', { 送达日: day(8), 送达方式: '电子', 说明: '法院电话告知' })
  await cell(SUITS[0], '送达日').fill(day(0))
  await save(`${ALL + 3} 人`)
  await sees(table(), `已登记 ${ALL + 2} 人。1 人未登记`)
  await sees(rowOf(SUITS[0]), '早于法院收件日')
  assert.equal(await cell(SUITS[0], '送达日').inputValue(), day(0))
  await checkPage(officer, 'thirty-refused')
  await cell(SUITS[0], '送达日').fill(day(9))
  await save('1 人')
  await sees(region('诉讼案件'), `已登记 ${ALL + 3} 人`)
})

step('收到开庭传票', async () => {
  await openTable('收到开庭传票', { 收到日: day(9), 开庭日: day(30) })
  const hours = SUITS.map((_, n) => `${9 + (n % 3)}:${n % 2 ? '30' : '00'}`)
  await paste(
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
  await tap(region('批量移交'), '登记进展')
  await checkPage(officer, 'thirty-menu')
  await officer.getByRole('menuitem', { name: '收到判决书' }).click()
  await table().getByLabel('粘贴清单').waitFor()
  await officer.setViewportSize({ width: 390, height: 844 })
  await checkPage(officer, 'thirty-narrow')
})

test(`all steps together take at most ${INPUTS_MAX} inputs`, () => {
  console.table(Object.fromEntries(costs))
  const total = [...costs.values()].reduce((sum, n) => sum + n)
  console.log(`${total} inputs for ${ALL} suits`)
  assert.ok(total <= INPUTS_MAX)
})
