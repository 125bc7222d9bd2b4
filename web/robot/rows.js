// Rows that are drawn in several pieces. A column that stays in place while the table scrolls is a second
// table, which lies over the first or stands beside it.
;((robot) => {
  const BOXES_UP = 4
  const TABLES_BACK = 4 // between two pieces stand the rows and the foot of the first
  const [BORDER_PX, GAP_PX] = [4, 12]

  const rectOf = (el) => el.getBoundingClientRect()
  const overlap = (a, b) => {
    const [x, y] = [a, b].map(rectOf)
    return (
      x.height > 0 && Math.abs(x.top - y.top) < 2 && x.left < y.right - 2 && y.left < x.right - 2
    )
  }
  /** The edges of a table, as far as the boxes that it does not share with the other let it be seen. */
  const edgesOf = (table, other) => {
    let { left, right, top, bottom } = rectOf(table)
    for (let box = table.parentElement; !box.contains(other); box = box.parentElement) {
      if (robot.windowOf(box).getComputedStyle(box).overflow === 'visible') continue
      const cut = rectOf(box)
      ;[left, right] = [Math.max(left, cut.left), Math.min(right, cut.right)]
      ;[top, bottom] = [Math.max(top, cut.top), Math.min(bottom, cut.bottom)]
    }
    return { left, right, top, bottom }
  }
  const isLevel = (a, b) => {
    const [x, y] = [a, b].map(rectOf)
    return Math.abs(x.top - y.top) <= x.height / 2
  }
  /** Beside heads of two lines, a fixed column has a head of one. */
  const hasSameRows = (a, b) => {
    if (a.rows.length === b.rows.length)
      return [...a.rows].every((row, y) => isLevel(row, b.rows[y]))
    const isHigh = Math.abs(rectOf(a).height - rectOf(b).height) <= BORDER_PX
    return isHigh && [a, b].some(({ rows }) => rows.length === 1) && !/\d/.test(b.textContent)
  }
  /** Whether two tables touch side by side, and so draw the same rows. */
  const areBeside = (a, b) => {
    const [x, y] = [a, b].map(rectOf)
    if (!x.width || !y.width || Math.abs(x.top - y.top) > BORDER_PX || a.contains(b)) return false
    const [one, other] = [a, b].map(({ rows }) => [...(rows[0]?.cells ?? [])].at(-1)?.tagName)
    if (!one || one !== other || b.contains(a)) return false
    const [p, q] = [edgesOf(a, b), edgesOf(b, a)]
    const gap = Math.max(p.left - q.right, q.left - p.right)
    return Math.abs(gap) <= BORDER_PX && hasSameRows(a, b)
  }
  /** Whether the second table begins where the first ends. */
  robot.isUnder = (a, b) => {
    const [p, q] = [edgesOf(a, b), edgesOf(b, a)]
    return Math.abs(q.top - p.bottom) <= GAP_PX && p.left < q.right && q.left < p.right
  }

  /** Cells by row and column: a merged one stands at each place that it covers. */
  const spread = ({ rows }) => {
    const full = Array.from(rows, () => [])
    for (const [y, { cells }] of [...rows].entries()) {
      let x = 0
      for (const cell of cells) {
        while (full[y][x]) x++
        for (const line of full.slice(y, cell.rowSpan ? y + cell.rowSpan : undefined))
          for (let more = 0; more < cell.colSpan; more++) line[x + more] = cell
      }
    }
    return full
  }
  /** A table without records may draw such a row to keep its width. */
  const isBlank = (cells) =>
    cells.every((cell) => !cell.textContent.trim() && !cell.querySelector('input, textarea, img'))
  const linesOf = (pieces) => {
    const all = pieces.map(spread)
    const length = Math.max(...all.map((lines) => lines.length))
    const joined = Array.from({ length }, (_, y) => all.flatMap((lines) => lines[y] ?? lines[0]))
    return (pieces.length > 1 ? joined : all[0]).filter((cells) => !isBlank(cells))
  }
  /** The tables with their pieces joined: [{el, lines}]. el: the widest piece; lines: the
   * cells of each row that can be seen. */
  robot.sheetsIn = (root) => {
    const all = []
    for (const table of root.querySelectorAll('table')) {
      const pieces = all.slice(-TABLES_BACK).find((some) => areBeside(some.at(-1), table))
      if (pieces) pieces.push(table)
      else all.push([table])
    }
    return all.map((pieces) => ({
      el: pieces.reduce((a, b) => (b.offsetWidth > a.offsetWidth ? b : a)),
      lines: robot.isShown(pieces[0]) ? linesOf(pieces) : [],
    }))
  }

  /** The rows of other tables that lie over, under or beside this one. */
  const twinsOf = (row) => {
    const own = row.closest('table')
    let box = own
    for (let up = 0; box?.parentElement && up < BOXES_UP; up++) box = box.parentElement
    return [...(box?.querySelectorAll('table') ?? [])]
      .filter((table) => !table.contains(own) && !own.contains(table))
      .map((table) => table.rows[row.rowIndex])
      .filter((other) => other && (overlap(row, other) || areBeside(own, other.closest('table'))))
  }
  /** All pieces of a table's row, this one first. Any other box is its only piece. */
  robot.piecesOf = (box) => (box.tagName === 'TR' ? [box, ...twinsOf(box)] : [box])
  /** Whether both are copies of one thing in one row. */
  robot.areTwins = (a, b) => {
    const [row, other] = [a, b].map((el) => el.closest('tr'))
    const saySame = a.textContent.trim() === b.textContent.trim()
    return Boolean(row) && saySame && twinsOf(row).includes(other)
  }
})((window.__robot ??= {}))
