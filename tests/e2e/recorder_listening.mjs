// Lets a simulated person wait for the recorder, where a real one would look at the page.
const PATIENCE_MS = 60_000

/** The recorder listens in this window, and knows what she looks at. */
export const isHeard = async (view) => {
  const session = await view.context().newCDPSession(view)
  const worlds = new Set()
  session.on('Runtime.executionContextCreated', ({ context: { id, name } }) => {
    if (name === 'guzheng') worlds.add(id)
  })
  await session.send('Runtime.enable')
  for (const until = Date.now() + PATIENCE_MS; Date.now() < until; await view.waitForTimeout(50)) {
    for (const contextId of worlds) {
      const asked = { expression: 'window.__robot?.hasLooked?.()', contextId }
      const answer = await session.send('Runtime.evaluate', asked).catch(() => {})
      if (!answer) worlds.delete(contextId)
      if (answer?.result.value) return session.detach()
    }
  }
  throw new Error('the recorder does not listen')
}
