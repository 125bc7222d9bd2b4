// What a robot's scripts make of pages that no old system of the tests has.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { openBrowser, openRobot } from './page.js'

let browser
before(async () => (browser = await openBrowser()))
after(() => browser.close())

const field = (name, value, type = '文字') => ({ name, words: [name], value, type })
const fill = (...fields) => ['fill', { fields, all: true }]

test('nothing that harms is clicked on because it resembles something else', async () => {
  const { ask } = await openRobot(browser, '<button>查询后删除</button>')
  const click = (word) => ask('click', { words: [word], near: [] }, 900)
  assert.equal((await click('查询')).missing[0], '查询')
  assert.ok((await click('查询后删除')).point)
})

test('a button is known by its row, whatever stands in the others', async () => {
  const row = (no) => `<tr><td>${no}</td><td><a href="#">查看</a></td></tr>`
  const { page, ask } = await openRobot(
    browser,
    `<table>${row('A1')}${row('A12')}${row('B')}</table>`,
  )
  const { point } = await ask('click', { words: ['查看'], near: ['A12'] }, 900)
  const text = ({ x, y }) => document.elementFromPoint(x, y).closest('tr').innerText
  assert.match(await page.evaluate(text, point), /^A12/)
})

test('the button of another row is not clicked on where the right one has none', async () => {
  const row = (no, button) => `<tr><td>${no}</td><td>${button}</td></tr>`
  const item = (no, button) => `<li>${no} ${button}</li>`
  const box = (no, button) => `<div class="row"><span>${no}</span>${button}</div>`
  const click = ['click', { words: ['查看'], near: ['A12'] }, 900]
  for (const make of [row, item, box]) {
    const list = (button) =>
      [make('A11', '<a href="#">查看</a>'), make('A12', button), make('B', '<a href="#">查看</a>')]
        .join('')
        .replace(/^<tr>.*/, '<table>$&</table>')
    const { page, ask } = await openRobot(browser, list(''))
    assert.deepEqual((await ask(...click)).missing, ['查看'])
    await page.setContent(list('<a href="#">查看</a>'))
    assert.ok((await ask(...click)).point)
  }
})

test('a button on another line of its own record is clicked on, that of the next record is not', async () => {
  const [one, two] = ['LS2025010101000001', 'LS2025010101000002']
  const link = (no) => `<a href="#" id="${no}">调阅</a>`
  const card = (no, button) =>
    `<div class="card"><p>合同编号：${no}</p><p>电话：15400000001 状态：正常 ${button}</p></div>`
  const lines = (no, button) =>
    `<tr><td>${no}</td><td>张三</td></tr><tr><td>2026-03-01</td><td>30,000.00 ${button}</td></tr>`
  for (const make of [card, lines]) {
    const { page, ask } = await openRobot(browser, '')
    const clicked = async (no, ...records) => {
      await page.setContent(records.join('').replace(/^<tr>.*/, '<table>$&</table>'))
      const { point } = await ask('click', { words: ['调阅'], near: [no] }, 900)
      return point && page.evaluate(({ x, y }) => document.elementFromPoint(x, y).id, point)
    }
    for (const no of [one, two])
      assert.equal(await clicked(no, make(one, link(one)), make(two, link(two))), no)
    assert.equal(await clicked(one, make(one, ''), make(two, link(two))), undefined)
    assert.equal(await clicked(two, make(one, link(one)), make(two, '')), undefined)
  }
})

test('a notice over the page is put away before anything is typed', async () => {
  const notice = `<div style="position: fixed; inset: 0; background: white">
    今晚维护 <button onclick="this.parentElement.remove()">我知道了</button></div>`
  const { page, ask } = await openRobot(browser, `<label>合同号 <input></label>${notice}`)
  const first = await ask(...fill(field('合同号', 'LS1')))
  assert.ok(first.again)
  await page.mouse.click(first.point.x, first.point.y)
  assert.deepEqual((await ask(...fill(field('合同号', 'LS1')))).filled, ['合同号'])
  assert.equal(await page.locator('input').inputValue(), 'LS1')
})

test('a page of another system gets nothing', async () => {
  const { page, ask } = await openRobot(browser, '<label>密码 <input></label>')
  const [act, options] = fill(field('密码', 'geheim'))
  const answer = await ask(act, { ...options, home: 'http://bank.test/xd/' })
  assert.match(answer.missing[0], /^本系统的网页/)
  assert.equal(await page.locator('input').inputValue(), '')
})

