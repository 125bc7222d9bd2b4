// The one way in which these tests wait for something that is not in a page.
import assert from 'node:assert/strict'
import { setTimeout as pause } from 'node:timers/promises'

/** This limit ends a test that hangs, here and in a page. It says nothing about speed: beside the
 * other scripts, a server's job may get a tenth of a core. */
export const PATIENCE_MS = 180_000
const FIRST_PAUSE_MS = 25
const LONGEST_PAUSE_MS = 400

/** The first truthy result of `look`. It fails the test if there is none in time. The pauses grow,
 * so that a short wait ends soon and a long one leaves the processor to the server. */
export const until = async (look, what = look, patience = PATIENCE_MS) => {
  const end = performance.now() + patience
  for (let ms = FIRST_PAUSE_MS; ; ms = Math.min(2 * ms, LONGEST_PAUSE_MS)) {
    const seen = await look()
    if (seen) return seen
    assert.ok(performance.now() < end, `waited in vain for ${what}`)
    await pause(ms)
  }
}

const FIRST_GLANCE_MS = 1000
const LONGEST_GLANCE_MS = 8000

/** For a page that does not refresh by itself: loads it again until it shows the element. Each
 * glance is longer, so that a busy machine gets the time to draw the page. */
export const reloadUntil = (page, element, patience) => {
  let timeout = FIRST_GLANCE_MS
  const isShown = async () => {
    try {
      await element.first().waitFor({ timeout })
      return true
    } catch (error) {
      if (error.name !== 'TimeoutError') throw error
    }
    timeout = Math.min(1.5 * timeout, LONGEST_GLANCE_MS)
    await page.reload()
  }
  return until(isShown, element, patience)
}
