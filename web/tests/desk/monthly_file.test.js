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
const reviewer = await openImport('feng', process.env.REVIEWER_PASSWORD)
const preview = officer.getByRole('region', { name: '导入预览' })
const submit = officer.getByRole('button', { name: '提交复核' })
const openNewest = async () => {
  await reviewer.reload()
  await tap(reviewer.getByRole('region', { name: '导入记录' }).getByRole('row').nth(1), '查看')
}
const approve = async () => {
  await tap(reviewer, '批准导入')
  await reviewer.locator('main button[type=submit]').click()
}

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
  await openNewest()
  assert.equal(await reviewer.getByLabel('GONE 余额为零的原因').inputValue(), 'written_off')
  await approve()
  await sees(reviewer, '已导入 11 项（其中变更 10 项）')
})

/** Asks the server until its work is under way, and gives the page that answer until the release,
 * so that the test can look at a moment that would soon pass. */
const holdMidway = async (page, url, hasBegun) => {
  let held
  await page.route(url, async (route) => {
    if (route.request().method() !== 'GET') return route.fallback()
    while (!held) {
      const response = await route.fetch()
      const json = await response.json()
      if (response.ok() && hasBegun(json)) held = json
    }
    return route.fulfill({ json: held })
  })
  return () => page.unrouteAll({ behavior: 'wait' })
}
const checkProgress = async (page, label) => {
  const bar = page.getByRole('progressbar', { name: label })
  const done = Number(await bar.evaluate((one) => one.value))
  assert.ok(done > 0 && done < 1000, `${done} rows are done`)
  await sees(page, `已处理 ${done} / 1,000 项`)
}
const chooseFile = async (name) => {
  await officer.reload()
  await officer.locator('input[type=file]').setInputFiles(`${FOLDER}/${name}`)
  await sees(officer, '预览不保存任何记录')
}

test('a long preview and its approval show how far they have come', async () => {
  await chooseFile('台账.xlsx')
  let release = await holdMidway(
    officer,
    '**/api/case-imports/draft',
    ({ state, done }) => state !== 'working' || done > 0,
  )
  await tap(officer, '预览导入结果')
  await checkProgress(officer, '预览进度')
  await checkPage(officer, 'preview-progress')
  await release()
  await submit.click()
  await sees(officer, '第 3 批已提交')

  await openNewest()
  await sees(reviewer, '可导入案件 1000 件')
  release = await holdMidway(reviewer, '**/api/case-imports', ({ imports }) => imports[0].imported)
  await approve()
  await checkProgress(reviewer, '导入进度')
  await release()
  await sees(reviewer, '已导入 1000 项')
})

test('routine rows come when a person unfolds them, turns a page or looks for one', async () => {
  const rows = preview.locator('tbody tr')
  await chooseFile('下月台账.xlsx')
  await tap(officer, '预览导入结果')
  await sees(preview, '1000 件的新余额未见异常')
  assert.equal(await rows.count(), 0)
  await tap(preview, '展开')
  await sees(preview, '1000 件，第 1 / 20 页')
  await tap(preview, '下一页')
  await rows.first().getByText('AJ-51').waitFor()
  assert.equal(await rows.count(), 50)
  await preview.getByLabel('查找').fill('AJ-777')
  await sees(preview, '1 件，第 1 / 1 页')
  assert.match(await rows.innerText(), /AJ-777.*103,000\.00.*103,300\.00/s)
  await checkPage(officer, 'routine-search')
  await preview.getByLabel('查找').fill('')
  await tap(preview, '收起')
  await tap(preview, '查看这 1000 件')
  await rows.nth(49).waitFor()
})
