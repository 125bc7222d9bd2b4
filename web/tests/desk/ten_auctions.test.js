// Ten secured cases, from their preservation to the proceeds of an auction.
// tests/web/test_ten_auctions.py runs this once for each STAGE, with months in between.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { countInputs, submit } from '../case_page.js'
import { fill } from '../forms.js'
import { sees } from '../party.js'
import * as hand from '../progress_table.js'
import { typedByUsers } from '../screen_text.js'
import { reloadUntil } from '../wait.js'
import { BANK, FOLDER, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const CASES = JSON.parse(process.env.CASES)
/** The ruling on the first flat calls it otherwise than its contract does. */
const AS_SEALED = '望江路11号住宅'
typedByUsers('yu', 'feng')
const browser = await openBrowser()
after(() => closeBrowser(browser))

const enter = async (path, user, password) => {
  const page = await openPage(browser, BANK + path)
  await page.setViewportSize({ width: 1366, height: 768 })
  await signIn(page, user, password)
  return page
}
const officer = await enter('/suits', 'yu', process.env.OFFICER)
const region = (page, name) => page.getByRole('region', { name, exact: true })
const button = (within, name) => within.getByRole('button', { name, exact: true })
const bar = region(officer, '批量移交')
const things = officer.getByRole('tabpanel', { name: /^财产/ })
const rowOf = (name) => officer.getByRole('row', { name })

const takesAtMost = async (most, name, job, page = officer) => {
  const inputs = await countInputs(page, job)
  console.log(`${name}: ${inputs} inputs`)
  assert.ok(inputs > 0 && inputs <= most, `${name} took ${inputs} inputs`)
}
const tickAll = async () => {
  await sees(officer, '共 10 件')
  await officer.getByLabel('全选当前列出的案件').check()
}
const openTab = async (awaited) => {
  await officer.getByRole('group', { name: '贷款和案件分类' }).getByText('财产').click()
  await officer.waitForURL(/suits\/property/)
  await reloadUntil(officer, officer.getByText(awaited))
}
const openCaseOf = (thing) => rowOf(thing).getByRole('link').click()
const actOn = async (thing, name, values) => {
  await button(things, `操作：${thing}`).click()
  await things.getByRole('menuitem', { name, exact: true }).click()
  await submit(things, values)
}

const preserve = async () => {
  const freezes = CASES.map(({ number, flat }, n) => ({
    number,
    thing: n ? flat : AS_SEALED,
    kind: '不动产或其他',
    on: '2026/11/4',
    until: '2029/11/3',
  }))
  await takesAtMost(7, 'ten freezes', async () => {
    await tickAll()
    await hand.enterFreezes(officer, freezes, `${FOLDER}/保全`)
  })
  await openTab('财产 11 项，保全中 10 项')
  await takesAtMost(6, 'joining two rows', async () => {
    await openCaseOf(AS_SEALED)
    await actOn(AS_SEALED, '合并同一财产', { 同一财产: CASES[0].flat })
  })
  await sees(things, `同一财产：${AS_SEALED}`)
  await takesAtMost(4, 'a value', () => actOn(CASES[0].flat, '登记价值', { 价值: '120000' }))
  await sees(things, '120,000.00')
}

const apply = async () => {
  await takesAtMost(2, 'drafting ten applications', async () => {
    await tickAll()
    await button(bar, '起草执行申请书').click()
    await bar.getByText('已提交复核 10 件').waitFor()
  })
  const reviewer = await enter('/review/applications', 'feng', process.env.REVIEWER)
  await region(reviewer, '复核决定').waitFor()
  await sees(reviewer, '合同约定的抵押物，已查封')
  const approve = async () => {
    const warnings = region(reviewer, '待确认的提醒').locator('label')
    for (const label of await warnings.all()) await label.click()
    await button(reviewer, '批准 10 件').click()
    await button(reviewer, '批准 10 件').click()
    await reviewer.getByText('已批准 10 件').waitFor()
  }
  await takesAtMost(8, 'approving them', approve, reviewer)
  await officer.reload()
  await takesAtMost(8, 'handing them in', async () => {
    await tickAll()
    const saved = officer.waitForEvent('download')
    await button(bar, '下载执行材料').click()
    await (await saved).saveAs(`${FOLDER}/执行材料.zip`)
    await button(bar, '登记窗口提交').click()
    const buffer = readFileSync(`${FOLDER}/收件凭证.pdf`)
    const receipt = { name: '收件凭证.pdf', mimeType: 'application/pdf', buffer }
    await fill(bar, { 法院收件日: '2026-12-15', 收件凭证: receipt })
    await bar.getByText('已登记 10 件').waitFor()
  })
}

const enterSale = async ({ flat, proceeds }) => {
  await openCaseOf(flat)
  await button(things, '登记拍卖结果').click()
  await submit(things, { 结果: '成交' })
  await button(things, '登记成交裁定').waitFor()
  await actOn(flat, '登记回款', {
    到账日: '2027-03-05',
    金额: proceeds,
    划拨或成交裁定日: '2027-03-01',
    处置范围: '全部',
  })
  await sees(things, `${proceeds.slice(0, 2)},000.00`)
  if (flat === CASES[0].flat) await checkPage(officer, 'property-case')
  await officer.getByRole('link', { name: '返回列表' }).click()
}

const sell = async () => {
  await takesAtMost(10, 'listing ten flats', async () => {
    await tickAll()
    await hand.openProgressTable(officer, '执行措施', { 采取日: '2027-01-11' })
    await hand.pasteProgressList(officer, [
      ['案号', '措施', '财产', '拍卖日'],
      ...CASES.map(({ number, flat }) => [number, '拍卖', flat, '2027/2/20']),
    ])
    await hand.saveProgressAndLeave(officer, '10 项')
  })
  await openTab('处置中 10')
  await takesAtMost(120, 'ten sales and their proceeds', async () => {
    for (const one of CASES) {
      await enterSale(one)
      if (one !== CASES[5]) continue
      await sees(officer, '已成交')
      await checkPage(officer, 'property-tab')
    }
  })
  const saved = officer.waitForEvent('download')
  await button(officer, '导出 Excel').click()
  assert.match((await saved).suggestedFilename(), /^财产清单.*\.xlsx$/)
}

test(`ten secured cases: ${process.env.STAGE}`, async () => {
  try {
    await { preserve, apply, sell }[process.env.STAGE]()
  } catch (error) {
    console.log(await officer.locator('main').innerText())
    throw error
  }
})
