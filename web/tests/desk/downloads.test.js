// Saving and printing lists. tests/web/test_downloads.py has filed one suit.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { after, before, test } from 'node:test'
import { bankCase, clerkOf } from '../cases.js'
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

const OUTPUT = process.env.SHOTS ?? FOLDER
const READ_SHEET = `import json, sys, openpyxl
print(json.dumps(list(openpyxl.load_workbook(sys.argv[1]).active.values), default=str))`
let browser, yu, listed

const download = async (page, label) => {
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByText(label).click()])
  const path = `${OUTPUT}/${file.suggestedFilename()}`
  await file.saveAs(path)
  return path
}
const savedRows = async (page) => {
  const path = await download(page, '导出 Excel')
  const [, , names, ...rows] = JSON.parse(
    execFileSync('/usr/bin/python3', ['-c', READ_SHEET, path]),
  )
  return rows.map((row) => Object.fromEntries(names.map((name, i) => [name, row[i]])))
}

before(async () => {
  browser = await openBrowser()
  yu = await openPage(browser, `${BANK}/suits`)
  await signIn(yu, 'yu')
  await yu.getByText('导出 Excel').waitFor()
  listed = await yu.evaluate(async () => (await fetch('/api/suits')).json())
})
after(() => closeBrowser(browser))

test('a list longer than the window is saved and printed in full, as filtered', async () => {
  const loans = Array.from({ length: 300 }, (_, i) => ({
    ...listed.loans[0],
    id: `L${i}`,
    borrower: `=${i % 2 ? '甲' : '乙'}商行${i}号`,
    owed: undefined,
    total: `${1000 + i}.50`,
  }))
  await checkPage(yu, 'list-output')
  await yu.route('**/api/suits', (route) => route.fulfill({ json: { ...listed, loans } }), {
    times: 1,
  })
  await yu.reload()
  await yu.getByRole('main').getByRole('textbox').fill('甲商行')
  await yu.getByText('=乙商行0号').waitFor({ state: 'detached' })
  const wanted = loans.filter((_, i) => i % 2)
  assert.deepEqual(
    (await savedRows(yu)).map((row) => [row['借款人'], row['欠款（元）']]),
    wanted.map((loan) => [loan.borrower, +loan.total]),
  )

  await yu.evaluate(() => void (window.print = () => (window.hasPrinted = true)))
  await yu.getByText('打印清单').click()
  await yu.waitForFunction(() => window.hasPrinted)
  const input = await yu.pdf({ preferCSSPageSize: true, path: `${OUTPUT}/printed.pdf` })
  const pages = execFileSync('pdftotext', ['-raw', '-', '-'], { input, encoding: 'utf8' })
    .normalize('NFKC')
    .replace(/[ \n]/g, '')
    .split('\f')
    .slice(0, -1)
  assert.deepEqual(
    pages.join().match(/=.商行\d+号/g),
    wanted.map((loan) => loan.borrower),
  )
  for (const page of pages) assert.match(page, /共150行.*于雅静.*导出编号/)
  await yu.locator('.printed-list').waitFor({ state: 'detached' })
})

test('the other lists have the same buttons', async () => {
  for (const [path, column] of [
    ['today?duties=all', '事项'],
    ['filings', '标的额（元）'],
    ['intake', '文件'],
    ['settings', '名称'],
    [`loans/${listed.loans[0].id}`, '存证编号'],
  ]) {
    await yu.goto(`${BANK}/${path}`)
    assert.ok(
      (await savedRows(yu)).some((row) => row[column]),
      path,
    )
    if (process.env.SHOTS) await checkPage(yu, `list-${path.slice(0, 5)}`)
  }
})

test('a suit offers its archive and its complaint for Word', async () => {
  await yu.goto(`${BANK}/suits/${listed.suits[0].reference}`)
  await yu.getByRole('tab', { name: /文书/ }).click()
  assert.match(await download(yu, '下载全部材料'), /案件材料-.*\.zip$/)
  assert.match(await download(yu, '下载 Word 版'), /起诉状-.*\.docx$/)
  await checkPage(yu, 'suit-downloads')
})

test('a clerk saves the inbox', async () => {
  const { court } = bankCase('yu', 'status', listed.suits[0].reference).suits[0].filings[0].status
  clerkOf(court, 'list')
  const clerk = await openPage(browser, COURT)
  await signIn(clerk, `clerk-${court.slice(1)}`)
  assert.deepEqual(
    (await savedRows(clerk)).map((row) => [row['案号或编号'], row['标的额（元）']]),
    listed.suits.map((suit) => [suit.reference, +suit.total]),
  )
  await checkPage(clerk, 'inbox-output')
})
