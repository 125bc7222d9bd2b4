// Statements of payments for several cases. tests/web/test_tell_together.py runs this.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { fill } from '../forms.js'
import { sees } from '../party.js'
import { typedByUsers } from '../screen_text.js'
import { BANK, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const { FOLDER, OFFICER, REVIEWER } = process.env
typedByUsers('yu', 'feng')
const browser = await openBrowser()
after(() => closeBrowser(browser))

const enter = async (path, user, password) => {
  const page = await openPage(browser, BANK + path)
  await page.setViewportSize({ width: 1366, height: 768 })
  await signIn(page, user, password)
  return page
}
const region = (page, name) => page.getByRole('region', { name, exact: true })
const button = (within, name) => within.getByRole('button', { name, exact: true })
const RECEIPT = {
  法院收件日: new Date(Date.now() + 8 * 3600e3).toISOString().slice(0, 10),
  收件凭证: {
    name: '收件凭证.pdf',
    mimeType: 'application/pdf',
    buffer: readFileSync(`${FOLDER}/收件凭证.pdf`),
  },
}

test('two statements go to the counter together, and a third from its case', async () => {
  const officer = await enter('/today', 'yu', OFFICER)
  await sees(officer, '告知执行法院')
  await checkPage(officer, 'tell-today')
  await officer.goto(`${BANK}/suits?stage=untold`)
  await sees(officer, '共 3 件')
  await officer.getByLabel('全选当前列出的案件').check()
  const bar = region(officer, '批量移交')
  await button(bar, '起草履行情况说明').click()
  await bar.getByText('已提交复核 3 件').waitFor()

  const reviewer = await enter('/review/applications', 'feng', REVIEWER)
  await button(reviewer, '批准 3 件').click()
  assert.match(await reviewer.getByRole('row', { name: '岑望舒' }).innerText(), /尚欠88,000\.00元/)
  await checkPage(reviewer, 'tell-review')
  await button(reviewer, '批准 3 件').click()
  await reviewer.getByText('已批准 3 件').waitFor()

  await officer.getByRole('row', { name: '岑望舒' }).getByRole('checkbox').press('Space')
  await button(bar, '下载履行情况说明').click()
  await sees(bar, '已下载 2 件')
  await button(bar, '登记窗口提交').click()
  await checkPage(officer, 'tell-hand-in')
  await fill(bar, RECEIPT)
  await bar.getByText('已登记 2 件').waitFor()

  await officer.getByRole('row', { name: '岑望舒' }).getByRole('link').first().click()
  const next = region(officer, '下一步')
  await button(next, '登记窗口提交').waitFor()
  await sees(next, '拍卖望江路1号住宅')
  assert.equal(await next.getByText('起草履行情况说明').count(), 0)
  await checkPage(officer, 'tell-case')
  await button(next, '登记窗口提交').click()
  await fill(next, RECEIPT)
  await next.getByText('告知执行法院').waitFor({ state: 'detached' })
})
