// The clerk's and the judge's part of contested.test.js. Each step takes a signed-in page and the
// suit's reference, opens what it needs, and returns once the server has the result.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { fillService } from '../forms.js'
import { reloadUntil } from '../wait.js'
import { COURT, checkPage, sendNow } from '../world.js'
import { heading, narrow, press } from './calls.js'

const day = (ahead) => new Date(Date.now() + (8 + 24 * ahead) * 3600e3).toISOString().slice(0, 10)
const open = (page, reference, tab = '') => page.goto(`${COURT}/cases/ccb.sd/${reference}${tab}`)
const region = (page, name) => page.getByRole('region', { name })
const sheet = (page) => page.locator('form.sheet')

/** Enters a step whose form is not under test. */
const enter = async (page, reference, step) => {
  const { csrf } = await (await page.request.get(`${COURT}/api/session`)).json()
  const answer = await page.request.post(`${COURT}/api/cases/ccb.sd/${reference}/docket`, {
    headers: { 'X-Csrf-Token': csrf },
    data: step,
  })
  assert.ok(answer.ok(), await answer.text())
}
const caseOf = async (page, reference) =>
  (await page.request.get(`${COURT}/api/cases/ccb.sd/${reference}`)).json()
const DRAFT_MARKS = /草\s*稿|【请补充】/g
/** Downloads a draft, and prints its text as the sealed PDF. Its ZIP is not packed. */
const sealDraft = async (page, button) => {
  const saved = page.waitForEvent('download')
  await press(page, button)
  const [xml] = readFileSync(await (await saved).path(), 'utf8').match(/<w:body>.*<.w:body>/s)
  const paragraphs = xml.split('</w:p>').map((p) => `<p>${p.replace(/<[^>]*>/g, '')}</p>`)
  const printer = await page.context().newPage()
  await printer.setContent(paragraphs.join('').replace(DRAFT_MARKS, ''))
  const buffer = await printer.pdf()
  await printer.close()
  return { name: '文书.pdf', mimeType: 'application/pdf', buffer }
}
const panels = (page) =>
  page.locator('.cols .main .panel').evaluateAll((all) => all.map((one) => one.ariaLabel))

export const serve = async (clerk, reference, name) => {
  await clerk.goto(`${COURT}/forwards`)
  const row = clerk
    .getByRole('table', { name: '待送达被告' })
    .getByRole('row', { name })
    .filter({ has: clerk.locator(`a[href*="/${reference}/"]`) })
  await press(row, '登记送达')
  await fillService(clerk)
  await sendNow(clerk, () => press(sheet(clerk), '登记送达'))
  await row.waitFor({ state: 'detached' })
}

export const handOutCode = async (clerk, reference, name) => {
  await open(clerk, reference, '/defendants')
  await press(region(clerk, name).locator('.head'), '发放访问码')
  await press(sheet(clerk), '已核对身份，生成访问码')
  const code = await sheet(clerk).locator('output').innerText()
  await checkPage(clerk, 'court-code')
  await press(sheet(clerk), '关闭')
  return code
}

/** The defendant denies his guarantee and says nothing about the rest. */
export const enterPaperAnswer = async (clerk, reference, name, scan) => {
  await open(clerk, reference, '/defendants')
  await press(region(clerk, name), '录入纸质材料')
  const form = sheet(clerk)
  await form.getByLabel('收到日期').fill(day(0))
  await form.getByLabel('材料类型').selectOption({ label: '答辩状' })
  const row = form.locator('[data-row=D14]')
  await row.getByLabel('有异议').check()
  await row.getByLabel('事实和理由').fill('保证合同不是我签的')
  const text = { name: 'answer.txt', mimeType: 'text/plain', buffer: Buffer.from('no scan') }
  await form.getByLabel('扫描件').setInputFiles(text)
  await press(form, '录入并出具回执')
  await form.getByRole('alert').filter({ hasText: 'PDF' }).waitFor()
  await checkPage(clerk, 'court-paper')
  await form.getByLabel('扫描件').setInputFiles(scan)
  await form.getByRole('alert').filter({ hasText: 'PDF' }).waitFor({ state: 'detached' })
  await press(form, '录入并出具回执')
  await region(clerk, name)
    .getByRole('row', { name: /答辩状.*纸质/ })
    .waitFor()
}

/** The clerk allows the agent who waits. One whom he enters himself he can only revoke. */
export const allowAgent = async (clerk, reference) => {
  await open(clerk, reference, '/defendants')
  await sendNow(clerk, () => press(clerk, '审核通过'))
  await clerk.getByText('已审核').waitFor()
  await clerk.getByRole('button', { name: '登记代理人' }).last().click()
  const typed = {
    委托截止日期: day(90),
    姓名: '周律',
    身份证号码: '379999198505050011',
    关系: '律师',
  }
  for (const [label, text] of Object.entries(typed)) await sheet(clerk).getByLabel(label).fill(text)
  await sheet(clerk).getByLabel('代理权限').selectOption({ label: '一般授权' })
  await press(sheet(clerk), '登记代理人')
  const row = clerk.getByRole('row', { name: /周律.*须由另一名立案人员审核/ })
  await sendNow(clerk, () => press(row, '解除委托'))
  await row.waitFor({ state: 'detached' })
}

