// The judge cannot confirm his own wording without the flat, and the clerk cannot enter a service
// without its way. tests/web/test_mortgage_rights.py leads the suit here.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { fillService } from '../forms.js'
import { sees, tap } from '../party.js'
import { typedByUsers } from '../screen_text.js'
import { COURT, checkPage, closeBrowser, openBrowser, openPage, sendNow, signIn } from '../world.js'

const { CASE, PASSWORD, TODAY, A, B } = process.env
typedByUsers('judge', 'clerk')
const browser = await openBrowser()
after(() => closeBrowser(browser))

const openCase = async (name) => {
  const page = await openPage(browser, `${COURT}/${CASE}`)
  await signIn(page, name, PASSWORD)
  return page
}

test('an unread priority is counted, and the form leads to it', async () => {
  const judge = await openCase('judge')
  const part = judge.getByRole('region', { name: '判项', exact: true })
  await tap(part, '确认判项')
  await tap(part, '修改判项')
  for (const name of ['按合同约定，含复利', '按合同约定，不含复利'])
    await part.getByRole('radio', { name }).waitFor()
  await part.getByRole('radio', { name: '已填入表中' }).check()
  await sees(part, '还有 1 项待填写')
  await tap(part, '确认判项')
  const priority = part.locator('[data-key="priority.1"]')
  await priority.locator('input:focus').waitFor()
  assert.doesNotMatch(await priority.innerText(), /选填/)
  await checkPage(judge, 'unread-priority')
  await priority.getByRole('radio', { name: '支持', exact: true }).check()
  await tap(part, '确认判项')
  await sees(part, /^已人工核对$/)
})

test('a service needs its way and its day, and 公告 is preset after a published complaint', async () => {
  const clerk = await openCase('clerk')
  const form = clerk.getByRole('dialog', { name: '补录流程节点' })
  const send = form.getByRole('button', { name: '登记', exact: true })
  const row = (name) => clerk.getByRole('table', { name: '送达' }).getByRole('row', { name })
  for (const name of [/银行/, RegExp(`^${B}`)]) {
    await tap(row(name), '登记送达')
    assert.equal(await form.getByLabel('送达日期').inputValue(), '')
    await form.getByLabel('送达日期').fill(TODAY)
    assert.ok(await send.isDisabled())
    await fillService(clerk)
    await sendNow(clerk, () => send.click())
    await row(name).getByText('未送达').waitFor({ state: 'detached' })
  }
  await tap(row(RegExp(`^${A}`)), '登记送达')
  assert.equal(await form.getByLabel('送达方式').inputValue(), 'publication')
  assert.ok(await send.isDisabled())
  await form.getByLabel('公告刊登日期').fill(TODAY)
  await checkPage(clerk, 'service-by-publication')
  await sendNow(clerk, () => send.click())
  await sees(clerk, '6月5日刊登公告，7月5日期满')
})
