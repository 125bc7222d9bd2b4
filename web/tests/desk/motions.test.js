// A motion on the pages: written at its suit, given back and approved in 复核, and sealed by the
// service, or in 盖章 where that has failed.
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { after, before, test } from 'node:test'
import { showDetails } from '../case_page.js'
import { bankCase } from '../cases.js'
import * as world from '../world.js'
import { callsOf, heading, narrow, press, until } from './calls.js'

const { BANK, FOLDER, checkPage, sendNow } = world
let browser, yu, feng, calls, suit

const panel = () => yu.getByRole('region', { name: '向法院申请' })
const card = (name) => yu.getByRole('article', { name })
const decision = () => feng.getByRole('region', { name: '复核决定' })
const behave = (...faults) =>
  writeFileSync(`${FOLDER}/seal.json`, JSON.stringify({ faults }), { flush: true })
const newest = async () => (await calls(`suits/${suit}/motions`)).motions[0]
const reaches = (state) => until(async () => (await newest()).state === state)
const submit = async (name) => {
  await press(card(name), '提交复核')
  await press(card(name).getByRole('form'), '提交复核')
  await card(name).getByText('待复核', { exact: true }).waitFor()
}
const approve = async () => {
  await feng.goto(`${BANK}/review`)
  await feng.locator('article.paper').first().waitFor()
  await sendNow(feng, () => feng.keyboard.press('a'))
}

before(async () => {
  browser = await world.openBrowser()
  bankCase('yu', 'list') // which looks at all loans that are due
  calls = await callsOf('yu')
  const { loans } = await calls('suits')
  const { id } = loans.find((loan) => !loan.stops && loan.sub_branch !== '白鹭支行')
  suit = (await calls('drafts', { loans: [id] })).drafts[0].reference
  bankCase('feng', 'approve', suit, '--confirm')
  bankCase('yu', 'file', suit)
  await until(async () => (await calls(`suits/${suit}`)).filed?.state === 'received')
  yu = await world.openPage(browser, `${BANK}/suits/${suit}?motion=appeal`)
  await world.signIn(yu, 'yu')
  feng = await world.openPage(browser, `${BANK}/review`)
  await world.signIn(feng, 'feng')
})
after(() => world.closeBrowser(browser))

test('a link says why its motion cannot be written yet', async () => {
  await panel().getByRole('alert').getByText('暂无法起草民事上诉状').waitFor()
})

test('it is written, given back with a reason, and approved with its paper open', async () => {
  await yu.goto(`${BANK}/suits/${suit}?motion=preservation`)
  const form = panel().getByRole('form')
  await form.locator('textarea').first().fill('尾号7731的账户')
  await checkPage(yu, 'motion-form')
  await form.locator('[type=submit]').click()
  await submit('财产保全申请书')

  await feng.reload()
  await heading(feng, '1 件待复核')
  await feng.locator('article.paper').getByText('尾号7731的账户').waitFor()
  await feng.getByRole('link', { name: /^复核\s*1/ }).waitFor()
  await checkPage(feng, 'motion-review')
  await narrow(feng, 'motion-review')
  await press(decision(), '退回')
  await decision().getByLabel('修改意见').fill('写明开户行')
  await sendNow(feng, () => press(decision().getByRole('form'), '退回'))
  await reaches('returned')

  await yu.reload()
  await card('财产保全申请书').getByText('写明开户行').first().waitFor()
  await checkPage(yu, 'motion-returned')
  await press(card('财产保全申请书'), '重新起草')
  const lines = card('财产保全申请书').locator('textarea').first()
  assert.equal(await lines.inputValue(), '尾号7731的账户')
  await lines.fill('云汀银行尾号7731的账户')
  await press(card('财产保全申请书').getByRole('form'), '重新起草')
  await submit('财产保全申请书')
  await approve()
  await reaches('received')
})

test('the service has sealed what went by itself', async () => {
  await yu.reload()
  await showDetails(yu)
  await card('财产保全申请书').getByText('已盖章').waitFor()
  const link = card('财产保全申请书').getByRole('link', { name: '财产保全申请书' })
  const pdf = await yu.request.get(BANK + (await link.getAttribute('href')))
  writeFileSync(`${FOLDER}/motion.pdf`, await pdf.body())
  const { stdout } = spawnSync('pdfsig', [`${FOLDER}/motion.pdf`], { encoding: 'utf8' })
  assert.match(stdout, /Total document signed[^]*Signature is Valid/)
  await card('财产保全申请书').getByRole('link', { name: '收件回执' }).waitFor()
})

test('a withdrawal shows the rights first, and waits in 盖章 when the service fails', async () => {
  await yu.goto(`${BANK}/suits/${suit}?motion=withdrawal`)
  await panel()
    .getByRole('form')
    .getByText(/撤诉后，.*诉讼时效/)
    .waitFor()
  await panel().getByRole('radio', { name: '双方已经达成和解' }).check()
  await checkPage(yu, 'motion-withdrawal')
  await narrow(yu, 'motion-withdrawal')
  await panel().getByRole('form').locator('[type=submit]').click()
  await submit('撤诉申请书')
  behave({ do: 'error' })
  await approve()
  await until(async () => (await newest()).note)
  behave()

  await yu.goto(`${BANK}/seals`)
  await heading(yu, '1 份申请待盖章并提交法院')
  await card('撤诉申请书').getByText('签章服务拒绝盖章').waitFor()
  await checkPage(yu, 'motion-seals')
  await press(card('撤诉申请书'), '加盖电子印章')
  await press(card('撤诉申请书').getByRole('form'), '加盖电子印章')
  await card('撤诉申请书').getByText('已盖章', { exact: true }).waitFor()
  await press(card('撤诉申请书'), '提交法院')
  await sendNow(yu, () => press(card('撤诉申请书').getByRole('form'), '提交法院'))
  await reaches('accepted')
  await heading(yu, '暂无待盖章的材料')
})
