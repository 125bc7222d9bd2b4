// A robot takes a table only when it has all of it: answers, totals, pagers and boxes that scroll.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { openBrowser, openRobot } from './page.js'

const browser = await openBrowser()
after(() => browser.close())
const { page, ask } = await openRobot(browser, '')

const names = ['日期', '金额'].map((name) => ({ name, words: [name], type: '文字' }))
const HEADS = '<tr><th>日期</th><th>金额</th></tr>'
const NONE = '<tr><td colspan=2>暂无数据</td></tr>'
const records = (n, from = 0) =>
  Array.from({ length: n }, (_, at) => ({ day: `第${from + at}期`, sum: 900.5 + from + at }))
const rowsOf = (list) => list.map(({ day, sum }) => `<tr><td>${day}<td>${sum.toFixed(2)}`).join('')
const json = (body, status = 200) => ({ status, json: body })
const html = (body) => ({ contentType: 'text/html; charset=utf-8', body })

/** What the server answers at each path, one answer after the other. */
let served = {}
await page.route(/\/(api\/|login)/, (route) => {
  const answer = served[new URL(route.request().url()).pathname].shift()
  return answer === 'cut' ? route.abort() : answer && route.fulfill(answer)
})
const show = async (body, answers = {}) => {
  served = answers
  await page.route('**/shown', (route) => route.fulfill(html(body)), { times: 1 })
  await page.goto('http://old.test/shown')
}
const click = async (point) => {
  await page.mouse.click(point.x, point.y)
  await ask('see', { any: [] })
  await page.evaluate(() => window.__robot.settle(400))
}
const open = async (loan = '甲') =>
  click((await ask('click', { words: ['查看'], seeks: { value: loan } }, 900)).point)

/** Reads as the program does, and returns the sums, or why not. */
const read = async (more = {}, ms = 150) => {
  const [sums, asked] = [[], { names, least: 2, next: ['下一页'], ...more }]
  for (;;) {
    let found = await ask('table', asked, ms)
    if (found.again) found = await ask('table', { ...asked, isLate: true })
    if (!found.rows) return found.refused ?? found.why ?? `缺 ${found.missing}`
    sums.push(...found.rows.map((row) => Number(row.金额)))
    if (!found.progress) return sums
    Object.assign(asked, found.progress)
    if (found.next) await click(found.next)
  }
}
const sumsOf = (n) => records(n).map(({ sum }) => sum)

const BY_FETCH = '(path) => fetch(path).then((answer) => answer.text())'
const BY_REQUEST = `(path) => new Promise((done) => { const r = new XMLHttpRequest()
  r.onload = () => done(r.responseText); r.open('GET', path); r.send() })`
/** A page that keeps its rows unless it gets a list. */
const ledger = (pager = '', get = BY_FETCH) => `<button onclick="load()">查看</button>
  <div><table><thead>${HEADS}</thead><tbody id=rows>${NONE}</tbody></table><p>${pager}</p></div>
  <script>const rowsOf = ${rowsOf}
  const load = async () => { const { data } = JSON.parse(await (${get})('/api/rows'))
    rows.innerHTML = rowsOf(data) || '${NONE}' }</script>`
const good = (data, more) => json({ code: 0, data, ...more })
const emptyAfter = async (answer, more) => {
  await show(ledger(), { '/api/rows': [answer] })
  await open()
  return read(more)
}

const FAILURES = [
  [json({}, 502), 'HTTP 502'],
  ['cut', '连接中断'],
  [json({ code: 500, msg: '服务未找到' }), '代码 500，系统应答“服务未找到”'],
  [json({ status: 500, msg: '暂无数据' }), '代码 500'],
  [json({ success: false, message: '操作成功' }), '操作成功'],
  [json({ retCode: '9999', retMsg: '请联系管理员' }), '代码 9999'],
  [json({ head: { rspCode: 'E7', rspMsg: '查询未成功' } }), '代码 E7'],
  [json({ code: 7, msg: '未找到用户信息' }), '代码 7'],
  [json({ code: 0, msg: '系统繁忙' }), '系统繁忙'],
  [json({ error: 'no route' }), 'no route'],
  [html('<h1>系统维护中</h1>'), '应答不是数据'],
  [html('<!DOCTYPE html><div id=app></div>'), '应答不是数据'],
  [{ contentType: 'application/json', body: '{"code":0,"da' }, '应答不是数据'],
  [null, '一直没有应答'],
]

