// One suit: what is owed, what proves it, its papers; drafting, another person's word, and filing.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { BANK, checkPage, closeBrowser, openBrowser, openPage, sendNow, signIn } from './world.js'

let browser
before(async () => (browser = await openBrowser()))
after(() => closeBrowser(browser))

const openAt = async (path, name = 'yu', width = 1440) => {
  const page = await openPage(browser, `${BANK}${path}`, width)
  await signIn(page, name)
  await page.waitForSelector('main .tabs, main .blank')
  return page
}
/** As a page asks, but from here. */
const ask = (page, path, body) =>
  page.evaluate(
    async ([path, body]) => {
      const { csrf } = await (await fetch('/api/session')).json()
      const answer = await fetch(path, {
        method: body ? 'POST' : 'GET',
        headers: { 'X-Csrf-Token': csrf, 'Content-Type': 'application/json' },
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
    const page = await openAt(`/suits/${suit.reference}`, 'yu', width)
    await page.getByText('一共要还').waitFor()
    await page.locator('.time li', { hasText: '法院' }).first().waitFor()
    assert.equal(
      (await page.locator('.total .figure').innerText()).replace(/[^\d.]/g, ''),
      suit.total,
    )
    await checkPage(page, `suit-claim-${width}`)
    await page.keyboard.press('2')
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
  const page = await openAt(`/suits/${suit.reference}`)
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
  assert.match(await agreeWith(cutoff, [note]), /本金与核心系统余额一致\s+利息、罚息.*没有对照/)
  // never says 「本金与核心系统余额一致」: the balance is of a day long before the claim's
  assert.doesNotMatch(await agreeWith(note.drawn_on, [note]), /一致/)
  // never says 「本金与核心系统余额一致」: one of two notes has no balance
  assert.doesNotMatch(await agreeWith(cutoff, [note, note]), /一致/)
  await page.context().close()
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
  await page.getByText('刚才重新核验').waitFor()
  const other = `/api/suits/${reference}/evidence/019ea4f5-0000-7000-8000-000000000000`
  assert.equal((await ask(page, other)).status, 404)
  assert.equal((await ask(page, `/api/suits/${reference}/papers/none.pdf`)).status, 404)
  const review = async (act) => (await ask(page, `/api/suits/${reference}/review`, { act })).status
  assert.equal(await review('drop'), 400, 'without the version that he has seen')
  assert.equal(await review('sell'), 403, 'all but giving up is for a reviewer')
  await page.goto(`${BANK}/suits/S20000101-0001`)
  await page.getByText('没有这件诉讼').waitFor()
  await checkPage(page, 'suit-none')
})

test('a sub-branch sees no suit of another one', async () => {
  const page = await openAt('/suits', 'feng')
  const { said } = await ask(page, '/api/suits')
  const other = said.suits.find((suit) => suit.sub_branch !== '澜屿支行')
  const own = await openAt('/suits', 'cao')
  assert.equal((await ask(own, `/api/suits/${other.reference}`)).status, 404)
})

test('drafted by one, given back and approved by another, then filed', async () => {
  const officer = await openAt('/suits')
  const { said } = await ask(officer, '/api/suits')
  const loan = said.loans.find((row) => row.result === 'ready')
  await officer.goto(`${BANK}/suits/${loan.id}`)
  await officer.getByText('可以起草，再由另一人复核').waitFor()
  await checkPage(officer, 'suit-loan')
  await press(officer, '起草诉讼')
  await officer.getByText('第 1 稿等另一人复核').waitFor()
  const reference = officer.url().match(/S\d{8}-\d{4}/)[0]
  assert.equal(await officer.getByRole('button', { name: /^批准/ }).count(), 0)
  await checkPage(officer, 'suit-drafted')

  const reviewer = await openAt(`/suits/${reference}`, 'feng')
  await press(reviewer, '退回起草人')
  await reviewer.getByLabel('要改什么').fill('请核对送达地址')
  await checkPage(reviewer, 'suit-return')
  await sendNow(reviewer, () =>
    reviewer.locator('form.reason').getByRole('button', { name: '退回起草人' }).click(),
  )
  await reviewer.getByText('复核人退回了这一稿').waitFor()

  await officer.reload()
  await officer.getByText('请核对送达地址').waitFor()
  await press(officer, '重新起草')
  await officer.getByText('第 2 稿等另一人复核').waitFor()
  // The page of the reviewer still shows the version that he gave back.
  const old = { act: 'approve', version: 1, confirm: true }
  assert.equal((await ask(reviewer, `/api/suits/${reference}/review`, old)).status, 409)
  await reviewer.reload()
  await press(reviewer, '批准第 2 稿')
  await reviewer.getByText('已经决定，即将发出').waitFor()
  await reviewer.keyboard.press('z')
  await reviewer.clock.fastForward(60_000)
  assert.equal((await ask(reviewer, `/api/suits/${reference}`)).said.state, 'drafted')
  await sendNow(reviewer, () => press(reviewer, '批准第 2 稿'))
  await reviewer.getByText('复核已通过').waitFor()

  await officer.reload()
  await press(officer, '先请法院试算')
  // A page is read while another one waits for the court.
  assert.equal((await ask(reviewer, `/api/suits/${reference}`)).status, 200)
  await officer.getByText('法院可以收件').waitFor()
  await checkPage(officer, 'suit-checked')
  await officer.route('**/check', (route) => route.fulfill({ json: { result: 'conflict' } }))
  await press(officer, '先请法院试算')
  await officer.getByText('收有另一份').waitFor()
  // never says 「法院可以收件」: the court holds other bytes under this reference
  assert.equal(await officer.getByText('法院可以收件').count(), 0)
  await sendNow(officer, () => press(officer, '提交法院'))
  await officer.locator('.next').waitFor({ state: 'detached' })
  await officer.getByText('提交法院').waitFor()
})

test('facts that no record has are asked, and what was answered stands in the papers', async () => {
  const page = await openAt('/suits')
  const { said } = await ask(page, '/api/suits')
  const loan = said.loans.find((row) => row.result === 'ready')
  const [path, missing] = [`/api/suits/${loan.id}`, '/defendants/0/phone']
  // The demonstration's staff have answered all: here the first answer says that one is missing.
  await page.route(`**${path}`, async (route) => {
    const answer = await route.fetch()
    const json = await answer.json()
    const words = { words: '请补填：被告联系电话', reason: '缺少被告联系电话', remedy: '' }
    const finding = { level: '停止', code: 'missing', place: missing, effect: '法院会要求补正' }
    const known = { source: 'paper', grade: 'stop', lacks: '被告联系电话', can_decide: false }
    json.findings = [{ ...finding, ...words, ...known }]
    json.suit.defendants[0].phone = undefined
    await route.fulfill({ json })
  })
  await page.goto(`${BANK}/suits/${loan.id}`)
  await page.getByText('还要您补上 1 项').waitFor()
  await page.getByLabel('被告联系电话').fill('15400009999')
  await checkPage(page, 'suit-facts')
  await press(page, '起草诉讼')
  await page.getByText('第 1 稿等另一人复核').waitFor()
  await page.getByText('15400009999').first().waitFor()
  await press(page, '放弃起诉')
  await page.getByLabel('为什么放弃').fill('试用')
  await sendNow(page, () => press(page, '放弃这件诉讼'))
  await page.getByText('这件诉讼已经放弃').waitFor()
})
