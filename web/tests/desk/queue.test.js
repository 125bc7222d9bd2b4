// The reviewer's queue, and the lists around it on screen and on paper.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { after, before, test } from 'node:test'
import { bankCase } from '../cases.js'
import { until } from '../wait.js'
import {
  BANK,
  checkPage,
  closeBrowser,
  heldActs,
  openBrowser,
  openPage,
  sendNow,
  signIn,
} from '../world.js'

let browser, feng, yu, returned

const enter = async (name, path) => {
  const page = await openPage(browser, BANK + path)
  await signIn(page, name)
  await page.getByRole('main').getByRole('heading', { level: 1 }).waitFor()
  return page
}
const ask = (page, path, body) =>
  page.evaluate(
    async ([path, body]) => {
      const { csrf } = await (await fetch('/api/session')).json()
      const headers = { 'X-Csrf-Token': csrf }
      const post = { method: 'POST', headers, body: JSON.stringify(body) }
      const answer = await fetch(`/api/${path}`, body ? post : { headers })
      return { status: answer.status, ...(await answer.json()) }
    },
    [path, body],
  )
const suitOf = (reference) => ask(feng, `suits/${reference}`)
const mend = async ({ reference }, act, values) => {
  const answer = await ask(yu, `suits/${reference}/events`, {
    ...values,
    ...act.with,
    act: act.event,
  })
  assert.equal(answer.status, 200, answer.detail)
}
const draftAnew = async ({ reference }, decisions) => {
  const answer = await until(async () => {
    const said = await ask(yu, `suits/${reference}/draft`, { decisions })
    return !said.waits && said
  })
  assert.equal(answer.outcome, 'drafted', JSON.stringify(answer))
}
const heading = (page, name) => page.getByRole('heading', { name }).waitFor()
const menuOf = async (page) =>
  (await page.getByRole('navigation', { name: '主菜单' }).getByRole('link').allInnerTexts()).map(
    (text) => text.replace(/\s/g, ''),
  )
/** Until this draft stands there with its complaint. */
const shown = async ({ reference }, page = feng) => {
  await page.locator(`[aria-label=复核决定] a[href$="${reference}"]`).waitFor()
  await heading(page, '民事起诉状')
}
const textOf = (pdf, name) => {
  if (process.env.SHOTS) writeFileSync(`${process.env.SHOTS}/${name}.pdf`, pdf)
  return execFileSync('pdftotext', ['-raw', '-', '-'], { input: pdf, encoding: 'utf8' })
    .normalize('NFKC')
    .replace(/\s/g, '')
}

const printed = async (page, name) => textOf(await page.pdf({ preferCSSPageSize: true }), name)

before(async () => {
  browser = await openBrowser()
  assert.equal(bankCase('yu', 'draft', '--all').drafts.length, 9)
  yu = await enter('yu', '/')
  // The first look draws of what is listed, so all are listed before it.
  await until(async () => (await ask(yu, 'suits')).suits.length >= 9)
  feng = await enter('feng', '/')
})
after(() => closeBrowser(browser))

test('a reviewer lands on the queue, whose draw a reload does not change', async () => {
  await heading(feng, '9 件待复核')
  assert.deepEqual((await menuOf(feng)).slice(0, 2), ['复核9', '待办事项'])
  assert.equal((await menuOf(yu))[0], '待办事项')
  assert.equal((await menuOf(yu)).length, 8)
  assert.equal((await ask(yu, 'reviews')).close.n, 0)
  const queue = await ask(feng, 'reviews')
  const marked = (mark) => queue.close.rows.filter((row) => row.marks.includes(mark))
  const greatest = Math.max(...[...queue.close.rows, ...queue.usual.rows].map((row) => +row.total))
  assert.deepEqual(
    marked('greatest').map((row) => +row.total),
    [greatest],
  )
  assert.equal(marked('chance').length, 1)
  await feng.getByRole('link', { name: '待办事项', exact: true }).click()
  await feng.getByRole('link', { name: /^复核：复核 \d 件/ }).click()
  await feng.reload()
  await shown(queue.close.rows[0])
  assert.deepEqual(await ask(feng, 'reviews'), queue)
  await checkPage(feng, 'queue')
})

