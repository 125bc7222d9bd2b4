// The browser's part of tests/web/test_reports.py.
import assert from 'node:assert/strict'
import { printedPages, savedRows } from '../lists.js'
import { BANK, checkPage, openBrowser, openPage, signIn } from '../world.js'

const RATE = Number(process.env.RATE)
const browser = await openBrowser()
const land = async (name) => {
  const page = await openPage(browser, BANK)
  await signIn(page, name, process.env.PASSWORD)
  return page
}
const heading = (page, name) => page.getByRole('heading', { name, level: 1 }).waitFor()
const press = (page, name) => page.getByRole('button', { name }).click()
const checkWidths = async (page, name) => {
  for (const width of [1024, 1440]) {
    await page.setViewportSize({ width, height: 800 })
    await checkPage(page, `${name}-${width}`)
  }
}
const enterAll = async (page, action, count) => {
  await page.getByLabel('全选').check()
  await press(page, action)
  await page.getByLabel('凭证号').fill('记-0043')
  if (action === '登记退费到账') await page.getByLabel('金额（元）').fill('160')
  await checkPage(page, `fees-form-${count}`)
  await press(page, action)
  await page.getByText(`已登记 ${count} 笔`, { exact: true }).waitFor()
}

const hasLoadedECharts = (page) =>
  page.evaluate(async () => {
    const scripts = performance
      .getEntriesByType('resource')
      .filter(({ name }) => /\.js$/.test(name))
    const texts = await Promise.all(scripts.map(async ({ name }) => (await fetch(name)).text()))
    return texts.some((text) => text.includes('_echarts_instance_'))
  })

const readRecoveries = async (page) => {
  await heading(page, '期间收回')
  await page.goto(`${BANK}/reports?from=2000-01-01`)
  const cash = page.getByRole('region', { name: '现金收回' })
  await cash.waitFor()
  await page.locator('figure:has(table) canvas').nth(1).waitFor()
  assert.ok(await hasLoadedECharts(page))
  await checkWidths(page, 'reports')
  const total = (await savedRows(page)).at(-1)
  const parts = ['本金', '利息', '费用', '多收', '待分配'].map((part) => total[`${part}（元）`])
  assert.equal(Math.round(parts.reduce((sum, part) => sum + part)), 25000)
  assert.equal(total['累计收回率（%）'], RATE)
  assert.deepEqual([total['已诉（元）'], total['已核销（元）']], [25000, 700])
  await heading(page, `期间收回 ${(25700 + total['未诉（元）']).toLocaleString('en')}`)
  await cash.getByText('700.00', { exact: true }).last().click()
  await page.getByText('核销后收回').waitFor()
  await checkPage(page, 'report-written-off')
  await page.goBack()
  await press(page, '在办案件')
  await page
    .getByRole('region', { name: '在办案件' })
    .getByRole('rowheader', { name: '待缴费' })
    .waitFor()
  await checkWidths(page, 'reports-stock')
  await press(page, '按经办')
  await page.getByRole('region', { name: '回款' }).getByText('25,000.00').last().click()
  await heading(page, '回款明细：2 笔')
  await checkWidths(page, 'report-receipts')
  assert.deepEqual(
    (await savedRows(page)).map((row) => row['收回（元）']),
    [20000, 5000, null, 25000],
  )
  await page.getByRole('link', { name: '返回报表' }).click()
  await page.getByRole('link', { name: '本月', exact: true }).click()
  await page.getByText(/月1日至.*今日在办 4 件/).waitFor()
}

try {
  const chief = await land('chief')
  await readRecoveries(chief)
  await chief.getByRole('link', { name: '按起诉时间统计' }).click()
  // The suit on paper has no claim, so its 5,000 yuan do not count in the rate.
  await heading(chief, `已收回 25,000.00 元，收回率 ${process.env.RATE}%`)
  const total = (await savedRows(chief)).at(-1)
  assert.deepEqual(
    [total['起诉月份'], total['收回（元）'], total['收回率（%）']],
    ['合计', 25000, RATE],
  )
  await checkWidths(chief, 'reports-filed')
  await chief.locator('figure a rect.claimed').last().click()
  await heading(chief, /案件明细：\d 件/)
  await chief.goBack()
  await press(chief, '按法院')
  await chief.getByRole('columnheader', { name: '法院' }).first().waitFor()
  await checkWidths(chief, 'reports-court')
  await chief.getByRole('link', { name: '20,000.00' }).first().click()
  await heading(chief, '案件明细：1 件')
  await checkWidths(chief, 'report-suits')
  await chief.getByRole('link', { name: '返回报表' }).click()
  await heading(chief, '已收回')
  await press(chief, '更改期间')
  for (const label of ['起始日期', '截止日期']) {
    await chief.getByLabel(label).fill('2001-01-01')
    await chief.getByLabel(label).blur()
  }
  await press(chief, '更改期间')
  await chief.getByText('该期间无起诉案件').waitFor()

  const { suits } = await (await chief.request.get(`${BANK}/api/suits`)).json()
  for (const path of ['today', 'suits', `suits/${suits[0].reference}`, 'settings']) {
    await chief.goto(`${BANK}/${path}`)
    await heading(chief, /./)
    assert.ok(!(await hasLoadedECharts(chief)), `${path} loads ECharts`)
  }
  await press(chief, '修改营业执照')
  const scan = { name: '执照.png', mimeType: 'image/png', buffer: await chief.screenshot() }
  await chief.locator('#form-licence input[type=file]').setInputFiles(scan)
  await chief.getByLabel('修改原因').fill('首次上传')
  await press(chief, '修改营业执照')
  await chief.locator('#form-licence').getByText('已上传（编号').waitFor()
  await checkPage(chief, 'settings-licence')

  const treasurer = await land('treasurer')
  await heading(treasurer, '待缴费 3 笔，15,421.00 元')
  await checkWidths(treasurer, 'fees')
  assert.deepEqual(
    (await savedRows(treasurer)).map((row) => row['诉讼费（元）']),
    [4000, 5210.5, 6210.5, null, 15421],
  )
  assert.match(
    (await printedPages(treasurer, 'fees-paper'))[0],
    /共3行.*00370000260000001231.*合计15,421.00经办:复核:财务:付款日:/,
  )
  await enterAll(treasurer, '登记缴费', 3)
  await press(treasurer, '已付待到账 3')
  await press(treasurer, '待退费')
  await heading(treasurer, '逾期未退 1 笔')
  await enterAll(treasurer, '登记退费到账', 1)
  await press(treasurer, '费用去向')
  await treasurer.getByRole('row', { name: /合计/ }).waitFor()
  await checkWidths(treasurer, 'fee-accounts')
  const fees = (await savedRows(treasurer)).at(-1)
  const parts = ['本行负担', '被告应付', '已退', '法院应退'].map((name) => fees[`${name}（元）`])
  assert.ok(fees['已缴（元）'] > 0)
  assert.equal(
    parts.reduce((sum, part) => sum + part),
    fees['已缴（元）'],
  )
} finally {
  await browser.close()
}
