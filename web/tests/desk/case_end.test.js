// 登记进展 from the freezes to a resumed enforcement, and the reviewer's judgments.
// tests/web/test_case_end.py runs this. Each part continues where the one before has ended.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { countInputs } from '../case_page.js'
import { sees, tap } from '../party.js'
import * as hand from '../progress_table.js'
import { typedByUsers } from '../screen_text.js'
import { until } from '../wait.js'
import { BANK, FOLDER, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const CASES = JSON.parse(process.env.CASES)
const FREEZE_INPUTS_MAX = 25
typedByUsers('yu', 'xue', 'feng')
const browser = await openBrowser()
after(() => closeBrowser(browser))

const enter = async (path, user, password) => {
  const page = await openPage(browser, BANK + path)
  await page.setViewportSize({ width: 1366, height: 768 })
  await signIn(page, user, password)
  return page
}
const officer = await enter('/suits?view=enforcing', 'yu', process.env.OFFICER)
const reviewer = await enter('/review', 'feng', process.env.REVIEWER)
let hasFailed = false
const part = (name, run) =>
  test(name, async (t) => {
    if (hasFailed) return t.skip('an earlier part has failed')
    try {
      await run()
    } catch (error) {
      hasFailed = true
      for (const page of [officer, reviewer]) console.log(await page.locator('main').innerText())
      throw error
    }
  })
const table = hand.progressTable(officer)
const bar = officer.getByRole('region', { name: '批量移交' })
const account = (n) => `云汀银行账户尾号${1001 + n}`
const HOUSE = '青棠路 8 号 302 室'

part('ten freezes are entered from a list and their rulings', async () => {
  await sees(officer, '共 10 件')
  const freezes = CASES.map(({ 案号: number }, n) => ({
    number,
    thing: account(n),
    kind: '银行存款',
    on: '2026/1/20',
    until: '2027/1/19',
  }))
  const inputs = await countInputs(officer, async () => {
    await officer.getByLabel('全选当前列出的案件').check()
    await hand.enterFreezes(officer, freezes.toReversed(), `${FOLDER}/保全`)
  })
  console.log(`ten freezes: ${inputs} inputs`)
  assert.ok(inputs > 0 && inputs <= FREEZE_INPUTS_MAX, `${inputs} inputs`)
  assert.deepEqual(await bar.getByRole('button').allInnerTexts(), [
    '登记进展',
    '移交案件',
    '取消选择',
  ])
})

part('a case takes a further freeze, and the form offers its known things', async () => {
  await hand.openProgressTable(officer, '查封、冻结', {
    查封冻结日: '2026-01-20',
    到期日: '2029-01-19',
  })
  const row = table.locator('tbody', { hasText: CASES[0].合同编号 })
  assert.equal(await row.locator('datalist option').getAttribute('value'), account(0))
  await table.getByLabel('全选').uncheck()
  await row.getByRole('button', { name: '添加一项' }).click()
  await table.getByLabel(/第 2 项 财产$/).fill(HOUSE)
  await table.getByLabel(/第 2 项 种类$/).selectOption('不动产或其他')
  await hand.saveProgress(officer, '1 项')
  await sees(table, /未登记：请填写证明材料$/)
  await checkPage(officer, 'end-freeze')
  await table.getByLabel(/第 2 项 证明材料$/).setInputFiles(`${FOLDER}/保全/保全1.pdf`)
  await hand.saveProgress(officer, '1 项')
  await sees(table, '已登记 1 项')
  await tap(table, '返回列表')
})

part('a ruling renews a freeze only if its case has no other', async () => {
  await hand.openProgressTable(officer, '续行查封、冻结', {
    查封冻结日: '2026-12-28',
    到期日: '2027-12-27',
  })
  await sees(table.locator('tbody', { hasText: HOUSE }), '尚未临近到期')
  await hand.dropPapers(officer, `${FOLDER}/续行`, '已对应 9 份，待选择 1 份')
  await sees(table, '该案有多项财产')
  const choice = table.getByLabel(/所属案件$/)
  await choice.selectOption(await choice.getByText(account(0)).getAttribute('value'))
  await checkPage(officer, 'end-renewal')
  await hand.saveProgressAndLeave(officer, '10 项')
})

part('a list has several measures of one case', async () => {
  await hand.openProgressTable(officer, '执行措施', { 采取日: '2026-12-01' })
  await hand.pasteProgressList(officer, [
    ['执行案号', '被执行人', '措施'],
    ...CASES.map((one) => [one.执行案号, one.借款人, '限高']),
    [CASES[0].执行案号, CASES[0].借款人, '失信'],
  ])
  await sees(table, '已对应 11 行')
  await checkPage(officer, 'end-measures')
  await hand.saveProgressAndLeave(officer, '11 项')
})

part('all are suspended, and one is resumed', async () => {
  await hand.openProgressTable(officer, '终结本次执行', { 结束日: '2026-12-15' })
  await hand.dropPapers(officer, `${FOLDER}/终本`, '已对应 10 份')
  await hand.saveProgressAndLeave(officer, '10 件')
  await tap(bar, '登记进展')
  await checkPage(officer, 'end-menu')
  await officer.keyboard.press('Escape')
  await hand.openProgressTable(officer, '已申请恢复执行', { 法院收件日: '2026-12-29' })
  await hand.dropPapers(officer, `${FOLDER}/恢复`, '已对应 1 份')
  await hand.saveProgress(officer, '1 件')
  await sees(table, '已登记 1 件。9 件未勾选')
})

part('one person is named for two hearings, and their clash is shown', async () => {
  await officer.goto(`${BANK}/hearings`)
  await sees(officer, '共 2 件')
  await officer.getByLabel('全选当前列出的案件').check()
  await hand.openProgressTable(officer, '指定出庭人员', { 出庭人员: 'xue' })
  await hand.saveProgress(officer, '2 件')
  await sees(table, '已登记 2 件。其中 1 件开庭时间冲突')
  await sees(table, '已指定xue出庭，但其')
  await checkPage(officer, 'end-attendee')
})

part('each judgment is confirmed beside its paper with one input, but not his own', async () => {
  await reviewer.getByRole('link', { name: '复核判项' }).click()
  const shown = reviewer.getByRole('region', { name: '待复核的判项' })
  const confirm = shown.getByRole('button', { name: '确认登记无误' })
  const waiting = new Set(['孔桂国', '严英春', '常远山', '邵文海'])
  while (waiting.size) {
    const heading = () => shown.getByRole('heading').first().innerText()
    const findName = (text) => [...waiting].find((name) => text.includes(name))
    const name = await until(() => heading().then(findName), 'the next judgment')
    waiting.delete(name)
    await sees(shown, '被告应将车辆的钥匙交付原告保管')
    const paper = shown.getByRole('img', { name: /^裁判文书/ })
    await until(() => paper.evaluate((image) => image.naturalWidth), 'the paper')
    assert.ok((await paper.boundingBox()).width >= 600)
    assert.equal(await paper.evaluate((image) => image.parentElement.scrollTop), 0)
    await sees(shown, '生效后 10 日内')
    if (name === '邵文海') {
      await sees(shown, '本人登记的内容须由另一人复核')
      assert.ok(await confirm.isDisabled())
      await tap(shown, '跳过')
      continue
    }
    if (name === '孔桂国') await checkPage(reviewer, 'end-judgment')
    const inputs = await countInputs(reviewer, async () => {
      await confirm.click()
      await sees(reviewer, `已确认${name}的判项`)
    })
    assert.equal(inputs, 1)
  }
  await sees(reviewer, '已跳过 1 件')
})
