// The lives of a case's things. tests/web/test_case_things.py runs this on 2027-01-11.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { countInputs, desk, eventRow, fromMenu, fromRowMenu, submit } from '../case_page.js'
import { fill, fillField } from '../forms.js'
import { sees } from '../party.js'
import * as hand from '../progress_table.js'
import { typedByUsers } from '../screen_text.js'
import { BANK, FOLDER, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const [HOUSE_SUIT, FIRST_LOAN, SECOND_LOAN] = process.env.SUITS.split(' ')
const [HOUSE, SHOP, ACCOUNT, DEPOSIT] = ['望江路8号房产', '临街商铺', '工资账户', '定期存款']
const buffer = readFileSync(`${FOLDER}/保全.pdf`)
const PROOF = { 证明材料: { name: '保全.pdf', mimeType: 'application/pdf', buffer } }
const SOURCE = { 说明: '法院电话告知' }
typedByUsers('yu')
const browser = await openBrowser()
after(() => closeBrowser(browser))
const page = await openPage(browser, `${BANK}/suits`)
await page.setViewportSize({ width: 1366, height: 768 })
await signIn(page, 'yu', process.env.PASSWORD)

const things = page.getByRole('tabpanel', { name: /^财产/ })
const rowOf = (name) => things.getByRole('row').filter({ hasText: name }).first()
const button = (within, name) => within.getByRole('button', { name, exact: true })
const openThings = (suit) => page.goto(`${BANK}/suits/${suit}?view=property`)
const fromMenuOf = async (thing, name, values) => {
  await button(things, `操作：${thing}`).click()
  await things.getByRole('menuitem', { name, exact: true }).click()
  await submit(things, values)
}
const takeNextStep = async (thing, name, values) => {
  await button(rowOf(thing), name).click()
  await submit(things, values)
}
const ask = (path) => page.evaluate(async (url) => (await fetch(url)).json(), `/api/suits/${path}`)
/** Each reminder of a freeze in these suits: its thing, its last day and its latest. */
const remindersOf = async (...suits) => {
  const pages = await Promise.all(suits.map((suit) => ask(`${suit}/days`)))
  return pages
    .flatMap(({ rows }) => rows.filter(({ code }) => code === 'renew'))
    .map(({ thing, last, latest = '' }) => `${thing} ${last} ${latest}`.trim())
    .sort()
}
const step = (name, job) =>
  test(name, () =>
    job().catch(async (error) => {
      console.log(await page.locator('main').innerText())
      throw error
    }),
  )

step('a house goes from its valuation to its proceeds in its own row', async () => {
  await openThings(HOUSE_SUIT)
  await sees(things, '13 天后到期')
  const steps = {
    valuation: () =>
      fromMenuOf(HOUSE, '登记评估', { 采取日: '2026-07-01', 评估: '320000', ...SOURCE }),
    listing: () =>
      fromMenuOf(HOUSE, '登记挂拍', {
        采取日: '2026-08-10',
        届满日或拍卖日: '2026-09-10',
        ...SOURCE,
      }),
    sale: () => takeNextStep(HOUSE, '登记拍卖结果', { 结果: '成交', 成交价: '300000' }),
    ruling: () =>
      takeNextStep(HOUSE, '登记成交裁定', { 裁定生效日: '2026-09-25', 处置范围: '全部' }),
    payment: () => takeNextStep(HOUSE, '登记回款', { 到账日: '2026-10-20', 金额: '250000' }),
    rest: () => fromMenuOf(HOUSE, '登记回款', { 到账日: '2026-12-01', 金额: '50000' }),
  }
  const inputs = {}
  for (const [name, job] of Object.entries(steps)) inputs[name] = await countInputs(page, job)
  console.log(inputs)
  assert.deepEqual(inputs, { valuation: 6, listing: 6, sale: 4, ruling: 4, payment: 4, rest: 5 })
  assert.match(
    await rowOf(HOUSE).innerText(),
    /已解除[^]*320,000\.00[^]*已成交[^]*\t\s*300,000\.00/,
  )
  await sees(page, '14,350.00')
  assert.deepEqual(await remindersOf(HOUSE_SUIT), [])
  await checkPage(page, 'things-house')
})

step("correcting a payment's source moves the end of its interest", async () => {
  await page.getByRole('tab', { name: '案件动态' }).click()
  for (const sum of ['250,000.00', ' 50,000.00'])
    await fromRowMenu(eventRow(page, sum), '更正', { 款项来源: '其他', 理由: '不是该房产的价款' })
  await sees(page, '16,030.00')
})

const LIST = [
  ['案号', '财产', '被执行人', '种类', '轮候', '查封冻结日', '到期日'],
  [process.env.NUMBER, ACCOUNT, '石青禾', '存款', '', '2026/2/1', '2027/1/31'],
  [process.env.NUMBER, ACCOUNT, '邵峰', '存款', '', '2026/12/5', '2027/12/4'],
  [process.env.NUMBER, SHOP, '石青禾', '房产', '是', '2023/3/1', '2026/2/28'],
]
const pasteFreezes = async (lines) => {
  await page.goto(`${BANK}/suits`)
  await sees(page, '共 3 件')
  await page.getByLabel('全选当前列出的案件').check()
  await hand.openProgressTable(page, '查封、冻结')
  await hand.pasteProgressList(page, lines)
  await hand.progressTable(page).getByLabel('被执行人').selectOption({ label: '填入所有人' })
  await hand.dropPapers(page, FOLDER, '已对应 1 份')
}

step('a list for two loans makes two accounts of one name, and a waiting freeze', async () => {
  await pasteFreezes(LIST)
  await checkPage(page, 'things-pasted')
  await hand.saveProgress(page, '3 项')
  await sees(page, '已登记 3 项')
  assert.deepEqual(await remindersOf(FIRST_LOAN, SECOND_LOAN), [
    `${SHOP} 2026-02-14`,
    `${ACCOUNT} 2027-01-22 2027-01-31`,
    `${ACCOUNT} 2027-11-26 2027-12-04`,
  ])
  await openThings(SECOND_LOAN)
  await sees(rowOf(SHOP), '轮候查封')
  assert.doesNotMatch(await things.innerText(), /已失效/)
})

step('the list again writes nothing, and a further namesake is asked about', async () => {
  await pasteFreezes([
    ...LIST,
    [process.env.NUMBER, ACCOUNT, '石青禾', '存款', '', '2027/1/8', '2028/1/7'],
  ])
  await hand.saveProgress(page, '1 项')
  await sees(page, '请选择本行是哪项财产')
  await checkPage(page, 'things-question')
  await page
    .getByLabel(/同名财产$/)
    .selectOption({ label: `续行：石青禾：${ACCOUNT}（冻结至 2027-01-31）` })
  await hand.saveProgress(page, '1 项')
  await sees(page, '已登记 1 项')
  assert.deepEqual((await remindersOf(FIRST_LOAN, SECOND_LOAN)).slice(1), [
    `${ACCOUNT} 2027-11-26 2027-12-04`,
    `${ACCOUNT} 2027-12-31 2028-01-07`,
  ])
})

step(
  'a deposit that is frozen for three years needs a reason, and is renewed after one',
  async () => {
    await openThings(SECOND_LOAN)
    await fromMenu(page, '登记进展', '查封、冻结或者续行')
    const reason = desk(page).getByLabel('期限超过法定上限的理由')
    const freeze = { 查封冻结日: '2026-12-02', 财产: DEPOSIT, 种类: '存款', 到期日: '2029-12-01' }
    await fillField(desk(page), '财产', DEPOSIT)
    assert.equal(await reason.count(), 0)
    await fill(desk(page), { ...freeze, 所属案件: '民初2号', ...PROOF })
    await reason.fill('裁定所载如此')
    await desk(page).locator('button[type=submit]').click()
    await sees(things, '依法最长至 2027-12-02')
    assert.ok((await remindersOf(SECOND_LOAN)).includes(`${DEPOSIT} 2027-11-25 2029-12-01`))
  },
)

step('a buyer defaults, and the next sale is paid in two parts', async () => {
  const sell = async (listed, on, price) => {
    await fromMenuOf(SHOP, '登记挂拍', { 采取日: listed, 届满日或拍卖日: on, ...SOURCE })
    await takeNextStep(SHOP, '登记拍卖结果', { 结果: '成交', 成交价: price })
    await sees(rowOf(SHOP), '已成交，待裁定')
  }
  await fromMenuOf(SHOP, '转为首封', { 转为首封日: '2026-05-06', 到期日: '2029-05-05' })
  await sees(rowOf(SHOP), '至 2029-05-05')
  for (const suit of [FIRST_LOAN, SECOND_LOAN])
    assert.ok(!(await ask(`${suit}/days`)).rows.some(({ code }) => code === 'sue'))
  await sell('2026-06-01', '2026-07-02', '150000')
  await fromMenuOf(SHOP, '解除成交', { 解除日: '2026-07-20', ...SOURCE })
  await sees(rowOf(SHOP), '成交已解除')
  assert.ok((await remindersOf(FIRST_LOAN, SECOND_LOAN)).includes(`${SHOP} 2029-04-27 2029-05-05`))
  await sell('2026-08-03', '2026-09-03', '140000')
  await checkPage(page, 'things-sold')
  await button(page.locator('.top'), '登记回款').click()
  await fillField(desk(page), '付款方', '法院划转')
  await sees(desk(page), /待填写：.*款项来源/)
  await fillField(desk(page), '款项来源', `成交 2026-09-03 石青禾：${SHOP}`)
  await fillField(desk(page), '划拨或成交裁定日', '2026-09-18')
  await fillField(desk(page), '处置范围', '全部')
  await checkPage(page, 'things-receipt')
  await submit(desk(page), { 到账日: '2026-10-09', 金额: '120000' })
  await fromMenuOf(SHOP, '登记回款', { 到账日: '2026-11-09', 金额: '20000' })
  await openThings(FIRST_LOAN)
  await sees(rowOf(SHOP), '已解除')
  assert.match(await rowOf(SHOP).innerText(), /已成交[^]*成交价 140,000\.00[^]*140,000\.00/)
  assert.doesNotMatch(String(await remindersOf(FIRST_LOAN, SECOND_LOAN)), new RegExp(SHOP))
  assert.doesNotMatch(await page.locator('main').innerText(), /金额多于欠款/)
  await checkPage(page, 'things-case')
  await page.goto(`${BANK}/suits/property`)
  await sees(page, DEPOSIT)
  await checkPage(page, 'things-all')
})
