// Tables whose heads are ordinary cells, and rows that are drawn in two tables side by side.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { openBrowser, openRecorder, openRobot } from './page.js'

let browser, page, ask, recorder
before(async () => {
  browser = await openBrowser()
  ;({ page, ask } = await openRobot(browser, ''))
  recorder = await openRecorder(browser, '')
})
after(() => browser.close())

const show = async (body, on = page) => {
  await on.goto('http://old.test/')
  await on.evaluate((html) => (document.body.innerHTML = html), body)
}
const row = (cells, tag = 'td') => `<tr>${cells.map((cell) => `<${tag}>${cell}`).join('')}</tr>`
const table = (...rows) => `<table cellspacing=0>${rows.map((one) => row(one)).join('')}</table>`
const named = (words) => words.map((name) => ({ name, words: [name], type: '文字' }))
const read = async (body, heads, ms) => {
  await show(body)
  const asked = { names: named(heads), least: heads.length, next: ['下一页'], asksNothing: true }
  return (await ask('table', asked, ms)).rows?.map((one) => heads.map((name) => one[name]))
}
const viewOf = async (body) => {
  await show(body, recorder.page)
  const reads = await recorder.page.evaluate(() => window.__robot.view())
  return reads.map(({ verb, names }) => `${verb} ${names.join(' ')}`)
}
/** The first columns in tables of their own at the left, and the heads apart from the rows. */
const inPieces = (heads, rows, fixed, tag = 'td') => {
  const part = (from, to, width) => `<div style="float: left; overflow: hidden; width: ${width}px">
    <div><table cellspacing=0>${row(heads.slice(from, to), tag)}</table></div>
    <div>${table(...rows.map((cells) => cells.slice(from, to)))}</div></div>`
  return `<style>td, th { min-width: 200px; padding: 0; height: 24px }</style>
    <div>${part(0, fixed, 200 * fixed)}${part(fixed, undefined, 300)}</div>`
}

const HEADS = ['还款日期', '归还本金', '归还利息']
const ROWS = [
  ['2026-08-21', '650.00', '7.00'],
  ['2026-09-21', '660.00', '8.00'],
]

test('a row that says the names is the heading, whatever its tag and its words', async () => {
  assert.deepEqual(await read(table(HEADS, ...ROWS), HEADS), ROWS)
  const [strange, words] = [
    ['谁', '干啥'],
    ['张三', '种地'],
  ]
  assert.deepEqual(await read(table(strange, words), strange), [words])
  const ticked = [['序号', '', ...HEADS.slice(1)], ...ROWS.map(([, ...sums]) => [1, '', ...sums])]
  assert.equal((await read(table(...ticked), HEADS.slice(1))).length, 2)
  const titled = table(HEADS, ROWS[0], HEADS, ROWS[1]).replace('<tr>', '<tr><td colspan=3>明细<tr>')
  assert.deepEqual(await read(titled, HEADS), ROWS)
  const twoLines = `<table><tr><td rowspan=2>还款日期<td colspan=2>归还</tr>${row(['本金', '利息'])}`
  assert.deepEqual(await read(twoLines + ROWS.map((one) => row(one)).join(''), HEADS), ROWS)
})

test('pieces of a row at one height are one row, also where the table is scrolled', async () => {
  for (const tag of ['td', 'th'])
    for (const fixed of [1, 2])
      assert.deepEqual(await read(inPieces(HEADS, ROWS, fixed, tag), HEADS), ROWS)
  await show(inPieces(HEADS, [...ROWS, ['2026-10-21', '1.00', '<a href="#">查看</a>']], 1))
  await page.getByText('查看').scrollIntoViewIfNeeded()
  assert.equal((await ask('table', { names: named(HEADS), least: 3, next: [] })).rows.length, 3)
  const click = (day) => ask('click', { words: ['查看'], near: [day], isStrict: true })
  assert.ok((await click('2026-10-21')).point)
  assert.equal((await click('2026-09-21')).point, undefined)
})

