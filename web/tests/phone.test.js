// The borrower's pages in the phone app: what was served on me, by whom, for how much, and is the evidence whole.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import http from 'node:http'
import { after, before, test } from 'node:test'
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

const FIRST_SCREEN_MAX = 120 * 1024
const SERVED_MS = 150000 // the case system serves some steps after the case number
const numbers = readFileSync(`${FOLDER}/accounts`, 'utf8').match(/^\d{17}[\dX]/gm)
const [sued, notSued] = numbers

let browser
before(async () => (browser = await openBrowser()))
after(() => closeBrowser(browser))

const signInPhone = async (page, number, password = passwordOf(number)) => {
  await page.fill('input[name=id_number]', number)
  await page.fill('input[name=password]', password)
  await page.click('form button[type=submit]')
}
const openPhone = async (number, width = 390) => {
  const page = await openPage(browser, `${BANK}/phone`, width)
  await signInPhone(page, number)
  await page.waitForSelector('#first')
  return page
}
const openSuit = async (page) => {
  const end = Date.now() + SERVED_MS
  while (!(await page.isVisible('text=看看怎么回事'))) {
    assert.ok(Date.now() < end, 'the suit was not served')
    await page.waitForTimeout(1000)
    await page.reload()
    await page.waitForSelector('#first')
  }
}
const ask = (page, path) =>
  page.evaluate(async (p) => {
    const answer = await fetch(p)
    return { status: answer.status, text: await answer.text() }
  }, path)
/** Bytes on the wire, compressed as the browser asks for them. */
const weigh = (path) =>
  new Promise((done, fail) => {
    const head = { 'Accept-Encoding': 'gzip' }
    http
      .get(BANK + path, { headers: head }, (answer) => {
        const parts = []
        answer.on('data', (part) => parts.push(part))
        answer.on('end', () => done(Buffer.concat(parts)))
      })
      .on('error', fail)
  })
const sheetsOf = async (page) =>
  (await page.pdf({ preferCSSPageSize: true })).toString('latin1').match(/\/Type\s*\/Page\b/g)
    .length

test('the first screen weighs less than 120 KB', async () => {
  const html = (await (await fetch(`${BANK}/phone`)).text()).match(/(?:src|href)="(\/[^"]+)"/g)
  const files = html.map((name) => name.split('"')[1])
  assert.ok(files.length >= 3)
  const sizes = await Promise.all(files.map(async (file) => (await weigh(file)).length))
  const sum = sizes.reduce((a, b) => a + b, 0)
  assert.ok(sum < FIRST_SCREEN_MAX, `${sum} bytes: ${files.join(' ')}`)
})

test('who is not let in is told why', async () => {
  const page = await openPage(browser, `${BANK}/phone`, 390)
  await signInPhone(page, '12345', 'whatever it is')
  await page.waitForSelector('text=应当有 18 位')
  await signInPhone(page, sued, 'not the password')
  await page.waitForSelector('text=身份证号码或密码不对')
  await checkPage(page, 'phone-sign-in')
  await page.context().close()
})

/** The first screen's words, with these changes to what the bank has answered. */
const homeWith = async (page, change) => {
  await page.unroute('**/api/home')
  const home = JSON.parse((await ask(page, '/phone/api/home')).text)
  await page.route('**/api/home', (route) => route.fulfill({ json: { ...home, ...change(home) } }))
  await page.reload()
  await page.waitForSelector('#first')
  return page.innerText('main')
}
const withLoan = (change) => (home) => ({ loans: [{ ...home.loans[0], ...change }] })

test('who was not served reads of service, and nothing of whether there is a suit', async () => {
  const page = await openPhone(notSued)
  const overdue = await homeWith(page, withLoan({ overdue_days: 40 }))
  assert.match(overdue, /还没有收到法院送达/)
  assert.equal(await page.locator('#first .mark').count(), 0)
  await checkPage(page, 'phone-home-not-served')
  const paid = { overdue_days: 0, reaches_today: true, is_drawn: true, left: '5.00' }
  assert.match(await homeWith(page, withLoan(paid)), /没有逾期[^]*[^还]没有收到法院送达/)
  await checkPage(page, 'phone-home-fine')
  assert.match(await homeWith(page, withLoan({ ...paid, next_due: null })), /没有要还的/)
  const behind = await homeWith(page, withLoan({ ...paid, next_due: null, reaches_today: false }))
  // never says 「没有逾期」: records of the loan that do not reach to today
  assert.doesNotMatch(behind, /没有逾期/)
  // never says 「没有要还的」: records of the loan that do not reach to today
  assert.doesNotMatch(behind, /没有要还的/)
  const repaid = await homeWith(page, withLoan({ ...paid, left: '0.00', reaches_today: false }))
  // never says 「本金已经还清」: the bank's last balance is not zero, or a record still waits
  assert.doesNotMatch(repaid, /还清/)
  await page.context().close()
})

