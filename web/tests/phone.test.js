// The borrower's pages in the phone app: what was served on me, by whom, for how much, and is the evidence whole.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import http from 'node:http'
import { after, afterEach, before, test } from 'node:test'
import { reloadUntil } from './wait.js'
import {
  BANK,
  CUSTOMERS,
  FOLDER,
  checkPage,
  closeBrowser,
  closePages,
  openBrowser,
  openPage,
  signIn,
  signInPhone,
} from './world.js'

const FIRST_SCREEN_MAX = 120 * 1024
const numbers = readFileSync(`${FOLDER}/accounts`, 'utf8').match(/^\d{17}[\dX]/gm)
const [sued, notSued] = numbers

let browser
before(async () => (browser = await openBrowser()))
afterEach(() => closePages(browser))
after(() => closeBrowser(browser))

const openPhone = async (number, width = 390) => {
  const page = await openPage(browser, `${CUSTOMERS}/phone`, width)
  await signInPhone(page, number)
  await page.waitForSelector('#first')
  return page
}
const openSuit = (page) => reloadUntil(page, page.locator('text=查看起诉内容'))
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
      .get(CUSTOMERS + path, { headers: head }, (answer) => {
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
  const html = (await (await fetch(`${CUSTOMERS}/phone`)).text()).match(/(?:src|href)="(\/[^"]+)"/g)
  const files = html.map((name) => name.split('"')[1])
  assert.ok(files.length >= 3)
  const sizes = await Promise.all(files.map(async (file) => (await weigh(file)).length))
  const sum = sizes.reduce((a, b) => a + b, 0)
  assert.ok(sum < FIRST_SCREEN_MAX, `${sum} bytes: ${files.join(' ')}`)
})

test('who is not let in is told why', async () => {
  const page = await openPage(browser, `${CUSTOMERS}/phone`, 390)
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
  const paid = { overdue_days: 0, reaches_today: true, is_drawn: true, left: '5.00', pay: null }
  assert.match(await homeWith(page, withLoan(paid)), /没有逾期[^]*[^还]没有收到法院送达/)
  await checkPage(page, 'phone-home-fine')
  assert.match(await homeWith(page, withLoan({ ...paid, next_due: null })), /没有要还的/)
  const behind = await homeWith(page, withLoan({ ...paid, next_due: null, reaches_today: false }))
  assert.doesNotMatch(
    behind,
    /没有逾期/,
    'never says 「没有逾期」: records of the loan that do not reach to today',
  )
  assert.doesNotMatch(
    behind,
    /没有要还的/,
    'never says 「没有要还的」: records of the loan that do not reach to today',
  )
  const repaid = await homeWith(page, withLoan({ ...paid, left: '0.00', reaches_today: false }))
  assert.doesNotMatch(
    repaid,
    /还清/,
    'never says 「本金已经还清」: the bank’s last balance is not zero, or a record still waits',
  )
  await page.context().close()
})

test('nobody is comforted while not all is known, and an error says what to do', async () => {
  const page = await openPhone(notSued)
  const old = { court_news: { is_current: false, read_at: '2026-03-02T09:05:00.000+08:00' } }
  for (const change of [{ is_behind: true }, { unread: 1 }, old]) {
    const words = await homeWith(page, () => change)
    assert.match(words, /现在查不到新消息/)
    assert.doesNotMatch(
      words,
      /没有收到法院送达/,
      'never says 「还没有收到法院送达」: the court’s word is older than a day, or cannot be read',
    )
  }
  await checkPage(page, 'phone-home-no-news')
  await page.unroute('**/api/home')
  await page.route('**/api/home', (route) => route.abort())
  await page.reload()
  await page.waitForSelector('text=暂时无法显示')
  await page.unroute('**/api/home')
  await page.click('text=再试一次')
  await page.waitForSelector('text=没有收到法院送达')
  await page.context().close()
})