test('dates and amounts are written as the field wants them; what is too long is said', async () => {
  const { page, ask } = await openRobot(
    browser,
    `<p><label>起始日 <input></label> 格式 YYYYMMDD</p><p><label>终止日 <input></label> 如 2025/01/31</p>
    <p><label>标的额 <input></label> 单位：万元</p><p><label>备注 <input maxlength="3"></label></p>`,
  )
  const answer = await ask(
    ...fill(
      field('起始日', '2026-03-01', '日期'),
      field('终止日', '2027-03-01', '日期'),
      field('标的额', '1,243,941.40', '金额'),
      field('备注', '四个字的'),
    ),
  )
  const written = await page.locator('input').evaluateAll((all) => all.map((one) => one.value))
  assert.deepEqual(written, ['20260301', '2027/03/01', '124.394140', ''])
  assert.deepEqual(answer.faults, ['备注：最多3字，现有4字'])
})

test('a hint that only resembles a unit or a limit is none', async () => {
  const { page, ask } = await openRobot(
    browser,
    `<p><label>标的额 <input></label> 单位：元（1万元请填10000）</p>
    <p><label>争议金额（万元） <input></label></p><p><label>受理费 <input></label> 万元</p>
    <p><label>本金 <input placeholder="例如 50万元"></label></p>
    <p><label>理由 <input></label> 不少于5个字，不超过20字</p>
    <p><label>意见 <input></label> 已输入10字，不多于12字</p>`,
  )
  const amounts = ['标的额', '争议金额', '受理费', '本金'].map((name) =>
    field(name, '243941.40', '金额'),
  )
  const texts = ['理由', '意见'].map((name) => field(name, '一二三四五六七八九十甲乙丙'))
  const { faults } = await ask(...fill(...amounts, ...texts))
  const written = await page.locator('input').evaluateAll((all) => all.map((one) => one.value))
  assert.deepEqual(written.slice(0, 4), ['243941.40', '24.394140', '24.394140', '243941.40'])
  assert.equal(written[4], texts[0].value)
  assert.deepEqual(faults, ['意见：最多12字，现有13字'])
})

test('a unit is understood in a sentence, unless that says not to use it', async () => {
  const labels = [
    '标的额（以万元为单位）',
    '本金（以“万元”计）',
    '利息（请按人民币万元填写）',
    '罚息（请勿以万元填写）',
    '复利（1万元请填10000）',
  ]
  const { page, ask } = await openRobot(
    browser,
    labels.map((label) => `<p><label>${label} <input></label></p>`).join('') +
      '<p><label>受理费 <input></label> 请以万元为单位</p>',
  )
  const names = ['标的额', '本金', '利息', '罚息', '复利', '受理费']
  await ask(...fill(...names.map((name) => field(name, '243941.40', '金额'))))
  const written = await page.locator('input').evaluateAll((all) => all.map((one) => one.value))
  const [yuan, tenThousands] = ['243941.40', '24.394140']
  assert.deepEqual(written, [tenThousands, tenThousands, tenThousands, yuan, yuan, tenThousands])
})

test('a choice that stands beside its empty control is seen, and made anew for the next', async () => {
  const list = (id) => `<p>${id} <b><i><input readonly role="combobox" id="${id}"
    onclick="offers.hidden = false; offers.at = this"></i><span></span></b></p>`
  const { page, ask } = await openRobot(
    browser,
    `${list('类型')}${list('性别')}<ul id="offers" hidden onclick="hidden = true;
      at.parentElement.nextSibling.textContent = event.target.textContent">
      <li>法人</li><li>自然人</li><li>男</li><li>女</li></ul>`,
  )
  const choose = async (...values) => {
    const fields = ['类型', '性别'].map((name, at) => field(name, values[at]))
    for (let turn = 0; turn < 9; turn++) {
      const answer = await ask(...fill(...fields), 2500)
      if (!answer.point) return answer.faults
      await page.mouse.click(answer.point.x, answer.point.y)
    }
  }
  for (const values of [
    ['法人', '男'],
    ['自然人', '女'],
  ]) {
    assert.deepEqual(await choose(...values), [])
    assert.deepEqual(await page.locator('span').allTextContents(), values)
  }
  assert.deepEqual(await choose('合伙', '女'), ['类型：没有“合伙”这一项'])
})