test('nobody is comforted while not all is known, and an error says what to do', async () => {
  const page = await openPhone(notSued)
  const old = { court_news: { is_current: false, read_at: '2026-03-02T09:05:00.000+08:00' } }
  for (const change of [{ is_behind: true }, { unread: 1 }, old]) {
    const words = await homeWith(page, () => change)
    assert.match(words, /现在查不到新消息/)
    // never says 「还没有收到法院送达」: the court's word is older than a day, or cannot be read
    assert.doesNotMatch(words, /没有收到法院送达/)
  }
  await checkPage(page, 'phone-home-no-news')
  await page.unroute('**/api/home')
  await page.route('**/api/home', (route) => route.abort())
  await page.reload()
  await page.waitForSelector('text=现在看不到')
  await page.unroute('**/api/home')
  await page.click('text=再试一次')
  await page.waitForSelector('text=没有收到法院送达')
  await page.context().close()
})

test('the first screen follows the stage', async () => {
  const page = await openPhone(sued)
  await openSuit(page)
  const judgment = '支持原告全部诉讼请求'
  const hearing = { at: '2031-01-20T14:30:00.000+08:00', room: '第三法庭', judge: '钟衡' }
  const due = (code, last) => ({ last_days: [{ code, last, is_provisional: true }] })
  for (const [standing, wanted] of [
    [{ stage: 'waiting' }, /答复的期限过了/],
    [{ stage: 'hearing', hearing }, /请到庭\s+(2031年)?1月20日 14:30[^]*第三法庭/],
    [{ stage: 'judged', judgment: '驳回对保证人的请求' }, /请看判决书[^]*15 天以内上诉/],
    [
      { stage: 'may_appeal', judgment, ...due('appeal', '2031-03-24') },
      /以前上诉\s+(2031年)?3月24日/,
    ],
    [{ stage: 'appealed' }, /还没有生效/],
    [{ stage: 'in_force', judgment, ...due('perform', '2031-04-07') }, /以前还\s+(2031年)?4月7日/],
    [{ stage: 'enforced' }, /法院正在强制执行/],
    [{ stage: 'enforcement_ended', result: 'none' }, /欠的钱还要还/],
    [{ stage: 'withdrawn', since: '2031-03-02' }, /银行撤诉了\s+法院 3月2日准许/],
    [{ stage: 'mediated' }, /调解书/],
  ]) {
    const words = await homeWith(page, ({ suits: [suit] }) => ({
      suits: [
        { ...suit, standing: { ...suit.standing, may_answer: false, last_days: [], ...standing } },
      ],
    }))
    assert.match(words, wanted)
    // never says 「法院判您不用还」: the court's status does not say whom a judgment frees
    assert.doesNotMatch(words, /您不用还|已经办完|以前答复法院/)
    await checkPage(page, `phone-stage-${standing.stage}`)
  }
  await page.context().close()
})

test('a suit in plain words, from the answer to the evidence', async () => {
  const page = await openPhone(sued)
  await openSuit(page)
  await checkPage(page, 'phone-home')
  assert.equal(await sheetsOf(page), 1)

  await page.click('text=看看怎么回事')
  await page.waitForSelector('text=这笔钱怎么算的')
  await page.click('text=看全部')
  await checkPage(page, 'phone-suit')
  assert.equal(await sheetsOf(page), 1)
  assert.match(await page.getAttribute('.ways a >> nth=-1', 'href'), /^tel:12348$/)

  await page.click('text=看每一步算式')
  await page.waitForSelector('dialog[open] li')
  await checkPage(page, 'phone-steps')
  await page.keyboard.press('Escape')
  await page.waitForSelector('dialog', { state: 'detached' })

  await page.click('a.link:has-text("借款合同")')
  await page.waitForSelector('button:has-text("核对这份文件"):enabled')
  await checkPage(page, 'phone-evidence-start')
  await page.context().setOffline(true)
  await page.click('button:has-text("核对这份文件")')
  await page.waitForSelector('text=签好以后没有改过')
  await page.waitForSelector('text=/[23] 家法院都有记录/') // two suffice, and the third may be slow
  await page.waitForSelector('text=这只说明文件没有改动')
  await checkPage(page, 'phone-evidence')
  await page.context().setOffline(false)
  assert.equal(await sheetsOf(page), 1)
  await page.click('text=返回')
  await page.waitForSelector('a.link:has-text("借款合同"):has-text("没有改过")')
  await page.context().close()
})

