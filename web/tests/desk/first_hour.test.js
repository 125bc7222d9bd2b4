// The first hour of a bank alone, as docs/ops/start.md tells it. tests/web/test_first_hour.py runs
// this. Each part continues where the one before has ended.
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { enterEvent, eventRow } from '../case_page.js'
import { fill, fillField } from '../forms.js'
import { sees, tap } from '../party.js'
import { reloadUntil, until } from '../wait.js'
import { BANK, FOLDER, checkPage, closeBrowser, openBrowser } from '../world.js'
import { openPage, sendNow, signIn } from '../world.js'

const { BORROWER, ONE_TIME, PASSWORD, SETTINGS, SHOTS } = process.env
const LOANS = Number(process.env.LOANS)
const DAYS_AT_COURT = 60
const MANY_MS = 900_000
const browser = await openBrowser()
after(() => closeBrowser(browser))

let officer, reviewer, suit
let hasFailed = false
const part = (name, run) =>
  test(name, async (t) => {
    if (hasFailed) return t.skip('an earlier part has failed')
    try {
      await run()
    } catch (error) {
      hasFailed = true
      for (const page of [officer, reviewer]) console.log(await page?.locator('body').innerText())
      throw error
    }
  })

const day = (ahead) => new Date(Date.now() + 8 * 3600e3 + ahead * 864e5).toISOString().slice(0, 10)
const paper = (name) => ({
  name,
  mimeType: 'application/pdf',
  buffer: readFileSync(`${FOLDER}/${name}`),
})
const region = (page, name) => page.getByRole('region', { name, exact: true })
const menu = (page, name) => tap(page.getByRole('navigation', { name: '主菜单' }), name)
const hasSteps = async (page, titles) => {
  await menu(page, '待办事项')
  await region(page, '运维事项').waitFor()
  const shown = () => region(page, '开始使用').getByRole('link').allInnerTexts()
  await until(async () => (await shown()).join() === titles.join(), `the steps ${titles}`)
}

let steps = 0
/** No page offers what needs a court's platform or a robot, or takes the bank's own key for a court. */
const checkStep = async (page, name) => {
  await checkPage(page, `first-${String(++steps).padStart(2, '0')}-${name}`)
  assert.equal(await page.getByRole('button', { name: '提交法院' }).count(), 0, name)
  assert.doesNotMatch(await page.getByRole('navigation', { name: '主菜单' }).innerText(), /数据/)
  const unearned = /法院已?(共签|见证)|发起机器人采集|与核心系统|核心系统余额/
  assert.doesNotMatch(await page.locator('body').innerText(), unearned, name)
}

/** On a phone, no value is squeezed into a column of a few characters. */
const checkNarrow = async (page, name, values) => {
  const LEAST_PX = 150
  const wide = page.viewportSize()
  await page.setViewportSize({ width: 390, height: 844 })
  await checkPage(page, `first-${name}-narrow`)
  const widths = await values.evaluateAll((all) => all.map((one) => one.clientWidth))
  assert.ok(widths.length && Math.min(...widths) >= LEAST_PX, `${name}: ${widths}`)
  await page.setViewportSize(wide)
}

const signInFirst = async (user) => {
  const page = await openPage(browser, BANK)
  await signIn(page, user, JSON.parse(ONE_TIME)[user])
  await sees(page, '这是一次性密码')
  for (const name of ['new_password', 'repeated']) await page.fill(`input[name=${name}]`, PASSWORD)
  await tap(page, '修改密码并登录')
  return page
}

part('both replace their passwords, and the empty list leads to the settings', async () => {
  officer = await signInFirst('jingban')
  reviewer = await signInFirst('fuhe')
  await hasSteps(reviewer, ['填写诉讼设置', '导入贷款和案件'])
  await checkStep(reviewer, 'steps')
  await checkNarrow(reviewer, 'steps', region(reviewer, '开始使用'))
  await tap(reviewer, '填写诉讼设置')
  await sees(reviewer, '完成首次设置')
  await sees(reviewer, /^待填写：原告住所地、原告信用代码、原告类型等 \d+ 项$/)
  await checkStep(reviewer, 'settings-empty')
  await fill(region(reviewer, '本行的设置'), JSON.parse(SETTINGS))
  await reviewer.getByText('尚未填写').waitFor({ state: 'detached' })
  await tap(reviewer, '添加支行')
  await fill(reviewer, { 支行名称: '青棠支行' })
  await reviewer.locator('.acts form').waitFor({ state: 'detached' })
  await checkStep(reviewer, 'settings')
  await checkNarrow(reviewer, 'settings', region(reviewer, '修改记录').locator('dd'))
  await hasSteps(reviewer, ['导入贷款和案件'])
})