test('a list that opens by a click is opened, whatever it shows', async () => {
  const offer = 'offers.hidden = false; offers.onclick = (e) => (kind.value = e.target.textContent)'
  const { page, ask } = await openRobot(
    browser,
    `<p><label>类型 <input id="kind" readonly placeholder="请选择" value="自然人" onclick="${offer}"></label></p>
    <p>法人</p><ul id="offers" hidden><li>自然人</li><li>非法人组织</li><li>法人</li></ul>`,
  )
  const choose = async (value) => {
    for (let turn = 0; turn < 9; turn++) {
      const answer = await ask(...fill(field('类型', value)), 2500)
      if (!answer.point) return answer
      await page.mouse.click(answer.point.x, answer.point.y)
    }
  }
  for (const value of ['法人', '自然人', '法人']) {
    assert.deepEqual((await choose(value)).faults, [])
    assert.equal(await page.locator('input').inputValue(), value)
    await page.evaluate(() => (document.querySelector('ul').hidden = true))
  }
  assert.deepEqual((await choose('合伙')).faults, ['类型：没有“合伙”这一项'])
})

test('what a list may lack has another choice there; a field gets the word itself', async () => {
  const { page, ask } = await openRobot(
    browser,
    `<label>民族 <input></label><label>职业 <select><option><option>农民<option>其他</select></label>`,
  )
  await ask(...fill(field('民族', '汉族|其他'), field('职业', '船员|其他')))
  assert.equal(await page.locator('input').inputValue(), '汉族')
  assert.equal(await page.locator('select').inputValue(), '其他')
})

/** A list of cities that fills the one of courts behind it. */
const courtsOf = (cities) => {
  const options = (texts) => texts.map((text) => `<option value="${text}">${text}`).join('')
  const fill = `const all = ${JSON.stringify(cities)}[this.value]
    court.replaceChildren(new Option(), ...all.map((name) => new Option(name, name)))`
  return `<p>受理法院 <select onchange='${fill}'><option value="">请选择${options(Object.keys(cities))}</select>
    <select id="court"></select></p>`
}

test('a suit goes to the court that it names, or to none', async () => {
  const wanted = '济南市市中区人民法院'
  const others = { 枣庄市: ['枣庄市市中区人民法院'], 济宁市: ['济宁市市中区人民法院'] }
  for (const [cities, court] of [
    [{ ...others, 济南市: ['济南市历下区人民法院', wanted] }, wanted],
    [
      { 枣庄市: ['市中区人民法院'], 济南市: ['历下区人民法院', '市中区人民法院'] },
      '市中区人民法院',
    ],
    [{ ...others, 济南市: ['济南市历下区人民法院'] }, null],
    [{ 枣庄市: ['市中区人民法院'], 济南市: ['历下区人民法院'] }, null],
  ]) {
    const { page, ask } = await openRobot(browser, courtsOf(cities))
    const { faults } = await ask(...fill(field('受理法院', wanted)), 3000)
    assert.deepEqual(faults, court ? [] : [`受理法院：没有“${wanted}”这一项`])
    if (!court) continue
    assert.equal(await page.locator('#court').inputValue(), court)
    assert.equal(await page.locator('select').first().inputValue(), '济南市')
  }
})

test('a choice that only resembles the wanted one is none', async () => {
  for (const [wanted, body] of [
    ['济南市历下区', '<select><option>济南市历城区<option>济南市市中区</select>'],
    ['同意', '<select><option>不同意<option>再考虑</select>'],
    ['同意', '<input type="radio" name="a" id="a"><label for="a">不同意</label>'],
  ]) {
    const { ask } = await openRobot(browser, `<p>意愿 ${body}</p>`)
    const { faults } = await ask(...fill(field('意愿', wanted)))
    assert.deepEqual(faults, [`意愿：没有“${wanted}”这一项`])
  }
})

test('of two columns with one name, the one that can be it is read', async () => {
  const { ask } = await openRobot(
    browser,
    `<table><tr><th>罚息</th><th>罚息</th><th>日期</th></tr>
    <tr><td>6.5%</td><td>1,200.50</td><td>20260301</td></tr></table>`,
  )
  const names = [
    { name: '罚息金额', words: ['罚息'], type: '金额' },
    { name: '还款日', words: ['日期'], type: '日期' },
  ]
  const { rows } = await ask('table', { names, least: 2, next: ['下一页'] })
  assert.deepEqual(rows, [{ 罚息金额: '1,200.50', 还款日: '20260301' }])
})

const columns = (...names) => names.map((name) => ({ name, words: [name], type: '文字' }))
const read = (names, more) => [
  'table',
  { names, least: 2, next: ['下一页', '>', '»'], ...more },
  900,
]

