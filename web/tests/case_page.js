// A person's hand on the page of a case: its menus, its folds and the rows of its timeline.
import assert from 'node:assert/strict'
import { fill } from './forms.js'
import { until } from './wait.js'

/** The place below the heading where the menus open their forms. */
export const desk = (page) => page.getByRole('region', { name: /^(办理|向法院申请)$/ })
export const eventRow = (page, hasText) => page.locator('.timeline > li', { hasText }).first()

/** Fills and sends the form that is open there, and waits until the server has taken it. */
export const submit = async (within, values) => {
  await fill(within, values)
  const refusal = within.locator('.acts form .refusal')
  await until(async () => {
    if (await refusal.count()) assert.fail(await refusal.innerText())
    return !(await within.locator('.acts form').count())
  }, 'the end of the form')
}

const menuButton = (page, name) => page.locator('.top').getByRole('button', { name, exact: true })
const item = (within, name) => within.getByRole('menuitem', { name, exact: true })
/** Chooses from a menu of the heading. With `values`, it also sends the form. */
export const fromMenu = async (page, menu, name, values) => {
  await menuButton(page, menu).click()
  await item(page, name).click()
  if (values) await submit(desk(page), values)
}
export const enterEvent = (page, name, values) => fromMenu(page, '登记进展', name, values)
export const fromRowMenu = async (row, name, values) => {
  await row.getByRole('button', { name: /^操作/ }).first().click()
  await item(row, name).click()
  if (values) await submit(row, values)
}

/** From now on every row shows its details, until the timeline is left. */
export const showDetails = async (page) => {
  const toggle = page.getByRole('button', { name: /全部详情$/ })
  if ((await toggle.innerText()).includes('展开')) await toggle.click()
}
/** Opens the deadlines and reminders that the page has folded so far. */
export const unfold = (page) =>
  page.locator('.step details').evaluateAll((all) => all.forEach((fold) => (fold.open = true)))
export const waitUnfolded = (locator) =>
  until(async () => {
    await unfold(locator.page())
    return locator.first().isVisible()
  }, locator)

/** Calls `look` with each menu's items while that menu is open, until it returns something. */
export const searchMenus = async (page, look) => {
  for (const menu of await page.locator('main .menu').all()) {
    await menu.getByRole('button').first().click()
    await menu.getByRole('menu').waitFor()
    if (await item(menu, '其他事项…').count()) await item(menu, '其他事项…').click()
    const found = await look(menu.getByRole('menuitem'), menu)
    if (found) return found
    await page.keyboard.press('Escape')
  }
}

/** The names that the page gives to some of the server's actions. */
export const RENAMED = {
  登记执行款: '登记回款',
  登记金额: '登记起诉金额和此前收回',
  更正金额: '登记起诉金额和此前收回',
  撤销登记: '撤销判项',
  更正登记: '更正判项',
  添加备注: '备注',
}
const actionsIn = (json) => {
  if (!json || typeof json !== 'object') return []
  const own = [json.act, json.write_off_act, json.receipt, json.acts].flat()
  return [...own.filter((one) => one?.name), ...Object.values(json).flatMap(actionsIn)]
}
/** Links only lead to another action of the page. */
const needsPlace = ({ to = '' }) => !/\?(motion=|view=course)/.test(to)

/** Every action that the routes of a case offer has a place on its page, which is open. */
export const checkAllActionsPlaced = async (page, reference) => {
  const offered = []
  for (const route of ['days', 'timeline', 'judged', 'memos', 'motions']) {
    const ask = async (url) => (await fetch(url)).json()
    offered.push(...actionsIn(await page.evaluate(ask, `/api/suits/${reference}/${route}`)))
  }
  await showDetails(page)
  await unfold(page)
  const routine = page.getByRole('button', { name: /^显示其他记录/ })
  if (await routine.count()) await routine.click()
  const shown = await page.locator('main :is(button, a):visible').allInnerTexts()
  await searchMenus(page, async (items) => void shown.push(...(await items.allInnerTexts())))
  const property = page.getByRole('tab', { name: /^财产/ })
  if (await property.count()) {
    await property.click()
    await page.getByRole('tabpanel', { name: /^财产/ }).waitFor()
    await searchMenus(page, async (items) => void shown.push(...(await items.allInnerTexts())))
    await page.getByRole('tab', { name: '案件动态' }).click()
    await showDetails(page)
  }
  const names = new Set(shown.map((text) => text.trim().split('\n')[0]))
  const wanted = offered.filter(needsPlace).map(({ name }) => name)
  assert.ok(wanted.length > 10)
  assert.deepEqual(
    wanted.filter((name) => !names.has(name) && !names.has(RENAMED[name])),
    [],
  )
}

/** The page itself counts what a job takes: each click, and each field that is typed into. */
export const countInputs = async (page, job) => {
  await page.evaluate(() => {
    const isListening = !!window.inputs
    window.inputs = new Set()
    if (isListening) return
    addEventListener('pointerdown', (event) => window.inputs.add(event), true)
    const countField = ({ target }) =>
      /radio|checkbox/.test(target.type) || window.inputs.add(target)
    addEventListener('input', countField, true)
  })
  await job()
  return page.evaluate(() => window.inputs.size)
}
