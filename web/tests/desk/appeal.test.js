// A guarantor appeals on his phone, the judge admits the borrower's late appeal, the clerk sends the
// case up, and the higher court opens it. tests/web/test_appeal.py files the suit.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { fillService } from '../forms.js'
import { checkPhone, download, pdfText, sees, tap } from '../party.js'
import { COURT, checkPage, closeBrowser, openBrowser, openPage, sendNow, signIn } from '../world.js'

const { PARTY, PASSWORD, CLERK, JUDGE, ABOVE, CASE, CASE_NUMBER, NAME, NUMBER, CODE } = process.env
let browser, clerk, phone

const enter = async (name, path) => {
  const page = await openPage(browser, `${COURT}/${path}`, 1366)
  await signIn(page, name, PASSWORD)
  await page.locator('dialog[open]').waitFor({ state: 'hidden' })
  return page
}
before(async () => {
  browser = await openBrowser()
  clerk = await enter(CLERK, CASE)
})
after(() => closeBrowser(browser))

const appeals = (page) => page.getByRole('region', { name: '上诉', exact: true })
const record = (page, within, button) =>
  sendNow(page, async () => {
    await tap(within, button)
    if (button.endsWith('送达')) await fillService(page)
    await tap(page.getByRole('dialog'), /^登记$/)
  })

test('the guarantor is served, and appeals on his phone', async () => {
  const row = clerk.getByRole('table', { name: '送达' }).getByRole('row', { name: NAME }).last()
  await record(clerk, row, '登记送达')
  await row.getByRole('button', { name: '登记送达' }).waitFor({ state: 'hidden' })
  phone = await openPage(browser, PARTY, 390)
  await phone.getByLabel('案号').fill(CASE_NUMBER)
  await phone.getByLabel('身份证号码').fill(NUMBER)
  await phone.getByLabel('访问码').fill(CODE)
  await tap(phone, '查看案件')
  await sees(phone, '不服的，最晚在这天上诉')
  await checkPhone(phone, 'may-appeal')
  await tap(phone, '在网上上诉')
  await phone.getByLabel('上诉请求').fill('一、撤销一审判决第二项；\n二、改判我不承担保证责任。')
  await phone
    .getByLabel('上诉理由')
    .fill('银行没有在保证期间内向我主张权利。\n一审没有查明这一点。')
  await sees(phone, '算撤回上诉')
  await checkPhone(phone, 'appeal')
  await tap(phone, '把上诉状送到法院')
  await sees(phone, '回执有法院的电子签名')
  assert.match(pdfText(await download(phone, '打开交的文件')), /民事上诉状.*此致云汀市中级人民法院/)
  await tap(phone, '回到我的案件')
  await sees(phone, '现在不用按它还钱')
  await checkPhone(phone, 'appealed')
})

test('the judge admits the late appeal', async () => {
  const judge = await enter(JUDGE, 'cases')
  await tap(judge, '逾期上诉，待决定是否准许')
  await sees(judge, '逾期上诉，待法官决定')
  await checkPage(judge, 'court-late-appeal')
  await tap(judge, '准许上诉')
  await sees(judge, '逾期上诉：准许')
})

test('the clerk serves the bank and sends the case up', async () => {
  await clerk.reload()
  await record(clerk, appeals(clerk), '登记上诉状送达')
  await sees(clerk, /须在.+前报送云汀市中级人民法院/)
  await checkPage(clerk, 'court-send-up')
  await record(clerk, appeals(clerk), '报送二审')
  await sees(clerk, '待二审立案')
})

test('the higher court reads the case and registers the appeal', async () => {
  const judge = await enter(ABOVE, 'cases')
  await tap(judge, '二审案件')
  await sees(judge, '在办二审案件 1 件')
  await checkPage(judge, 'court-appeals')
  await tap(judge, CASE_NUMBER)
  await record(judge, appeals(judge), '登记二审立案')
  await sees(judge, '二审审理中')
  assert.equal(await judge.getByRole('button', { name: /登记送达|确认判项/ }).count(), 0)
  assert.equal(await judge.getByRole('button', { name: /撤销登记/ }).count(), 1)
  const files = judge.getByRole('region', { name: '卷宗' })
  await files.getByRole('link', { name: '上诉状' }).first().waitFor()
  assert.doesNotMatch(await files.innerText(), /状态|导入|发送/)
  await checkPage(judge, 'court-appeal-case')
  await judge.reload()
  await sees(judge, '二审审理中')
  const current = judge.getByRole('navigation', { name: '主菜单' }).locator('[aria-current]')
  assert.match(await current.innerText(), /^二审案件/)
  for (const [tab, text] of [
    ['争议焦点', '双方全部证据'],
    ['被告材料', '银行没有在保证期间内'],
  ]) {
    await tap(judge.getByRole('navigation', { name: '本案' }), tab)
    await sees(judge, text)
    assert.equal(await judge.getByText(/加载失败/).count(), 0)
    assert.match(await current.innerText(), /^二审案件/)
    await checkPage(judge, `court-appeal-${tab}`)
  }
  await judge.setViewportSize({ width: 390, height: 844 })
  await judge.goto(`${COURT}/appeals`)
  await sees(judge, '二审审理中')
  await checkPage(judge, 'court-appeals-narrow')
  await phone.reload()
  await sees(phone, '云汀市中级人民法院正在审理')
})

test('a remanded case says so, and asks for the service of the ruling', async () => {
  const judge = await enter(ABOVE, CASE)
  await tap(appeals(judge), '登记二审裁判')
  const form = judge.getByRole('dialog')
  const result = form.getByRole('combobox', { name: /^结果/ })
  assert.ok(await form.getByRole('button', { name: /^登记$/ }).isDisabled())
  await form.locator('[type=file]').setInputFiles(process.env.REMAND)
  await sees(form, '系统从文书读出')
  assert.equal(await result.inputValue(), 'remanded')
  await result.selectOption({ label: '维持原判' })
  await sees(form, '所选结果与文书不符')
  assert.ok(await form.getByRole('button', { name: '登记并发出文书' }).isDisabled())
  await checkPage(judge, 'court-appeal-result')
  await result.selectOption({ label: '发回重审' })
  await tap(form, '登记并发出文书')
  await sees(judge, '（2027）鲁99民终8号')
  await sees(judge, '已发回重审')
  const unserved = appeals(judge).getByRole('row', { name: '二审裁定未送达' })
  assert.equal(await unserved.count(), 3)
  await record(judge, unserved.first(), '登记二审裁定送达')
  await unserved.nth(2).waitFor({ state: 'hidden' })
  await checkPage(judge, 'court-remanded')
})
