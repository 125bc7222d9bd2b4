// A mortgaged old case, from its sheet to its auction. tests/web/test_mortgaged_case.py runs this.
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { desk, enterEvent, fromMenu, submit } from '../case_page.js'
import { fill } from '../forms.js'
import { sees, tap } from '../party.js'
import { typedByUsers } from '../screen_text.js'
import { until } from '../wait.js'
import { BANK, FOLDER, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const [HOUSE, LORRY] = ['望江路8号房产', '鲁Z12345号货车']
const SUIT = '台账1-0002'
const SOURCE = { 说明: '法院电话告知' }
const buffer = readFileSync(`${FOLDER}/回执.pdf`)
const PROOF = { 证明材料: { name: '回执.pdf', mimeType: 'application/pdf', buffer } }
typedByUsers('yu', 'feng')
const browser = await openBrowser()
after(() => closeBrowser(browser))
const openImport = async (user, password) => {
  const opened = await openPage(browser, `${BANK}/suits/import`)
  await opened.setViewportSize({ width: 1366, height: 768 })
  await signIn(opened, user, password)
  return opened
}
const page = await openImport('yu', process.env.PASSWORD)
const button = (within, name) => within.getByRole('button', { name, exact: true })
/** Each step needs the one before it. */
let hasFailed = false
const step = (name, job) =>
  test(name, async () => {
    assert.ok(!hasFailed, 'an earlier step has failed')
    await job().catch(async (error) => {
      hasFailed = true
      console.log((await page.locator('main').innerText()).replace(/\s+/g, ' '))
      throw error
    })
  })

step('the sheet is asked who its 担保人 are, and who owns the house', async () => {
  await page.locator('input[type=file]').setInputFiles(`${FOLDER}/台账.xlsx`)
  await sees(page, '请确认本列均为保证人')
  await page.getByLabel('选择抵押人').selectOption({ label: '“借款人”列' })
  await sees(page, '待核对')
  assert.ok(await button(page, '预览导入结果').isDisabled())
  await checkPage(page, 'mortgaged-columns')
  for (const box of await page.getByRole('checkbox').all()) await box.check()
  await tap(page, '预览导入结果')
  await sees(page, '可导入案件 1 件')
  await tap(page, '提交复核')
  await sees(page, '待复核')
  const reviewer = await openImport('feng', process.env.REVIEWERS_PASSWORD)
  await tap(reviewer, '查看')
  await tap(reviewer, '批准导入')
  await reviewer.locator('main button[type=submit]').click()
  await sees(reviewer, '已导入 1 项')
})

step('the parties show the house, and take a lorry without its day', async () => {
  await page.goto(`${BANK}/suits/${SUIT}`)
  await page.getByRole('tab', { name: /^当事人/ }).click()
  const parties = page.getByRole('tabpanel', { name: /^当事人/ })
  await sees(parties, new RegExp(`所有人：石青禾.*${HOUSE}`))
  await button(parties, '添加担保物').click()
  await submit(parties, {
    所有人: '邵峰',
    担保方式: '抵押',
    担保物: LORRY,
    登记: '不详',
    信息来源: '合同原件',
  })
  await sees(parties, LORRY)
  await checkPage(page, 'mortgaged-parties')
})

step('the application asks for each priority', async () => {
  await fromMenu(page, '向法院申请', '申请执行')
  await fill(desk(page), { [HOUSE]: /^支持/, [LORRY]: '不予支持' })
  const route = `${BANK}/api/suits/${SUIT}/motions`
  const ask = (url) => page.evaluate(async (to) => (await fetch(to)).json(), url)
  const { reference } = await until(async () => (await ask(route)).motions[0], 'the draft')
  const read = async (to) => [...new Uint8Array(await (await fetch(to)).arrayBuffer())]
  const paper = await page.evaluate(read, `${route}/${reference}/papers/1`)
  writeFileSync(`${FOLDER}/申请书.pdf`, Buffer.from(paper))
})

step('the house is sold, and its proceeds lower the debt', async () => {
  await page.goto(`${BANK}/suits/${SUIT}`)
  await enterEvent(page, '已申请执行', { 法院收件日: '2026-05-06', ...PROOF })
  await page.goto(`${BANK}/suits/${SUIT}?view=property`)
  const things = page.getByRole('tabpanel', { name: /^财产/ })
  const house = things.getByRole('row').filter({ hasText: HOUSE }).first()
  await sees(house, '抵押物')
  await button(things, `操作：${HOUSE}`).click()
  await things.getByRole('menuitem', { name: '登记挂拍', exact: true }).click()
  await submit(things, { 采取日: '2026-08-10', 届满日或拍卖日: '2026-09-10', ...SOURCE })
  for (const [name, values] of Object.entries({
    登记拍卖结果: { 结果: '成交', 成交价: '300000' },
    登记成交裁定: { 裁定生效日: '2026-09-25', 处置范围: '全部' },
    登记回款: { 到账日: '2026-10-20', 金额: '300000' },
  })) {
    await button(house, name).click()
    await submit(things, values)
  }
  await sees(page, '103,000.00')
  await checkPage(page, 'mortgaged-sold')
})
