// The door: __robot.run(act, arguments, ms). An answer with `point` asks for a click there; with
// `again` the same is asked once more afterwards, until the time is over, and `missing` says what for;
// with `isQuick` at once, whatever the click may bring. `stop` says why a person has to see to it.
;((robot) => {
  const { setTimeout } = robot
  const WAIT_MS = 30
  // Where nothing is seen to change, longer and longer: a look costs time.
  const STILL_MS = 60
  const STILL_MS_MAX = 250
  const CALM_MS = 12

  const pause = (ms) => new Promise((goOn) => setTimeout(goOn, ms))
  /** WAIT_MS after one of the documents has begun to change, or after ms. */
  const change = (ms) =>
    new Promise((goOn) => {
      const watcher = new MutationObserver(() => end(WAIT_MS))
      const end = (more) => {
        watcher.disconnect()
        clearTimeout(timer)
        setTimeout(goOn, more)
      }
      const timer = setTimeout(end, ms, 0)
      const all = { subtree: true, childList: true, attributes: true, characterData: true }
      for (const root of robot.documents()) watcher.observe(root.ownerDocument, all)
    })
  const isOver = (answer) => answer.point || !(answer.again || answer.point === null)

  const MOVING_MS_MAX = 1000
  /** A window that is not in front draws no frames. */
  const nextFrame = () =>
    Promise.race([new Promise((goOn) => requestAnimationFrame(() => setTimeout(goOn))), pause(50)])
  /** A table that has just been shown may still be laid out. A click would then hit another row, or miss
   * its link, which is noticed only when no file has come for a minute. */
  const standstill = async (options) => {
    const until = performance.now() + MOVING_MS_MAX
    const place = () => JSON.stringify(robot.wouldClick(options)?.getBoundingClientRect())
    for (let before = place(); before && performance.now() < until;) {
      await nextFrame()
      const now = place()
      if (now === before && !robot.hasBriefTimer()) return
      before = now
    }
  }

  /** A link, a pop-up or a redirection may lead out of the system whose work this is. */
  const isAbroad = ({ home }) =>
    home && location.protocol.startsWith('http') && !robot.origins.includes(location.origin)
  /** Acts for which a person first puts away a notice that lies over the page. */
  const BEHIND = ['click', 'file', 'hover', 'fill', 'fields', 'table']
  /** Acts that may send what was typed. */
  const SENDS = ['click', 'file', 'agree']

  const answerTo = (act, options) => {
    if (isAbroad(options))
      return { again: true, missing: [`本系统的网页（现在的是 ${location.origin}）`] }
    // Half a table must not be read, and what comes behind a cover is not covered.
    if (!robot.isLoaded(window)) return { again: true, isLoading: true, why: '网页没有载入完' }
    const changed = SENDS.includes(act) ? robot.changedTyped() : []
    if (changed.length) return { stop: changed.join('；') }
    const answer = robot[act](options)
    if (SENDS.includes(act) && answer.point && !answer.again) robot.forgetTyped()
    if (answer?.point && !answer.again && act !== 'at') robot.willClick()
    if (answer?.fields || answer?.rows) delete robot.answers // the password was taken
    const shut = answer?.missing && BEHIND.includes(act) && robot.noticeButton()
    return shut ? { again: true, point: shut } : answer
  }

  /** Looks again for so many ms before it answers that something is not there: who asks through the
   * driver each time wakes four processes. What covered the last picture goes first. Where there are
   * frames of other addresses, it answers only who asks in those too (isAmongFrames). */
  robot.run = async (act, options, ms = 0, isAmongFrames = false) => {
    const until = performance.now() + ms
    if (options?.home) robot.origins = [new URL(options.home).origin, ...(options.others ?? [])]
    if (act !== 'cover') robot.uncover()
    if (options?.seeks) robot.willSeek()
    const subject = options?.seeks?.value ?? (act === 'click' && options.near?.join())
    if (subject && !options.isAgain) {
      robot.watch()
      robot.turnTo(subject, options.seeks)
    }
    const isInRow = act === 'file' || (act === 'click' && options.near?.length > 0)
    if (isInRow && !options.isStrict) await standstill(options)
    for (let still = STILL_MS; ; still = Math.min(still * 1.5, STILL_MS_MAX)) {
      robot.watch()
      if (!isAmongFrames && robot.hasForeignFrames()) return { again: true, hasFrames: true }
      const answer = answerTo(act, options ?? {})
      if (isOver(answer) || answer.isLoading || performance.now() + WAIT_MS > until)
        return { ...answer, title: document.title, address: location.pathname }
      await change(still)
    }
  }

  /** After a click: true once nothing has changed for two looks; false: it still does after ms. A form
   * that is sent leaves the page a moment after the click. */
  robot.settle = async (ms) => {
    const until = performance.now() + ms
    for (let calm = 0; ; await pause(calm === 0 ? WAIT_MS : CALM_MS)) {
      calm = robot.isSettled() ? calm + 1 : 0
      if (calm === 2) return true
      if (performance.now() > until) return false
    }
  }
})((window.__robot ??= {}))
