// The judge confirms a paper in his own words. The officer accepts the court's operative part
// beside its paper, and the guarantor reads it.
// tests/web/test_further_orders.py runs this once for each STEP.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { showDetails } from '../case_page.js'
import { sees, tap } from '../party.js'
import { typedByUsers } from '../screen_text.js'
import { until } from '../wait.js'
import { BANK, COURT, checkPage, closeBrowser, openBrowser } from '../world.js'
import { openPage, signIn, signInPhone } from '../world.js'

const { STEP, SUIT, PASSWORD, PHONE_PASSWORD, PARTY, CASE_NUMBER, NUMBER, CODE } = process.env
const JUDGED = `/api/suits/${SUIT}/judged`
const isFurther = STEP === 'further'
const testIn = (steps, name, run) => steps.includes(STEP) && test(name, run)
const SERVED = ['data', 'further']
typedByUsers('officer', 'judge', 'feng')
const browser = await openBrowser()
after(() => closeBrowser(browser))

const openStage = async () => {
  const page = await openPage(browser, `${BANK}/suits/${SUIT}?view=course`)
  await signIn(page, 'officer', PASSWORD)
  await showDetails(page)
  return page.getByRole('region', { name: '判决', exact: true })
}

/** The paper gives thirty days and two rates, and has one sentence that cannot be read. */
const checkReadValues = async (within) => {
  const days = within.getByLabel('履行天数', { exact: true })
  await sees(within, '生效后 30 日内付清')
  assert.ok(await days.isHidden())
  assert.equal(await within.getByLabel('第 2 段的利率').inputValue(), '月利率4.5‰')
  assert.ok(await within.getByLabel(/^违约金/).isHidden())
  assert.equal(await within.getByRole('button', { name: /与草稿相同|全部支持/ }).count(), 0)
  assert.equal(
    await within.getByText('文书主文已全部读出').count(),
    0,
    'never says 「文书主文已全部读出」: one sentence is unread',
  )
  await tap(within, '修改判项')
  await days.fill('10')
  await within.locator('mark.active', { hasText: '三十日' }).waitFor()
  await sees(within.locator('[data-key="reason.days"]'), /文书写的是.*三十日/)
}

testIn(
  ['rewritten'],
  'judge and officer get the values of the paper, and answer for others',
  async () => {
    const stage = await openStage()
    await tap(stage, '登记判项')
    await checkReadValues(stage)
    await checkPage(stage.page(), 'rewritten-officer')

    const judge = await openPage(browser, `${COURT}/cases/ccb.sd/${SUIT}`)
    await signIn(judge, 'judge', PASSWORD)
    const part = judge.getByRole('region', { name: '判项', exact: true })
    await tap(part, '确认判项')
    await checkReadValues(part)
    await checkPage(judge, 'rewritten-judge')
    await tap(part, '确认判项')
    await part.locator('.sentence input:focus').waitFor()
    await part.getByRole('radio', { name: /^不影响/ }).check()
    for (const sum of ['利息', '罚息', '复利'])
      await part.getByLabel(sum, { exact: true }).fill('0')
    for (const item of [1, 2])
      await part.locator(`[data-key="priority.${item}"]`).getByLabel('不予支持').check()
    await part.getByLabel('履行天数的理由').fill('以补正裁定为准')
    await tap(part, '确认判项')
    await sees(part.getByRole('alert'), /已扣除的还款/)
    await part.getByRole('radio', { name: '没有', exact: true }).check()
    await tap(part, '确认判项')
    const isMarked = async (within) => {
      for (const words of [/^已人工核对$/, '理由：以补正裁定为准', /交还营业执照.*不影响金额/])
        await sees(within, words)
      assert.equal(
        await within.getByText('与文书主文一致').count(),
        0,
        'never says 「与文书主文一致」: the paper is in the judge’s own words',
      )
    }
    await isMarked(part)
    await until(async () => {
      const page = await stage.page().evaluate(async (url) => (await fetch(url)).text(), JUDGED)
      return page.includes('法院判项待采用')
    }, "the court's operative part")
    await stage.page().reload()
    await showDetails(stage.page())
    await isMarked(stage)
  },
)

testIn(SERVED, 'the officer reads the orders beside the data', async () => {
  const stage = await openStage()
  const page = stage.page()
  await sees(stage, isFurther ? '交还权属证书' : /^与文书主文一致$/)
  const debt = page.getByRole('region', { name: '当前欠款' })
  if (!isFurther) {
    await sees(debt, '法院已确认判项')
    assert.equal(await debt.getByRole('button', { name: '核定余额' }).count(), 0)
    await checkPage(page, 'awaits-adoption')
  }
  await tap(isFurther ? stage : debt, '采用法院判项')
  await page.waitForFunction(() => document.querySelector('.sheet-pane')?.scrollTop > 0)
  assert.ok((await stage.getByAltText('裁判文书第 2 页').boundingBox()).width > 550)
  await checkPage(page, `${STEP}-offered`)
  await stage.locator('.foot').scrollIntoViewIfNeeded()
  assert.ok((await stage.locator('aside').boundingBox()).y > 0, 'the paper stays in sight')
  await stage.locator('button[type=submit]').click()
  await sees(stage.locator('.state'), isFurther ? '另有判项' : '部分支持')
  await sees(stage, '望海街2号商铺：不予支持')
  await checkPage(page, `${STEP}-accepted`)
})

const checkGuarantor = async (page, name) => {
  await sees(page, isFurther ? '交还权属证书' : /不够的部分才由您还.*1,000\.00/)
  await sees(page, /诉讼费.*交给法院\s文书生效后\s7\s日内/)
  const text = await page.locator('body').innerText()
  assert.doesNotMatch(text, isFurther ? /合计|还清需要|1,000\.00/ : /直接找您|只找您/)
  await checkPage(page, `${STEP}-${name}`)
}

testIn(SERVED, 'the guarantor reads it on the phone', async () => {
  const page = await openPage(browser, `${BANK}/phone/suits/${SUIT}`, 360)
  await signInPhone(page, NUMBER, PHONE_PASSWORD)
  await checkGuarantor(page, 'phone')
})

testIn(SERVED, 'and at the court', async () => {
  const page = await openPage(browser, PARTY, 360)
  await page.getByLabel('案号').fill(CASE_NUMBER)
  await page.getByLabel('身份证号码').fill(NUMBER)
  await page.getByLabel('访问码').fill(CODE)
  await tap(page, '查看案件')
  await checkGuarantor(page, 'party')
  await sees(page, '拨银行电话')
  if (isFurther) return
  await sees(page, /望海街2号商铺.*法院没有支持/)
  await sees(page, '不是今天还欠的')
})
