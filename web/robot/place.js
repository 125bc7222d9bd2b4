// Where things are: the documents of a window with their frames, what lies on top of them, what can
// be seen, the point to click on, and whether the page still changes.
;((robot) => {
  const onTop = (win) => {
    const { document: doc, innerWidth: width, innerHeight: height } = win
    let el = doc.elementFromPoint(width / 2, height / 2)
    for (; el && el !== doc.documentElement; el = el.parentElement) {
      const box = el.getBoundingClientRect()
      const covers = box.width * box.height > 0.7 * width * height
      if (covers && win.getComputedStyle(el).position === 'fixed') return el
    }
    return null
  }
  /** Of each document that a person could use now: its root, or the dialog that lies over it. */
  const roots = (win = window, isAll = false) => {
    const doc = win.document
    const root = (!isAll && onTop(win)) || doc.documentElement
    const found = [root]
    for (const frame of doc.querySelectorAll('frame, iframe')) {
      try {
        if (root.contains(frame) && frame.contentWindow.document.body)
          found.push(...roots(frame.contentWindow, isAll))
      } catch {
        // of another site
      }
    }
    return found
  }
  robot.roots = roots
  /** Also what lies under a dialog: it can be seen, though not used. */
  robot.documents = () => roots(window, true)
  const windowOf = (el) => el.ownerDocument.defaultView
  robot.windowOf = windowOf

  robot.isShown = (el) =>
    el.getClientRects().length > 0 && windowOf(el).getComputedStyle(el).visibility !== 'hidden'

  /** A point of the element's own frame, as the whole window has it. */
  robot.inWindow = (el, x, y) => {
    for (let win = windowOf(el); win !== window; win = win.parent) {
      const frame = win.frameElement.getBoundingClientRect()
      x += frame.left + win.frameElement.clientLeft
      y += frame.top + win.frameElement.clientTop
    }
    return [x, y]
  }
  /** The point of the window at which a person would click on it; null: something lies over it. */
  robot.pointOf = (el) => {
    el.scrollIntoView({ block: 'center', inline: 'center', behavior: 'instant' })
    const box = [...el.getClientRects()].find((b) => b.width > 0 && b.height > 0)
    if (!box) return null
    const middle = [box.left + box.width / 2, box.top + box.height / 2]
    const there = el.ownerDocument.elementFromPoint(...middle)
    if (!there || !(el.contains(there) || there.contains(el))) return null
    const [x, y] = robot.inWindow(el, ...middle)
    return { x: Math.round(x), y: Math.round(y) }
  }

  /** As the browser has it: the robot's own waiting is none of the page's. */
  robot.setTimeout = window.setTimeout.bind(window)

  const CAUSE_MS = 100
  const TIMER_MS_MAX = 10000
  const BRIEF_MS = 100 // so long a library may put off laying out a table
  const TIMERS_DEEP = 2 // a clock sets one timer after the other for ever
  const ANSWER_MAX = 1000
  /** What begins now was brought about by the last click, by way of so many timers. */
  let cause = { until: 0, deep: 0 }
  let acts = 0
  const goOnWith = (deep) => {
    if (deep === 0) acts++
    cause = { until: performance.now() + CAUSE_MS, deep }
  }
  /** This number changes with each click, choice or scrolling. */
  robot.lastAct = () => acts
  const isCaused = () => performance.now() < cause.until
  /** What witness.js tells of the page's own scripts. A handler that returns true asks for more. */
  const overhear = (win, kind, handler) =>
    win.performance.addEventListener(`guzheng:${kind}`, (event) => {
      if (handler(event.detail) === true) event.preventDefault()
    })
  robot.overhear = overhear
  /** Notes the timers that a click has set: a page may ask its server only when one is up. */
  const watchTimers = (win) => {
    const onPress = ({ type }) => {
      for (const one of type === 'pointerdown' ? every() : []) one.__awaited?.clear()
      goOnWith(0)
    }
    const forget = (id) => {
      win.__awaited.delete(id)
      win.__brief.delete(id)
    }
    for (const type of ['pointerdown', 'click']) win.addEventListener(type, onPress, true)
    overhear(win, 'timer', ({ id, ms }) => {
      const { deep } = cause
      if (isCaused() && deep < TIMERS_DEEP && ms <= TIMER_MS_MAX) win.__awaited.set(id, deep)
      if (win.__awaited.has(id) && ms <= BRIEF_MS) win.__brief.add(id)
    })
    overhear(win, 'due', (id) => {
      if (win.__awaited.has(id)) goOnWith(win.__awaited.get(id) + 1)
      forget(id)
    })
    overhear(win, 'cleared', forget)
  }
  /** Short answers of the server are kept while somebody listens (sign_in.js). */
  const watchRequests = (win) => {
    const open = new Set()
    overhear(win, 'asking', ({ id, isElement }) => {
      if (!isElement) win.__asking = open.add(id).size
      if (isCaused()) win.__awaited.set(id, cause.deep)
      return Boolean(robot.answers)
    })
    overhear(win, 'asked', (id) => {
      open.delete(id)
      win.__asking = open.size
      if (win.__awaited.delete(id) && cause.deep < TIMERS_DEEP) goOnWith(cause.deep + 1)
    })
    overhear(win, 'answer', (text) => text.length < ANSWER_MAX && robot.answers?.push(text))
  }
  /** The browser holds a new window back for witness.js only if that window has an opener. Only the
   * system's own pages get one, because a page can lead its opener elsewhere. */
  const deservesOpener = (address, doc) =>
    [doc.location.origin, ...(robot.origins ?? [])].includes(
      URL.parse(address, doc.baseURI)?.origin,
    )
  const keepOpener = ({ target }) => {
    const el = target.closest?.('a[href], form')
    const doc = el?.ownerDocument
    const into = el?.getAttribute('target') ?? doc?.querySelector('base[target]')?.target
    if (into !== '_blank') return
    if (!deservesOpener(el.getAttribute('href') ?? el.getAttribute('action') ?? '', doc)) return
    if (el.relList.contains('noreferrer')) el.referrerPolicy = 'no-referrer'
    el.relList.remove('noopener', 'noreferrer')
    el.relList.add('opener')
  }
  /** Ant Design opens and closes things when their animation ends, so those have to run. */
  const STILL = `* { animation-duration: 1ms !important; transition: none !important }
    :not([class*=ant-]:is([class*=-enter], [class*=-appear], [class*=-leave])) {
      animation: none !important }`
  /** Counts what each window asks its server for, and notes that it is about to go elsewhere. */
  const watch = (win) => {
    if (win.__asking !== undefined) return
    win.__asking = 0
    win.__awaited = new Map()
    win.__brief = new Set()
    watchTimers(win)
    watchRequests(win)
    robot.watchFailures(win)
    win.addEventListener('pointerdown', keepOpener, true)
    overhear(win, 'opening', (address) => deservesOpener(address, win.document))
    // Nobody looks at what moves, and drawing it takes most of the processor's time.
    const still = win.document.createElement('style')
    still.textContent = STILL
    win.document.head?.append(still)
    win.navigation?.addEventListener('navigate', (event) => {
      const goes = !event.hashChange && event.downloadRequest === null && !event.canIntercept
      if (goes || !event.destination.sameDocument) win.__leaving = win.performance.now()
    })
  }
  const every = (win = window) => {
    const found = [win]
    for (let i = 0; i < win.length; i++) {
      try {
        if (win[i].document) found.push(...every(win[i]))
      } catch {
        // of another site
      }
    }
    return found
  }
  robot.watch = () => every().forEach(watch)
  /** Nothing is on its way any more. A window that wanted to leave ten seconds ago got a file. */
  robot.isSettled = () =>
    every().every(
      (win) =>
        robot.isLoaded(win) &&
        !(win.performance.now() - win.__leaving < 10000) &&
        !(win.__asking > 0),
    )
  /** Is a request on its way, also one that the page began before anybody watched? */
  robot.hasRequests = () =>
    every().some(
      (win) => !win.performance.dispatchEvent(new Event('guzheng:idle', { cancelable: true })),
    )
  /** What begins now is awaited as if a click had brought it about. */
  robot.willCause = () => goOnWith(0)
  /** So is what the page begins when it hears that this box has moved, which is only at its next frame. */
  robot.awaitScrolling = (box) => {
    const [win, id] = [windowOf(box), Symbol()]
    const onScroll = () => {
      goOnWith(0)
      robot.setTimeout(() => win.__awaited.delete(id), CAUSE_MS)
    }
    win.__awaited.set(id, 0)
    win.addEventListener('scroll', onScroll, { capture: true, once: true })
  }
  /** Something that the last click has begun is not over. */
  robot.isAwaiting = () => every().some((win) => win.__awaited?.size > 0)
  /** The last click has set a timer that is up in a moment. */
  robot.hasBriefTimer = () => every().some((win) => win.__brief?.size > 0)
  /** A file came in place of a page. */
  robot.stays = () =>
    every().forEach((win) => {
      delete win.__leaving
      win.performance.dispatchEvent(new Event('guzheng:downloaded'))
    })
})((window.__robot ??= {}))
