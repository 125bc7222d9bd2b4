// What a person looks at: values beside their labels, and tables, by the names that a flow would read.
;((robot) => {
  const LEAST_FIELDS = 4
  const LEAST_COLUMNS = 3

  const isActive = (el) =>
    robot.actorOf(el) === el ||
    el.querySelector('a, button, input, select, textarea, [onclick]') !== null
  const isButton = (el) => el.matches('button, input') || el.querySelector('button, input') !== null
  /** A page that asks for something is there to be filled in. */
  const asks = (root) =>
    [...root.querySelectorAll('input, textarea')].some(
      (el) => robot.isShown(el) && !['button', 'submit', 'radio', 'hidden'].includes(el.type),
    )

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

  /** Names that together lead to all of these labels. One that would take another's place gives way to
   * the next; a label without any is left out. assign: names → at which label each would arrive. */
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
      if (!wrong.length) return at.map((i) => tries[i][0].name)
      for (const i of wrong) tries[i].splice(0, left > 0 ? 1 : Infinity)
    }
  }

  const fieldsOf = (root) => {
    if (asks(root)) return null
    const boxOf = ({ value }) => value.closest('table') ?? value.parentElement?.parentElement
    const every = robot.pairs(root).filter(({ value }) => !isActive(value))
    const all = every.filter(
      (one) => every.filter((other) => boxOf(other) === boxOf(one)).length > 1,
    )
    const labels = all.map(({ label }) => label)
    const assign = (names) => {
      const found = robot.matchPairs(names, all)
      return names.map((name) => all.indexOf(found.get(name)))
    }
    const names = all.length < LEAST_FIELDS ? [] : nameAll(labels, assign)
    if (names.length < LEAST_FIELDS) return null
    const same = robot.givenAmong(names, all.map(robot.valueOf))
    return { verb: '读取', names, ...(same.length && { same }) }
  }
  const tableOf = (root, used) => {
    const isUsed = (grid) =>
      grid.el.contains(used) || grid.rows.flat().some((cell) => cell.querySelector(':checked'))
    const [grid] = robot
      .grids(root)
      .filter(({ heads }) => heads.length >= LEAST_COLUMNS && !heads.some(isButton))
      .filter(({ el, rows }) => el.tagName === 'TABLE' || rows.length > 0) // else it may be a menu
      .sort((a, b) => b.heads.length - a.heads.length)
    if (!grid || isUsed(grid)) return null
    const labels = grid.heads.map((el) => el.textContent)
    const assign = (names) => {
      const found = robot.columnsOf(names, grid)
      return names.map((name) => found.get(name))
    }
    const names = nameAll(labels, assign)
    return names.length < LEAST_COLUMNS ? null : { verb: '读表', names }
  }

  /** What can be read now, less the table in which `used` was clicked: [{verb, names, same}]. same:
   * names whose value is one that the flow is given. */
  robot.view = (used = null) =>
    robot
      .roots()
      .flatMap((root) => [fieldsOf(root), tableOf(root, used)])
      .filter(Boolean)
})((window.__robot ??= {}))
