// Checks every answer of the page API that a test gets: in Chromium, through Playwright's request
// methods, and through Node's fetch. An answer that differs from data/api/pages fails the script.
// With GUZHENG_ANSWERS_LOG=FILE it is appended to that file instead, as one line of JSON.
import { appendFileSync } from 'node:fs'
import { faultsOf } from './schemas.js'

const PAGE_API = /^\/(?:(open|phone|party)\/)?api\//
const SHOWN_FAULTS = 10

const unknownPaths = new Set()
/** The test asks for this path although no route has it, and expects a refusal. */
export const expectUnknown = (path) => unknownPaths.add(path)

const courts = new Set([process.env.COURT])
/** Bank and court share the prefix /api/. Every origin that is not a court's is the bank's. */
export const addCourt = (origin) => courts.add(origin)

const failures = new Set()
process.on('exit', () => {
  if (!failures.size) return
  console.error(['Answers that differ from data/api/pages:', ...failures].join('\n'))
  process.exitCode = 1
})

const isPageApi = (url) => PAGE_API.test(new URL(url).pathname)
const isJson = (contentType) => /json/.test(contentType ?? '')

export const checkAnswer = (method, url, status, contentType, body) => {
  const { origin, pathname: path, searchParams } = new URL(url)
  const side = path.match(PAGE_API)[1] ?? (courts.has(origin) ? 'court' : 'bank')
  const type = (contentType ?? '').split(';')[0]
  const answer = { side, method, path, status, type, body, isUnknown: unknownPaths.has(path) }
  const isView = ['facts', 'page', 'text', 'download'].includes(searchParams.get('view'))
  const faults = faultsOf({ ...answer, isView })
  const log = process.env.GUZHENG_ANSWERS_LOG
  if (faults.length && log)
    appendFileSync(log, `${JSON.stringify({ test: process.argv[1], faults, ...answer })}\n`)
  else
    for (const fault of faults.slice(0, SHOWN_FAULTS))
      failures.add(`${side} ${method} ${path} ${status}: ${fault}`)
}

const nodeFetch = globalThis.fetch
globalThis.fetch = async (url, init) => {
  const answer = await nodeFetch(url, init)
  if (isPageApi(answer.url)) {
    const type = answer.headers.get('Content-Type')
    const body = isJson(type) ? await answer.clone().text() : undefined
    checkAnswer(init?.method ?? url.method ?? 'GET', answer.url, answer.status, type, body)
  }
  return answer
}

/** Wraps a Playwright method that resolves to an APIResponse. */
const watchFetch = (owner, defaultMethod) => {
  const ask = owner.fetch.bind(owner)
  owner.fetch = async (...args) => {
    const answer = await ask(...args)
    if (isPageApi(answer.url())) {
      const type = answer.headers()['content-type']
      const body = isJson(type) ? await answer.text() : undefined
      checkAnswer(args.at(-1)?.method ?? defaultMethod, answer.url(), answer.status(), type, body)
    }
    return answer
  }
}

/** Requests that the test answered itself. What it fetched to make that answer is still checked. */
const fulfilled = new WeakSet()
const watchRoutes = (owner) => {
  const addRoute = owner.route.bind(owner)
  const watched = (handler) => (route, request) => {
    watchFetch(route, request.method())
    const fulfill = route.fulfill.bind(route)
    route.fulfill = (answer) => {
      fulfilled.add(request)
      return fulfill(answer)
    }
    return handler(route, request)
  }
  owner.route = (url, handler, options) => addRoute(url, watched(handler), options)
}

const isFromServer = (request) => isPageApi(request.url()) && !fulfilled.has(request)
const checkResponse = (response, body) => {
  const type = response.headers()['content-type']
  checkAnswer(response.request().method(), response.url(), response.status(), type, body)
}
const checkBody = async (request) => {
  // Chromium drops the bodies of a document that it has left; their status is already checked.
  const response = await request.response().catch(() => null)
  if (!isJson(response?.headers()['content-type'])) return
  const body = await response.text().catch(() => undefined)
  const isDropped = body === undefined || (!body && response.headers()['content-length'] !== '0')
  if (!isDropped) checkResponse(response, body)
}

/** Makes a browser check the answers of all its contexts, and finish that before one closes. */
export const watchAnswers = (browser) => {
  const reading = new Set()
  const finishBeforeClose = (owner) => {
    const close = owner.close.bind(owner)
    owner.close = (options) => Promise.all(reading).then(() => close(options))
  }
  const newContext = browser.newContext.bind(browser)
  browser.newContext = async (options) => {
    const context = await newContext(options)
    watchFetch(context.request, 'GET')
    watchRoutes(context)
    finishBeforeClose(context)
    context.on('page', watchRoutes)
    context.on('response', (response) => {
      if (isFromServer(response.request())) checkResponse(response)
    })
    context.on('requestfinished', (request) => {
      if (!isFromServer(request)) return
      const read = checkBody(request).finally(() => reading.delete(read))
      reading.add(read)
    })
    return context
  }
  finishBeforeClose(browser)
  return browser
}
