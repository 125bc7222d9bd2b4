// What a page still shows of the thing before. Who searches for a contract must not read the one that
// stood there until then, however long the answer takes, and also where none comes.
;((robot) => {
  const CONTROLS = 'input, select, textarea'

  // --- what was there ---------------------------------------------------------------------------

  const eachPart = (el, visit) => {
    const walker = el.ownerDocument.createTreeWalker(el, NodeFilter.SHOW_TEXT)
    while (walker.nextNode()) visit(walker.currentNode, walker.currentNode.data)
    for (const control of el.matches(CONTROLS) ? [el] : el.querySelectorAll(CONTROLS))
      visit(control, control.value)
  }
  const remember = () => {
    const parts = new WeakMap()
    for (const root of robot.documents())
      eachPart(root.ownerDocument.documentElement, (part, text) => parts.set(part, text))
    return parts
  }
  const isAsBefore = (cells, parts) => {
    let [isSame, count] = [parts !== undefined, 0]
    for (const cell of isSame ? cells : [])
      eachPart(cell, (part, text) => {
        isSame &&= parts.get(part) === text
        count++
      })
    return isSame && count > 0
  }
  let beforeClick, beforeSearch
  robot.willClick = () => (beforeClick = remember())
  robot.willSeek = () => (beforeSearch = remember())

  // --- whose it is ------------------------------------------------------------------------------

  const folded = (text) => text.normalize('NFKC').toLowerCase().replace(/\s+/g, ' ').trim()
  /** HT-1 is not said by HT-11. */
  const says = (text, value) =>
    new RegExp(`(?<!\\d)${folded(value).replace(/[^\p{L}\p{N}]+/gu, '\\P{L}?')}(?!\\d)`, 'u').test(
      folded(text),
    )
  /** The contract of a guarantee has other letters than that of its loan. Who searches by the last
   * digits finds a longer number. */
  const isOther = (text, value) => {
    const [a, b] = [robot.plain(text), robot.plain(value)]
    const isPart = a.length - b.length > 3 && a.includes(b)
    return a !== b && !isPart && a.replace(/\d+/g, '9') === b.replace(/\d+/g, '9')
  }
  const isTyped = (el) =>
    [el, ...el.querySelectorAll('input')].some((e) => e.matches('input') && !e.readOnly)
  /** What stands under the sought name, in the smallest box around the cell that has any. */
  const numbersNear = (cell, { words }, pairs) => {
    const named = pairs.filter(
      (pair) =>
        robot.same(pair.label, words) > 0 && !isTyped(pair.value) && /\d/.test(robot.valueOf(pair)),
    )
    for (let box = cell; box; box = box.parentElement) {
      const near = named.filter(({ value }) => box.contains(value))
      if (near.length) return near.map(robot.valueOf)
    }
    return []
  }
  /** The page names another thing of the sought kind, or it has not moved and does not name this. */
  const isOfOther = (cells, sought, { pairs, column = [] }) => {
    const isIt = (text) => says(text, sought.value)
    if (column.some(isIt)) return false
    const near = numbersNear(cells[0], sought, pairs ?? robot.roots().flatMap(robot.pairs))
    if (near.some(isIt)) return false
    const numbers = near.length ? near : column
    if (numbers.some((text) => isOther(text, sought.value))) return true
    if (!isAsBefore(cells, beforeSearch)) return false
    return numbers.length > 0 || !robot.documents().some((root) => isIt(root.innerText))
  }

  /** The answer where these cells are not yet what is to be read, else null. known: {pairs} of the
   * page, or of a table the {column} under the sought name. */
  robot.stale = (cells, sought, known) => {
    if (robot.isAwaiting() && isAsBefore(cells, beforeClick)) {
      robot.stir()
      return { again: true, missing: [], why: '页面一直没有换成新的内容' }
    }
    if (!sought || !cells.length || !isOfOther(cells, sought, known)) return null
    if (robot.isAwaiting()) robot.stir()
    const why = `页面上还是别的${sought.name}的内容，没有换成要查的这一个`
    return { again: true, missing: [sought.name], why }
  }
})((window.__robot ??= {}))
