// What no interface tells is entered beside the last day that it ends; a right is given up by two
// persons; a suit that has ended shows what is left of the rights, and is brought again.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { test } from 'node:test'
import { enterEvent, waitUnfolded } from '../case_page.js'
import { BANK, FOLDER, checkPage, passwordOf } from '../world.js'
import { SCAN, act, approve, ask, atStage, day, fill, must, now, press, until } from './mending.js'
import { fileSuit, tryToFile } from './mending.js'
import { GUARANTEE, feng, goTo, guaranteed, playRows, title, yu } from './rows.js'

const loans = playRows([], ['waive', 'counter', 'again'], ({ waive, counter }) => {
  for (const loan of [waive, counter]) guaranteed(loan, { ...GUARANTEE, 'guarantee.months': '3' })
})

const days = (page) => page.getByRole('region', { name: '期限' })
const row = (page, name) => days(page).locator('.day', { has: page.getByRole('heading', { name }) })
const entry = (page, hasText) => days(page).locator('.entered', { hasText }).first()
const unfold = (page) => days(page).getByText('较远的期限').click()
const enter = async (name, values) => {
  await press(days(yu), '登记')
  await days(yu).locator('.el-select').first().click()
  await yu.getByRole('option', { name, exact: true }).click()
  await fill(days(yu), values)
}
const look = async (page, name) => {
  await checkPage(page, name)
  await page.setViewportSize({ width: 1024, height: 900 })
  await checkPage(page, `${name}-1024`)
  await page.setViewportSize({ width: 1440, height: 900 })
}
const approved = async (loan) => {
  const { reference } = await must('yu', `suits/${loan.id}/draft`, {})
  await approve(reference)
  return reference
}

const refuseAsJudge = (reference) => {
  const court = `${FOLDER}/court-high`
  const run = (...rest) =>
    execFileSync(process.env.GUZHENG, ['court', ...rest], { input: `${passwordOf('yu')}\n` })
  const who = ['--name', 'judge', '--person', '法官', '--branch', '鲁9902', '--role', 'judge']
  run('account', 'add', '--config', `${court}/platform.yaml`, ...who, '--by', 'test')
  writeFileSync(`${FOLDER}/ruling.pdf`, SCAN.buffer)
  const how = ['--ruling', `${FOLDER}/ruling.pdf`, '--socket', `${court}/court.sock`]
  run('refuse', reference, ...how, '--user', 'judge')
}

test('a right is given up once a second person has agreed', async () => {
  const { id } = loans.waive
  await goTo(yu, `/loans/${id}?right=guarantee`)
  const marked = days(yu).locator('[aria-current=true]')
  await marked.getByText('冯远山').waitFor()
  const letter = await marked.getByRole('link', { name: '起草保证人催告函' }).getAttribute('href')
  assert.ok(letter.startsWith(`/notices?loans=${id}&kind=guarantor`))
  await act(marked, '放弃', { 理由: '保证人已经去世，没有遗产' })
  await marked.getByText('待复核').waitFor()
  await look(yu, 'days-loan')

  const [{ entry: waiver }] = (await must('feng', 'waivers')).waivers
  const own = await ask('yu', `suits/${id}/days`, { act: 'confirm', record: waiver.record })
  assert.equal(own.http, 403)
  assert.deepEqual((await must('cao', 'waivers')).waivers, [])
  await goTo(feng, '/review')
  const decision = feng.getByRole('region', { name: '复核决定' })
  await decision.getByText('保证人已经去世').waitFor()
  await checkPage(feng, 'days-review')
  await act(decision, '同意', {})
  await feng.getByText('已全部复核').waitFor()
  const { rows } = await must('yu', `suits/${id}/days`)
  assert.deepEqual(
    rows.map(({ code }) => code),
    ['limitation'],
  )
})

