// What a person does in a page, as the recorder is told of it.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { openBrowser, openRecorder } from './page.js'

let browser
before(async () => (browser = await openBrowser()))
after(() => browser.close())

const VALUES = [
  { name: '合同编号', value: 'LS2025', type: '编号' },
  { name: '申请.标的额', value: '243941.40', type: '金额' },
  { name: '申请.起始日', value: '2026-03-01', type: '日期' },
]
const DICTIONARY = [
  ['合同编号', '业务编号'],
  ['标的额', '标的金额'],
  ['起始日', '起始日期'],
]
const KNOWN = { values: VALUES, dictionary: DICTIONARY }

test('a value is known however it is written, also when pasted', async () => {
  const fields = ['业务编号', '标的金额', '起始日期']
  const body = fields.map((name) => `<p><label>${name} <input></label></p>`).join('')
  const { page, acts } = await openRecorder(browser, `${body}<button>查询</button>`, KNOWN)
  for (const [at, text] of ['LS2025 ', '243,941.4', '2026/3/1'].entries()) {
    await page.locator('input').nth(at).click()
    await page.keyboard.insertText(text)
  }
  await page.getByRole('button').click()
  assert.deepEqual(await acts(), [
    'fill 合同编号 ${合同编号}',
    'fill 标的额 ${申请.标的额}',
    'fill 起始日 ${申请.起始日}',
    'click 查询',
  ])
})

test('a value that several have is told with all of them', async () => {
  const values = ['甲', '乙'].map((_, at) => ({
    name: `被告.${at}.性别`,
    value: '女',
    type: '文字',
  }))
  const { page } = await openRecorder(browser, '<label>性别 <input></label>', {
    dictionary: [['性别']],
    values,
  })
  const told = page.waitForEvent('console', (message) => message.text().includes('"fill"'))
  await page.locator('input').fill('女')
  await page.keyboard.press('Tab')
  const text = (await told).text()
  assert.match(text, /"value":"\$\{被告\.0\.性别\}","from":\["\$\{被告\.1\.性别\}"\]/)
})

test('Enter is a click on the button that it stands for', async () => {
  const search = "onkeydown=\"if (event.key === 'Enter') out.textContent += '有'\""
  const ways = {
    form: '<form action="/list"><input name="q"><button>查询</button></form>',
    script: `<div><input ${search}><a href="#" class="go">查询</a></div><p id="out"></p>`,
    nothing:
      '<form><input name="a"><input name="b"><input type="button" value="上一步"><input type="button" value="下一步"></form>',
  }
  const wanted = {
    form: ['click 查询'],
    script: ['click 查询'],
    nothing: ['click 下一步', 'undone'],
  }
  for (const [way, body] of Object.entries(ways)) {
    const { page, acts } = await openRecorder(browser, body)
    await page.locator('input').first().press('Enter')
    await page.waitForTimeout(50)
    await page.locator('input').first().pressSequentially('1')
    const clicks = (await acts()).filter((act) => !act.startsWith('fill'))
    assert.deepEqual(clicks, wanted[way], way)
  }
})

test('what the site refuses did not count; what it only says did', async () => {
  const says = (text) => `<button onclick="alert('${text}')">保存</button>`
  for (const [text, end] of [
    ['联系电话格式不正确', ['click 保存', 'undone']],
    ['该柜员无此交易权限！', ['click 保存', 'undone']],
    ['草稿保存成功', ['click 保存']],
  ]) {
    const { page, acts } = await openRecorder(browser, says(text))
    await page.getByRole('button').click()
    assert.deepEqual(await acts(), end, text)
  }
})

test('red words of a form that comes back are about the last click, those of a new page are not', async () => {
  const form = (to, fault) =>
    `<form action="${to}">标的额 <input name="q"><b style="color: #d00">${fault}</b><button>下一步</button></form>`
  const { page, acts } = await openRecorder(browser, {
    '/': form('/1', ''),
    '/1': form('/1', '不能为空'),
  })
  const next = async () => {
    await page.getByRole('button').click()
    await page.waitForLoadState()
    await page.locator('input').pressSequentially('1')
    return (await acts()).filter((act) => !act.startsWith('fill'))
  }
  // A page that stands still before the typing begins also reports its red words as a remark.
  assert.deepEqual([...new Set(await next())], ['click 下一步', 'remark'])
  const cameBack = (await next()).filter((act) => act !== 'remark')
  assert.deepEqual(cameBack, ['click 下一步', 'undone'])
})

