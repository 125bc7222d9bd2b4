// 待办事项, the list and the search on a small screen. tests/web/test_daily_entries.py runs this.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { savedRows } from '../lists.js'
import { sees } from '../party.js'
import { typedByUsers } from '../screen_text.js'
import { reloadUntil } from '../wait.js'
import { BANK, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const [ENFORCED] = process.env.SUITS.split(' ')
const SCREEN = { width: 1366, height: 768 }
typedByUsers('yu', 'feng')
const browser = await openBrowser()
after(() => closeBrowser(browser))
const page = await openPage(browser, `${BANK}/today`)
await page.setViewportSize(SCREEN)
await signIn(page, 'yu', process.env.PASSWORD)

test('ten tasks are in sight, one line each, and a task opens to its statute', async () => {
  const lines = page.locator('.duty')
  await reloadUntil(page, lines.getByText('百味农产品').first())
  await checkPage(page, 'busy-today')
  const boxes = await lines.evaluateAll((all) => all.map((one) => one.getBoundingClientRect()))
  assert.ok(boxes[9].bottom <= SCREEN.height, `the tenth task ends at ${boxes[9].bottom} px`)
  assert.ok(Math.max(...boxes.map(({ height }) => height)) < 40)
  assert.doesNotMatch(await page.locator('main').innerText(), /逾期后果：|依据：/)
  await lines.filter({ hasText: '孔海刚' }).getByRole('button').first().click()
  await sees(page, /依据：.*民事诉讼法/)
  await lines.getByRole('button', { name: /续行保全期限.*2 件/ }).click()
  await sees(page, 'AJ-206')
  await checkPage(page, 'busy-today-open')
  await page.setViewportSize({ width: 390, height: 844 })
  await checkPage(page, 'busy-today-390')
  await page.setViewportSize(SCREEN)
})

test('the cases with cash are filtered, summed and exported', async () => {
  await page.goto(`${BANK}/suits`)
  await sees(page, '共 16 件')
  await checkPage(page, 'busy-list')
  const doubtful = page.getByRole('row', { name: '可能已过期' }).locator('td.step a')
  assert.deepEqual(await doubtful.allInnerTexts(), ['申请续行保全'], 'a slow court is no loss')
  await page.locator('.el-select', { has: page.getByLabel('更多条件') }).click()
  await page.getByRole('option', { name: '有回款' }).click()
  await sees(page, /共 4 件，.*已收回 15\d,500\.00 元/)
  await checkPage(page, 'busy-list-cash')
  const names = (await savedRows(page)).map((row) => row['借款人'])
  assert.deepEqual(names.sort(), ['孔桂国', '曹立芳', '沈立', '田晓梅'].sort())
})

test('the search opens the only case that it finds, and lists several', async () => {
  const find = async (text) => {
    await page.getByLabel('查找姓名').fill(text)
    await page.keyboard.press('Enter')
  }
  const opens = () => page.waitForURL((url) => decodeURI(url.pathname) === `/suits/${ENFORCED}`)
  for (const text of ['孔桂国', '民初101号']) {
    await find(text)
    await opens()
    await page.goBack()
    await sees(page, '共 4 件')
  }
  await find('民初10')
  await sees(page, '8 件诉讼')
  await page.getByRole('main').getByRole('textbox').fill('孔桂国')
  await page.keyboard.press('Enter')
  await sees(page, '找到 1 笔贷款')
  await page.getByRole('link', { name: '孔桂国' }).click()
  await opens()
})
