// A court's deliveries on the table of 登记进展, and their fees. tests/web/test_delivery.py runs this.
import assert from 'node:assert/strict'
import { readFileSync, readdirSync } from 'node:fs'
import { after, test } from 'node:test'
import { enterEvent, eventRow, fromRowMenu } from '../case_page.js'
import { fillField } from '../forms.js'
import { printedPages } from '../lists.js'
import { pdfText, sees, tap } from '../party.js'
import { until } from '../wait.js'
import { BANK, FOLDER, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const browser = await openBrowser()
after(() => closeBrowser(browser))
const page = await openPage(browser, BANK)
await page.setViewportSize({ width: 1366, height: 768 })
await signIn(page, 'yu', process.env.PASSWORD)
await page.getByRole('navigation', { name: '主菜单' }).getByText('诉讼案件').waitFor()

/** Each step builds on the one before. */
let hasFailed = false
const step = (name, run) =>
  test(name, async (t) => {
    if (hasFailed) return t.skip('an earlier step has failed')
    await run().catch(async (error) => {
      hasFailed = true
      console.log(await page.locator('body').innerText())
      throw error
    })
  })

const number = (n) => `（2026）鲁9902民初${800 + n}号`
const region = (name) => page.getByRole('region', { name, exact: true })
const rowOf = (n) => region('登记进展').locator('tbody', { hasText: `AJ-${n}` })
const cell = (n, label) => rowOf(n).getByLabel(new RegExp(` ${label}`))
const openTable = async (name, shared, unticked) => {
  await page.goto(BANK)
  await tap(page.getByRole('navigation', { name: '主菜单' }), '诉讼案件')
  await sees(page, '共 5 件')
  await page.getByLabel('全选当前列出的案件').check()
  if (unticked) await page.getByRole('row', { name: unticked }).getByRole('checkbox').uncheck()
  await tap(region('批量移交'), '登记进展')
  await page.getByRole('menuitem', { name, exact: true }).click()
  const fields = page.getByRole('group', { name: '共同内容' })
  await fields.waitFor()
  for (const [label, value] of Object.entries(shared)) await fillField(fields, label, value)
}
const dropDelivery = async () => {
  const files = readdirSync(`${FOLDER}/delivery`)
    .sort()
    .map((name) => [name, [...readFileSync(`${FOLDER}/delivery/${name}`)]])
  const dataTransfer = await page.evaluateHandle((dropped) => {
    const data = new DataTransfer()
    for (const [name, bytes] of dropped) data.items.add(new File([new Uint8Array(bytes)], name))
    return data
  }, files)
  await page.getByText('拖入法院送达的全部文件').dispatchEvent('drop', { dataTransfer })
}
const choose = async (path, n) => {
  const select = page.getByLabel(`${path} 所属案件`)
  const option = select.locator('option', { hasText: `AJ-${n}` })
  await select.selectOption(await option.getAttribute('value'))
}

step('a notice is questioned if its defendant also has a case that is not ticked', async () => {
  await openTable('法院立案', {}, 'AJ-4')
  await dropDelivery()
  await sees(region('法院文书'), /民初804号\s*未勾选的案件中有同名被告/)
  assert.equal(await cell(3, '案号').inputValue(), '')
  await checkPage(page, 'delivery-namesake')
})

step('notices of acceptance find their defendants, and the officer places the rest', async () => {
  await openTable('法院立案', { 立案日: '2026-12-28' })
  await dropDelivery()
  await sees(region('法院文书'), /已对应 2 份，待选择 4 份，未使用 37 份，无法使用 2 份/)
  await sees(region('法院文书'), /合并\.pdf.*民初807号的文书：请拆分/s)
  const proposed = await Promise.all([1, 2, 3, 5].map((n) => cell(n, '案号').inputValue()))
  assert.deepEqual(proposed, [number(1), number(2), '', ''])
  const opened = page.waitForEvent('download')
  await tap(region('法院文书'), '文书3.zip/受理案件通知书.pdf')
  assert.match(pdfText(readFileSync(await (await opened).path())), /803/)
  await choose('文书3.zip/受理案件通知书.pdf', 4)
  await choose('文书3.zip/受理案件通知书.pdf', 3)
  assert.equal(await cell(4, '案号').inputValue(), '')
  await choose('文书4.zip/受理案件通知书.pdf', 4)
  await checkPage(page, 'delivery-accepted')
  await tap(page, '登记 4 件')
  await sees(page, '已登记 4 件')
})

step("another debtor's number is questioned in its row", async () => {
  await choose('扫描件.pdf', 5)
  await cell(5, '案号').fill(number(1))
  await tap(page, '登记 1 件')
  await page.getByLabel('案号无误的理由').waitFor()
  await sees(rowOf(5), '该案号已用于唐雨的案件')
  page.said.length = 0
  await cell(5, '案号').fill(number(5))
  await tap(page, '登记 1 件')
  await sees(region('诉讼案件'), '已登记 5 件')
})

step('fee notices find their numbers, and one click fills in the halved fees', async () => {
  await openTable('收到缴费通知', { 收到日: '2026-12-28', 费用种类: '一审受理费' })
  await dropDelivery()
  await sees(region('法院文书'), /已对应 4 份，待选择 2 份/)
  await tap(page, '填入减半')
  assert.equal(await cell(4, '金额').inputValue(), '1150.00')
  await cell(1, '缴款码').fill('37000026000000000801')
  await checkPage(page, 'delivery-fees')
  await tap(page, '登记 4 件')
  await sees(page, '已登记 4 件')
})

step('the list has the sums, and only a short payment stays in it', async () => {
  await until(
    async () => (await (await page.request.get(`${BANK}/api/fees`)).json()).due[3],
    'fees',
  )
  await page.goto(`${BANK}/fees`)
  await sees(page, '4 笔，4,600.00 元')
  const [sheet] = await printedPages(page, 'delivery-sheet')
  assert.match(sheet, /1,150\.0037000026000000000801.*一审受理费.*合计4,600\.00/)
  await page.reload()
  await page.getByLabel('全选').check()
  await tap(page, '登记缴费')
  const form = page.getByRole('form', { name: '登记缴费' })
  await form.getByLabel('凭证号').fill('记-7')
  await form.getByLabel('实付金额（元）').first().fill('1000')
  await checkPage(page, 'delivery-payment')
  await tap(form, '登记缴费')
  await sees(page, '1 笔，150.00 元')
  await sees(page, /已付待到账\s*0/)
})

step('the single form asks for a reason only after it has doubted the number', async () => {
  await page.getByRole('row').getByRole('link').click()
  await fromRowMenu(eventRow(page, '法院立案'), '更正')
  const form = page.getByRole('form', { name: '更正' })
  const values = { 案号: number(5), 理由: '法院电话告知' }
  for (const [label, value] of Object.entries(values)) await fillField(form, label, value)
  assert.equal(await form.getByLabel('案号无误的理由').count(), 0)
  await tap(form, '更正')
  await sees(form, '该案号已用于吴桐的案件')
  await form.getByLabel('案号无误的理由').fill('法院合并审理')
  await tap(form, '更正')
  await form.waitFor({ state: 'detached' })
})

step('it asks for a reason only for a fee notice that may repeat another', async () => {
  await enterEvent(page, '其他事项…')
  await page.getByRole('menuitem', { name: '收到缴费通知' }).click()
  const form = page.getByRole('form', { name: '收到缴费通知' })
  const values = { 收到日: '2026-12-29', 说明: '法院电话告知' }
  for (const [label, value] of Object.entries(values)) await fillField(form, label, value)
  const reason = form.getByLabel('另行缴费的理由')
  assert.equal(await reason.count(), 0)
  await form.locator('button[type=submit]').click()
  await sees(form, '2026-12-28 收到的一审受理费通知')
  await reason.fill('公告送达另行收费')
  await checkPage(page, 'delivery-second-fee')
  await form.locator('button[type=submit]').click()
  await form.waitFor({ state: 'detached' })
})
