// Imported cases that lack days. tests/web/test_fifty_freezes.py runs this.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sees } from '../party.js'
import { typedByUsers } from '../screen_text.js'
import { until } from '../wait.js'
import { BANK, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

typedByUsers('yu', 'xue', 'feng')
const browser = await openBrowser()
after(() => closeBrowser(browser))
const page = await openPage(browser, `${BANK}/today`)
await page.setViewportSize({ width: 1366, height: 768 })
await signIn(page, 'yu', process.env.PASSWORD)
const lines = page.locator('.duty')

test('six freezes are red in the order of their last days, and the others take one line', async () => {
  await lines
    .filter({ hasText: '查封到期日待补' })
    .getByRole('link', { name: '44 件', exact: true })
    .waitFor()
  await checkPage(page, 'freezes-home')
  await lines.first().getByRole('button').first().click()
  await sees(page, 'AJ-2')
  assert.deepEqual(await page.locator('.member .when.urgent').allInnerTexts(), [
    '最迟11月20日',
    '最迟11月25日',
    '最迟12月1日',
    '最迟12月7日',
    '最迟12月14日',
    '最迟12月16日',
  ])
  await checkPage(page, 'freezes-home-open')
})

test('the line leads to the form for an end day', async () => {
  await page.goto(`${BANK}/today`)
  await lines.getByRole('button', { name: /查封到期日待补/ }).click()
  await page
    .locator('.member')
    .getByRole('link', { name: /补填到期日/ })
    .first()
    .click()
  const next = page.getByRole('region', { name: '下一步' })
  await next.getByRole('button', { name: /补填到期日/ }).click()
  await next.getByRole('combobox', { name: '到期日' }).fill('2027-06-30')
  await page.keyboard.press('Tab')
  await checkPage(page, 'freezes-form')
  await next
    .locator('input[type=file]')
    .setInputFiles(new URL('../../../tests/support/loans/scan.png', import.meta.url).pathname)
  await next.getByRole('button', { name: /补填到期日/ }).click()
  await next.getByText('查封到期日待补').waitFor({ state: 'detached' })
})

test('a recent judgment asks for the day on which the bank received it', async () => {
  await page.goto(`${BANK}/today`)
  await lines.getByRole('link', { name: /登记收到日/ }).click()
  await page.getByRole('region', { name: '下一步' }).getByText('上诉期不详').waitFor()
  await checkPage(page, 'recent-judgment')
  assert.doesNotMatch(await page.locator('main').innerText(), /生效日不详|可能已过/)
  assert.equal(await page.getByText('判决可能尚未生效').count(), 1)
})

test('the report leads to the day from which payments are entered here', async () => {
  const own = await openPage(browser, `${BANK}/reports?from=2026-11-14&to=2026-11-16`)
  await signIn(own, 'feng', process.env.REVIEWER_PASSWORD)
  await sees(own, '期间收回不详')
  await own.getByRole('link', { name: '设置起始日' }).click()
  await own.getByLabel('逐笔登记的起始日').fill('2026-11-01')
  await own.getByLabel('修改原因').fill('停用台账')
  await checkPage(own, 'payments-since')
  await own.getByLabel('修改原因').press('Enter')
  await sees(own, '已保存并生效。')
  // The loans are calculated again in the background.
  await until(async () => {
    await own.goto(`${BANK}/reports?from=2026-11-14&to=2026-11-16`)
    await sees(own, /今日在办/)
    return own.getByText('期间收回 0.00 元').first().isVisible()
  }, 'a plain total')
})

test('an unknown name says that it refuses its rows, until its meaning is chosen', async () => {
  await page.goto(`${BANK}/suits/import`)
  const rows =
    '合同编号,借款人,案号,经办支行,经办人,法院\nAJ-200,纪南星,(2024)鲁9902民初200号,青堂,老周,青棠法院'
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: '台账.csv', mimeType: 'text/csv', buffer: Buffer.from(rows) })
  const notes = page.getByRole('region', { name: '表中的用语' }).getByText('所在的行不能导入')
  await notes.first().waitFor()
  await checkPage(page, 'unknown-names')
  assert.equal(await notes.count(), 2)
  await page.getByLabel('“青堂”导入为').selectOption({ index: 1 })
  await notes.nth(1).waitFor({ state: 'detached' })
})
