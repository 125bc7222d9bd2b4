// What a page shows, by the names that a flow would read it by.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { openBrowser, openRecorder } from './page.js'

let browser
before(async () => (browser = await openBrowser()))
after(() => browser.close())

// As in a dictionary: what stands together on a page stands together here.
const far = Array.from({ length: 30 }, (_, at) => [`别的${at}`])
const DICTIONARY = [
  ['担保信息', '担保人'],
  ['地址信息', '联系地址'],
  ...far,
  ['证件类型', '证件种类'],
  ['电话', '联系电话'],
  ['地址', '联系地址'],
  ['担保人姓名', '担保人'],
  ...far,
  ['客户状态', '状态'],
]
const tableOf = (...heads) =>
  `<table><tr>${heads.map((head) => `<th>${head}</th>`).join('')}</tr>
  <tr>${heads.map(() => '<td>某</td>').join('')}</tr></table>`

test('a label that several things have is named by its neighbours, else as it stands there', async () => {
  const body = tableOf('担保人', '证件种类', '联系电话', '联系地址', '状态')
  const { page } = await openRecorder(browser, body, { dictionary: DICTIONARY })
  const [{ verb, names }] = await page.evaluate(() => window.__robot.view())
  assert.equal(verb, '读表')
  assert.deepEqual(names, ['担保人姓名', '证件类型', '电话', '地址', '状态'])
})

test('what asks for something is there to be filled in, and a menu is no table', async () => {
  const pairs = ['甲', '乙', '丙', '丁'].map((name) => `<p><b>${name}</b><i>1</i></p>`).join('')
  const menu = '<ul><li>首页</li><li>查询</li><li>设置</li></ul>'
  const reads = async (body) => {
    const { page } = await openRecorder(browser, body)
    return page.evaluate(() => window.__robot.view().map(({ verb, names }) => ({ verb, names })))
  }
  assert.deepEqual(await reads(`<div>${pairs}</div>${menu}`), [
    { verb: '读取', names: ['甲', '乙', '丙', '丁'] },
  ])
  assert.deepEqual(await reads(`<div>${pairs}</div>${menu}<input>`), [])
})

const fieldsOf = (fields) =>
  `<table>${Object.entries(fields)
    .map(([label, value]) => `<tr><td>${label}</td><td>${value}</td></tr>`)
    .join('')}</table>`
const modelOf = (verb, as, via, names, must = []) => ({
  verb,
  as,
  via: [via],
  must,
  names: names.map(([name, type = '文字', ...also]) => ({ name, type, words: [name, ...also] })),
})
const MODELS = [
  modelOf(
    '读取',
    '合同',
    '明细',
    [
      ['合同编号', '编号', '合同号'],
      ['借款人'],
      ['产品', '代码'],
      ['贷款余额', '金额', '剩余本金'],
      ['欠息', '金额'],
      ['电话'],
    ],
    ['借款人', '贷款余额', '欠息'],
  ),
  modelOf('读表', '担保', '担保', [
    ['担保人姓名', '文字', '姓名', '担保人'],
    ['证件号码'],
    ['电话'],
  ]),
  modelOf('读表', '名单', '查询', [['客户名称', '文字', '姓名'], ['证件号码'], ['客户状态']]),
]
const BANK = { models: MODELS, values: [{ name: '号', value: 'LS2025', type: '编号' }] }
const viewOf = async (body, known = BANK) => {
  const { page } = await openRecorder(browser, body, known)
  return page.evaluate(() => window.__robot.view())
}

test('a page that the bank reads is known, and a word that is only like a name is not taken for it', async () => {
  const page = {
    合同号: 'LS2025',
    借款人: '韩立冬',
    产品: 'A01',
    结余本金: '8,000.00',
    网点: '青棠',
  }
  const [{ model }] = await viewOf(fieldsOf(page))
  assert.deepEqual(model, {
    as: '合同',
    isSure: true,
    found: ['合同编号', '借款人', '产品'],
    same: { 合同编号: '${号}' },
    codes: ['产品'],
    guesses: { 贷款余额: '结余本金' },
    absent: ['欠息', '电话'],
    unused: ['网点'],
  })
  const [other] = await viewOf(fieldsOf({ 借款人: '韩立冬', 楼层: '3', 朝向: '南', 房龄: '8' }))
  assert.equal(other.model, undefined)
})

test('columns that many tables have do not make it sure', async () => {
  const sure = async (...heads) => (await viewOf(tableOf(...heads)))[0].model
  assert.equal((await sure('姓名', '证件号码', '电话')).isSure, false)
  assert.equal((await sure('担保人', '证件号码', '电话')).isSure, true)
})

test('what another loan may lack is not demanded; an answer beside its search is read', async () => {
  const fields = fieldsOf({
    借款人: '韩立冬',
    欠息: '3.00',
    贷款余额: '',
    楼层: '3',
    编号: 'LS2025',
  })
  const [{ names, must, same }] = await viewOf(`<input value="LS2025">${fields}`)
  assert.equal(names.length, 5)
  assert.deepEqual([must, same], [['借款人'], { 编号: '${号}' }])
})

test('a click in a list of customers is told as one', async () => {
  const row = '<tr><td><a href="#">韩立冬</a></td><td>37****</td><td><a href="#">查看</a></td></tr>'
  const table = (head) => `<table><tr><th>${head}<th>证件号码<th>操作</tr>${row}</table>`
  for (const [head, text, list] of [
    ['姓名', '韩立冬', { as: '名单', isOnName: true }],
    ['姓名', '查看', { as: '名单', isOnName: false }],
    ['经办', '查看', undefined],
  ]) {
    const { page, last } = await openRecorder(browser, table(head), BANK)
    await page.getByText(text).click()
    assert.deepEqual((await last('click')).list, list)
  }
})

test('a page of words that the dictionary lacks is known by most of them being alike', async () => {
  const page = {
    协议编码: 'LS2025',
    借款人名: '韩立冬',
    信贷品种: 'A01',
    结余本金: '8,000.00',
    积欠利息: '3.00',
  }
  const [{ model }] = await viewOf(fieldsOf({ ...page, 预留手机: '15400000001' }))
  assert.deepEqual([model.as, model.isSure, model.same], ['合同', true, { 合同编号: '${号}' }])
  assert.equal(model.guesses.电话, '预留手机')
})