test('an empty table counts only after a good answer', async () => {
  for (const [answer, why] of FAILURES) assert.match(String(await emptyAfter(answer)), RegExp(why))
  for (const answer of [
    good([]),
    json({ code: 1, data: [] }),
    json({ retCode: 'AAAAAAA', retMsg: '交易成功' }),
    json({ code: 201, msg: '暂无还款记录' }),
    json(null),
    { contentType: 'text/xml', body: '<?xml version="1.0"?><rows/>' },
    { contentType: 'text/plain', body: '{total:0,rows:[]}' },
  ])
    assert.deepEqual(await emptyAfter(answer), [], JSON.stringify(answer))
})

test('the rows of the loan before, or of the page before, count only after a good answer', async () => {
  const turn = `<button onclick="this.disabled = true; at.innerText = 2; load()">下一页</button>
    第 <i id=at>1</i> 页`
  const none = [json({ code: 201, msg: '暂无数据' }), '仍是之前的内容']
  for (const [at, [answer, why]] of [...FAILURES, none, none].entries()) {
    const get = at % 2 ? BY_FETCH : BY_REQUEST
    await show(ledger(at % 3 ? '' : turn, get), { '/api/rows': [good(records(2)), answer] })
    await open()
    if (at % 3) {
      assert.deepEqual(await read(), sumsOf(2))
      await open('乙')
    }
    assert.match(String(await read()), RegExp(why))
  }
})

test('a flow names the code that means no records, and its system shows the good one', async () => {
  const noneCodes = ['E404', '404', '500']
  for (const answer of [
    json({ success: false, code: 'E404', msg: '该客户名下没有保证人' }),
    json({ code: 500, msg: '暂无数据' }),
    { status: 404, body: '' },
  ]) {
    assert.match(await emptyAfter(answer), /无记录代码/)
    assert.deepEqual(await emptyAfter(answer, { noneCodes }), [])
  }
  assert.match(await emptyAfter(json({ code: 500, msg: '服务未找到' }), { noneCodes }), /500/)
  const answers = [records(1), []].map((data) => json({ retCode: 'S', data }))
  await show(ledger(), { '/api/rows': answers })
  await open()
  await open('乙')
  assert.deepEqual(await read(), [])
})

test('tables that arrive as HTML are read, also empty ones', async () => {
  const body = `<button onclick="fetch('/api/rows').then((a) => a.text())
    .then((text) => (box.innerHTML = text))">查看</button><div id=box></div>`
  const tables = [rowsOf(records(2)), rowsOf(records(2)), NONE].map((rows) =>
    html(`<!DOCTYPE html><title>还款</title><table>${HEADS}${rows}</table>`),
  )
  await show(body, { '/api/rows': tables })
  for (const [loan, n] of Object.entries({ 甲: 2, 乙: 2, 丙: 0 })) {
    await open(loan)
    assert.deepEqual(await read(), sumsOf(n))
  }
})

test('a stop quotes the pop-up, and blames no column', async () => {
  const body = `<button onclick="fetch('/api/rows').then(() => (said.hidden = false))">查看</button>
    <div id=said hidden style="position: fixed; inset: 40%">后端接口连接异常</div>`
  await show(body, { '/api/rows': [json({}, 502)] })
  await open()
  assert.match(await read(), /HTTP 502，网页提示“后端接口连接异常”/)
})

