// What it costs to sue loans that were recorded on time. tests/web/test_punctual_loans.py runs this
// twice: for the suits, and weeks later for the applications for enforcement. Signing in is not
// counted, and nobody opens a page by its address.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { countInputs } from '../case_page.js'
import { fill } from '../forms.js'
import { sees, tap } from '../party.js'
import { until } from '../wait.js'
import * as world from '../world.js'

const { BANK, COURT, checkPage, heldActs } = world
const { STAGE, PASSWORD, NOW_S } = process.env
const COUNT = Number(process.env.COUNT)
const INPUTS_MAX = { bank: 35, clerk: 10 }
const MANY = { timeout: 600_000 }
const browser = await world.openBrowser()
after(() => world.closeBrowser(browser))

const openDesk = async (url, user) => {
  const page = await world.openPage(browser, url)
  await page.setViewportSize({ width: 1366, height: 768 })
  await page.clock.install({ time: NOW_S * 1000 })
  await world.signIn(page, user, PASSWORD)
  await page.locator('input[name=password]').waitFor({ state: 'hidden' })
  return page
}
const menu = (page, name) => tap(page.getByRole('navigation', { name: '主菜单' }), name)
const ask = (page, path) => page.evaluate(async (to) => (await fetch(`/api/${to}`)).json(), path)
const sendHeldActs = async (page) => {
  await heldActs(page).getByText('秒后发出').first().waitFor()
  await page.clock.fastForward(10_000)
}

const costs = { bank: 0, clerk: 0 }
const step = async (side, name, page, job) => {
  const inputs = await countInputs(page, job).catch(async (error) => {
    console.log(await page.locator('body').innerText())
    throw error
  })
  console.log(`${String(inputs).padStart(3)} ${name}`)
  assert.ok(inputs > 0, `${name} was counted`)
  costs[side] += inputs
}

const draft = async (officer) => {
  await menu(officer, '诉讼案件')
  await tap(officer, /^待起诉/)
  await sees(officer, `共 ${COUNT} 件`)
  await officer.getByLabel('全选当前列出的可起草的贷款').check()
  await tap(officer, '生成起诉材料')
  await officer.getByText(`已生成 ${COUNT} 件，待复核`).waitFor(MANY)
}

const review = async (reviewer) => {
  const { close, usual } = await ask(reviewer, 'reviews')
  assert.deepEqual(
    close.rows.flatMap(({ marks }) => marks).filter((mark) => !/greatest|chance/.test(mark)),
    [],
    'only the sample needs a close review',
  )
  const decision = reviewer.getByRole('region', { name: '复核决定' })
  for (const { borrower } of close.rows) {
    await decision.getByRole('heading', { name: borrower }).waitFor()
    await tap(decision, /^批准/)
  }
  await sendHeldActs(reviewer)
  await tap(reviewer, `批准这 ${usual.n} 件`)
  await fill(reviewer.locator('.together'), {})
  await sendHeldActs(reviewer)
  await until(async () => !(await ask(reviewer, 'reviews')).usual.n, 'the approvals')
}

const file = async (officer) => {
  await tap(officer, /^批量立案/)
  await tap(officer, `向法院提交 ${COUNT} 件`)
  await sendHeldActs(officer)
}

const register = async (clerk) => {
  await tap(clerk, '批量登记')
  await sees(clerk, `${COUNT} 件无提示`)
  await tap(clerk, '抽取样本')
  await sees(clerk, '已登记 0 件')
  const [{ samples, rest }] = (await ask(clerk, 'batches')).batches
  await tap(clerk, '审查抽中的申请')
  for (const { reference } of samples) {
    await clerk.getByText(`编号 ${reference}`, { exact: true }).waitFor()
    await tap(clerk, /^登记立案/)
  }
  await clerk.waitForURL('**/batches')
  await sendHeldActs(clerk)
  await tap(clerk, `登记其余 ${rest.length} 件`)
  await sendHeldActs(clerk)
  await sees(clerk, '暂无可批量登记的申请')
}

const pay = async (officer) => {
  await menu(officer, '诉讼费用')
  await officer.getByRole('heading', { name: `${COUNT} 笔` }).waitFor()
  await officer.getByLabel('全选', { exact: true }).check()
  await tap(officer, '登记缴费')
  await fill(officer, { 凭证号: '记-0601' })
  await sees(officer, `已登记 ${COUNT} 笔`)
}

const playSuits = async () => {
  const officer = await openDesk(BANK, 'officer')
  await until(async () => (await ask(officer, 'suits')).loans.length === COUNT, 'the screening')
  await step('bank', '生成起诉材料', officer, () => draft(officer))
  const reviewer = await openDesk(BANK, 'reviewer')
  await step('bank', '复核', reviewer, () => review(reviewer))
  await reviewer.context().close()
  await step('bank', '提交法院', officer, () => file(officer))

  const clerk = await openDesk(COURT, 'clerk')
  const isChecked = (row) => row.is_compared && row.verified === row.evidence
  const received = await until(
    async () => {
      const { filings } = await ask(clerk, 'inbox?view=decide')
      return filings.filter(isChecked).length === COUNT && filings
    },
    'the verified suits',
    MANY.timeout,
  )
  assert.deepEqual(
    received.flatMap(({ hints }) => hints),
    [],
  )
  await clerk.reload()
  await step('clerk', '登记立案', clerk, () => register(clerk))
  await until(async () => (await ask(clerk, 'pretrial')).total === COUNT, 'the case numbers')
  await until(async () => (await ask(officer, 'fees')).due.length === COUNT, 'the fees')
  await step('bank', '登记缴费', officer, () => pay(officer))
}

const playApplications = async () => {
  const clerk = await openDesk(COURT, 'clerk')
  await step('clerk', '登记申请执行', clerk, async () => {
    await menu(clerk, '在办案件')
    await tap(clerk, `执行申请 ${COUNT}`)
    await clerk.getByLabel('选择本页全部申请').check()
    await checkPage(clerk, 'punctual-applications')
    await tap(clerk, `登记申请执行 ${COUNT} 件`)
    await sees(clerk, `已登记 ${COUNT} 件。`)
    await sees(clerk, '暂无待登记的执行申请')
  })
}

test(`${COUNT} ${STAGE} take no more inputs than allowed`, async () => {
  await (STAGE === 'suits' ? playSuits() : playApplications())
  for (const [side, inputs] of Object.entries(costs))
    assert.ok(inputs <= INPUTS_MAX[side], `the ${side} needs ${inputs} inputs`)
})