test('a day that was picked from a calendar stands in its field', async () => {
  const day = (n) => `<td style="cursor: pointer" onclick="day.value = '2026-03-${n}'">${n}</td>`
  const body = `<label>起始日期 <input id="day" readonly></label>
    <table><tr><td style="cursor: pointer">下月</td></tr><tr>${day(14)}${day('01')}</tr></table>
    <button>查询</button>`
  const { page, acts } = await openRecorder(browser, body, KNOWN)
  await page.locator('input').click()
  await page.getByText('下月').click()
  await page.getByText('01', { exact: true }).click()
  await page.getByRole('button').click()
  assert.deepEqual((await acts()).slice(-3), [
    'picked 2',
    'fill 起始日 ${申请.起始日}',
    'click 查询',
  ])
})

test('a password stays one when the page shows it', async () => {
  const eye = '<i style="cursor: pointer" onclick="secret.type = \'text\'">看</i>'
  for (const body of [
    `<label>用户名 <input></label><label>暗号 <input type="password" id="secret"></label>${eye}`,
    `<label>用户名 <input></label><label>登录密码 <input id="secret"></label>${eye}`,
  ]) {
    const { page, acts } = await openRecorder(browser, `${body}<button>登录</button>`)
    await page.getByText('看').click()
    await page.locator('input').first().pressSequentially('yu')
    await page.locator('#secret').pressSequentially('geheim')
    await page.getByRole('button').click()
    const filled = (await acts()).filter((act) => act.startsWith('fill'))
    assert.deepEqual(
      filled.map((act) => act.split(' ').at(-1)),
      ['${账号.用户}', '${账号.密码}'],
    )
  }
})

test('a double click is one; the wheel and an empty place are none', async () => {
  const { page, acts } = await openRecorder(
    browser,
    '<a href="#">全景</a><p style="height: 3000px">',
  )
  await page.getByText('全景').dblclick()
  await page.mouse.wheel(0, 900)
  await page.mouse.click(300, 300)
  assert.deepEqual(await acts(), ['click 全景'])
})

test('the way back is told where the person takes it, not where the page does', async () => {
  const { page, acts } = await openRecorder(browser, {
    '/': '<a href="/2">查看</a>',
    '/2': '<button onclick="history.back()">返回</button>',
  })
  await page.getByText('查看').click()
  await page.waitForURL('**/2')
  await page.goBack()
  assert.deepEqual(await acts(), ['click 查看', 'back'])
  await page.getByText('查看').click()
  await page.getByText('返回').click()
  await page.waitForURL('**/')
  assert.deepEqual(await acts(), ['click 查看', 'click 返回'])
})

test('a flow begins where its first step goes by its own name', async () => {
  const dictionary = [
    ['我要立案', '网上立案'],
    ['新建立案申请', '申请立案', '我要立案'],
  ]
  const canBegin = async (body) => {
    const { page } = await openRecorder(browser, body, { dictionary })
    const [name, ...others] = dictionary[1]
    return page.evaluate((first) => window.__robot.canBegin(first), {
      name,
      words: [name, ...others],
    })
  }
  assert.equal(await canBegin('<a href="/login">我要立案</a>'), null)
  assert.equal(await canBegin('<a href="/new">申请立案</a>'), true)
  assert.equal(await canBegin('<a href="/new">申请立案</a><input type="password">'), false)
})

const HOVERS = {
  style: `<style>li { position: relative; width: 6em } li ul { position: absolute; display: none; left: 3em }
    li:hover > ul { display: block }</style>
    <ul><li><a href="/2">贷后</a><ul><li><span>押品</span><ul><li><a href="#">台账</a></ul></ul></ul>`,
  script: `<span onmouseenter="setTimeout(() => document.body.insertAdjacentHTML('beforeend',
    '<div style=\\'position: fixed; top: 30px\\'><a href=#>台账</a></div>'), 50)">贷后</span>`,
  always: '<span>贷后</span><div style="position: fixed; top: 30px"><a href="#">台账</a></div>',
}
test('heads of menus that the pointer has opened are told with the click', async () => {
  const wanted = { style: ['贷后', '押品'], script: ['贷后'], always: [] }
  for (const [way, body] of Object.entries(HOVERS)) {
    const { page, last } = await openRecorder(browser, body)
    await page.mouse.move(600, 400)
    for (const head of way === 'style' ? wanted.style : ['贷后']) await page.getByText(head).hover()
    await page.getByText('台账').click()
    assert.deepEqual((await last('click')).over, wanted[way], way)
  }
})

