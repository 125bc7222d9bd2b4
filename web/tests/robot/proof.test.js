// By whatever way a page asks for its rows, a robot gives the truth or stops. The server is real, because
// the browser keeps no cache and opens no WebSocket for answers that Playwright makes up.
import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { createServer } from 'node:http'
import { after, test } from 'node:test'
import { openBrowser, openRobotContext } from './page.js'

const [WU, ZHENG] = [
  { name: '吴桂芳', id: '370102197503021000' },
  { name: '郑海峰', id: '370102197503031011' },
]
const good = (...data) => ({ body: JSON.stringify({ code: 0, data }) })
/** What the server answers about the loan that is read, and the rows that are the truth then. */
const FATES = {
  other: { ...good(ZHENG), truth: [ZHENG] },
  slow: { ...good(ZHENG), truth: [ZHENG], isHeld: true },
  shared: { ...good(WU), truth: [WU] },
  none: { ...good(), truth: [] },
  failed: { status: 500, body: '{}' },
  busy: { body: '{"code":500,"msg":"系统繁忙"}' },
  blank: { body: '' },
  silent: { isHeld: true },
}

const call = (name) => (body) => body && `${name}(${body})`
const BY_FRAME = {
  type: 'text/html',
  wrap: (body) => body && `<script>parent.got(${body})</script>`,
}
const BY_SCRIPT = { type: 'text/javascript', wrap: call('got') }
const addScript = (src) =>
  `document.head.append(Object.assign(document.createElement('script'), { src: ${src} }))`
/** ask: the page's code that gets `url` and hands the answer to `got`. */
const WAYS = {
  script: { ...BY_SCRIPT, ask: addScript('url') },
  foreignScript: {
    ...BY_SCRIPT,
    ask: addScript('`//localhost:${location.port}${url}&callback=got`'),
  },
  frame: { ...BY_FRAME, ask: 'hidden.src = url' },
  removedFrame: {
    ...BY_FRAME,
    ask: `const frame = Object.assign(document.createElement('iframe'), { hidden: true, src: url })
      window.onGot = () => frame.remove(); document.body.append(frame); frame.contentWindow.name`,
  },
  form: { ...BY_FRAME, ask: 'post.action = url; post.submit()' },
  oddFetch: { type: 'application/javascript', ask: 'fetch(url).then((a) => a.json()).then(got)' },
  worker: {
    isUnheard: true,
    ask: `const code = 'fetch("' + location.origin + url + '").then((a) => a.json()).then(postMessage)'
      new Worker(URL.createObjectURL(new Blob([code]))).onmessage = ({ data }) => got(data)`,
  },
  socket: {
    isUnheard: true,
    ask: 'new WebSocket(`ws://${location.host}${url}`).onmessage = ({ data }) => got(JSON.parse(data))',
  },
}

const HEADS = '<thead><tr><th>担保人<th>证件号码</thead>'
const NONE = '<tr><td colspan=2>暂无数据'
const rowsOf = (list) => list.map(({ name, id }) => `<tr><td>${name}<td>${id}`).join('')
const TABLE = `<table>${HEADS}<tbody id=rows>${NONE}</table>`
/** Each page has its own number, under which the server finds its answers. */
const ledger = (ask, table = TABLE) => `<label>合同编号<input id=no></label>
  <button onclick="search()">查询</button><p id=shown></p><div id=box>${table}</div>
  <iframe name=hidden id=sink hidden></iframe><form id=post method=post target=hidden></form><script>
  const hidden = sink, rowsOf = ${rowsOf}
  function got({ code, data }) {
    window.onGot?.()
    if (code === 0) rows.innerHTML = rowsOf(data) || '${NONE}'
  }
  function search() {
    shown.textContent = '当前合同 ' + no.value
    const url = location.pathname + '/rows?no=' + no.value
    ${ask}
  }</script>`

/** By path and query, without a callback: {status, type, body, held}. */
const answers = new Map()
const answerTo = async ({ url }) => {
  const answer = answers.get(url.replace(/&callback=.*/, '')) ?? { status: 404, body: '' }
  await answer.held
  return { status: 200, type: 'application/json', ...answer }
}
const server = createServer(async (request, response) => {
  const { status, type, body } = await answerTo(request)
  response.writeHead(status, { 'Content-Type': `${type}; charset=utf-8` }).end(body)
})
server.on('upgrade', async (request, socket) => {
  socket.on('error', () => undefined).unref()
  const { status, body } = await answerTo(request)
  if (status !== 200) return socket.end(`HTTP/1.1 ${status} Failed\r\n\r\n`)
  const key = `${request.headers['sec-websocket-key']}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`
  const accept = createHash('sha1').update(key).digest('base64')
  socket.write('HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n')
  socket.write(`Sec-WebSocket-Accept: ${accept}\r\n\r\n`)
  socket.end(Buffer.from([0x81, Buffer.byteLength(body), ...Buffer.from(body)]))
})
await new Promise((listening) => server.listen(0, '127.0.0.1', listening))
const browser = await openBrowser()
const context = await openRobotContext(browser)
after(async () => {
  await browser.close()
  server.close().closeAllConnections()
})

