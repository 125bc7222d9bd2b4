// Staff publish a new agreement. An invented borrower, at 360 px with large type, withdraws a
// consent, gives it again and asks for a correction. Staff answer, and work at the counter.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { after, before, test } from 'node:test'
import { fill } from '../forms.js'
import { download } from '../party.js'
import {
  BANK,
  FOLDER,
  checkPage,
  closeBrowser,
  openBrowser,
  openPage,
  signIn,
  signInPhone,
} from '../world.js'

const { BORROWER, GUZHENG } = process.env
const PASSWORD = 'a long password of a borrower'
const heading = (page, name) => page.getByRole('heading', { name }).first().waitFor()
const press = (within, name) =>
  within.getByRole('button', { name }).or(within.getByRole('link', { name })).first().click()
let browser, staff, phone, scan

before(async () => {
  const publish = new URL('../../../tools/demo/publish_agreements.py', import.meta.url).pathname
  execFileSync(publish, [GUZHENG, FOLDER, new URL(BANK).port])
  const account = ['--config', `${FOLDER}/bank/config.yaml`, '--role', 'borrower', '--by', 'test']
  execFileSync(GUZHENG, ['account', 'add', ...account], { input: `${BORROWER}\n${PASSWORD}\n` })
  browser = await openBrowser()
})
after(() => closeBrowser(browser))

test('one person writes a version, and another publishes it', async () => {
  staff = await openPage(browser, `${BANK}/agreements?item=5`)
  await signIn(staff, 'ruolan')
  await press(staff, '起草新版本')
  await fill(staff, { 版本号: '2027.1', 正文: '一、每次查询后通知授权人。\n二、可以随时撤回。' })
  await heading(staff, '1 份协议文本待发布')
  const chief = await openPage(browser, `${BANK}/agreements`)
  await signIn(chief, 'liang')
  await press(chief, /^发布$/)
  await checkPage(chief, 'agreements')
  await fill(chief, {})
  await heading(chief, '5 份协议有现行文本')
  await chief.close()
})

test('the borrower reads the agreed version, withdraws it and agrees to the new one', async () => {
  phone = await openPage(browser, `${BANK}/phone`, 360)
  await signInPhone(phone, BORROWER, PASSWORD)
  await press(phone, '大字')
  await press(phone, '我的授权')
  await heading(phone, '5 项授权')
  await checkPage(phone, 'phone-consents')
  await press(phone, '查我的个人征信')
  await phone.getByText('报送不良信息的').waitFor()
  await checkPage(phone, 'phone-consent')
  await press(phone, '我要撤回')
  await phone.getByText('不再接收撤回以后的这些记录：个人征信查询').waitFor()
  await checkPage(phone, 'phone-withdraw')
  await press(phone, '确认撤回')
  await heading(phone, '已撤回')
  await press(phone, '重新授权')
  await phone.getByText('每次查询后通知授权人').waitFor()
  assert.equal(await phone.getByRole('checkbox', { checked: true }).count(), 0)
  await checkPage(phone, 'phone-give')
  await phone.getByLabel('授信审批').check()
  await press(phone, '同意这项授权')
  await phone.getByText('用途：授信审批。').waitFor()
})

test('the borrower takes a copy and asks for a correction, which staff answer', async () => {
  await phone.goto(`${BANK}/phone/data`)
  await press(phone, '下载我的信息')
  scan = {
    name: 'scan.pdf',
    mimeType: 'application/pdf',
    buffer: await download(phone, '打开 PDF'),
  }
  await press(phone, '回到我的信息')
  await press(phone, '请更正')
  await phone.getByLabel('具体内容').fill('我的电话换成了 15430009999')
  await checkPage(phone, 'phone-request')
  await press(phone, '发给银行')
  await heading(phone, '银行已收到')
  await staff.goto(`${BANK}/today`)
  await staff.locator('main a[href*="/consents?item="]').first().click()
  await press(staff, '答复客户')
  await checkPage(staff, 'data-requests')
  await fill(staff, {
    处理结果: '同意',
    答复内容: '电话已更正。',
    更正项目: '联系电话',
    更正为: '15430009999',
  })
  await heading(staff, '暂无待答复')
  await phone.reload()
  await phone.getByText('电话已更正。').waitFor()
  await checkPage(phone, 'phone-data')
})

test('staff enter a withdrawal and a signed paper at the counter', async () => {
  await press(staff, '授权与个人信息')
  const row = staff.getByRole('row', { name: /敏感个人信息授权/ }).first()
  await press(row, '登记撤回')
  await press(staff, '确认撤回')
  await fill(staff, { 撤回渠道: '电话' })
  await row.getByText('已撤回').waitFor()
  await press(row, '登记授权')
  await press(staff, '确认授权')
  await checkPage(staff, 'counter-consents')
  await fill(staff, { 身份核验: '同意', 反欺诈: '不同意', 授权书: scan })
  await row.getByRole('cell', { name: '身份核验', exact: true }).waitFor()
})
