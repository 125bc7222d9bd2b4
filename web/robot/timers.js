// A page may send a table's request from a timer: it waits for the typing to end, or it polls. So a table
// that is empty, unchanged or absent is believed only after a round in which each of its timers has run.
;((robot) => {
  const ROUNDS = 2 // a timer may set the one that sends the request
  const PATIENCE_MS = 10000 // for all rounds together
  const SENDING_MS = 100

  /** The timers that are set now: [{ms, leftMs, isInterval}]. */
  const pendingTimers = () =>
    robot.documents().flatMap((root) => {
      const { performance: line } = robot.windowOf(root)
      const timers = []
      const onPending = ({ detail }) => timers.push(detail)
      line.addEventListener('guzheng:pending', onPending)
      line.dispatchEvent(new Event('guzheng:timers'))
      line.removeEventListener('guzheng:pending', onPending)
      return timers
    })

  /** The rounds since the robot last acted on the page: {act, count, until, isRunning, hasTable}. */
  let rounds = {}
  const areCurrent = () => rounds.act === robot.lastAct()
  robot.isInRound = () => areCurrent() && rounds.isRunning
  robot.isTableInRound = () => robot.isInRound() && rounds.hasTable

  /** A timer of our own ends the round, because a busy browser runs the page's timers late. */
  const beginRound = (these) => {
    const leftMs = these.until - performance.now()
    const waits = pendingTimers()
      .filter((one) => one.ms <= PATIENCE_MS)
      .filter((one) => these.count === 0 || (!one.isInterval && one.leftMs <= leftMs))
      .map((one) => one.leftMs)
    these.isRunning = waits.length > 0
    these.count = these.isRunning ? these.count + 1 : ROUNDS
    robot.setTimeout(() => (these.isRunning = false), Math.max(0, ...waits) + SENDING_MS)
  }
  /** Whether a timer may still bring rows. It begins the next round where one is due. */
  robot.awaitsTimers = ({ hasTable }) => {
    if (!areCurrent())
      rounds = { act: robot.lastAct(), count: 0, until: performance.now() + PATIENCE_MS }
    rounds.hasTable = hasTable
    if (!rounds.isRunning && rounds.count < ROUNDS) beginRound(rounds)
    if (rounds.isRunning) robot.stir()
    return rounds.isRunning
  }
})((window.__robot ??= {}))
