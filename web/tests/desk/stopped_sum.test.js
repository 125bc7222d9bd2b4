// The pages of a stopped sum, and the officer's balance. tests/web/test_further_orders.py runs this.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { desk } from '../case_page.js'
import { sees, tap } from '../party.js'
import { typedByUsers } from '../screen_text.js'
import { BANK, checkPage, closeBrowser, openBrowser } from '../world.js'
import { openPage, signIn, signInPhone } from '../world.js'

const { SUIT, PASSWORD, PHONE_PASSWORD, NUMBER, TODAY } = process.env
typedByUsers('officer', 'feng')
const browser = await openBrowser()
after(() => closeBrowser(browser))

test('the phone names no sum, and says whom to ask', async () => {
  const page = await openPage(browser, `${BANK}/phone/`, 360)
  await signInPhone(page, NUMBER, PHONE_PASSWORD)
  await sees(page, '银行正在核对金额')
  const fee = await page.locator('.fee').innerText()
  assert.match(fee, /诉讼费.*\d\.\d\d.*交给法院\s期限是/)
  const line = await page.locator('.pay').first().innerText()
  assert.doesNotMatch(line.replace(fee, ''), /\d\.\d\d/)
  await checkPage(page, 'stopped-phone')
})

test('the officer finds the case and enters its balance', async () => {
  const page = await openPage(browser, `${BANK}/suits?stage=stopped`)
  await signIn(page, 'officer', PASSWORD)
  await sees(page, '文书另有判项')
  await checkPage(page, 'stopped-list')
  await page.goto(`${BANK}/suits/${SUIT}?view=course`)
  await sees(page.getByRole('region', { name: '当前欠款', exact: true }), '暂计至')
  await checkPage(page, 'stopped-case')
  const stage = desk(page)
  await tap(page.getByRole('region', { name: '当前欠款' }), '核定余额')
  await stage.getByLabel('核定基准日').fill(TODAY)
  await stage.getByLabel(/^本金/).fill('600')
  await stage.getByRole('radio', { name: '按判项' }).check()
  await stage.getByLabel('理由').fill('按执行法院的计算')
  await stage.locator('input[type=file]').setInputFiles({
    name: '裁定.png',
    mimeType: 'image/png',
    buffer: await page.screenshot(),
  })
  await checkPage(page, 'stopped-form')
  await stage.locator('button[type=submit]').click()
  await sees(page.getByRole('region', { name: '余额核定' }), '调减')
  await checkPage(page, 'stopped-entered')
})
