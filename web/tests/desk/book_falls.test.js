// tests/web/test_book_falls.py runs this.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { desk, submit } from '../case_page.js'
import { savedRows } from '../lists.js'
import { sees, tap } from '../party.js'
import { BANK, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const { PASSWORD, SUIT } = process.env
const browser = await openBrowser()
after(() => closeBrowser(browser))
const open = async (user, path) => {
  const page = await openPage(browser, `${BANK}${path}`)
  await page.setViewportSize({ width: 1366, height: 768 })
  await signIn(page, user, PASSWORD)
  return page
}

test('the report has the fall, and no column of 不详', async () => {
  const page = await open('fuhe', '/reports')
  await sees(page, '账面本金减少 80,500.00 元')
  const cash = page.getByRole('region', { name: '现金收回' })
  assert.doesNotMatch(await cash.innerText(), /已核销（元）|收回本金/)
  await checkPage(page, 'report-book-falls')
  await cash.getByRole('link', { name: '64,000.00' }).click()
  await sees(page, '账面本金减少明细')
  await sees(page, '54,000.00')
})

test('an undecided case offers the entry of its payment', async () => {
  const page = await open('jingban', `/suits/${SUIT}`)
  await sees(page, '账面减少 30,000.00 元，回款未登记')
  await checkPage(page, 'case-unentered-fall')
  await tap(page, '登记这笔回款')
  await submit(desk(page), { 到账日: '2026-05-20', 金额: '30000', 付款方: '阮青川' })
  await page.getByText('回款未登记').waitFor({ state: 'detached' })
})

test('the export shows its progress, and the rarest headings share a column', async () => {
  const page = await open('jingban', '/suits?view=all')
  await page.route('**/api/memos?cases=*', async (route) => {
    await sees(page, '正在读取：0 / 4 件')
    await route.continue()
  })
  const rows = await savedRows(page)
  const cells = rows.flatMap((row) => Object.entries(row)).filter(([, value]) => value)
  const own = cells.filter(([name]) => name.startsWith('导入的自设'))
  const shared = cells.filter(([name]) => name === '其余导入项')
  assert.equal(own.length + shared.flatMap(([, text]) => text.split('\n')).length, 225)
  assert.ok(Object.keys(rows[0]).length <= 256)
})