test('the rows are as many as the page or the answer states', async () => {
  const off = '<button disabled>下一页</button>'
  const readWith = async (pager, more) => {
    await show(ledger(pager), { '/api/rows': [good(records(3), more)] })
    await open()
    return read()
  }
  for (const pager of [`共 30 条记录 ${off}`, `显示1到3,共30记录 ${off}`, '第 1/1 页 总记录数：30'])
    assert.match(await readWith(pager), /共 30 条，只读到 3 条/)
  assert.match(await readWith(off, { total: 30 }), /共 30 条，只读到 3 条/)
  assert.match(await readWith(`第 1/2 页 ${off}`), /还有未读到的页/)
  assert.equal(await readWith('', { total: 30 }), '缺 下一页')
  assert.match(await read({ isOptional: true }), /表格不全/)
  for (const [pager, more] of [
    [`共 3 条 ${off}`, { total: 30 }],
    [`共 5 笔借据 ${off}`],
    ['', { total: 3 }],
    ['', { total: 270450 }], // the sum in fen
  ])
    assert.deepEqual(await readWith(pager, more), sumsOf(3), pager)
})

test('a pager may have only numbers, run ahead of its rows, or have a button that never goes off', async () => {
  const numbers = `<span class=pager><b><span>1</span></b> <a href=# onclick="load()">2</a></span>`
  const late = `第 <i id=at>1</i>/2 页
    <a href=# onclick="at.innerText = 2; setTimeout(load, 500)">下一页</a>`
  for (const pager of [numbers, late, '<a href=# onclick="load()">下一页</a>']) {
    const pages = [0, 2, 2].map((from) => good(records(2, from)))
    await show(ledger(pager), { '/api/rows': pages })
    await open()
    assert.deepEqual(await read({}, 1500), sumsOf(4))
  }
})

/** A box of five rows' height that draws the rows in sight, by this rule. */
const windowed = (list, onScroll) => `<table>${HEADS}</table>
  <div id=box style="height: 150px; overflow: auto"><div style="height: ${30 * list.length}px">
  <table id=drawn style="border-spacing: 0; position: relative"></table></div></div>
  <style>td { height: 30px; padding: 0 }</style>
  <script>const rowsOf = ${rowsOf}
  const draw = () => { const at = Math.floor(box.scrollTop / 30)
    drawn.style.top = 30 * at + 'px'
    drawn.innerHTML = rowsOf(${JSON.stringify(list)}.slice(at, at + 6)) }
  box.scrollTop = 200; draw(); box.onscroll = ${onScroll}</script>`

test('a box that draws only the rows in sight is scrolled, and gives every row once', async () => {
  const alike = records(23).map((one, at) => (at > 2 && at < 15 ? records(1)[0] : one))
  for (const [list, onScroll] of [
    [records(30), '() => setTimeout(draw, 80)'],
    [alike, 'draw'],
  ]) {
    await show(windowed(list, onScroll))
    assert.deepEqual(
      await read({}, 9000),
      list.map(({ sum }) => sum),
    )
  }
  await show(windowed(records(30), '() => box.scrollTop < 300 && draw()'))
  assert.match(await read({}, 900), /滚动后没有显示其余的行/)
})

test('a box that loads more at its end is read to that end, or not at all', async () => {
  const body = `<div id=box style="height: 100px; overflow: auto"><table>${HEADS}
    <tbody id=rows>${rowsOf(records(8))}</table></div><script>const rowsOf = ${rowsOf}
    box.onscroll = () => rows.rows.length < 9 && setTimeout(async () => {
      rows.insertAdjacentHTML('beforeend', rowsOf((await (await fetch('/api/rows')).json()).data))
    }, 200)</script>`
  await show(body, { '/api/rows': [good(records(4, 8))] })
  assert.deepEqual(await read({}, 9000), sumsOf(12))
  await show(`${body}<script>fetch('/api/news')</script>`, {
    '/api/rows': [good(records(4, 8))],
    '/api/news': [null],
  })
  assert.deepEqual(await read({}, 1500), sumsOf(12))
  await show(body, { '/api/rows': [json({}, 502)] })
  assert.match(await read({}, 9000), /HTTP 502/)
  // A busy browser is asked for further rows before it has told the page of the scrolling.
  await show(body, { '/api/rows': [good(records(4, 8))] })
  const further = await page.evaluate(
    async (asked) => {
      const { progress } = await window.__robot.run('table', asked)
      return window.__robot.run('table', { ...asked, ...progress }, 9000)
    },
    { names, least: 2, next: ['下一页'] },
  )
  assert.equal(further.rows.length, 4)
})
