// The page's requests for data: which have failed, which are still open, and which were answered well since
// the flow turned to a loan or a customer. Nothing tells which request fills which table, so against an empty
// table every request counts that the flow does not name as unrelated. Against old rows, those count that
// were sent since the turn.
;((robot) => {
  const NO_DATA =
    /\.(svg|png|gif|jpe?g|ico|woff2?|ttf|css|js|map)$|heart-?beat|keep-?alive|\/ping$/i
  const QUOTE_MAX = 60
  const [RENEWAL_MS, HELD_MS] = [1500, 10000]
  const AHEAD_MS = 100 // a page may send the new request just before it cancels the old one

  /** The same request again has another time stamp. */
  const keyOf = ({ address, sent }) => `${address} ${sent}`.replace(/\b1\d{12}\b|\b0\.\d{8,}/g, '')

  /** Whether a request may ask about a loan: it has a number or a name, or its address gives lists. */
  const mayAskForRows = (request) =>
    request.hasForm ||
    /[\d\p{sc=Han}]/u.test(keyOf(request).replace(/^\w*:?\/\/[^/]*|\/v\d+\b/g, '')) ||
    robot.hasGivenLists(request.address)

  /** How often the flow has turned (proof.js) and clicked. */
  let [turns, clicks] = [0, 0]
  /** The requests for data that have not ended: {doc, path, key, at, turn, click, wasCaused, isTimed,
   * isOfLoad}. wasCaused: it came at once after a click. isTimed: a slow timer sent it. isOfLoad: it came
   * before the first click in its document. */
  const open = new Set()
  /** The last answer to each request, by the request's key: as in `open`, and {answer, isNew, isSign,
   * cancelled}. isNew: it came after rows were last read. isSign: the flow has brought it about, and it was
   * read or has loaded. cancelled: {at, click} of the page's cancelling it. A turn keeps only the failures. */
  const heard = new Map()
  /** What the page has said in a pop-up since the turn. */
  let notice = ''
  const answers = () => [...heard.values()].map(({ answer }) => answer)

  const pathOf = ({ address }) => address.split('?')[0]
  /** The last request of each path that may have waited for news: {key, at, endedAt}. */
  const news = new Map()
  /** A page renews such a request at once. Some systems have one path for every transaction, so the
   * request before must have been the same, or have been held back as a server does without news. */
  const isRenewal = ({ wasCaused, isTimed, path, key, at }) => {
    const before = news.get(path)
    if (wasCaused || !before || Math.abs(at - before.endedAt) >= RENEWAL_MS) return false
    return (before.key === key && !isTimed) || before.endedAt - before.at >= HELD_MS
  }
  /** The page cancelled this request, and asked the same address anew before the robot's next click. */
  const isReplaced = ({ cancelled, doc, path, at }) =>
    cancelled &&
    [...open, ...heard.values()].some(
      (other) =>
        other.doc === doc &&
        other.path === path &&
        other.click === cancelled.click &&
        other.at > Math.max(at, cancelled.at - AHEAD_MS),
    )
  /** A request may replace one that replaced another, so all are judged before any is dropped. */
  const dropReplaced = () =>
    [...heard.values()].filter(isReplaced).forEach(({ key }) => heard.delete(key))

  /** Also hears of the requests that began before anybody watched this window. */
  robot.watchFailures = (win) => {
    const begun = new Map()
    let wasPressed = false
    /** A timer's request is a heartbeat when it recurs, or when an interval asks about nothing. */
    const firstTimed = new Map()
    const isHeartbeat = (request) => {
      if (!request.timer) return false
      if (request.timer === 'interval' && !mayAskForRows(request)) return true
      const key = keyOf(request)
      if (!firstTimed.has(key)) firstTimed.set(key, request.id)
      return firstTimed.get(key) !== request.id
    }
    const onPress = () => {
      clicks++
      wasPressed = true
      robot.noteShown(answers())
    }
    win.addEventListener('pointerdown', onPress, true)
    const describeRequest = (request, wasCaused) => ({
      doc: win.document,
      path: pathOf(request),
      key: keyOf(request),
      at: request.at,
      turn: turns,
      click: clicks,
      wasCaused,
      isTimed: Boolean(request.timer),
      isOfLoad: !wasCaused && !wasPressed,
    })
    // A page that is slow to draw asks for its rows long after the click.
    const onAsking = (request) => {
      const wasCaused = win.__awaited.has(request.id)
      // The click's own timer may send the same request again, and so may the poll that fills a table.
      const isDue =
        (wasCaused && request.timer === 'timeout') || (robot.isInRound() && mayAskForRows(request))
      if ((isHeartbeat(request) && !isDue) || (!wasCaused && NO_DATA.test(pathOf(request)))) return
      begun.set(request.id, describeRequest(request, wasCaused))
      open.add(begun.get(request.id))
    }
    for (const kind of ['asking', 'unanswered']) robot.overhear(win, kind, onAsking)
    robot.overhear(win, 'ended', (request) => {
      const one = begun.get(request.id)
      const asked = one ?? describeRequest(request)
      const { path, key, turn } = asked
      const isRoutine = one ? isRenewal(one) : isHeartbeat(request)
      const isOfClick = open.delete(one) && !one.isOfLoad && one.click === clicks && !isRoutine
      if (!isOfClick) news.set(path, { key, at: one?.at, endedAt: request.endedAt })
      begun.delete(request.id)
      if (NO_DATA.test(path) || request.isVoid || heard.get(key)?.turn > turn) return true
      const { isElement, isLoaded, cancelledAt } = request
      const answer = robot.answerOf(request)
      // A script or a frame that the page began with is a part of it, unless it brings data or fails.
      const isPart = isElement && !isLoaded && !answer.lists.length && answer.other
      if (isPart && answer.status === 200 && !answer.other.isCutOff) return true
      const cancelled = cancelledAt && { at: cancelledAt, click: clicks }
      // A heartbeat's good answer makes up for an earlier failure, but is no sign of its own.
      const wasSign = heard.get(key)?.turn === turn && heard.get(key).isSign
      const isSign = wasSign || (!isRoutine && (answer.isRead || isLoaded))
      if (one || !isRoutine || robot.isGood(answer))
        heard.set(key, { ...asked, answer, isSign, cancelled, isNew: true })
      return true
    })
    win.performance.dispatchEvent(new Event('guzheng:recall'))
  }
  /** The flow has turned to another loan or customer. Returns the answers about the one before. */
  robot.forgetAnswers = () => {
    dropReplaced()
    const former = [...heard.values()].filter(({ turn }) => turn === turns)
    turns++
    for (const [key, { answer, doc }] of heard)
      if (!doc.defaultView || robot.isGood(answer)) heard.delete(key)
    for (const one of open) if (!one.doc.defaultView) open.delete(one)
    notice = ''
    return former
  }
  /** Rows were read, and only newer answers can bring further ones. */
  robot.ageAnswers = () => heard.forEach((one) => (one.isNew = false))

  /** The text of an alert, or of a small box without a table or a field that floats over the middle. */
  const popUpOf = ({ ownerDocument: doc }) => {
    const win = doc.defaultView
    let box = doc.elementFromPoint(win.innerWidth / 2, win.innerHeight / 2)
    while (box && win.getComputedStyle(box).position !== 'fixed') box = box.parentElement
    return [...doc.querySelectorAll('[role=alert], [role=alertdialog]'), box]
      .filter((el) => el && robot.isShown(el) && !el.querySelector('table, input, iframe'))
      .map((el) => el.innerText.trim())
      .find((text) => text && text.length <= QUOTE_MAX)
  }
  /** A reason is logged, so it has no long number. */
  const brief = (text) =>
    text
      .replace(/\s+/g, ' ')
      .replace(/\d{6,}/g, '…')
      .slice(0, QUOTE_MAX)
  const signOf = ({ status, code, isSignIn, other }) => {
    if (isSignIn) return '被转到登录页'
    if (status === 0) return '连接中断'
    if (status >= 400) return `HTTP ${status}`
    return other ? '应答不是数据' : code && `代码 ${code}`
  }
  const describe = (answer) => {
    const { path, words } = answer
    const said = notice ? `网页提示“${brief(notice)}”` : words && `系统应答“${brief(words)}”`
    return [brief(path.split(';')[0]), signOf(answer), said].filter(Boolean).join('，')
  }
  const describeOpen = ({ path }) => `${brief(path.split(';')[0])}，一直没有应答`

  /** What the requests say about a table: {failure, open, good}. failure describes the last answer that was
   * not good (answer.js), and open a request that has none. good: [{answer, isNew}] of the requests that
   * the flow has brought about since the turn. isFirst: the table's first rows are read; against further
   * rows only newer failures count. isEmpty: the table has no rows or is not there. unrelated: the ends of
   * the paths that fill no table. */
  robot.requests = ({ isFirst, isEmpty, noneCodes, unrelated }) => {
    robot.noteShown(answers())
    dropReplaced()
    const isUnrelated = (path) => unrelated?.some((end) => end && path.split(';')[0].endsWith(end))
    const counts = ({ turn, path }) => (isEmpty || turn === turns) && !isUnrelated(path)
    const isGood = ({ answer }) => robot.isGood(answer, noneCodes)
    const all = [...heard.values()].filter(counts)
    const failed = all.findLast((one) => (isFirst || one.isNew) && !isGood(one))
    // A request that the page began with brings no further rows and replaces none.
    const waiting = [...open].find(
      (one) => one.doc.defaultView && !isRenewal(one) && counts(one) && (isEmpty || !one.isOfLoad),
    )
    if (failed) notice = robot.documents().map(popUpOf).find(Boolean) ?? notice
    return {
      failure: failed && describe(failed.answer),
      open: waiting && describeOpen(waiting),
      good: all.filter((one) => one.turn === turns && one.isSign && isGood(one)),
    }
  }
  robot.answeredTotal = (rows) => robot.totalAmong(answers(), rows)
})((window.__robot ??= {}))
