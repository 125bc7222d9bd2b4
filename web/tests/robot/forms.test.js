// Lists that fill each other, forms in GBK, and drafts that a site keeps.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'

import { openBrowser, openRobot } from './page.js'

let browser
before(async () => (browser = await openBrowser()))
after(() => browser.close())

const field = (name, value) => ({ name, words: [name], value, type: '文字' })
/** Three lists under their own labels. Each is filled a moment after the choice before it. */
const listsOf = (
  region,
) => `<p>省份 <select id="a"></select><p>城市 <select id="b" disabled></select>
  <p>受理法院 <select id="c" disabled></select><p>原告住所 <input>
  <script>const region = ${JSON.stringify(region)}
  const put = (list, names = []) => {
    list.replaceChildren(new Option('请选择', '0'), ...names.map((name) => new Option(name)))
    list.disabled = !names.length
  }
  const chosen = []
  put(a, Object.keys(region))
  a.onchange = () => { chosen.push(a.value); setTimeout(() => { put(b, Object.keys(region[a.value])); put(c) }, 180) }
  b.onchange = () => { chosen.push(b.value); setTimeout(() => put(c, region[a.value][b.value]), 180) }
  </script>`
const REGION = {
  河南省: { 开封市: ['鼓楼区人民法院', '新丰县人民法院'] },
  江苏省: {
    南京市: ['鼓楼区人民法院', '南京市玄武区人民法院孝陵卫法庭'],
    徐州市: ['鼓楼区人民法院', '丰县人民法院'],
  },
}
const chooseCourt = async (court, address) => {
  const { page, ask } = await openRobot(browser, listsOf(REGION))
  const fields = [field('受理法院', court), field('原告住所', address)]
  const { faults } = await ask('fill', { fields, all: false }, 30000)
  const shown = await page.locator('select').evaluateAll((all) => all.map(({ value }) => value))
  return {
    shown: faults.length ? faults[0] : shown.join(' '),
    tried: await page.evaluate('chosen'),
  }
}

test('the lists before a court are inferred, or tried', async () => {
  const [named, near, far, branch, bare] = await Promise.all([
    chooseCourt('徐州市鼓楼区人民法院', ''),
    chooseCourt('丰县人民法院', '江苏省徐州市某路1号'),
    chooseCourt('丰县人民法院', '河南省开封市某路1号'),
    chooseCourt('南京市玄武区人民法院', ''),
    chooseCourt('鼓楼区人民法院', '江苏省苏州市某路1号'),
  ])
  assert.deepEqual(named, {
    shown: '江苏省 徐州市 鼓楼区人民法院',
    tried: ['河南省', '江苏省', '徐州市'],
  })
  assert.deepEqual(near.tried, ['江苏省', '徐州市'])
  assert.equal(far.shown, '江苏省 徐州市 丰县人民法院')
  assert.equal(branch.shown, '受理法院：没有“南京市玄武区人民法院”这一项')
  assert.equal(bare.shown, '受理法院：没有“鼓楼区人民法院”这一项')
})

test('one list gives the very court, however it is written, and no other', async () => {
  for (const [offers, chosen] of [
    [['南京市鼓楼区人民法院下关法庭', '江苏省南京市鼓楼区人民法院'], 1],
    [['南京市玄武区法院(苏0102)', '南京市鼓楼区法院(苏0106)'], 1],
    [['南京市鼓楼区人民法院下关法庭', '人民法院'], null],
    [['鼓楼区人民法院', '鼓楼区人民法院'], null],
  ]) {
    const options = offers.map((text, i) => `<option value="${i}">${text}`).join('')
    const { page, ask } = await openRobot(browser, `受理法院 <select><option>${options}</select>`)
    const fields = [field('受理法院', '南京市鼓楼区人民法院')]
    const { faults } = await ask('fill', { fields, all: true }, 3000)
    assert.equal(faults.length, chosen === null ? 1 : 0, String(offers))
    assert.equal(await page.locator('select').inputValue(), String(chosen ?? ''))
  }
})

