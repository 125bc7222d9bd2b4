// Seeded pages whose table says 暂无数据 until its request is answered, among other requests. A robot
// takes that table for empty only if it is, whenever the page has asked for it.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { openBrowser, openRobot } from './page.js'

const browser = await openBrowser()
after(() => browser.close())

const SEED = Number(process.env.SEED ?? 1)
const [PAGES, AT_ONCE] = [Number(process.env.PAGES ?? 60), 10]
const names = ['担保人', '证件号码'].map((name) => ({ name, words: [name], type: '文字' }))
/** What a page may do, in this order. `row` turns the flow to a loan. */
const MOMENTS = ['load', 'timer', 'menu', 'row', 'tab']
const LABELS = { menu: '贷后管理', row: '查看', tab: '担保信息' }
const ANSWERS = {
  none: { json: { code: 0, data: [] } },
  some: { json: { code: 0, data: [{ name: '吴桂芳', id: '3701' }] } },
  record: { json: { code: 0, data: { rate: 7.2 } } },
  failed: { status: 502, json: {} },
  silent: null,
}

/** How a page may put off a request, which `send` makes. */
const DELAYS = {
  none: 'send()',
  timeout: 'setTimeout(send, 1800)',
  timeouts: 'setTimeout(() => setTimeout(send, 1500), 1500)',
  poll: 'setInterval(send, 1800)',
  pollByText: `window.poll = send; setInterval('poll()', 1800)`,
  oneTick: 'const id = setInterval(() => send(clearInterval(id)), 200)',
}
/** How a page may repeat a request that fills no table. */
const HEARTBEATS = {
  none: { script: '' },
  interval: { script: 'setInterval(beat, 500)', fate: 'record' },
  failing: {
    script: `setInterval(() => fetch('/api/v2/unread?_=' + Date.now()), 500)`,
    fate: 'failed',
  },
  timeouts: {
    script: 'const again = () => setTimeout(() => beat().then(again), 1000); again()',
    fate: 'record',
  },
}

/** requests: [{moment, address, fate}]; the first one fills the table, after its delay. The table comes
 * into sight at the moment shownAt. The page has long been open. */
const pageOf = ({ requests, shownAt, delay = 'none', heartbeat = 'none', path }) => `
  <button onclick="at('menu')">${LABELS.menu}</button>
  <table><tr><th>借据编号<th>操作<tr><td>JJ-1<td><button onclick="at('row')">${LABELS.row}</button></table>
  <button onclick="at('tab')">${LABELS.tab}</button>
  <div id=box hidden><table><thead><tr><th>担保人<th>证件号码
  <tbody id=rows><tr><td colspan=2>暂无数据</table></div><script>
  const now = performance.now.bind(performance)
  performance.now = () => now() + 60000
  const fill = async (address) => {
    const { data } = await (await fetch(address)).json()
    if (data?.length) rows.innerHTML = '<tr><td>' + data[0].name + '<td>' + data[0].id
  }
  const putOff = (send) => { ${DELAYS[delay]} }
  const at = (now) => ${JSON.stringify(requests)}.forEach(({ moment, address }, place) => {
    if (now === '${shownAt}') box.hidden = false
    if (moment === now) place === 0 ? putOff(() => fill(address)) : fetch(address)
  })
  const beat = () => fetch('${path}unread')
  ${HEARTBEATS[heartbeat].script}
  at('load')
  window.hasBegun = new Promise((done) => setTimeout(() => done(at('timer')), 1000))</script>`

/** The rows, or why the robot stops. */
const read = async (drawn, unrelated) => {
  const { requests, clicks } = drawn
  const { page, ask } = await openRobot(browser, { '/shown': pageOf(drawn) })
  await page.route('**/api/**', (route) => {
    const isAsked = ({ address }) => route.request().url().endsWith(address)
    const fate = requests.find(isAsked)?.fate ?? HEARTBEATS[drawn.heartbeat].fate
    return ANSWERS[fate] && route.fulfill(ANSWERS[fate])
  })
  await page.goto('http://old.test/shown')
  await page.evaluate(() => window.hasBegun)
  for (const moment of clicks) {
    const near = moment === 'row' ? ['JJ-1'] : undefined
    const { point } = await ask('click', { words: [LABELS[moment]], near }, 5000)
    await page.mouse.click(point.x, point.y)
    await page.evaluate(() => window.__robot.settle(200))
  }
  const asked = { names, least: 2, next: ['下一页'], unrelated }
  let found = await ask('table', asked, drawn.delay ? 15000 : 2000)
  if (found.again) found = await ask('table', { ...asked, isLate: true })
  await page.context().close()
  return found.rows ?? found.refused ?? found.why
}

let state = SEED
const pick = (some) => some[(state = (state * 48271) % 2147483647) % some.length]
/** Some systems have one address for every transaction. */
const drawPage = () => {
  const clicks = ['menu', 'row', 'tab'].filter(() => pick([true, true, false]))
  const moments = MOMENTS.filter((moment) => !LABELS[moment] || clicks.includes(moment))
  const path = pick(['/api/', '/api/gateway?transaction='])
  const fates = [
    pick(['none', 'some', 'failed', 'silent', 'silent']),
    ...[1, 2, 3].map(() => pick(['none', 'none', 'some', 'record'])),
  ]
  const requests = fates.map((fate, at) => ({ moment: pick(moments), address: path + at, fate }))
  const [delay, heartbeat] = [DELAYS, HEARTBEATS].map((ways) => pick(Object.keys(ways)))
  return { requests, clicks, shownAt: pick(moments), delay, heartbeat, path }
}

test('a table is empty only if its own request has said so', async () => {
  const pages = Array.from({ length: PAGES }, drawPage)
  const wrong = []
  const checkSome = async () => {
    for (let one; (one = pages.pop());) {
      const [found, [{ fate, moment }]] = [await read(one), one.requests]
      // What was answered before the flow turned to the loan says nothing about it.
      const isEarly = one.clicks.includes('row') && !['row', 'tab'].includes(moment)
      if (fate === 'none' && isEarly && /无法确认表格为空/.test(found)) continue
      const isRight = ANSWERS[fate]?.json.data
        ? Array.isArray(found) && found.length === ANSWERS[fate].json.data.length
        : /数据请求失败/.test(found)
      if (!isRight) wrong.push(JSON.stringify({ ...one, found }))
    }
  }
  await Promise.all(Array.from({ length: AT_ONCE }, checkSome))
  assert.deepEqual(wrong, [], `SEED=${SEED}`)
})

test('a request that the flow names as unrelated spoils no table', async () => {
  for (const fate of ['failed', 'silent']) {
    const requests = [
      { moment: 'tab', address: '/api/rows', fate: 'none' },
      { moment: 'load', address: '/api/news?since=7', fate },
    ]
    const one = { requests, clicks: ['row', 'tab'], shownAt: 'tab' }
    assert.match(String(await read(one, ['/api/new'])), /\/api\/news.*无关请求/)
    assert.deepEqual(await read(one, ['/api/news']), [], fate)
  }
})
