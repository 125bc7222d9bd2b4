// Loans that lack something, the calls that bring a suit to where a row begins, and a person's hand
// on the forms that the server offers.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { submit } from '../case_page.js'
import { clerkOf } from '../cases.js'
import { fill } from '../forms.js'
import { until } from '../wait.js'
import { BANK, COURT, FOLDER, passwordOf } from '../world.js'

export { until }

export const day = (ago) =>
  new Date(Date.now() + 8 * 3600e3 - ago * 864e5).toISOString().slice(0, 10)
export const at = (ago) => `${day(ago)}T00:00:00+08:00`

/* --- loans ------------------------------------------------------------------------------------ */

const plain = readFileSync(`${FOLDER}/loan.json`, 'utf8')

/** The items of desk_sentences.py under a number of their own, to be altered before `push`. */
export class Loan {
  constructor(key) {
    this.no = `HB-${key}`
    this.items = JSON.parse(plain.replaceAll('HB-0', this.no))
    this.note = `JJ-${this.no}`
    this.count = 0
  }
  item(kind) {
    return this.items.find((item) => item.kind === kind)
  }
  /** A field that is undefined is left out. */
  set(kind, fields) {
    Object.assign(this.item(kind).fields, fields)
  }
  without(kind) {
    this.items = this.items.filter((item) => item.kind !== kind)
  }
  add(kind, fields, files) {
    const event = { event_number: `${this.no}-more-${++this.count}`, source: 'core' }
    this.items.push({
      ...event,
      kind,
      matter: this.no,
      fields: { contract_no: this.no, ...fields },
      files,
    })
  }
}

export const push = async (loans) => {
  const body = loans.flatMap((loan) => loan.items.map((item) => `${JSON.stringify(item)}\n`))
  const headers = { 'Content-Type': 'application/x-ndjson' }
  const url = `${process.env.PUSH}/v1/evidence/batches`
  const said = await (await fetch(url, { method: 'POST', headers, body: body.join('') })).text()
  const lines = said.trim().split('\n').slice(0, body.length)
  assert.deepEqual(
    lines.filter((line) => !JSON.parse(line).id),
    [],
  )
  for (const loan of loans) loan.items = []
}

/* --- calls ------------------------------------------------------------------------------------ */

const sessions = new Map()
const signedIn = async (site, user) => {
  const body = JSON.stringify({ user, password: passwordOf(user) })
  const answer = await fetch(`${site}/api/session`, { method: 'POST', body })
  const Cookie = answer.headers.get('Set-Cookie').split(';')[0]
  return { Cookie, 'X-Csrf-Token': (await answer.json()).csrf }
}
const call = async (site, user, path, body) => {
  if (!sessions.has(user)) sessions.set(user, await signedIn(site, user))
  const asked = { method: body ? 'POST' : 'GET', body: body && JSON.stringify(body) }
  return fetch(`${site}/api/${path}`, { ...asked, headers: sessions.get(user) })
}
export const ask = async (user, path, body) => {
  const answer = await call(BANK, user, path, body)
  return { ...(await answer.json()), http: answer.status }
}
export const must = async (user, path, body) => {
  const said = await ask(user, path, body)
  assert.equal(said.http, 200, said.detail)
  return said
}

export const approve = async (reference) => {
  const { version } = await must('feng', `suits/${reference}`)
  await must('feng', `suits/${reference}/review`, { act: 'approve', version, confirm: true })
}
/** Files a suit as the page does. Returns the refusal, if there is one. */
export const tryToFile = async (reference) =>
  (await must('yu', 'filings/site', { references: [reference] })).refused[0]?.why
export const fileSuit = async (reference) => assert.equal(await tryToFile(reference), undefined)
export const atStage = (reference, stage) =>
  until(async () => (await ask('yu', `suits/${reference}`)).filed?.stage === stage, stage)

export const clerk = (...rest) => clerkOf('鲁9902', ...rest)
/** The text of the newest paper with this name that the court has, without blanks. */
export const paperAtCourt = async (reference, name) => {
  const get = (path) => call(COURT, 'clerk-9902', path)
  const filing = `filings/ccb.sd/${reference}`
  const { documents } = await (await get(filing)).json()
  const paper = documents.findLast((one) => one.name.includes(name))
  assert.ok(paper, `${name} among ${documents.map((one) => one.name)}`)
  const input = Buffer.from(await (await get(`${filing}/files/${paper.sm3}`)).arrayBuffer())
  if (process.env.SHOTS) execFileSync('tee', [`${process.env.SHOTS}/${paper.name}`], { input })
  const text = execFileSync('pdftotext', ['-layout', '-', '-'], { input, encoding: 'utf8' })
  return { slot: paper.slot, text: text.replace(/\s/g, '') }
}

/* --- in the browser --------------------------------------------------------------------------- */

export const now = (page) => page.getByRole('region', { name: '当前待办' })
export const demand = (page, words) =>
  now(page)
    .locator('.demand', { has: page.getByRole('heading', { name: words }) })
    .first()

/** Any will do as a scan. */
export const SCAN = {
  name: '扫描件.pdf',
  mimeType: 'application/pdf',
  buffer: Buffer.from(new Loan('0').item('loan.contract').files[0].content_base64, 'base64'),
}

export { fill }
export const press = (within, name) =>
  within.getByRole('button', { name }).or(within.getByRole('link', { name })).first().click()
/** An act with its form, until the server has taken it. */
export const act = async (within, name, values) => {
  await press(within, name)
  if (values) await submit(within, values)
}