const names = ['担保人', '证件号码'].map((name) => ({ name, words: [name], type: '文字' }))
const [LONG_MS, SHORT_MS] = [60000, 300]
const NEVER = new Promise(() => undefined)
let pages = 0
/** served: the answers, by what follows the page's own path. */
const visit = async (page, html, served = {}) => {
  const path = `/page${++pages}`
  answers.set(path, { type: 'text/html', body: `<!DOCTYPE html>${html}` })
  for (const [more, answer] of Object.entries(served)) answers.set(path + more, answer)
  await page.goto(`http://127.0.0.1:${server.address().port}${path}`)
  const ask = (...asked) => page.evaluate((all) => window.__robot.run(...all), asked)
  const click = async (words, more) => {
    const { point } = await ask('click', { words: [words], ...more }, LONG_MS)
    await page.mouse.click(point.x, point.y)
  }
  const search = async (value, more) => {
    await page.evaluate((text) => (document.getElementById('no').value = text), value)
    await click('查询', { seeks: { value, ...more } })
  }
  const look = (ms, more) => ask('table', { names, least: 2, next: ['下一页'], ...more }, ms)
  /** The rows, or why the run reads the loan again. */
  const read = async (ms, more) => {
    let found = await look(ms, more)
    if (found.again) found = await look(0, { ...more, isLate: true })
    return found.rows?.map((row) => ({ name: row.担保人, id: row.证件号码 })) ?? found.refused
  }
  return { click, search, look, read }
}

const readSecondLoan = async (page, way, fate, hasFirst) => {
  const { ask, type, wrap = String, isUnheard } = WAYS[way]
  const { status = 200, body, isHeld, truth } = FATES[fate]
  const { promise: held, resolve: release } = Promise.withResolvers()
  const typed = type && { type }
  const robot = await visit(page, ledger(ask), {
    '/rows?no=YT1': { ...typed, body: wrap(good(WU).body) },
    '/rows?no=YT2': { ...typed, status, body: wrap(body), held: isHeld && held },
  })
  if (hasFirst) {
    await robot.search('YT1')
    assert.deepEqual(await robot.read(LONG_MS), [WU], way)
  }
  await robot.search('YT2')
  const early = isHeld && (await robot.look(SHORT_MS)).rows
  if (early) return `it takes ${JSON.stringify(early)} before the answer`
  if (truth) release()
  const isUnproven = isUnheard && (fate === 'none' || (fate === 'shared' && hasFirst))
  const expected = isUnproven ? undefined : truth
  const found = await robot.read(expected ? LONG_MS : SHORT_MS)
  const isRight = expected
    ? JSON.stringify(found) === JSON.stringify(expected)
    : (isUnheard ? /数据随页面/ : /数据请求失败/).test(found)
  return isRight ? null : JSON.stringify(found ?? 'nothing')
}

const page = await context.newPage()
for (const way of Object.keys(WAYS))
  test(`rows that come by ${way} are the truth, or the robot stops`, async () => {
    const wrong = []
    for (const fate of Object.keys(FATES))
      for (const hasFirst of [true, false]) {
        const fault = await readSecondLoan(page, way, fate, hasFirst)
        if (fault) wrong.push(`${fate}, ${hasFirst ? 'second' : 'first'} loan: ${fault}`)
      }
    assert.deepEqual(wrong, [])
  })

const BY_FETCH = WAYS.oddFetch.ask
const SERVED_WU = `<table>${HEADS}<tbody id=rows>${rowsOf([WU])}</table>`

test('a guarantor is not proved by the answer that names him as the next borrower', async () => {
  const ask = `fetch(url.replace('rows', 'loan')); ${WAYS.socket.ask}`
  const robot = await visit(page, ledger(ask), {
    '/rows?no=YT1': good(WU),
    '/loan?no=YT1': good({ no: 'YT1', ...ZHENG }),
    '/rows?no=YT2': FATES.failed,
    '/loan?no=YT2': good({ no: 'YT2', ...WU }),
  })
  await robot.search('YT1')
  await page.getByRole('cell', { name: WU.name }).waitFor()
  assert.deepEqual(await robot.read(LONG_MS), [WU])
  await robot.search('YT2')
  await page.evaluate(() => window.__robot.settle(60000))
  assert.match(await robot.read(SHORT_MS), /仍是之前的内容/)
})

