// What a page lacks, and what it has instead; pages in traditional characters.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { openBrowser, openRobot } from './page.js'

let browser, page, ask
before(async () => {
  browser = await openBrowser()
  ;({ page, ask } = await openRobot(browser, ''))
})
after(() => browser.close())

const show = async (body) => {
  await page.goto('http://old.test/')
  await page.evaluate((html) => (document.body.innerHTML = html), body)
}
const named = (name, type, ...also) => ({ name, words: [name, ...also], type, expected: [] })
const row = (tag, cells) => `<tr>${cells.map((cell) => `<${tag}>${cell}</${tag}>`).join('')}</tr>`
const grid = (heads, ...rows) =>
  `<table>${row('th', heads)}${rows.map((cells) => row('td', cells)).join('')}</table>`
const card = (...pairs) => `<table>${pairs.map((pair) => row('td', pair)).join('')}</table>`
const survey = async (body, sort, names, more) => {
  await show(body)
  return (await ask('survey', { sort, names, ...more })).lacks
}
const likely = (lacks) =>
  Object.fromEntries(
    lacks.map(({ name, choices: [first] }) => [name, first?.isLikely ? first.word : null]),
  )
const [DAY, PAID] = [named('还款日期', '日期'), named('还本', '金额', '实还本金', '归还本金')]

test('a label is suggested by its parts and by the value beside it, and is not read', async () => {
  const names = [
    named('贷款余额', '金额'),
    named('到期日', '日期'),
    named('起始日', '日期'),
    named('电话', '编号'),
    named('民族', '文字'),
    named('信用代码', '编号', '注册号', '执照号码'),
  ]
  const body = card(
    ['借款终止时间：', '2027-01-05'],
    ['借款生效时间：', '2026-01-05'],
    ['余额变动日', '2026-03-05'],
    ['借款结余（元）', '1,200.00'],
    ['客户号', '3044510203'],
    ['找他打', '15400000001'],
  )
  assert.deepEqual(likely(await survey(body, '标签', names)), {
    贷款余额: '借款结余',
    到期日: '借款终止时间',
    起始日: '借款生效时间',
    电话: '找他打',
    民族: null,
    信用代码: null,
  })
  assert.equal((await ask('fields', { names, least: 1 })).fields, undefined)
})

test('what was due is offered for what was paid, but never as the likely one', async () => {
  const body = grid(['还款日期', '应还本金', '实还利息'], ['2026-08-21', '900.00', '7.00'])
  const lacks = await survey(body, '栏目', [DAY, PAID])
  assert.deepEqual(likely(lacks), { 还本: null })
  assert.deepEqual(lacks[0].choices.map(({ word }) => word).sort(), ['实还利息', '应还本金'])
})

test('nothing is lacking where the page has the name, or a value that is not understood', async () => {
  const body = grid(['还款日期', '归还本金'], ['2026-08-21', '见附页'])
  assert.deepEqual(await survey(body, '栏目', [DAY, PAID]), [])
  assert.deepEqual(await survey('<button>查 询</button>', '按钮', [named('查询')]), [])
})

test('no button is offered that does harm, or that hands a suit in before its time', async () => {
  const body = ['删除', '作 廢', '发送催收函', '提 交', '确认立案', '往下走']
    .map((w) => `<button>${w}</button>`)
    .join('')
  const [{ choices }] = await survey(body, '按钮', [named('下一步')], { mayNotSubmit: true })
  assert.deepEqual(
    choices.map(({ word }) => word),
    ['往下走'],
  )
})

test('words that may say who somebody is are marked, and numbers are none', async () => {
  const links = [
    '周晓梅',
    '亓官澜',
    '云汀信息科技有限公司',
    'LS2026001',
    '孙记账务',
    '客户张三',
    '操作员：亓官澜',
    '亓官澜的贷款',
    '筛选条件',
  ]
  const body = `${links.map((w) => `<a href="#">${w}</a> `).join('')}<button>李宁</button>`
  const [{ choices }] = await survey(body, '按钮', [named('查询')], { people: ['孙记账务'] })
  const told = choices.filter(({ isPrivate }) => !isPrivate).map(({ word }) => word)
  assert.deepEqual(told, ['筛选条件'])
  assert.ok(!choices.some(({ word }) => /\d/.test(word)))
})

