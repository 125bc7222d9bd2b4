// The first page of the bank: what waits for whoever is signed in, by what follows if it is missed.
import assert from 'node:assert/strict'
import { after, afterEach, before, test } from 'node:test'
import { approveAnew, bankCase } from './cases.js'
import {
  BANK,
  checkPage,
  closeBrowser,
  closePages,
  openBrowser,
  openPage,
  signIn,
} from './world.js'

let browser
before(async () => (browser = await openBrowser()))
afterEach(() => closePages(browser))
after(() => closeBrowser(browser))

const open = async (name, width, answer) => {
  const page = await openPage(browser, `${BANK}/session`, width)
  if (answer) await page.route('**/api/today?*', answer)
  await page.goto(`${BANK}/today`)
  await signIn(page, name)
  return page
}

test('each sees what waits for him, and a button leads to where it is done', async () => {
  const { contract_no } = bankCase('yu', 'list').loans.findLast((loan) => loan.stops === 0)
  const { reference } = bankCase('yu', 'draft', contract_no).drafts[0]
  const reviewer = await open('feng')
  // Its loan may have a last day, and other scripts may have left drafts that share its row.
  const rowOf = async (page) => {
    const { duties } = await (await page.request.get(`${BANK}/api/today?open=all`)).json()
    return duties
      ?.flatMap((duty) => duty.loans ?? [duty])
      .find((duty) => duty.suit === reference && duty.says.startsWith('复核人已退回'))
  }
  await reviewer
    .getByRole('link', { name: /^复核：/ })
    .first()
    .waitFor()
  await checkPage(reviewer, 'today-reviewer')

  bankCase('feng', 'return', reference, '--reason', '利息重算')
  const officer = await open('yu')
  await officer
    .getByRole('link', { name: /^修改：/ })
    .first()
    .waitFor()
  assert.equal(await officer.getByRole('link', { name: /^复核：/ }).count(), 0)
  await checkPage(officer, 'today')
  const { act, to } = await rowOf(officer)
  assert.deepEqual([act, to], ['修改', `/suits/${reference}`])
  approveAnew(reference)
})

for (const width of [768, 390])
  test(`it fits ${width} px`, async () => {
    const page = await open('yu', width)
    await page.getByRole('region', { name: '近两周' }).waitFor()
    await checkPage(page, `today-${width}`)
  })

test('nothing due: it says so, and names the next date', async () => {
  const page = await open('yu', 1440, async (route) => {
    const answer = await route.fetch()
    if (answer.status() !== 200) return route.fulfill({ response: answer })
    const today = await answer.json()
    const next = { date: '2031-03-05', items: [{ what: '开庭', n: 1 }] }
    const none = { duties: [], duty_groups: [], duty_counts: { must: 0, changed: 0, own: 0 } }
    const json = { ...today, ...none, must: 0, due_now: 0, unseen: 0, jobs: [], since: [], next }
    return route.fulfill({ response: answer, json })
  })
  await page.getByRole('heading', { name: '本人今日无到期事项' }).waitFor()
  await page.getByText('下一次缴费、补正或开庭：2031年3月5日。').waitFor()
  await page.getByText('暂无待办事项').waitFor()
  await checkPage(page, 'today-nothing')
})

test('a server that fails is told with what to do, and asked again', async () => {
  let isBroken = true
  const page = await open('yu', 1440, (route) =>
    isBroken && route.request().headers()['x-csrf-token']
      ? route.fulfill({
          status: 500,
          json: { status: 500, code: 'io', detail: '数据库现在读不了。' },
        })
      : route.fallback(),
  )
  await page.getByRole('alert').getByText('数据库现在读不了。').waitFor()
  page.said = [] // the browser reports the failed call by itself
  await checkPage(page, 'today-error')
  isBroken = false
  await page.getByRole('button', { name: '重试' }).click()
  await page.getByRole('region', { name: '近两周' }).waitFor()
})

// A bank that came back from a copy really does so in tests/e2e/test_copies.py.
for (const width of [1440, 390])
  test(`why new records are not fixed stands above each page, at ${width} px`, async () => {
    const page = await openPage(browser, `${BANK}/session`, width)
    const stop = {
      cause: 'copy',
      title: '新记录暂不能完成存证：本行数据由旧副本恢复',
      effect: '数据接收不受影响，已接收的记录不会丢失，恢复后自动完成存证。',
      remedy: '请运维人员先关停旧机器，再按部署手册确认',
    }
    await page.route('**/api/publishing', (route) => route.fulfill({ json: { stop } }))
    await page.goto(`${BANK}/suits`)
    await signIn(page, 'yu')
    await page.getByRole('heading', { name: stop.title }).waitFor()
    await page.getByText(stop.remedy).waitFor()
    await checkPage(page, `publishing-${width}`)
    await page.unroute('**/api/publishing')
    const answered = page.waitForResponse('**/api/publishing')
    await page.goto(`${BANK}/`)
    assert.deepEqual(await (await answered).json(), { stop: null }, 'the running bank goes on')
    await page.getByRole('main').getByRole('heading', { level: 1 }).waitFor()
    assert.equal(await page.getByText('暂不能完成存证').count(), 0)
  })
