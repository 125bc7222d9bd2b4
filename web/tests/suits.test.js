// The list of suits and loans in default: what staff see, choose and draft.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, readdirSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { until } from './wait.js'
import {
  BANK,
  FOLDER,
  checkPage,
  closeBrowser,
  openBrowser,
  openPage,
  passwordOf,
  signIn,
} from './world.js'

let browser
before(async () => (browser = await openBrowser()))
after(() => closeBrowser(browser))

/** Everybody signs in once, which is slow on purpose. */
const desks = {}
const openList = async (name = 'yu') => {
  if (desks[name]) await desks[name].goto(`${BANK}/suits`)
  else {
    desks[name] = await openPage(browser, `${BANK}/suits`)
    await signIn(desks[name], name)
  }
  await desks[name].waitForSelector('main table tbody tr, main .blank')
  return desks[name]
}
const showLoans = async (page, result) => {
  await page.goto(`${BANK}/suits?view=${result}`)
  await page.waitForSelector('td.name')
}
const view = (page, name) => page.getByRole('button', { name: new RegExp(`^${name} \\d+$`) })
const countOf = async (page, name) => Number((await view(page, name).innerText()).match(/\d+/)[0])
/** As a page asks, but from here. */
const ask = (page, path, body) =>
  page.evaluate(
    async ([path, body]) => {
      const { csrf } = await (await fetch('/api/session')).json()
      const answer = await fetch(path, {
        method: body ? 'POST' : 'GET',
        headers: {
          'X-Csrf-Token': csrf,
          'Content-Type': 'application/json',
        },
        body: body && JSON.stringify(body),
      })
      return { status: answer.status, said: await answer.json() }
    },
    [path, body],
  )

const socket = ['--socket', `${FOLDER}/bank/bank.sock`]
const drop = (reference) =>
  execFileSync(
    process.env.GUZHENG,
    ['case', 'drop', reference, '--reason', '试用', '--user', 'feng', ...socket],
    { input: `${passwordOf('feng')}\n` },
  )

/** A repayment of one fen of interest, of yesterday, after which the core system has this balance:
 * made of one that the demonstration has taken in, byte by byte, since the file is in GB 18030. */
const repay = (contract, balance) => {
  const days = readdirSync(`${FOLDER}/overdue`).filter((name) => /^[\d-]+$/.test(name))
  const files = days.flatMap((day) =>
    readdirSync(`${FOLDER}/overdue/${day}`)
      .filter((name) => name.startsWith('repayment'))
      .map((name) => `${FOLDER}/overdue/${day}/${name}`),
  )
  const rows = files.flatMap((file) => readFileSync(file, 'latin1').split('\n'))
  const cells = rows.find((row) => row.includes(`|${contract}|`))?.split('|')
  if (!cells) return false
  const yesterday = new Date(Date.now() + 8 * 3600e3 - 24 * 3600e3).toISOString()
  cells[0] = `R${Date.now()}`
  cells[3] = `${yesterday.slice(0, 10)} 09:00:00`
  cells.splice(4, 5, '0.00', '0.01', '0.00', balance, '0.00')
  cells[11] = `HX${Date.now()}`
  const folder = mkdtempSync(join(tmpdir(), 'repay-'))
  const name = `repayment_${yesterday.slice(0, 10).replaceAll('-', '')}_${Date.now() % 1e6}.txt`
  writeFileSync(join(folder, name), `${rows[0]}\n${cells.join('|')}\n`, 'latin1')
  execFileSync(process.env.GUZHENG, ['submit', ...socket, folder])
  return true
}
const screened = (page, id, result, reason = '') =>
  until(async () => {
    const { said } = await ask(page, '/api/suits')
    const loan = said.loans.find((row) => row.id === id)
    return loan?.result === result && (loan.reason ?? '').includes(reason) && loan
  }, `${id} to be ${result}`)

test('the list stands on every screen, and a row opens in place', async () => {
  const page = await openList()
  await showLoans(page, 'loans')
  await page.locator('tbody button[aria-expanded]').first().click()
  await page.waitForSelector('.passed li')
  for (const [width, height] of [
    [390, 844],
    [768, 1024],
    [1440, 900],
  ]) {
    await page.setViewportSize({ width, height })
    await checkPage(page, `suits-${width}`)
  }
})