test('nothing is approved unseen: not by the server, and not by a key', async () => {
  const { close, usual } = await ask(feng, 'reviews')
  const [drawn, { reference }] = [close.rows[1], usual.rows.at(-1)]
  const singly = await ask(feng, `reviews/${reference}`, { act: 'approve', version: 1 })
  assert.match(singly.detail, /尚未查看本版本/)
  const suits = [drawn.reference, reference].map((reference) => ({ reference, version: 1 }))
  const { refused } = await ask(feng, 'reviews', { suits })
  assert.match(refused.map((one) => one.why).join(), /单独批准.*尚未完成/)
  assert.ok(await feng.getByRole('button', { name: `批准这 ${usual.n} 件` }).isDisabled())

  let letPass
  const slow = new Promise((done) => (letPass = done))
  await feng.route('**/api/reviews/*', (route) => slow.then(() => route.continue()), { times: 1 })
  await feng.keyboard.press('j')
  await feng.waitForURL(`**=${drawn.reference}`)
  await feng.keyboard.press('a')
  letPass()
  await shown(drawn)
  assert.equal(await heldActs(feng).innerText(), '')
  await feng.keyboard.press('k')
  await shown(close.rows[0])
})

test('A approves and goes on, Z takes it back, S gives back a demand a line', async () => {
  const [first, second] = (await ask(feng, 'reviews')).close.rows
  await (feng.ownClock = feng.clock.install())
  await feng.keyboard.press('a')
  await heading(feng, '8 件待复核')
  await shown(second)
  await feng.keyboard.press('z')
  await shown(first)
  await feng.clock.fastForward(20_000)
  assert.equal((await suitOf(first.reference)).state, 'drafted')

  returned = [first, second].find((draft) => draft.marks.includes('greatest'))
  if (returned === second) await feng.keyboard.press('j')
  await shown(returned)
  await feng.keyboard.press('s')
  const demands = feng.getByLabel('修改意见')
  await demands.fill('长'.repeat(170))
  await feng.keyboard.press('Control+Enter')
  await feng.getByText('请再删除 4 个').waitFor()
  await demands.fill('被告电话是空号\n\n  请核对住所地 ')
  const sent = feng.waitForResponse(`**/api/reviews/${returned.reference}`)
  await sendNow(feng, () => feng.keyboard.press('Control+Enter'))
  await sent
  assert.equal((await suitOf(returned.reference)).note, '被告电话是空号\n请核对住所地')
  await feng.goto(`${BANK}/review?suit=${returned.reference}`)
  await feng.getByText('本案不在您的待复核').waitFor()
})

test('of a draft that comes back he sees what has changed', async () => {
  const { defendants } = await ask(yu, `suits/${returned.reference}/facts`)
  const [correct] = defendants[0].entries.find((entry) => entry.label === '住所地').acts
  await mend(returned, correct, { value: '云汀市青棠区望海街22号', source: '本人确认' })
  await draftAnew(returned)
  await feng.setViewportSize({ width: 1024, height: 768 })
  await feng.goto(`${BANK}/review?suit=${returned.reference}`)
  await heading(feng, /与退回的第 1 版相比/)
  const differences = feng.getByRole('region', { name: '差异' })
  assert.match((await differences.locator('ins').allInnerTexts()).join(), /22/)
  assert.match(await differences.innerText(), /于雅静.*本人确认/)
  assert.doesNotMatch(await differences.innerText(), /统一社会信用代码/)
  assert.ok((await feng.locator('tr.marked').count()) > 0)
  await checkPage(feng, 'queue-again-1024')
})

