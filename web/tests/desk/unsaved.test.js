// What staff have typed or uploaded survives a look at another page and an undo. It never turns up
// in another item's form, nor for the next person who signs in. All people are invented.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { desk, enterEvent } from '../case_page.js'
import { addStaff } from '../filer.js'
import { openProgressTable, progressTable } from '../progress_table.js'
import { typedByUsers } from '../screen_text.js'
import { BANK, COURT, checkPage, heldActs, openPage, sendNow, signIn } from '../world.js'
import { SCAN, approve, atStage, clerk as command, day, fileSuit } from './mending.js'
import { must, now, press, until } from './mending.js'
import { feng, goTo, playRows, yu } from './rows.js'

typedByUsers('own-clerk', 'own-judge', 'pdf', 'csv')
const SECRET = '林晓蓝称已还五千元'
const { heard, waiting, drafted } = playRows([], ['heard', 'waiting', 'drafted'])
let clerk, judge

const staff = async (role, person) => {
  const password = addStaff(`own-${role}`, '鲁9902', role, person)
  const page = await openPage(yu.context().browser(), `${COURT}/cases`, 1366)
  await signIn(page, `own-${role}`, password)
  await page.locator('dialog[open]').waitFor({ state: 'hidden' })
  return page
}
const menu = (page) => page.getByRole('navigation', { name: '主菜单' })
const sheet = (page) => page.locator('form.sheet')
/** Opens the menu's page, and returns by the browser's Back button. */
const lookAt = async (page, name) => {
  const heading = await page.locator('h1').first().elementHandle()
  await menu(page).getByRole('link', { name }).click()
  await heading.waitForElementState('hidden')
  await page.goBack()
}
const holds = (field, value) => until(async () => (await field.inputValue()) === value, value)
const openCase = async (page, { reference }) => {
  await page.goto(`${BANK}/suits/${reference}?view=course`)
  await page.locator('.timeline').waitFor()
}
const memoBox = (page) => page.getByLabel('备注', { exact: true })

test('three suits are drafted, two are filed, and one is registered', async () => {
  for (const loan of [heard, waiting, drafted])
    loan.reference = (await must('yu', `suits/${loan.id}/draft`, {})).reference
  for (const { reference } of [heard, waiting]) {
    await approve(reference)
    await fileSuit(reference)
    await atStage(reference, 'review')
  }
  command('accept', heard.reference)
  await until(async () => (await must('yu', `suits/${heard.reference}`)).filed.case_number)
  ;[clerk, judge] = [await staff('clerk', '钟衡'), await staff('judge', '傅嘉懿')]
})

test('an unfinished import lists its files, and a further scan joins them', async () => {
  const listed = () => yu.locator('.files li span').allInnerTexts()
  const lists = async (...names) => {
    await until(async () => (await listed()).join() === names.join(), names.join())
    await yu.getByRole('button', { name: '预览导入结果' }).waitFor()
    await press(yu, '1 选择文件')
  }
  const scans = (...numbers) => numbers.map((n) => ({ ...SCAN, name: `${n}.pdf` }))
  const add = (files) => yu.locator('input[type=file]').setInputFiles(files)
  const text = '合同编号,借款人,本金余额\n1001,周明,5000\n'
  await yu.goto(`${BANK}/suits/import`)
  await add([{ name: '贷款.csv', mimeType: 'text/csv', buffer: Buffer.from(text) }, ...scans(1, 2)])
  await lists('贷款.csv', '1.pdf', '2.pdf')
  await lookAt(yu, '待办事项')
  await lists('贷款.csv', '1.pdf', '2.pdf')
  await add(scans(3))
  await lists('贷款.csv', '1.pdf', '2.pdf', '3.pdf')
  await yu.reload()
  await lists('贷款.csv', '1.pdf', '2.pdf', '3.pdf')
  await add(scans(1))
  await lists('贷款.csv', '2.pdf', '3.pdf', '1.pdf')
  await checkPage(yu, 'unsaved-import')
  await press(yu.locator('.files li', { hasText: '2.pdf' }), '移除')
  await lists('贷款.csv', '3.pdf', '1.pdf')
  await press(yu, '放弃本次上传')
  await yu.getByText('将表格和扫描件拖至此处').waitFor()
})

