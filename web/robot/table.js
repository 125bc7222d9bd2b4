// Tables as a person sees them: heads, and the rows under them.
;((robot) => {
  const isSum = ([first]) =>
    /^(本页|当页)?(合计|总计|小计|累计)/.test(robot.plain(first.textContent))
  /** A row of one cell is a remark, such as that there is nothing. */
  const isRow = (cells) => new Set(cells).size > 1 && !cells.includes(undefined) && !isSum(cells)
  /** A foot has fewer cells than there are heads: 共 30 条 in one, the buttons in another. */
  const isRecord = (cells, heads) =>
    cells.length === heads.length && new Set(cells).size >= new Set(heads).size
  const said = (cells) => cells.map((cell) => cell.textContent.trim()).join('|')

  /** The tables of rows.js, each with `heads`: the set of its lines that are heads. */
  const sheetsIn = (root, names) => {
    const sheets = robot.sheetsIn(root)
    for (let at = sheets.length - 1; at >= 0; at--) {
      const [sheet, next] = sheets.slice(at, at + 2)
      const further = () => (next && isRowsUnder(sheet, next) ? next.lines : [])
      sheet.heads = robot.headsAmong(sheet.lines, further, names)
    }
    return sheets
  }
  const isRowsUnder = (sheet, other) =>
    other.lines.length > 0 && !other.heads.size && robot.isUnder(sheet.el, other.el)

  /** Heads may stand in a table of their own, and have a place more, for the bar that scrolls. */
  const bodyOf = (heads, next) => {
    const all = next?.lines ?? []
    const isHead = (cells) => next.heads.has(cells)
    let at = all.findIndex(isHead)
    while (at >= 0 && isHead(all[at + 1])) at++
    const rows = all.slice(at + 1)
    const width = rows[0]?.length
    const isOwn = at < 0 || said(all[at]) === said(heads)
    const fit = isOwn && rows.every((cells) => cells.length === width)
    const isBar = heads.slice(width).every((head) => !head.textContent.trim())
    return fit && width <= heads.length && isBar ? rows.filter((cells) => !isHead(cells)) : null
  }
  /** The parts of a table, each under its own rows of heads: {heads, above, rows}. above: for each
   * column the heads over its own. */
  const partsOf = ({ lines: all, heads: headLines }) => {
    const parts = []
    for (const [y, cells] of all.entries()) {
      if (!headLines.has(cells)) parts.at(-1)?.rows.push(cells)
      else if (headLines.has(all[y - 1])) parts.at(-1).lines.push(cells)
      else parts.push({ lines: [cells], rows: [] })
    }
    return parts.map(({ lines, rows }) => {
      const heads = lines.at(-1)
      const over = (head, x) => [...new Set(lines.map((line) => line[x] ?? head))].slice(0, -1)
      return { heads, above: heads.map(over), rows }
    })
  }
  /** A part whose heads are those of the first, in whatever order, goes on with its rows. */
  const joinParts = ([first, ...others]) => {
    const namesOf = ({ heads, above }) => heads.map((head, x) => said([...above[x], head]))
    const apart = others.filter((part) => {
      const [own, wanted] = [namesOf(part), namesOf(first)]
      if (String([...own].sort()) !== String([...wanted].sort())) return true
      const isTurned = String(own) !== String(wanted)
      const turn = (cells) => wanted.map((name) => cells[own.indexOf(name)])
      first.rows.push(...part.rows.map((cells) => (isTurned ? turn(cells) : cells)))
      return false
    })
    return [first, ...apart]
  }
  const DAY_OR_SUM = /(19|20)\d\d\D?\d\d?\D?\d\d?(?!\d)|\d\.\d\d/
  /** Rows with a day or a sum whose cells do not stand under the heads, such as a reversal across
   * several columns: [{name, label, text, row}], where row is that of the data which comes next. */
  const oddRows = (all, data) => {
    const [odd, read] = [[], new Set(data)]
    let row = 1
    for (const cells of all) {
      const own = [...new Set(cells)].filter(Boolean)
      if (read.has(cells)) row++
      else if (own.length > 1 && !isSum(own) && DAY_OR_SUM.test(said(own)))
        odd.push({ name: '一整行', label: '', text: said(own), row })
    }
    return odd
  }
  const isPlain = ({ el }, heads) => heads.every((th) => th.tagName === 'TH' && el.contains(th))
  const hasFigures = (cells) =>
    isRow(cells) && (DAY_OR_SUM.test(said(cells)) || /\d{5}/.test(said(cells)))
  /** Whether records stand directly under heads that were found by their words or joined from pieces. If
   * they do not fit, the table is not understood, and must not pass for an empty one. */
  const hidesRows = (sheet, heads, behind) =>
    !isPlain(sheet, heads) &&
    behind.some((other) => other.lines.some(hasFigures) && isRowsUnder(sheet, other))
  const gridsOf = (sheet, at, sheets) => {
    const parts = partsOf(sheet)
    if (!parts.length) return []
    const [next, isApart] = [sheets[at + 1], !parts[0].rows.length]
    const body = isApart ? bodyOf(parts[0].heads, next) : null
    if (isApart && !body && hidesRows(sheet, parts[0].heads, sheets.slice(at + 1))) return []
    const { el } = body ? next : sheet
    const all = body
      ? [{ ...parts[0], heads: parts[0].heads.slice(0, body[0]?.length), rows: body }]
      : joinParts(parts)
    const isData = (cells, heads) => isRow(cells) && isRecord(cells, heads)
    return all.map((part) => {
      const rows = part.rows.filter((cells) => isData(cells, part.heads))
      return { ...part, el, from: el, rows, odd: oddRows(part.rows, rows) }
    })
  }
  /** Boxes that stand like a table. */
  const boxGrid = (head) => {
    const heads = [...head.children]
    if (heads.length < 3 || heads.some((h) => h.children.length || h.textContent.length > 20))
      return null
    const rows = [...head.parentElement.querySelectorAll(head.tagName)].filter(
      (el) =>
        el !== head &&
        el.children.length === heads.length &&
        head.compareDocumentPosition(el) & Node.DOCUMENT_POSITION_FOLLOWING,
    )
    return { el: head.parentElement, from: head, heads, rows: rows.map((row) => [...row.children]) }
  }
  /** {heads, rows of cells, el}; from: what stands beside it may turn its pages. A row that says the
   * names is one of heads, whatever it looks like. */
  const everyGrid = (root, names = []) => {
    const boxes = [...root.querySelectorAll('div, ul')].map(boxGrid).filter(Boolean)
    return [...sheetsIn(root, names).flatMap(gridsOf), ...boxes]
  }
  const isShade = (el) => {
    const win = robot.windowOf(el)
    const { position, opacity, backgroundColor } = win.getComputedStyle(el)
    const covers = el.offsetWidth * el.offsetHeight > 0.7 * win.innerWidth * win.innerHeight
    const isClear = opacity < 1 || /, 0\.\d+\)$/.test(backgroundColor)
    return covers && isClear && /fixed|absolute/.test(position) && !el.children.length
  }
  /** A dialog with tables that stands in front of a shade, and not in it as those of robot.roots do. */
  const dialogIn = (root) => {
    const { innerWidth, innerHeight, document: doc } = robot.windowOf(root)
    const [top, ...behind] = doc.elementsFromPoint(innerWidth / 2, innerHeight / 2)
    const shade = behind.find(isShade)
    let dialog = shade && top
    while (dialog && !dialog.parentElement.contains(shade)) dialog = dialog.parentElement
    return dialog?.querySelector('table, iframe') ? dialog : null
  }
  /** Without those behind a dialog: a list of borrowers has the columns of a list of guarantors. */
  const gridsFor = (names) => (root) => {
    const dialog = dialogIn(root)
    return everyGrid(root.contains(dialog) ? dialog : root, names)
  }
  /** {heads, cells}: the sets of all heads of tables, and of these with all that stands under them. */
  const listsIn = (root) => {
    const sheets = sheetsIn(root, [])
    const heads = sheets.flatMap((sheet) => [...sheet.heads].flat())
    const under = sheets.flatMap((sheet, at) => {
      const parts = partsOf(sheet)
      const body = parts[0]?.rows.length === 0 && bodyOf(parts[0].heads, sheets[at + 1])
      return body || parts.flatMap(({ rows }) => rows)
    })
    return { heads: new Set(heads), cells: new Set([...heads, ...under.flat()]) }
  }

  Object.assign(robot, { grids: gridsFor([]), gridsFor, everyGrid, listsIn, said })
})((window.__robot ??= {}))