test('rows that a page began with are old, also when it draws them anew', async () => {
  for (const ask of ['', 'rows.innerHTML += ""']) {
    const robot = await visit(page, ledger(ask, SERVED_WU))
    await robot.search('YT2')
    assert.match(await robot.read(SHORT_MS), /仍是之前的内容.*数据随页面/)
    assert.deepEqual(await robot.read(LONG_MS, { asksNothing: true }), [WU])
    await robot.search('YT3')
    assert.match(await robot.read(SHORT_MS, { asksNothing: true }), /仍是之前的内容/)
  }
})

test('a page that came during the search is this loan’s, but not that of the next search', async () => {
  const robot = await visit(page, ledger('', SERVED_WU))
  await robot.search('YT2', { search: 1, isKnown: true })
  assert.deepEqual(await robot.read(LONG_MS), [WU])
  await robot.search('YT2', { search: 2 })
  assert.match(await robot.read(SHORT_MS), /仍是之前的内容/)
})

test('an empty table counts if the server has written it, or if the flow says so', async () => {
  assert.deepEqual(await (await visit(page, TABLE)).read(LONG_MS), [])
  const drawn = `<div id=box></div><script>box.innerHTML = '${TABLE}'</script>`
  const robot = await visit(page, drawn)
  assert.match(await robot.read(SHORT_MS), /无法确认表格为空.*数据随页面/)
  assert.deepEqual(await robot.read(LONG_MS, { asksNothing: true }), [])
})

test('so does one in a window that its opener has touched while it was blank', async () => {
  answers.set('/window', { type: 'text/html', body: TABLE })
  await visit(page, '')
  const [opened] = await Promise.all([
    page.waitForEvent('popup'),
    page.evaluate(() => void (open('/window').mark = 1)),
  ])
  await opened.getByRole('table').waitFor()
  const asked = ['table', { names, least: 2, next: [] }, LONG_MS]
  assert.deepEqual((await opened.evaluate((all) => window.__robot.run(...all), asked)).rows, [])
  await opened.close()
})

test('neither a heartbeat nor a library is a sign, and an absent table needs one too', async () => {
  const beat = `<script>setInterval(() => fetch('/unread').then(() => (window.hasBeaten = true)), 200)</script>`
  answers.set('/unread', { body: '{"code":0}' }).set('/part.js', { body: '' })
  for (const table of [TABLE, '']) {
    const robot = await visit(page, ledger(addScript("'/part.js'"), table) + beat)
    await robot.search('YT2')
    await page.waitForFunction(() => window.hasBeaten)
    await robot.look(SHORT_MS, { isOptional: true })
    await page.waitForFunction(() => !window.__robot.isInRound())
    assert.match(await robot.read(SHORT_MS, { isOptional: true }), /无法确认表格为空/)
  }
})

test('a next page that stays away unheard is neither the end nor the same rows again', async () => {
  for (const onTurn of ['', 'at.textContent = 2; this.remove()']) {
    const pager = `<p>第 <i id=at>1</i> 页 <button onclick="${onTurn}">下一页</button></p>`
    const robot = await visit(page, ledger(WAYS.socket.ask, TABLE + pager), {
      '/rows?no=YT1': good(WU),
    })
    await robot.search('YT1')
    const { progress } = await robot.look(LONG_MS)
    await robot.click('下一页')
    assert.match(await robot.read(SHORT_MS, progress), /没有收到/)
  }
})

test('a file that is sent to a hidden frame leaves no request open', async () => {
  const ask = `hidden.src = url + '&file'; ${BY_FETCH}`
  const robot = await visit(page, ledger(ask), {
    '/rows?no=YT1': good(),
    '/rows?no=YT1&file': { type: 'application/zip', body: 'PK' },
  })
  await robot.search('YT1')
  await page.evaluate(() => window.__robot.stays())
  assert.deepEqual(await robot.read(LONG_MS), [])
})

const CANCELLING = {
  fetch: `(url) => { const control = new AbortController()
    fetch(url, control).catch(() => 0); return control }`,
  request: `(url) => { const request = new XMLHttpRequest()
    request.open('GET', url); request.send(); return request }`,
}
test('a request that the page cancels is a failure unless it is replaced', async () => {
  const REPLACE = "send(location.pathname + '/list?no=' + no.value)"
  const served = { '/list': { held: NEVER }, '/list?no=YT1': good(WU), '/rows?no=YT1': good() }
  for (const send of Object.values(CANCELLING))
    for (const [onSearch, isReplaced] of [
      [`first.abort(); ${REPLACE}`, true],
      [`${REPLACE}; first.abort()`, true],
      ['first.abort()', false],
      [`setTimeout(() => { first.abort(); ${REPLACE} }, 1000)`, false],
    ]) {
      const first = `<script>const send = ${send}, first = send(location.pathname + '/list')</script>`
      const robot = await visit(page, ledger(`${onSearch}; ${BY_FETCH}`) + first, served)
      await robot.search('YT1')
      const found = await robot.read(LONG_MS)
      if (isReplaced) assert.deepEqual(found, [], onSearch)
      else assert.match(found, /\/list，连接中断/, onSearch)
    }
})