test('a control in a cell does not stand for its value', async () => {
  const { ask } = await openRobot(
    browser,
    `<table><tr><th>姓名</th><th>调解</th><th>状态</th><th>备注</th></tr><tr>
    <td>张三 <input type="button" value="查看"> <button>复制</button></td>
    <td><label><input type="radio" name="a">同意</label><label><input type="radio" name="a" checked>不同意</label></td>
    <td><select><option value="01">正常<option value="02" selected>逾期</select></td>
    <td><input value="已催"></td></tr></table>`,
  )
  const { rows } = await ask(...read(columns('姓名', '调解', '状态', '备注')))
  assert.deepEqual(rows, [{ 姓名: '张三', 调解: '不同意', 状态: '逾期', 备注: '已催' }])
})

test('merged cells and heads in a table of their own lose no row', async () => {
  const names = columns('日期', '金额')
  const rows = [1, 2].map((n) => ({ 日期: '3月', 金额: `${n}` }))
  const merged = `<table><tr><th>日期</th><th>金额</th></tr><tr><td rowspan="2">3月</td><td>1</td></tr>
    <tr><td>2</td></tr><tr><td>合计</td><td>3</td></tr></table>`
  const apart = `<div><div><table><tr><th>日期</th><th>金额</th><th></th></tr></table></div><div><table>
    <tr><td>3月</td><td>1</td></tr><tr><td>3月</td><td>2</td></tr></table></div></div>`
  const fixed = apart.replaceAll('<td>3月', '<td><b style="visibility: hidden">3月</b>')
  for (const body of [merged, apart, fixed]) {
    const { ask } = await openRobot(browser, body)
    assert.deepEqual((await ask(...read(names))).rows, rows)
  }
})

test('an empty table is believed once it says so or has stood still', async () => {
  const table = (rows) => `<table><tr><th>日期</th><th>金额</th></tr>${rows}</table>`
  const late = `<script>setTimeout(() => document.querySelector('table').insertRow().append(
    ...['3月', '1'].map((text) => Object.assign(document.createElement('td'), { textContent: text }))), 600)</script>`
  const names = columns('日期', '金额')
  const { page, ask } = await openRobot(browser, table('') + late)
  const look = (ms) => ask('table', { names, least: 2, next: ['下一页'], asksNothing: true }, ms)
  assert.equal((await look(3000)).rows.length, 1)
  await page.setContent(table('<tr><td colspan="2">暂无数据</td></tr>'))
  assert.deepEqual((await look(0)).rows, [])
  await page.setContent(table(''))
  await page.waitForTimeout(700) // with the 600 ms of before, it would have stood long enough
  assert.ok((await look(0)).again)
  assert.deepEqual((await look(3000)).rows, [])
})

test('an empty table is not believed while a request is on its way that the page began with', async () => {
  const { page, ask } = await openRobot(browser, '')
  const asked = new Promise((heard) => page.route('**/rows', heard))
  const body = `<table><tr><th>日期</th><th>金额</th></tr><tr><td colspan="2">暂无数据</td></tr></table>
    <script>fetch('/rows').then((answer) => answer.text())
      .then((row) => (document.querySelector('table').rows[1].innerHTML = row))</script>`
  await page.route('**/list', (route) =>
    route.fulfill({ contentType: 'text/html; charset=utf-8', body }),
  )
  await page.goto(new URL('/list', page.url()).href)
  const look = (ms) => ask('table', { names: columns('日期', '金额'), least: 2, next: [] }, ms)
  assert.ok((await look(0)).again)
  await (await asked).fulfill({ body: '<td>3月</td><td>1</td>' })
  assert.equal((await look(9000)).rows.length, 1)
})

test('the next page is found by a sign or an icon; where it must be there, it is missing', async () => {
  const names = columns('日期', '金额')
  const table = '<table><tr><th>日期</th><th>金额</th></tr><tr><td>3月</td><td>1</td></tr></table>'
  const { page, ask } = await openRobot(browser, '')
  const turns = async (pager, more) => {
    await page.setContent(`<div>${table}</div><div class="pager">${pager}</div>`)
    const { next, missing } = await ask(...read(names, more))
    return missing ? missing[0] : next !== null
  }
  for (const button of [
    '<a href="#">&gt;</a>',
    '<a href="#">»</a>',
    '<button title="下一页"><i>·</i></button>',
    '<button aria-label="下一页">·</button>',
    '<button class="btn-next">·</button>',
  ])
    assert.equal(await turns(`第 1/3 页 ${button}`), true, button)
  for (const said of ['第 1/3 页', '第1页，共3页', '共 3 页', '共 30 条'])
    assert.equal(await turns(said), '下一页', said)
  for (const said of ['第 3/3 页 <a href="#">&gt;</a>', '共 1 条', ''])
    assert.equal(await turns(said), false, said)
  assert.equal(await turns('共 3 页', { page: 3, count: 2, seen: {} }), false)
})

