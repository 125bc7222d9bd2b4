// Two suits after their case numbers: what the case system tells stands in 案件动态, somebody is sent to
// each hearing, and the last days lead to the forms of their motions.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { checkAllActionsPlaced, eventRow, showDetails, waitUnfolded } from '../case_page.js'
import { checkPage } from '../world.js'
import { narrow } from './calls.js'
import { playCourtSide } from './court_side.js'
import { SCAN, act, approve, ask, at, atStage, clerk, day, fill } from './mending.js'
import { fileSuit } from './mending.js'
import { must, now, press, push, until } from './mending.js'
import { goTo, playRows, yu } from './rows.js'

const loans = playRows([], ['one', 'two', 'three', 'four'], ({ one }) =>
  one.without('loan.repayment'),
)

const register = async (loan) => {
  const { reference } = await must('yu', `suits/${loan.id}/draft`, {})
  await approve(reference)
  await fileSuit(reference)
  await atStage(reference, 'review')
  clerk('accept', reference)
  loan.reference = reference
  loan.number = await until(
    async () => (await must('yu', `suits/${reference}`)).filed.case_number,
    'the case number',
  )
}
const tell = async ({ number }, what, says) => {
  const init = { method: 'POST', headers: { 'Content-Type': 'application/json' } }
  const body = JSON.stringify({ number, what, says })
  const [code, why] = Object.values(
    await (await fetch(`${process.env.CASES}/ajgl/djjd`, { ...init, body })).json(),
  )
  assert.equal(code, 200, why)
}
const hears = async (loan, ago, hour, room) => {
  await tell(loan, '开庭', { hearing: `${day(ago)} ${hour}`, room, judge: '傅嘉懿' })
  const isIt = (one) => one.suit === loan.reference && one.on === day(ago) && one.hour === hour
  await until(async () => (await must('yu', 'hearings')).hearings.some(isIt), 'the hearing')
}
const duties = async (code) =>
  (await must('yu', 'today?open=all')).duties.filter((duty) => duty.code === code)
const stage = (name) => yu.getByRole('region', { name, exact: true })

test('the course comes first, with who was served and who was not', async () => {
  const { one, two } = loans
  await Promise.all([register(one), register(two)])
  assert.equal((await ask('yu', `suits/${one.reference}/hearing`, { who: '谁' })).http, 409)
  await tell(two, '送达', { who: '林晓蓝', result: '已签收' })
  await tell(one, '送达', { who: '林晓蓝', result: '退回：原址查无此人' })
  await tell(one, '举证期限', { until: day(-10) })
  await tell(one, '保全', { thing: '1', kind: '存款', until: day(-25) })
  await hears(one, -12, '09:00', '第三法庭')
  await goTo(yu, `/suits/${one.reference}`)
  await yu.locator('.top').getByText(one.number).waitFor()
  await stage('开庭').waitFor()
  await checkPage(yu, 'course-folded')
  await showDetails(yu)
  assert.match(await stage('送达').innerText(), /林晓蓝\s+\S+未能送达/)
  const { course: stages } = await must('yu', `suits/${two.reference}/timeline`)
  assert.equal(stages.find(({ key }) => key === 'service').state, '已全部送达')
  assert.match(await stage('开庭').innerText(), /第三法庭[^]*09:00[^]*未指定出庭人员[^]*傅嘉懿/)
  await checkPage(yu, 'course')
  await narrow(yu, 'course')
  await yu.locator('.top .line').getByText('待开庭').waitFor()
  await yu.setViewportSize({ width: 1024, height: 768 })
  const tabs = await yu
    .getByRole('tablist')
    .evaluate((it) => it.getBoundingClientRect().bottom + scrollY)
  assert.ok(tabs <= 768, `the tabs end ${tabs} px below the top`)
  await yu.setViewportSize({ width: 1440, height: 900 })
  await checkAllActionsPlaced(yu, one.reference)
  await press(yu, '更正地址')
  await yu.getByText('以下内容含起诉后的更正').waitFor()
  assert.equal(await yu.getByRole('link', { name: '告知法院' }).count(), 1)
})

