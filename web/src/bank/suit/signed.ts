import { reactive } from 'vue'

/** Loans whose draft waits for the courts' cosignatures. It stands outside of any page, so that it
 * goes on while somebody looks at another one. */
const waiting = reactive(new Set<string>())
const PAUSE_MS = 2000

export const isWaiting = (id: string): boolean => waiting.has(id)

/** Asks again for as long as the answer says that it only waits for the courts. */
export const whenSigned = async <Answer extends { waits?: boolean }>(
  id: string,
  ask: () => Promise<Answer>,
): Promise<Answer> => {
  try {
    for (;;) {
      const answer = await ask()
      if (!answer.waits) return answer
      waiting.add(id)
      await new Promise((wake) => setTimeout(wake, PAUSE_MS))
    }
  } finally {
    waiting.delete(id)
  }
}
