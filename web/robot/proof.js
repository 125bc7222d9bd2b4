// Whether a table is this loan's. A page whose request has failed keeps the rows of the loan before, or stays
// empty, and it may have asked in a way that the robot does not hear. So silence proves nothing: rows that
// stood there before need a good answer that contains them, and an empty table needs a positive sign.
;((robot) => {
  const CONTAINED = 0.5 // of the texts; a page writes a code as a word, and adds numbers and buttons

  /** All that is written or typed in the element, piece by piece. */
  const textOf = (el) => {
    const walker = el.ownerDocument.createTreeWalker(
      el,
      NodeFilter.SHOW_TEXT | NodeFilter.SHOW_ELEMENT,
    )
    let text = '\n'
    while (walker.nextNode()) {
      const { data, value } = walker.currentNode
      const piece = String(data ?? value ?? '').trim()
      if (piece) text += `${piece}\n`
    }
    return text
  }

  /** What the flow has turned to last: {subject, search, docs, text}. docs and text are those that were
   * there at that moment. Without them, this page came after the turn. A turn that is over has its
   * `answers`. */
  let turn = {}
  /** The flow searches for this value, or opens its row. search tells two searches for one value apart.
   * isKnown: an earlier step has begun this search, perhaps on another page. */
  robot.turnTo = (subject, { search = turn.search, isKnown } = {}) => {
    if (subject === turn.subject && search === turn.search) return
    if (isKnown && !turn.subject) return void Object.assign(turn, { subject, search })
    const docs = robot.documents().map((root) => root.ownerDocument)
    const text = docs.map((doc) => textOf(doc.documentElement)).join('')
    turn.answers = robot.forgetAnswers()
    turn = { subject, search, docs: new WeakSet(docs), text }
  }

  /** The element stood in the text of a page that the server has sent in full since the turn. */
  const isServed = (el) => {
    const doc = el.ownerDocument
    const [load] = doc.defaultView.performance.getEntriesByType('navigation')
    const isWhole = load?.responseStatus < 400 && load.domContentLoadedEventStart > 0
    if (turn.docs?.has(doc) || !isWhole) return false
    return !el.dispatchEvent(new Event('guzheng:served', { cancelable: true }))
  }
  /** Whether it means something that a table has no rows, or no more. places: the table, or where it would
   * be. good: the answers that count. */
  robot.hasSign = (places, good) => good.length > 0 || places.some(isServed)

  /** [{share, form}] of the answers that contain the rows, the best first. The columns that the flow
   * reads may be too few to tell, and the others may be mostly buttons. */
  const sourcesOf = ({ rows, texts }, answers) =>
    answers
      .flatMap(({ answer }) =>
        [rows.flatMap(Object.values), texts.flat()].map((some) => robot.findIn(answer, some)),
      )
      .filter(({ share }) => share > CONTAINED)
      .sort((a, b) => b.share - a.share)
  /** What was read last under each row of heads: {turn, rows, first}, where first is what came first. */
  const lastRead = new Map()
  /** part: {rows, texts}: the rows by their names, and all their texts. */
  robot.noteRows = (grid, part) => {
    const heads = robot.said(grid.heads)
    if (lastRead.get(heads)?.turn !== turn)
      lastRead.set(heads, { turn, rows: new Set(), first: part })
    for (const row of part.rows) lastRead.get(heads).rows.add(JSON.stringify(row))
    robot.ageAnswers()
  }
  const readBefore = ({ heads }, rows) => {
    const read = lastRead.get(robot.said(heads))
    return read?.turn !== turn && rows.every((row) => read?.rows.has(JSON.stringify(row))) && read
  }
  /** The page may have drawn the same rows anew, so their texts are compared. */
  const stoodBefore = ({ rows }) =>
    [...new Set(rows.flat().map((cell) => cell.parentElement))].every((row) =>
      turn.text?.includes(textOf(row)),
    )

  /** Whether the table's first rows are old: they stood there before the turn, or were read then.
   * asksNothing: the flow says that the page's data comes with it. */
  robot.areOld = (grid, rows, asksNothing) =>
    Boolean(readBefore(grid, rows)) || (!asksNothing && stoodBefore(grid))
  /** Whether old rows have come again, with a page or in a good answer. Rows that were read for another loan
   * must come as they did then, because that loan's guarantor may be this one's borrower. */
  robot.haveComeAgain = (grid, rows, good, mayBeServed) => {
    if (mayBeServed && grid.rows.flat().every(isServed)) return true
    const texts = grid.rows.map((cells) => cells.map(robot.textIn))
    const [sources, read] = [sourcesOf({ rows, texts }, good), readBefore(grid, rows)]
    if (!read) return sources.length > 0
    const [then] = sourcesOf(read.first, read.turn.answers)
    return sources.some(({ form, share }) => form === then?.form && share >= then.share)
  }
})((window.__robot ??= {}))