test('turning the pages of a table is no step; a number in a row is', async () => {
  const link = (text) => `<a href="#">${text}</a> `
  const { page, acts } = await openRecorder(
    browser,
    `<p>${link('首页')}</p><div><table><tr><th>期次<th>本金<th>利息<tr><td>${link('7')}<td>1<td>1</table>
    <p>共 30 条 ${['2', '&gt;', '末页'].map(link).join('')}</p></div>`,
  )
  for (const name of ['2', '>', '末页', '7', '首页'])
    await page.getByRole('link', { name, exact: true }).click()
  assert.deepEqual(await acts(), ['click 7', 'click 首页'])
})

test('a sign of being signed in is a word of the system, not a name, a day or a row', async () => {
  const { page } = await openRecorder(
    browser,
    `<a href="#">陆小青</a> <a href="#">2026-03-02</a> <a href="#">陆小青的工作台</a>
    <a href="#">台账查询</a> <a href="#">确定</a> <a href="#">安全退出</a>
    <table><tr><td>LS2025<td><a href="#">催收</a></table>`,
    { dictionary: [['贷款台账', '台账查询'], ['签退', '安全退出'], ['确定'], ['催收']] },
  )
  const signs = await page.evaluate(() => window.__robot.signs().map(({ name }) => name))
  assert.deepEqual(signs, ['签退', '安全退出', '贷款台账', '台账查询', '工作台', '退出'])
})

test('the end of a session is told without the words around it', async () => {
  const { page, last } = await openRecorder(
    browser,
    `<button onclick="alert('陆小青，您的会话已过期')">查询</button>`,
  )
  await page.getByRole('button').click()
  assert.equal((await last('lost')).words, '会话已过期')
})

test('a field is not named by the heading before it', async () => {
  const dictionary = [
    ['用户名', '账号'],
    ['柜员号', '账号'],
  ]
  const body =
    '<h1>资料平台</h1><input placeholder="账号"><input type="password" placeholder="口令">'
  const { page, acts } = await openRecorder(browser, body, { dictionary })
  await page.locator('input').first().pressSequentially('yu')
  await page.keyboard.press('Tab')
  assert.deepEqual(await acts(), ['fill 账号 ${账号.用户}'])
})

test('red words that stood there before a click are no answer to it, new ones are', async () => {
  const form = (was, comes) =>
    `标的额 <input><b id="out" style="color: #d00">${was}</b>
    <button onclick="out.textContent = '${comes}'">下一步</button>`
  for (const [body, wanted] of [
    [form('格式不对', ''), ['click 下一步']],
    [form('', '格式不对'), ['click 下一步', 'undone']],
  ]) {
    const { page, acts } = await openRecorder(browser, body)
    await page.locator('input').pressSequentially('1')
    await acts()
    await page.getByRole('button').click()
    await page.locator('input').pressSequentially('2')
    // New red words are also remarked on if they stand a while before the next key.
    const ignored = wanted.includes('undone') ? /^(fill|remark)/ : /^fill/
    const heard = (await acts()).filter((act) => !ignored.test(act))
    assert.deepEqual(heard, wanted)
  }
})

test('on a page with words of its own, the fields before the password are branch and user', async () => {
  const body = `<p>陆小青 已登录</p><input placeholder="经办行"><input placeholder="作业人">
    <input type="password" placeholder="通行字">`
  const { page, acts } = await openRecorder(browser, body)
  for (const field of await page.locator('input').all()) await field.pressSequentially('1')
  await page.keyboard.press('Tab')
  assert.deepEqual(await acts(), [
    'fill 经办行 ${账号.机构}',
    'fill 作业人 ${账号.用户}',
    'fill 通行字 ${账号.密码}',
  ])
})

test('a button that sounds like handing in, or like changing data, is told as one', async () => {
  const words = ['递 交', '提交被告', '发送催收函', '催收记录']
  const body = words.map((word) => `<p><button>${word}</button>`).join('')
  const { page, last } = await openRecorder(browser, body)
  const told = []
  for (const word of words) {
    await page.getByText(word).click()
    const { submits, changes } = await last('click')
    if (submits || changes) told.push([word, submits])
  }
  assert.deepEqual(told, [
    ['递 交', true],
    ['发送催收函', false],
  ])
})