const COLUMNS = { 用信主体: '借款人', '投放（万元）': '放款金额', 表内外挂账: '欠息' }
const ANSWERS = {
  合同金额: 'column:投放（万元）',
  合同起始日: 'column:起息日',
  合同到期日: 'column:止息日',
  欠息是否完整: 'value:是',
  单位类型: 'value:有限责任公司',
  所有制性质: 'value:民营',
  保证合同签订日: 'column:签约日',
  是否最高额保证: 'value:否',
  抵质押合同签订日: 'column:签约日',
  抵质押登记: 'value:正式登记',
  是否最高额抵质押: 'value:否',
}

part('a sheet of balances in the words of the bank is previewed with its scans', async () => {
  await tap(officer, '导入贷款和案件')
  await sees(officer, '将表格和扫描件拖至此处')
  await checkStep(officer, 'import-empty')
  const files = ['不良贷款.xlsx', '影像.zip'].map((name) => `${FOLDER}/${name}`)
  await officer.locator('input[type=file]').setInputFiles(files)
  await sees(officer, '请指定哪一列是')
  await checkStep(officer, 'import-guessed')
  for (const [heading, field] of Object.entries(COLUMNS))
    await officer.getByLabel(`“${heading}”导入为`).selectOption({ label: field })
  for (const [field, value] of Object.entries(ANSWERS))
    await officer.getByLabel(`选择${field}`).selectOption(value)
  await officer.getByLabel('填写法定代表人职务').fill('执行董事')
  await officer.getByLabel('填写法定代表人职务').press('Enter')
  await officer.getByLabel('“息月清本尾清”导入为').selectOption({ label: '按月付息到期还本' })
  await sees(officer, '列待核对')
  assert.doesNotMatch(await officer.getByLabel('“逾期加收比例”的单位').innerText(), /利率/)
  for (const box of await officer.getByRole('checkbox', { name: '已核对' }).all()) await box.check()
  const debt = officer.getByRole('group', { name: '欠款构成' })
  const [contract] = (await debt.innerText()).match(/XD-\d+/)
  await debt.getByLabel('本行系统中的欠款').fill(JSON.parse(process.env.DEBTS)[contract])
  await tap(debt, '核对欠款')
  await sees(debt, '与所填的欠款相符')
  await checkStep(officer, 'import-answered')
  await tap(officer, '预览导入结果')
  await sees(officer, `可导入贷款 ${LOANS} 笔`)
  await sees(officer, /扫描件 (\d+) 份，\1 份已对应/)
  await checkStep(officer, 'import-preview')
  await tap(officer, '提交复核')
  await sees(officer, '请另一名复核人在本页批准')
})

part('the second person approves the import, and the loans are backed up', async () => {
  await menu(reviewer, '待办事项')
  await sees(reviewer, '有台账待复核')
  await checkStep(reviewer, 'import-waiting')
  await menu(reviewer, '复核')
  await sees(reviewer, '查看导入记录')
  await tap(reviewer, '前往该页')
  await tap(region(reviewer, '导入记录'), '查看')
  await tap(reviewer, '批准导入')
  await checkStep(reviewer, 'import-review')
  await reviewer.locator('main button[type=submit]').click()
  await sees(reviewer, `已导入 ${LOANS} 项`)
  await checkStep(reviewer, 'import-done')
  await hasSteps(officer, [])
  await sees(officer, '导入的贷款还没有备份。恢复密钥还在服务器上。')
  await tap(officer, '查看办法')
  await checkStep(officer, 'duties')
  const saved = officer.waitForEvent('download')
  await tap(officer, '下载备份')
  assert.match((await saved).suggestedFilename(), /\.gzbackup$/)
  assert.equal(await officer.getByText('请下载一份备份').count(), 0)
  assert.match(readFileSync(await (await saved).path(), 'latin1'), /^guzheng\/envelope\/v1 backup/)
  await sees(officer, '恢复密钥还在服务器上')
  await checkStep(officer, 'steps-done')
})

part('all complaints are drafted at once, and no reason is typed', async () => {
  await menu(officer, '诉讼案件')
  await sees(officer, `共 ${LOANS} 件`)
  await officer.getByLabel('全选当前列出的可起草的贷款').check()
  await sees(officer, `已选 ${LOANS} 件`)
  await checkStep(officer, 'loans')
  await tap(officer, `以起诉状宣布提前到期，生成 ${LOANS} 件`)
  const drafted = region(officer, '生成起诉材料')
  await drafted.getByText('已生成').waitFor({ timeout: MANY_MS })
  await sees(drafted, `已生成 ${LOANS} 件`)
  await checkStep(officer, 'drafted')
  await drafted.getByRole('listitem').filter({ hasText: BORROWER }).getByRole('link').click()
  await officer.waitForURL('**/suits/*')
  suit = officer.url().split('?')[0]
})

