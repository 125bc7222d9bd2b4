// Requests for data that have failed or are still open. A page then shows an empty table or keeps its old
// rows, and neither may be taken for the loan's. A request counts from the moment that the flow turns to a
// loan or a customer, because a dialog often asks for all its tables when it opens.
;((robot) => {
  const NO_DATA =
    /\.(svg|png|gif|jpe?g|ico|woff2?|ttf|css|js|map)$|heart-?beat|keep-?alive|\/ping$/i
  const QUOTE_MAX = 60
  const RENEWAL_MS = 1500

  /** The same request again has another time stamp. */
  const keyOf = ({ address, sent }) => `${address} ${sent}`.replace(/\b1\d{12}\b|\b0\.\d{8,}/g, '')

  /** What the flow has turned to last, and how often it has turned and clicked. */
  let [subject, turns, clicks] = [null, 0, 0]
  /** The last answer to each request, by the request's key: {answer, click, wasCaused, isNew}. isNew: it
   * came after rows were last read. */
  const heard = new Map()
  /** The requests for data that have not ended: {doc, path, at, click, wasCaused, isOfLoad}. wasCaused:
   * it came at once after a click. isOfLoad: it came before the first click in its document. */
  const open = new Set()
  /** What the page has said in a pop-up since the turn. */
  let notice = ''
  const answers = () => [...heard.values()].map(({ answer }) => answer)

  const pathOf = ({ address }) => address.split('?')[0]
  const isForData = (request, wasCaused) => {
    const isRoutine = request.timer === 'interval' || (request.timer === 'timeout' && !wasCaused)
    return !isRoutine && !NO_DATA.test(pathOf(request))
  }
  const hear = (request, wasCaused) => {
    if (!isForData(request, wasCaused)) return
    const answer = robot.answerOf(request)
    heard.set(keyOf(request), { answer, click: clicks, wasCaused, isNew: true })
  }
  /** When a request last ended that had waited for news, by its path. The page renews it at once. */
  const newsAt = new Map()
  const isRenewal = ({ wasCaused, path, at }) =>
    !wasCaused && Math.abs(at - newsAt.get(path)) < RENEWAL_MS
  /** Also hears of the requests that began before anybody watched this window. */
  robot.watchFailures = (win) => {
    const begun = new Map()
    let wasPressed = false
    const onPress = () => {
      clicks++
      wasPressed = true
      robot.noteShown(answers())
    }
    win.addEventListener('pointerdown', onPress, true)
    // A page that is slow to draw asks for its rows long after the click.
    const onAsking = (request) => {
      const wasCaused = win.__awaited.has(request.id)
      if (!wasCaused && !isForData(request)) return
      const place = { doc: win.document, path: pathOf(request), at: performance.now() }
      const one = { ...place, click: clicks, wasCaused, isOfLoad: !wasCaused && !wasPressed }
      begun.set(request.id, one)
      open.add(one)
    }
    for (const kind of ['asking', 'unanswered']) robot.overhear(win, kind, onAsking)
    robot.overhear(win, 'ended', (request) => {
      const one = begun.get(request.id)
      const isOfClick = open.delete(one) && !one.isOfLoad && one.click === clicks && !isRenewal(one)
      if (!isOfClick) newsAt.set(pathOf(request), performance.now())
      begun.delete(request.id)
      hear(request, Boolean(one?.wasCaused))
      return true
    })
    win.performance.dispatchEvent(new Event('guzheng:recall'))
  }
  /** The flow searches for this value, or opens its row. */
  robot.turnTo = (value) => {
    if (value === subject) return
    subject = value
    turns++
    heard.clear()
    open.clear()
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
  const describeOpen = (isOfLoad) => {
    const isMeant = (one) => one.isOfLoad === isOfLoad && one.doc.defaultView && !isRenewal(one)
    const one = [...open].find(isMeant)
    return one && `${brief(one.path.split(';')[0])}，一直没有应答`
  }

  /** What the requests say about a table: {failure, none, open, openSinceLoad, isAnsweredEmpty}. failure
   * and none describe the last answer with that verdict (answer.js). open describes an unanswered request
   * that followed a click, and openSinceLoad one that its page began with. isFirst: the table's first
   * rows are read; for further rows only newer answers count. isAnsweredEmpty: the last click has asked
   * for a list of its own, and the server has said that it is empty. */
  robot.requests = (isFirst, noneCodes) => {
    robot.noteShown(answers())
    const all = [...heard.values()]
      .filter(({ isNew }) => isFirst || isNew)
      .map((one) => ({ ...one, verdict: robot.verdictOn(one.answer, noneCodes) }))
    const [failed, none] = ['failed', 'none'].map((wanted) =>
      all.findLast(({ verdict }) => verdict === wanted),
    )
    if (failed) notice = robot.documents().map(popUpOf).find(Boolean) ?? notice
    const ofClick = all.filter(({ click }) => click === clicks)
    const isEmpty = ({ wasCaused, verdict, answer }) =>
      wasCaused && (verdict === 'none' || (answer.lists.length > 0 && !answer.hasRows))
    return {
      failure: failed && describe(failed.answer),
      none: none && describe(none.answer),
      open: describeOpen(false),
      openSinceLoad: describeOpen(true),
      isAnsweredEmpty:
        ofClick.some(isEmpty) && !ofClick.some(({ verdict }) => verdict === 'failed'),
    }
  }
  robot.answeredTotal = (rows) => robot.totalAmong(answers(), rows)
})((window.__robot ??= {}))
