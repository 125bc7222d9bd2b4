// `screenshots.js FOLDER` takes the pictures of the README and the user manuals from a demonstration
// that has just started (tools/screenshots.sh). It files suits there, so it runs once on each.
// Each picture names what it must show. Pages are found by route, structure and data, not by their
// wording, so that a new wording only needs new pictures.
import assert from 'node:assert/strict'
import { readFileSync, readdirSync, writeFileSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import { waitUnfolded } from '../tests/case_page.js'
import { bankCase, clerkOf, contractPapers, officerOf } from '../tests/cases.js'
import { addStaff } from '../tests/filer.js'
import { identify } from '../tests/party.js'
import { BANK, COURT, CUSTOMERS, FOLDER, openBrowser, passwordOf, signIn } from '../tests/world.js'

const [target] = process.argv.slice(2)
const DESK = { viewport: { width: 1440, height: 800 } }
const PHONE = { viewport: { width: 390, height: 720 }, deviceScaleFactor: 1.5 }
/** The robots and the courts' case system of the demonstration work at a human pace. */
const DEMONSTRATION_MS = 600_000
/** For the parts that load after those that a picture names, such as the counts in the menu. */
const SETTLE_MS = 1000
const ROOM = '第三审判庭'
const CASE_NUMBER = /（\d{4}）鲁\d+民初\d+号/

const browser = await openBrowser()

const openPage = async (site, device) => {
  const page = await browser.newPage({ ...device, baseURL: site, locale: 'zh-CN' })
  await page.emulateMedia({ reducedMotion: 'reduce' })
  page.setDefaultTimeout(60_000)
  page.on('pageerror', (error) => assert.fail(`${page.url()}: ${error.message}`))
  return page
}

const openDesk = async (site, user, password) => {
  const page = await openPage(site, DESK)
  await page.goto('/')
  await signIn(page, user, password)
  await page.locator('dialog[open]').waitFor({ state: 'detached' })
  return page
}

/** Fails unless each of `shown` (a locator, or a text) is in the picture and the page has loaded.
 * `from` is a locator that is scrolled to the top first. */
const take = async (name, page, shown, { from } = {}) => {
  const main = page.locator('main')
  const parts = shown.map((part) =>
    (part.waitFor ? part : main.getByText(part)).filter({ visible: true }).first(),
  )
  for (const part of parts) await part.waitFor()
  await page.waitForFunction(
    () => !document.querySelector('.bones') && [...document.images].every((one) => one.complete),
  )
  await sleep(SETTLE_MS)
  await from?.evaluate((part) => scrollBy(0, part.getBoundingClientRect().top - 68))
  assert.deepEqual(await main.locator('.blank.error').allInnerTexts(), [], `${name} has an error`)
  for (const part of parts) {
    const { y } = await part.boundingBox()
    assert.ok(y >= 0 && y < page.viewportSize().height, `${name}: ${part} is outside the picture`)
  }
  await page.mouse.move(0, 0)
  await page.screenshot({ path: `${target}/${name}.png`, animations: 'disabled' })
  console.log(`  ${name}.png`)
}

/** Calls the bank's API in the page's session. With `files`, the call is a form. */
const call = async (page, path, data, files) => {
  const { csrf } = await (await page.request.get('/api/session')).json()
  const body = files ? { multipart: { event: JSON.stringify(data), ...files } } : { data }
  const answer = await page.request.fetch(`/api/${files ? 'with-files/' : ''}${path}`, {
    method: data ? 'POST' : 'GET',
    headers: { 'X-Csrf-Token': csrf },
    ...body,
  })
  assert.ok(answer.ok(), `${path}: ${await answer.text()}`)
  return answer.json()
}

const until = async (what, look) => {
  for (const end = Date.now() + DEMONSTRATION_MS; Date.now() < end; await sleep(1000)) {
    const found = await look()
    if (found) return found
  }
  assert.fail(`waited in vain for ${what}`)
}

const dayIn = (days) => new Date(Date.now() + (8 + 24 * days) * 3600e3).toISOString().slice(0, 10)
/** The `n`th weekday, counted from 0, of those that are a month or more away. */
const hearingDay = (n) =>
  Array.from({ length: 30 }, (_, i) => dayIn(30 + i)).filter((on) => new Date(on).getUTCDay() % 6)[
    n
  ]
const draft = (loan) => ({ ...loan, ...bankCase('yu', 'draft', loan.contract_no).drafts[0] })
const approve = (suit) => bankCase('feng', 'approve', suit.reference, '--confirm')
const statusOf = (suit) => bankCase('yu', 'status', suit.reference).suits[0].filings[0].status

const officer = await openDesk(BANK, 'yu')
const reviewer = await openDesk(BANK, 'feng')

/** The demonstration's case system stops after the service, so a clerk enters the hearing. */
const setHearing = async (suit, on) => {
  await until('the service', () => statusOf(suit).docket.some(({ code }) => code === 'served'))
  const hearing = ['--on', on, '--set', 'time=09:30', '--set', `room=${ROOM}`, '--confirm']
  clerkOf(statusOf(suit).court, 'docket', suit.reference, '--code', 'hearing', ...hearing)
  await until('the hearing', () => statusOf(suit).docket.some(({ code }) => code === 'hearing'))
}

const takeRobots = async () => {
  await officer.goto('/robots')
  await take('robots', officer, [officer.locator('main img')])
  console.log('Waiting for the robots')
  await until('the robots', async () => (await call(officer, 'robots')).open === 0)
  const scan = await until('a scan to confirm', async () => {
    const { open, recognitions } = await call(officer, 'recognitions')
    return open > 0 && recognitions[0]
  })
  await officer.goto(`/robots/recognitions/${scan.id}`)
  await take('robot-scan', officer, [officer.locator('main img'), officer.locator('main textarea')])
  await officer.goto('/robots/flows')
  await take('robot-flows', officer, [officer.locator('article a[href*="/flows/"]')])
}

const takeLoans = async (loan) => {
  await officer.goto('/suits')
  await take('bank', officer, [loan.borrower, CASE_NUMBER])
  await officer.goto(`/loans/${loan.id}`)
  await take('loan', officer, [loan.borrower, officer.locator('main tbody tr')])
  await officer.goto(`/notices?loans=${loan.id}&kind=demand`)
  await take('notices', officer, [loan.borrower, officer.locator('main .acts button')])
  const { number } = await call(officer, 'exports', {
    contracts: loan.contract_no,
    kind: '存证证书',
    reason: '监管检查',
  })
  await reviewer.goto('/exports')
  await take('exports', reviewer, ['所含信息'])
  // An open request would put its reminder at the top of the reviewer's later pictures.
  await call(reviewer, `exports/${number}/events`, { act: 'allow' })
  await reviewer.goto('/settings')
  await reviewer.getByText('青棠支行').first().click()
  await take('settings', reviewer, [reviewer.locator('main .pairs')])
}

/** Uploads two repayments of the demonstration again, and one with an impossible date. */
const takeIntake = async () => {
  const name = readdirSync(`${FOLDER}/batch`).find((file) => file.startsWith('repayment_'))
  const lines = readFileSync(`${FOLDER}/batch/${name}`, 'latin1').split('\n').slice(0, 4)
  lines[3] = lines[3].replace('|', '-2|').replace(/(\|\d{4})-\d\d-\d\d/, '$1-02-30')
  const buffer = Buffer.from(`${lines.join('\n')}\n`, 'latin1')
  await officer.goto('/intake')
  await officer.setInputFiles('[data-test=files]', {
    name: name.replace('_1.', '_2.'),
    mimeType: 'text/plain',
    buffer,
  })
  await officer.locator('main .el-button--primary').first().click()
  await take('intake', officer, [/-02-30/])
}

const takeImports = async () => {
  await officer.goto('/suits/import')
  await officer.locator('input[type=file]').first().setInputFiles(`${FOLDER}/old-loans.xlsx`)
  await take('loan-import', officer, [officer.locator('main select')])
  await officer.getByRole('button', { name: '放弃本次上传' }).click()
  await officer.locator('main select').first().waitFor({ state: 'detached' })
  await officer.locator('input[type=file]').first().setInputFiles(`${FOLDER}/old-cases.csv`)
  await officer.locator('main select').first().waitFor()
  for (const box of await officer.locator('main input[type=checkbox]').all()) await box.check()
  await officer.locator('main .next button').click()
  await take('case-import', officer, [/TZ-\d+/])
}

const takeDrafting = async (filed, returned) => {
  await reviewer.goto('/review')
  await take('review', reviewer, [filed.borrower, returned.borrower, reviewer.locator('main kbd')])
  await officer.goto(`/suits/${filed.reference}?view=claim`)
  await take('suit-claim', officer, [officer.locator('.claim .total')])
  await officer.goto(`/suits/${filed.reference}?view=evidence`)
  await take('suit-evidence', officer, [officer.locator('.ev tbody tr')])
  const reason = '请核对被告的送达地址和电话'
  bankCase('feng', 'return', returned.reference, '--reason', reason)
  await officer.goto(`/suits/${returned.reference}`)
  await take('suit-returned', officer, [officer.locator('.demands').getByText(reason)])
}

const takeFiling = async (suit) => {
  approve(suit)
  await officer.goto('/seals')
  await take('seals', officer, [suit.borrower])
  bankCase('yu', 'file', suit.reference)
  await until('the receipt', () => statusOf(suit))
  await officer.goto(`/suits?view=filing&case=${suit.reference}`)
  await take('filings', officer, [suit.borrower, officer.locator('main a[download]')])
  const clerk = await openDesk(COURT, `clerk-${statusOf(suit).court.slice(1)}`)
  const filing = clerk.locator('tbody').getByRole('link', { name: suit.borrower })
  await take('court-inbox', clerk, [filing])
  await filing.click()
  const panes = clerk.locator('.panes > section')
  await take('court-review', clerk, [panes.nth(0), panes.nth(2)])
  await clerk.keyboard.press('s')
  await take('court-supplement', clerk, [clerk.getByRole('dialog').locator('.el-checkbox')])
  const supervisor = await openDesk(COURT, 'supervisor-99')
  await take('court-late', supervisor, [supervisor.locator('main > table')])
}

const takeCourse = async (suit) => {
  await officer.goto('/suits?view=hearing')
  await take('hearings', officer, [suit.filed.case_number])
  await officer.goto(`/suits/${suit.reference}?view=course`)
  await take('suit-course', officer, [officer.locator('.timeline').getByText(ROOM)])
  await officer.goto(`/suits/${suit.reference}?motion=preservation`)
  const form = officer.locator('main .acts form')
  await take('suit-motion', officer, [form.locator('textarea')], { from: form })

  const motions = `suits/${suit.reference}/motions`
  const request = { kind: 'preservation', amount: '200000.00', deposit: '被告尾号 1234 的存款账户' }
  const { reference, version } = (await call(officer, motions, { act: 'draft', ...request })).motion
  await call(officer, `${motions}/${reference}`, { act: 'submit', version })
  await call(reviewer, `${motions}/${reference}`, { act: 'approve', version })
  await until('the motion', async () =>
    /^(received|accepted)$/.test((await call(officer, `${motions}/${reference}`)).state),
  )
  const { judge } = statusOf(suit).docket.findLast(({ code }) => code === 'assigned')
  const bench = await openDesk(
    COURT,
    'bench',
    addStaff('bench', statusOf(suit).court, 'judge', judge),
  )
  await bench.goto('/cases')
  await take('court-cases', bench, [suit.filed.case_number])
  await bench.locator(`a[href$="${suit.reference}"]`).first().click()
  await take('court-case', bench, [request.deposit])
}

/** A certificate stands for the scan of a court's paper. */
const someScan = () => {
  const buffer = readFileSync(contractPapers().pdf)
  return { 'proof/1': { name: 'scan.pdf', mimeType: 'application/pdf', buffer } }
}

/** This suit is filed on paper, and the officer enters a judgment that can still be appealed. */
const takeJudgment = async (suit) => {
  approve(suit)
  const path = `suits/${suit.reference}`
  const scan = someScan()
  const enter = (event, more) => {
    const entry = { act: 'enter', event, on: dayIn(0), suit: suit.reference, ...more }
    return call(officer, `${path}/days`, entry, scan)
  }
  await enter('filed')
  await enter('decided', { days: '10' })
  await enter('decision_served', { party: '本行' })
  await officer.goto(`/${path}?view=course&enter=judgment`)
  const form = officer.locator('.beside-paper form')
  await form.getByRole('button', { name: '全部支持' }).click()
  await form.getByRole('button', { name: '登记判项' }).click()
  await form.waitFor({ state: 'detached' })
  await officer.goto(`/${path}`)
  await waitUnfolded(officer.locator('.day'))
  await take('suit-deadlines', officer, [officer.locator('a[href$="motion=appeal"]')])
  const memo = '已电话联系借款人，对方称下月回款后先还一部分。'
  await call(officer, `${path}/memos`, { act: 'add', text: memo })
  await officer.reload()
  await take('suit-memos', officer, [memo])
  await officer.locator('.timeline section:has(.state) button.title').first().click()
  await take('suit-judgment', officer, [officer.locator('.stage table')], {
    from: officer.getByRole('tablist'),
  })
  await officer.goto('/today')
  await take('today', officer, [suit.borrower])
}

const openPhone = async (number) => {
  const phone = await openPage(CUSTOMERS, PHONE)
  await phone.goto('/phone')
  await phone.fill('input[name=id_number]', number)
  await phone.fill('input[name=password]', passwordOf(number))
  await phone.click('form button[type=submit]')
  return phone
}

const takePhone = async () => {
  const [number] = readFileSync(`${FOLDER}/accounts`, 'utf8').match(/^\d{17}[\dX]/m)
  const phone = await openPhone(number)
  const suit = phone.locator('#first a[href*="/suits/"]')
  await take('phone-home', phone, [suit])
  await suit.click()
  const sums = phone.locator('section:has(.parts .all)').last()
  await take('phone-suit', phone, [sums.locator('.all')], { from: sums })
  const evidence = phone.locator('a[href*="/evidence/"]', { hasText: '借款合同' })
  await phone.goto(await evidence.first().getAttribute('href'))
  await phone.locator('.check button').click()
  await take('phone-evidence', phone, [phone.locator('.check .when')])
  await phone.goto('/phone')
  await phone.locator('.loan a').first().click()
  await take('phone-loan', phone, [phone.locator('#first .body')])
  await phone.click('a[href$="/keep"]')
  await take('phone-keep', phone, [phone.locator('.pick')])
}

/** The guarantor goes from the bank's app to the court's page, and answers the complaint. */
const takeAnswer = async (guarantor) => {
  const phone = await openPhone(guarantor)
  await phone.click('#first a[href*="/suits/"]')
  await phone.click('a[href*="/party?case="]')
  await identify(phone, guarantor)
  await take('party-home', phone, [phone.locator('a[href$="/jurisdiction"]')])
  await phone.goto(new URL('/party/answer/1', phone.url()).href)
  const choices = phone.getByRole('radio')
  await take('party-question', phone, [phone.locator('.quote'), choices.last()])
  await choices.first().check()
  const steps = await phone.locator('.steps i').count()
  for (let next = 2; next <= steps; next++) await phone.click(`.pair a[href$="/answer/${next}"]`)
  await phone.click('.pair a[href$="/answer"]')
  await phone.locator('#concessions').waitFor()
  await phone.locator('main button').last().click()
  await phone.waitForURL(/\/sent\/\d/)
}

const takeContest = async (suit, court) => {
  const clerk = await openDesk(COURT, `clerk-${court.slice(1)}`)
  await clerk.goto('/forwards')
  await take('court-forwards', clerk, [suit.filed.case_number])
  const judge = await openDesk(COURT, 'judge')
  await judge.goto(`/cases/ccb.sd/${suit.reference}/contest`)
  await take('court-contest', judge, [judge.getByRole('article'), judge.locator('.sum b')])
}

const takeSettlement = async (suit, borrower) => {
  const { id } = await call(officer, `suits/${suit.reference}`)
  const events = `settlements/${id}/events`
  await call(officer, events, { act: 'propose', number: 0, parts: '8', from: dayIn(10) })
  await reviewer.goto(`/suits?view=settlement&case=${id}`)
  await take('settlements', reviewer, [suit.borrower, reviewer.locator('main .acts button')])
  await call(reviewer, events, { act: 'agree', number: 1 })
  await officer.goto(`/suits/${suit.reference}?view=settlement`)
  await take('suit-settlement', officer, [officer.locator('main table.sheet tr.sum')], {
    from: officer.getByRole('tablist'),
  })
  const phone = await openPhone(borrower)
  await phone.click('a[href*="/settlements/"]')
  await take('phone-offer', phone, [phone.locator('.offer details')])
}

const takeContestedCase = async (suits) => {
  const [number, borrower, guarantor, court] = readFileSync(`${FOLDER}/contested`, 'utf8').split(
    ' ',
  )
  const suit = suits.find(({ filed }) => filed?.case_number === number)
  await takeAnswer(guarantor)
  await takeContest(suit, court)
  await takeSettlement(suit, borrower)
}

const takeAccounts = async () => {
  const security = await openDesk(BANK, 'wanqing')
  const newcomer = { person: '林晓楠', number: '20671', role: 'officer', unit: '澜屿支行' }
  await call(security, 'accounts', { act: 'invite', ...newcomer })
  const approver = await openDesk(BANK, 'ren')
  await approver.goto('/accounts')
  await take('accounts', approver, [newcomer.person])
  await call(approver, `accounts/${newcomer.number}/events`, { act: 'deny' })
}

const takeCallers = async () => {
  const operator = await openDesk(BANK, 'ren')
  await operator.goto('/callers')
  await take('callers', operator, ['申请登录票据'])
}

const takePrivacy = async () => {
  const [number] = readFileSync(`${FOLDER}/accounts`, 'utf8').match(/^\d{17}[\dX]/m)
  const phone = await openPhone(number)
  await phone.click('a[href$="/consents"]')
  await phone.click('a[href$="/personal_credit"]')
  await phone.locator('.privacy button').first().click()
  await take('phone-withdraw', phone, [phone.locator('.privacy dl')])
  const staff = await openDesk(BANK, 'ruolan')
  const consents = `loans/${phone.url().split('/').at(-2)}/consents`
  const [{ party }] = (await call(staff, consents)).people
  await call(staff, `${consents}/1`, { act: 'ask', party, what: 'correct', text: '电话已更换' })
  await staff.goto('/consents')
  await take('data-requests', staff, ['电话已更换'])
  await staff.goto('/agreements')
  await take('agreements', staff, [staff.locator('main .pairs')])
}

const takeAudit = async (suit) => {
  const auditor = await openDesk(BANK, 'zhengping')
  await auditor.goto('/log')
  await auditor.getByLabel('对象').fill(suit.filed.case_number)
  await auditor.locator('main form button[type=submit]').click()
  await take('audit-log', auditor, [
    auditor.locator('main tbody').getByText(suit.filed.case_number),
  ])
  await auditor.goto('/compliance')
  await take('compliance', auditor, [auditor.locator('main tbody tr')])
  await auditor.goto('/about')
  await take('about', auditor, ['95533'])
}

/** The demonstration's judged suit goes into enforcement. */
const takeEnforcement = async () => {
  const { rows } = await call(officer, 'enforcement')
  const { reference } = rows.find(({ progress }) => progress.code === 'enforceable').suit
  const scan = someScan()
  const enter = (event, more) => {
    const entry = { act: 'enter', event, on: dayIn(0), suit: reference, ...more }
    return call(officer, `suits/${reference}/days`, entry, scan)
  }
  const number = `（${dayIn(0).slice(0, 4)}）鲁9922执417号`
  const thing = '望海街2号的房屋'
  await enter('enforcement')
  await enter('enforcement_numbered', { case_no: number })
  await enter('measure', { measure: '限制消费' })
  await enter('measure', { measure: '拍卖', thing, until: dayIn(25) })
  await until('the measures', async () =>
    JSON.stringify(await call(officer, 'enforcement')).includes(thing),
  )
  await officer.goto(`/suits?view=enforcement&case=${reference}`)
  await take('enforcement', officer, [number, thing])
}

const takeHandOver = async (suits) => {
  const successor = '孙丽'
  officerOf('云汀分行', successor)
  await reviewer.goto('/suits')
  await reviewer.getByRole('button', { name: '审理中' }).click()
  for (const { borrower } of suits.slice(0, 2))
    await reviewer.locator('tbody tr', { hasText: borrower }).getByRole('checkbox').check()
  const bar = reviewer.locator('.bulk')
  await bar.locator('.hand-cases button').click()
  await bar.getByLabel(successor).check()
  await bar.getByRole('textbox').fill('分工调整')
  await take('hand-over', reviewer, [bar.locator('button[type=submit]')])
}

const takeReports = async () => {
  const chief = await openDesk(BANK, 'liang')
  await take(
    'reports',
    chief,
    [0, 1].map((i) => chief.locator('figure canvas').nth(i)),
  )
  await chief.locator('.so-far tbody a').first().click()
  await take('report-receipts', chief, [CASE_NUMBER, chief.locator('tr.sum')])
}

/** The case system would soon report the fee as paid, so it is told to stop before that step. */
const takeFees = async (suit) => {
  const { settings } = JSON.parse(readFileSync(process.env.BEHAVIOUR, 'utf8'))
  const stopped = { settings: { ...settings, court_stop: '缴费' } }
  writeFileSync(process.env.BEHAVIOUR, JSON.stringify(stopped))
  clerkOf(statusOf(suit).court, 'accept', suit.reference)
  await until('the fee', async () => (await call(officer, 'fees')).due.some((fee) => fee.amount))
  const treasurer = await openDesk(BANK, 'huimin')
  await take('fees', treasurer, [CASE_NUMBER, treasurer.locator('main td.code')])
}

const takeProcedures = async () => {
  const [person] = readFileSync(`${FOLDER}/accounts`, 'utf8').match(/^\d{17}[\dX]/m)
  const handler = await openDesk(BANK, 'ruolan')
  const complaint = { act: 'receive', channel: 'phone', reason: '还款被重复扣了一次', person }
  const { number } = await call(handler, 'grievances', complaint)
  const assignment = { act: 'assign', to: 'ruolan', against: '无' }
  await call(await openDesk(BANK, 'liang'), `grievances/${number}/events`, assignment)
  await handler.goto('/grievances')
  await take('grievances', handler, [number])
  const answer = { outcome: 'rejected', way: 'message', loss: 'false', reason: '两笔扣款分属两期' }
  await call(handler, `grievances/${number}/events`, { act: 'answer', ...answer })
  const phone = await openPhone(person)
  await phone.click('a[href$="/grievances"]')
  await take('phone-grievance', phone, [answer.reason])

  const operator = await openDesk(BANK, 'ren')
  await call(operator, 'incidents', { act: 'open', reason: '两家法院同时失联', unclear: 'true' })
  await operator.goto('/incidents')
  await operator.locator('article summary').first().click()
  await take('incidents', operator, [operator.locator('.draft')])
}

const takePublic = async () => {
  const visitor = await openPage(BANK, DESK)
  await visitor.goto('/verify')
  await visitor.setInputFiles('input[name=files]', contractPapers().zip)
  await take('verify', visitor, [visitor.getByRole('heading', { name: /^有效/ })])
  await visitor.goto('/chain')
  await take('chain', visitor, [visitor.locator('main table')])
}

try {
  await takeRobots()
  const { suits: all, loans } = await call(officer, 'suits')
  const decided = readFileSync(`${FOLDER}/decided/cases`, 'utf8')
  const suits = all.filter(({ filed }) => !decided.includes(filed.case_number))
  for (const [i, suit] of suits.entries()) await setHearing(suit, hearingDay(i))
  const waiting = loans.toSorted((a, b) => a.contract_no.localeCompare(b.contract_no))
  await takeLoans(waiting[0])
  await takeIntake()
  await takeImports()
  await takeCallers()
  const [filed, returned, judged] = [waiting[1], waiting[2], waiting[4]].map(draft)
  await takeDrafting(filed, returned)
  await takeFiling(filed)
  await takePhone()
  await takePrivacy()
  await takeCourse(suits[1])
  await takeJudgment(judged)
  await takeAccounts()
  await takeAudit(suits[1])
  await takePublic()
  await takeContestedCase(suits)
  await takeProcedures()
  await takeEnforcement()
  await takeHandOver(suits)
  await takeReports()
  await takeFees(filed)
} finally {
  await browser.close()
}