test('who goes is chosen, and is told when a court moves a hearing into his way', async () => {
  const { one, two } = loans
  await goTo(yu, '/today')
  await yu.getByRole('link', { name: '指定出庭人员' }).click()
  await act(stage('开庭'), '指定出庭人员', { 出庭人员: '冯志强' })
  await showDetails(yu)
  await stage('开庭').getByText('授权委托书未列明冯志强').waitFor()
  const far = await ask('yu', `suits/${one.reference}/hearing`, { who: '曹文博（澜屿支行）' })
  assert.equal(far.http, 400)
  assert.deepEqual((await must('cao', 'hearings')).hearings, [])

  await hears(two, -50, '09:30', '第一法庭')
  await goTo(yu, '/hearings')
  const { steps } = await must('yu', 'today/steps')
  const { duties: all } = await must('yu', 'today?duties=all&open=all&order=kind')
  const first = all.flatMap((row) => row.loans ?? row).find(({ suit }) => suit === two.reference)
  assert.deepEqual([steps[two.reference].act, steps[two.reference].to], [first.act, first.to])
  assert.equal((await must('cao', 'today/steps')).steps[two.reference], undefined)
  await yu.locator(`td.step a[href="${first.to}"]`).getByText(first.act).waitFor()
  await press(yu.getByRole('table'), '未指定出庭人员')
  await fill(yu.getByRole('table'), { 出庭人员: '冯志强' })
  await yu.getByRole('heading', { name: '2 场庭审均已指定出庭人员' }).waitFor()
  await hears(two, -12, '09:30', '第一法庭')
  assert.deepEqual(
    (await duties('hearing')).map(({ act, n, to }) => [act, n, to]),
    [['更换出庭人员', 2, '/hearings']],
  )
  await yu.reload()
  await yu.getByText(/同日 09:00 在.*第三法庭另有开庭，时间冲突/).waitFor()
  await press(yu.getByRole('table'), '冯志强出庭')
  await yu.getByText('冯志强同日 09:30').waitFor()
  await checkPage(yu, 'hearings')
  await narrow(yu, 'hearings')
  await fill(yu.getByRole('table'), { 出庭人员: '于雅静' })
  const href = await yu.getByRole('link', { name: '导出本人日历（1 场）' }).getAttribute('href')
  const file = await yu.evaluate(async (url) => (await fetch(url)).text(), href)
  assert.deepEqual(file.match(/^DTSTART.*Z/gm), [`DTSTART:${day(-12).replaceAll('-', '')}T010000Z`])
})

const soak = process.env.GUZHENG_SOAK ? test : () => undefined
soak('new evidence and a payment lead to the motions that tell the court', async () => {
  const { one } = loans
  await goTo(yu, `/suits/${one.reference}?view=evidence`)
  const said = { 证据种类: '其他材料', 名称: '上门照片', 证明目的: '仍在经营', 发生日期: day(3) }
  await act(yu.getByRole('region', { name: '补充和不采用的证据' }), '补充证据', {
    文件: SCAN,
    ...said,
  })
  await now(yu).getByRole('link', { name: '起草补充证据清单' }).waitFor()
  assert.equal(await now(yu).getByRole('link', { name: '起草变更' }).count(), 0)

  const paid = { principal: '1000.00', interest: '0.00', penalty: '0.00', occurred_at: at(0) }
  one.add('loan.repayment', { note_no: one.note, ...paid })
  await push([one])
  await yu.reload()
  await press(now(yu), '起草变更诉讼请求申请书')
  const motions = yu.getByRole('region', { name: '向法院申请' })
  await motions
    .getByRole('alert')
    .getByText(/账务先冲本金.*还款顺序/)
    .waitFor()
  await press(motions, '查看并更正记录')
  const records = yu.getByRole('region', { name: '记录' })
  await records.getByRole('button', { name: /合同/ }).first().click()
  await press(records, /未填写的/)
  const order = records.getByRole('group', { name: '还款顺序', exact: true })
  await press(order, /更正|补/)
  await fill(order, { 还款顺序: '先本后息', 信息来源: '对照原件' })
  await press(now(yu), '起草变更诉讼请求申请书')
  await motions.getByRole('form').getByText('按当前记录').waitFor()
  await checkPage(yu, 'course-paid')
})

