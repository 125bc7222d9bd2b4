// One pass for each role over the demonstration. Officer, reviewer and clerk take an overdue loan to
// its case number by clicking alone; then come the operator, borrowers and an anonymous verifier.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, afterEach, before, test } from 'node:test'
import { showDetails } from './case_page.js'
import { issued } from './cases.js'
import { reloadUntil } from './wait.js'
import {
  BANK,
  COURT,
  CUSTOMERS,
  FOLDER,
  checkPage,
  closePages,
  openBrowser,
  openPage,
  sendNow,
  signIn,
  signInPhone,
} from './world.js'

let browser
before(async () => (browser = await openBrowser()))
afterEach(() => closePages(browser))
after(() => browser.close())

const at = async (address, name) => {
  const page = await openPage(browser, address)
  await signIn(page, name)
  // A reload before the answer would lose the session.
  await page.locator('dialog[open] input[name=password]').waitFor({ state: 'detached' })
  return page
}
const press = (page, name) => page.getByRole('button', { name }).click()
/** Bank, court and case system tell one another, on a machine that does much else. */
const COLLECTED_MS = 360000

test('officer, reviewer and clerk: an overdue loan gets a case number', async () => {
  const officer = await at(`${BANK}/suits`, 'yu')
  // No loan is ready before the robot, which starts with the demonstration, has collected its facts.
  const ready = officer.locator('tbody tr', { hasText: '可起诉' })
  await reloadUntil(officer, ready, COLLECTED_MS)
  await ready.getByRole('checkbox').first().check()
  const borrower = (await officer.locator('tr.chosen td.name a').innerText()).trim()
  await press(officer, '生成起诉材料')
  const drafted = officer.getByRole('region', { name: '生成起诉材料' })
  await drafted.getByText('已生成 1 件').waitFor()
  const reference = await drafted.getByRole('link').innerText()

  const reviewer = await at(`${BANK}/`, 'feng')
  await reviewer.getByRole('navigation', { name: '待复核' }).getByText(borrower).first().click()
  await reviewer.locator(`a[href$="${reference}"]`).waitFor()
  const approved = reviewer.waitForResponse((answer) => answer.request().method() === 'POST')
  await sendNow(reviewer, () => press(reviewer, /批准 A$/))
  assert.ok((await approved).ok())

  await drafted.getByRole('link').click()
  await sendNow(officer, () => press(officer, '提交法院'))

  const clerk = await at(`${COURT}/`, 'clerk-9922')
  await clerk.waitForSelector('main table, main .blank')
  const filing = clerk.locator('tbody').getByRole('link', { name: borrower })
  await reloadUntil(clerk, filing)
  await filing.first().click()
  await sendNow(clerk, async () => {
    await press(clerk, /登记立案/)
    // Where the review has a hint, the first press only asks.
    const anyway = clerk.getByRole('button', { name: /仍登记/ })
    await anyway.or(clerk.getByText('秒后发出')).waitFor()
    if (await anyway.count()) await anyway.click()
  })

  await officer.goto(`${BANK}/filings?case=${reference}`)
  const number = officer.getByText(/（\d{4}）鲁9922民初\d+号/).first()
  await number.waitFor()
  assert.ok(await number.isVisible())
})

test('the operator lands on the alarms and cannot read a suit', async () => {
  const page = await at(`${BANK}/`, 'ren')
  await page.waitForURL(/\/alarms/)
  await page.getByRole('heading', { level: 1 }).waitFor()
  await checkPage(page, 'roles-operator')
  assert.equal(await page.locator('a[href="/suits"]').count(), 0)
  assert.equal((await page.request.get(`${BANK}/api/suits`)).status(), 403)
})

test('a borrower opens the suit against him on the phone and checks his contract', async () => {
  const [sued] = readFileSync(`${FOLDER}/accounts`, 'utf8').match(/^\d{17}[\dX]/m)
  const page = await openPage(browser, `${CUSTOMERS}/phone`, 390)
  await signInPhone(page, sued)
  await page.waitForSelector('#first')
  const suit = page.locator('text=查看起诉内容')
  await reloadUntil(page, suit)
  await suit.first().click()
  await page.click('text=查看全部')
  await checkPage(page, 'roles-borrower')
  await page.click('a.link:has-text("借款合同")')
  await page.click('button:has-text("核对这份文件")')
  await page.waitForSelector('text=签好以后没有改过')
})

test('the decided suits show the same debt to the officer and on the phone', async () => {
  const lines = readFileSync(`${FOLDER}/decided/cases`, 'utf8').trim().split('\n')
  const officer = await at(`${BANK}/suits`, 'yu')
  for (const [i, stage] of ['判决', '调解书'].entries()) {
    const [, number, person] = lines[i].split(' ')
    await officer.locator('tr', { hasText: number }).locator('td.name a').click()
    await showDetails(officer)
    await officer.getByRole('region', { name: stage }).getByText('不含法院退费').waitFor()
    const owed = await officer.locator('.owed b').first().innerText()
    const phone = await openPage(browser, `${CUSTOMERS}/phone`, 390)
    await signInPhone(phone, person)
    await phone.getByText(owed).first().waitFor()
    await officer.goto(`${BANK}/suits`)
  }
})

test('anybody verifies a certificate, and an altered original fails', async () => {
  const { certificate, original } = issued()
  const altered = readFileSync(original)
  altered[altered.length >> 1] ^= 1
  const page = await openPage(browser, `${CUSTOMERS}/verify`)
  const verdictOn = async (buffer, verdict) => {
    await page.setInputFiles('input[name=files]', [
      { name: 'one.gzcert', mimeType: 'application/json', buffer: readFileSync(certificate) },
      { name: 'contract.pdf', mimeType: 'application/pdf', buffer },
    ])
    await page.locator('.answers').getByRole('heading', { level: 1, name: verdict }).waitFor()
  }
  await verdictOn(readFileSync(original), /^有效/)
  await checkPage(page, 'roles-verifier')
  await verdictOn(altered, /^无效/)
})
