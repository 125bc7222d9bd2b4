// Scans that a person assigns in the preview. tests/web/test_doubtful_scans.py runs this.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sees, tap } from '../party.js'
import { BANK, FOLDER, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const browser = await openBrowser()
after(() => closeBrowser(browser))

const openImport = async (user) => {
  const page = await openPage(browser, `${BANK}/suits/import`)
  await signIn(page, user, process.env.PASSWORD)
  await sees(page, '导入记录')
  return page
}
const dropFolders = async (page, names) => {
  const devTools = await page.context().newCDPSession(page)
  const data = { items: [], files: names.map((name) => `${FOLDER}/${name}`), dragOperationsMask: 1 }
  for (const type of ['dragEnter', 'dragOver', 'drop'])
    await devTools.send('Input.dispatchDragEvent', { type, x: 600, y: 250, data })
}
const showsPictures = (page, count) =>
  page.waitForFunction(
    (n) => [...document.querySelectorAll('.scan img')].filter((i) => i.naturalWidth).length === n,
    count,
  )

test('dropped folders keep their names, and one choice serves the files of one name', async () => {
  const officer = await openImport('jingban')
  await dropFolders(officer, ['XD-101', 'XD-102', '待起诉'])
  await sees(officer, '扫描件 8 份，2 份已对应')
  await showsPictures(officer, 5)
  await officer.getByLabel('“账卡”用作').selectOption('还款明细')
  await officer.getByLabel('“XD-102/老板证照.pdf”用作').selectOption('身份证件')
  await officer.getByLabel('“XD-102/老板证照.pdf”属于').selectOption('闻竹君')
  await officer.getByLabel('“XD-102/股东会决议.pdf”用作').selectOption('其他材料')
  await officer.getByRole('checkbox', { name: /待起诉.*按各自的文件名采用/ }).check()
  assert.equal(await officer.getByRole('button', { name: '提交复核' }).count(), 0)
  await checkPage(officer, 'doubtful-scans')
  await tap(officer, '按所选重新预览')
  await sees(officer, '扫描件 8 份，7 份已对应')
  await tap(officer, '提交复核')
  await sees(officer, '请另一名复核人在本页批准')
})

test('the reviewer sees what was assigned', async () => {
  const reviewer = await openImport('fuhe')
  await reviewer.getByRole('row', { name: '待复核' }).getByRole('button').first().click()
  await sees(reviewer, '已指定 5 份')
  assert.ok(await reviewer.getByRole('checkbox', { name: /待起诉/ }).isChecked())
  await showsPictures(reviewer, 4)
  await checkPage(reviewer, 'doubtful-scans-review')
})
