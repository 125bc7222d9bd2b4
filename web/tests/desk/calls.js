// What scripts share that make loans of their own by the push API, and ask beside the browser.
import assert from 'node:assert/strict'
import { BANK, checkPage, passwordOf } from '../world.js'

export { until } from '../wait.js'

export const dayIn = (days) =>
  new Date(Date.now() + (8 + 24 * days) * 3600e3).toISOString().slice(0, 10)

export const callsOf = async (user) => {
  const said = JSON.stringify({ user, password: passwordOf(user) })
  const answer = await fetch(`${BANK}/api/session`, { method: 'POST', body: said })
  const Cookie = answer.headers.get('Set-Cookie').split(';')[0]
  const headers = { Cookie, 'X-Csrf-Token': (await answer.json()).csrf }
  return async (path, body) => {
    const init = { headers, ...(body && { method: 'POST', body: JSON.stringify(body) }) }
    const told = await fetch(`${BANK}/api/${path}`, init)
    return { status: told.status, ...(await told.json()) }
  }
}
export const heading = (page, name) => page.getByRole('heading', { level: 1, name }).waitFor()
export const press = (within, name) => within.getByRole('button', { name, exact: true }).click()
export const narrow = async (page, name) => {
  await page.setViewportSize({ width: 1024, height: 900 })
  await checkPage(page, `${name}-1024`)
  await page.setViewportSize({ width: 1440, height: 900 })
}

let events = 0
export const push = async (contract_no, kind, fields, files = []) => {
  const occurred_at = `${dayIn(-20)} 10:00:00`
  const item = { event_number: `L${++events}`, source: 'core', kind, matter: contract_no, files }
  const body = JSON.stringify({ ...item, fields: { contract_no, occurred_at, ...fields } })
  const headers = { 'Content-Type': 'application/json' }
  const answer = await fetch(`${process.env.PUSH}/v1/evidence`, { method: 'POST', headers, body })
  assert.ok(answer.ok, await answer.text())
}