export const forwardAll = async (clerk, reference) => {
  await clerk.goto(`${COURT}/forwards`)
  await heading(clerk, /件待送达或转送/)
  await checkPage(clerk, 'court-forwards')
  const buttons = clerk.getByRole('table').getByRole('button', { name: '转送本案材料' })
  await buttons.first().click()
  const sharing = sheet(clerk).getByRole('checkbox', { name: /^发送其他被告/ })
  await sharing.first().waitFor()
  assert.deepEqual(
    await sharing.evaluateAll((all) => all.map((box) => box.checked)),
    [true, true, true, true, false],
    'the offer cannot be shared, and the scan waits for a choice',
  )
  await sheet(clerk)
    .getByLabel(/^发送其他被告.*申请调查取证/)
    .uncheck()
  await checkPage(clerk, 'court-forward-papers')
  await sendNow(clerk, () => press(sheet(clerk), '转送 6 份材料'))
  await buttons.first().waitFor({ state: 'detached' })
  await open(clerk, reference, '/defendants')
  await heading(clerk, /均已转送$/)
  await clerk.getByText('澜屿县新街9号').waitFor()
  await checkPage(clerk, 'court-defendants')
  await narrow(clerk, 'court-defendants')
}

/** The judge lands on his own cases, where the request waits, and grants it. */
export const decideRequests = async (judge, reference) => {
  await judge.goto(COURT)
  await judge.locator(`a[href*="/${reference}/"]`, { hasText: '申请调查取证，待决定' }).click()
  const requests = region(judge, '待决定的申请')
  assert.ok(await requests.getByRole('button', { name: '不准许' }).isDisabled(), 'needs a reason')
  await sendNow(judge, () => press(requests, '准许'))
  await judge.getByText('已准许').waitFor()
  await judge.getByRole('button', { name: '延长期限' }).last().click()
  await sheet(judge).getByLabel('届满日').fill(day(40))
  await sheet(judge).getByLabel('期限类型').selectOption({ label: '举证期限' })
  await sendNow(judge, () => press(sheet(judge), '延长期限'))
  await judge.getByText('举证期限至').waitFor()
}

const printSheet = async (judge, secret) => {
  await press(judge, '打印争议焦点整理表')
  await heading(judge, '争议焦点整理表')
  await checkPage(judge, 'court-sheet')
  assert.doesNotMatch(await judge.locator('article').innerText(), /。；/)
  await judge.getByText('被告一证据1：收条').first().waitFor()
  assert.equal(await judge.getByText(secret).count(), 0, 'the parties see no finding')
  const path = process.env.SHOTS && `${process.env.SHOTS}/court-sheet.pdf`
  const pdf = await judge.pdf({ path, preferCSSPageSize: true })
  const pages = pdf.toString('latin1').match(/\/Type \/Page\b/g).length
  assert.equal(pages, 1)
}

/** The judge accepts the borrower's repayment and no other objection. Returns the new total. */
export const makeFindings = async (judge, reference) => {
  const REASON = '经当庭核对双方证据'
  await open(judge, reference, '/contest')
  const repayment = judge.getByRole('article', { name: '还款和逾期' })
  await reloadUntil(judge, repayment.getByText('提交后存证'))
  await judge.getByText(/^核对结果：.*存证明显延迟/).waitFor()
  const sum = region(judge, '重算金额')
  await sum.getByText('与原告请求的金额相同').waitFor()
  assert.equal(await judge.getByRole('radio', { checked: true }).count(), 0)
  assert.equal(
    await region(judge, '无争议事实').count(),
    0,
    "the guarantor's silence is no consent",
  )
  for (const issue of await judge.getByRole('article').all()) {
    const isRepayment = (await issue.getAttribute('aria-label')) === '还款和逾期'
    await issue.getByLabel(isRepayment ? '部分认定' : '予以认定').check()
    if (isRepayment) await press(issue, /^计入/)
    await issue.getByLabel('理由').fill(REASON)
    await press(issue, '保存认定')
    await issue.getByText('已保存').waitFor()
  }
  const liabilities = region(judge, '责任承担')
  await liabilities.getByText(/起算，.*届满/).waitFor()
  await press(liabilities, '认定承担连带责任')
  await liabilities.getByRole('button', { name: '认定承担连带责任' }).waitFor({ state: 'detached' })
  await sum.getByText('比原告请求少').waitFor()
  const contradiction = sum.getByText('与重算结果不符')
  await contradiction.waitFor()
  const owed = judge.getByRole('article', { name: '欠款金额' })
  await owed.getByLabel('部分认定').check()
  await press(owed, '保存认定')
  await contradiction.waitFor({ state: 'detached' })
  const total = await sum.locator('.sum b').innerText()
  const steps = region(judge, '计算过程')
  await steps.getByText('查看逐段算式').click()
  await steps.getByRole('row', { name: `合计 ${total}元` }).waitFor()
  await judge.evaluate(() => scrollTo(0, 0))
  await checkPage(judge, 'court-contest')
  await narrow(judge, 'court-contest')
  await printSheet(judge, REASON)
  return total
}