test('rows are chosen by keys; the bar tells their sum, and which a filter hides', async () => {
  // If this script runs alone, the demonstration's robots are still collecting.
  const desk = await openList()
  const hasReady = async () => (await ask(desk, '/api/suits')).said.counts.ready >= 3
  await until(hasReady, 'the robots’ collection', 240000)
  const page = await openList()
  await showLoans(page, 'ready')
  await page.keyboard.press('x')
  await page.keyboard.press('j')
  await page.keyboard.press('x')
  const bar = page.getByRole('region', { name: '批量操作' })
  await bar.getByText('已选 2 件').waitFor()
  const [first, second] = await page.locator('tr.chosen td.sum').allInnerTexts()
  const fen = (text) => BigInt(text.replace(/\D/g, ''))
  assert.equal(fen(await bar.locator('b').nth(1).innerText()), fen(first) + fen(second))
  await view(page, '审理中').click()
  await bar.getByText('其中 2 件不在当前条件内').waitFor()
  await checkPage(page, 'suits-chosen')
  await bar.getByRole('button', { name: '取消选择' }).click()
  assert.equal(await bar.count(), 0)
})

test('a name that is asked for is listed, and nothing found says so', async () => {
  const page = await openList()
  const name = (await page.locator('td.name a').first().innerText()).trim()
  await page.getByLabel('借款人或合同号').fill(name)
  // Also a suit that was given up, of the same borrower.
  await page.waitForFunction(
    (wanted) => [...document.querySelectorAll('td.name a')].every((td) => td.innerText === wanted),
    name,
  )
  await page.getByLabel('借款人或合同号').fill('没有这个人')
  await page.getByText('暂无符合条件的案件').waitFor()
  await checkPage(page, 'suits-none')
  await page.getByRole('button', { name: '清除条件' }).click()
  await page.waitForSelector('td.name')
})

test('a chosen loan is drafted by the server; when its suit is given up, it is back', async () => {
  const page = await openList()
  const ready = await countOf(page, '待起诉')
  const drafted = await countOf(page, '批量立案')
  await showLoans(page, 'ready')
  await page.keyboard.press('x')
  await page.getByRole('button', { name: '生成起诉材料' }).click()
  const result = page.getByRole('region', { name: '生成起诉材料' })
  await result.getByText('已生成 1 件').waitFor()
  const reference = await result.getByRole('link').innerText()
  await checkPage(page, 'suits-drafted')
  await until(async () => (await countOf(page, '待起诉')) === ready - 1)
  assert.equal(await countOf(page, '批量立案'), drafted + 1)

  drop(reference)
  // The loan is screened anew.
  await until(async () => {
    await page.reload()
    await page.waitForSelector('td.name')
    return (await countOf(page, '待起诉')) === ready
  })
})

test('a new record changes the screening, over which a person goes on with a reason', async () => {
  const page = await openList()
  const { said } = await ask(page, '/api/suits')
  const loan = said.loans.find(
    (row) => row.result === 'ready' && repay(row.contract_no, '9000000.00'),
  )
  // Until the courts have cosigned the record, that is what stops it.
  const { reason } = await screened(page, loan.id, 'stop', '账面余额与欠款')
  await showLoans(page, 'stop')
  const row = page.locator('tr', { hasText: loan.contract_no })
  // It is chosen for a letter, never for a draft without a reason.
  await row.locator('input[type=checkbox]').check()
  assert.ok(await page.getByRole('button', { name: '生成起诉材料', exact: true }).isDisabled())
  await row.locator('input[type=checkbox]').uncheck()
  await row.getByText(reason).click()
  await page.waitForSelector('.findings li')
  // What follows from it, and what to do.
  assert.equal(await page.locator('.findings li').first().locator('p').count(), 2)
  const act = page.getByRole('button', { name: '说明理由，生成起诉材料' })
  assert.ok(await act.isDisabled())
  await page.getByLabel(/继续起诉的理由/).fill('已与核心系统对账')
  await checkPage(page, 'suits-decide')
  await act.click()
  const result = page.getByRole('region', { name: '生成起诉材料' })
  await result.getByText('已生成 1 件').waitFor()
  drop(await result.getByRole('link').innerText())
  await screened(page, loan.id, 'stop', reason)
  const why = (await ask(page, `/api/loans/${loan.id}`)).said.findings[0].reason
  repay(loan.contract_no, why.match(/计算是([\d,.]+)元/)[1].replaceAll(',', ''))
  await screened(page, loan.id, 'ready')
})

