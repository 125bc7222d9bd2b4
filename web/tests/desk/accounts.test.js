// Under `people: named`, a newcomer is invited, approved and enrolled, and then stands in for a
// colleague. The QR code is read from the screen, as a phone would read it.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { after, test } from 'node:test'
import { fromMenu } from '../case_page.js'
import { bankCase } from '../cases.js'
import {
  BANK,
  COURT,
  FOLDER,
  checkPage,
  closeBrowser,
  openBrowser,
  openPage,
  signIn,
} from '../world.js'

const { PASSWORD } = process.env
const SECRETS = JSON.parse(process.env.SECRETS)
const NEXT_STEP_S = 30
const browser = await openBrowser()
after(() => closeBrowser(browser))

const output = (program, ...words) => execFileSync(program, words, { encoding: 'utf8' }).trim()
const codeOf = (secret, ahead = 0) =>
  output(
    'python3',
    '-c',
    'from support.named_accounts import totp; ' +
      `print(totp('${secret}', ${Date.now() / 1000 + ahead}))`,
  )
const press = (page, name) => page.getByRole('button', { name, exact: true }).click()
const openAccounts = async (site, name, secret) => {
  const page = await openPage(browser, `${site}/accounts`)
  await page.fill('input[name=code]', codeOf(secret))
  await signIn(page, name, PASSWORD)
  return page
}
const confirm = async (page, name, text) => {
  await page.fill(`dialog[aria-label=操作确认] input[name=${name}]`, text)
  await press(page, '确认')
}

test('a newcomer gets an account from two people and activates it', async () => {
  const security = await openAccounts(BANK, 'sec', SECRETS.sec)
  await press(security, '导入人员名单')
  const buffer = Buffer.from('工号,姓名,手机号,角色,机构\n20671,林晓楠,1,经办,云汀分行\n')
  await security.setInputFiles('input[type=file]', {
    name: '名单.csv',
    mimeType: 'text/csv',
    buffer,
  })
  await press(security, '导入人员名单')
  await confirm(security, 'reason', '新员工入职')
  await confirm(security, 'code', codeOf(SECRETS.sec, NEXT_STEP_S))
  await security.getByText(/申请开立 1 人[^]*已忽略的列：手机号/).waitFor()
  await checkPage(security, 'accounts-imported')
  await security.getByLabel('姓名、工号或登录名').fill('feng')
  assert.deepEqual(await security.locator('.person > th').allInnerTexts(), ['冯志强'])
  await press(security, '申请开立账号')
  await security.getByRole('form').getByRole('combobox', { name: '机构' }).waitFor()
  await checkPage(security, 'accounts-invite')

  const approver = await openAccounts(BANK, 'ops', SECRETS.ops)
  await approver.getByText('新员工入职').waitFor()
  await press(approver, '审批通过')
  await press(approver, '审批通过')
  await confirm(approver, 'code', codeOf(SECRETS.ops, NEXT_STEP_S))
  const invitation = await approver.locator('.codes code').innerText()
  await checkPage(approver, 'accounts-codes')

  const newcomer = await openPage(browser, `${BANK}/me`)
  await newcomer.getByRole('link', { name: '激活账号' }).click()
  await newcomer.fill('input[name=user]', '20671')
  await newcomer.fill('input[name=invitation]', invitation)
  await press(newcomer, '下一步')
  await newcomer.getByRole('img', { name: '二维码' }).screenshot({ path: `${FOLDER}/qr.png` })
  const address = new URL(output('zbarimg', '--nodbus', '-q', '--raw', `${FOLDER}/qr.png`))
  await checkPage(newcomer, 'accounts-enrol')
  await newcomer.fill('input[name=new_password]', PASSWORD)
  await newcomer.fill('input[name=repeated]', PASSWORD)
  await newcomer.fill('input[name=code]', codeOf(address.searchParams.get('secret')))
  await press(newcomer, '激活并登录')
  await newcomer.getByText('登录名 20671').waitFor()
})

test('duties go to the deputy and come back', async () => {
  const page = await openPage(browser, `${BANK}/me`)
  const read = async (path) => (await page.request.get(`${BANK}/api/${path}`)).json()
  const owners = async () => {
    const { duties } = await read('today?duties=all')
    return [...new Set(duties.map(({ owner }) => owner).filter(Boolean))]
  }
  await signIn(page, 'yu')
  await press(page, '指定代办人')
  const { drafts } = bankCase('yu', 'draft', bankCase('yu', 'list').loans[0].contract_no)
  bankCase('feng', 'return', drafts[0].reference, '--reason', '请核对送达地址')
  assert.deepEqual(await owners(), ['于雅静'])
  await page.getByLabel('结束日期').first().fill('2099-01-01')
  await page.getByRole('heading', { name: '我的账号' }).click() // closes the calendar
  await page.getByLabel('林晓楠（20671）').check()
  assert.equal(await page.getByRole('radio').count(), 1, 'nobody with less access is offered')
  await checkPage(page, 'me')
  await press(page, '指定代办人')
  await page.getByText('由林晓楠代办').waitFor()
  assert.deepEqual(await owners(), ['林晓楠'])
  await press(page, '取消代办')
  await page.getByText('在岗').waitFor()
  assert.deepEqual(await owners(), ['于雅静'])
})

test('suits change hands on their page and from the list', async () => {
  const page = await openPage(browser, `${BANK}/suits?view=filing`)
  const hand = async (successor, open) => {
    await open()
    await page.getByLabel(successor).check()
    await page.getByLabel('移交原因').fill('分工调整')
    await checkPage(page, `hand-to-${successor}`)
    await press(page, '移交案件')
    await page.getByText(`1 件案件已移交给${successor}`).waitFor()
  }
  await signIn(page, 'feng')
  await page.getByLabel('全选当前列出的案件').check()
  await hand('林晓楠', () => press(page, '移交案件'))
  await page.getByRole('cell', { name: '林晓楠' }).waitFor()
  await page.getByText('全部经办人').click({ force: true })
  await page.getByRole('option', { name: '林晓楠' }).click()
  await page.waitForURL(/officer=\d/)
  await page.locator('td.name a').click()
  await page.getByText('经办 林晓楠').waitFor()
  await hand('于雅静', () => fromMenu(page, '更多', '移交案件'))
  await page.getByRole('tab', { name: '案件动态' }).click()
  await page.getByText('案件由林晓楠移交给于雅静：分工调整').waitFor()
})

test('the courts have the same pages', async () => {
  const page = await openAccounts(COURT, 'sec', SECRETS.court)
  await press(page, '严正平')
  await press(page, '登记培训')
  await checkPage(page, 'accounts-court')
  await page.getByRole('link', { name: '苏婉清' }).click()
  await press(page, '全部退出')
  await press(page, '全部退出')
  await page.getByRole('heading', { name: '登录', exact: true }).waitFor()
})