const JUDGED = {
  is_decided: true,
  has_decision: true,
  judgment: '支持原告全部诉讼请求',
  owed: null,
}
const judgedAs = (part, more = {}) => ({
  ...JUDGED,
  judged: {
    part,
    limit: null,
    total: '9000.00',
    asked: '9500.00',
    fee: '25.00',
    pay_by: null,
    ...more,
  },
  owed: part === 'none' ? null : { today: '9100.00', tomorrow: '9103.50', delay: '0.00' },
})
const payOf = (pay_ground, kind, amount, by, more) => ({
  pay_ground,
  pay: { kind, amount, by, account: { tail: '7731' }, ...more },
})
const JUDGED_PAY = payOf('judgment', 'judged', '9100.00', null)
const PAID_UP = { today: '0.00', tomorrow: '0.00', delay: '0.00' }
const HEARING = {
  at: '2031-01-20T14:30:00.000+08:00',
  room: '第三法庭',
  judge: '钟衡',
  before: null,
}
const MOVED = { ...HEARING, before: { at: '2031-01-13T09:00:00.000+08:00', room: '第三法庭' } }
const PARTS = { principal: '8000.00', interest: '0.00', penalty: '500.00', compound: '0.00' }
const AMENDED = {
  on: '2026-03-05',
  before: '9500.00',
  after: '8500.00',
  is_granted: true,
  parts: { ...PARTS, costs: '0.00', until: '2026-03-04' },
}
const FROZEN = { kind: 'deposit', on: '2026-03-09', until: '2099-03-08', released_on: null }
const PAYMENTS = [{ on: '2026-03-03', amount: '1000.00', is_remitted: false }]
const due = (code, last) => ({ last_days: [{ code, last, is_provisional: true }] })
/** Name, stage, what else holds of him, and what he has to read. */
const STAGES = [
  ['waiting', 'waiting', {}, /要求还 9,500.00 元。书面答复的期限过了/],
  ['amended', 'waiting', { amendments: [AMENDED] }, /原来要求还 9,500.00 元，现在改成 8,500.00 元/],
  ['amending', 'waiting', { amendments: [{ ...AMENDED, is_granted: false }] }, /还没有准许/],
  ['paid', 'waiting', { owed: PAID_UP, is_withdrawal_asked: true }, /已经付清[^]*答复和开庭照旧/],
  ['again', 'served', { earlier: { served_on: '2026-01-05', stage: 'withdrawn' } }, /新起诉的案件/],
  ['hearing', 'hearing', { hearing: HEARING }, /请到庭\s+(2031年)?1月20日 14:30[^]*第三法庭/],
  [
    'moved',
    'hearing',
    { hearing: MOVED, preserved: [FROZEN] },
    /开庭改到[^]*1月13日 09:00 已经取消[^]*冻结了您的存款/,
  ],
  ['unserved', 'judged', { is_decided: true, owed: null }, /送给您以后[^]*15 天以内上诉/],
  ['abroad', 'judged', { is_decided: true, owed: null, appeal_days: 30 }, /30 天以内上诉/],
  [
    'unentered',
    'may_appeal',
    { ...JUDGED, ...due('appeal', '2031-03-24') },
    /以判决书为准[^]*以前上诉\s+(2031年)?3月24日/,
  ],
  ['judged', 'may_appeal', judgedAs('debtor'), /判决还 9,000.00 元（银行要的是 9,500.00 元）/],
  ['joint', 'past_appeal', judgedAs('joint', { limit: '5000.00' }), /连带[^]*最多承担 5,000.00 元/],
  [
    'limit-paid',
    'in_force',
    { ...judgedAs('joint', { limit: '5000.00', limit_left: '0.00' }), owed: null },
    /5,000.00 元，按银行的记录已经付足(?![^]*万分之)/,
  ],
  ['remitted', 'in_force', judgedAs('debtor', { remitted: '80.00' }), /减免过 80.00 元/],
  ['general', 'past_appeal', judgedAs('general'), /还不够的，才由您还/],
  ['appealed', 'appealed', { ...JUDGED, appealed_by: ['bank'] }, /银行上诉了，判决还没有生效/],
  ['second', 'hearing', { ...JUDGED, hearing: HEARING }, /又一次审理/],
  [
    'freed-appealed',
    'appealed',
    { ...judgedAs('none'), appealed_by: ['bank'] },
    /法院判您不用还\s+银行上诉了[^]*可能改判/,
  ],
  ['freed', 'enforced', judgedAs('none'), /法院判您不用还/],
  [
    'in-force',
    'in_force',
    { ...judgedAs('debtor'), ...due('perform', '2031-04-07') },
    /过了期限不还[^]*以前还\s+(2031年)?4月7日/,
  ],
  [
    'late',
    'in_force',
    judgedAs('debtor', { pay_by: '2020-04-07' }),
    /4月7日已经过了[^]*万分之一点七五/,
  ],
  ['enforced', 'enforced', judgedAs('debtor'), /法院正在强制执行/],
  ['paused', 'enforcement_ended', { ...judgedAs('debtor'), result: 'none' }, /不是还清了/],
  ['withdrawn', 'withdrawn', { since: '2031-03-02' }, /银行撤诉了\s+法院 3月2日准许/],
  ['mediated', 'mediated', judgedAs('debtor', { pay_by: '2031-03-31' }), /调解约定还 9,000.00 元/],
]
const standingOf = (suit, stage, more) => ({
  ...suit.standing,
  may_answer: false,
  last_days: [],
  hearing: null,
  is_decided: false,
  has_decision: false,
  judgment: null,
  total: '9500.00',
  owed: { today: '9600.00', tomorrow: '9603.50', delay: '0.00' },
  stage,
  ...more,
})

