// Which column of a table a name means: by its head, and by the heads above that.
;((robot) => {
  const { valueIn, fits } = robot
  const BRACKETS = /[(（【[](.*?)[)）】\]]/g
  const IS_UNIT = /[元万萬%％‰]/
  const PLANNED = /^(应还|应收|应付|计划)/
  const [BY_BOTH_HEADS, BY_HEAD_ABOVE, HIDDEN] = [20, 10, 60]

  const isUnseen = (el) => robot.windowOf(el).getComputedStyle(el).visibility === 'hidden'
  /** A column that stays in place while one scrolls is drawn a second time over this one, whose words
   * are hidden. */
  const textIn = (cell) =>
    valueIn(cell) || ([...cell.children].some(isUnseen) ? cell.textContent.trim() : '')

  /** {label, above, kinds, isShown}. kinds: what tells it from others of its label, as 实还 does
   * above 本金 or in brackets behind it. */
  const describe = ({ heads, above }, at) => {
    const label = heads[at].textContent.trim()
    const upper = (above?.[at] ?? []).map((head) => head.textContent.trim())
    const remarks = [...label.matchAll(BRACKETS)].map(([, inside]) => inside)
    const kinds = [...upper, ...remarks.filter((remark) => !IS_UNIT.test(remark))]
      .map((text) => robot.plain(text.replace(BRACKETS, '')))
      .filter(Boolean)
    const isShown = heads[at].getBoundingClientRect().width > 0
    return { at, label, above: upper.join(' '), kinds, isShown }
  }
  /** What was due is not what was paid, unless the dictionary calls the thing so. */
  const scoreOf = (name, { label, kinds, isShown }) => {
    const { words, type } = name
    const bare = label.replace(BRACKETS, '')
    const joined = kinds.flatMap((kind) => [kind + bare, bare + kind])
    const both = Math.max(0, ...joined.map((text) => robot.names(text, name)))
    const own = robot.names(label, name)
    const begins = (kind) => words.some((word) => word.startsWith(kind.slice(0, 2)))
    const isPlanned = type === '金额' && kinds.some((kind) => PLANNED.test(kind) && !begins(kind))
    if (!both && (!own || isPlanned)) return 0
    const score = both ? both + BY_BOTH_HEADS : own + (kinds.some(begins) ? BY_HEAD_ABOVE : 0)
    return score - (isShown ? 0 : HIDDEN)
  }

  /** {found: name → at, over: their upper heads, unfit, twice}. unfit: names whose column holds what cannot be of their sort;
   * twice: a name that two columns have with other values, and nothing tells which is meant;
   * rivals: further columns that go by another word for one of the names. */
  const matchColumns = (names, grid) => {
    const columns = grid.heads.map((_, at) => describe(grid, at))
    const texts = (at) => grid.rows.map((cells) => textIn(cells[at]))
    const all = names
      .flatMap((name) =>
        columns.map((column) => ({ name, ...column, score: scoreOf(name, column) })),
      )
      .filter((t) => t.score > 0)
      .map((t) => ({ ...t, odd: texts(t.at).find((text) => !fits(t.name.type, text)) }))
      .sort((a, b) => b.score - a.score)
    const isSeen = (t) => t.isShown || !all.some((o) => o.isShown && o.label === t.label)
    const tries = all.filter((t) => t.odd === undefined && isSeen(t))
    const chosen = []
    const isFree = (t) => !chosen.some(({ name, at }) => name === t.name || at === t.at)
    for (const t of tries) if (isFree(t)) chosen.push(t)
    const unitOf = (t) => IS_UNIT.test(t.label + t.above) && t.label + t.above
    const isTwin = (t, o) =>
      o.name === t.name &&
      o.score === t.score &&
      String(texts(o.at)) !== String(texts(t.at)) &&
      !(unitOf(t) && unitOf(o) && t.label !== o.label && String(t.kinds) === String(o.kinds))
    const isRival = (o) =>
      o.isShown &&
      !chosen.some(({ at }) => at === o.at) &&
      chosen.some((t) => t.name === o.name && t.label !== o.label)
    return {
      rivals: tries.filter(isRival),
      found: new Map(chosen.map(({ name, at }) => [name, at])),
      unfit: all
        .filter((t) => t.odd !== undefined && isFree(t))
        .map(({ name, label, odd, at }) => ({
          name: name.name,
          label,
          text: odd,
          row: texts(at).indexOf(odd) + 1,
        })),
      twice: chosen.find((t) => tries.some((o) => isTwin(t, o))),
      over: Object.fromEntries(chosen.map(({ name, above }) => [name.name, above])),
    }
  }

  Object.assign(robot, { matchColumns, textIn })
  /** For who records what a person looks at. */
  robot.columnsOf = (names, grid) => matchColumns(names, grid).found
})((window.__robot ??= {}))