test('an intermediate court stands before the list of those below it', async () => {
  const { page, ask } = await openRobot(
    browser,
    `受理法院 <select><option>南京市中级人民法院<option>徐州市中级人民法院</select>
    <select><option>请选择<option selected>鼓楼区人民法院</select>
    <p>送达方式 <select><option>自取<option>法院专递(邮寄)</select>`,
  )
  const fields = [field('受理法院', '徐州市中级人民法院'), field('送达方式', '法院专递')]
  assert.deepEqual((await ask('fill', { fields, all: true }, 10000)).faults, [])
  assert.deepEqual(
    await page.locator('select').evaluateAll((all) => all.map(({ value }) => value)),
    ['徐州市中级人民法院', '请选择', '法院专递(邮寄)'],
  )
})

test('a form in GBK takes what a server reads as the same character, and nothing else', async () => {
  const { ask } = await openRobot(browser, '<form accept-charset="gb2312">姓名 <input></form>')
  const faultsOf = async (name) =>
    (await ask('fill', { fields: [field('姓名', name)], all: true })).faults
  assert.deepEqual(await faultsOf('买买提·朱镕堃（〇）'), [])
  for (const rare of '𠮷䶮€\ue863\ufffd') assert.match((await faultsOf(`王${rare}`))[0], /编码/)
})

test('a robot goes on with the draft of its number, and with no other', async () => {
  const row = (link) => `<tr><td>王芳</td><td><a ${link}>继续填写</a></td></tr>`
  const links = ['href="/edit.do?fy=3701&id=77&step=2"', 'href="/edit.do?fy=3701&id=7&step=3"']
  links.push(`href="javascript:void(0)" onclick="edit('A2031')"`)
  const { page, ask } = await openRobot(browser, `<table>${links.map(row).join('')}</table>`)
  const rowFor = async (address, hidden = '') => {
    await page.goto(`http://old.test${address}`)
    await page.evaluate((html) => document.body.insertAdjacentHTML('beforeend', html), hidden)
    const { marks } = await ask('draft')
    const { point } = await ask('ownDraft', { words: ['继续填写'], marks }, 5000)
    const rowAt = ({ x, y }) => document.elementFromPoint(x, y).closest('tr').rowIndex
    return point ? page.evaluate(rowAt, point) : null
  }
  assert.equal(await rowFor('/apply.do?id=7&fy=3701&step=0'), 1)
  assert.equal(await rowFor('/apply/A2031/0'), 2)
  assert.equal(await rowFor('/apply.do', '<input type=hidden name=sqbh value=A2031>'), 2)
  assert.equal(await rowFor('/apply.do?fy=3701', '<input type=hidden name=dsrid value=77>'), null)
})

test('emptying takes out defendants and files, not the plaintiff or the draft', async () => {
  const drop = '<a href="#" onclick="this.closest(\'tr, div\').remove()">删除</a>'
  const { page, ask } = await openRobot(
    browser,
    `<table><tr><td>示范银行<td>${drop}<tr><td>王芳<td>${drop}</table>
    <div>起诉状.pdf ${drop}</div><div>${drop}</div><button>删除草稿</button>`,
  )
  const options = { words: ['删除'], yes: ['确定'], keep: ['示范银行'] }
  for (const left of [2, 1, 0]) {
    const answer = await ask('emptying', options, 5000)
    assert.equal(answer.left, left)
    if (left) await page.mouse.click(answer.point.x, answer.point.y)
  }
  assert.equal((await page.innerText('body')).replace(/\s/g, ''), '示范银行删除删除删除草稿')
  const leftWith = async (gone) => (await ask('emptying', { ...options, gone }, 5000)).left
  assert.equal(await leftWith('起诉状.pdf'), 0)
  await page.evaluate(() => document.body.append('起诉状.pdf ×'))
  assert.equal(await leftWith('起诉状.pdf'), undefined)
})
