// From a judgment that came on paper to the last yuan: the operative part is entered, the bank does
// not appeal, and what the court transfers counts once.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { checkAllActionsPlaced, desk, enterEvent, eventRow, fromMenu } from '../case_page.js'
import { fromRowMenu, showDetails, submit } from '../case_page.js'
import { fillField } from '../forms.js'
import { checkPage } from '../world.js'
import { narrow } from './calls.js'
import { SCAN, act, approve, ask, at, day, fill, must, press, push, until } from './mending.js'
import {
  GUARANTEE,
  draftProved,
  goTo,
  guaranteed,
  hasNextStep,
  open,
  playRows,
  yu,
} from './rows.js'

const { won: loan, old } = playRows([], ['won', 'old'], ({ won }) => guaranteed(won, GUARANTEE))

const stage = (name) => yu.getByRole('region', { name, exact: true })
const head = () => yu.locator('.top .line')
const buttons = (hasText) => yu.locator('main .el-button', { hasText }).allInnerTexts()
const judged = () => must('yu', `suits/${loan.reference}/judged`)
const enter = (event, ago, more) => {
  const said = { act: 'enter', event, on: day(ago), suit: loan.reference, reason: '邮寄', ...more }
  return must('yu', `suits/${loan.reference}/days`, said)
}
const duties = async () =>
  (await must('yu', 'today?open=all')).duties.filter((duty) => duty.to?.includes(loan.reference))
const duty = (code) => until(async () => (await duties()).find((one) => one.code === code), code)
const show = async () => {
  await goTo(yu, '/today')
  await stage('当前欠款').waitFor({ state: 'detached' })
  await goTo(yu, `/suits/${loan.reference}?view=course`)
  await showDetails(yu)
}
const recovered = (sum) =>
  stage('当前欠款')
    .getByText(RegExp(`已收回\\s*${sum}`))
    .waitFor()
const receive = async (values) => {
  await press(yu.locator('.top'), '登记回款')
  await submit(desk(yu), { ...values, 付款方: '法院划转' })
}
const repay = (ago, principal) => {
  const sums = { principal, interest: '0.00', penalty: '0.00' }
  loan.add('loan.repayment', { note_no: loan.note, occurred_at: at(ago), ...sums })
  return push([loan])
}

const isUnderTab = async (name) => {
  await goTo(yu, '/suits')
  await press(yu.getByRole('group', { name: '贷款和案件分类' }), name)
  await yu.getByRole('columnheader', { name: '案件阶段' }).or(yu.getByText('暂无符合')).waitFor()
  return (await yu.locator(`td.name a[href$="${loan.reference}"]`).count()) === 1
}
const listedAs = (code) =>
  until(async () => {
    const { suits } = await must('yu', 'suits')
    return suits.some((row) => row.reference === loan.reference && row.progress?.code === code)
  }, `the stage ${code} in the list`)

/** The list, the loan's page and the suit's calculation state the judged rest. */
const checkOneDebt = async (total) => {
  const sum = Number(total).toLocaleString('en', { minimumFractionDigits: 2 })
  const isListed = (row) => row.reference === loan.reference && row.owed?.total === total
  await until(async () => (await must('yu', 'suits')).suits.some(isListed), 'the listed debt')
  await goTo(yu, `/loans/${(await must('yu', `suits/${loan.reference}`)).id}`)
  await stage('当前欠款').getByText(`${sum} 元`).waitFor()
  assert.equal(await yu.getByText('尚欠本金').count(), 0)
  await yu.getByRole('heading', { level: 1 }).getByText('待申请执行').waitFor()
  await checkPage(yu, 'judged-loan')
  await goTo(yu, `/suits/${loan.reference}?view=claim`)
  await yu.getByText('起诉时欠款合计').waitFor()
  await stage('当前欠款').getByText(`${sum} 元`).waitFor()
  await checkPage(yu, 'judged-claim')
  await show()
}

