import { ref } from 'vue'

const AGAIN_MS = 2000
/** The notice outlasts the wait, so that it does not flicker while the call is made again. */
const SHOWN_MS = AGAIN_MS + 1000

/** Calls are waiting for the server's database. */
export const isInOutage = ref(false)
let timer = 0

/** Does this refusal say that nothing was done because the database is away? */
export const tellsOutage = (refusal: unknown): boolean =>
  (refusal as { code?: string } | undefined)?.code === 'database_outage'

/** True, after a pause, where it does: the call is then to be made again. */
export const waitOutOutage = async (refusal: unknown): Promise<boolean> => {
  if (!tellsOutage(refusal)) return false
  isInOutage.value = true
  clearTimeout(timer)
  timer = window.setTimeout(() => (isInOutage.value = false), SHOWN_MS)
  await new Promise((done) => setTimeout(done, AGAIN_MS))
  return true
}
