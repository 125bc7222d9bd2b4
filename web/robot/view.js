// What a person looks at: values beside their labels, and tables, by the names that a flow would read.
;((robot) => {
  const LEAST_FIELDS = 4
  const LEAST_COLUMNS = 3
  const ROWS_SEEN = 5

  const bare = (label) => label.replace(/[：:\s]+/g, '')
  const mapFound = (found, to) => new Map([...found].map(([name, at]) => [name, to(at)]))

  const isAsked = (el) =>
    robot.isShown(el) &&
    !el.readOnly &&
    !el.disabled &&
    !['button', 'submit', 'image', 'reset', 'radio', 'hidden'].includes(el.type)
  const fieldsIn = (el, sorts) =>
    [el, ...el.querySelectorAll(sorts)].filter((e) => e.matches(sorts))
  const isTyped = (el) => fieldsIn(el, 'input, select, textarea').some(isAsked)
  const isButton = (el) => el.matches('button, input') || el.querySelector('button, input') !== null
  /** Some systems show values in fields that cannot be changed; a masked value has its eye. */
  const isActive = (el) =>
    robot.actorOf(el) === el ||
    isTyped(el) ||
    (!robot.isHidden(el.textContent) &&
      el.querySelector('a, button, input:not([readonly], [disabled]), [onclick]') !== null)
  /** A page that asks for something is there to be filled in, unless it shows what was searched for. */
  const asks = (root) => {
    const fields = fieldsIn(root, 'input, textarea').filter(isAsked)
    return fields.length > 0 && !fields.some(({ value }) => robot.isGiven(value))
  }

  const FAR = 25
  /** Several entries of the dictionary may know a label: the one that is called so, else one near the
   * others, as things of one page stand together there; else the shortest, which is the most general. */
  const preferNear = (tries) => {
    const sure = tries.filter((names) => names.filter(({ line }) => line >= 0).length === 1)
    const lines = (sure.length ? sure : tries)
      .flatMap((names) => names.flatMap(({ line }) => line ?? []))
      .sort((a, b) => a - b)
    const middle = lines[lines.length >> 1] ?? 0
    const distance = ({ line = Infinity }) => {
      const way = Math.abs(line - middle)
      return way < FAR ? way : Infinity
    }
    const isOther = ({ at = 1 }) => at > 0
    const order = (a, b) =>
      isOther(a) - isOther(b) || distance(a) - distance(b) || a.name.length - b.name.length
    return tries.map((names) => names.sort(order))
  }

  const isKnown = (label) => robot.entriesFor(label).length > 0 || robot.isLabel(label)
  const LIKE_A_NAME = /^\p{Script=Han}{2,4}$/u
  /** A flow is kept and passed on, and is of no use if it names what one loan says. isAmongLabels: a word
   * that may be a rare name stands where labels are. */
  const mayBeWritten = (label, isAmongLabels) => {
    if (robot.isFigure(label)) return false
    if (isKnown(label)) return true
    const word = bare(label)
    const isRare = LIKE_A_NAME.test(word) && !isAmongLabels
    return !isRare && !robot.isPrivate({ word, isLabel: true }, [])
  }
  const boxOf = ({ value }) => value.closest('table') ?? value.parentElement?.parentElement
  const isWritable = (pair, all) => {
    const isInColumn = (other) =>
      boxOf(other) === boxOf(pair) && other.value.cellIndex === pair.value.cellIndex
    const isSure = ({ label }) => isKnown(label) || /[:：]$/.test(label)
    return mayBeWritten(pair.label, all.filter(isInColumn).some(isSure))
  }

  /** [[name, at which label]]: names that together lead to all of these labels. One that would take
   * another's place gives way to the next; a label without any is left out. assign: names → at which
   * label each would arrive. */
  const nameAll = (labels, assign) => {
    const tries = preferNear(labels.map(robot.namesFor))
    for (let left = 4; ; left--) {
      const taken = new Set()
      for (const names of tries) {
        while (names.length && taken.has(names[0].name)) names.shift()
        if (names.length) taken.add(names[0].name)
      }
      const at = tries.flatMap((names, i) => (names.length ? [i] : []))
      const found = assign(at.map((i) => tries[i][0]))
      const wrong = at.filter((i, nth) => found[nth] !== i)
      if (!wrong.length) return at.map((i) => [tries[i][0].name, i])
      for (const i of wrong) tries[i].splice(0, left > 0 ? 1 : Infinity)
    }
  }

  const ownFields = (shown) => {
    const every = shown.filter(({ value }) => !isActive(value))
    const all = every.filter(
      (one) => every.filter((other) => boxOf(other) === boxOf(one)).length > 1,
    )
    const pairsOf = (names) => {
      const found = robot.matchPairs(names, all)
      return names.map((name) => found.get(name))
    }
    const labels = all.map(({ label }) => label)
    const assign = (names) => pairsOf(names).map((pair) => all.indexOf(pair))
    const named = all.length < LEAST_FIELDS ? [] : nameAll(labels, assign)
    if (named.length < LEAST_FIELDS) return {}
    const read = named.map(([name, at]) => [name, robot.valueOf(all[at])])
    const filled = read.filter(([, text]) => robot.plain(text)).map(([name]) => name)
    const names = named.map(([name]) => name)
    return { names, must: robot.mustAmong(filled), same: robot.givenAmong(read) }
  }
  const fieldsOf = (root) => {
    const pairs = robot.pairs(root).filter(({ value }) => !isTyped(value))
    const shown = pairs.filter((pair) => isKnown(pair.label) || isWritable(pair, pairs))
    const offers = shown.map((pair) => ({
      word: bare(pair.label),
      values: [robot.valueOf(pair)],
      isMenu: isActive(pair.value),
    }))
    const match = (names) =>
      mapFound(robot.matchPairs(names, shown), (p) => offers[shown.indexOf(p)])
    const isMasked = offers.some(({ values }) => robot.isHidden(values[0]))
    const model = robot.modelOf('读取', offers, match)
    return { verb: '读取', ...(!asks(root) && ownFields(shown)), model, isMasked }
  }

  const ownColumns = (grid) => {
    const labels = grid.heads.map(({ textContent: word }) => (mayBeWritten(word, true) ? word : ''))
    const assign = (names) => {
      const found = robot.columnsOf(names, grid)
      return names.map((name) => found.get(name))
    }
    const names = nameAll(labels, assign).map(([name]) => name)
    return names.length < LEAST_COLUMNS ? {} : { names, must: names } // any loan's table has them
  }
  const columnsIn = (grid) =>
    grid.heads.map((head, at) => ({
      word: bare(head.textContent),
      values: grid.rows.slice(0, ROWS_SEEN).map((cells) => robot.textIn(cells[at])),
      at,
    }))
  const HEADING = 'h1, h2, h3, h4, h5, h6, legend'
  /** Where tables stand one below the other, each has a heading in place of a tab. */
  const headingOf = ({ el }) => {
    for (let box = el; box && !box.previousElementSibling?.querySelector('table');) {
      if (box.matches(HEADING)) return box.textContent
      box = box.previousElementSibling ?? box.parentElement
    }
    return ''
  }
  const tableModel = (grid) => {
    const offers = columnsIn(grid)
    const match = (names) => mapFound(robot.columnsOf(names, grid), (at) => offers[at])
    const model = robot.modelOf(
      '读表',
      offers,
      match,
      grid.el.caption?.textContent ?? headingOf(grid),
    )
    return model && { ...model, same: {} } // a robot compares the rows of a table by itself
  }
  const headsOf = ({ heads }) => heads.map((head) => bare(head.textContent)).join('|')
  /** The widest first. */
  const gridsIn = (root) =>
    robot
      .grids(root)
      .filter(({ heads }) => heads.length >= LEAST_COLUMNS && !heads.some(isButton))
      .filter(({ el, rows }) => el.tagName === 'TABLE' || rows.length > 0) // else it may be a menu
      .sort((a, b) => b.heads.length - a.heads.length)
  const isMenu = ({ el, heads }) =>
    el.tagName !== 'TABLE' && 2 * heads.filter(isActive).length > heads.length
  /** The cells of the grid's row in which el stands, or over which it lies in a fixed column. */
  const cellsAround = ({ rows }, el) => {
    const row = el?.closest('tr')
    const pieces = row ? robot.piecesOf(row) : []
    return rows.find((cells) =>
      cells.some((cell) => cell.contains(el) || pieces.includes(cell.parentElement)),
    )
  }
  /** The widest table, and every one that the bank reads. */
  const tablesOf = (root, used) => {
    const isUsed = (grid) =>
      grid.el.contains(used) ||
      cellsAround(grid, used) ||
      grid.rows.flat().some((cell) => cell.querySelector(':checked'))
    const all = gridsIn(root)
    const widest = all.find((grid) => !isMenu(grid))
    return all.map((grid) => ({
      verb: '读表',
      ...(grid === widest && !isUsed(grid) && ownColumns(grid)),
      heads: headsOf(grid),
      isUsed: Boolean(isUsed(grid)),
      model: tableModel(grid),
    }))
  }

  /** What can be read now: [{verb, names, must, same, isMasked, heads, isUsed, model}]. names, must and same: for a
   * step that reads all of it, which is not the table in which `used` was clicked; same: {name:
   * variable} where a value is one that the flow is given. model: as robot.modelOf has it. */
  robot.view = (used = null) =>
    robot
      .roots()
      .flatMap((root) => [fieldsOf(root), ...tablesOf(root, used)])
      .filter(({ names, model }) => names || model)
      .map((reading) => ({ ...reading, model: reading.model ?? undefined }))

  /** {heads, list} of the table in whose row el stands; {}: it is in none. list: where the table is one
   * of customers, {as, isOnName}. */
  robot.rowAround = (el) => {
    const cellsOf = (grid) => cellsAround(grid, el)
    const grid = gridsIn(el.ownerDocument.documentElement).find(cellsOf)
    if (!grid) return {}
    const { as, names = [] } = robot.models.find(({ as }) => as === '名单') ?? {}
    const [like] = names.length ? robot.likeliest([names[0]], columnsIn(grid))[0] : []
    const at =
      robot.columnsOf(names, grid).get(names[0]) ?? (like?.score >= robot.LIKELY && like.at)
    const named = cellsOf(grid)[at]
    return {
      heads: headsOf(grid),
      list: named ? { as, isOnName: named.contains(el) || robot.areTwins(named, el) } : undefined,
    }
  }
})((window.__robot ??= {}))
