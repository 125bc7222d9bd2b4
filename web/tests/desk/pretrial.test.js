// Thirty imported suits go from their arrival to a booked hearing, and the page counts the clerk's
// inputs, his mistakes included. tests/web/test_pretrial.py has filed the suits.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { after, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { typedByUsers } from '../screen_text.js'
import { COURT, FOLDER, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'
import { heading, press, until } from './calls.js'

const { PASSWORD, JUDGE, OVERCLAIMED, TODAY, HEARD } = process.env
const [SUITS, DEFENDANTS, SAMPLE, INPUTS_MAX] = [30, 38, 4, 90]
/** The browser's own dialogue: a click, Ctrl+A and Enter choose the PDFs. */
const OPEN_DIALOGUE = 3
typedByUsers('clerk', 'judge')
const browser = await openBrowser()
after(() => closeBrowser(browser))
const enter = async (name, path) => {
  const own = await openPage(browser, `${COURT}${path}`)
  await own.setViewportSize({ width: 1366, height: 768 })
  await signIn(own, name, PASSWORD)
  await own.locator('dialog[open]').waitFor({ state: 'hidden' })
  return own
}
const page = await enter('clerk', '/')
await page.clock.install()

/** An input is a click, or a field that is filled. */
await page.evaluate(() => {
  window.inputs = new Set()
  addEventListener('pointerdown', (event) => window.inputs.add(event), true)
  const isClicked = (target) => target.matches('[type=checkbox], [type=radio]')
  addEventListener('input', (event) => isClicked(event.target) || window.inputs.add(event), true)
})
/** Each step needs the ones before it, so none is tried after a failure. */
let isBroken = false
const step = (name, run) =>
  test(name, async () => {
    assert.ok(!isBroken, 'an earlier step has failed')
    isBroken = true
    await run()
    isBroken = false
  })
const sees = (within, text) => within.getByText(text).first().waitFor()
const ask = async (path) => (await page.request.get(`${COURT}/api/${path}`)).json()
const sendHeldActs = () => page.clock.fastForward(10_000)
const post = async (path, data) => {
  const answer = await page.request.post(`${COURT}/api/${path}`, {
    headers: { 'X-Csrf-Token': (await ask('session')).csrf },
    data,
  })
  assert.ok(answer.ok(), await answer.text())
  return answer.json()
}
const enterAsColleague = (reference, data) => post(`cases/ccb.sd/${reference}/docket`, data)
const isRestDay = async (on) => {
  const [{ organisation, reference }] = (await ask('pretrial')).rows
  const step = { code: 'hearing', on, cases: [{ organisation, reference }] }
  return (await post('pretrial/doubts', step)).doubts.length > 0
}
const next = () => press(page, /^下一步/)

/** Writes each [name, text] as a PDF, and returns the paths. */
const printPapers = (papers) => {
  const files = papers.map(([name, text]) => [`${FOLDER}/${name}.pdf`, text])
  const script = `import json, pathlib, sys
from support.court.judgment_pdfs import text_to_pdf
for path, text in json.load(sys.stdin): pathlib.Path(path).write_bytes(text_to_pdf(text))`
  const cwd = fileURLToPath(new URL('../../../tests', import.meta.url))
  execFileSync('python3', ['-c', script], { cwd, input: JSON.stringify(files) })
  return files.map(([path]) => path)
}
const paper = (title, number) => `云汀市青棠区人民法院\n${title}\n${number}\n本院已登记立案。`

step('imported suits are registered after their sample, and a mismatch is left out', async () => {
  await press(page, /^批量登记/)
  const leftOut = page.getByRole('table', { name: '须逐件审查的申请' })
  await sees(leftOut.getByRole('row', { name: OVERCLAIMED }), '本金：与证据不符')
  await sees(page, `${SUITS} 件无提示`)
  await press(page, /^抽取样本/)
  await sees(page, `抽查 ${SAMPLE} 件，已登记 0 件`)
  assert.equal(await leftOut.getByRole('row').count(), 2)
  assert.equal((await page.innerText('main')).match(/导入/g).length, 1)
  await checkPage(page, 'pretrial-batch')
  const drawn = await page.locator('tbody').first().locator('td:nth-child(2)').allInnerTexts()
  await press(page, /^审查抽中的申请/)
  for (const reference of drawn) {
    await page.getByText(`编号 ${reference}`, { exact: true }).waitFor()
    if (reference === drawn[0]) {
      await sees(page, /每案均需人工审查：.*必备材料/)
      assert.ok(await page.getByText('种类齐全，内容未核对').isHidden())
      assert.ok(await page.getByText('以原告账面余额为基础').first().isVisible())
      await checkPage(page, 'pretrial-review')
    }
    await press(page, /^登记立案/)
  }
  await page.waitForURL('**/batches')
  await sendHeldActs()
  await press(page, new RegExp(`^登记其余 ${SUITS - SAMPLE} 件`))
  await sendHeldActs()
  await until(async () => (await ask('pretrial')).total === SUITS)
})

step('notices are matched by their case numbers', async () => {
  await page.getByRole('link', { name: '在办案件' }).click()
  await page.getByRole('link', { name: `庭前准备 ${SUITS}` }).click()
  await page.getByLabel('选择本页全部案件').check()
  await checkPage(page, 'pretrial-list')
  await press(page, `批量办理 ${SUITS} 件`)
  const numbers = (await ask('pretrial')).rows.map((row) => row.case_number)
  const wrong = [
    ['传票', paper('传票', numbers[0]), '标题不是受理案件通知书'],
    ['不予受理', paper('不予受理通知书', numbers[0]), '标题不是受理案件通知书'],
    ['草稿', paper('（草稿）\n受理案件通知书', numbers[0]), '“草稿”'],
    ['别案', paper('受理案件通知书', '（2020）鲁9902民初1号'), '不在本批案件中'],
  ]
  const notices = numbers.map((number, i) => [`通知${i}`, paper('受理案件通知书', number)])
  const chooser = page.waitForEvent('filechooser')
  await press(page, '选择通知书并发出')
  await (await chooser).setFiles(printPapers([...wrong, ...notices]))
  await sees(page, new RegExp(`^已登记 ${SUITS} 份，${wrong.length} 份未登记$`))
  for (const [name, , reason] of wrong)
    await sees(page.getByRole('row', { name: `${name}.pdf` }), reason)
  await checkPage(page, 'pretrial-notices')
  await next()
})

step("a case's main button is its next step", async () => {
  const { rows } = await ask('pretrial')
  const { place } = (await ask(`cases/ccb.sd/${rows[0].reference}`)).parties.find(
    (party) => party.role === 'defendant',
  )
  const own = await page.context().newPage()
  await own.goto(`${COURT}/cases/ccb.sd/${rows[0].reference}`)
  await press(own.locator('main'), '登记起诉状送达')
  const form = own.getByRole('dialog', { name: '补录流程节点' })
  assert.equal(await form.getByLabel(/^流程节点/).inputValue(), 'served')
  assert.equal(await form.getByLabel(/^当事人/).inputValue(), String(place))
  own.said = []
  await checkPage(own, 'pretrial-case')
  await own.close()
})

const showStep = (name) =>
  page.getByRole('navigation', { name: '步骤' }).getByText(name).first().click()
/** The server takes the next entry, but its answer does not arrive. */
const loseNextAnswer = () =>
  page.route('**/docket', (route) => route.fetch().then(() => route.abort()), { times: 1 })

step('no hearing is booked unasked before the service, on a rest day or at night', async () => {
  let restDay = HEARD
  while (!(await isRestDay(restDay)))
    restDay = new Date(Date.parse(restDay) + 86_400_000).toISOString().slice(0, 10)
  await showStep('排期开庭')
  await page.getByLabel('开庭日期').fill(restDay)
  await page.getByLabel('时间').fill('02:30')
  await page.getByLabel('法庭').fill('第一法庭')
  await sees(page, /是休息日；02:30 不在通常的开庭时间内/)
  await sees(page, /名被告尚未送达/)
  await page.getByRole('button', { name: '排期开庭（0 件）' }).waitFor()
  await page.getByLabel(`${SUITS} 件尚未送达`).check()
  assert.ok(await page.getByRole('button', { name: `排期开庭（${SUITS} 件）` }).isDisabled())
  await checkPage(page, 'pretrial-unserved')
  await showStep('登记起诉状送达')
})

step('each defendant is served with his own day and way', async () => {
  const rows = page.getByRole('table', { name: '起诉状送达' }).locator('tbody tr')
  await page.getByRole('radio', { name: '邮寄' }).check()
  assert.ok(await page.getByRole('button', { name: '填入全部' }).isDisabled())
  await page.locator('#served-on').fill(TODAY)
  await press(page, '填入全部')
  await rows
    .nth(0)
    .getByLabel(/的送达方式$/)
    .selectOption({ label: '公告' })
  await rows
    .nth(1)
    .getByLabel(/的送达方式$/)
    .selectOption({ label: '直接' })
  const day = rows.nth(2).getByLabel(/的送达日期$/)
  await day.fill('2020-01-06')
  const other = (await ask('pretrial')).rows.findLast((row) => row.defendants.length === 1)
  const [{ party }] = (await ask(`cases/ccb.sd/${other.reference}/pretrial`)).parties
  const publication = { code: 'served', party, way: 'publication', published_on: TODAY }
  await enterAsColleague(other.reference, publication)
  await press(page, `登记送达（${DEFENDANTS} 人）`)
  await sees(page, `已登记 ${DEFENDANTS - 2} 人。2 人登记失败`)
  await sees(page.getByRole('row', { name: other.case_number }), '已有变更')
  await sees(rows.nth(2), '早于收件日期')
  assert.equal(await day.inputValue(), '2020-01-06')
  await checkPage(page, 'pretrial-service')
  await day.fill(TODAY)
  await loseNextAnswer()
  await press(page, '登记送达（1 人）')
  await sees(page, `已登记 ${DEFENDANTS - 1} 人。2 人公告期未满`)
  await next()
})

step("a colleague's assignment is not replaced unasked", async () => {
  const [{ reference, case_number }] = (await ask('pretrial')).rows
  await page.getByLabel('承办法官').selectOption({ label: '其他（尚无账号）' })
  await page.getByLabel('法官姓名').fill('方正铭')
  await sees(page, '本院没有姓名为“方正铭”的法官账号')
  assert.ok(await page.getByRole('button', { name: /^登记分案（/ }).isDisabled())
  page.said = []
  await checkPage(page, 'pretrial-judge')
  await page.getByLabel('仍按该姓名分案').check()
  assert.ok(await page.getByRole('button', { name: /^登记分案（/ }).isEnabled())
  await page.getByLabel('承办法官').selectOption(JUDGE)
  const panel = `审判长${JUDGE}、审判员周正、人民陪审员郑直`
  await enterAsColleague(reference, { code: 'assigned', judge: JUDGE, panel })
  await press(page, `登记分案（${SUITS} 件）`)
  await sees(page, `已登记 ${SUITS - 1} 件。1 件登记失败`)
  await sees(page.getByRole('row', { name: case_number }), '已有变更')
  assert.ok(await page.getByRole('button', { name: '登记分案（0 件）' }).isDisabled())
  await next()
})

step('fees and the hearing are entered for the ticked cases', async () => {
  assert.ok(await page.getByRole('button', { name: '登记缴费（0 件）' }).isDisabled())
  await page.getByLabel('选择全部案件').check()
  await checkPage(page, 'pretrial-fees')
  await press(page, `登记缴费（${SUITS} 件）`)
  await sees(page, new RegExp(`^已登记 ${SUITS} 件。$`))
  await next()

  await page.getByLabel('开庭日期').fill('2020-01-06')
  await page.getByLabel('时间').fill('09:00')
  await page.getByLabel('法庭').fill('第一法庭')
  await page.getByLabel(`${SUITS} 件尚未送达或届时答辩期未满`).check()
  await press(page, `排期开庭（${SUITS} 件）`)
  await sees(page, new RegExp(`^${SUITS} 件登记失败`))
  await page.getByLabel('开庭日期').fill(HEARD)
  if (await isRestDay(HEARD)) await page.getByLabel('仍按该日排期').check()
  // The two published complaints can still be answered on that day.
  await press(page, `排期开庭（${SUITS - 2} 件）`)
  await heading(page, `批量办理 ${SUITS} 件，已办完 ${SUITS - 2} 件`)
  await checkPage(page, 'pretrial-early')
  await page.getByLabel('2 件尚未送达或届时答辩期未满').check()
  await loseNextAnswer()
  await press(page, '排期开庭（2 件）')
  await sees(page, /^已登记 2 件。$/)
  page.said = []
  await heading(page, `批量办理 ${SUITS} 件，已办完 ${SUITS} 件`)
  await checkPage(page, 'pretrial-hearing')

  const inputs = (await page.evaluate(() => window.inputs.size)) + OPEN_DIALOGUE
  console.log(`${inputs} inputs for ${SUITS} suits`)
  assert.ok(inputs > SAMPLE + 20 && inputs <= INPUTS_MAX, `${inputs} inputs`)
  await page.reload()
  await heading(page, `批量办理 ${SUITS} 件，已办完 ${SUITS} 件`)
})

step('the form for one hearing asks for the same consent', async () => {
  const [{ reference }] = (await ask('judgments')).scheduled.rows
  await page.goto(`${COURT}/cases/ccb.sd/${reference}`)
  await press(page, '补录流程节点')
  await page.getByLabel(/^流程节点/).selectOption('hearing')
  await page.getByLabel('开庭日期').fill(TODAY)
  await page.getByLabel(/^时间/).fill('09:00')
  await page.getByLabel(/^法庭/).fill('第二法庭')
  await sees(page, /在所填日期开庭不能缺席判决/)
  const send = page.getByRole('button', { name: '登记', exact: true })
  assert.ok(await send.isDisabled())
  await checkPage(page, 'pretrial-single-early')
  await page.getByLabel('仍按该日排期').check()
  assert.ok(await send.isEnabled())
})

step('the judge reads the import and the periods once, and no list has them', async () => {
  const [{ reference }] = (await ask('judgments')).scheduled.rows
  const { records } = await ask(`cases/ccb.sd/${reference}`)
  const period = new RegExp(`（${records.uncovered[0].days}天）`, 'g')
  const judge = await enter('judge', `/cases/ccb.sd/${reference}/contest`)
  await sees(judge, /核对结果：\d+ 份证据涉及事后导入/)
  await judge.getByRole('region', { name: '判决书草稿' }).waitFor()
  assert.equal((await judge.textContent('main')).match(period).length, 1)
  await checkPage(judge, 'pretrial-dispute')
  await judge.goto(`${COURT}/cases/judgments?stage=scheduled`)
  const row = judge.locator('tbody tr').first()
  await row.getByRole('listitem').first().waitFor()
  assert.doesNotMatch(await row.innerText(), /遗漏/)
})
