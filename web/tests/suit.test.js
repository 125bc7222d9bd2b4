// One suit: what is owed, what proves it, and its papers.
import assert from 'node:assert/strict'
import { after, afterEach, before, test } from 'node:test'
import {
  BANK,
  checkPage,
  closeBrowser,
  closePages,
  openBrowser,
  openPage,
  signIn,
} from './world.js'

let browser
before(async () => (browser = await openBrowser()))
afterEach(() => closePages(browser))
after(() => closeBrowser(browser))

const openAt = async (path, name = 'yu', width = 1440) => {
  const page = await openPage(browser, `${BANK}${path}`, width)
  await signIn(page, name)
  await page.waitForSelector('main .views, main .blank')
  return page
}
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
      const type = answer.headers.get('content-type')
      const said = /json/.test(type) ? await answer.json() : (await answer.text()).slice(0, 5)
      return { status: answer.status, type, said }
    },
    [path, body],
  )
const press = (page, name) => page.getByRole('button', { name }).click()
/** Of the suits that the demonstration has filed the oldest. */
const filedSuit = async () => {
  const page = await openAt('/suits')
  const { said } = await ask(page, '/api/suits')
  await page.context().close()
  return said.suits.filter((suit) => suit.filed).at(-1)
}

test('claim, evidence and papers stand on every screen, and keys change between them', async () => {
  const suit = await filedSuit()
  for (const width of [1440, 768, 390]) {
    const page = await openAt(`/suits/${suit.reference}?view=claim`, 'yu', width)
    await page.getByText('欠款合计').waitFor()
    await page.getByRole('region', { name: '当前欠款' }).waitFor()
    assert.equal(
      (await page.locator('.total .figure').innerText()).replace(/[^\d.]/g, ''),
      suit.total,
    )
    await checkPage(page, `suit-claim-${width}`)
    await page.keyboard.press('4')
    await page.getByText('项全部一致').waitFor()
    await checkPage(page, `suit-evidence-${width}`)
    await page.keyboard.press('3')
    await page.getByRole('heading', { name: '民事起诉状' }).waitFor()
    await checkPage(page, `suit-papers-${width}`)
    await page.context().close()
  }
})

test('the principal agrees with the books only by balances of the claim’s day', async () => {
  const suit = await filedSuit()
  const page = await openAt(`/suits/${suit.reference}?view=claim`)
  const { said } = await ask(page, `/api/suits/${suit.reference}`)
  const agreeWith = async (at, notes = said.suit.notes) => {
    const balances = [{ note: notes[0].no, own: '9.00', ours: '9.00', at }]
    const json = { ...said, balances, suit: { ...said.suit, notes } }
    await page.route(`**/api/suits/${suit.reference}`, (route) => route.fulfill({ json }))
    await page.reload()
    return page.locator('.agree').innerText()
  }
  const [note] = said.suit.notes
  const { cutoff } = said.suit.claim
  assert.match(await agreeWith(cutoff, [note]), /本金与账面余额一致\s+利息、罚息.*未与账面核对/)
  assert.doesNotMatch(
    await agreeWith(note.drawn_on, [note]),
    /一致/,
    'never says 「本金与账面余额一致」: the balance is of a day long before the claim’s',
  )
  assert.doesNotMatch(
    await agreeWith(cutoff, [note, note]),
    /一致/,
    'never says 「本金与账面余额一致」: one of two notes has no balance',
  )
  await page.context().close()
})

test('the calculation shows the formula that the server prints', async () => {
  const { reference } = await filedSuit()
  const page = await openAt(`/suits/${reference}?view=claim`)
  const { said } = await ask(page, `/api/suits/${reference}`)
  const step = said.suit.result.steps.find(({ parts }) => parts?.length === 1)
  await page.getByText(step.formula.split(' = ')[1], { exact: true }).first().waitFor()
  step.printed_formula = '期内利息 = 229,166.65元×12%÷12×1个月'
  await page.route(`**/api/suits/${reference}`, (route) => route.fulfill({ json: said }))
  await page.reload()
  await page.getByText('229,166.65元×12%÷12×1个月', { exact: true }).waitFor()
})

test('a figure in a paper tells its formula, its records and its evidence', async () => {
  const { reference } = await filedSuit()
  const page = await openAt(`/suits/${reference}?view=papers`)
  const aside = page.locator('.lineage')
  await page.locator('[data-sources="/result/penalty"]').first().click()
  await aside.getByText('%÷360×').first().waitFor()
  const amount = page.locator('tr', { hasText: '3. 借款金额' }).locator('.fact').first()
  await amount.focus()
  await page.keyboard.press('Enter')
  await aside.getByText('信贷核心系统，合同金额').waitFor()
  const original = await aside.getByRole('link', { name: /^证据/ }).first().getAttribute('href')
  const file = await ask(page, original)
  assert.deepEqual([file.type, file.said], ['application/pdf', '%PDF-'])
  const paper = await ask(page, `/api/suits/${reference}/papers/complaint.pdf`)
  assert.deepEqual([paper.type, paper.said], ['application/pdf', '%PDF-'])
  await checkPage(page, 'suit-figure')
})

test('evidence is verified once more, and what is not there is refused in words', async () => {
  const { reference } = await filedSuit()
  const page = await openAt(`/suits/${reference}?view=evidence`)
  await press(page, '重新核验')
  await page.getByText('已重新核验').waitFor()
  const other = `/api/suits/${reference}/evidence/019ea4f5-0000-7000-8000-000000000000`
  assert.equal((await ask(page, other)).status, 404)
  assert.equal((await ask(page, `/api/suits/${reference}/papers/none.pdf`)).status, 404)
  const review = async (act) => (await ask(page, `/api/suits/${reference}/review`, { act })).status
  assert.equal(await review('drop'), 400, 'without the version that he has seen')
  assert.equal(await review('sell'), 403, 'all but giving up is for a reviewer')
  await page.goto(`${BANK}/suits/S20000101-0001`)
  await page.getByText('案件不存在').waitFor()
  await checkPage(page, 'suit-none')
})

test('a sub-branch sees no suit of another one', async () => {
  const page = await openAt('/suits', 'feng')
  const { said } = await ask(page, '/api/suits')
  const other = said.suits.find((suit) => suit.sub_branch !== '澜屿支行')
  const own = await openAt('/suits', 'cao')
  assert.equal((await ask(own, `/api/suits/${other.reference}`)).status, 404)
})
