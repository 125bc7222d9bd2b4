// The robot's guesses about ordinary controls, how a step switches them off, and what the recorder
// says of a click that no step can make.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'

import { openBrowser, openRecorder, openRobot } from './page.js'

let browser
before(async () => (browser = await openBrowser()))
after(() => browser.close())

const textAt = (page, { point: { x, y } }) =>
  page.evaluate((at) => document.elementFromPoint(...at).closest('tr').cells[0].textContent, [x, y])

test('a cell that equals the text wins, and a strict step takes no other', async () => {
  const row = (number, name) => `<tr><td>${number}<td>${name}<td><a href="#">详情</a>`
  const rows = row('HT-31-1', '甲') + row('HT-31', '某某有限公司') + row('HT-40-1', '丙')
  const { page, ask } = await openRobot(browser, `<table>${rows}</table>`)
  const click = (near, isStrict) => ask('click', { words: ['详情'], near: [near], isStrict })
  assert.equal(await textAt(page, await click('HT-31')), 'HT-31')
  assert.equal(await textAt(page, await click('HT-40')), 'HT-40-1')
  assert.equal((await click('HT-40', true)).point, undefined)
})

test('typed text stands unless a list of suggestions comes', async () => {
  const offers = `oninput="setTimeout(() => (this.nextSibling.textContent = '别的合同'), 200)"`
  const fill = async (handler, isStrict) => {
    const body = `<div><input autocomplete="off" placeholder="搜索合同" ${handler}><p></p></div>`
    const { ask } = await openRobot(browser, body)
    const fields = [{ name: '搜索', words: ['搜索合同'], value: 'HT-31', type: '文字' }]
    return (await ask('fill', { fields, all: true, isStrict }, 1500)).filled
  }
  assert.deepEqual(await fill(''), ['搜索'])
  assert.equal(await fill(offers), undefined)
  assert.deepEqual(await fill(offers, true), ['搜索'])
})

test("a file's link is clicked where it has come to rest", async () => {
  const moves = `setTimeout(() => (link.style.marginLeft = '500px'), 90)`
  const body = `<button onclick="${moves}">影像</button><p><a id="link" href="#">下载</a>`
  const { page, ask } = await openRobot(browser, body)
  await ask('see', { any: [] })
  await page.getByRole('button').click()
  const { point } = await ask('file', { words: ['下载'] }, 1000)
  assert.ok(point.x > 500, point)
})

test('a click in a row waits until the table is laid out', async () => {
  const grows = `setTimeout(() => (first.style.height = '300px'), 90)`
  const body = `<button onclick="${grows}">查询</button><table><tr><th>合同编号<th>操作
    <tr id="first"><td>HT-1<td><a href="#">查看</a><tr><td>HT-2<td><a href="#">查看</a></table>`
  const { page, ask } = await openRobot(browser, body)
  await ask('see', { any: [] })
  await page.getByRole('button').click()
  const { point } = await ask('click', { words: ['查看'], near: ['HT-2'] }, 1000)
  assert.ok(point.y > 300, point)
})

test('a click that no step can make is told', async () => {
  const table = '<table><tr><th>日期<th>金额<th>摘要<tr><td>3月<td>1<td>还本</table>'
  const body = `<p><a href="#">详情</a> <a href="#">详情</a><p id="row">某一行</p><div id="more"></div>
    <script>row.addEventListener('click', () => (more.innerHTML = '${table}'))</script>`
  const { page, last } = await openRecorder(browser, body)
  await page.getByText('详情').last().click()
  assert.equal((await last('dropped')).why, '点击“详情”')
  await page.getByText('某一行').click()
  await page.waitForFunction(() => window.__robot.hasLooked())
  assert.equal((await last('dropped')).why, '点击“某一行”')
})

test('a row without a box to tick is chosen by one click, or the reason is told', async () => {
  const list = (first, marks) => `<table><tr><th>选择<th>合同编号<tr><td>${first}<td>HT-1
    <tr onclick="${marks}"><td><td>HT-2</table>`
  const tick = async (body) => {
    const { page, ask } = await openRobot(browser, body)
    const { point } = await ask('tick', { near: ['HT-2'] })
    if (point) await page.mouse.click(point.x, point.y)
    const { again, why } = await ask('tick', { near: ['HT-2'] })
    return again ? why : 'chosen'
  }
  const marks = "classList.toggle('on')"
  assert.equal(await tick(list('', marks)), 'chosen')
  assert.match(await tick(list('', '')), /没有可用的选择框/)
  assert.match(await tick(list('<input type="radio">', marks)), /没有可用的选择框/)
})