test("a memo and an open form stay with their case, until they're saved or cancelled", async () => {
  await openCase(yu, heard)
  await memoBox(yu).fill(SECRET)
  await enterEvent(yu, '收到开庭传票')
  await desk(yu).getByLabel('时间').fill('9:40')
  await desk(yu).locator('input[type=file]').setInputFiles(SCAN)
  await goTo(yu, `/suits/${waiting.reference}?view=course`)
  await yu.getByText(waiting.no).first().waitFor()
  assert.equal(await memoBox(yu).inputValue(), '')
  assert.equal(await desk(yu).locator('form').count(), 0)
  await goTo(yu, `/suits/${heard.reference}?view=course`)
  await holds(memoBox(yu), SECRET)
  await holds(desk(yu).getByLabel('时间'), '9:40')
  await desk(yu).getByText(SCAN.name).waitFor()
  const stored = await yu.evaluate(() =>
    JSON.stringify([{ ...localStorage }, { ...sessionStorage }]),
  )
  assert.ok(!stored.includes(SECRET))

  await press(desk(yu), '取消')
  await press(yu, '添加备注')
  await holds(memoBox(yu), '')
  await goTo(yu, '/today')
  await now(yu).waitFor({ state: 'detached' })
  await goTo(yu, `/suits/${heard.reference}?view=course`)
  await holds(memoBox(yu), '')
  await enterEvent(yu, '收到开庭传票')
  await holds(desk(yu).getByLabel('时间'), '')
})

test("the header's box of 全部 leads to the suits too", async () => {
  await yu.goto(`${BANK}/suits?view=all`)
  await yu.getByLabel('全选当前列出的可起草的贷款').check()
  await checkPage(yu, 'all-loans-chosen')
  await yu.getByRole('button', { name: '改选列出的 3 件案件' }).click()
  await yu.getByRole('button', { name: '登记进展' }).waitFor()
  assert.ok(await yu.getByLabel('全选当前列出的案件').isChecked())
})

test('a pasted list stays in its table', async () => {
  const line = `${heard.no} ${day(-30)}`
  await yu.goto(`${BANK}/suits?view=all`)
  await yu.getByRole('row', { name: /民初/ }).getByRole('checkbox').check()
  await openProgressTable(yu, '收到开庭传票')
  await progressTable(yu).getByLabel('粘贴清单').fill(line)
  await progressTable(yu)
    .getByLabel(/ 法庭$/)
    .fill('第七法庭')
  await lookAt(yu, '待办事项')
  await holds(progressTable(yu).getByLabel('粘贴清单'), line)
  await holds(progressTable(yu).getByLabel(/ 法庭$/), '第七法庭')
  await progressTable(yu).getByText('已对应 1 行').waitFor()
})

test("a reviewer's comment survives a look and an undo", async () => {
  await feng.goto(`${BANK}/review?suit=${drafted.reference}`)
  await press(feng, /^退回/)
  await feng.getByLabel('修改意见').fill(SECRET)
  await lookAt(feng, '待办事项')
  await holds(feng.getByLabel('修改意见'), SECRET)
  await press(feng, /^退回/)
  await press(heldActs(feng), '撤销')
  await holds(feng.getByLabel('修改意见'), SECRET)
})

