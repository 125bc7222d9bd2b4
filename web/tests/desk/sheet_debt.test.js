// A sheet checks itself. tests/web/test_sheet_debt.py runs this.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sees, tap } from '../party.js'
import { BANK, checkPage, closeBrowser, FOLDER, openBrowser, openPage, signIn } from '../world.js'

const browser = await openBrowser()
after(() => closeBrowser(browser))

const openImport = async (user) => {
  const page = await openPage(browser, `${BANK}/suits/import`)
  await page.setViewportSize({ width: 1366, height: 768 })
  await signIn(page, user, process.env.PASSWORD)
  await sees(page, '将表格和扫描件拖至此处')
  return page
}
const officer = await openImport('jingban')
const debt = officer.getByRole('group', { name: '欠款构成' })
const tick = officer.getByLabel('已核对欠款构成')
const upload = (name) => officer.locator('input[type=file]').setInputFiles(`${FOLDER}/${name}`)
const mayPreview = () => officer.getByRole('button', { name: '预览导入结果' }).isEnabled()
const confirm = async () => {
  await tick.check()
  await sees(officer, '预览不保存任何记录')
}

test('interest that would count twice is stopped, and the proposed columns add up', async () => {
  await upload('贷款.xlsx')
  await sees(debt, '本金余额 150,000.00 + 欠息合计 15,580.00 + 罚息 11,700.00 + 复利 280.00')
  await sees(debt, '未计入欠款：正常利息 3,600.00')
  await sees(debt, '各项之和为 177,560.00 元，表中的合计为 165,580.00 元')
  assert.equal(await officer.getByRole('checkbox', { name: /已核对“(罚息|欠息合计)”/ }).count(), 0)
  assert.ok(!(await mayPreview()))
  await checkPage(officer, 'debt-differs')
  await confirm()
  await tap(officer, '预览导入结果')
  await sees(officer, /177,560\.00 元，本列为 165,580\.00 元/)
  assert.equal(await officer.getByRole('button', { name: '提交复核' }).count(), 0)
  await checkPage(officer, 'debt-stopped')

  await tap(officer, '2 对应各列')
  await tap(debt, '改用这几列')
  await sees(debt, '正常利息 3,600.00 + 罚息 11,700.00 + 复利 280.00 = 165,580.00 元')
  await sees(debt, '1 行相符')
  assert.ok(!(await tick.isChecked()), 'another sum needs another confirmation')
  await confirm()
  await tap(officer, '预览导入结果')
  await sees(officer, '可导入贷款 1 笔')
  await tap(officer, '提交复核')
  await sees(officer, '待复核')

  const reviewer = await openImport('fuhe')
  await tap(reviewer, '查看')
  await sees(reviewer, '可导入贷款')
  await tap(reviewer, '对应各列')
  await sees(reviewer, '= 165,580.00 元')
  assert.equal(await reviewer.getByRole('checkbox').count(), 0)
  await checkPage(reviewer, 'debt-review')

  await upload('贷款.xlsx')
  await sees(debt, '= 165,580.00 元')
  assert.ok((await tick.isChecked()) && (await mayPreview()), 'the same headings are remembered')
  await tap(officer, '放弃本次上传')
  await sees(officer, '将表格和扫描件拖至此处')
})

test('a sum in 万 is seen in yuan, and a total need not be the whole debt', async () => {
  await upload('台账.xlsx')
  await sees(debt, '本金 12.00 + 利息 8,000.00 + 律师费 3,000.00 = 11,012.00 元')
  await confirm()
  await officer.getByLabel('“本金”的单位').selectOption({ label: '万元' })
  await sees(debt, '= 131,000.00 元')
  assert.ok(!(await mayPreview()))
  await officer.setViewportSize({ width: 390, height: 800 })
  await checkPage(officer, 'debt-narrow')
  await tap(debt, '该合计不是全部欠款')
  await confirm()
  assert.equal(await debt.getByText('与合计不符').count(), 0)
  await tap(officer, '预览导入结果')
  await sees(officer, /可导入案件 1 件$/)
})