export const enterAttendance = async (clerk, reference) => {
  await enter(clerk, reference, { code: 'fee_paid' })
  await enter(clerk, reference, {
    code: 'hearing',
    on: day(0),
    time: '00:00',
    room: '第一法庭',
    confirm: true,
  })
  await open(clerk, reference)
  const hearing = region(clerk, '庭审')
  await hearing.getByRole('table').waitFor()
  await checkPage(clerk, 'court-attendance')
  await press(hearing, '登记出庭情况（3 人）')
  await hearing.getByText('各方均到庭').waitFor()
  await heading(clerk, '已开庭，待裁判')
}

/** Returns the sealed judgment, which is the unedited draft. */
export const giveJudgment = async (judge, reference, total) => {
  await open(judge, reference)
  await judge.getByText(/^核对结果：.*存证明显延迟/).waitFor()
  const scan = await sealDraft(judge, '生成判决书草稿')
  await checkPage(judge, 'court-draft')
  await press(judge, '登记判决')
  const form = sheet(judge)
  await form.getByLabel('说明').fill(`被告偿还 ${total} 元`)
  await form.locator('input[type=file]').setInputFiles(scan)
  await press(form, '登记并发出文书')
  await region(judge, '流程记录')
    .getByText(/另认定.*还款 5,000.00 元/)
    .waitFor()
  assert.equal((await panels(judge))[0], '判项')
  const part = region(judge, '判项')
  await press(part, '确认判项')
  await part.getByText('判项与文书主文一致').waitFor()
  await checkPage(judge, 'court-findings')
  await press(part, '修改判项')
  await part.getByLabel(/^违约金/).waitFor()
  await press(part, '确认判项')
  await part.getByText(`${total} 元（计至`).waitFor()
  assert.equal((await panels(judge))[0], '送达')
  await checkPage(judge, 'court-operative')
  return scan
}

/** Strikes the judgment with its service, so that the case is open again. */
export const strikeJudgment = async (judge, reference) => {
  const { docket } = await caseOf(judge, reference)
  for (const code of ['decision_served', 'decision']) {
    const entry = docket.findLastIndex((one) => one.code === code) + 1
    await enter(judge, reference, { code: 'struck', entry, text: '登记有误' })
  }
}

export const rejectChallenge = async (judge, clerk, reference, name, scan) => {
  const { place } = (await caseOf(clerk, reference)).parties.find((one) => one.name === name)
  await enter(clerk, reference, { code: 'jurisdiction_objection', party: place })
  await open(judge, reference)
  await press(judge, '作出裁定')
  await sheet(judge).getByLabel('驳回异议').check()
  await sheet(judge).locator('input[type=file]').setInputFiles(scan)
  await checkPage(judge, 'court-challenge')
  await press(sheet(judge), '登记并发出裁定书')
  await region(judge, '管辖裁定：驳回异议').waitFor()
  await open(clerk, reference)
  const row = region(clerk, '管辖裁定').getByRole('row', { name })
  await press(row, '登记裁定送达')
  await fillService(clerk)
  await sendNow(clerk, () => press(sheet(clerk), '登记'))
  await row.getByText('未送达').waitFor({ state: 'detached' })
  await checkPage(clerk, 'court-ruling')
}

/** The guarantor, who has not replied yet, agrees in court. */
export const issueMediation = async (judge, clerk, reference, guarantor, scan) => {
  await open(clerk, reference)
  const row = clerk.getByRole('table', { name: '责任和意见' }).getByRole('row', { name: guarantor })
  await press(row, '登记意见')
  await sheet(clerk).getByLabel('表态日期').fill(day(0))
  for (const choice of ['当庭', '同意'])
    await sheet(clerk).getByLabel(choice, { exact: true }).check()
  await sheet(clerk).locator('input[type=file]').setInputFiles(scan)
  await press(sheet(clerk), '登记并出具回执')
  await row.getByText('当庭').waitFor()
  await open(judge, reference)
  await judge.getByRole('table', { name: '各期还款' }).waitFor()
  await checkPage(judge, 'court-settlement')
  await press(judge, '出具调解书')
  const paper = await sealDraft(judge, '下载调解书草稿')
  await region(judge, '出具调解书').locator('input[type=file]').setInputFiles(paper)
  await checkPage(judge, 'court-mediation')
  await press(judge, '出具调解书')
  await region(judge, '判项').getByText('第 3 期').waitFor()
  await checkPage(judge, 'court-mediated')
}

export const serveJudgment = async (clerk, reference, name) => {
  await open(clerk, reference)
  const row = clerk.getByRole('table', { name: '送达' }).getByRole('row', { name })
  await press(row, '登记送达')
  await fillService(clerk)
  await sendNow(clerk, () => press(sheet(clerk), '登记'))
  await row.getByText('未送达').waitFor({ state: 'detached' })
}