test('a suit that was handed in at the counter is followed on paper', async () => {
  await goTo(yu, `/loans/${loans.counter.id}`)
  await days(yu).getByText('较远的期限').waitFor()
  await enter('已在窗口起诉', { 法院收件日: day(-2), 证明材料: SCAN })
  await days(yu).getByRole('alert').getByText('晚于今日').waitFor()
  yu.said.length = 0
  await checkPage(yu, 'days-form')
  const received = days(yu).getByLabel('法院收件日')
  await received.focus()
  await yu.keyboard.press('Tab')
  await yu.keyboard.press('Shift+Tab')
  assert.equal(await received.getAttribute('aria-expanded'), 'false', 'Tab opens no calendar')
  await received.click()
  const calendar = yu.getByRole('dialog', { name: '日历' })
  await calendar.waitFor()
  assert.match(await calendar.innerText(), /\d{4} 年\s*\d+ ?月\s*一\s*二\s*三\s*四\s*五\s*六\s*日/)
  await fill(days(yu), { 法院收件日: day(40) })
  await days(yu).getByText('已登记，期限').waitFor()
  await row(yu, '诉讼时效').waitFor({ state: 'hidden' })
  await unfold(yu)
  await row(yu, '诉讼时效').getByText('诉讼中').waitFor()
  const { drafts } = await must('yu', 'drafts', { loans: [loans.counter.id] })
  assert.ok(drafts[0].findings.some(({ code }) => code === 'earlier_suit'))

  const late = days(yu).locator('.day', { hasText: '询问立案庭' })
  await act(late, '登记已询问', { 法院答复: '下周立案' })
  await late.getByText('再次询问').waitFor()
  await act(late, '法院立案', { 立案日: day(30), 案号: '（2026）鲁9902民初77号', 证明材料: SCAN })
  await late.waitFor({ state: 'detached' })

  await press(days(yu), '登记')
  await days(yu).locator('.el-select').first().click()
  await yu.getByRole('option', { name: '收到开庭传票' }).waitFor()
  assert.equal(await yu.getByRole('option', { name: /已申请执行|法院立案/ }).count(), 0)
  await days(yu).getByLabel('其他').check()
  await days(yu).locator('.el-select').first().click()
  await yu.getByRole('option', { name: '已申请执行' }).waitFor()
  await press(days(yu), '登记')

  await enter('收到判决书', { 收到日: day(3), 受送达人: '本行', 送达方式: '邮寄', 证明材料: SCAN })
  const appeal = days(yu).locator('.day', { hasText: '决定是否上诉' })
  const before = await appeal.locator('.when').innerText()
  await act(entry(yu, '收到判决书'), '更正', { 收到日: day(14), 理由: '看错了签收日' })
  await days(yu).getByText('已更正').waitFor()
  assert.notEqual(await appeal.locator('.when').innerText(), before)
  await look(yu, 'days-paper')
  const scan = await entry(yu, '收到判决书')
    .getByRole('link', { name: '证明材料' })
    .getAttribute('href')
  const kept = await yu.evaluate(async (url) => (await fetch(url)).text(), BANK + scan)
  assert.ok(kept.startsWith('%PDF'))

  await yu.goto(`${BANK}/loans`)
  await yu.getByRole('main').getByRole('textbox').fill('（2026）鲁9902民初77号')
  await yu.keyboard.press('Enter')
  await yu.getByRole('cell', { name: '手工登记的案件' }).waitFor()
})

test('a suit that came back is brought again, at the counter', async () => {
  const reference = await approved(loans.again)
  await fileSuit(reference)
  await atStage(reference, 'review')
  await goTo(feng, `/filings?case=${reference}`)
  await feng.getByRole('button', { name: '撤诉', exact: true }).click()
  const after = feng.getByRole('region', { name: '撤诉后的期限' })
  await after.getByText(/诉讼时效：按.*另有观点认为/).waitFor()
  await checkPage(feng, 'days-withdraw')

  const dropped = { act: 'drop', version: 1, reason: '重新起诉' }
  assert.equal((await ask('yu', `suits/${reference}/review`, dropped)).http, 409)
  await goTo(yu, `/suits/${reference}`)
  await yu.getByText('法院审查中').waitFor()
  await enterEvent(yu, '裁定不予受理', { 收到裁定日: day(0), 证明材料: SCAN })
  await days(yu).getByText('按较早的办理').waitFor()
  await yu.getByText('法院审查中').waitFor({ state: 'detached' })
  const listed = async (list) => JSON.stringify(await must('yu', list))
  await until(async () => (await listed('filings')).includes('"裁定不予受理"'), 'the board')
  await until(async () => (await listed('suits')).includes('"stage":"stopped"'), 'the list')
  await look(yu, 'days-again')
  await act(days(yu), '重新起诉', {})
  await title(yu, '可以起草')

  refuseAsJudge(reference)
  await atStage(reference, 'stopped')
  await goTo(yu, `/filings?case=${reference}`)
  await days(yu)
    .getByText(/诉讼时效：按/)
    .waitFor()
  await checkPage(yu, 'days-filing')

  const second = await approved(loans.again)
  await goTo(yu, `/suits/${second}`)
  await title(yu, '可以提交法院')
  assert.match(JSON.stringify(await must('yu', `suits/${second}/papers`)), /曾于.*裁定不予受理/)
  await days(yu).getByText('此前曾起诉').getByRole('link', { name: reference }).click()
  await days(yu).getByText('此后重新起诉').getByRole('link', { name: second }).click()
  await title(yu, '可以提交法院')
  const isListed = async () => JSON.stringify(await must('yu', 'filings')).includes(second)
  await until(isListed, 'its place among the suits to hand in')
  await waitUnfolded(row(yu, '诉讼时效'))
  await act(row(yu, '诉讼时效'), '已在窗口起诉', { 法院收件日: day(0), 证明材料: SCAN })
  await now(yu).waitFor({ state: 'detached' })
  assert.match(await tryToFile(second), /已在窗口提交法院/)
  await yu.getByText('已提交法院', { exact: true }).waitFor()
  await until(async () => !(await isListed()), 'its leaving the suits to hand in')
})
