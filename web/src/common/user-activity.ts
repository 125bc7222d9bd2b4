const PRESENT_MS = 30_000

let lastInputMs = performance.now()
for (const name of ['pointerdown', 'keydown', 'wheel', 'click'])
  addEventListener(name, () => (lastInputMs = performance.now()), { capture: true, passive: true })

/**
 * Whether a person opened or used this page in the last 30 seconds. Only then may a GET request
 * extend the session, so that background polling does not keep it alive.
 */
export const wasUserRecentlyActive = (): boolean => performance.now() - lastInputMs < PRESENT_MS