/** Nothing is proposed from a scan without text, until the officer states what it says. */
const enterBesideScan = async (form) => {
  const submit = async (values) => {
    for (const [label, value] of Object.entries(values)) await fillField(form, label, value)
    await form.locator('button[type=submit]').click()
  }
  await fillField(form, '上传文书', SCAN)
  await stage('判决').getByAltText('裁判文书第 1 页').waitFor()
  assert.equal(await form.getByLabel('本金', { exact: true }).inputValue(), '')
  await submit({})
  await form.locator('[data-key=principal] input:focus').waitFor()
  await press(form, '全部支持')
  await press(form, '修改判项')
  assert.equal(await form.getByLabel('本金', { exact: true }).inputValue(), '100,000.00')
  await submit({ 本金: '90,000', 冯远山: '一般保证', 履行天数: '3' })
  await form.getByRole('alert').getByText('晚于判决日').waitFor()
  yu.said.length = 0
  await checkPage(yu, 'judged-form')
  await submit({ 计息截止日: day(20), 后续利息: '不再计息', 已扣除的还款: '没有' })
}

test('a judgment waits for its operative part, which stands beside what was asked', async () => {
  await open(yu, loan)
  await draftProved(loan)
  await yu.setViewportSize({ width: 1366, height: 768 })
  await yu.reload()
  await yu.getByText(/^期限 \d 项/).waitFor()
  const { y } = await yu.getByRole('heading', { name: '民事起诉状' }).boundingBox()
  assert.ok(y < 600, `the complaint begins ${y} px below the top`)
  assert.ok(await yu.locator('.reminders .demand').first().isHidden())
  await checkPage(yu, 'case-draft')
  await yu.setViewportSize({ width: 1440, height: 900 })
  await approve(loan.reference)
  await open(yu, loan)
  await enterEvent(yu, '已在窗口起诉', { 法院收件日: day(25), 证明材料: SCAN })
  await yu.getByText('已登记，期限').waitFor()
  assert.deepEqual((await judged()).stages, [])
  assert.equal((await ask('yu', `suits/${loan.reference}/judged`, { act: 'judgment' })).http, 409)

  await enter('decided', 10, { days: '3' })
  await enter('decision_served', 9, { party: '本行', served_by: '邮寄' })
  await goTo(yu, (await duty('part_due')).to)
  await head().getByText('已判决').waitFor()
  await stage('下一步').getByText('是否上诉').or(stage('下一步').getByText('登记判项')).waitFor()
  await goTo(yu, `/suits/${loan.reference}?view=course&enter=judgment`)
  await enterBesideScan(stage('判决').getByRole('form', { name: '登记判项' }))
  await stage('判决').getByText('部分支持').waitFor()
  assert.equal(
    await stage('判决').locator('.state').getByText('全部支持').count(),
    0,
    'never says 「全部支持」: less principal, and a guarantor who is liable for less',
  )
  await stage('判决').locator('.state').getByText('未经比对').waitFor()
  const scan = await stage('判决').getByRole('link', { name: '下载文书' }).getAttribute('href')
  assert.ok((await yu.evaluate(async (url) => (await fetch(url)).text(), scan)).startsWith('%PDF'))
  const less = await stage('判决').locator('.less').allInnerTexts()
  assert.match(less.join(' '), /^90,000\.00[^]*一般保证$/)
  assert.doesNotMatch(JSON.stringify(await judged()), /37999919/)
  assert.equal((await ask('cao', `suits/${loan.reference}/judged`)).http, 404)
  await stage('上诉').getByText('少 10,000.00 元').waitFor()
  await stage('下一步').getByText('少 10,000.00 元，是否上诉').waitFor()
  await hasNextStep(loan.reference, '上诉期')
  assert.deepEqual(await buttons(/^不?上诉$|上诉状/), ['起草上诉状', '不上诉'])
  const appeal = await stage('下一步').getByRole('link', { name: '上诉' }).getAttribute('href')
  assert.equal(appeal, `/suits/${loan.reference}?motion=appeal`)
  await checkPage(yu, 'judged')
  await act(stage('下一步'), '不上诉', { 理由: '差额是另案的' })
  await stage('上诉').getByText('待复核').first().waitFor()
  await checkAllActionsPlaced(yu, loan.reference)
})

/** Two clicks lead from 待办事项 to the form, and debt and button are in sight between them. */
const checkWayToEnforcement = async () => {
  await hasNextStep(loan.reference, '执行')
  await goTo(yu, '/today')
  await yu.getByRole('list', { name: '款项待收回' }).getByRole('link', { name: '申请执行' }).click()
  for (const name of ['下一步', '判决']) await stage(name).waitFor()
  const { y } = await stage('当前欠款').boundingBox()
  assert.ok(y > 0 && y < 250, `the debt is ${y} px below the top`)
  assert.deepEqual(await buttons(/^不?申请(强制)?执行|执行申请书/), [
    '起草执行申请书',
    '不申请执行',
  ])
  assert.doesNotMatch(await yu.locator('main').innerText(), /民事诉讼法|流程记录/)
  await press(stage('下一步'), '起草执行申请书')
  await press(stage('向法院申请').getByRole('form'), '取消')
}

