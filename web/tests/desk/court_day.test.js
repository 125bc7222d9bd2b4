// A clerk's morning by keyboard alone. tests/web/test_court_day.py has filed the suits.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { savedRows } from '../lists.js'
import * as world from '../world.js'
import { typedByUsers } from '../screen_text.js'

typedByUsers('clerk')

const { COURT, checkPage, heldActs } = world
const { PASSWORD, ID_NUMBER } = process.env
const SINGLES = Number(process.env.SINGLES)
const SUITS = 50
const SAMPLE = 6
const browser = await world.openBrowser()
const page = await world.openPage(browser, `${COURT}/`)
after(() => world.closeBrowser(browser))

let presses = 0
const press = async (key, button) => {
  await page.getByRole('button', { name: button }).waitFor()
  await page.keyboard.press(key)
  presses++
}
const sendHeldActs = () => page.clock.fastForward(10_000)

test('fifty suits are accepted after their sample, with a dozen keys', async () => {
  await page.clock.install()
  await world.signIn(page, 'clerk', PASSWORD)
  await press('b', '批量登记')
  await press('Enter', '抽取样本')
  await page.getByText(`抽查 ${SAMPLE} 件，已登记 0 件`).waitFor()
  await checkPage(page, 'court-batch')
  await page.setViewportSize({ width: 390, height: 844 })
  await checkPage(page, 'court-batch-390')
  await page.setViewportSize({ width: 1440, height: 900 })
  const drawn = await page.locator('tbody').first().locator('td:nth-child(2)').allInnerTexts()
  const saved = await savedRows(page)
  assert.deepEqual([saved.length, saved.filter((row) => row['抽查']).length], [SUITS, SAMPLE])
  await page.evaluate(() => document.activeElement.blur())
  await press('Enter', '审查抽中的申请')
  for (const reference of drawn) {
    await page.getByText(`编号 ${reference}`, { exact: true }).waitFor()
    await press('a', '登记立案')
  }
  await page.waitForURL('**/batches')
  await sendHeldActs()
  await press('a', `登记其余 ${SUITS - SAMPLE} 件`)
  await press('z', '撤销')
  await press('a', `登记其余 ${SUITS - SAMPLE} 件`)
  await heldActs(page).getByText('批量登记').waitFor()
  await sendHeldActs()
  await page.getByText('暂无可批量登记的申请').waitFor()
  assert.equal(presses, 12)
})

// With GUZHENG_SOAK there are fifty. What is left of five minutes is the clerk's time to read.
test('suits are reviewed one after another, with one key each', async () => {
  const own = await world.openPage(browser, `${COURT}/`)
  await world.signIn(own, 'bai', PASSWORD)
  await own.getByRole('button', { name: '开始审查' }).waitFor()
  const ask = async (path) => (await own.request.get(`${COURT}/api/${path}`)).json()
  const { filings } = await ask('inbox?view=decide')
  const begin = performance.now()
  await own.keyboard.press('Enter')
  for (const { reference } of filings) {
    await own.getByText(`编号 ${reference}`, { exact: true }).waitFor()
    await own.keyboard.press('a')
  }
  await own.waitForURL(`${COURT}/`)
  console.log(`${filings.length} reviewed in ${(performance.now() - begin).toFixed()} ms`)
  await own.getByRole('heading', { name: '暂无待审查的申请', level: 1 }).waitFor()
  assert.equal((await ask('counts')).approved, SINGLES)
  await own.context().close()
})

test('an identity number finds its suit and appears in no address', async () => {
  const addresses = []
  page.on('request', (request) => addresses.push(request.url()))
  await page.keyboard.type('/无此人\n')
  await page.getByRole('heading', { name: '无匹配结果', level: 1 }).waitFor()
  await page.locator('[role=search] input').fill(ID_NUMBER)
  await page.keyboard.press('Enter')
  await page.getByText('找到 1 件').waitFor()
  assert.ok(![page.url(), ...addresses].join().includes(ID_NUMBER))
  await page.locator('nav').getByRole('link', { name: '立案审查' }).click()
  await page.getByRole('button', { name: '批量登记' }).waitFor()
})

test('a suit that awaits a supplement names the reasons and the party at the top', async () => {
  await page.goto(`${COURT}/filings/ccb.sd/RETURNED`)
  await page.getByText(/补正事项：请补交清晰/).waitFor()
  assert.match(await page.title(), /^晨露花店 - 固证/)
  await checkPage(page, 'court-asked')
})
