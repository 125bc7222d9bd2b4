// Saving and printing lists. tests/web/test_downloads.py has filed one suit.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync, readdirSync } from 'node:fs'
import { after, before, test } from 'node:test'
import { bankCase, clerkOf } from '../cases.js'
import { download, printedPages, savedRows } from '../lists.js'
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

let browser, yu, listed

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

  const pages = await printedPages(yu, 'printed')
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
    ['filings?news=handed_in', '标的额（元）'],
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

/** The server cuts these lists after 50 rows or more. Here its answer to rows=all is made longer. */
const LONG = 230
const lengthen = (page, path, change) =>
  page.route(
    (url) => url.pathname === path,
    async (route) => {
      const json = await (await route.fetch()).json()
      const n = route.request().url().includes('rows=all') ? LONG : 1
      change(json, (row) => Array(n).fill(row))
      await route.fulfill({ json })
    },
  )

test('a list that the server cuts is saved in full', async () => {
  const { contract_no } = bankCase('yu', 'list').loans.findLast((loan) => loan.stops === 0)
  const { reference } = bankCase('yu', 'draft', contract_no).drafts[0]
  const feng = await openPage(browser, `${BANK}/review`)
  await lengthen(feng, '/api/reviews', ({ close }, copies) => {
    close.rows = close.rows.flatMap(copies)
  })
  await signIn(feng, 'feng')
  const drafts = await savedRows(feng)
  assert.equal(drafts.length, LONG)
  assert.equal(drafts[0]['编号'], reference)
  assert.equal(typeof drafts[0]['金额（元）'], 'number')

  bankCase('feng', 'approve', reference, '--confirm')
  await lengthen(yu, '/api/seals', (json, copies) => {
    json.suits = json.suits.flatMap(copies)
    json.more = LONG - json.suits.length
  })
  await yu.goto(`${BANK}/seals`)
  assert.equal((await savedRows(yu)).length, LONG)

  await lengthen(yu, '/api/loans/find', (json, copies) => {
    json.loans = json.loans.flatMap(copies)
  })
  await yu.goto(`${BANK}/loans`)
  await yu.getByRole('main').getByRole('textbox').fill(contract_no)
  await yu.keyboard.press('Enter')
  assert.equal((await savedRows(yu)).length, LONG)

  const texts = {
    name: 'a.png',
    label: '借据',
    source: '影像平台',
    why: '',
    record: '',
    person: '',
  }
  const paper = {
    ...texts,
    id: 1,
    contract_no,
    kind: 'receipt',
    state: 'open',
    confidence: 50,
    doubts: 1,
    at: '2026-03-05T09:00:00+08:00',
  }
  await lengthen(yu, '/api/recognitions', (json, copies) => {
    json.recognitions = copies(paper)
  })
  await yu.goto(`${BANK}/robots/recognitions`)
  assert.equal((await savedRows(yu)).length, LONG)
})

test('the defects of a refused file are saved beyond the rows that the page shows', async () => {
  const path = readdirSync(`${FOLDER}/overdue`, { recursive: true }).find((name) =>
    /repayment_/.test(name),
  )
  const [names, line] = readFileSync(`${FOLDER}/overdue/${path}`, 'latin1').split('\n')
  const wrong = Array.from(
    { length: LONG },
    (_, i) => `X${i}${line.replace(/\d{4}-\d\d-\d\d/, '2026-02-30')}\n`,
  )
  const buffer = Buffer.from([`${names}\n`, ...wrong].join(''), 'latin1')
  await yu.goto(`${BANK}/intake`)
  await yu.setInputFiles('[data-test=files]', {
    name: 'repayment_1.txt',
    mimeType: 'text/plain',
    buffer,
  })
  await yu.getByRole('heading', { name: '未接收的行' }).waitFor()
  assert.equal(new Set((await savedRows(yu)).map((row) => row['行'])).size, LONG)
})

