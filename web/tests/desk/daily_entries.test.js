// What an officer's morning costs. tests/web/test_daily_entries.py runs this.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import {
  checkAllActionsPlaced,
  countInputs,
  desk,
  enterEvent,
  eventRow,
  fromRowMenu,
} from '../case_page.js'
import { savedRows } from '../lists.js'
import { sees } from '../party.js'
import { typedByUsers } from '../screen_text.js'
import { reloadUntil } from '../wait.js'
import { BANK, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const [ENFORCED, JUDGED, , UNDATED, PENDING, , APPEALED, SETTLED] = process.env.SUITS.split(' ')
typedByUsers('yu', 'feng')
const browser = await openBrowser()
after(() => closeBrowser(browser))
const page = await openPage(browser, `${BANK}/suits/${ENFORCED}`)
await page.setViewportSize({ width: 1366, height: 768 })
await signIn(page, 'yu', process.env.PASSWORD)

const button = (name, within = page) => within.getByRole('button', { name, exact: true })
const choose = async (filter, name) => {
  await page.locator('.el-select', { has: page.getByLabel(filter, { exact: true }) }).click()
  await page.getByRole('option', { name }).click()
}
const listed = () => page.locator('td.name a').allInnerTexts()

test('a repayment takes five inputs', async () => {
  await sees(page, '103,000.00')
  const form = page.getByRole('form', { name: '登记回款' })
  const inputs = await countInputs(page, async () => {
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

test('a memo takes two inputs, and is taken back by keyboard', async () => {
  const inputs = await countInputs(page, async () => {
    await page.getByRole('textbox', { name: '备注' }).fill('电话联系保证人，答应月底前还 2 万元')
    await button('添加备注').click()
    await eventRow(page, '答应月底前').waitFor()
  })
  assert.equal(inputs, 2)
  await page.getByRole('textbox', { name: '备注' }).fill('写错了')
  await page.keyboard.press('Enter')
  await button('操作：备注', eventRow(page, '写错了')).focus()
  await page.keyboard.press('ArrowDown')
  await page.locator('[role=menuitem]:focus', { hasText: '删除备注' }).waitFor()
  await checkPage(page, 'daily-row-menu')
  await page.keyboard.press('Enter')
  await page.locator('form button[type=submit]:focus').waitFor()
  await page.keyboard.press('Enter')
  await eventRow(page, '写错了').waitFor({ state: 'detached' })
})

test('the first screen has the debt, the next step and the last five events', async () => {
  await page.reload()
  const rows = page.locator('.timeline > li')
  const parts = ['当前欠款', '下一步'].map((name) => page.getByRole('region', { name }))
  for (const part of [...parts, rows.nth(4)]) {
    const { y, height } = await part.boundingBox()
    assert.ok(y + height <= 768, `${part} ends ${y + height} px below the top`)
  }
  assert.match(
    await parts[0].innerText(),
    /101,000\.00[^]*累计收回\s+42,000\.00[^]*按10月31日台账余额续算/,
  )
  assert.match(
    await page.getByRole('region', { name: '贷款' }).innerText(),
    /青棠支行\s+代理律所\s+云汀正则/,
  )
  assert.ok((await page.locator('main .el-button--primary:not(.is-link):visible').count()) <= 1)
  assert.doesNotMatch(await page.locator('main').innerText(), /机器人|本行登记|所属案件/)
  await checkPage(page, 'case-enforced')
  await button('回款', page.getByRole('group', { name: '筛选动态' })).click()
  assert.deepEqual(await rows.locator('.title').allInnerTexts(), [
    '收到还款',
    '台账余额',
    '此前累计收回',
  ])
  await page.goto(`${BANK}/suits/${ENFORCED}?view=memos`)
  await eventRow(page, '答应月底前').waitFor()
  assert.equal(await rows.count(), 1)
})

test('every action of a case has a place, in each state', async () => {
  const suits = { ENFORCED, JUDGED, UNDATED, PENDING, APPEALED, SETTLED }
  for (const [name, suit] of Object.entries(suits)) {
    await page.goto(`${BANK}/suits/${suit}`)
    await page.locator('.timeline').waitFor()
    await button('登记进展').waitFor()
    if (name !== 'ENFORCED') await checkPage(page, `case-${name.toLowerCase()}`)
    await checkAllActionsPlaced(page, suit)
  }
  await page.setViewportSize({ width: 390, height: 844 })
  await checkPage(page, 'case-390')
  await page.setViewportSize({ width: 1366, height: 768 })
})

test("a court's idle cases take four inputs, and are summed, sorted and exported", async () => {
  await page.goto(`${BANK}/suits`)
  await sees(page, '共 8 件')
  await reloadUntil(page, page.getByText('收到还款'))
  await checkPage(page, 'daily-list-all')
  const inputs = await countInputs(page, async () => {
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
    '全部 8,待起诉 0,批量立案 0,审理中 2,已裁判 2,执行中 3,已结束 1,财产',
  )
  await page.goto(`${BANK}/suits?view=unpaid`)
  await sees(page, '共 5 件')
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

test('a hearing takes six inputs, and is the likeliest event of a pending case', async () => {
  await page.goto(`${BANK}/suits/${PENDING}`)
  await page.locator('.timeline').waitFor()
  await button('登记进展').click()
  assert.equal(await page.getByRole('menuitem').first().innerText(), '收到开庭传票')
  await checkPage(page, 'daily-menu')
  await page.keyboard.press('Escape')
  const inputs = await countInputs(page, async () => {
    await enterEvent(page, '收到开庭传票')
    await desk(page).getByLabel('收到日').fill('2026-12-10')
    await desk(page).getByLabel('开庭日').fill('2027-02-03')
    await desk(page).getByLabel('时间').fill('9:00')
    await checkPage(page, 'daily-hearing')
    await button('收到开庭传票', desk(page)).click()
    await eventRow(page, /2027-02-03.*09:00/).waitFor()
  })
  assert.equal(inputs, 6)
  await fromRowMenu(eventRow(page, '2027-02-03'), '撤销', { 理由: '登到别的案件了' })
  await eventRow(page, '2027-02-03').waitFor({ state: 'detached' })
})

test('an unknown day is shown as unknown, and is supplied in its row', async () => {
  await page.goto(`${BANK}/suits/${UNDATED}`)
  const row = eventRow(page, '已申请执行')
  await sees(row, '日期不详')
  assert.match(await page.getByRole('region', { name: '当前欠款' }).innerText(), /累计收回\s+不详/)
  await button('补填日期', row).click()
  await row.getByLabel('法院收件日').fill('2025-02-10')
  await row
    .locator('input[type=file]')
    .setInputFiles({ name: '回执.png', mimeType: 'image/png', buffer: await page.screenshot() })
  await row.locator('button[type=submit]').click()
  await eventRow(page, /2025-02-10\s*已申请执行/).waitFor()
})
