// The hands of tests/e2e/suit_year_clicks.py. Each line of the input says who opens which page, and
// what he presses and types there; the answer is what the server has said to it.
import assert from 'node:assert/strict'
import { createInterface } from 'node:readline'
import { addCourt } from '../answers.js'
import { fromMenu, searchMenus, showDetails, unfold } from '../case_page.js'
import { fillField } from '../forms.js'
import { typedByUsers } from '../screen_text.js'
import {
  checkPage,
  closeBrowser,
  closePages,
  heldActs,
  openBrowser,
  openPage,
  signIn,
} from '../world.js'

const PATIENCE_MS = 40_000
const CALL_MS = 5000
const CALM_LOOKS = 3
const HELD_MS = 10_000

typedByUsers('feng', 'clerk', 'judge')

const browser = await openBrowser()
const windows = new Map()
const pictured = new Set()
let ahead = 0

const windowOf = async ({ site, side, user, password }) => {
  if (side === 'court') addCourt(site)
  if (windows.has(user)) return windows.get(user)
  const page = await openPage(browser, 'about:blank')
  page.setDefaultTimeout(PATIENCE_MS)
  await page.clock.install({ time: Date.now() + ahead })
  page.calls = new Set()
  page.on('request', (call) => page.calls.add(call))
  for (const end of ['requestfinished', 'requestfailed'])
    page.on(end, (call) => page.calls.delete(call))
  page.on('response', (answer) => page.calls.delete(answer.request()))
  await page.goto(site)
  await signIn(page, user, password)
  await page.locator('dialog[open]').waitFor({ state: 'detached' })
  windows.set(user, page)
  return page
}

/** One answer leads to the next call, so the page has to be without any for a moment. */
const settle = async (page) => {
  const end = Date.now() + CALL_MS
  for (let calm = 0; calm < CALM_LOOKS && Date.now() < end; calm = page.calls.size ? 0 : calm + 1)
    await page.evaluate(() => new Promise((done) => setTimeout(done, 40)))
  page.calls.clear() // one that the page has given up is never answered
}

/** By way of another page, so that all is fetched anew, but the scripts are not. */
const goTo = async (page, away, path) => {
  for (const to of [away, path]) {
    await page.evaluate((address) => {
      history.pushState({}, '', address)
      dispatchEvent(new PopStateEvent('popstate', { state: {} }))
    }, to)
    await settle(page)
  }
}

/** In the page: which of these buttons stands nearest to the words; -1: none is near them. */
const nearest = (buttons, words) => {
  const distances = buttons.map((button) => {
    let steps = 0
    for (let at = button; at; at = at.parentElement, steps++)
      if (at.textContent.includes(words)) return steps
    return Infinity
  })
  return distances.findIndex((steps) => steps < Infinity && steps === Math.min(...distances))
}

/** On a case's page, an action may stand in a fold or in a menu. */
const pressInMenus = async (page, name, near) => {
  const menus = page.locator('main .menu > button')
  const own = await menus.evaluateAll(nearest, near)
  const chooseIn = (isWanted) =>
    searchMenus(page, async (items, menu) => {
      const item = items.filter({ hasText: new RegExp(`^\\s*${name}`) }).first()
      if (!(await item.count()) || !(await isWanted(menu))) return false
      await item.click()
      return true
    })
  const isNearest = (menu) =>
    menu.evaluate((one, at) => one === document.querySelectorAll('main .menu')[at], own)
  return (near && (await chooseIn(isNearest))) || chooseIn(() => true)
}
const press = async (page, name, near = '') => {
  const buttons = page.locator('main').getByRole('button', { name: new RegExp(`^${name}`) })
  for (const end = Date.now() + PATIENCE_MS; ; await settle(page)) {
    await unfold(page)
    if (await page.locator('.timeline').count()) await showDetails(page)
    const isOnCase = (await page.locator('main .menu').count()) > 0
    const at = await buttons.evaluateAll(nearest, near)
    if (at >= 0) return buttons.nth(at).click()
    if (isOnCase && (await buttons.count())) return buttons.first().click()
    if (isOnCase && (await pressInMenus(page, name, near))) return
    assert.ok(Date.now() < end, `no ${name} near ${near}`)
  }
}