test('who reviews drafts nothing, and who belongs to a sub-branch sees what it has lent', async () => {
  const all = await openList('feng')
  assert.equal(await all.getByRole('checkbox', { name: /^选中/ }).count(), 0)
  const { said } = await ask(all, '/api/suits')
  const other = said.loans.find((loan) => loan.sub_branch !== '澜屿支行')
  assert.equal((await ask(all, '/api/drafts', { loans: [other.id] })).status, 403)

  const own = await openList('cao')
  const list = (await ask(own, '/api/suits')).said
  for (const row of [...list.loans, ...list.suits]) assert.equal(row.sub_branch, '澜屿支行')
  assert.equal((await ask(own, `/api/loans/${other.id}`)).status, 404)
  const refused = await ask(own, '/api/drafts', { loans: [other.id, 'no-such-loan'] })
  assert.deepEqual(
    refused.said.drafts.map((row) => row.outcome),
    ['stopped', 'stopped'],
  )
  assert.equal((await ask(own, '/api/drafts', { loans: 'all' })).status, 400)
})

test('20,000 suits are listed and scrolled without a stall', async (t) => {
  const page = await openList()
  const { said } = await ask(page, '/api/suits')
  const filed = said.suits.find((suit) => suit.filed)
  const suits = Array.from({ length: 20000 }, (_, i) => ({
    ...filed,
    reference: `S${i}`,
    borrower: `云汀市第 ${i} 家商店`,
  }))
  const step = { kind: '补正', act: '逐项答复', to: '/today', on: '2027-01-08', rank: 0 }
  const steps = Object.fromEntries(suits.map(({ reference }) => [reference, step]))
  const answer = { ...said, suits, loans: [] }
  await page.route('**/api/today/steps', (route) => route.fulfill({ json: { steps } }))
  await page.route('**/api/suits', (route) => route.fulfill({ json: answer }))
  // The processor's time, since other tests may run beside this one.
  const devtools = await page.context().newCDPSession(page)
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' })
  const busy = async () => {
    const { metrics } = await devtools.send('Performance.getMetrics')
    return metrics.find((metric) => metric.name === 'TaskDuration').value * 1000
  }
  const before = await busy()
  await page.reload()
  await page.getByText('云汀市第 0 家商店').waitFor()
  const shown = (await busy()) - before
  const jumps = []
  for (let i = 0; i < 20; i++) {
    const from = await busy()
    await page.evaluate(
      async (top) => {
        scrollTo(0, top)
        await new Promise((done) => requestAnimationFrame(() => setTimeout(done)))
      },
      ((i * 7919) % 20000) * 52,
    )
    jumps.push((await busy()) - from)
  }
  jumps.sort((a, b) => a - b)
  const nodes = await page.locator('tbody *').count()
  t.diagnostic(
    `shown after ${shown.toFixed(0)} ms of work; a jump ${jumps[10].toFixed(0)} ms, the worst ` +
      `${jumps[19].toFixed(0)} ms; ${nodes} nodes`,
  )
  assert.ok(nodes < 3000, `${nodes} nodes`)
  assert.ok(jumps[10] < 250, `a jump takes ${jumps[10]} ms`) // a plain table: 728 ms
  await page.evaluate(() => scrollTo(0, 1e9))
  await page.getByText('云汀市第 19999 家商店').waitFor()
  const unsorted = await busy()
  await page.getByRole('button', { name: '借款人', exact: true }).click()
  await page.getByRole('button', { name: '借款人', exact: true }).click()
  await page.evaluate(() => scrollTo(0, 0))
  await page.locator('th.name[aria-sort=descending]').waitFor()
  await page.getByText('云汀市第 19999 家商店').waitFor()
  t.diagnostic(`two sorts by name take ${((await busy()) - unsorted).toFixed(0)} ms`)
  const from = await busy()
  await page.getByLabel('借款人或合同号').fill('第12345家')
  await page.getByText('云汀市第 12345 家商店').waitFor()
  t.diagnostic(`the first search takes ${((await busy()) - from).toFixed(0)} ms`)
})
