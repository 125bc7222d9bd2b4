// How the pages call the server: held acts, refusals, an expired session, a database outage.
import { afterEach, beforeEach, expect, test, vi } from 'vitest'

/** Each test loads the modules anew, and those of earlier tests must not hear of its sign-in. */
class SilentChannel {
  postMessage() {}
}

vi.mock('verify-core', () => ({}))

const ACT = {
  says: 'register',
  name: '王五',
  page: '/filings/1',
  url: 'http://pages.invalid/api/act',
  body: { act: 'accept' },
  before: { url: 'http://pages.invalid/api/thing', says: { state: 'waiting' } },
}
const USER = { user: 'yu', csrf: 'token' }

/** As in a browser, its own keys are those of the stored items. */
class Storage {
  getItem(key) {
    return this[key] ?? null
  }
  setItem(key, value) {
    this[key] = value
  }
  removeItem(key) {
    delete this[key]
  }
}

let acts, client, session, page
const answerNext = (status, body) => fetch.mockResolvedValueOnce(Response.json(body, { status }))

/** A new visit in the same browser: the timers and modules of the last one are gone. */
const visit = async (user = USER) => {
  vi.clearAllTimers()
  vi.resetModules()
  page = new EventTarget()
  vi.stubGlobal('BroadcastChannel', SilentChannel)
  vi.stubGlobal('addEventListener', page.addEventListener.bind(page))
  acts = await import('../../src/common/pending-actions')
  client = await import('../../src/common/client')
  session = await import('../../src/common/session')
  session.completeSignIn(user)
}