test('unmatched records are saved also from behind a page that has none', async () => {
  const texts = { id: '1', kind: '还款', source: '核心', file: '', says: '无此合同', remedy: '' }
  const stray = {
    ...texts,
    event_number: '007',
    received_at: '2026-03-05T09:00:00+08:00',
    is_due: true,
    code: 'no_contract',
    contract_no: 'HT-1',
    note_no: null,
    likely: null,
  }
  const pages = [[stray], [], [stray, { ...stray, is_due: false }]]
  await yu.route('**/api/intake/strays*', (route) => {
    const at = Number(new URL(route.request().url()).searchParams.get('after'))
    return route.fulfill({ json: { strays: pages[at], next: at < 2 ? at + 1 : null } })
  })
  await yu.goto(`${BANK}/intake`)
  await yu.getByText('1 条记录未匹配到贷款').waitFor()
  assert.deepEqual(
    (await savedRows(yu)).map((row) => row['事件编号']),
    ['007', '007'],
  )
})

test('the officer has the fees in the menu', async () => {
  await yu.getByRole('navigation', { name: '主菜单' }).getByText('诉讼费用').click()
  await yu.getByText('暂无待缴费的案件').waitFor()
})

test('a suit offers its archive and its complaint for Word', async () => {
  await yu.goto(`${BANK}/suits/${listed.suits[0].reference}`)
  await yu.getByRole('tab', { name: /文书/ }).click()
  const nameOf = async (label) => (await download(yu, yu.getByText(label))).suggestedFilename()
  assert.match(await nameOf('下载全部材料'), /案件材料-.*\.zip$/)
  assert.match(await nameOf('下载 Word 版'), /起诉状-.*\.docx$/)
  await checkPage(yu, 'suit-downloads')
})

test('the chosen suits are saved as one ZIP, and a refused one is named', async () => {
  const refused = { ...listed.suits[0], reference: 'S0', borrower: '无此案' }
  const suits = [listed.suits[0], refused, { ...refused, reference: 'S1' }]
  await yu.route('**/api/suits', (route) => route.fulfill({ json: { ...listed, suits } }))
  await yu.route('**/api/suits/S1/package', (route) =>
    route.continue({ url: `${BANK}/api/suits/${suits[0].reference}/package` }),
  )
  await yu.goto(`${BANK}/suits?view=filing`)
  await yu.getByRole('checkbox', { name: '全选当前列出的案件' }).check()
  const saved = await download(yu, yu.getByRole('button', { name: '下载立案材料' }))
  // The tab also has the suit that an earlier test has approved.
  assert.match(saved.suggestedFilename(), /^立案材料-.*等3件\.zip$/)
  const read = `import sys, zipfile
saved = zipfile.ZipFile(sys.argv[1])
print(sum(saved.read(f)[:4] == b"%PDF" for f in saved.infolist() if "01_起诉状" in f.filename))`
  assert.equal(+execFileSync('python3', ['-c', read, await saved.path()]), 3)
  await yu.getByText('已下载 3 件，1 件未下载').waitFor()
  await yu
    .getByRole('alert')
    .getByText(/^S0 未下载：/)
    .waitFor()
  await checkPage(yu, 'suits-packages')
  await yu.unroute('**/api/suits')
})

test('a clerk saves the inbox and all transfers', async () => {
  const { court } = bankCase('yu', 'status', listed.suits[0].reference).suits[0].filings[0].status
  clerkOf(court, 'list')
  const clerk = await openPage(browser, COURT)
  await signIn(clerk, `clerk-${court.slice(1)}`)
  assert.deepEqual(
    (await savedRows(clerk)).map((row) => [row['案号或编号'], row['标的额（元）']]),
    listed.suits.map((suit) => [suit.reference, +suit.total]),
  )
  await checkPage(clerk, 'inbox-output')

  const transfer = {
    organisation: 'a',
    reference: 'S1',
    defendants: ['甲'],
    to: '乙法院',
    at: '2026-03-05T09:00:00+08:00',
  }
  await lengthen(clerk, '/api/transfers/find', (json, copies) => {
    json.transfers = copies(transfer)
  })
  await clerk.goto(`${COURT}/transfers`)
  assert.equal((await savedRows(clerk)).length, LONG)
})