test('the head of a firm is not told that its debt or its account is his own', async () => {
  const page = await openPhone(sued)
  await openSuit(page)
  const firm = { role: 'owner', debtor: '某公司', guarantee: null }
  const more = { ...judgedAs('none'), preserved: [{ kind: 'deposit' }] }
  await homeWith(page, ({ suits: [suit] }) => ({
    suits: [{ ...suit, ...firm, standing: standingOf(suit, 'enforced', more) }],
  }))
  assert.match(await page.innerText('#first'), /法院判某公司不用还[^]*冻结了某公司的存款/)
})

test('the first screen follows the stage', async () => {
  const page = await openPhone(sued)
  await openSuit(page)
  for (const [name, stage, more, wanted] of STAGES) {
    await homeWith(page, ({ suits: [suit] }) => ({
      suits: [
        { ...suit, ...JUDGED_PAY, role: 'borrower', standing: standingOf(suit, stage, more) },
      ],
    }))
    const words = await page.innerText('#first')
    assert.match(words, wanted)
    assert.doesNotMatch(words, /已经办完|以前书面答复法院/)
    assert.equal(
      /您不用还/.test(words),
      name.startsWith('freed'),
      `never says 「不用还」: unless the judgment frees him (${name})`,
    )
    assert.equal(
      /已经付清/.test(words),
      name === 'paid',
      `never says 「已经付清」: while something is owed or uncounted (${name})`,
    )
    if (name.startsWith('freed')) assert.doesNotMatch(words, /\d 元|强制执行/)
    if (more.is_decided && !more.judged) assert.doesNotMatch(words, /\d 元/, name)
    if (['moved', 'joint', 'mediated'].includes(name)) await checkPage(page, `phone-stage-${name}`)
  }
  await page.context().close()
})

test('one line says how much to pay, by when, and into which account', async () => {
  const page = await openPhone(sued, 360)
  await openSuit(page)
  const lines = [
    [
      'plan',
      payOf('plan', 'instalment', '3000.00', '2031-01-20', { after_breach: '9600.00' }),
      /下一次：2031年1月20日还 3,000.00 元[^]*如果[^]*9,600.00 元[^]*尾号 7731/,
    ],
    ['broken', payOf('plan_broken', 'whole', '9600.00', null), /已经终止[^]*今天要还 9,600.00 元/],
    [
      'judged',
      payOf('judgment', 'judged', '9100.00', '2031-04-07', { account: null }),
      /最晚 2031年4月7日还 9,100.00 元[^]*还到哪个账户，请拨 95533/,
    ],
    ['kept', { pay_ground: 'plan_kept', pay: null }, /不用再还/],
  ]
  for (const [name, line, wanted] of lines) {
    const words = await homeWith(page, withLoan(line))
    assert.match(await page.innerText('main > section >> nth=0'), wanted)
    if (name === 'plan' || name === 'kept') assert.doesNotMatch(words, /逾期 \d+ 天|还欠本金/)
    await checkPage(page, `phone-pay-${name}`)
  }
})

test('the suit’s page has payments and amendments, and no claim beside a judgment', async () => {
  const page = await openPhone(sued)
  await openSuit(page)
  await page.click('text=查看起诉内容')
  await page.waitForSelector('text=这笔钱是怎么算的')
  const path = `/phone/api${new URL(page.url()).pathname.slice('/phone'.length)}`
  const suit = JSON.parse((await ask(page, path)).text)
  const suitWith = async (name, stage, more) => {
    await page.unroute(`**${path}`)
    const json = { ...suit, ...JUDGED_PAY, standing: standingOf(suit, stage, more) }
    await page.route(`**${path}`, (route) => route.fulfill({ json }))
    await page.reload()
    await page.waitForSelector('.head')
    await checkPage(page, `phone-suit-${name}`)
    assert.equal(await sheetsOf(page), 1, name)
    return page.innerText('main')
  }
  const open = { hearing: MOVED, amendments: [AMENDED], payments: PAYMENTS, preserved: [FROZEN] }
  assert.match(
    await suitWith('amended', 'hearing', open),
    /3月3日收到\s+1,000.00\s+整笔欠款今天还清需要\s+9,600.00\s+明天是 9,603.50 元[^]*原来\s+9,500.00\s+改为\s+8,500.00/,
  )
  const judged = await suitWith('judged', 'may_appeal', {
    ...judgedAs('debtor'),
    ...due('appeal', '2031-03-24'),
  })
  assert.match(judged, /怎么上诉[^]*还没有判决生效的消息[^]*诉讼费 25.00 元/)
  assert.doesNotMatch(judged, /起诉要求还的钱|您可以怎么做/)
  await page.setViewportSize({ width: 360, height: 740 })
  await page.click('text=大字')
  const late = { today: '9100.00', tomorrow: '9103.50', delay: '31.50' }
  const enforced = { ...judgedAs('joint', { limit: '5000.00' }), payments: PAYMENTS, owed: late }
  assert.match(
    await suitWith('enforced', 'enforced', enforced),
    /生活费[^]*31.50 元是过了期限没有还而加收/,
  )
  const freed = await suitWith('freed', 'enforced', judgedAs('none'))
  assert.doesNotMatch(freed, /今天还清|生活费|一共/)
  await page.context().close()
})

