// A browser before the running demonstration, and what every page has to keep to.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { checkScreenText } from './screen_text.js'

export { openBrowser } from './browser.js'

const axe = readFileSync(fileURLToPath(import.meta.resolve('axe-core/axe.min.js')), 'utf8')

export const { BANK, COURT, CUSTOMERS, FOLDER } = process.env
/** Where the pictures go that a person looks at; none are taken without. */
const shots = process.env.SHOTS

const SETTLE_MS = 10_000

export const passwordOf = (name) => {
  const lines = readFileSync(`${FOLDER}/accounts`, 'utf8').split('\n')
  return lines.find((line) => line.startsWith(`${name} `)).slice(name.length + 1)
}

export const heldActs = (page) => page.getByRole('region', { name: '可撤销的操作' })
/** An act waits ten seconds in the browser. Nobody waits for them here: they are made to pass. */
export const sendNow = async (page, act) => {
  await (page.ownClock ??= page.clock.install())
  await act()
  await heldActs(page).getByText('秒后发出').first().waitFor()
  await page.clock.fastForward(10_000)
}

/** From now on time passes in the page only where the test says so. */
export const stopClock = async (page) => {
  const HOUR_MS = 3600e3 // to spare, since a clock cannot be stopped in its past
  await page.clock.install({ time: Date.now() - HOUR_MS })
  await page.clock.pauseAt(Date.now())
}

/** A page of a person of his own. `page.said`: what the console complained of. */
export const openPage = async (browser, url, width = 1440) => {
  const height = width < 500 ? 844 : width < 1000 ? 1024 : 900
  const context = await browser.newContext({
    viewport: { width, height },
    locale: 'zh-CN',
    // axe-core would measure the colour of a button that is just fading in.
    reducedMotion: 'reduce',
  })
  const page = await context.newPage()
  page.said = []
  page.on('pageerror', (error) => page.said.push(error.message))
  page.on('console', (m) => {
    // The browser itself reports each refused call.
    if (m.type() === 'error' && !/status of 4\d\d/.test(m.text())) page.said.push(m.text())
  })
  await page.goto(url)
  return page
}

/** Answers that a test still alters are given up first: they would fail in the closed page. One that
 * the test has closed itself may go at any moment. */
export const closePages = async (browser) => {
  for (const context of browser.contexts()) {
    for (const page of context.pages())
      await page.unrouteAll({ behavior: 'ignoreErrors' }).catch((error) => {
        if (!/has been closed/.test(error.message)) throw error
      })
    await context.close()
  }
}
export const closeBrowser = (browser) => closePages(browser).then(() => browser.close())

/** At the desk of the bank or of a court, as one of FOLDER/accounts. */
export const signIn = async (page, name, password = passwordOf(name)) => {
  await page.fill('input[name=user]', name)
  await page.fill('input[name=password]', password)
  await page.click('dialog[open] button[type=submit]')
}

export const signInPhone = async (page, number, password = passwordOf(number)) => {
  await page.fill('input[name=id_number]', number)
  await page.fill('input[name=password]', password)
  await page.click('form button[type=submit]')
}

/** In the page. The rules whose findings would be let pass are not run. */
const seriousFaults = async () => {
  const { axe } = window
  const slight = axe._audit.rules.filter((rule) => /minor|moderate/.test(rule.impact))
  const rules = Object.fromEntries(slight.map((rule) => [rule.id, { enabled: false }]))
  const { violations } = await axe.run(document, { resultTypes: ['violations'], rules })
  return violations.map(({ id, nodes: [at] }) => `${id} ${at.target} ${at.any[0]?.message ?? ''}`)
}

/** axe-core takes seconds, and has seen the same page in its full width. */
const isNarrowedDesk = (page) =>
  page.viewportSize().width < 1200 &&
  !/^\/(phone|party|verify|chain)/.test(new URL(page.url()).pathname)

/** No complaint in the console, nothing wider than the window, no code or raw identifier, nothing
 * serious for axe-core. The picture is for people. */
export const checkPage = async (page, name) => {
  if (shots) await page.screenshot({ path: `${shots}/${name}.png`, fullPage: true })
  // A window that has just become narrower takes a moment on a busy machine.
  const fits = () => document.documentElement.scrollWidth <= innerWidth
  await page.waitForFunction(fits, null, { timeout: SETTLE_MS }).catch(() => undefined)
  const over = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)
  assert.ok(over <= 0, `${name} is ${over} px wider than its window`)
  assert.deepEqual(page.said, [], `${name}: console`)
  await checkScreenText(page, name)
  if (isNarrowedDesk(page) && !process.env.GUZHENG_SOAK) return
  if (await page.evaluate(() => !window.axe))
    await page.evaluate(`(() => { const module = undefined, exports = undefined; ${axe} })()`)
  const found = await page.evaluate(seriousFaults)
  assert.deepEqual(found, [], `${name}: axe-core`)
}