/** Enters an enforcement with an auction, and finds it in the list. */
const checkEnforcementList = async (total) => {
  const days = stage('期限')
  const { id } = await must('yu', `suits/${loan.reference}`)
  const enterOnPage = async (name, values) => {
    await goTo(yu, '/today')
    await goTo(yu, `/loans/${id}`)
    await days.getByRole('button', { name: '登记', exact: true }).click()
    await days.locator('.el-select').first().click()
    await yu.getByRole('option', { name, exact: true }).click()
    await fill(days, { ...values, 证明材料: SCAN })
    await days.locator('.entered', { hasText: name }).first().waitFor({ state: 'attached' })
  }
  await enterOnPage('已申请执行', { 法院收件日: day(3) })
  await enter('enforcement_numbered', 3, { case_no: '（2026）鲁9902执7号' })
  await enter('measure', 2, { measure: '限制消费' })
  await enterOnPage('执行措施', {
    采取日: day(1),
    措施: '拍卖',
    财产: '望海街2号的房屋',
    届满日或拍卖日: day(-20),
  })
  await until(async () => {
    const { rows } = await must('yu', 'enforcement')
    return rows[0]?.enforcement.measures.length === 2
  }, 'both measures in the list')
  await goTo(yu, '/enforcement')
  const row = stage('诉讼案件').getByRole('row', { name: /执7号/ })
  const sum = Number(total).toLocaleString('en', { minimumFractionDigits: 2 })
  assert.match(await row.innerText(), RegExp(`${sum}.*执行中.*限制消费.*还有 \\d+ 天`, 's'))
  await press(row, '执7号')
  await yu.getByText(`望海街2号的房屋 定于 ${day(-20)}`).waitFor()
  await checkPage(yu, 'enforcement-list')
  await narrow(yu, 'enforcement-list')
  const saved = yu.waitForEvent('download')
  await press(yu, '导出 Excel')
  assert.match((await saved).suggestedFilename(), /^强制执行/)
  await goTo(yu, '/suits?view=enforcement&stage=suspended')
  await yu.getByText('无符合条件的案件').waitFor()
  await show()
  await stage('申请执行').getByText('（2026）鲁9902执7号').first().waitFor()
  await checkAllActionsPlaced(yu, loan.reference)
}

/** Stops the sum three times over, and answers each cause on the page. */
const answerStops = async () => {
  const [balance, agreement] = ['余额核定', '执行和解'].map(stage)
  const money = eventRow(yu, '收到执行款')
  await enter('measure', 1, { measure: '以物抵债', thing: '轿车', extent: '全部' })
  await enter('measure', 1, { measure: '执行和解' })
  await repay(2, '500.00')
  await until(async () => {
    const today = await must('yu', 'today?duties=all&open=all')
    return today.duties.some((one) => one.code === 'auction')
  }, 'the day of the auction')
  await show()
  await money.getByText('是否为同一笔').waitFor()
  assert.equal(await stage('当前欠款').locator('b').first().innerText(), '待核定')
  await hasNextStep(loan.reference, '拍卖日')
  await checkPage(yu, 'judged-questions')
  await checkAllActionsPlaced(yu, loan.reference)
  await act(money, '确认为同一笔', {})
  await money.getByText('已核对').waitFor()
  await press(balance, '登记抵债金额')
  await submit(desk(yu), { 裁定生效日: day(1), 抵债金额: '6000' })
  await stage('当前欠款').getByText('另有以物抵债 6,000.00 元').waitFor()
  await act(agreement, '登记和解条款', {
    分期: `${day(-9)} 40000\n${day(-40)} 1000`,
    各期按时付清后: '其余债务不免除',
    和解协议或笔录: SCAN,
  })
  await balance.waitFor({ state: 'detached' })
  await recovered('60,000.00')
  await checkPage(yu, 'judged-agreement')
}

