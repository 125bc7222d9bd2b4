// Decisions that need no thought are entered in a few inputs. tests/web/test_granted_claims.py runs
// this.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, afterEach, test } from 'node:test'
import { countInputs, desk, enterEvent, eventRow, fromMenu } from '../case_page.js'
import { fill, fillField } from '../forms.js'
import { sees, tap } from '../party.js'
import { typedByUsers } from '../screen_text.js'
import { until } from '../wait.js'
import { BANK, FOLDER, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const CASES = JSON.parse(process.env.CASES)
const [DECIDED, RECEIVED] = ['2026-07-06', '2026-07-09']
const INPUTS_MAX = 3
typedByUsers('officer')
const browser = await openBrowser()
after(() => closeBrowser(browser))

const page = await openPage(browser, BANK)
await page.setViewportSize({ width: 1366, height: 768 })
await signIn(page, 'officer', process.env.PASSWORD)
await page.getByRole('button', { name: '退出' }).waitFor()

afterEach(async (t) => t.passed || console.log(await page.locator('main').innerText()))

const form = page.locator('.beside-paper form')
const summary = form.getByRole('region', { name: '将登记的判项' })
const next = page.getByRole('region', { name: '下一步', exact: true })
const open = (name) => page.goto(`${BANK}/suits/${CASES[name].suit}?view=course`)
const paper = (name) => ({
  name: '文书.pdf',
  mimeType: 'application/pdf',
  buffer: readFileSync(`${FOLDER}/${name}.pdf`),
})
const proposes = (field) => until(async () => (await field.inputValue()) === DECIDED, 'the date')
const openFields = () =>
  form.locator('[data-key]:visible').evaluateAll((all) => all.map((one) => one.dataset.key))
const confirm = async () => {
  await form.locator('button[type=submit]').click()
  await form.waitFor({ state: 'detached' })
}
const assertFewInputs = async (name, job) => {
  const inputs = await countInputs(page, job)
  console.log(`${name}: ${inputs} inputs`)
  assert.ok(inputs <= INPUTS_MAX, `${inputs} inputs`)
}
const draftApplication = async () => {
  await tap(next, '起草执行申请书')
  await desk(page).locator('button[type=submit]').click()
  await sees(page.getByRole('article', { name: '执行申请书' }), '提交复核')
}

test('one form takes the three days, and the granted claim then needs one click', async () => {
  const { borrower } = CASES.instalments
  await open('instalments')
  await enterEvent(page, '收到判决书')
  await fillField(desk(page), '上传文书', paper('instalments'))
  await proposes(desk(page).getByLabel('判决日'))
  await fillField(desk(page), '本行收到日', RECEIVED)
  await fillField(desk(page), '本行的送达方式', '邮寄')
  await fillField(desk(page), `${borrower}的送达日`, '2026-07-10')
  await fillField(desk(page), `${borrower}的送达方式`, '邮寄')
  await checkPage(page, 'granted-days')
  await assertFewInputs('with the days', async () => {
    await fill(desk(page), {})
    await sees(summary, /本金 430,153.80 元，利息 24,529.35 元.*利息计至2026年2月28日/)
    await sees(summary, '按合同约定计算，含复利，计至实际清偿之日')
    await sees(summary, '生效后 10 日内付清')
    assert.deepEqual(await openFields(), [])
    await page.getByAltText('裁判文书第 1 页').waitFor()
    await checkPage(page, 'granted-summary')
    await confirm()
  })
  await sees(eventRow(page, '法院作出判决'), DECIDED)
  await sees(page.locator('.state'), '全部支持')
  await draftApplication()
})

test('beside a stored receipt, the paper gives the date', async () => {
  await open('notes')
  await sees(eventRow(page, '判项待登记'), '日期不详')
  await fromMenu(page, '登记进展', '登记判项')
  await proposes(page.getByLabel('判决日'))
  await checkPage(page, 'granted-date')
  await tap(page, '取消')
  await page.goto(`${BANK}/suits/${CASES.notes.suit}?view=course&enter=judgment`)
  await proposes(page.getByLabel('判决日'))
  await assertFewInputs('after a receipt', async () => {
    await tap(page, '保存日期，核对判项')
    await sees(summary, '本金 724,976.10 元')
    assert.deepEqual(await openFields(), [])
    await confirm()
  })
  await sees(page, '保存日期，核对判项') // The next case has opened.
  await open('notes')
  await enterEvent(page, '判决或调解书生效', { 生效日: '2026-07-28', 说明: '法院告知' })
  await draftApplication()
})

test('without a paper the date is asked for, and a changed value stays in sight', async () => {
  await page.goto(`${BANK}/suits/${CASES.unserved.suit}?view=course&enter=judgment`)
  const entry = page.locator('.entry')
  await sees(entry, '待填写：判决日')
  await fill(entry, { 判决日: '2026-07-10' })
  await sees(entry, `晚于已登记的送达日或生效日 ${RECEIVED}`)
  await fill(entry, { 判决日: DECIDED })
  await tap(form, '全部支持')
  await tap(form, '修改判项')
  await fillField(form, '本金', '400000')
  await sees(summary, '本金 400,000.00 元')
  await checkPage(page, 'granted-unfolded')
  await page.reload()
  await assertFewInputs('without a paper', async () => {
    await tap(form, '全部支持')
    await sees(summary, '本金 430,153.80 元')
    assert.deepEqual(await openFields(), ['days'])
    await fillField(form, '履行天数', '10')
    await sees(summary, '生效后 10 日内付清')
    await checkPage(page, 'granted-stated')
    await confirm()
  })
})

test('a plain settlement is wholly read, and nothing calls it a judgment', async () => {
  await open('settled')
  await enterEvent(page, '收到调解书')
  await fillField(desk(page), '上传文书', paper('settled'))
  await proposes(desk(page).getByLabel('调解书落款日'))
  await fill(desk(page), { 本行签收日: RECEIVED, [`${CASES.settled.borrower}签收日`]: RECEIVED })
  await sees(summary, '2026年8月14日前一次付清 84,000.00 元')
  await sees(form, '文书主文已全部读出')
  assert.ok(!(await openFields()).includes('on_default'))
  await checkPage(page, 'granted-settlement')
  // Several instalments need 任一期未付 also where no check answers, as before a paper is chosen.
  await page.route('**/judged/reading', () => undefined)
  await tap(form, '修改判项')
  const plan = form.locator('[data-key=instalments] textarea')
  const asRead = await plan.inputValue()
  await plan.fill('2026-08-14 42000\n2026-09-14 42000')
  await sees(form, '还有 1 项待填写')
  await page.unroute('**/judged/reading')
  await plan.fill(asRead)
  await confirm()
  await sees(page.locator('#case-side'), '按调解书计算')
  await sees(page.locator('.timeline'), '2026年7月6日')
  assert.doesNotMatch(await page.locator('#case-side').innerText(), /判决/)
  await checkPage(page, 'granted-settled')
  await draftApplication()
})
