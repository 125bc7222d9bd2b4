// What an officer's morning costs. tests/web/test_daily_entries.py runs this.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { savedRows } from '../lists.js'
import { sees } from '../party.js'
import { typedByUsers } from '../screen_text.js'
import { reloadUntil } from '../wait.js'
import { BANK, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const [ENFORCED, JUDGED] = process.env.SUITS.split(' ')
typedByUsers('yu', 'feng')
const browser = await openBrowser()
after(() => closeBrowser(browser))
const page = await openPage(browser, `${BANK}/suits/${ENFORCED}`)
await page.setViewportSize({ width: 1366, height: 768 })
await signIn(page, 'yu', process.env.PASSWORD)

/** The page itself counts what a job takes: each click, and each field that is typed into. */
const countInputs = async (job) => {
  await page.evaluate(() => {
    const inputs = (window.inputs = new Set())
    addEventListener('pointerdown', (event) => inputs.add(event), true)
    addEventListener('input', ({ target }) => target.type === 'radio' || inputs.add(target), true)
  })
  await job()
  return page.evaluate(() => window.inputs.size)
}
const button = (name, within = page) => within.getByRole('button', { name, exact: true })
const choose = async (filter, name) => {
  await page.locator('.el-select', { has: page.getByLabel(filter, { exact: true }) }).click()
  await page.getByRole('option', { name }).click()
}
const listed = () => page.locator('td.name a').allInnerTexts()

test('a repayment takes five inputs', async () => {
  await sees(page, '103,000.00')
  const form = page.getByRole('form', { name: '登记回款' })
  const inputs = await countInputs(async () => {
    await button('登记回款').click()
    await form.getByLabel('到账日').fill('2026-12-10')
    await form.getByLabel('金额').fill('2000')
    await form.getByLabel('孔桂国').check()
    await checkPage(page, 'daily-receipt')
    await button('登记回款', form).click()
    await sees(page, '已登记回款 2,000.00 元')
    await sees(page, '101,000.00')
  })
  assert.equal(inputs, 5)
})

test("a court's idle cases take four inputs, and are summed, sorted and exported", async () => {
  await page.goto(`${BANK}/suits`)
  await sees(page, '共 6 件')
  await reloadUntil(page, page.getByText('收到还款'))
  await checkPage(page, 'daily-list-all')
  const inputs = await countInputs(async () => {
    await choose('法院', '青棠区法院')
    await choose('最近进展', '3 个月无进展')
    await sees(page, /共 3 件，欠款合计 1,4[\d,.]+ 元.*已收回至少 12,000\.00 元（1 件不详）/)
  })
  assert.equal(inputs, 4)
  await button('最近进展').click()
  await button('最近进展').click()
  await page.locator('th.lines[aria-sort=descending]').waitFor()
  assert.equal((await listed())[0], '曹立芳')
  await checkPage(page, 'daily-list-idle')
  await button('已收回（元）').click()
  const rows = await savedRows(page)
  assert.deepEqual(
    rows.map((row) => [row['已收回（元）'], row['最近进展'], row['法院']]),
    [
      [12000, '终结本次执行', '云汀市青棠区人民法院'],
      [0, '裁判生效', '云汀市青棠区人民法院'],
      ['不详', '申请执行，日期不详（2024-12-23 以后）', '云汀市青棠区人民法院'],
    ],
  )
  await page.setViewportSize({ width: 390, height: 844 })
  await checkPage(page, 'daily-list-390')
  await page.setViewportSize({ width: 1024, height: 768 })
  await checkPage(page, 'daily-list-1024')
  await page.setViewportSize({ width: 1366, height: 768 })
})

test('the tabs are stages, and released addresses still open', async () => {
  await page.goto(`${BANK}/hearings`)
  await sees(page, '未指定出庭人员')
  assert.deepEqual(await listed(), ['许秀玉'])
  const tabs = page.getByRole('group', { name: '贷款和案件分类' }).getByRole('button')
  assert.equal(
    (await tabs.allInnerTexts()).join(),
    '全部 6,待起诉 0,批量立案 0,审理中 2,已裁判 1,执行中 3,已结束 0',
  )
  await page.goto(`${BANK}/suits?view=unpaid`)
  await sees(page, '共 4 件')
  await page.getByRole('navigation', { name: '主菜单' }).getByText('报表').click()
  await sees(page, '按起诉时间统计')
})

test('an application that lacks the last day for payment asks for it', async () => {
  await page.goto(`${BANK}/suits?stage=undated`)
  const row = page.getByRole('row', { name: /严英春.*履行期限不详.*缺少履行期限届满日/ })
  await row.waitFor()
  await page.goto(`${BANK}/suits/${JUDGED}?motion=enforcement`)
  await page.getByLabel('履行期限届满日').fill('2025-01-02')
  await sees(page.locator('.top .line'), '履行期限不详')
  await button('补填日期，申请执行', page.getByRole('form')).click()
  await page.getByLabel('财产线索').first().waitFor()
  await sees(page, '到期未付103,000.00元')
  await sees(page.locator('.top .line'), '待申请执行')
})
