import createClient, { type Client } from 'openapi-fetch'
import { stripErrorCode } from './format'
import { sendWithReasonOrCode, type RequestBatch } from './reason-or-code-prompt'
import { waitIfDatabaseOutage } from './database-outage'
import { wasUserRecentlyActive } from './user-activity'
import { askToSignIn, session, signInRequirements } from './session'

/** An error response from the server. Its message is meant for the user. */
export class ApiError extends Error {
  constructor(
    readonly status: number,
    readonly code: string,
    detail: string,
  ) {
    super(detail)
  }
}

const GATEWAY_REFUSES =
  '文件大小超过网关上限（413），文件本身无误。请运维人员调高网关上限后重新上传。'

/**
 * Builds an ApiError from an error response. `fallbackMessage` is used if the response has no
 * message, as with a gateway's error page.
 */
export const toApiError = (status: number, error: unknown, fallbackMessage: string): ApiError => {
  const parsed = error as { code?: string; detail?: string } | undefined
  const detail = parsed?.detail ?? (status === 413 ? GATEWAY_REFUSES : fallbackMessage)
  return new ApiError(status, parsed?.code ?? '', stripErrorCode(detail))
}

const BUSY_WAITS_MAX = 10
/**
 * If the server refused only because too many requests were running, waits as long as the server
 * asks and returns true. The caller should then retry.
 */
export const waitIfServerBusy = async (
  response: Response,
  earlierWaits: number,
): Promise<boolean> => {
  if (earlierWaits >= BUSY_WAITS_MAX) return false
  const parsed = (await response
    .clone()
    .json()
    .catch(() => undefined)) as { code?: string } | undefined
  if (parsed?.code !== 'at_once') return false
  await new Promise((done) => setTimeout(done, 1000 * Number(response.headers.get('Retry-After'))))
  return true
}

/**
 * Sends a request within the session. If the session has expired, waits for the sign-in and
 * retries. Also retries while the server's database is unreachable.
 */
const fetchWithSessionRetry = async (
  request: Request,
  headers: Record<string, string>,
): Promise<Response> => {
  for (let waits = 0; ;) {
    const attempt = request.clone()
    for (const [name, value] of Object.entries(headers)) attempt.headers.set(name, value)
    if (session.value) attempt.headers.set('X-Csrf-Token', session.value.csrf)
    if (request.method === 'GET' && !wasUserRecentlyActive())
      attempt.headers.set('X-Unattended', '1')
    const answer = await fetch(attempt)
    if (answer.status === 503) {
      const copy = answer.clone()
      if (await waitIfDatabaseOutage(await copy.json().catch(() => undefined))) continue
    }
    if (answer.status === 429 && (await waitIfServerBusy(answer, waits++))) continue
    if (answer.status !== 401) return answer
    signInRequirements.value = await answer.json().catch(() => ({}))
    await askToSignIn()
  }
}

const fetchWithAuthPrompts = (request: Request): Promise<Response> =>
  sendWithReasonOrCode((headers) => fetchWithSessionRetry(request, headers))

/** Creates a typed API client. `Paths` is the `paths` type generated from an OpenAPI document. */
export const createApiClient = <Paths extends object>(): Client<Paths> =>
  createClient<Paths>({ baseUrl: location.origin, fetch: fetchWithAuthPrompts })

/** The longest body, in characters, to send with `keepalive`. Browsers reject over 64 KiB. */
const KEEPALIVE_LENGTH_MAX = 20_000
const requestJson = async (url: string, init?: RequestInit) => {
  const response = await fetchWithAuthPrompts(new Request(url, init))
  const parsed: unknown = await response.json().catch(() => undefined)
  return { response, data: parsed, error: parsed }
}
const postAndParseJson = (url: string, init: RequestInit) =>
  requestJson(url, { method: 'POST', ...init })
/**
 * Gets JSON from an endpoint that the typed clients do not cover. Throws an ApiError on failure.
 */
export const getJson = (url: string): Promise<unknown> => getDataOrThrow(requestJson(url))
/**
 * Posts JSON. A short request completes even if the page is closed. Throws an ApiError on failure.
 */
export const postJson = (url: string, body: object): Promise<unknown> => {
  const headers = { 'Content-Type': 'application/json' }
  const text = JSON.stringify(body)
  return getDataOrThrow(
    postAndParseJson(url, { keepalive: text.length <= KEEPALIVE_LENGTH_MAX, headers, body: text }),
  )
}
/** Posts a form with files. The page must stay open until the upload ends. */
export const postForm = (url: string, body: FormData): Promise<unknown> =>
  getDataOrThrow(postAndParseJson(url, { body }))

/** Fetches a file. Throws an ApiError on failure. */
export const getBlob = (url: string, init?: RequestInit, batch?: RequestBatch): Promise<Blob> => {
  const ask = async () => {
    const request = new Request(url, init)
    const response = await sendWithReasonOrCode(
      (headers) => fetchWithSessionRetry(request, headers),
      batch,
    )
    if (response.ok) return { response, data: await response.blob() }
    return { response, error: (await response.json().catch(() => undefined)) as unknown }
  }
  return getDataOrThrow(ask())
}

/**
 * Makes the browser save a response as a file, or throws an ApiError. Without a body, the request
 * is a GET. Use it only in the staff UI, because a mobile app's web view cannot save a `blob:` URL.
 */
export const downloadResponseAsFile = async (
  url: string,
  body: object | undefined,
  name: string,
): Promise<void> => {
  const init = body && { method: 'POST', body: body instanceof Blob ? body : JSON.stringify(body) }
  saveFile(await getBlob(url, init), name)
}

export const saveFile = (file: Blob, name: string): void => {
  const link = document.createElement('a')
  link.href = URL.createObjectURL(file)
  link.download = name
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000)
}

/**
 * Returns the data of a successful API call, or throws an ApiError. Example:
 * `const suits = await getDataOrThrow(bank.GET('/api/suits'))`
 */
export const getDataOrThrow = async <T>(
  call: Promise<{ data?: T; error?: unknown; response: Response }>,
): Promise<T> => {
  const { data, error, response } = await call.catch(() => {
    throw new ApiError(0, 'offline', '无法连接服务器。已填写的内容仍保留，请稍后重试。')
  })
  if (response.ok) return data as T
  throw toApiError(response.status, error, '服务器处理失败，请稍后重试。')
}
