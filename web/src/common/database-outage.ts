import { ref } from 'vue'

const RETRY_DELAY_MS = 2000
/** How long the outage banner stays: longer than the retry delay, so that it does not flicker. */
const SHOWN_MS = RETRY_DELAY_MS + 1000

/** True while requests are waiting for the server's database to come back. */
export const isInOutage = ref(false)
let timer = 0

/**
 * Whether the server rejected a request, without carrying it out, because its database is
 * unreachable.
 */
export const isDatabaseOutageError = (error: unknown): boolean =>
  (error as { code?: string } | undefined)?.code === 'database_outage'

/** If the error is a database outage, pauses and returns true. The caller should then retry. */
export const waitIfDatabaseOutage = async (error: unknown): Promise<boolean> => {
  if (!isDatabaseOutageError(error)) return false
  isInOutage.value = true
  clearTimeout(timer)
  timer = window.setTimeout(() => (isInOutage.value = false), SHOWN_MS)
  await new Promise((done) => setTimeout(done, RETRY_DELAY_MS))
  return true
}
