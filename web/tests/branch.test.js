// Staff of a sub-branch see its loans, suits and cases, and nobody else's, whichever page they open.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { officerOf } from './cases.js'
import { BANK, openBrowser, openPage, signIn } from './world.js'

let browser
before(async () => (browser = await openBrowser()))
after(() => browser.close())

/** What the page itself asks the server for. */
const ask = (page, path) =>
  page.evaluate(async (at) => {
    const answer = await fetch(at)
    return { status: answer.status, body: await answer.json() }
  }, `/api/${path}`)
const open = async (...who) => {
  const page = await openPage(browser, `${BANK}/suits`)
  await signIn(page, ...who)
  await page.waitForSelector('main table, main .blank')
  return page
}

test('a sub-branch sees its own alone', async () => {
  const house = await open('yu')
  const { suits } = (await ask(house, 'suits')).body
  const own = suits.find((suit) => suit.filed)
  const other = suits.find((suit) => suit.filed && suit.sub_branch !== own.sub_branch)
  const page = await open(...officerOf(own.sub_branch))

  const listed = (await ask(page, 'suits')).body
  for (const row of [...listed.suits, ...listed.loans]) assert.equal(row.sub_branch, own.sub_branch)
  const board = (await ask(page, 'filings')).body.cases.map((one) => one.reference)
  assert.ok(board.includes(own.reference))
  const mine = new Set(listed.suits.map((suit) => suit.reference))
  assert.deepEqual(
    board.filter((reference) => !mine.has(reference)),
    [],
  )
  const counted = (await ask(page, 'today')).body.batches.flatMap((batch) => batch.counts)
  assert.equal(
    counted.reduce((sum, { n }) => sum + n, 0),
    listed.suits.filter((suit) => suit.filed).length,
  )
  assert.equal((await ask(page, `suits/${own.reference}`)).status, 200)
  // Refused rows of a batch file name people of every sub-branch.
  const [batch] = (await ask(house, 'intake/batches')).body.batches
  assert.deepEqual((await ask(page, 'intake/batches')).body.batches, [])
  assert.equal((await ask(page, `intake/batches/${batch.id}/rows`)).status, 404)
  for (const path of ['suits/', 'filings/'])
    assert.equal((await ask(page, path + other.reference)).status, 404)
  assert.equal((await ask(page, `suits/${other.reference}/papers`)).status, 404)

  await page.goto(`${BANK}/suits/${other.reference}`)
  await page.getByText('案件不存在，或属于其他支行').waitFor()
})
