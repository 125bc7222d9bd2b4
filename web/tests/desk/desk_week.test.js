// A week at the desk, with two people. tests/web/test_desk_week.py runs this once for each day.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { countInputs, eventRow, fromRowMenu, submit, desk } from '../case_page.js'
import { savedRows } from '../lists.js'
import { sees } from '../party.js'
import { typedByUsers } from '../screen_text.js'
import { BANK, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const { DAY, SUITS, YU, FENG } = process.env
const [ENFORCED, PENDING, FINISHED] = SUITS.split(' ')
const PROMISE = '来电答应周五还 2 万元'
typedByUsers('yu', 'feng')
const browser = await openBrowser()
after(() => closeBrowser(browser))
const sitDown = async (user, password) => {
  const page = await openPage(browser, `${BANK}/suits/${ENFORCED}`)
  await page.setViewportSize({ width: 1366, height: 768 })
  await signIn(page, user, password)
  await page.locator('.timeline').waitFor()
  return page
}
const [yu, feng] = [await sitDown('yu', YU), await sitDown('feng', FENG)]
const button = (name, within = yu) => within.getByRole('button', { name, exact: true })
const region = (name, page = yu) => page.getByRole('region', { name, exact: true })
const judge = (page) => page.getByRole('textbox', { name: '执行法官' })
const openJudge = (page) => page.getByRole('button', { name: /^修改执行法官/ }).click()
const comeBack = (page) => page.evaluate(() => dispatchEvent(new Event('focus')))
const on = (day, name, job) => day === DAY && test(name, job)

on('Monday', 'an imported case in enforcement has no empty or doubled row', async () => {
  assert.doesNotMatch(await yu.locator('.timeline').innerText(), /日期不详|或者续行/)
  const debt = await region('当前欠款').locator('dl').innerText()
  assert.deepEqual(debt.match(/加倍利息/g), ['加倍利息'])
  assert.match(debt, /加倍利息\s+未计全 [\d.]+/)
  await sees(yu, '判项未登记')
  await checkPage(yu, 'week-enforced')
  await feng.goto(`${BANK}/suits/${FINISHED}`)
  assert.doesNotMatch(await feng.locator('.timeline').innerText(), /判项/)
  await feng.goto(`${BANK}/suits/${ENFORCED}`)
})

on('Monday', 'a promise to pay takes three inputs, and its sum is at hand', async () => {
  const inputs = await countInputs(yu, async () => {
    await yu.getByRole('textbox', { name: '备注' }).fill(PROMISE)
    await yu.getByLabel('提醒日').fill('2026-11-20')
    await button('添加备注').click()
    await sees(eventRow(yu, PROMISE), '11月20日提醒')
  })
  assert.equal(inputs, 3)
  await button('试算').click()
  await yu.getByLabel('付款日').fill('2026-11-20')
  await sees(region('试算欠款'), '103,550.00')
})

on('Monday', "a judge's name takes three inputs, and overwrites no colleague", async () => {
  await openJudge(feng)
  await judge(feng).fill('李鸣')
  const inputs = await countInputs(yu, async () => {
    await openJudge(yu)
    await judge(yu).fill('李明')
    await checkPage(yu, 'week-editing')
    await button('保存').click()
    await eventRow(yu, '李明（原为：王芳）').waitFor()
  })
  assert.equal(inputs, 3)
  await button('保存', feng).click()
  await sees(feng, '该项刚被他人修改')
  await sees(feng, '现为：李明')
  assert.equal(await judge(feng).inputValue(), '李鸣')
  await button('保存', feng).click()
  await eventRow(feng, '李鸣（原为：李明）').waitFor()
  await button('添加一项', feng).click()
  await feng.getByLabel('名称').fill('书记员')
  await feng.getByRole('textbox', { name: '内容' }).fill('小何')
  await feng.keyboard.press('Enter')
  await eventRow(feng, '小何').waitFor()
})

on('Monday', 'a page that regains the focus is current, and keeps what is typed', async () => {
  await button('登记回款').click()
  await desk(yu).getByLabel('金额').fill('123')
  await yu.getByRole('textbox', { name: '备注' }).fill('写了一半')
  await comeBack(yu)
  await sees(region('贷款'), '小何')
  assert.equal(await desk(yu).getByLabel('金额').inputValue(), '123')
  assert.equal(await yu.getByRole('textbox', { name: '备注' }).inputValue(), '写了一半')
})

on('Monday', 'a refusal is still shown when its row has gone', async () => {
  for (const page of [yu, feng]) await page.goto(`${BANK}/suits/${PENDING}`)
  await fromRowMenu(eventRow(yu, '2026-12-08'), '撤销')
  await yu.getByLabel('理由').fill('改期')
  await fromRowMenu(eventRow(feng, '2026-12-08'), '撤销', { 理由: '法院来电改期' })
  await eventRow(yu, '2026-12-08').locator('button[type=submit]').click()
  await eventRow(yu, '2026-12-08').waitFor({ state: 'detached' })
  await desk(yu).getByRole('alert').waitFor()
  await yu.goto(`${BANK}/today`)
  await yu.locator('.duty').first().waitFor()
  assert.doesNotMatch(await yu.locator('main').innerText(), /备注提醒/)
})

on('Friday', 'the promise is one line at home, until it is ticked off', async () => {
  await sees(region('当前欠款'), '103,550.00')
  await yu.getByRole('textbox', { name: '备注' }).fill('给法官打电话。'.repeat(30))
  await yu.getByLabel('提醒日').fill('2026-11-20')
  await button('添加备注').click()
  await eventRow(yu, '给法官打电话').waitFor()
  await yu.goto(`${BANK}/today`)
  const line = yu.locator('.duty', { hasText: PROMISE })
  await sees(line, /今天[^]*备注提醒[^]*孔桂国/)
  await checkPage(yu, 'week-home')
  for (const words of ['孔桂国', PROMISE]) {
    const whole = line.getByText(words, { exact: true })
    assert.ok(await whole.evaluate((e) => e.scrollWidth <= e.clientWidth), `${words} is cut off`)
  }
  await button('办结', line).first().click()
  await line.getByText('给法官打电话').waitFor({ state: 'detached' })
  await button('办结', line).click()
  await yu.getByText('备注提醒').waitFor({ state: 'detached' })
  await comeBack(feng)
  await sees(eventRow(feng, PROMISE), '已办结')
})

on('Friday', 'a mistyped payment is corrected, and taken back, in its row', async () => {
  await yu.goto(`${BANK}/suits/${ENFORCED}`)
  for (const [payer, title] of [
    ['孔桂国', '收到还款'],
    ['法院划转', '收到执行款'],
  ]) {
    await button('登记回款').click()
    await desk(yu).getByLabel(payer).check()
    await submit(desk(yu), { 到账日: '2026-11-20', 金额: '2000' })
    await fromRowMenu(eventRow(yu, title), '更正')
    await checkPage(yu, 'week-correction')
    await submit(yu.locator('.timeline'), { 金额: '20000', 理由: '少打一个零' })
    await sees(region('当前欠款'), '83,550.00')
    await fromRowMenu(eventRow(yu, title), '撤销', { 理由: '是另一案的' })
    await sees(region('当前欠款'), '103,550.00')
  }
})

on('Friday', 'search and export have the edits, which a ledger has not undone', async () => {
  await yu.goto(`${BANK}/suits`)
  await sees(yu, '共 3 件')
  await yu.getByPlaceholder(/备注/).fill('李鸣')
  await sees(yu, '共 1 件')
  const [row] = await savedRows(yu)
  assert.deepEqual(
    ['执行法官', '书记员', '代理律所'].map((name) => row[`导入的${name}`]),
    ['李鸣', '小何', '澜屿明理'],
  )
})
