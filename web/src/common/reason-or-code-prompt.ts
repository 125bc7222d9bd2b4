import { shallowRef } from 'vue'

/** The server wants a reason or a one-time code before it carries out a request. */
export interface ReasonOrCodeDemand {
  code: 'code' | 'reason'
  action: string
  detail: string
}
interface ReasonOrCodePrompt extends ReasonOrCodeDemand {
  /** True if the server rejected the reason or code that the user entered before. */
  wasAnswerRejected: boolean
  answer: (text?: string) => void
}

/**
 * The prompt that ReasonOrCodeDialog.vue currently shows. Concurrent requests show their prompts
 * one after another.
 */
export const activePrompt = shallowRef<ReasonOrCodePrompt>()
const HEADERS = { code: 'X-Code', reason: 'X-Reason' }

const parseReasonOrCodeDemand = async (
  response: Response,
): Promise<ReasonOrCodeDemand | undefined> => {
  if (response.status !== 403 && response.status !== 422) return undefined
  const copy = response.clone()
  const problem = (await copy.json().catch(() => undefined)) as ReasonOrCodeDemand | undefined
  return problem?.action && problem.code in HEADERS ? problem : undefined
}

export interface RequestBatch {
  reason?: string
}

let promptQueue: Promise<unknown> = Promise.resolve()

/**
 * Sends a request. If the server demands a reason or a one-time code, asks the user for it and
 * repeats the request. If the user cancels, returns the server's error response. Requests that share
 * `batch` ask for their reason only once.
 */
export const sendWithReasonOrCode = async (
  send: (headers: Record<string, string>) => Promise<Response>,
  batch: RequestBatch = {},
): Promise<Response> => {
  const headers: Record<string, string> = batch.reason ? { [HEADERS.reason]: batch.reason } : {}
  let response = await send(headers)
  if (!(await parseReasonOrCodeDemand(response))) return response
  const hasWaited = !!activePrompt.value
  const satisfy = async () => {
    // Retry before prompting, because the one-time code that the user entered for an earlier
    // request may cover this request too.
    if (hasWaited) response = await send(headers)
    for (;;) {
      const demand = await parseReasonOrCodeDemand(response)
      if (!demand) return response
      const header = HEADERS[demand.code]
      const text = await new Promise<string | undefined>(
        (answer) =>
          (activePrompt.value = { ...demand, wasAnswerRejected: header in headers, answer }),
      )
      activePrompt.value = undefined
      if (text === undefined) return response
      headers[header] = encodeURIComponent(text)
      batch.reason = headers[HEADERS.reason]
      response = await send(headers)
    }
  }
  const result = promptQueue.then(satisfy, satisfy)
  promptQueue = result
  return result
}