test('own text and a reason for going on stand first, and are marked in the paper', async () => {
  const { reference, contract_no } = bankCase('yu', 'list').suits.find((suit) =>
    suit.contract_no.endsWith('001'),
  )
  const note_no = (await suitOf(reference)).suit.notes[0].no
  const occurred_at = new Date(Date.now() - 3 * 86400e3).toISOString()
  const sums = { principal: '100.00', interest: '0.00', penalty: '0.00', balance: '9000000.00' }
  const fields = { contract_no, note_no, occurred_at, ...sums }
  const item = {
    event_number: 'HK-1',
    source: 'core',
    kind: 'loan.repayment',
    matter: contract_no,
    fields,
  }
  const headers = { 'Content-Type': 'application/json' }
  const pushed = await fetch(`${process.env.PUSH}/v1/evidence`, {
    method: 'POST',
    headers,
    body: JSON.stringify(item),
  })
  assert.ok(pushed.ok, await pushed.text())
  const [write] = (await ask(yu, `suits/${reference}/facts`)).own[2].acts
  await mend({ reference }, write, { text: '借款人的门店仍在经营。', why: '上门时看到' })
  await draftAnew({ reference }, { balance: '核心系统记错了，已请科技部更正' })
  await feng.goto(`${BANK}/review?suit=${reference}`)
  await feng.getByText('起草人的理由：核心系统记错了').waitFor()
  await feng.getByRole('button', { name: /^确认 \d 项提醒并批准/ }).waitFor()
  await feng.getByRole('button', { name: /有补充内容，有继续起诉的理由/ }).waitFor()
  await heading(feng, /^1 处与模板不同/)
  await feng.locator('ins').getByText('门店仍在经营').waitFor()
  await feng.locator('tr.marked').getByText('门店仍在经营').waitFor()
  assert.equal(
    await feng.getByText('本金与账面余额一致').count(),
    0,
    'never says 「本金与账面余额一致」: the reviewer is told that the books differ',
  )
  if (process.env.SHOTS) await checkPage(feng, 'queue-reason-1024')
})

test('a draft that was made with answers is not as usual', async () => {
  const { reference } = (await ask(feng, 'reviews')).usual.rows[0]
  const answers = { own_claims: ['判令被告赔礼道歉'], contract: { place: '青棠支行营业室' } }
  assert.equal((await ask(yu, `suits/${reference}/draft`, { answers })).outcome, 'drafted')
  const { differences } = await ask(feng, `reviews/${reference}`)
  assert.match(differences.map((one) => one.after).join(), /赔礼道歉.*营业室/s)
  const { close } = await ask(feng, 'reviews')
  const { marks } = close.rows.find((row) => row.reference === reference)
  assert.deepEqual(marks.slice(0, 2), ['own_text', 'mended'])
})

test('the usual ones go together once the others are decided', async () => {
  const { close, usual } = await ask(feng, 'reviews')
  await feng.goto(`${BANK}/review`)
  for (const draft of close.rows) {
    await shown(draft)
    await feng.keyboard.press('a')
  }
  await feng.clock.fastForward(10_000)
  const together = feng.getByRole('button', { name: `批准这 ${usual.n} 件` })
  await together.click()
  await feng.getByText('每件均记录由您批准').waitFor()
  if (process.env.SHOTS) await checkPage(feng, 'queue-together-1024')
  const sent = feng.waitForResponse((answer) => answer.request().method() === 'POST')
  await sendNow(feng, () => together.click())
  assert.deepEqual(await (await sent).json(), { refused: [] })
  await heading(feng, '暂无待复核的起诉材料')
  const { suits } = bankCase('feng', 'list')
  assert.deepEqual([...new Set(suits.map((s) => `${s.state} ${s.approved_by}`))], ['approved feng'])
})

test('the way back from a suit keeps the filter; its claim prints whole', async () => {
  await yu.goto(`${BANK}/suits`)
  await yu.getByRole('button', { name: /^批量立案/ }).click()
  await yu.getByLabel('借款人或合同号').fill(returned.contract_no)
  await yu.getByRole('link', { name: returned.borrower }).click()
  await yu.getByRole('tab', { name: '欠款计算' }).click()
  const amounts = yu.getByRole('region', { name: '逐段计算' }).locator('td.right:last-child')
  await amounts.first().waitFor()
  const paper = await printed(yu, 'claim')
  for (const amount of await amounts.allInnerTexts())
    assert.ok(paper.includes(amount.split('\n')[0]), amount)
  await yu.getByRole('main').getByRole('link', { name: '返回列表' }).click()
  await yu.getByRole('button', { name: /^批量立案/, pressed: true }).waitFor()
  assert.equal(await yu.locator('td.name').count(), 1)
})

