// A contract of half a year ago that is fixed today: court, bank, borrower and the public check say
// so in the same words, beside an item without a certificate and an altered one.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, afterEach, before, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { addStaff, atDesk, file, sm3, upload } from './filer.js'
import { until } from './wait.js'
import {
  BANK,
  COURT,
  CUSTOMERS,
  FOLDER,
  checkPage,
  closeBrowser,
  closePages,
  openBrowser,
  openPage,
  passwordOf,
  signIn,
} from './world.js'

const { GUZHENG } = process.env
const LATE = /形成，延迟 \d+ 天，于.*存证；无法证明存证前是否改动。/
const run = randomBytes(3).toString('hex')
const folder = mkdtempSync(join(tmpdir(), 'late-'))
const guzheng = (...args) => execFileSync(GUZHENG, args, { encoding: 'utf8' })
const atBank = (command, ...rest) =>
  guzheng(command, '--socket', `${FOLDER}/bank/bank.sock`, ...rest)
let browser, contract, model, fixing

/** The contract alone of a loan of 200 days ago: paths of its certificate and file. */
const fixLate = () => {
  const batch = join(folder, 'batch')
  const then = String(Math.floor(Date.now() / 1000) - 200 * 86400)
  const make = fileURLToPath(new URL('../../tools/demo/make-batch.py', import.meta.url))
  execFileSync(make, ['--now', then, '--part', '17', '--seed', '17', '--loans', '1', batch])
  const rows = join(
    batch,
    readdirSync(batch).find((name) => name.startsWith('contract_')),
  )
  atBank('submit', '--wait', rows)
  const [number] = readFileSync(rows, 'latin1').match(/LS\d+/)
  const { id } = JSON.parse(atBank('find', '--contract', number, '--json').split('\n')[0])
  const certificate = join(folder, 'late.gzcert')
  atBank('certificate', '--all', '-o', certificate, id)
  const files = join(folder, 'files/late')
  return { certificate, original: join(files, readdirSync(files)[0]) }
}

before(async () => {
  browser = await openBrowser()
  contract = fixLate()
  const [name] = readdirSync(`${FOLDER}/cases`)
  const filed = JSON.parse(readFileSync(`${FOLDER}/cases/${name}/filing.json`, 'utf8'))
  const clerk = `clerk-${filed.court.slice(1)}`
  model = atDesk(clerk, passwordOf(clerk), 'show', filed.reference).line
})
afterEach(() => closePages(browser))
after(async () => {
  await closeBrowser(browser)
  rmSync(folder, { recursive: true })
})

test('the court reads when each item happened and was fixed', async () => {
  const line = { ...structuredClone(model), reference: run, subject: [run], court: '鲁9903' }
  const named = (word) => line.evidence.find((e) => e.name.includes(word))
  const [late, missing, altered] = [named('借款合同'), named('营业执照'), named('催收')]
  const contents = [readFileSync(contract.original), readFileSync(contract.certificate)]
  contents.push(Buffer.from(`%PDF-1.4\n${run}\n%%EOF\n`))
  for (const content of contents) await upload(content)
  ;[late.sm3, late.certificate, altered.sm3] = contents.map(sm3)
  delete missing.certificate
  named('还款明细').records.pop()
  const [{ status }] = await file(line)
  fixing = status.evidence.find((e) => e.number === late.number).fixing

  const password = addStaff(`clerk-${run}`, line.court, 'clerk', '钟衡')
  const organisation = readFileSync(`${FOLDER}/bank/http.vkey`, 'utf8').split('+')[0]
  const page = await openPage(browser, `${COURT}/filings/${organisation}/${run}`)
  await signIn(page, `clerk-${run}`, password)
  const rows = page.locator('section[aria-label=证据] ol > li')
  const row = (item) => rows.nth(item.number - 1).innerText()
  assert.match(await row(late), LATE)
  assert.match(await row(missing), /未附证书[^]*该材料未存证/)
  assert.match(await row(altered), /文件与存证不符[^]*存证的是另一份文件/)
  for (const item of [late, missing, altered])
    assert.doesNotMatch(
      await row(item),
      /当日存证/,
      'never says 「当日存证」: at the court’s desk, a late item, an uncertified and an altered one',
    )
  for (const item of [missing, altered])
    assert.doesNotMatch(
      await row(item),
      /一致/,
      'never says 「一致」: an item without a certificate, and an altered one',
    )
  assert.match(await row(named('借据')), /原始记录当日存证[^]*为起诉制作/)
  assert.match(await row(named('还款明细')), /原始记录未核对/)
  assert.doesNotMatch(
    await row(named('还款明细')),
    /原始记录当日存证/,
    'never says 「原始记录当日存证」: the filer has kept back one of the records that the paper cites',
  )
  await rows
    .nth(named('还款明细').number - 1)
    .getByText(/^已提交的 \d+ 条记录/)
    .click()
  await checkPage(page, 'late-court')
  await page.setViewportSize({ width: 390, height: 844 })
  await checkPage(page, 'late-court-390')
  await page.context().close()
})

