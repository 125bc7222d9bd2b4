// 今天: rights by their last day, from records and a court's answers to the place where they are kept.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { after, before, test } from 'node:test'
import { approvedSuit, bankCase, clerkOf } from '../cases.js'
import { BANK, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'
import { Loan, ask, at, atStage, day, must, push, until } from './mending.js'
import { GUARANTEE, guaranteed } from './rows.js'

let browser, yu, mending

/** Its guarantee ends in so many days: that day does not move for a day of rest. */
const ending = (key, days, mode) => {
  const loan = new Loan(key)
  const last = new Date(day(-days))
  const months = day(-days).endsWith('02-29') ? 11 : 12
  const due = last.setUTCMonth(last.getUTCMonth() - months)
  const ago = Math.round((Date.parse(day(0)) - due) / 864e5)
  for (const kind of ['loan.contract', 'loan.drawdown', 'loan.repayment_plan'])
    loan.set(kind, { occurred_at: at(ago + 270) })
  loan.set('loan.contract', { 'term.start': day(ago + 270), 'term.end': day(ago) })
  loan.set('loan.drawdown', { 'term.end': day(ago) })
  loan.set('loan.repayment_plan', { due_date: day(ago) })
  guaranteed(loan, {
    ...GUARANTEE,
    'guarantee.mode': mode,
    'guarantee.months': `${months}`,
    'guarantee.signed_on': day(ago + 270),
  })
  return loan
}
const EVERYTHING = 'today?duties=all&open=all'
const everybodys = async (user = 'yu') =>
  (await must(user, EVERYTHING)).duties.flatMap((duty) => duty.loans ?? [duty])
const dutyOf = async (key) => (await everybodys()).find((duty) => duty.contract_no === `HB-${key}`)
const group = (page, name) => page.getByRole('list', { name, exact: true })
const heading = (page, name) => page.getByRole('heading', { name, level: 1 }).waitFor()
const seen = (page) => page.waitForResponse('**/api/today/seen')
const shot = (name) => process.env.SHOTS && `${process.env.SHOTS}/${name}`

before(async () => {
  const joint = '连带责任保证'
  mending = approvedSuit()
  await push([
    ending('a', 0, joint),
    ending('b', 0, joint),
    ending('week', 6, '一般保证'),
    ending('month', 20, joint),
    ending('later', 40, joint),
    ending('over', -40, joint),
  ])
  browser = await openBrowser()
  bankCase('yu', 'file', mending)
  await atStage(mending, 'review')
  clerkOf('鲁9922', 'supplement', mending, '--reason', 'claims_unclear')
  await until(async () => {
    const all = await everybodys()
    return (
      all.some((d) => d.code === 'supplement' && d.on) && all.filter((d) => d.level).length >= 6
    )
  }, 'the last days')
  yu = await openPage(browser, `${BANK}/today`)
  await Promise.all([seen(yu), signIn(yu, 'yu')])
})
after(() => closeBrowser(browser))

test('what ends today comes first, as one row that opens to its loans', async () => {
  await heading(yu, '今日须办 2 项')
  assert.equal(await dutyOf('later'), undefined)
  assert.equal((await dutyOf('over')).group, 'open')
  const due = group(yu, '今日须办')
  assert.match(await due.innerText(), /^今天\s+保证期间[^]*的保证人 等\s+2 件\s+未分配/)
  assert.doesNotMatch(await yu.locator('main').innerText(), /保证人免责|民法典|收到业务记录/)
  const ids = [(await dutyOf('a')).loan, (await dutyOf('b')).loan]
  const letters = await due.getByRole('link', { name: '起草催告函' }).getAttribute('href')
  assert.deepEqual(new URL(letters, BANK).searchParams.get('loans').split(',').sort(), ids.sort())
  await yu.getByText('未配置消息提醒').waitFor()
  await checkPage(yu, 'today')

  await yu.keyboard.press('j')
  await yu.keyboard.press(' ')
  await due.getByText('HB-b').waitFor()
  assert.match(await due.innerText(), /保证人免责[^]*依据：.*民法典/)
  await yu.setViewportSize({ width: 1024, height: 768 })
  await checkPage(yu, 'today-1024')
  const [weeks, list] = [yu.getByRole('region', { name: '近两周' }), due]
  assert.ok((await weeks.boundingBox()).y < (await list.boundingBox()).y)
  const input = await yu.pdf({ preferCSSPageSize: true, path: shot('today.pdf') })
  const paper = execFileSync('pdftotext', ['-raw', '-', '-'], { input, encoding: 'utf8' })
  assert.match(paper.normalize('NFKC'), /今日须办[^]*HB-a[^]*权利可能丧失/)
  assert.doesNotMatch(paper, /起草催告函|近两周/)
  await yu.setViewportSize({ width: 1440, height: 900 })
  await yu.keyboard.press('Escape')
  await due.getByText('HB-b').waitFor({ state: 'detached' })
})

test('a row opens the list of exactly its cases, which shows their steps on a phone', async () => {
  await group(yu, '今日须办').getByRole('link', { name: '2 件', exact: true }).click()
  await heading(yu, '保证期间 2 件')
  assert.deepEqual((await yu.locator('td.name .note').allInnerTexts()).sort(), ['HB-a', 'HB-b'])
  await yu.getByText('共 2 件，欠款合计').waitFor()
  await yu.getByRole('button', { name: '欠款（元）' }).click()
  await yu.locator('th.sum[aria-sort=descending]').waitFor()
  await yu.setViewportSize({ width: 390, height: 844 })
  await checkPage(yu, 'todo-cases-390')
  const { x, width } = await yu.locator('td.step a').first().boundingBox()
  assert.ok(x + width <= 390, `the next step ends at ${x + width} px`)
  await yu.setViewportSize({ width: 1440, height: 900 })
  await yu.goBack()
  await heading(yu, '今日须办 2 项')
})

test('a supplement is told once, with its day, and the old members have the same day', async () => {
  const told = (await everybodys()).filter((duty) => duty.suit === mending && !duty.is_court)
  assert.deepEqual(
    told.map(({ code, owner, to }) => [code, owner, to]),
    [['supplement', '于雅静', `/suits/${mending}`]],
  )
  const { groups, duties } = await must('yu', 'today?duties=none')
  const task = groups.flatMap(({ tasks }) => tasks).find(({ kind }) => kind === 'supplement')
  assert.deepEqual([task.due, duties], [told[0].on, undefined])
})

test('a day narrows the list, a draft keeps its row, and Enter leads to the work', async () => {
  const { on, loan } = await dutyOf('week')
  const name = new RegExp(`月\\s*${+on.slice(8)}\\s*日`)
  await yu.getByRole('region', { name: '近两周' }).getByRole('button', { name }).click()
  await group(yu, '今日须办').waitFor({ state: 'detached' })
  await yu.keyboard.press('j')
  await yu.keyboard.press('Enter')
  await yu.waitForURL(`${BANK}/suits/${loan}`)

  await until(async () => (await ask('yu', `suits/${loan}/draft`, {})).reference, 'the draft')
  const drafted = await until(async () => {
    const duty = await dutyOf('week')
    return duty.suit && duty
  }, 'its row')
  assert.deepEqual([drafted.on, drafted.code, drafted.owner], [on, 'guarantee', '于雅静'])
  assert.equal((await everybodys()).filter((duty) => duty.suit === drafted.suit).length, 1)
  await yu.goBack()
  await yu.getByRole('link', { name: `${drafted.act}：` }).waitFor()
  await yu.keyboard.press('j')
  await yu.keyboard.press(' ')
  await yu.getByText(drafted.says).waitFor()
  await yu.keyboard.press('Escape')
  await yu.getByText(drafted.says).waitFor({ state: 'detached' })
  await yu.keyboard.press('Escape')
  await group(yu, '今日须办').waitFor()
})

const reassignToday = async () => {
  await group(yu, '今日须办').getByRole('button', { name: '的详情：2 件' }).click()
  await yu.getByRole('button', { name: '转办：' }).click()
}

test('work is handed to who reaches the loan, and leaves 我的', async () => {
  await reassignToday()
  await yu.getByLabel('将 2 项待办转办给').selectOption({ label: '于雅静（云汀分行）' })
  assert.equal(await yu.getByRole('option', { name: '冯志强' }).count(), 0, 'he writes no letters')
  await yu.getByRole('button', { name: '转办', exact: true }).click()
  await yu.getByText('2 项待办已转办给于雅静。').waitFor()
  await yu.keyboard.press('Escape')
  await group(yu, '今日须办').getByText('HB-b').waitFor({ state: 'detached' })
  const feng = await must('feng', 'today')
  assert.equal(feng.must, 0, 'it is no longer nobody’s')

  const { key, owner_id } = (await everybodys()).find((duty) => duty.code === 'supplement')
  const far = await ask('cao', 'today/hand', { key, duties: 'all', to: 0 })
  assert.deepEqual(far, { ...far, http: 404 })
  assert.equal((await ask('cao', `today/colleagues?duties=all&key=${key}`)).http, 404)
  assert.equal((await ask('yu', 'today/hand', { key, to: owner_id + 1000 })).http, 409)
  for (const bad of ['duties=x', 'on=2026-02-30', 'rows=-1', 'order=day', 'key='])
    assert.equal((await ask('yu', `today?${bad}`)).http, 400, bad)

  const added = ['--name', 'meng', '--person', '孟凡', '--branch', '云汀分行', '--role', 'officer']
  const config = ['--config', `${process.env.FOLDER}/bank/config.yaml`, '--by', 'test']
  const input = 'a long password of staff\n'
  execFileSync(process.env.GUZHENG, ['account', 'add', ...config, ...added], { input })
  await yu.getByRole('button', { name: '转办我的待办' }).click()
  await yu.getByLabel('待办转办给').selectOption({ label: '孟凡（云汀分行）' })
  await yu.getByRole('button', { name: '转办', exact: true }).click()
  await heading(yu, '本人今日无到期事项')
  await yu.keyboard.press('m')
  await group(yu, '今日须办').getByText('孟凡').first().waitFor()
  await reassignToday()
  await yu.getByLabel('待办转办给').waitFor()
  await checkPage(yu, 'today-all')
  await yu.keyboard.press('Escape')
})

test('a page that only stands open is no look; a touch is', async () => {
  let looks = 0
  yu.on('request', (request) => (looks += request.url().endsWith('/today/seen')))
  await push([ending('new', 15, '连带责任保证')])
  await group(yu, '权利可能丧失').getByRole('heading', { name: '的保证人' }).nth(2).waitFor()
  assert.equal(looks, 0)
  const [answer] = await Promise.all([seen(yu), yu.keyboard.press('j')])
  assert.equal(answer.status(), 200)
})

test('what is not listed is counted and reached, and no all-clear comes too early', async () => {
  let unseen = 0
  await yu.route(/api\/today\?order=kind&duties=(mine|all)$/, async (route) => {
    const response = await route.fetch({ url: `${route.request().url()}&rows=1` })
    await route.fulfill({ response, json: { ...(await response.json()), unseen } })
  })
  await yu.goto(`${BANK}/today?duties=all`)
  const rows = group(yu, '权利可能丧失').getByRole('listitem')
  await yu.getByRole('button', { name: '再显示' }).first().waitFor()
  assert.equal(await rows.count(), 1)
  unseen = 7
  await yu.keyboard.press('m')
  await heading(yu, '期限计算尚未完成')
  assert.doesNotMatch(
    await yu.getByRole('heading', { level: 1 }).innerText(),
    /今日无到期事项/,
    'never says 「今日无到期事项」: loans are still to be looked at',
  )
  await yu.getByText('另有 7 笔贷款正在计算期限').waitFor()
  await yu.getByRole('button', { name: '再显示' }).first().click()
  await rows.nth(1).waitFor()
})
