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
  return page
}
const officer = await openImport('jingban')
await sees(officer, '将表格和扫描件拖至此处')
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

const typeDebt = async (amount) => {
  await debt.getByLabel('本行系统中的欠款').fill(amount)
  await tap(debt, '核对欠款')
}
const chosenIn = (label) => officer.getByLabel(label).inputValue()

test('without a total, the debt is typed before its sum is shown', async () => {
  await tap(officer, '放弃本次上传')
  await officer.setViewportSize({ width: 1280, height: 768 })
  await upload('存疑.xlsx')
  await sees(debt, /HT-7 晏清和\s+截至\s*\d{4}-\d\d-\d\d/)
  assert.doesNotMatch(await officer.locator('main').innerText(), /76,725/)
  assert.equal(await tick.count(), 0)
  assert.equal(await officer.getByLabel('“数据日期”导入为').count(), 0, 'it is folded')
  await sees(officer, '数据日期（余额基准日）')
  const notes = officer.getByText('系统推测')
  assert.ok(
    await notes.evaluateAll(
      (all) => all.length && all.every((one) => one.getClientRects().length === 1),
    ),
  )
  await checkPage(officer, 'debt-asked')
  await typeDebt('七万')
  await sees(debt, '不是金额')
  await typeDebt('71,410.00')
  await sees(debt, '各项之和为 76,725.00 元，所填的欠款为 71,410.00 元')
  await sees(debt, '相符的是：本金余额 + 欠息（含罚息、复利）。')
  assert.ok(!(await mayPreview()))
  await checkPage(officer, 'debt-typed')
  await officer.setViewportSize({ width: 390, height: 800 })
  await checkPage(officer, 'debt-typed-narrow')
  await officer.setViewportSize({ width: 1280, height: 768 })
  await tap(debt, '改用这几列')
  await sees(debt, '与所填的欠款相符')
  await sees(officer, '预览不保存任何记录')
})

test('a replaced file keeps the answers, and its new column takes the place of one', async () => {
  await officer.getByLabel('“签约于”导入为').selectOption('signed_on')
  await officer.getByLabel('选择合同到期日').selectOption({ label: '“到期日”列' })
  await officer.getByLabel('填写年利率').fill('7.2%')
  await officer.keyboard.press('Enter')
  await sees(officer, '预览不保存任何记录')
  await tap(officer, '1 选择文件')
  await tap(officer, '移除')
  await sees(officer, '将表格和扫描件拖至此处')
  await upload('存疑(1).xlsx')
  await sees(debt, '= 71,410.00 元')
  await tap(officer, '展开已识别的')
  const labels = ['“签约于”导入为', '选择合同到期日', '填写年利率', '“借款人证件号码”导入为']
  assert.deepEqual(await Promise.all(labels.map(chosenIn)), [
    'signed_on',
    'column:到期日',
    '7.2%',
    'borrower_id',
  ])
  assert.ok(await mayPreview())
})

test('a sum that differs goes on with a reason, which the reviewer sees', async () => {
  await typeDebt('70000')
  await debt.getByLabel('不改各列的理由').fill('系统查询不含表外欠息')
  assert.ok(!(await mayPreview()))
  await tap(debt, '按现有各列导入')
  await sees(officer, '预览不保存任何记录')
  await tap(officer, '预览导入结果')
  await tap(officer, '提交复核')
  await sees(officer, '第 2 批已提交')
  const reviewer = await openImport('fuhe')
  await tap(reviewer, '关闭预览')
  await tap(reviewer.getByRole('region', { name: '导入记录' }).getByRole('row').nth(1), '查看')
  await sees(reviewer.getByRole('region', { name: '导入预览' }), '理由：系统查询不含表外欠息')
  await checkPage(reviewer, 'debt-reason')
})
