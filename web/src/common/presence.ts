const PRESENT_MS = 30_000

let lastInputMs = performance.now()
for (const name of ['pointerdown', 'keydown', 'wheel', 'click'])
  addEventListener(name, () => (lastInputMs = performance.now()), { capture: true, passive: true })

/** Whether a person has just opened or used this page. Only then may a read extend the session. */
export const isSomebodyPresent = (): boolean => performance.now() - lastInputMs < PRESENT_MS