test('a strange label among known ones is told; tabs and the person in the title are not', async () => {
  const tabs = '<table><tr><td><a href=#>合同要素</a><td><a href=#>还款记录</a></table>'
  await show(tabs + card(['贷款余额', '1.00'], ['资金投向', '周转']) + card(['亓官澜', '在职']))
  await page.evaluate(() => (document.title = '周晓梅 - 贷款详情 - LS2026001'))
  const names = [named('贷款余额', '金额'), named('用途', '文字')]
  const found = await ask('survey', { sort: '标签', names })
  assert.equal(found.page, '贷款详情')
  assert.deepEqual(
    found.lacks[0].choices.map(({ word, isPrivate }) => [word, isPrivate]),
    [
      ['资金投向', false],
      ['亓官澜', true],
    ],
  )
})

test('a box of a form that has no name is offered those that are left', async () => {
  const body = `<p><label>案由 <input></label><p><label>所属 <select><option>汉<option>回</select></label>`
  const given = (name, value) => ({ ...named(name, '文字'), value, expected: [value] })
  const names = [given('案由', '借款'), given('性别', '男'), given('民族', '汉')]
  await show(body.replace(/<label>(\S+) (.*?)<\/label>/g, '<span>$1</span>$2'))
  const { lacks, sure } = await ask('survey', { sort: '表单', names })
  assert.deepEqual(sure, ['案由'])
  assert.deepEqual(
    lacks.map(({ word, choices }) => [word, ...choices.map(({ name }) => name)]),
    [['所属', '民族', '性别']],
  )
})

test('traditional and full-width characters are read, also of units and pages', async () => {
  const table = grid(['還款日期', '歸還本金'], ['２０２６年８月２１號', '１２萬圓'])
  await show(table)
  const asked = { names: [DAY, PAID], least: 2, next: ['下一页'] }
  assert.equal((await ask('table', asked)).rows[0].还本, '１２萬圓')
  await show(`<div>${table}<p>第 1/2 頁</p></div>`)
  assert.deepEqual((await ask('table', asked)).missing, ['下一页'])
  await show(`<p>金額單位：萬元</p>${grid(['還款日期', '歸還本金'], ['2026-08-21', '1.20'])}`)
  assert.equal((await ask('table', asked)).around[0].text, '金額單位：萬元')
  await show('<button>刪除查詢</button>')
  assert.equal((await ask('click', { words: ['查询'] }, 700)).point, undefined)
})

test('a cell or a row that is not understood is told with its row', async () => {
  const rows = [row('td', ['2026-08-21', '9.00', '']), row('td', ['2026-09-21', '见附页', ''])]
  const across = '<tr><td>2026-08-22<td colspan=2>冲正 9.00</tr>'
  const sum = '<tr><td colspan=2>合计<td>9.00</tr><tr><td>共 2 条<td colspan=2>导出</tr>'
  await show(`<table>${row('th', ['还款日期', '还本', '备注'])}${rows.join(across)}${sum}`)
  const { unfit } = await ask('table', { names: [DAY, PAID], least: 1, next: ['下一页'] })
  assert.deepEqual(
    unfit.map(({ text, row }) => [text, row]),
    [
      ['见附页', 2],
      ['2026-08-22|冲正 9.00', 2],
    ],
  )
})

test('a part of an amount is told, and is no choice', async () => {
  const body = card(['表内欠息', '3.00'], ['表外欠息', '4.00'], ['资金投向', '周转'])
  const [{ choices, parts }] = await survey(body, '标签', [named('欠息', '金额')])
  assert.deepEqual(parts, ['表内欠息', '表外欠息'])
  assert.deepEqual(
    choices.map(({ word }) => word),
    ['资金投向'],
  )
})