beforeEach(async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  vi.stubGlobal('window', globalThis)
  vi.stubGlobal('navigator', {})
  vi.stubGlobal('localStorage', new Storage())
  vi.stubGlobal(
    'fetch',
    vi.fn(async () => Response.json({})),
  )
  await visit()
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

test('an act is sent once, after ten seconds, with the token of the session', async () => {
  acts.queueAction(ACT)
  await vi.advanceTimersByTimeAsync(9999)
  expect(fetch).not.toHaveBeenCalled()
  expect(acts.hasPendingAction(ACT.page)).toBe(true)
  await vi.advanceTimersByTimeAsync(1)
  expect(fetch).toHaveBeenCalledOnce()
  const [request] = fetch.mock.lastCall
  expect(request.headers.get('X-Csrf-Token')).toBe('token')
  expect(await request.json()).toEqual(ACT.body)
  await vi.waitFor(() => expect(acts.hasPendingAction(ACT.page)).toBe(false))
  expect(Object.keys(localStorage)).toEqual([])
})

test('a page that reloads by itself keeps no session alive', async () => {
  const isUnattended = async () => {
    await client.createApiClient().GET('/api/thing')
    return fetch.mock.lastCall[0].headers.has('X-Unattended')
  }
  vi.stubGlobal('location', { origin: 'http://pages.invalid' })
  expect(await isUnattended()).toBe(false)
  vi.spyOn(performance, 'now').mockReturnValue(performance.now() + 31_000)
  expect(await isUnattended()).toBe(true)
  page.dispatchEvent(new Event('keydown'))
  expect(await isUnattended()).toBe(false)
  vi.restoreAllMocks()
})

test('an act that is taken back is never sent and leaves nothing stored', async () => {
  acts.queueAction(ACT)
  acts.undoAction(acts.pendingActions[0])
  await vi.runAllTimersAsync()
  expect(fetch).not.toHaveBeenCalled()
  expect(Object.keys(localStorage)).toEqual([])
  expect(acts.undoneOrRefusedPages.has(ACT.page)).toBe(true)
})

test('leaving the page sends the held acts at once, the oldest first', async () => {
  for (const n of [1, 2]) acts.queueAction({ ...ACT, url: `${ACT.url}/${n}` })
  page.dispatchEvent(new Event('pagehide'))
  expect(fetch.mock.calls.map(([request]) => request.url.at(-1))).toEqual(['1', '2'])
  await vi.runAllTimersAsync()
  expect(fetch).toHaveBeenCalledTimes(2)
})

test('names and personal data are not stored in the browser', () => {
  acts.queueAction({ ...ACT, isPersonal: true, body: { phone: '13900000000' } })
  expect(Object.keys(localStorage)).toHaveLength(1)
  expect(JSON.stringify(localStorage)).not.toMatch(/王五|13900000000/)
})

test('a refused act comes back with the reason', async () => {
  answerNext(409, { code: 'conflict', detail: 'changed' })
  acts.queueAction(ACT)
  expect(await acts.sendAllPendingActions()).toBe(false)
  expect([...acts.refused]).toEqual([{ request: ACT, why: 'changed' }])
  expect(acts.undoneOrRefusedPages.has(ACT.page)).toBe(true)
})

test.each([
  ['has not arrived', 200, 'waiting', USER, { offered: 1, stored: 1 }],
  ['has arrived', 200, 'accepted', USER, { offered: 0, stored: 0 }],
  ['cannot be looked up', 500, 'waiting', USER, { offered: 0, stored: 1 }],
  ["is somebody else's", 200, 'waiting', { user: 'feng' }, { offered: 0, stored: 1 }],
])('at the next visit, an act that %s', async (_, status, state, user, wanted) => {
  acts.queueAction(ACT)
  await visit(user)
  answerNext(status, { state })
  await acts.findUnsentActions(() => '王五')
  expect({ offered: acts.unsentActions.length, stored: Object.keys(localStorage).length }).toEqual(
    wanted,
  )
  expect(fetch.mock.calls.filter(([asked]) => asked.method === 'POST')).toEqual([])
})

test('a call whose session has expired is repeated after the sign-in', async () => {
  answerNext(401, { code: 'signed_out' })
  const call = client.postJson(ACT.url, ACT.body)
  await vi.waitFor(() => expect(session.isSignInShown.value).toBe(true))
  expect(fetch).toHaveBeenCalledOnce()
  session.completeSignIn({ ...USER, csrf: 'new' })
  await call
  expect(fetch.mock.lastCall[0].headers.get('X-Csrf-Token')).toBe('new')
})

test('a 503 is repeated only if it says that nothing was done', async () => {
  answerNext(503, { code: 'database_outage' })
  answerNext(503, { code: 'busy', detail: 'may have been done' })
  const refusal = client.postJson(ACT.url, ACT.body).catch((error) => error)
  await vi.waitFor(() => expect(vi.getTimerCount()).toBeGreaterThan(0))
  await vi.runAllTimersAsync()
  expect(fetch).toHaveBeenCalledTimes(2)
  expect(await refusal).toMatchObject({ status: 503, code: 'busy', message: 'may have been done' })
})

test('a server that cannot be reached gives a refusal', async () => {
  fetch.mockRejectedValueOnce(new TypeError('Failed to fetch'))
  await expect(client.postJson(ACT.url, {})).rejects.toMatchObject({ status: 0, code: 'offline' })
})

test("a file for the phone's check waits for its turn, but not for a used-up budget", async () => {
  const { fetchFile } = await import('../../src/phone/verify-evidence')
  answerNext(429, { code: 'at_once', detail: '同时打开文件的人太多' })
  const file = expect(fetchFile('/phone/api/file')).resolves.toBeInstanceOf(Blob)
  await vi.waitFor(() => expect(fetch).toHaveBeenCalledTimes(2))
  await file
  answerNext(429, { code: 'too_many', detail: '打开文件的次数太多' })
  await expect(fetchFile('/phone/api/file')).rejects.toThrow('次数太多')
})

test('a bulk approval confirms the declarations that its form has counted', async () => {
  const { approveDraftsInBulk } = await import('../../src/bank/review/decisions')
  const { describeBulkConfirmation } = await import('../../src/bank/review/draft-labels')
  const matured = { reference: 'S1', version: 1 }
  const mixed = [matured, { reference: 'S2', version: 1, declares_due: true }]
  expect(describeBulkConfirmation([matured])).not.toMatch('提前到期')
  expect(describeBulkConfirmation(mixed)).toMatch(/^其中 1 件以起诉状宣布提前到期；导入的扫描件/)
  approveDraftsInBulk([matured])
  approveDraftsInBulk(mixed)
  expect(acts.pendingActions.map((one) => one.request.body.confirms_due)).toEqual([true, false])
})
