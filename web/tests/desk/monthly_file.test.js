// A later file's preview is the month's reconciliation. tests/web/test_monthly_file.py runs this.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sees, tap } from '../party.js'
import { BANK, checkPage, closeBrowser, FOLDER, openBrowser, openPage, signIn } from '../world.js'

const browser = await openBrowser()
after(() => closeBrowser(browser))

const openImport = async (user, password) => {
  const page = await openPage(browser, `${BANK}/suits/import`)
  await page.setViewportSize({ width: 1366, height: 768 })
  await signIn(page, user, password)
  await sees(page, '将表格和扫描件拖至此处')
  return page
}
const officer = await openImport('yu', process.env.OFFICER_PASSWORD)
const preview = officer.getByRole('region', { name: '导入预览' })
const submit = officer.getByRole('button', { name: '提交复核' })

test('the rows that need a look come first, and the others are one line', async () => {
  await officer.locator('input[type=file]').setInputFiles(`${FOLDER}/月报.xlsx`)
  await tap(officer, '预览导入结果')
  await sees(preview, /与上次余额核对：余额为零 2/)
  await sees(preview, /2 笔的新余额未见异常/)
  const rows = await preview.locator('tbody tr').allInnerTexts()
  const expected = [
    /余额为零.*ZERO/s,
    /余额为零.*GONE/s,
    /已无逾期.*CURED/s,
    /余额减少.*FELL/s,
    /本金增加.*ROSE/s,
    /未见回款.*LAGS.*157,875\.00.*10,000\.00.*159,200\.00/s,
    /核销或转让.*FLAG/s,
    /有回款未减少.*SMALL/s,
    /新增.*NEW/s,
    /本表缺少.*LACK.*157,875\.00/s,
  ]
  assert.equal(rows.length, expected.length, rows.join('\n'))
  expected.forEach((row, i) => assert.match(rows[i], row))
  await checkPage(officer, 'monthly-file')
})

test('the zeros need one answer, and a row can differ', async () => {
  assert.equal(await submit.count(), 0)
  await preview.getByRole('radio', { name: '已还清' }).check()
  await preview.getByLabel('GONE 余额为零的原因').selectOption({ label: '已核销' })
  await preview.getByRole('row', { name: /核销或转让.*GONE/ }).waitFor()
  await submit.click()
  await sees(officer, '待复核')
})

test('the reviewer sees the answers', async () => {
  const reviewer = await openImport('feng', process.env.REVIEWER_PASSWORD)
  await tap(reviewer.getByRole('region', { name: '导入记录' }).getByRole('row').nth(1), '查看')
  assert.equal(await reviewer.getByLabel('GONE 余额为零的原因').inputValue(), 'written_off')
  await tap(reviewer, '批准导入')
  await reviewer.locator('main button[type=submit]').click()
  await sees(reviewer, '已导入 11 项（其中变更 10 项）')
})
