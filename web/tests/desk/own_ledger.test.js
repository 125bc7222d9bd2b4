// A bank's own ledger enters as it is. tests/web/test_own_ledger.py runs this.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sees, tap } from '../party.js'
import { BANK, checkPage, closeBrowser, FOLDER, openBrowser, openPage, signIn } from '../world.js'

const { DAYS, PASSWORD } = process.env
const [FIRST, LATER] = DAYS.split(' ')
const browser = await openBrowser()
after(() => closeBrowser(browser))

const openImport = async (user) => {
  const page = await openPage(browser, `${BANK}/suits/import`)
  await page.setViewportSize({ width: 1366, height: 768 })
  await signIn(page, user, PASSWORD)
  await sees(page, '将表格和扫描件拖至此处')
  return page
}
const officer = await openImport('jingban')
const reviewer = await openImport('fuhe')
const preview = officer.getByRole('region', { name: '导入预览' })
const upload = (name) => officer.locator('input[type=file]').setInputFiles(`${FOLDER}/${name}`)
const isRead = () => sees(officer, /预览不保存任何记录|待核对/)
const chosenIn = (label) => officer.getByLabel(label).locator('option:checked').innerText()
/** A choice counts only if it is still there after the server has answered. */
const choose = async (label, option) => {
  await officer.getByLabel(label).selectOption({ label: option })
  await isRead()
  assert.equal((await chosenIn(label)).trim(), option, label)
}
const submitAndApprove = async (result) => {
  await tap(officer, '提交复核')
  await sees(officer, '待复核')
  await reviewer.reload()
  await tap(reviewer.getByRole('region', { name: '导入记录' }), '查看')
  await tap(reviewer, '批准导入')
  await reviewer.locator('main button[type=submit]').click()
  await sees(reviewer, result)
}

test('the first upload is imported whole', async () => {
  await checkPage(officer, 'ledger-file')
  await upload('台账.xlsx')
  await sees(officer, '取自表格标题')
  assert.equal(await officer.getByLabel('填写余额基准日').inputValue(), FIRST)
  await sees(officer, '与“表外欠息”相加')
  await tap(officer, '展开已识别的')
  assert.equal((await chosenIn('“内部意见（不导入）”导入为')).trim(), '不导入')
  await choose('“判了”导入为', '裁判日')
  await choose('“贷款余额”的单位', '元')
  await choose('选择此后的加倍利息', '照计')
  await choose('“青棠”导入为', '青棠支行')
  await choose('“老于”导入为', '经办人员')
  await choose('“青棠法院”导入为', '云汀市青棠区人民法院')
  await choose('“查无财产”导入为', '终本')
  await officer.getByLabel('“澜屿法院”的全称').fill('澜屿县人民法院')
  await officer.keyboard.press('Tab')
  await isRead()
  for (const field of ['年利率', '保证方式']) assert.equal(await chosenIn(`选择${field}`), '不详')
  for (const box of await officer.getByRole('checkbox').all()) await box.check()
  await officer.getByLabel('本行系统中的欠款').fill('101310.50') // without the fee
  await tap(officer, '核对欠款')
  await sees(officer, '预览不保存任何记录')
  await checkPage(officer, 'ledger-columns')
  await tap(officer, '预览导入结果')
  await sees(officer, /可导入案件 12 件$/)
  await sees(officer, '有 1 行被隐藏')
  assert.equal(await officer.getByRole('combobox').count(), 0, 'one step is shown at a time')
  await preview.getByRole('row', { name: /TZ-002.*102,507\.50.*年利率不详/ }).waitFor()
  await checkPage(officer, 'ledger-preview')
  await submitAndApprove('已导入 12 项')
})

test("next month's file needs no choice, and its routine balances are one line", async () => {
  await upload('下月台账.csv')
  await sees(officer, '沿用上次的回答')
  assert.equal(await officer.getByLabel('填写余额基准日').inputValue(), LATER)
  await tap(officer, '预览导入结果')
  await sees(officer, /可导入案件 12 件$/)
  await sees(officer, /\d+ 件的新余额未见异常/)
  assert.equal(await preview.getByText('TZ-002').count(), 0)
  await checkPage(officer, 'ledger-next-month')
  await tap(preview, '展开')
  await sees(preview, 'TZ-002')
  await submitAndApprove('已导入 12 项（其中变更 12 项）')
})
