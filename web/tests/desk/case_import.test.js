// A ledger's way from its upload to a supplied day. tests/e2e/test_case_import.py runs this.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { eventRow, fromMenu } from '../case_page.js'
import { download, savedRows } from '../lists.js'
import { sees, tap } from '../party.js'
import { typedByUsers } from '../screen_text.js'
import { BANK, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const { PASSWORD, SHEET } = process.env
typedByUsers('officer', 'reviewer', 'near', 'second')
const browser = await openBrowser()
after(() => closeBrowser(browser))

const openImport = async (user) => {
  const page = await openPage(browser, `${BANK}/suits/import`)
  await signIn(page, user, PASSWORD)
  return page
}
const upload = (page, text) =>
  page
    .locator('input[type=file]')
    .setInputFiles({ name: '案件.csv', mimeType: 'text/csv', buffer: Buffer.from(text) })
const checkWideAndNarrow = async (page, name) => {
  const wide = page.viewportSize()
  await checkPage(page, name)
  await page.setViewportSize({ width: 390, height: 800 })
  await checkPage(page, `${name}-narrow`)
  await page.setViewportSize(wide)
}

test('a ledger with its own words is assigned, previewed, approved and imported', async () => {
  const officer = await openImport('officer')
  await sees(officer, '将表格和扫描件拖至此处')
  await checkPage(officer, 'import-empty')
  const own = SHEET.replace('经办支行', '归属').replace(',年利率', ',判决利率')
  await upload(officer, own.replaceAll('连带', '全额担保').replace('TZ-000404', '甲、乙'))
  await officer.getByLabel('选择经办支行').waitFor()
  await officer.getByLabel('“归属”导入为').selectOption('sub_branch')
  await officer.getByLabel('“全额担保”导入为').selectOption({ label: '连带' })
  await sees(officer, '列待核对')
  assert.ok(!(await officer.getByLabel('已核对“判决利率”').isChecked()))
  assert.ok(await officer.getByRole('button', { name: '预览导入结果' }).isDisabled())
  await checkWideAndNarrow(officer, 'import-columns')
  for (const box of await officer.getByRole('checkbox').all()) await box.check()
  await tap(officer, '预览导入结果')
  await sees(officer, '可导入案件 3 件，1 件有误')
  await sees(officer, 'A7')
  const preview = officer.getByRole('region', { name: '导入预览' })
  assert.equal(await preview.getByText('加倍利息未填：').count(), 1, 'a remedy is said once')
  await checkWideAndNarrow(officer, 'import-preview')
  await officer.reload()
  const saved = officer.waitForEvent('download')
  await preview.getByRole('link', { name: '下载有误的行' }).click()
  assert.equal((await saved).suggestedFilename(), '未导入的行.xlsx')
  await tap(officer, '提交复核')
  await sees(officer, '待复核')

  const page = await openImport('reviewer')
  await tap(page, '查看')
  await sees(page, '可导入案件')
  await tap(page, '对应各列')
  await sees(page, '归属（经办支行）')
  await page.getByRole('row', { name: /全额担保.*处.*连带/ }).waitFor()
  await checkPage(page, 'import-review')
  await tap(page, '预览结果')
  await tap(page, '批准导入')
  await page.locator('main button[type=submit]').click()
  await sees(page, '已导入 3 项，未导入 1 项')
  await checkPage(page, 'import-done')

  await upload(officer, own.replace(',10.5,', ',30,'))
  await sees(officer, '沿用上次的选择')
  await tap(officer, '预览导入结果')
  await preview.getByRole('row', { name: /有变更.*105,?000\.00.*→.*300,?000\.00/ }).waitFor()
  await checkPage(officer, 'import-changes')
  await tap(officer, '放弃本次上传')
  await sees(officer, '将表格和扫描件拖至此处')

  await officer.goto(`${BANK}/suits?stage=undated`)
  await officer.getByRole('row', { name: '民初501号' }).locator('td.name a').click()
  await sees(eventRow(officer, '判决或调解书生效'), '日期不详')
  await checkPage(officer, 'import-undated')
  assert.doesNotMatch(await officer.locator('main').textContent(), /NaN|undefined/)
})

test('a memo is added, found and exported', async () => {
  const page = await openPage(browser, `${BANK}/suits`)
  await signIn(page, 'officer', PASSWORD)
  await page.getByPlaceholder('备注').fill('上门两次')
  await page.getByRole('link', { name: '池映雪' }).waitFor()
  const [row, ...others] = await savedRows(page)
  assert.deepEqual(
    [row['起诉金额（元）'], row['含此前的累计收回（元）'], others],
    [200000, 53000, []],
  )
  assert.match(row['备注'], /^2023年上门两次\s/)
  await page.getByRole('link', { name: '池映雪' }).click()
  await sees(page, '累计收回')
  await tap(page.getByRole('group', { name: '筛选动态' }), '备注')
  await sees(page, '<b>已搬家</b>')
  await page.locator('main textarea').fill('已约下周三面谈')
  await tap(page, '添加备注')
  await eventRow(page, '已约下周三面谈').waitFor()
  await fromMenu(page, '更多', '登记起诉金额和此前收回')
  await page.getByLabel('起诉金额（元）').waitFor()
  await checkPage(page, 'case-memos')
})

test('the whole list is exported, to be imported again', async () => {
  const page = await openPage(browser, `${BANK}/suits`)
  await signIn(page, 'officer', PASSWORD)
  const file = await download(page, page.getByText('导出 Excel'))
  await file.saveAs(process.env.EXPORT)
})