test('a long list prints each row, with its name', async () => {
  // A few more than the screen draws.
  const names = Array.from({ length: 80 }, (_, i) => `云汀市青棠区第${i}号水果店`)
  const json = await ask(yu, 'suits')
  json.suits = names.map((borrower, i) => ({
    ...json.suits[0],
    borrower,
    reference: `S${i}`,
  }))
  await yu.route('**/api/suits', (route) => route.fulfill({ json }))
  await yu.goto(`${BANK}/suits`)
  await yu.getByText(names[0]).first().waitFor()
  const paper = await printed(yu, 'suits')
  assert.deepEqual(
    names.filter((name) => !paper.includes(name)),
    [],
  )
  assert.ok(paper.split('待提交').length > names.length, 'each with its state')
  assert.ok((await yu.locator('tbody tr').count()) < names.length, 'the screen draws few again')
  await yu.unroute('**/api/suits')
})

test('what happened since yesterday leads to its cases, which stay in sight when handed in', async () => {
  await yu.setViewportSize({ width: 1024, height: 768 })
  await yu.goto(`${BANK}/today`)
  await yu.getByRole('link', { name: '复核通过' }).click()
  await yu.getByText('仅显示昨日以来复核通过的 9 件').waitFor()
  await yu.goto(`${BANK}/filings?news=handed_in`)
  await yu.getByText('暂无符合条件的案件').waitFor()

  const json = await ask(yu, 'filings')
  await yu.route(/api\/filings(\?|$)/, (route) =>
    route.fulfill({ json, headers: { 'X-Mark': '1' } }),
  )
  await yu.clock.install()
  await yu.goto(`${BANK}/filings?stage=ready`)
  await yu.getByRole('button', { name: '向法院提交 9 件' }).waitFor()
  await yu.getByLabel(`选择${returned.borrower}一案`).check()
  await yu.getByRole('button', { name: '向法院提交 1 件' }).waitFor()
  await checkPage(yu, 'filing-chosen')
  for (const filed of json.cases) filed.stage = 'sending'
  await yu.clock.fastForward(5000)
  await yu.waitForURL(`${BANK}/suits?view=filing`)
  await yu.unrouteAll({ behavior: 'ignoreErrors' })
})

test('a request to withdraw is written for its reason', async () => {
  const get = (reason) =>
    feng.request.get(`${BANK}/api/filings/${returned.reference}/withdrawal?reason=${reason}`)
  const text = textOf(await (await get('paid')).body(), 'withdrawal')
  assert.match(
    text,
    /^撤诉申请书申请人:.*纠纷一案,因被告已经还清欠款,依照.*此致.*法院申请人\(盖章\)/,
  )
  assert.ok(text.includes(returned.borrower.normalize('NFKC')))
  assert.doesNotMatch(
    textOf(await (await get('other')).body(), 'withdrawal-other'),
    /还清|和解|不详/,
  )
  assert.equal((await get('')).status(), 400)
})

// The nine are drafted anew until fifty were approved, so each is also compared with its last version.
if (process.env.GUZHENG_SOAK)
  test('fifty are approved by the keyboard in five minutes', async () => {
    const { suits } = bankCase('yu', 'list')
    const page = await enter('feng', '/today')
    const waits = []
    while (waits.length < 50) {
      for (const { contract_no } of suits)
        bankCase('yu', 'draft', contract_no, '--decide', 'balance=核对过')
      await until(async () => (await ask(page, 'reviews')).close.n >= suits.length)
      await page.goto(`${BANK}/review`)
      for (const draft of (await ask(page, 'reviews')).close.rows) {
        const begin = performance.now()
        await shown(draft, page)
        await page.keyboard.press('a')
        waits.push(performance.now() - begin)
      }
      await page.goto(`${BANK}/today`) // which sends what is held
      await until(async () => !(await ask(page, 'reviews')).close.n)
    }
    const all = waits.reduce((sum, ms) => sum + ms)
    const median = waits.sort((a, b) => a - b)[waits.length >> 1]
    console.log(
      `${waits.length} approved in ${all.toFixed()} ms, the median ${median.toFixed()} ms`,
    )
    assert.ok(all < 300_000)
    assert.ok(bankCase('yu', 'list').suits.every((suit) => suit.state === 'approved'))
  })
