// Many applications for enforcement, and judgments in a row. tests/web/test_enforce_together.py runs
// this. Each part continues where the one before has ended.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { fill, fillField } from '../forms.js'
import { sees } from '../party.js'
import { typedByUsers } from '../screen_text.js'
import { reloadUntil } from '../wait.js'
import { BANK, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'

const { AWAITING, FOLDER, OFFICER, REVIEWER } = process.env
typedByUsers('yu', 'feng')
const browser = await openBrowser()
after(() => closeBrowser(browser))

let inputs = 0
/** Counts each click, and each field that is typed into or given a file. */
const enter = async (path, user, password) => {
  const page = await openPage(browser, BANK + path)
  await page.setViewportSize({ width: 1366, height: 768 })
  await signIn(page, user, password)
  await page.exposeFunction('countInput', () => inputs++)
  const listen = () => {
    const typed = new WeakSet()
    addEventListener('pointerdown', () => window.countInput(), true)
    const count = ({ target }) => {
      if (/radio|checkbox/.test(target.type) || typed.has(target)) return
      typed.add(target)
      window.countInput()
    }
    addEventListener('input', count, true)
  }
  await page.addInitScript(listen)
  await page.evaluate(listen)
  return page
}
const officer = await enter('/suits?stage=enforceable', 'yu', OFFICER)
const reviewer = await enter('/today', 'feng', REVIEWER)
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
const region = (page, name) => page.getByRole('region', { name, exact: true })
const button = (within, name) => within.getByRole('button', { name, exact: true })
const bar = region(officer, '批量移交')
const uncounted = async (job) => {
  const before = inputs
  await job()
  inputs = before
}
const RECEIPT = {
  法院收件日: new Date(Date.now() + 8 * 3600e3).toISOString().slice(0, 10),
  收件凭证: {
    name: '收件凭证.pdf',
    mimeType: 'application/pdf',
    buffer: readFileSync(`${FOLDER}/收件凭证.pdf`),
  },
}

part('the ticked cases are drafted once, and one says why it is not', async () => {
  await sees(officer, '共 34 件')
  await officer.getByLabel('全选当前列出的案件').check()
  assert.equal(await button(bar, '下载执行材料').count(), 0)
  await button(bar, '起草执行申请书').click()
  await bar.getByText('已提交复核 32 件，1 件无需办理，1 件未提交复核').waitFor()
  await sees(bar, /严英春：受诉法院未登记/)
  await sees(bar, /同案合同 AJ-101B? 的申请书已包括本笔贷款/)
  await checkPage(officer, 'together-drafted')
  await uncounted(() => button(bar, '起草执行申请书').click())
  await bar.getByText('已提交复核 0 件，33 件无需办理，1 件未提交复核').waitFor()
})

part('no application with an unconfirmed warning is approved', async () => {
  await reviewer.getByRole('navigation', { name: '主菜单' }).getByText('复核').click()
  await reviewer.getByRole('link', { name: '批量批准执行申请' }).click()
  const warnings = region(reviewer, '待确认的提醒')
  await warnings.waitFor()
  assert.ok(await button(reviewer, '批准 0 件').isDisabled())
  const row = reviewer.getByRole('row', { name: '孔桂国' })
  assert.match(await row.innerText(), /申请执行的总额 103,000\.00元[^]*何芳文的保证方式不详/)
  const labels = warnings.locator('label').filter({ hasNotText: '何芳文' })
  for (const label of await labels.all()) await label.click()
  await checkPage(reviewer, 'together-review')
  await button(reviewer, '批准 31 件').click()
  await sees(reviewer, '另有 1 件的提醒未确认')
  await button(reviewer, '批准 31 件').click()
  await reviewer.getByText('已批准 31 件').waitFor()
})

part('one archive and one receipt serve all that were downloaded', async () => {
  // The cases were ticked before their approval, and the page is not loaded again.
  const saved = officer.waitForEvent('download')
  await button(bar, '下载执行材料').click()
  await (await saved).saveAs(`${FOLDER}/执行材料.zip`)
  await sees(bar, '已下载 31 件')
  await sees(bar, '申请书当前状态为“待复核”')
  await uncounted(async () => {
    await region(reviewer, '待确认的提醒').getByLabel('何芳文').check()
    await button(reviewer, '批准 1 件').click()
    await button(reviewer, '批准 1 件').click()
    await sees(reviewer, '已批准 1 件')
  })
  await sees(bar, '案件分属不同法院')
  assert.ok(await button(bar, '登记窗口提交').isDisabled())
  const elsewhere = officer.getByRole('row', { name: '常远山' }).getByRole('checkbox')
  await uncounted(() => elsewhere.press('Space'))
  await button(bar, '登记窗口提交').click()
  await checkPage(officer, 'together-hand-in')
  await fill(bar, RECEIPT)
  await bar.getByText('已登记 30 件，1 件无需办理，2 件未登记').waitFor()
  await sees(bar, '孔桂国：尚未下载执行材料')
  console.log(`thirty applications: ${inputs} inputs`)
  assert.ok(inputs <= 20, `${inputs} inputs`)
})

part('the next step of an approved application is to hand it in', async () => {
  await bar.getByRole('link', { name: '孔桂国' }).click()
  const next = region(officer, '下一步')
  await button(next, '登记窗口提交').waitFor()
  const filled = officer.locator('main .el-button--primary:not(.is-link)')
  assert.deepEqual(await filled.allInnerTexts(), ['登记窗口提交'])
  await button(next, '下载执行材料').waitFor()
  await checkPage(officer, 'together-next-step')
  await button(next, '登记窗口提交').click()
  await fill(next, RECEIPT)
  await sees(officer, '已在窗口提交')
})

const runsUntilPaid = async () => {
  await fillField(form, '后续利息计至', '实际清偿之日')
  await fillField(form, '一年的计息天数', '360')
}
const form = officer.getByRole('form', { name: '登记判项' })
const enterPlainJudgment = async (borrower, chooseInterest) => {
  await form
    .getByRole('radiogroup', { name: borrower })
    .or(form.getByLabel(borrower))
    .first()
    .waitFor()
  inputs = 0
  await fillField(form, '本金', '100000')
  await fillField(form, '利息', '3000')
  assert.equal(await form.getByLabel('罚息', { exact: true }).inputValue(), '')
  await button(form, '以上空白金额均填 0').click()
  await fillField(form, '计息截止日', '2026-10-31')
  assert.doesNotMatch(await form.locator('[data-key="runs_until"]').textContent(), /选填/)
  await chooseInterest()
  await fillField(form, '履行天数', '10')
  await fillField(form, borrower, '还款')
  await form.getByRole('group', { name: '还款是否已扣除' }).waitFor()
  await sees(form, '还有 1 项待填写')
  await fillField(form, '已扣除的还款', '没有')
  await checkPage(officer, `together-judgment-${inputs}`)
  await form.locator('button[type=submit]').click()
  console.log(`a plain judgment: ${inputs} inputs`)
  assert.ok(inputs <= 12, `${inputs} inputs`)
}

part('a plain judgment is short, and the next one opens', async () => {
  await officer.goto(`${BANK}/suits/${AWAITING}?view=course&enter=judgment`)
  await reloadUntil(officer, form)
  await sees(form, '“不含复利”按台账的年利率9%计算')
  await enterPlainJudgment('许秀玉', async () => {
    await fillField(form, '后续利息', '不含复利')
    await runsUntilPaid()
  })
  await sees(form, '已登记许秀玉的判项。本件：沈立，尚余 2 件')
  await enterPlainJudgment('沈立', async () => {
    await fillField(form, '后续利息', '按另定的年利率')
    await button(form, '填入台账的年利率9%').click()
    await runsUntilPaid()
  })
  await sees(form, '本件：邵文海')
  assert.doesNotMatch(await form.innerText(), /不含复利/)
  await enterPlainJudgment('邵文海', () => fillField(form, '后续利息', '不再计息'))
  await form.waitFor({ state: 'detached' })
  await sees(officer, '判项已登记')
})