const reviews = async () => (await reviewer.request.get(`${BANK}/api/reviews`)).json()

part('the reviewer reads the spot checks, and approves the others at once', async () => {
  const { close } = await until(async () => {
    const queue = await reviews()
    return queue.close.n + queue.usual.n === LOANS && queue
  })
  const marks = close.rows.flatMap((row) => row.marks).join()
  assert.match(marks, /^((greatest|chance),?)+$/, 'no draft has a reminder')
  await menu(reviewer, '复核')
  await sees(reviewer, '只按文件名对应')
  await sees(reviewer, /按.*账面余额起诉/)
  await checkStep(reviewer, 'review')
  for (let left = close.n - 1; left >= 0; left--) {
    await sendNow(reviewer, () => tap(reviewer, /批准 A$/))
    await until(async () => (await reviews()).close.n === left)
  }
  await tap(reviewer, `批准这 ${LOANS - close.n} 件`)
  await checkStep(reviewer, 'review-together')
  await sendNow(reviewer, () => fill(reviewer, {}))
  await until(async () => !(await reviews()).usual.n, 'the approvals', MANY_MS)
})

part('one suit is downloaded and handed in, and then all the others', async () => {
  await reloadUntil(officer, officer.getByRole('button', { name: '下载立案材料' }))
  await checkStep(officer, 'approved')
  const saved = officer.waitForEvent('download')
  await tap(officer, '下载立案材料')
  const file = await saved
  for (const folder of [FOLDER, SHOTS].filter(Boolean)) await file.saveAs(`${folder}/立案材料.zip`)
  await tap(officer, '登记已提交')
  await fill(officer, { 法院收件日: day(0) })
  await officer.getByRole('button', { name: '登记已提交' }).first().waitFor({ state: 'detached' })
  await checkStep(officer, 'handed-in')

  await officer.goto(`${BANK}/suits`)
  await sees(officer, `共 ${LOANS} 件`)
  await officer.getByLabel('全选当前列出的案件').check()
  await officer.getByLabel(`选择${BORROWER}一案`).uncheck()
  const chosen = region(officer, '批量移交')
  await tap(chosen, '下载立案材料')
  await chosen.getByText(`已下载 ${LOANS - 1} 件`).waitFor({ timeout: MANY_MS })
  await tap(chosen, '登记已提交')
  await fill(chosen, { 法院收件日: day(0) })
  await sees(officer, `已登记 ${LOANS - 1} 件`)
  await checkStep(officer, 'all-handed-in')
})

const enter = async (name, values) => {
  await enterEvent(officer, name, values)
  await eventRow(officer, name).waitFor()
}

part('weeks later, a judgment in other words leads to the enforcement application', async () => {
  writeFileSync(`${FOLDER}/clock`, `+${DAYS_AT_COURT}d`)
  await until(
    () => officer.evaluate(async () => (await fetch('/api/session')).status === 401),
    'the end of the session',
  )
  officer = await openPage(browser, `${suit}?view=course`)
  await signIn(officer, 'jingban', PASSWORD)
  await enter('法院立案', {
    立案日: day(3),
    案号: '（2027）鲁9902民初7号',
    证明材料: paper('通知.pdf'),
  })
  await enter('收到判决书', {
    上传文书: paper('判决书.pdf'),
    判决日: day(18),
    本行收到日: day(20),
    本行的送达方式: '邮寄',
  })
  const judgment = region(officer, '判决')
  assert.equal(await judgment.getByLabel('本金', { exact: true }).inputValue(), '200,000.00')
  await sees(judgment, '生效后 3 日内付清')
  await fillField(judgment, '已扣除的还款', '没有')
  await checkStep(officer, 'judgment')
  await judgment.locator('button[type=submit]').click()
  await sees(judgment, '部分支持')
  await enter('判决或调解书生效', { 生效日: day(40), 证明材料: paper('通知.pdf') })
  await tap(region(officer, '下一步'), '起草执行申请书')
  await region(officer, '向法院申请').locator('button[type=submit]').click()
  await sees(officer.getByRole('article', { name: '执行申请书' }), '提交复核')
  await sees(officer, '申请执行202,')
  await officer
    .getByRole('article')
    .getByRole('link', { name: /^民事判决书/ })
    .waitFor()
  await checkStep(officer, 'enforcement')
})