const paperOf = ({ name, content }) => ({
  name,
  mimeType: name.endsWith('.pdf') ? 'application/pdf' : 'image/png',
  buffer: Buffer.from(content, 'base64'),
})

const openForm = (page) => page.locator('main :is(.acts, .beside-paper) form').first()
const placeOf = (page, key) => openForm(page).locator(`[data-key="${key}"]`)
const moves = {
  press,
  motion: (page, name) => fromMenu(page, '向法院申请', name),
  /** What the page asks only now and then. */
  pressIfAsked: async (page, name) => {
    const button = page.getByRole('button', { name: new RegExp(`^${name}`) })
    await button.or(heldActs(page).getByText('秒后发出')).first().waitFor()
    if (await button.count()) await button.click()
  },
  choose: (page, words) => page.locator('main').getByText(words).last().click(),
  /** Where there is only one, nothing is to be chosen. */
  option: async (page, name) => {
    const option = page.locator('.el-radio').filter({ hasText: name })
    if (await option.count()) await option.first().click()
  },
  untick: async (page) => {
    const ticked = page.locator('.el-checkbox.is-checked')
    while (await ticked.count()) await ticked.first().click()
  },
  type: (page, label, text) => page.getByLabel(label).last().fill(text),
  put: async (page, label, value) => {
    const field = page.getByLabel(new RegExp(`^${label}`)).last()
    const isChoice = await field.evaluate((one) => one.tagName === 'SELECT')
    await (isChoice ? field.selectOption(value) : field.fill(value))
  },
  attach: (page, file) => page.locator('input[type=file]').last().setInputFiles(paperOf(file)),
  field: (page, label, value) =>
    fillField(openForm(page), label, value.content ? paperOf(value) : value),
  unfold: async (page) => {
    await openForm(page).waitFor()
    const button = openForm(page).getByRole('button', { name: /^(显示其余|修改判项)/ })
    if (await button.count()) await button.click()
  },
  typeBesidePaper: (page, key, value) => fillField(placeOf(page, key), '', value),
  answerBesidePaper: (page, key, value) =>
    key.startsWith('sentence.')
      ? placeOf(page, key).locator(`input[value=${value}]`).check()
      : placeOf(page, key).locator('input').fill(value),
  submit: (page) => openForm(page).locator('button[type=submit]').click(),
}

/** Each sort of page is looked at once, right before its last button. */
const lookOnce = async (page, picture) => {
  if (pictured.has(picture)) return
  pictured.add(picture)
  await checkPage(page, picture)
}

/** An act that can be taken back for ten seconds does not wait for them here. */
const answerTo = async (page, posted) => {
  const held = heldActs(page).getByText('秒后发出').first()
  const isHeld = held.waitFor().then(
    () => true,
    () => false,
  )
  if (await Promise.race([isHeld, posted.then(() => false)])) await page.clock.fastForward(HELD_MS)
  const answer = await posted
  return { status: answer.status(), said: await answer.json().catch(() => ({})) }
}

/** A form that has the server read its paper stores nothing by that. */
const isAct = (answer) =>
  answer.request().method() === 'POST' && !/\/(judged\/reading|docket\/paper)$/.test(answer.url())

const work = async (order) => {
  const page = await windowOf(order)
  try {
    await goTo(page, order.away, order.page)
    const posted = page.waitForResponse(isAct)
    posted.catch(() => undefined)
    for (const [i, [move, ...rest]] of order.moves.entries()) {
      if (i === order.moves.findLastIndex(([one]) => one !== 'pressIfAsked'))
        await lookOnce(page, order.picture)
      await moves[move](page, ...rest)
    }
    return await answerTo(page, posted)
  } catch (error) {
    const path = `${process.env.SHOTS}/failed-${order.picture}.png`
    if (process.env.SHOTS) await page.screenshot({ path, fullPage: true })
    windows.delete(order.user)
    return { status: 0, said: error.message }
  }
}

for await (const line of createInterface({ input: process.stdin })) {
  const order = JSON.parse(line)
  if (order.now) {
    await closePages(browser)
    windows.clear()
    ahead = Date.parse(order.now) - Date.now()
  }
  console.log(JSON.stringify(order.now ? { status: 200 } : await work(order)))
}
await closeBrowser(browser)
