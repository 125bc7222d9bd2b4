// Rows that are drawn in several pieces. A column that stays in place while the table scrolls is a second
// table, which lies over the first.
;((robot) => {
  const BOXES_UP = 4

  const overlap = (a, b) => {
    const [x, y] = [a, b].map((el) => el.getBoundingClientRect())
    return (
      x.height > 0 && Math.abs(x.top - y.top) < 2 && x.left < y.right - 2 && y.left < x.right - 2
    )
  }
  /** The rows of other tables that lie over or under this one. */
  const twinsOf = (row) => {
    const own = row.closest('table')
    let box = own
    for (let up = 0; box?.parentElement && up < BOXES_UP; up++) box = box.parentElement
    return [...(box?.querySelectorAll('table') ?? [])]
      .filter((table) => !table.contains(own) && !own.contains(table))
      .map((table) => table.rows[row.rowIndex])
      .filter((other) => other && overlap(row, other))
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