const TABLE = (rows = '') => `<table><tr><th>日期</th><th>金额</th><th>摘要</th></tr>
  <tr><td rowspan="2">3月</td><td>1</td><td>还本</td></tr><tr><td>2</td><td>还息</td></tr>${rows}</table>`

test('a foot in the table is no record, and turns its pages', async () => {
  const { page, ask } = await openRobot(browser, '')
  for (const [foot, turns] of [
    ['<td colspan="3">第 1/3 页 <a href="#">上一页</a> <a href="#">下一页</a></td>', true],
    ['<td>共 30 条</td><td colspan="2"><a href="#">下一页</a></td>', true],
    ['<td colspan="2">本页共 2 条</td><td><a href="#">下一页</a></td>', true],
    ['<td colspan="2">第 3/3 页</td><td><a href="#">下一页</a></td>', false],
    ['<td colspan="2">以上合计</td><td>3</td>', false],
  ]) {
    await page.setContent(TABLE(`<tr>${foot}</tr>`))
    const { rows, next } = await ask(...read(columns('日期', '金额')))
    assert.deepEqual(
      rows,
      [1, 2].map((n) => ({ 日期: '3月', 金额: `${n}` })),
      foot,
    )
    assert.equal(next !== null, turns, foot)
  }
})

test('what is hidden or counts something else does not lengthen a table', async () => {
  const { page, ask } = await openRobot(browser, '')
  const next = async (body) => {
    await page.setContent(body)
    return (await ask(...read(columns('日期', '金额')))).next
  }
  for (const other of [
    '<div hidden>共 30 条</div>',
    '<script>"共 30 条"</script>',
    '<!-- 共 30 条 -->',
    '<p>共 3 笔借据</p><h3>还款明细</h3>',
  ])
    assert.equal(await next(`${other}<div><p>单位：元</p>${TABLE()}</div>`), null, other)
  const pager = '<div><a href="#">下一页</a></div>'
  assert.ok(await next(`<p>共 1 笔借据</p>${TABLE()}${pager}`))
})

test('a list item with a number, or a button with a value, is read by its words', async () => {
  const { page, ask } = await openRobot(browser, '')
  for (const button of ['<li value="2">下一页</li>', '<button value="2">下一页</button>']) {
    await page.setContent(`${TABLE()}<ol><li value="1">1</li>${button}</ol>`)
    assert.ok((await ask(...read(columns('日期', '金额')))).next, button)
  }
})

test('another table is turned by its own buttons', async () => {
  const table = (name) =>
    `<table><tr><th>${name}</th><th>金额</th></tr><tr><td>3月</td><td>1</td></tr></table>`
  const { ask } = await openRobot(
    browser,
    `${table('日期')}<p>共 30 条 <a href="#">下一页</a></p>${table('摘要')}`,
  )
  assert.ok((await ask(...read(columns('日期', '金额')))).next)
  assert.equal((await ask(...read(columns('摘要', '金额')))).next, null)
})

test('people are covered before anything was read, also under a dialogue', async () => {
  const { page, ask } = await openRobot(
    browser,
    `<p><b>借款人</b><i>曹某</i></p><p><b>产品名称</b><i>快贷</i></p>
    <table><tr><th>姓名</th><th>金额</th></tr><tr><td>李某</td><td>1</td></tr></table>
    <p><label>密码 <input value="geheim"></label></p>
    <iframe srcdoc="<dl><dt>住址</dt><dd>青棠路1号</dd></dl>"></iframe>
    <div style="position: fixed; inset: 0"><button>确定</button></div>`,
  )
  await ask('cover', { names: [] })
  assert.equal(await page.locator('.__robot_cover').count(), 3)
  assert.equal(await page.frameLocator('iframe').locator('.__robot_cover').count(), 1)
  await ask('see', { any: [['查询']] })
  assert.equal(await page.frameLocator('iframe').locator('.__robot_cover').count(), 0)
})

test('people are covered in a picture, and shown again for the next step', async () => {
  const { page, ask } = await openRobot(
    browser,
    '<p>借款人 曹某 电话 15400000001</p><button>查询</button>',
  )
  const covers = () => page.locator('.__robot_cover').count()
  await ask('cover', { names: ['曹某'] })
  assert.equal(await covers(), 2)
  await ask('see', { any: [['查询']] })
  assert.equal(await covers(), 0)
})