test('the bank reads the same words', async () => {
  const page = await openPage(browser, 'about:blank')
  await page.route(`**/api/suits/${model.reference}`, async (route) => {
    const response = await route.fetch()
    const json = await response.json()
    if (json.evidence) {
      json.evidence.find((e) => e.kind === 'contract').fixing = fixing
      const reminder = json.evidence.find((e) => e.kind === 'reminder')
      Object.assign(reminder, { check: '不一致', is_intact: false })
    }
    await route.fulfill({ response, json })
  })
  await page.goto(`${BANK}/suits/${model.reference}?view=claim`)
  await signIn(page, 'yu')
  await page.getByText('欠款合计').waitFor()
  await page.getByRole('tab', { name: '证据' }).click()
  await page.getByText('1 份证据延迟存证').waitFor()
  assert.match(await page.locator('.ev tr', { hasText: fixing.short }).innerText(), LATE)
  const altered = await page.locator('.ev tr', { hasText: '不一致' }).innerText()
  assert.doesNotMatch(
    altered,
    /当日存证/,
    'never says 「当日存证」: on the bank’s page, an item whose file is no longer the one fixed',
  )
  await checkPage(page, 'late-bank')
  await page.context().close()
})

test('the borrower is not told that it was unaltered since he signed', async () => {
  const page = await openPage(browser, `${CUSTOMERS}/phone`, 390)
  const [sued] = readFileSync(`${FOLDER}/accounts`, 'utf8').match(/^\d{17}[\dX]/gm)
  await page.fill('input[name=id_number]', sued)
  await page.fill('input[name=password]', passwordOf(sued))
  await page.click('form button[type=submit]')
  await page.getByRole('heading', { name: '我的贷款', exact: true }).waitFor()
  const served = async () => (await (await fetch('/phone/api/home')).json()).suits[0]?.reference
  const reference = await until(() => page.evaluate(served), 'the service')
  await page.route('**/original', (route) => route.fulfill({ path: contract.original }))
  await page.route('**/certificate', (route) => route.fulfill({ path: contract.certificate }))
  await page.goto(`${CUSTOMERS}/phone/suits/${reference}`)
  const link = page.locator('a.link', { hasText: '借款合同' }).first()
  await link.waitFor({ state: 'attached' })
  assert.doesNotMatch(
    await link.textContent(),
    /没有改过/,
    'never says 「没有改过」: a file that this phone has not compared',
  )
  await link.dispatchEvent('click')
  await page.click('button:has-text("核对这份文件"):enabled')
  await page.getByText('签好以后有没有改过，不能证明').waitFor()
  const said = await page.locator('.check').innerText()
  assert.match(said, LATE)
  assert.doesNotMatch(
    said,
    /签好以后没有改过/,
    'never says 「签好以后没有改过」: a contract that was fixed 200 days after it was signed',
  )
  await checkPage(page, 'late-phone')
  await page.getByText('返回').click()
  // The phone found the day late, whatever the bank's list has of it.
  assert.match(await link.textContent(), new RegExp(`${fixing.short}$`))
  await checkPage(page, 'late-phone-suit')
  await page.context().close()
})

test('the public check and the command say it too', async () => {
  const files = [contract.certificate, contract.original]
  const page = await openPage(browser, `${COURT}/verify`)
  await page.setInputFiles('input[name=files]', files)
  const [sentence] = (await page.getByText(LATE).innerText()).match(LATE)
  const report = guzheng('verify', '--policy', `${FOLDER}/policy`, ...files)
  assert.ok(report.includes(sentence), report)
  assert.doesNotMatch(
    report + (await page.locator('.answers').innerText()),
    /当日存证/,
    'never says 「当日存证」: the public check and guzheng verify, of a contract fixed 200 days late',
  )
  await checkPage(page, 'late-verify')
  await page.context().close()
})

test('the chain page says where it knows only a later checkpoint', async () => {
  const page = await openPage(browser, `${COURT}/chain`)
  const place = { index: 7, org: 'ccb.sd', time: 1797816600, is_first: false, corrected_by: null }
  await page.route('**/api/entries?*', (route) => route.fulfill({ json: { entries: [place] } }))
  await page.fill('#fingerprint', '0'.repeat(64))
  await page.keyboard.press('Enter')
  assert.doesNotMatch(
    await page.getByText('实际存证时间可能更早').innerText(),
    /不晚于/,
    'never says 「不晚于」: the log could not be asked for the first checkpoint over the entry',
  )
  await page.context().close()
})
