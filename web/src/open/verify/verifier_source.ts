import { Verifier } from 'verify-core'
import { ServerBusyError, rateLimitMessage, TOO_MANY } from '../server-busy'
import { open } from '../client'

/**
 * True because this module loads the verifier and the trust policy from the server. The build of
 * the offline self-checking HTML file replaces this module (tools/self-checking.ts).
 */

export const isServed: boolean = true
export const createVerifier = (): Promise<Verifier> =>
  Verifier.load().catch((e: Error) => {
    throw e.message.endsWith('HTTP 429') ? new ServerBusyError(TOO_MANY) : e
  })

export const readTrustPolicy = async (): Promise<ArrayBuffer | undefined> => {
  const answer = await open.GET('/open/api/policy', { parseAs: 'arrayBuffer' })
  const busy = rateLimitMessage(answer)
  if (busy) throw new ServerBusyError(busy)
  return answer.data as ArrayBuffer | undefined
}
