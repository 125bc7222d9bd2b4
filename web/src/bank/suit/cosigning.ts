import { reactive } from 'vue'

/**
 * The loans whose drafts are waiting for the courts' cosignatures. The set is global, so that the
 * wait continues while the user is on another page.
 */
const waiting = reactive(new Set<string>())
const PAUSE_MS = 2000

export const isDraftAwaitingCosignatures = (loanId: string): boolean => waiting.has(loanId)

/** Repeats a request for as long as the response says that it is waiting for cosignatures. */
export const retryUntilCosigned = async <Answer extends { waits?: boolean }>(
  waitKey: string,
  request: () => Promise<Answer>,
): Promise<Answer> => {
  try {
    for (;;) {
      const answer = await request()
      if (!answer.waits) return answer
      waiting.add(waitKey)
      await new Promise((wake) => setTimeout(wake, PAUSE_MS))
    }
  } finally {
    waiting.delete(waitKey)
  }
}