test('a suit in plain words, from the answer to the evidence', async () => {
  const page = await openPhone(sued)
  await openSuit(page)
  await checkPage(page, 'phone-home')
  assert.equal(await sheetsOf(page), 1)

  await page.click('text=查看起诉内容')
  await page.waitForSelector('text=这笔钱是怎么算的')
  await page.click('text=查看全部')
  await checkPage(page, 'phone-suit')
  assert.equal(await sheetsOf(page), 1)
  assert.match(await page.getAttribute('.ways a >> nth=-1', 'href'), /^tel:12348$/)

  await page.click('text=查看计算过程')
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
  await page.waitForSelector('text=/[23] 家机构都有记录/') // two suffice, and the third may be slow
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
  await page.click('text=查看起诉内容')
  await page.click('a.link:has-text("借款合同")')
  await page.click('button:has-text("核对这份文件"):enabled')
  await page.waitForSelector('text=这不是当时存证的那份文件')
  await checkPage(page, 'phone-evidence-altered')
  await page.context().close()
})

test('large type stays, and nothing else is kept', async () => {
  const page = await openPhone(sued, 360)
  await openSuit(page)
  await page.click('text=大字')
  await page.reload()
  await page.waitForSelector('text=查看起诉内容')
  assert.equal(
    await page.evaluate(() => getComputedStyle(document.documentElement).fontSize),
    '20px',
  )
  await checkPage(page, 'phone-home-elder')
  const browserSays = await page.context().newCDPSession(page)
  await browserSays.send('Page.setFontSizes', { fontSizes: { standard: 24 } })
  await page.waitForFunction(() => getComputedStyle(document.documentElement).fontSize === '30px')
  await browserSays.send('Page.setFontSizes', { fontSizes: { standard: 16 } })
  await page.click('text=查看起诉内容')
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
  assert.equal((await page.request.get(`${BANK}/api/session`)).status(), 401)

  const other = await openPhone(notSued)
  assert.equal((await ask(other, suit)).status, 404)
  assert.equal((await ask(other, `${suit}/evidence/1/original`)).status, 404)
  await other.click('text=退出登录')
  await other.waitForSelector('input[name=id_number]')
  assert.equal((await ask(other, '/phone/api/home')).status, 401)

  const staff = await openPage(browser, BANK)
  await signIn(staff, 'yu')
  await staff.waitForSelector('dialog', { state: 'hidden' })
  await staff.goto(`${CUSTOMERS}/phone`) // cookies know no ports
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
  const page = await openPage(browser, `${CUSTOMERS}/phone`, 390)
  await signInPhone(page, number, password)
  await page.waitForSelector('#first')
  await openSuit(page)
  await page.waitForSelector('text=也起诉了您（担保人）')
  assert.match(await page.innerText('#first .says >> nth=0'), /^您是担保人。[^]*要回来/)
  await checkPage(page, 'phone-home-guarantor')
  await page.click('text=查看起诉内容')
  await page.waitForSelector('text=请到法院查看')
  await page.waitForSelector('text=银行可以只找您一个人要')
  await checkPage(page, 'phone-suit-guarantor')
  const [{ reference }] = JSON.parse((await ask(page, '/phone/api/home')).text).suits
  const suit = JSON.parse((await ask(page, `/phone/api/suits/${reference}`)).text)
  const closed = suit.evidence.find((e) => e.is_private)
  const path = `/phone/api/suits/${reference}/evidence/${closed.number}/original`
  assert.equal((await ask(page, path)).status, 403)
  await page.context().close()
})
