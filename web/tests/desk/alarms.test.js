// The operator lands on 告警 and sees no loan; an alarm comes while he looks, and the chief notes it.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { BANK, checkPage, closeBrowser, openBrowser, openPage, signIn } from '../world.js'
import { callsOf, heading, press } from './calls.js'

let browser, page
before(async () => {
  browser = await openBrowser()
  page = await openPage(browser, BANK)
})
after(() => closeBrowser(browser))

const entries = (at) =>
  at.getByRole('navigation', { name: '主菜单' }).locator('a > span:first-child').allTextContents()
const REFUSED = '拒收了含密码、验证码等内容的数据'

test('the operator has alarms and indicators, and no way to a loan', async () => {
  await signIn(page, 'ren')
  const list = page.getByRole('navigation', { name: '告警' })
  await list.getByRole('button', { name: /到期：安全评估/ }).waitFor()
  const fields = { contract_no: 'HT-1', password: 'not for the bank' }
  const item = { event_number: 'S1', source: 'core', kind: 'loan.status', matter: 'HT-1', fields }
  const headers = { 'Content-Type': 'application/json' }
  const body = JSON.stringify(item)
  await fetch(`${process.env.PUSH}/v1/evidence`, { method: 'POST', headers, body })
  await page.getByRole('link', { name: /^数据/ }).waitFor()
  assert.deepEqual(await entries(page), [
    '告警',
    '待办事项',
    '数据',
    '工单',
    '人员与权限',
    '合规对照',
  ])
  assert.equal(await page.getByRole('search').count(), 0)
  await page.getByRole('region', { name: '运行指标' }).getByText('用户数').waitFor()
  await checkPage(page, 'alarms')
  await list.getByRole('button', { name: REFUSED }).waitFor()
  await page.setViewportSize({ width: 390, height: 844 })
  await checkPage(page, 'alarms-390')
})

test('a link leads the chief to its alarm, which his note ends', async () => {
  const chief = await openPage(browser, `${BANK}/alarms?code=secret_refused`)
  await signIn(chief, 'lu')
  const one = chief.getByRole('article')
  await one.getByRole('heading', { name: REFUSED }).waitFor()
  assert.deepEqual(await entries(chief), [
    '报表',
    '待办事项',
    '诉讼案件',
    '诉讼费用',
    '通知函件',
    '工单',
    '告警',
    '合规对照',
    '人员与权限',
    '设置',
  ])
  await press(one, '登记处理情况')
  await one.getByLabel('处理情况', { exact: true }).fill('已请核心系统去掉这一列')
  await press(one, '登记处理情况')
  await chief.getByText(`已登记：${REFUSED}`).waitFor()
  await chief.getByRole('button', { name: REFUSED }).waitFor({ state: 'detached' })
})

test('a note on any other stands in its story, and bad ones are refused', async () => {
  const lu = await callsOf('lu')
  const note = { code: 'expiring', subject: 'expires_seconds:安全评估', reason: '<b>已约评估</b>' }
  assert.equal((await lu('alarms/note', { ...note, reason: ' ' })).code, 'GZ_MALFORMED')
  assert.equal((await lu('alarms/note', { ...note, code: 'secret_refused' })).status, 404)
  assert.equal((await lu('alarms/note', note)).status, 200)
  await page.goto(`${BANK}/alarms?code=expiring`)
  await page.getByRole('article').getByText(note.reason).waitFor()
})

test('the page does not look calm when the bank is silent', async () => {
  await page.route('**/api/alarms', (route) => route.abort())
  await page.getByRole('link', { name: /^数据/ }).click()
  await page.getByRole('link', { name: '告警' }).click()
  await heading(page, '当前状态未知')
})
