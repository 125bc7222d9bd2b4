// The first hour of a bank alone, as docs/ops/start.md tells it. tests/web/test_first_hour.py runs
// this. Each part continues where the one before has ended.
import assert from 'node:assert/strict'
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { fill } from '../forms.js'
import { sees, tap } from '../party.js'
import { reloadUntil, until } from '../wait.js'
import { BANK, FOLDER, checkPage, closeBrowser, openBrowser } from '../world.js'
import { openPage, sendNow, signIn } from '../world.js'

const { BORROWER, ONE_TIME, PASSWORD, PUSH, SETTINGS } = process.env
const DAYS_AT_COURT = 60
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
  await sees(page, '最近备份')
  const shown = () => region(page, '开始使用').locator('li b').allInnerTexts()
  await until(async () => (await shown()).join() === titles.join(), `the steps ${titles}`)
}

const signInFirst = async (user) => {
  const page = await openPage(browser, BANK)
  page.setDefaultTimeout(30000)
  await signIn(page, user, JSON.parse(ONE_TIME)[user])
  await sees(page, '这是一次性密码')
  for (const name of ['new_password', 'repeated']) await page.fill(`input[name=${name}]`, PASSWORD)
  await tap(page, '修改密码并登录')
  return page
}

part('both replace their passwords, and the empty list leads to the settings', async () => {
  officer = await signInFirst('jingban')
  reviewer = await signInFirst('fuhe')
  await hasSteps(reviewer, ['填写诉讼设置', '导入贷款和案件', '完成首次备份', '保管恢复密钥'])
  await checkPage(reviewer, 'first-steps')
  await tap(reviewer, '打开设置')
  await fill(region(reviewer, '本行的设置'), JSON.parse(SETTINGS))
  await reviewer.getByText('尚未填写').waitFor({ state: 'detached' })
  await hasSteps(reviewer, ['导入贷款和案件', '完成首次备份', '保管恢复密钥'])
})

// To be replaced by the workbook with unfamiliar headings, its scans, and the reviewer's approval.
const importLoan = async () => {
  const body = readFileSync(`${FOLDER}/loan.ndjson`)
  const headers = { 'Content-Type': 'application/x-ndjson' }
  await (await fetch(`${PUSH}/v1/evidence/batches`, { method: 'POST', headers, body })).text()
}

part('the loan comes in and is backed up', async () => {
  await tap(officer, '打开导入')
  await officer.waitForURL('**/suits/import')
  await importLoan()
  await hasSteps(officer, ['完成首次备份', '保管恢复密钥'])
  renameSync(`${FOLDER}/bank/recovery-keys`, `${FOLDER}/safe`)
  await tap(officer, '立即备份')
  await hasSteps(officer, [])
  await sees(officer, '同一块磁盘')
  await checkPage(officer, 'first-steps-done')
})

part('a complaint is drafted, approved, downloaded and handed in', async () => {
  await menu(officer, '诉讼案件')
  await officer.getByRole('row', { name: BORROWER }).getByRole('checkbox').check()
  await tap(officer, '生成起诉材料')
  const drafted = region(officer, '生成起诉材料')
  await sees(drafted, '已生成 1 件')
  await drafted.getByRole('link').first().click()
  await officer.waitForURL('**/suits/*')
  suit = officer.url().split('?')[0]

  await menu(reviewer, '复核')
  await sendNow(reviewer, () => reviewer.getByRole('button', { name: /批准/ }).first().click())
  await reloadUntil(officer, officer.getByRole('button', { name: '下载立案材料' }))
  assert.equal(await officer.getByRole('button', { name: '提交法院' }).count(), 0)
  const saved = officer.waitForEvent('download')
  await tap(officer, '下载立案材料')
  assert.ok(readFileSync(await (await saved).path()).includes('01_起诉状'))
  await tap(officer, '登记已提交')
  await fill(officer, { 法院收件日: day(0) })
  await officer.getByRole('button', { name: '登记已提交' }).first().waitFor({ state: 'detached' })
  await checkPage(officer, 'first-handed-in')
})

const enter = async (name, values) => {
  const days = region(officer, '期限')
  await days.getByRole('button', { name: '登记', exact: true }).click()
  await days.locator('.el-select').first().click()
  await officer.getByRole('option', { name, exact: true }).click()
  await fill(days, values)
  await days.locator('.entered', { hasText: name }).first().waitFor({ state: 'attached' })
}

part('weeks later, a judgment in other words leads to the enforcement application', async () => {
  writeFileSync(`${FOLDER}/clock`, `+${DAYS_AT_COURT}d`)
  await until(
    () => officer.evaluate(async () => (await fetch('/api/session')).status === 401),
    'the end of the session',
  )
  officer = await openPage(browser, `${suit}?view=course`)
  officer.setDefaultTimeout(20000)
  await signIn(officer, 'jingban', PASSWORD)
  await enter('法院立案', {
    立案日: day(3),
    案号: '（2027）鲁9902民初7号',
    证明材料: paper('notice.pdf'),
  })
  await enter('收到判决书', { 收到日: day(20), 受送达人: '本行', 证明材料: paper('judgment.pdf') })
  const judgment = region(officer, '判决')
  await tap(judgment, '登记判项')
  assert.equal(await judgment.getByLabel('本金', { exact: true }).inputValue(), '100,000.00')
  assert.equal(await judgment.getByLabel('履行天数', { exact: true }).inputValue(), '3')
  await judgment.locator('button[type=submit]').click()
  await sees(judgment, '部分支持')
  await enter('判决或调解书生效', { 生效日: day(40), 证明材料: paper('notice.pdf') })
  await tap(region(officer, '下一步'), '起草执行申请书')
  await region(officer, '向法院申请').locator('button[type=submit]').click()
  await sees(region(officer, '向法院申请'), '提交复核')
  await checkPage(officer, 'first-enforcement')
})
