// Small pages of a system that nobody runs, in a browser that has the robot's scripts as the program has
// them, and a person's real mouse and keys.
import { readFileSync } from 'node:fs'

export { openBrowser } from '../browser.js'

const scriptOf = (name) => readFileSync(new URL(`../../robot/${name}.js`, import.meta.url), 'utf8')
const SCRIPTS =
  'traditional text place rows answer timers failure proof stale click hint typed form lists draft sign_in unit read column heading table pager scroll whole files likely survey cover frames stalled carry run'
    .split(' ')
    .map(scriptOf)
    .join('')
const HEARS = ['names', 'model', 'view', 'session', 'menu'].map(scriptOf).join('')
const HOME = 'http://old.test'

const openContext = async (browser, scripts) => {
  const context = await browser.newContext()
  await context.addInitScript({ content: scripts + scriptOf('witness') })
  return context
}
/** For a test that has a server of its own. */
export const openRobotContext = (browser) => openContext(browser, SCRIPTS)

/** pages: {path: body}, or a text, which stands at every path. */
const openPages = async (browser, pages, scripts) => {
  const context = await openContext(browser, scripts)
  await context.route('**', (route) => {
    const { pathname } = new URL(route.request().url())
    const body = typeof pages === 'string' ? pages : pages[pathname]
    const head = '<!DOCTYPE html><html lang="zh"><meta charset="utf-8"><title>旧系统</title>'
    return route.fulfill({ contentType: 'text/html', body: head + (body ?? '') })
  })
  const page = await context.newPage()
  return page
}

/** A page before a robot: `ask(act, options, ms)` is what the program asks it. */
export const openRobot = async (browser, pages) => {
  const page = await openPages(browser, pages, SCRIPTS)
  await page.goto(`${HOME}/`)
  const ask = (...asked) => page.evaluate((all) => window.__robot.run(...all), asked)
  return { page, ask }
}

/** A page before a person. `acts()`: what the recorder has heard since, without where it was. known:
 * {dictionary, values, models} as the program gives them. */
export const openRecorder = async (browser, pages, known = {}) => {
  const told = []
  const learnt = JSON.stringify({ dictionary: [], values: [], isFirst: true, ...known })
  const learn = `window.__robot.learn(${learnt});`
  const page = await openPages(browser, pages, SCRIPTS + HEARS + learn + scriptOf('record'))
  page.on('console', (message) => {
    const [, text] = /^guzheng:record (.*)$/s.exec(message.text()) ?? []
    if (text) told.push(JSON.parse(text))
  })
  page.on('dialog', (dialog) => dialog.accept())
  await page.goto(`${HOME}/`)
  /** The effects of a click come a moment later. On a busy machine the page can lag behind that
   * pause, so a round trip follows: it returns after every message that the page has sent. */
  const settle = async () => {
    await page.waitForTimeout(100)
    await page.evaluate(() => 0).catch(() => undefined) // the click may have left the page
  }
  const acts = async () => {
    await settle()
    const since = told.splice(0).filter(({ act }) => !['view', 'page', 'signs'].includes(act))
    return since.map(({ act, name, value, near, clicks }) =>
      [act, name, value ?? near ?? clicks].filter((part) => part !== undefined).join(' '),
    )
  }
  /** The last act of this name that was told, whole. */
  const last = async (name) => {
    await settle()
    return told.findLast(({ act }) => act === name)
  }
  return { page, acts, last }
}
