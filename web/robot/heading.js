// Which rows of a table a person sees as its heads, whatever their tag. The other reading of such a table
// is a card, whose rows say label, value, label, value.
;((robot) => {
  const LONGEST = 24
  const ROWS_SEEN = 5
  const BOLD = 600
  const BRACKETS = /[(（【[].*?[)）】\]]/g
  const FIGURE = /\d{3}|\d[.\-/年月]\d|^\W*\d+\W*$/
  /** A label ends in the kind of thing that it stands for; a value hardly ever does. */
  const KINDS = `号 号码 代码 编码 姓名 户名 件名 名称 日 日期 时间 期限 期数 期次 天数 额 额度 本金 还本 息 复利
    率 类型 类别 种类 品种 产品 币种 性质 性别 方式 状态 结果 电话 手机 地址 住址 住所 机构 单位 关系 用途
    来源 渠道 摘要 备注 说明 操作 大小 格式 [款保证办系理押表责]人`
  const ENDS_IN_KIND = new RegExp(`^\\D*(${KINDS.split(/\s+/).join('|')})$`)

  /** A sum, a day or a number. */
  const isFigure = (text) => FIGURE.test(robot.simple(text).trim())
  const isLabel = (text) => ENDS_IN_KIND.test(robot.plain(text.replace(BRACKETS, '')))

  const textOf = (cell) => cell.textContent.trim()
  const own = (cells) => [...new Set(cells)].filter(Boolean)
  const filled = (cells) => own(cells).filter(textOf)
  /** The cells in which a card has its labels (0) or its values (1). */
  const every = (place, cells) => filled(own(cells).filter((_, at) => at % 2 === place))
  const isMost = (cells, test) => 2 * cells.filter(test).length > cells.length
  const saysLabel = (cell) => isLabel(textOf(cell))

  const isTagged = (cells) => own(cells).length > 1 && cells.every((c) => c.tagName === 'TH')
  const ASKS = 'table, select, textarea, input:not([type=checkbox], [type=hidden])'
  const isWord = (cell) => {
    const text = textOf(cell)
    if (text.length > LONGEST || isFigure(text)) return false
    return !/[:：]/.test(text.replace(BRACKETS, '')) && !cell.querySelector(ASKS)
  }
  const hasOnlyWords = (cells) => cells.every(isWord) && filled(cells).length > 1
  const isBold = (cell) =>
    [cell, ...cell.querySelectorAll('*')].some(
      (el) => robot.windowOf(el).getComputedStyle(el).fontWeight >= BOLD,
    )
  const standsOut = (cells, [next]) =>
    filled(cells).every((cell) => cell.closest('thead') || isBold(cell)) &&
    !filled(next).every(isBold)

  /** A card's row without its values has only labels, as a line of heads has. */
  const lacksValues = (cells) => {
    const pairs = own(cells).length / 2
    return every(0, cells).length === pairs && 2 * every(1, cells).length <= pairs
  }

  /** names: those that a step looks for; isFirst: nothing but a title stands above. */
  const isHeading = (cells, below, names, isFirst) => {
    const isWanted = (cell) => names.some((name) => robot.names(textOf(cell), name) > 0)
    const words = filled(cells)
    if (lacksValues(cells) && !every(1, cells).some(isWanted)) return false
    if (words.length > 2 && words.every((cell) => saysLabel(cell) || isWanted(cell))) return true
    if (!isFirst) return false
    if (words.filter(isWanted).length > 1 && every(1, cells).some(isWanted)) return true
    const labels = below.flatMap((line) => every(0, line))
    if (isMost(labels, saysLabel)) return false
    if (isMost(every(1, cells), saysLabel)) return words.length > 2 || below.length > 0
    if (!labels.length) return false
    return standsOut(cells, below) || (words.some(saysLabel) && labels.map(textOf).some(isFigure))
  }
  /** The second line of heads divides a cell of the first. */
  const divides = (upper, lower) => own(lower).length > own(upper).length && hasOnlyWords(lower)

  /** The set of those lines that are heads. further: the lines of the table that stands directly under
   * these. */
  robot.headsAmong = (lines, further, names) => {
    const heads = new Set(lines.filter(isTagged))
    if (heads.size) return heads
    for (const [y, cells] of lines.entries()) {
      if (heads.has(cells) || !hasOnlyWords(cells)) continue
      const last = lines[y + 1] && divides(cells, lines[y + 1]) ? y + 1 : y
      const below = last + 1 < lines.length ? lines.slice(last + 1, last + ROWS_SEEN) : further()
      const isFirst = y === 0 || own(lines[y - 1]).length === 1
      if (isHeading(lines[last], below.slice(0, ROWS_SEEN), names, isFirst))
        heads.add(cells).add(lines[last])
    }
    return heads
  }
  Object.assign(robot, { isFigure, isLabel })
})((window.__robot ??= {}))