soak('a case number that was entered by hand is shown and found', async () => {
  const { reference } = await must('yu', `suits/${loans.four.id}/draft`, {})
  await approve(reference)
  await fileSuit(reference)
  await atStage(reference, 'review')
  await goTo(yu, `/suits/${reference}`)
  await yu.getByText('法院审查中').waitFor()
  const entry = { act: 'enter', event: 'accepted', on: day(0), suit: reference, reason: '邮寄' }
  await must('yu', `suits/${reference}/days`, { ...entry, case_no: '（2026）鲁9902民初77号' })
  await yu.reload()
  await stage('立案').getByText('民初77号').first().waitFor()
  await until(async () => {
    const { suits } = await must('yu', 'loans/find', { text: '民初77号' })
    return suits[0]?.reference === reference
  })
  assert.match(await yu.getByRole('tab').first().innerText(), /案件动态/)
})

test('a last day leads to its motion, says how far that is, and goes when the court has it', async () => {
  const { two } = loans
  await tell(two, '裁判', { kind: '民事判决书', days: '10' })
  await tell(two, '裁判送达', { who: '鲁商示范银行股份有限公司云汀分行', result: '已签收' })
  await until(async () => (await duties('appeal')).length, 'the time to appeal')
  await goTo(yu, '/today')
  await yu.getByRole('link', { name: '起草上诉状' }).click()
  const motions = yu.getByRole('region', { name: '向法院申请' })
  await fill(motions, { 上诉请求: '改判支持律师费', 事实与理由: '合同第六条有约定' })
  await waitUnfolded(
    yu.getByRole('region', { name: /^(期限|下一步)$/ }).getByText('民事上诉状：草稿'),
  )
  await eventRow(yu, '裁判文书送达').waitFor()
  assert.equal(await yu.getByRole('region', { name: /^(判决|裁判)$/ }).count(), 1)
  await checkPage(yu, 'course-judged')
  assert.equal((await duties('appeal'))[0].act, '继续办理')

  const [{ reference, version }] = (await must('yu', `suits/${two.reference}/motions`)).motions
  const motion = `suits/${two.reference}/motions/${reference}`
  await must('yu', motion, { act: 'submit', version })
  assert.equal((await duties('appeal'))[0].act, '查看申请')
  await must('feng', motion, { act: 'approve', version, confirm: true })
  await until(async () => !(await duties('appeal')).length, 'the court’s receipt')
})

test('a settlement asks for its day of effect, and the board sorts cases by stage', async () => {
  const { one } = loans
  const { payment } = await must('yu', `filings/${one.reference}`)
  await tell(one, '缴费', { fee: payment.amount })
  await tell(one, '裁判', { kind: '民事调解书' })
  const [task] = await until(
    async () => (await duties('effect_due')).length && duties('effect_due'),
    'its task',
  )
  await goTo(yu, '/settlements')
  await yu.locator('tr', { hasText: one.number }).getByText('调解履行中').waitFor()
  await checkPage(yu, 'course-board')
  await goTo(yu, task.to)
  await act(yu.locator('.ask, .next', { hasText: '调解书自最后一方' }), '判决或调解书生效', {
    生效日: day(0),
    证明材料: SCAN,
  })
  await until(async () => !(await duties('effect_due')).length, 'the end of its task')
})

playCourtSide(loans.three, register)
