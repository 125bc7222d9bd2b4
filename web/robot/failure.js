// Requests for data that have failed. A page then shows an empty table or keeps its old rows, and neither
// may be taken for the loan's. A request counts from the moment that the flow turns to a loan or a
// customer, because a dialog often asks for all its tables when it opens.
;((robot) => {
  const NO_DATA =
    /\.(svg|png|gif|jpe?g|ico|woff2?|ttf|css|js|map)$|heart-?beat|keep-?alive|\/ping$/i
  const GOOD_CODE = /^(0+|200|20000|ok|success|true)$/i
  const GOOD_WORDS = /^(ok|success)|(?<![不未])成功|暂无|查无|无.{0,4}(数据|记录)|未(查询?|找)到/i

  const parsed = (text) => {
    try {
      return JSON.parse(text)
    } catch {
      return null
    }
  }
  const listsIn = (value) => {
    if (Array.isArray(value)) return [value]
    return value && typeof value === 'object' ? Object.values(value).flatMap(listsIn) : []
  }
  /** Many servers answer an error with HTTP 200 and a code. For some the code 1 is a success. */
  const tellsError = (body) => {
    if (!body || listsIn(body.data ?? body.rows).some((list) => list.length)) return false
    const words = String(body.msg ?? body.message ?? body.errmsg ?? '')
    const code = body.code ?? body.errcode ?? (Number.isInteger(body.status) ? body.status : 0)
    if (GOOD_WORDS.test(words)) return false
    if (typeof body.success === 'boolean') return !body.success
    return !GOOD_CODE.test(code) && (String(code) !== '1' || words !== '')
  }
  /** The same request again has another time stamp. */
  const keyOf = ({ address, sent }) => `${address} ${sent}`.replace(/\b1\d{12}\b|\b0\.\d{8,}/g, '')

  /** What the flow has turned to last, and how often it has turned and clicked. */
  let [subject, turns, clicks] = [null, 0, 0]
  /** The click at which each request failed, by the request's key. */
  const failed = new Map()
  /** The last click that a server has answered with an empty list. */
  let emptyAt = -1

  const hear = (request, wasCaused) => {
    const isRoutine = request.timer === 'interval' || (request.timer === 'timeout' && !wasCaused)
    if (isRoutine || NO_DATA.test(request.address.split('?')[0])) return
    const body = parsed(request.text)
    if (request.status === 0 || request.status >= 400 || tellsError(body)) {
      failed.set(keyOf(request), clicks)
      return
    }
    failed.delete(keyOf(request))
    const lists = listsIn(body)
    if (wasCaused && lists.length && lists.every((list) => !list.length)) emptyAt = clicks
  }
  /** Also hears of the requests that ended before anybody watched this window. */
  robot.watchFailures = (win) => {
    const caused = new Set()
    win.addEventListener('pointerdown', () => clicks++, true)
    robot.overhear(win, 'asking', (id) => void (win.__awaited.has(id) && caused.add(id)))
    robot.overhear(win, 'ended', (request) => {
      hear(request, caused.delete(request.id))
      return true
    })
    win.performance.dispatchEvent(new Event('guzheng:recall'))
  }
  /** The flow searches for this value, or opens its row. */
  robot.turnTo = (value) => {
    if (value === subject) return
    subject = value
    turns++
    failed.clear()
    robot.willOpen()
  }

  /** The rows that were read last under each row of heads, and at which turn. */
  const lastRead = new Map()
  robot.noteRows = (heads, rows) => lastRead.set(heads, { turns, rows: JSON.stringify(rows) })
  /** Whether these very rows were read before the flow turned to its present subject. */
  robot.wereReadBefore = (heads, rows) =>
    lastRead.get(heads)?.turns < turns && lastRead.get(heads).rows === JSON.stringify(rows)

  robot.hasClickFailed = () => [...failed.values()].includes(clicks)
  robot.hasRequestFailed = () => failed.size > 0
  /** The last click has asked for a list of its own, and the server has said that it is empty. */
  robot.isAnsweredEmpty = () => emptyAt === clicks && !robot.hasClickFailed()
})((window.__robot ??= {}))