test('what the court transfers counts once, and the last yuan ends all reminders', async () => {
  await enter('effective', 8, { until: day(5) })
  await duty('enforceable')
  await listedAs('enforceable')
  assert.ok(await isUnderTab('已裁判'))
  await checkPage(yu, 'judged-list')
  await narrow(yu, 'judged-list')
  await show()
  await head().getByText('待申请执行').waitFor()
  await stage('下一步').getByText('是否申请执行').waitFor()
  const money = eventRow(yu, '收到执行款')
  await checkWayToEnforcement()
  for (const 财产线索 of ['望海街2号的房屋', '鲁B00000 货车'])
    await fromMenu(yu, '登记进展', '登记财产线索', { 财产所有人: '冯远山', 财产线索 })
  await fromRowMenu(eventRow(yu, '货车'), '删除线索', { 理由: '已经报废' })
  await eventRow(yu, '货车').waitFor({ state: 'detached' })
  await press(yu.locator('.top'), '登记回款')
  await press(desk(yu), '更多选项')
  await desk(yu).getByText('款项类型').first().waitFor()
  await submit(desk(yu), { 到账日: day(2), 金额: '30000' })
  await repay(1, '30000.00')
  await show()
  await money.getByText('按同一笔款项计算').waitFor()
  await recovered('30,000.00')
  await checkPage(yu, 'judged-enforcement')
  await narrow(yu, 'judged-enforcement')
  assert.equal((await must('yu', `suits/${loan.reference}`)).changes, undefined)
  await act(money, '标记为不同款项', {})
  await recovered('60,000.00')

  const { debt } = await judged()
  await checkOneDebt(debt.owed.total)
  await checkEnforcementList(debt.owed.total)
  await answerStops()
  const { principal } = (await judged()).debt.owed
  await receive({ 到账日: day(0), 金额: principal })
  const { owed } = (await judged()).debt
  assert.equal(owed.total, owed.delay)
  assert.equal(
    await yu.getByText('已清偿').count(),
    0,
    'never says 「已清偿」: while the doubled interest is left',
  )
  assert.equal(
    await yu.getByText('已结清').count(),
    0,
    'never says 「已结清」: while the doubled interest is left',
  )
  await receive({ 到账日: day(0), 金额: owed.total })
  await stage('当前欠款').getByText('已清偿').waitFor()
  await head().getByText('已结清').waitFor()
  // The 30,000.00 that were not the court's money are news to the court.
  await duty('tell_court')
  await until(async () => (await duties()).length === 1, 'the end of all other duties')
  await hasNextStep(loan.reference, '告知执行法院')
  await checkPage(yu, 'judged-paid')
  await listedAs('paid')
  assert.ok(await isUnderTab('已结束'))
  assert.ok(!(await isUnderTab('已裁判')))
})

test('a suit that was not drafted here has a page, and a balance gives its debt', async () => {
  await goTo(yu, `/loans/${old.id}`)
  await press(stage('期限'), '登记')
  await stage('期限').locator('.el-select').first().click()
  await yu.getByRole('option', { name: '已在窗口起诉' }).click()
  await fill(stage('期限'), { 法院收件日: day(25), 证明材料: SCAN })
  await stage('期限').getByText('已登记，期限').waitFor()
  const { suit } = await must('yu', `loans/${old.id}/records`)
  for (const event of ['decided', 'effective'])
    await must('yu', `suits/${suit}/days`, {
      act: 'enter',
      event,
      on: day(20),
      suit,
      reason: '台账',
    })
  await goTo(yu, `/suits/${encodeURIComponent(suit)}`)
  await head().getByText('手工登记', { exact: true }).waitFor()
  await hasNextStep(suit, '判决')
  assert.deepEqual(await yu.getByRole('tab').allInnerTexts(), ['案件动态', '当事人和担保'])
  const balance = { 核定基准日: day(0), 本金: '60,000', 此后的利息: '不再计息', 理由: '按台账核定' }
  await press(stage('当前欠款'), '核定余额')
  await submit(desk(yu), { ...balance, 依据的文书: SCAN })
  await eventRow(yu, '待复核的余额').waitFor()
  const { stages } = await must('feng', `suits/${suit}/judged`)
  const approval = stages.flatMap(({ acts }) => acts).find(({ key }) => key === 'approve_balance')
  await must('feng', `suits/${suit}/judged`, { act: approval.key, ...approval.with })
  await yu.reload()
  await stage('当前欠款').getByText('60,000.00 元').first().waitFor()
  await checkPage(yu, 'judged-entered')
})
