// From an approved suit to its case number by clicking, with a supplement on the way.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, afterEach, before, test } from 'node:test'
import { approveAnew, approvedSuit, clerkOf } from './cases.js'
import { reloadUntil } from './wait.js'
import {
  BANK,
  checkPage,
  closeBrowser,
  closePages,
  openBrowser,
  openPage,
  sendNow,
  signIn,
} from './world.js'

let browser
before(async () => (browser = await openBrowser()))
afterEach(() => closePages(browser))
after(() => closeBrowser(browser))

const open = async (name, path, width, answer) => {
  const page = await openPage(browser, `${BANK}/session`, width)
  if (answer) await page.route('**/api/filings', answer)
  await page.goto(BANK + path)
  await signIn(page, name)
  return page
}
const COURT_OF_WAITING = '鲁9922'
/** Bank, court and case system tell one another, on a machine that does much else. */

test('a suit is handed in, supplemented, registered and withdrawn', async () => {
  const reference = approvedSuit()
  const page = await open('yu', `/filings?case=${reference}`)
  const one = page.getByRole('complementary', { name: '案件详情' })
  const stage = (word) => page.locator('tr.on').getByText(word, { exact: true }).waitFor()

  await stage('待提交')
  await checkPage(page, 'filings-ready')
  await page.getByLabel('批次名称').fill('测试批次')
  await sendNow(page, () => page.getByLabel('批次名称').press('Enter'))
  await stage('法院审查中')
  await page.locator('[role=option]', { hasText: '测试批次' }).waitFor({ state: 'attached' })

  const reasons = ['identity_unclear', 'claims_unclear'].flatMap((r) => ['--reason', r])
  clerkOf(COURT_OF_WAITING, 'supplement', reference, ...reasons)
  await one.getByText('2 处问题须一并修改后一次提交。').waitFor()
  await one.getByText('诉讼请求（完整表述）').waitFor()
  assert.equal(await one.getByRole('button', { name: '提交补正材料' }).count(), 0)
  await checkPage(page, 'filings-supplement')

  approveAnew(reference)
  await page.reload()
  await sendNow(page, () => one.getByRole('button', { name: '提交补正材料' }).click())
  await stage('法院审查中')

  clerkOf(COURT_OF_WAITING, 'accept', reference)
  // The sandbox's case system soon has the fee paid.
  await stage(/^(待缴费|待送达)$/)
  await one.getByText('诉讼费', { exact: true }).waitFor()
  await checkPage(page, 'filings-fee')
  const change = ['--set', '/participants/0/phone=15400000000', '--text', '电话录错了']
  clerkOf(COURT_OF_WAITING, 'correct', reference, ...change)
  const told = one.getByText(/登记更正（资料）.*电话录错了/)
  await reloadUntil(page, told)
  assert.equal(await told.count(), 1)
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    one.getByRole('link', { name: '收件回执（文本）', exact: true }).first().click(),
  ])
  assert.equal(file.suggestedFilename(), 'receipt.txt')
  assert.match(readFileSync(await file.path(), 'utf8'), new RegExp(reference))

  assert.equal(await one.getByRole('button', { name: '撤诉' }).count(), 0, 'not by the officer')
  await withdraw(reference)
})

const withdraw = async (reference) => {
  const page = await open('feng', `/filings?case=${reference}`)
  await page.getByRole('button', { name: '撤诉', exact: true }).click()
  const dialog = page.getByRole('dialog')
  const send = dialog.getByRole('button', { name: '向法院提交撤诉申请' })
  assert.ok(await send.isDisabled(), 'not without the request')
  const give = (text) =>
    dialog
      .getByLabel(/签章后的撤诉申请书/)
      .setInputFiles({ name: 'a.pdf', mimeType: 'application/pdf', buffer: Buffer.from(text) })
  await give('no PDF')
  await send.click()
  await dialog.getByText('文件不是 PDF').waitFor()
  await checkPage(page, 'filings-withdraw')
  await give('%PDF-1.4\n%%EOF\n')
  await send.click()
  await page.locator('tr.on').getByText('撤诉申请已提交，待法院办理').waitFor()
}

test('no answer came: the court is asked, and nothing files again', async () => {
  const page = await open('yu', '/filings', 1440, async (route) => {
    const answer = await route.fetch()
    if (answer.status() !== 200) return route.fulfill({ response: answer })
    const board = await answer.json()
    Object.assign(board.cases[0], { stage: 'unknown', says: '正在向法院查询，不会重复提交' })
    return route.fulfill({ response: answer, json: board })
  })
  await page.getByText('正在向法院查询，不会重复提交').first().waitFor()
  await page.getByRole('button', { name: /正在向法院查询/ }).click()
  await page.locator('tr.on').getByText('结果待查').waitFor()
  assert.equal(await page.getByRole('button', { name: /^提交/ }).count(), 0)
})

for (const width of [768, 390])
  test(`it fits ${width} px`, async () => {
    const page = await open('yu', '/suits?view=trial', width)
    await page.locator('tbody button').first().click()
    await page
      .getByRole('complementary', { name: '案件详情' })
      .getByRole('heading')
      .first()
      .waitFor()
    await checkPage(page, `filings-${width}`)
  })

test('10,000 cases are drawn in part, and keys go through them', async () => {
  const page = await open('yu', '/filings', 1440, async (route) => {
    const answer = await route.fetch()
    if (answer.status() !== 200) return route.fulfill({ response: answer })
    const board = await answer.json()
    const [one] = board.cases
    const cases = Array.from({ length: 10000 }, (_, i) => ({
      ...one,
      stage: 'sending',
      reference: `${one.reference}-${String(i).padStart(5, '0')}`,
      borrower: '云汀市青棠区名字很长很长很长很长很长很长很长很长的农副产品经营部',
    }))
    return route.fulfill({ response: answer, json: { ...board, cases } })
  })
  await page.getByRole('button', { name: /^批量立案 100\d\d$/ }).waitFor()
  assert.ok((await page.locator('tbody tr').count()) < 200)
  await page.keyboard.press('j')
  await page.locator('tr.cursor[aria-rowindex="3"]').waitFor()
  const over = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)
  assert.ok(over <= 0)
})

test('a filter without cases says so and can be cleared', async () => {
  const page = await open('yu', '/filings?stage=withdrawn&officer=999')
  await page.getByText('暂无符合条件的案件').waitFor()
  await checkPage(page, 'filings-filtered')
  await page.getByRole('button', { name: '清除条件' }).click()
  await page.getByRole('table').waitFor()
})
