// Which links a step downloads, and how the recorder names them.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { openBrowser, openRecorder, openRobot } from './page.js'

let browser, page, ask
before(async () => {
  browser = await openBrowser()
  ;({ page, ask } = await openRobot(browser, ''))
})
after(() => browser.close())

const NAMES = ['借款合同.pdf', '王建国身份证.jpg', '李秀兰身份证.jpg']
const link = (id, text = '下载') => `<a href="#" id="${id}"><span>${text}</span></a>`
const each = (make, names = NAMES) => names.map(make).join('')
const table = (heads, rows) => `<table><tr><th>${heads.join('<th>')}${rows}</table>`
const BUTTONS = table(
  ['文件名称', '操作'],
  each((name) => `<tr><td>${name}<td>${link(name)}`),
)
const LINKS = table(
  ['附件', '大小'],
  each((name) => `<tr><td>${link(name, name)}<td>3 MB`),
)
const CARDS = `<div>${each((name) => `<div><p>${name}</p><p>${link(name)}</p></div>`)}</div>`
const ITEMS = `<ul>${each((name) => `<li>${link(name, name)}`)}</ul>`

/** The links that the program would click on, as it asks for them on one page. */
const clicked = async (body, word, more) => {
  await page.setContent(body)
  const asked = { words: [word], near: [], next: ['下一页'], ...more }
  const { list, stop } = await ask('file', asked, 20_000)
  if (stop) return stop
  const ids = []
  for (let [nth, count] = [0, 1]; nth < count; nth++) {
    const found = await ask('file', { ...(list && { list: [list] }), ...asked, nth }, 20_000)
    const idAt = ({ x, y }) => document.elementFromPoint(x, y).closest('a').id
    ids.push(await page.evaluate(idAt, found.point))
    count = found.count
  }
  return ids
}

test('every row gives its file, whatever the list is built of', async () => {
  assert.deepEqual(await clicked(BUTTONS, '下载'), NAMES)
  assert.deepEqual(await clicked(BUTTONS.replaceAll('下载', '下载附件'), '下载'), NAMES)
  assert.deepEqual(await clicked(LINKS, '附件'), NAMES)
  assert.deepEqual(await clicked(CARDS, '下载'), NAMES)
  assert.deepEqual(await clicked(ITEMS, '文件名称'), NAMES)
  assert.deepEqual(await clicked(BUTTONS, '下载', { isFirstOnly: true }), NAMES.slice(0, 1))
})

test('a button that stands twice, or beside a list, is clicked on once or not at all', async () => {
  const bar = (id) => `<p>${link(id)} <button>打印</button></p>`
  assert.deepEqual(await clicked(`${bar('上')}<p>正文</p>${bar('下')}`, '下载'), ['上'])
  assert.deepEqual(await clicked(bar('上') + BUTTONS, '下载', { list: ['文件名称'] }), NAMES)
})

test('rows of other loans give no file', async () => {
  const rows = (text) =>
    each((no, at) => `<tr><td>${text}${no}<td>${link(at)}`, ['HT-1-2', 'HT-1', 'HT-1'])
  const heads = ['合同编号', '操作']
  assert.deepEqual(await clicked(table(heads, rows('')), '下载', { near: ['HT-1'] }), ['1', '2'])
  assert.deepEqual(await clicked(table(heads, rows('合同')), '下载', { near: ['HT-1'] }), ['1'])
})

test('a list whose pages cannot be turned is not taken for whole', async () => {
  assert.match(await clicked(`${CARDS}<a href="#">下一页</a>`, '下载'), /有多页/)
})

test("the recorder names a list's links without a file's name", async () => {
  const { page, last } = await openRecorder(browser, '')
  for (const [body, name, list] of [
    [BUTTONS, '下载', '文件名称'],
    [LINKS, '附件', '附件'],
    [CARDS, '下载'],
    [ITEMS, '文件名称'],
  ]) {
    await page.evaluate((html) => (document.body.innerHTML = html), body)
    await page.locator('a').nth(1).click()
    assert.deepEqual((await last('click')).files, { name, ...(list && { list }), nth: 1, count: 3 })
  }
})
