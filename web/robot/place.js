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

  /** The point of the window at which a person would click on it; null: something lies over it. */
  robot.pointOf = (el) => {
    el.scrollIntoView({ block: 'center', inline: 'center', behavior: 'instant' })
    const box = [...el.getClientRects()].find((b) => b.width > 0 && b.height > 0)
    if (!box) return null
    let [x, y] = [box.left + box.width / 2, box.top + box.height / 2]
    const there = el.ownerDocument.elementFromPoint(x, y)
    if (!there || !(el.contains(there) || there.contains(el))) return null
    for (let win = windowOf(el); win !== window; win = win.parent) {
      const frame = win.frameElement.getBoundingClientRect()
      x += frame.left + win.frameElement.clientLeft
      y += frame.top + win.frameElement.clientTop
    }
    return { x: Math.round(x), y: Math.round(y) }
  }

  /** As the browser has it: the robot's own waiting is none of the page's. */
  robot.setTimeout = window.setTimeout.bind(window)

  const CAUSE_MS = 100
  const TIMER_MS_MAX = 10000
  const TIMERS_DEEP = 2 // a clock sets one timer after the other for ever
  const ANSWER_MAX = 1000
  /** What begins now was brought about by the last click, by way of so many timers. */
  let cause = { until: 0, deep: 0 }
  const goOnWith = (deep) => (cause = { until: performance.now() + CAUSE_MS, deep })
  const isCaused = () => performance.now() < cause.until
  /** Short answers of the server are kept while somebody listens (sign_in.js). */
  const hear = (text) =>
    typeof text === 'string' && text.length < ANSWER_MAX && robot.answers.push(text)
  /** Notes the timers that a click has set: a page may ask its server only when one is up. */
  const watchTimers = (win) => {
    const { setTimeout: set, clearTimeout: clear } = win
    const onPress = ({ type }) => {
      if (type === 'pointerdown') for (const one of every()) one.__awaited?.clear()
      goOnWith(0)
    }
    for (const type of ['pointerdown', 'click']) win.addEventListener(type, onPress, true)
    win.setTimeout = (then, ms, ...more) => {
      const { deep } = cause
      if (!isCaused() || deep >= TIMERS_DEEP || ms > TIMER_MS_MAX) return set(then, ms, ...more)
      set(() => win.__awaited.delete(id) && goOnWith(deep + 1), ms)
      const id = set(then, ms, ...more)
      win.__awaited.add(id)
      return id
    }
    win.clearTimeout = (id) => {
      win.__awaited.delete(id)
      clear(id)
    }
  }
  /** A request begins; what is returned ends it. */
  const beginAsking = (win) => {
    const request = {}
    win.__asking++
    if (isCaused()) win.__awaited.add(request)
    return () => {
      win.__asking--
      if (win.__awaited.delete(request) && cause.deep < TIMERS_DEEP) goOnWith(cause.deep + 1)
    }
  }
  /** Counts what each window asks its server for, and notes that it is about to go elsewhere. */
  const watch = (win) => {
    if (win.__asking !== undefined) return
    win.__asking = 0
    win.__awaited = new Set()
    watchTimers(win)
    // Nobody looks at what moves, and drawing it takes most of the processor's time.
    const still = win.document.createElement('style')
    still.textContent = '* { animation: none !important; transition: none !important }'
    win.document.head?.append(still)
    win.navigation?.addEventListener('navigate', (event) => {
      const goes = !event.hashChange && event.downloadRequest === null && !event.canIntercept
      if (goes || !event.destination.sameDocument) win.__leaving = win.performance.now()
    })
    const { send } = win.XMLHttpRequest.prototype
    win.XMLHttpRequest.prototype.send = function (...body) {
      this.addEventListener('loadend', beginAsking(win))
      if (robot.answers)
        this.addEventListener('load', () =>
          hear(this.responseType === 'json' ? JSON.stringify(this.response) : this.response),
        )
      return send.apply(this, body)
    }
    const { fetch } = win
    win.fetch = (...request) => {
      const end = beginAsking(win)
      const listen = (answer) => {
        if (robot.answers && /json|plain/.test(answer.headers.get('content-type')))
          answer.clone().text().then(hear, String)
        return answer
      }
      return fetch.apply(win, request).then(listen).finally(end)
    }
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
        win.document.readyState === 'complete' &&
        !(win.performance.now() - win.__leaving < 10000) &&
        !(win.__asking > 0),
    )
  /** Something that the last click has begun is not over. */
  robot.isAwaiting = () => every().some((win) => win.__awaited?.size > 0)
  /** A file came in place of a page. */
  robot.stays = () => every().forEach((win) => delete win.__leaving)
})((window.__robot ??= {}))