test('an altered file is found on the phone', async () => {
  const page = await openPhone(sued)
  await openSuit(page)
  await page.route('**/original', async (route) => {
    const answer = await route.fetch()
    const body = await answer.body()
    body[body.length >> 1] ^= 1
    await route.fulfill({ response: answer, body })
  })
  await page.click('text=看看怎么回事')
  await page.click('a.link:has-text("借款合同")')
  await page.click('button:has-text("核对这份文件"):enabled')
  await page.waitForSelector('text=这不是当时固定的那份文件')
  await checkPage(page, 'phone-evidence-altered')
  await page.context().close()
})

test('large type stays, and nothing else is kept', async () => {
  const page = await openPhone(sued, 360)
  await openSuit(page)
  await page.click('text=大字')
  await page.reload()
  await page.waitForSelector('text=看看怎么回事')
  assert.equal(
    await page.evaluate(() => getComputedStyle(document.documentElement).fontSize),
    '20px',
  )
  await checkPage(page, 'phone-home-elder')
  const browserSays = await page.context().newCDPSession(page)
  await browserSays.send('Page.setFontSizes', { fontSizes: { standard: 24 } })
  await page.waitForFunction(() => getComputedStyle(document.documentElement).fontSize === '30px')
  await browserSays.send('Page.setFontSizes', { fontSizes: { standard: 16 } })
  await page.click('text=看看怎么回事')
  await page.waitForSelector('text=您可以怎么做')
  await checkPage(page, 'phone-suit-elder')
  assert.equal(await sheetsOf(page), 1)
  await page.click('a.link:has-text("借款合同")')
  await page.waitForSelector('button:has-text("核对这份文件"):enabled')
  await checkPage(page, 'phone-evidence-elder')
  const kept = await page.evaluate(async () => [
    Object.keys(localStorage),
    Object.values(sessionStorage).filter((value) => value !== '{}'), // of the router: no address
    document.cookie,
    (await indexedDB.databases()).length,
    await caches.keys(),
  ])
  assert.deepEqual(kept, [['large-type'], [], '', 0, []])
  await page.context().close()
})

test('each sees his own, and staff and borrowers are apart', async () => {
  const page = await openPhone(sued)
  await openSuit(page)
  const home = JSON.parse((await ask(page, '/phone/api/home')).text)
  const suit = `/phone/api/suits/${home.suits[0].reference}`
  assert.equal((await ask(page, suit)).status, 200)
  assert.equal((await ask(page, '/api/session')).status, 401)

  const other = await openPhone(notSued)
  assert.equal((await ask(other, suit)).status, 404)
  assert.equal((await ask(other, `${suit}/evidence/1/original`)).status, 404)
  await other.click('text=退出登录')
  await other.waitForSelector('input[name=id_number]')
  assert.equal((await ask(other, '/phone/api/home')).status, 401)

  const staff = await openPage(browser, BANK)
  await signIn(staff, 'yu')
  await staff.waitForSelector('dialog', { state: 'hidden' })
  assert.equal((await ask(staff, '/phone/api/home')).status, 401)
  for (const p of [page, other, staff]) await p.context().close()
})

/** Who guarantees a loan that is sued upon. */
const findGuarantor = () => {
  for (const name of readdirSync(`${FOLDER}/cases`)) {
    const matter = JSON.parse(readFileSync(`${FOLDER}/cases/${name}/matter.json`, 'utf8'))
    const found = (matter.suit ?? matter).defendants.find((d) => d.role === 'guarantor')
    if (found) return found.id_number
  }
  throw new Error('no suit has a guarantor')
}

test('a guarantor sees the suit, and nobody else’s identity card', async () => {
  const number = findGuarantor()
  const password = 'guarantor of a loan'
  const account = (act) =>
    execFileSync(
      process.env.GUZHENG,
      [
        'account',
        act,
        '--config',
        `${FOLDER}/bank/config.yaml`,
        '--role',
        'borrower',
        '--by',
        'test',
      ],
      { input: `${number}\n${password}\n`, stdio: ['pipe', 'ignore', 'ignore'] },
    )
  try {
    account('add')
  } catch {
    account('password') // of an earlier run
  }
  const page = await openPage(browser, `${BANK}/phone`, 390)
  await signInPhone(page, number, password)
  await page.waitForSelector('#first')
  await openSuit(page)
  await page.waitForSelector('text=为它担保的您')
  await checkPage(page, 'phone-home-guarantor')
  await page.click('text=看看怎么回事')
  await page.waitForSelector('text=在法院看')
  await page.waitForSelector('text=银行可以只找您一个人要')
  await checkPage(page, 'phone-suit-guarantor')
  const [{ reference }] = JSON.parse((await ask(page, '/phone/api/home')).text).suits
  const suit = JSON.parse((await ask(page, `/phone/api/suits/${reference}`)).text)
  const closed = suit.evidence.find((e) => e.is_private)
  const path = `/phone/api/suits/${reference}/evidence/${closed.number}/original`
  assert.equal((await ask(page, path)).status, 403)
  await page.context().close()
})
