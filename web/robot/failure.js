// Requests for data that have failed or are still open. A page then shows an empty table or keeps its old
// rows, and neither may be taken for the loan's. Nothing tells which request fills which table, so against
// an empty table every request counts that the flow does not name as unrelated. Against old rows, those count
// that were sent since the flow turned to a loan or a customer.
;((robot) => {
  const NO_DATA =
    /\.(svg|png|gif|jpe?g|ico|woff2?|ttf|css|js|map)$|heart-?beat|keep-?alive|\/ping$/i
  const QUOTE_MAX = 60
  const [RENEWAL_MS, HELD_MS] = [1500, 10000]

  /** The same request again has another time stamp. */
  const keyOf = ({ address, sent }) => `${address} ${sent}`.replace(/\b1\d{12}\b|\b0\.\d{8,}/g, '')

  /** Whether a request may ask about a loan: it has a number or a name, or its address gives lists. */
  const mayAskForRows = (request) =>
    request.hasForm ||
    /[\d\p{sc=Han}]/u.test(keyOf(request).replace(/^\w*:?\/\/[^/]*|\/v\d+\b/g, '')) ||
    robot.hasGivenLists(request.address)

  /** What the flow has turned to last, and how often it has turned and clicked. */
  let [subject, turns, clicks] = [null, 0, 0]
  /** The last answer to each request, by the request's key: {answer, doc, turn, isNew}. turn: in which it
   * was asked for. isNew: it came after rows were last read. A turn keeps only the failures. */
  const heard = new Map()
  /** The requests for data that have not ended: {doc, path, key, at, turn, click, wasCaused, isTimed,
   * isOfLoad}. wasCaused: it came at once after a click. isTimed: a slow timer sent it. isOfLoad: it came
   * before the first click in its document. */
  const open = new Set()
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
    // A page that is slow to draw asks for its rows long after the click.
    const onAsking = (request) => {
      const wasCaused = win.__awaited.has(request.id)
      // The click's own timer may send the same request again, and so may the poll that fills a table.
      const isDue =
        (wasCaused && request.timer === 'timeout') || (robot.isInRound() && mayAskForRows(request))
      if ((isHeartbeat(request) && !isDue) || (!wasCaused && NO_DATA.test(pathOf(request)))) return
      const what = { doc: win.document, path: pathOf(request), key: keyOf(request) }
      const when = { at: performance.now(), turn: turns, click: clicks }
      const why = {
        wasCaused,
        isTimed: Boolean(request.timer),
        isOfLoad: !wasCaused && !wasPressed,
      }
      const one = { ...what, ...when, ...why }
      begun.set(request.id, one)
      open.add(one)
    }
    for (const kind of ['asking', 'unanswered']) robot.overhear(win, kind, onAsking)
    robot.overhear(win, 'ended', (request) => {
      const [one, key] = [begun.get(request.id), keyOf(request)]
      const isOfClick = open.delete(one) && !one.isOfLoad && one.click === clicks && !isRenewal(one)
      if (!isOfClick) news.set(pathOf(request), { key, at: one?.at, endedAt: performance.now() })
      begun.delete(request.id)
      const turn = one?.turn ?? turns
      if (NO_DATA.test(pathOf(request)) || heard.get(key)?.turn > turn) return true
      const answer = robot.answerOf(request)
      // A heartbeat's good answer makes up for an earlier failure.
      if (one || !isHeartbeat(request) || robot.verdictOn(answer) === 'good')
        heard.set(key, { answer, doc: win.document, turn, isNew: true })
      return true
    })
    win.performance.dispatchEvent(new Event('guzheng:recall'))
  }
  /** The flow searches for this value, or opens its row. */
  robot.turnTo = (value) => {
    if (value === subject) return
    subject = value
    turns++
    for (const [key, { answer, doc }] of heard)
      if (!doc.defaultView || robot.verdictOn(answer) !== 'failed') heard.delete(key)
    for (const one of open) if (!one.doc.defaultView) open.delete(one)
    notice = ''
    robot.willOpen()
  }

  /** The rows that were read last under each row of heads, and at which turn. */
  const lastRead = new Map()
  robot.noteRows = (heads, rows) => {
    if (lastRead.get(heads)?.turns !== turns) lastRead.set(heads, { turns, rows: new Set() })
    for (const row of rows) lastRead.get(heads).rows.add(JSON.stringify(row))
    for (const one of heard.values()) one.isNew = false
  }
  /** Whether all these rows were read before the flow turned to its present subject. */
  robot.wereReadBefore = (heads, rows) =>
    lastRead.get(heads)?.turns < turns &&
    rows.every((row) => lastRead.get(heads).rows.has(JSON.stringify(row)))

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

  /** What the requests say about a table: {failure, none, open}. failure and none describe the last answer
   * with that verdict (answer.js), and open a request that has none. isFirst: the table's first rows are
   * read; for further rows only newer answers count. isEmpty: the table has no rows or is not there.
   * unrelated: the ends of the paths that fill no table. */
  robot.requests = ({ isFirst, isEmpty, noneCodes, unrelated }) => {
    robot.noteShown(answers())
    const all = [...heard.values()]
      .filter(({ isNew, turn }) => isFirst || (isNew && turn === turns))
      .map((one) => ({ ...one, verdict: robot.verdictOn(one.answer, noneCodes) }))
    const isUnrelated = (path) => unrelated?.some((end) => end && path.split(';')[0].endsWith(end))
    const counts = ({ turn, answer, path = answer.path }) =>
      (isEmpty || turn === turns) && !isUnrelated(path)
    const [failed, none] = ['failed', 'none'].map((wanted) =>
      all.findLast((one) => one.verdict === wanted && counts(one)),
    )
    // A request that the page began with brings no further rows and replaces none.
    const waiting = [...open].find(
      (one) => one.doc.defaultView && !isRenewal(one) && counts(one) && (isEmpty || !one.isOfLoad),
    )
    if (failed) notice = robot.documents().map(popUpOf).find(Boolean) ?? notice
    return {
      failure: failed && describe(failed.answer),
      none: none && describe(none.answer),
      open: waiting && describeOpen(waiting),
    }
  }
  robot.answeredTotal = (rows) => robot.totalAmong(answers(), rows)
})((window.__robot ??= {}))
