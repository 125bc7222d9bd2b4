// A member of staff who looks up one loan in a ledger of tests/support/robots/front_ends, in the
// browser whose debugging port is given: front_end_person.mjs PORT LIBRARY CONTRACT USER PASSWORD.
import { chromium } from '../../web/node_modules/playwright-core/index.mjs'
import { isHeard } from './recorder_listening.mjs'

const [port, library, contract, user, password] = process.argv.slice(2)
const browser = await chromium.connectOverCDP(`http://127.0.0.1:${port}`)
const [context] = browser.contexts()
context.setDefaultTimeout(60_000)
const [page] = context.pages()

const seen = (where, text) => where.getByText(text, { exact: true }).filter({ visible: true })
/** Of a fixed column's two copies, the last lies on top. */
const press = (where, text) => seen(where, text).last().click()
const type = async (field, text) => {
  await field.click()
  await field.pressSequentially(text)
}
const fields = (where) => where.locator('input:not([type=checkbox])').filter({ visible: true })
const download = (click) => Promise.all([page.waitForEvent('download'), click()])

const inDialog = async () => {
  await press(page, '贷款台账查询')
  await type(fields(page).first(), contract)
  await Promise.all([page.waitForResponse(/no=YT/), press(page, /^查\s?询$/)])
  await isHeard(page)
  if (library === 'plain') await press(page, contract)
  await press(page, library === 'plain' ? '贷款明细' : '查看')
  await seen(page, /^JJ/).waitFor()
  for (const tab of ['还款明细', '担保信息', '催收记录', '影像资料']) {
    await isHeard(page)
    await press(page, tab)
  }
  await isHeard(page)
  for (const link of await seen(page, '下载').all()) await download(() => link.click())
}
const inAdmin = async () => {
  await press(page, '贷款台账')
  const frame = page.frameLocator('iframe[src*=loan]')
  await type(frame.getByPlaceholder(/^搜索/), contract)
  await Promise.all([page.waitForResponse(/q=YT/), press(frame, '搜索')])
  await isHeard(page)
  await press(frame, contract)
  await frame.getByText('借款合同.pdf').waitFor()
  await isHeard(page)
  await download(() => frame.getByText('借款合同.pdf').click())
}

await type(fields(page).first(), user)
await type(page.locator('input[type=password]'), password)
await press(page, /^登\s?录$/)
await page.locator('input[type=password]').waitFor({ state: 'hidden' })
await isHeard(page)
await (library === 'django' ? inAdmin() : inDialog())
await isHeard(page)
await browser.close()