test('a request to supplement comes back after its undo', async () => {
  await clerk.goto(`${COURT}/filings/ccb.sd/${waiting.reference}`)
  await press(clerk, '要求补正')
  const last = sheet(clerk).locator('.el-checkbox').last()
  await last.click()
  await clerk.getByLabel('补充说明').fill(SECRET)
  await clerk.getByLabel('期限（日）').fill('12')
  await press(sheet(clerk), '发出')
  await clerk.waitForURL((url) => !url.pathname.includes(waiting.reference))
  await press(heldActs(clerk), '撤销')
  await holds(clerk.getByLabel('补充说明'), SECRET)
  assert.equal(await clerk.getByLabel('期限（日）').inputValue(), '12')
  assert.ok(await last.locator('input').isChecked())
  await checkPage(clerk, 'unsaved-supplement')

  await press(sheet(clerk), '取消')
  await press(clerk, '要求补正')
  assert.equal(await clerk.getByLabel('补充说明').inputValue(), '')
})

test('a docket step keeps its file, and one that was sent does not come back', async () => {
  await clerk.goto(`${COURT}/cases/ccb.sd/${heard.reference}`)
  await press(clerk, '补录流程节点')
  await sheet(clerk)
    .getByLabel(/^流程节点/)
    .selectOption('notice')
  await sheet(clerk).getByLabel(/^说明/).fill(SECRET)
  await sheet(clerk).locator('input[type=file]').setInputFiles(SCAN)
  await sheet(clerk).getByText(SCAN.name).waitFor()
  await lookAt(clerk, '在办案件')
  await holds(sheet(clerk).getByLabel(/^说明/), SECRET)
  await sheet(clerk).getByText(SCAN.name).waitFor()

  await sheet(clerk)
    .getByLabel(/^流程节点/)
    .selectOption('assigned')
  await sheet(clerk)
    .getByLabel(/^承办法官/)
    .selectOption('傅嘉懿')
  await sendNow(clerk, () => press(sheet(clerk), /^登记$/))
  await clerk.getByRole('region', { name: '流程记录' }).getByText('傅嘉懿').waitFor()
  await lookAt(clerk, '在办案件')
  await press(clerk, '补录流程节点')
  assert.equal(
    await sheet(clerk)
      .getByLabel(/^流程节点/)
      .inputValue(),
    '',
  )
})

test('an unsaved finding survives a look at 被告材料', async () => {
  await judge.goto(`${COURT}/cases/ccb.sd/${heard.reference}/contest`)
  const issue = judge.locator('details', { hasText: '对原告主张的认定' }).first()
  await issue.evaluate((details) => (details.open = true))
  await issue.getByLabel('予以认定').check()
  await issue.getByLabel('理由').fill(SECRET)
  await press(judge, '被告材料')
  await issue.waitFor({ state: 'detached' })
  await press(judge, '争议焦点')
  await holds(issue.getByLabel('理由'), SECRET)
  await issue.getByText('未保存').waitFor()
  assert.equal(await judge.getByRole('radio', { checked: true }).count(), 1)
  await issue.scrollIntoViewIfNeeded()
  await checkPage(judge, 'unsaved-finding')
  await press(issue, '保存认定')
  await issue.getByText('已保存').waitFor({ state: 'attached' })
})

test('the next person finds nothing, however he takes over the browser', async () => {
  const leaveMemo = async (page) => {
    await openCase(page, heard)
    await memoBox(page).fill('不给别人看')
    await menu(page).getByRole('link', { name: '待办事项' }).click()
    await now(page).waitFor({ state: 'detached' })
  }
  const findsNothing = async (page, role) => {
    await page.locator('header .role', { hasText: role }).waitFor()
    await page.locator('main h1').waitFor()
    await goTo(page, `/suits/${heard.reference}?view=course`)
    await page.locator('.timeline').waitFor()
    assert.equal(await memoBox(page).inputValue(), '')
  }
  await leaveMemo(yu)
  await press(yu, '退出')
  await signIn(yu, 'feng')
  await findsNothing(yu, '复核')

  await leaveMemo(yu)
  const otherTab = await yu.context().newPage()
  await otherTab.goto(BANK)
  await press(otherTab, '退出')
  await signIn(otherTab, 'yu')
  await findsNothing(yu, '经办')
})
