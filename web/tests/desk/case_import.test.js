// A ledger's way from its upload to a supplied day. tests/e2e/test_case_import.py runs this.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { savedRows } from '../lists.js'
import { sees, tap } from '../party.js'
import { typedByUsers } from '../screen_text.js'
import { BANK, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const { PASSWORD, SHEET } = process.env
typedByUsers('officer', 'reviewer')
const browser = await openBrowser()
after(() => closeBrowser(browser))

const openImport = async (user) => {
  const page = await openPage(browser, `${BANK}/suits/import`)
  await signIn(page, user, PASSWORD)
  return page
}
const upload = async (page, text) => {
  await tap(page, '上传并预览')
  const file = { name: '台账.csv', mimeType: 'text/csv', buffer: Buffer.from(text) }
  await page.locator('input[type=file]').first().setInputFiles(file)
  await page.locator('main button[type=submit]').click()
}

test('a ledger is corrected, approved and imported', async () => {
  const officer = await openImport('officer')
  await upload(officer, SHEET.replace('连带', '连代'))
  await sees(officer, 'F4')
  await checkPage(officer, 'import-faults')
  await upload(officer, SHEET)
  await sees(officer, '复利年利率 6.525%')
  await checkPage(officer, 'import-preview')
  await tap(officer, '提交复核')
  await sees(officer, '待复核')

  const page = await openImport('reviewer')
  await tap(page, '查看')
  await tap(page, '批准导入')
  await page.locator('main button[type=submit]').click()
  await sees(page, '已导入 3 件')
  await checkPage(page, 'import-done')

  await officer.reload()
  await officer.getByRole('row', { name: '民初501号' }).getByRole('link').click()
  await sees(officer, '生效日不详')
  await checkPage(officer, 'import-undated')
  assert.doesNotMatch(await officer.locator('main').textContent(), /NaN|undefined/)
})

test('a memo is added, found and exported', async () => {
  const page = await openPage(browser, `${BANK}/suits`)
  await signIn(page, 'officer', PASSWORD)
  await page.getByPlaceholder('备注').fill('上门两次')
  await page.getByRole('link', { name: '池映雪' }).waitFor()
  const [row, ...others] = await savedRows(page)
  assert.deepEqual(
    [row['起诉金额（元）'], row['含此前的累计收回（元）'], others],
    [200000, 53000, []],
  )
  assert.match(row['备注'], /^2026-06-01 导入的备注：2023年上门两次\s/)
  await page.getByRole('link', { name: '池映雪' }).click()
  await sees(page, '累计收回')
  await page.getByRole('tab', { name: '备注' }).click()
  await sees(page, '<b>已搬家</b>')
  await tap(page, '添加备注')
  await page.locator('main textarea').fill('已约下周三面谈')
  await page.locator('main button[type=submit]').click()
  await page.locator('article', { hasText: '已约下周三面谈' }).waitFor()
  await tap(page, '更正金额')
  await checkPage(page, 'case-memos')
})
