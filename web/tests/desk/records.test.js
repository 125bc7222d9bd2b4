// Clerk, judge and defendant read the check of a loan's records, and the judge adopts a later
// repayment. tests/web/test_records.py files the suits and delivers their records.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { after, before, test } from 'node:test'
import { checkPhone, download, pdfText, sees, tap } from '../party.js'
import { COURT, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'
import { press } from './calls.js'
import { typedByUsers } from '../screen_text.js'

typedByUsers('clerk', 'judge', 'omitting')

const { PARTY, PASSWORD } = process.env
const CASE = `${COURT}/cases/ccb.sd/later`
/** What every reader of the suit `later` is told, without blanks. */
const FINDINGS = [
  '截至2026年10月9日记录连续，共23条；起诉后还款1笔，共20,000.00元',
  '2026年7月2日至2026年10月1日（91天）：该期间无法排除遗漏',
  '起诉后还款：2026年10月9日，20,000.00元',
  '原告从未存证',
]
let browser, judge, phone

const enter = async (name, url) => {
  const page = await openPage(browser, url, 1366)
  await signIn(page, name, PASSWORD)
  await page.locator('dialog[open]').waitFor({ state: 'hidden' })
  return page
}
before(async () => {
  browser = await openBrowser()
  phone = await openPage(browser, PARTY, 360) // The ticket is valid for one minute.
  judge = await enter('judge', CASE)
})
after(() => closeBrowser(browser))

const resultOn = (page) => page.locator('.completeness')
const textOn = async (page) => (await resultOn(page).innerText()).replace(/\s/g, '')
const toneOn = async (page) =>
  (await resultOn(page).locator('.mark').first().getAttribute('class')).match(/ok|warn|bad/)[0]
const docxText = (path) => {
  const read = `import sys, zipfile
print(zipfile.ZipFile(sys.argv[1]).read("word/document.xml").decode())`
  return execFileSync('python3', ['-c', read, path], { encoding: 'utf8' }).replace(/<[^>]+>/g, '')
}
const assertFindings = (text) => {
  for (const words of FINDINGS) assert.ok(text.includes(words), `${words} is not in ${text}`)
}

test('the clerk sees which complaint omits a repayment', async () => {
  const clerk = await enter('clerk', `${COURT}/filings/ccb.sd/clean`)
  assert.equal(await toneOn(clerk), 'ok')
  await clerk.goto(`${COURT}/filings/ccb.sd/omitting`)
  assert.match(await textOn(clerk), /记录连续.*起诉状未计入：2026年8月10日，50,000.00元/)
  assert.equal(await toneOn(clerk), 'bad', 'never says 「法院核对结果」: green despite an omission')
  await resultOn(clerk).scrollIntoViewIfNeeded()
  await checkPage(clerk, 'records-review')
})

test('the judge reads the result, the uncovered period and the repayment', async () => {
  assertFindings(await textOn(judge))
  assert.equal(await toneOn(judge), 'warn', 'never says 「法院核对结果」: green despite a period')
  await sees(judge, '共20,000.00元；有1个期间无法排除遗漏')
  await checkPage(judge, 'records-case')
  await judge.goto(`${CASE}/sheet`)
  await sees(judge, /记录连续.*该期间无法排除遗漏.*20,000.00 元/)
})

test('a repayment that the bank has reversed waits for the judge', async () => {
  await judge.goto(`${COURT}/cases/ccb.sd/reversing/contest`)
  assert.match(
    await textOn(judge),
    /8月10日，40,000.00元（柜面），原告于2026年10月1日登记冲正待认定/,
  )
  assert.equal(await toneOn(judge), 'warn', 'never says 「法院核对结果」: green despite a reversal')
  await resultOn(judge).scrollIntoViewIfNeeded()
  await checkPage(judge, 'records-reversed')
  await press(resultOn(judge), '采纳')
  await sees(judge, '已采纳')
})

test('the defendant and the report have the same words', async () => {
  await tap(phone, '法院查到 1 笔起诉状没有算上的还款')
  await sees(phone, '有一段时间银行没有记录')
  assert.doesNotMatch(await phone.innerText('main'), /冲正|清点|披露|无法排除/)
  await checkPhone(phone, 'records-plain')
  await phone.getByText('法官看到的详细结果').click()
  assertFindings(await textOn(phone))
  await phone.getByText('核对不能证明的事项').click()
  await checkPhone(phone, 'records')
  await phone.goto(new URL('/party/evidence', PARTY).href)
  assertFindings(pdfText(await download(phone, '打开法院的核验报告')))
})

test('the questions on repayments and sums show what the court has found', async () => {
  const { questions } = await phone.evaluate(async () =>
    (await fetch('/party/api/suit/questions')).json(),
  )
  await phone.setViewportSize({ width: 360, height: 844 })
  for (const number of [5, 6]) {
    const place = questions.findIndex((one) => one.number === number) + 1
    await phone.goto(new URL(`/party/answer/${place}`, PARTY).href)
    await sees(phone, /10月9日，20,000.00/)
  }
  await checkPhone(phone, 'found-repayment')
})

test('the judge adopts the repayment with one click, and the draft deducts it', async () => {
  await judge.goto(`${COURT}/cases/sitting?cases=ccb.sd/later&step=findings`)
  await tap(judge, '前往认定')
  await sees(judge, '原告的记录中另有 1 笔还款未扣除')
  await checkPage(judge, 'records-contest')
  await press(resultOn(judge), '采纳')
  await sees(judge, '已扣除此后的还款 20,000.00 元')
  const saved = judge.waitForEvent('download')
  await press(judge, '生成判决书草稿')
  const draft = docxText(await (await saved).path())
  assert.match(draft, /原告于2026年10月9日收到还款20,000.00元.*借款本金289,218.41元/)
})