test('pieces that do not fit are not taken for an empty table, and a blank row is no record', async () => {
  const lacksCell = inPieces(HEADS, ROWS, 1).replace(row([ROWS[1][0]]), '')
  await show(lacksCell)
  assert.deepEqual((await ask('table', { names: named(HEADS), least: 3 })).missing, HEADS)
  assert.deepEqual(await read(inPieces(HEADS, [['', '', '']], 1), HEADS, 20_000), [])
})

test('two tables with room between them stay two', async () => {
  const apart = `<div style="display: flex; gap: 20px">${table(HEADS, ...ROWS)}
    ${table(['催收日期', '催收方式'], ['2026-10-01', '电话'], ['2026-10-02', '上门'])}</div>`
  assert.equal(await read(apart, ['还款日期', '催收方式']), undefined)
})

test('a card stays a card, and the heads of a list are no labels', async () => {
  const fields = async (body, ...words) => {
    await show(body)
    const { fields } = await ask('fields', { names: named(words), least: 1, turn: 1 })
    return fields?.map(({ text }) => text)
  }
  const card = [
    ['借款人', '王建国', '还款方式', '等额本金'],
    ['合同金额', '180,000.00', '起始日', '2024/04/06'],
  ]
  const list = table(['借款人', '证件号码', '合同金额'], ['李秀兰', '370102197503010011', '1.00'])
  assert.deepEqual(await fields(list + table(...card), '借款人'), ['王建国'])
  assert.deepEqual(await fields(table(card[0]), '还款方式'), ['等额本金'])
  for (const blank of [
    ['联系电话', '', '联系地址', '', '合同金额', ''],
    ['罚息利率', '', '还款方式', '等额本金'],
  ])
    assert.deepEqual(await fields(table(card[0], blank, card[1]), '起始日'), ['2024/04/06'])
  const titled = table(['<b>项目</b>', '<b>金额</b>'], ['本金', '1.00'], ['欠息', '2.00'])
  assert.deepEqual(await fields(titled, '欠息'), ['2.00'])
  assert.equal(await fields(list, '借款人'), undefined)
})

test('the recorder knows such a table without being told its names', async () => {
  assert.deepEqual(await viewOf(inPieces(HEADS, ROWS, 1)), [`读表 ${HEADS.join(' ')}`])
  const bold = ['谁', '干啥', '在哪'].map((word) => `<b>${word}</b>`)
  assert.deepEqual(await viewOf(table(bold, ['张三', '种地', '东村'])), ['读表 谁 干啥 在哪'])
})

test('the recorder writes no sum, no day and no person as a label', async () => {
  const people = ['王建国', '褚春燕', '亓官澜', '欧阳海峰']
  const headless = people.map((name, at) => [name, `2024/04/0${at + 1}`, '180,000.00', '保证'])
  assert.deepEqual(await viewOf(table(...headless)), [])
  const labels = ['合同金额', '起始日', '贷款状态', '借款人', '楼层']
  const card = [...labels, '180,000.00', '李秀兰'].map((label) => [label, '1'])
  assert.deepEqual(await viewOf(table(...card)), [`读取 ${labels.join(' ')}`])
  const byDay = `<table>${row([...HEADS, '2024/04/06', '李秀兰'], 'th')}${row([1, 2, 3, 4, 5])}`
  assert.deepEqual(await viewOf(byDay), [`读表 ${HEADS.join(' ')}`])
})

test('a dialog with such a table is not put away as a notice', async () => {
  await show(`<div style="position: fixed; inset: 0">${table(HEADS, ...ROWS)}<button>关闭</button>`)
  assert.equal((await ask('click', { words: ['导出'] })).point, undefined)
})

test('a list behind the shade of a dialog is not read for the list in the dialog', async () => {
  const heads = ['姓名', '证件号码']
  const body = `${table(heads, ['王建国', '370'])}
    <div style="position: fixed; inset: 0; background: #0004"></div>
    <div style="position: absolute; inset: 20%">${table(heads, ['李秀兰', '371'])}</div>`
  assert.deepEqual(await read(body, heads), [['李秀兰', '371']])
})
