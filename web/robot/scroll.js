// Tables in a box that scrolls. Such a table may draw only the rows in sight, or load more at its end. It is
// read view by view, and each view must still have the last row of the one before, its anchor.
;((robot) => {
  const { said } = robot
  const OF_LOADING = /(正在|努力)?加载(中|更多)?|没有更多(数据)?了?|已?到底了?/g

  const holderOf = (cell) => cell.closest('table') ?? cell.parentElement
  const lengthOf = (el) => robot.plain(el.innerText).replace(OF_LOADING, '').length
  /** A dialog scrolls too, but it has other words than the table's. */
  const isOwn = (box, { heads, rows }) => {
    const holders = [...new Set([...heads, ...rows.flat()].map(holderOf))]
    const inside = holders.filter((el) => box.contains(el))
    return lengthOf(box) <= inside.reduce((sum, el) => sum + lengthOf(el), 0)
  }
  /** A box that the page's own script scrolls has its overflow hidden. */
  const boxAround = (cell) => {
    const { body, defaultView: win } = cell.ownerDocument
    for (let box = cell.parentElement; box && box !== body; box = box.parentElement) {
      const isLong =
        box.clientHeight > 0 && box.scrollHeight > box.clientHeight + cell.offsetHeight / 2
      if (isLong && !/visible|clip/.test(win.getComputedStyle(box).overflowY)) return box
    }
    return null
  }
  /** Where the row stands in all that the box scrolls. A merged cell reaches beyond it. */
  const placeOf = (cells, box) => {
    const from = box.getBoundingClientRect().top + box.clientTop - box.scrollTop
    const rects = cells.map((cell) => cell.parentElement.getBoundingClientRect())
    const own = rects.reduce((a, b) => (b.height > 0 && (b.top > a.top || !a.height) ? b : a))
    return { cells, top: own.top - from, height: own.height }
  }
  /** The height of the table's heads and remarks that stand on this side of the row. */
  const writtenBeside = ({ cells }, box, side) =>
    [...(cells.at(-1).closest('table')?.rows ?? [])]
      .filter((row) => cells.at(-1).compareDocumentPosition(row) === side)
      .filter((row) => box.contains(row) && row.textContent.trim())
      .reduce((sum, row) => sum + row.offsetHeight, 0)

  /** null: the table has no box of its own that scrolls. Otherwise {box, places, isOpenAbove,
   * isOpenBelow}: the drawn rows from top to bottom, and whether there is room for more beside them. */
  const viewOf = (grid) => {
    const box = grid.rows.length ? boxAround(grid.rows[0].at(-1)) : null
    if (!box || !isOwn(box, grid)) return null
    const all = grid.rows.map((cells) => placeOf(cells, box))
    const places = all.filter(({ height }) => height > 0).sort((a, b) => a.top - b.top)
    if (!places.length) return null
    const [first, last] = [places[0], places.at(-1)]
    const room = 0.9 * Math.min(...places.map(({ height }) => height))
    const below = box.scrollHeight - last.top - last.height
    return {
      box,
      places,
      isOpenAbove: first.top - writtenBeside(first, box, Node.DOCUMENT_POSITION_PRECEDING) > room,
      isOpenBelow: below - writtenBeside(last, box, Node.DOCUMENT_POSITION_FOLLOWING) > room,
    }
  }
  const scrollTo = (box, top) => {
    const from = box.scrollTop
    robot.willCause()
    box.scrollTo({ top, behavior: 'instant' })
    if (box.scrollTop !== from) robot.awaitScrolling(box)
  }
  const STILL_MS = 1200
  /** Room that stays blank while it is in sight is a margin. */
  const isMargin = ({ box, places }, row) =>
    row.top + row.height > box.scrollTop &&
    row.top < box.scrollTop + box.clientHeight &&
    robot.standsFor('view', `${box.scrollTop}|${places.map(({ top }) => top)}`) >= STILL_MS

  /** Whether the view begins with the table's first row. If not, the box is scrolled there. */
  const showsTop = (view) => {
    if (!view.isOpenAbove) return true
    if (view.box.scrollTop < 1) return isMargin(view, view.places[0])
    scrollTo(view.box, 0)
    return false
  }
  /** The drawn rows below the anchor, and [] at the box's end. null: they are not drawn yet, and the box
   * is scrolled on. Rows may be alike, and they shift when a page measures them, so the nearest counts. */
  const rowsBelow = (view, anchor) => {
    const { box, places } = view
    const away = ({ top }) => Math.abs(top - anchor.top)
    const [own] = places
      .filter(({ cells }) => said(cells) === anchor.text)
      .sort((a, b) => away(a) - away(b))
    const below = own ? places.slice(places.indexOf(own) + 1) : []
    if (below.length) return below.map(({ cells }) => cells)
    const isDown = box.scrollTop + box.clientHeight > box.scrollHeight - 2
    if (own && isDown && (!view.isOpenBelow || isMargin(view, own))) return []
    scrollTo(box, (own ?? anchor).top - 2)
    return null
  }
  /** The anchor for the next view, which the box begins to scroll to. */
  const scrollOn = ({ box, places }) => {
    const { cells, top } = places.at(-1)
    const anchor = { text: said(cells), top }
    scrollTo(box, top - 2)
    return anchor
  }

  Object.assign(robot, { viewOf, showsTop, rowsBelow, scrollOn })
})((window.__robot ??= {}))
