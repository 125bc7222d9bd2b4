// An act with files is the same operation as without, and is refused alike.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { expectUnknown } from '../answers.js'
import { bankCase } from '../cases.js'
import { BANK, passwordOf } from '../world.js'

const headersOf = async (user) => {
  const body = JSON.stringify({ user, password: passwordOf(user) })
  const answer = await fetch(`${BANK}/api/session`, { method: 'POST', body })
  const Cookie = answer.headers.get('Set-Cookie').split(';')[0]
  return { Cookie, 'X-Csrf-Token': (await answer.json()).csrf }
}
const send = async (path, headers, parts) => {
  const body = new FormData()
  for (const [name, content] of Object.entries(parts)) body.append(name, content)
  const answer = await fetch(`${BANK}/api/with-files/${path}`, { method: 'POST', headers, body })
  return { status: answer.status, ...(await answer.json()) }
}

test('a form reaches its operation for who may do it, and for nobody else', async () => {
  const [yu, feng] = [await headersOf('yu'), await headersOf('feng')]
  bankCase('yu', 'list') // which looks at all loans that are due
  const listed = await (await fetch(`${BANK}/api/suits`, { headers: yu })).json()
  const loans = [listed.loans[0].id]
  const parts = { event: JSON.stringify({ loans }), 'file/1': new Blob([new Uint8Array(3e6)]) }
  assert.equal((await send('drafts', {}, parts)).status, 401)
  assert.equal((await send('drafts', { Cookie: yu.Cookie }, parts)).code, 'csrf')
  assert.equal((await send('drafts', feng, parts)).code, 'role')
  expectUnknown('/api/with-files/nowhere')
  assert.equal((await send('nowhere', yu, parts)).status, 404)
  assert.match((await send('drafts', yu, { 'file/1': 'x' })).detail, /不完整/)
  assert.equal((await send('drafts', yu, parts)).drafts[0].outcome, 'drafted')
})
