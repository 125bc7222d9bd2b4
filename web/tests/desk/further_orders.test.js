// The officer accepts the court's operative part beside its paper, and the guarantor reads it.
// tests/web/test_further_orders.py runs this once for each STEP.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sees, tap } from '../party.js'
import { typedByUsers } from '../screen_text.js'
import { BANK, checkPage, closeBrowser, openBrowser } from '../world.js'
import { openPage, signIn, signInPhone } from '../world.js'

const { STEP, SUIT, PASSWORD, PHONE_PASSWORD, PARTY, CASE_NUMBER, NUMBER, CODE } = process.env
const isFurther = STEP === 'further'
typedByUsers('officer', 'feng')
const browser = await openBrowser()
after(() => closeBrowser(browser))

test('the officer reads the orders beside the data', async () => {
  const page = await openPage(browser, `${BANK}/suits/${SUIT}?view=course`)
  await signIn(page, 'officer', PASSWORD)
  const stage = page.getByRole('region', { name: '判决', exact: true })
  await page.waitForFunction(() => document.querySelector('.sealed')?.scrollTop > 0)
  assert.ok((await stage.getByAltText('裁判文书第 2 页').boundingBox()).width > 550)
  if (isFurther) await stage.locator('mark', { hasText: '交还权属证书' }).waitFor()
  else await sees(stage, '逐字比对，两者一致')
  await checkPage(page, `${STEP}-offered`)
  await tap(stage, '采用法院判项')
  await stage.getByLabel('履行天数').focus()
  assert.ok((await stage.locator('.sealed').boundingBox()).y > 0, 'the paper stays in sight')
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

test('the guarantor reads it on the phone', async () => {
  const page = await openPage(browser, `${BANK}/phone/suits/${SUIT}`, 360)
  await signInPhone(page, NUMBER, PHONE_PASSWORD)
  await checkGuarantor(page, 'phone')
})

test('and at the court', async () => {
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
