// Pages that wait for what never comes: a logo on a machine that is gone, a counter on the internet. The
// program keeps what was given up (src/robot/page_loading.h), so that it is waited for once.
;((robot) => {
  // For so long nothing at all has to come. A system's own script may be large, and its line slow.
  const TRIFLE_MS = 3000
  const NEEDED_MS = 15000
  const PATIENT_MS = 30000
  const GO_ON_MS = 150
  const FILES = 'script[src], link[rel~=stylesheet][href]'
  const REQUESTS = ['xmlhttprequest', 'fetch', 'beacon']

  let known = { pictures: [], files: [] }
  let news = { pictures: [], files: [] }

  const addressOf = (el) => el.src ?? el.href
  const isOwn = (el) => addressOf(el).startsWith(`${el.ownerDocument.location.origin}/`)
  /** A counter's address has new numbers on each page. */
  const patternOf = (el) =>
    isOwn(el) && !el.matches('img') ? addressOf(el) : `${addressOf(el).split('?')[0]}*`
  const listFor = (lists, el) => (el.matches('img') ? lists.pictures : lists.files)
  const isKnown = (el) => listFor(known, el).includes(patternOf(el))
  const isFrame = (el) => el.matches('frame, iframe')

  /** What the document still waits for, as far as it has an element. */
  const awaitedBy = (win) => {
    const all = (css) => [...win.document.querySelectorAll(css)]
    const hasCome = (el) => el.sheet || win.performance.getEntriesByName(addressOf(el)).length > 0
    return [
      ...all('img[src]').filter((el) => !el.complete && el.loading !== 'lazy'),
      ...all(FILES).filter((el) => !hasCome(el)),
      ...all('frame[src], iframe[src]').filter((el) => el.contentDocument?.URL === 'about:blank'),
    ].filter((el) => /^http/.test(addressOf(el)))
  }
  const patienceFor = (el) => {
    if (isFrame(el)) return isOwn(el) || robot.isLargeFrame(el) ? NEEDED_MS : TRIFLE_MS
    if (isKnown(el)) return 0
    if (el.matches('img')) return TRIFLE_MS
    if (known.isPatient) return PATIENT_MS
    return isOwn(el) ? NEEDED_MS : TRIFLE_MS
  }
  /** For how long nothing has come that the document began with: a clock or a slide show asks for ever.
   * -1: the document itself is not whole yet. */
  const stillFor = ({ performance: times }) => {
    const [page] = times.getEntriesByType('navigation')
    if (page?.responseEnd === 0) return -1
    const files = times
      .getEntriesByType('resource')
      .filter(({ initiatorType }) => !REQUESTS.includes(initiatorType))
      .filter(({ startTime }) => startTime < (page?.domContentLoadedEventEnd || Infinity))
    return times.now() - Math.max(page?.responseEnd ?? 0, ...files.map((one) => one.responseEnd))
  }
  /** Without its picture a page gets its `load`, and without its style sheet it is drawn. A script that
   * was asked for cannot be taken back. */
  const giveUp = (el) => {
    if (!isKnown(el)) for (const lists of [known, news]) listFor(lists, el).push(patternOf(el))
    el.__isGivenUp = true
    if (el.matches('link')) el.remove()
    if (!el.matches('img')) return
    el.__source = el.src
    el.removeAttribute('src')
  }

  const lastOf = (el) => (el?.lastElementChild ? lastOf(el.lastElementChild) : el)
  /** For what has no element: an @import, a background. A document that is still being read is whole
   * only where the reading stands at a script that was given up. */
  const patienceForRest = (doc) => {
    if (doc.readyState === 'loading') return lastOf(doc).__isGivenUp ? 0 : NEEDED_MS
    return doc.__givenUpAt ? 0 : TRIFLE_MS
  }

  /** Has the window's document all that it will get? */
  robot.isLoaded = (win) => {
    const doc = win.document
    if (doc.readyState === 'complete' || doc.__isLoaded) return true
    // What waited behind those that were given up goes on now, and may ask for more.
    if (performance.now() < doc.__givenUpAt + GO_ON_MS) return false
    const awaited = awaitedBy(win).filter((el) => !el.__isGivenUp)
    const files = awaited.filter((el) => !isFrame(el))
    const patience = Math.max(files.length ? 0 : patienceForRest(doc), ...awaited.map(patienceFor))
    if (stillFor(win) < patience) return false
    files.forEach(giveUp)
    if (files.length) doc.__givenUpAt = performance.now()
    else doc.__isLoaded = doc.readyState !== 'loading'
    return !files.length
  }
  /** Why a table of this window is not to be believed yet, or null. A script that was given up may be the
   * one that brings its rows or turns its pages; once it has had all its time, one of another address is
   * taken for a counter. isBare: the table has no rows, and the page does not say that there are none. */
  robot.unfinished = (win, isBare) => {
    if (!robot.isLoaded(win)) return '表格所在的网页一直没有载入完'
    const lacking = [...win.document.querySelectorAll('script[src]')].filter(isKnown)
    const counts = (el) => (known.isWaitedOut ? isBare && isOwn(el) : isBare || isOwn(el))
    return lacking.some(counts)
      ? '网页的一个脚本一直没有来，表格可能不全：请网站的管理员查看'
      : null
  }
  /** A picture that somebody has to see is asked for again. */
  robot.wantPicture = (el) => {
    if (el.__source && !el.src) el.src = el.__source
  }

  const MAKES_FILE = /正在(导出|生成|打包|处理)|(导出|生成|打包)中|请稍[候后等]/
  /** After a click for a file: may the server still be making it? A frame without a page is where old
   * systems have it sent. */
  robot.awaitsFile = () => ({
    isAwaited:
      robot.isAwaiting() ||
      robot.documents().some((root) => {
        const { __leaving, location } = robot.windowOf(root)
        return __leaving || location.href === 'about:blank' || MAKES_FILE.test(root.innerText)
      }),
  })

  /** As robot.settle, for the program. given: {pictures, files, isPatient, isWaitedOut} of the pages
   * before. */
  robot.arrive = async (ms, given) => {
    known = { pictures: [], files: [], ...given }
    const isSettled = await robot.settle(ms)
    const told = news
    news = { pictures: [], files: [] }
    return {
      ...told,
      isSettled,
      isLoading: !robot.isLoaded(window),
      hasFailed: location.protocol === 'chrome-error:',
      hasFrames: robot.hasForeignFrames(),
    }
  }
})((window.__robot ??= {}))
