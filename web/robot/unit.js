// Which words on a page may state the unit of an amount: 单位：万元 above its table, in the caption, in a
// note below. What they mean is the program's to say (intake/sheet_currency_unit.h).
;((robot) => {
  const MAY_STATE = /[单單]\s*位|[币幣]|[万萬千仟百佰亿億美港欧日][元圆圓]|英镑/
  const STATES = /^[(（【[*\s]*((备?注|说明)[:：]\s*)?((金[额額]|货币)?[单單]\s*位|[币幣]\s*[种種])/
  const ONLY_LABEL = /^((金[额額]|货币)?[单單]\s*位|[币幣]\s*[种種]|货币)[:：\s]*$/
  const FIGURE = /^(人民币)?[-−(（￥¥\s]*\d[\d,，]*(\.\d+)?\s*[^\d\s]{0,3}$/
  const AMOUNTS = /(人民币)?\s*\d[\d,.]*\s*[百千万亿]*[美港欧日]?[元圆](人民币)?/g
  /** Such as stands behind one number. */
  const LONE_UNIT = /^[^\d\s:：(（]{0,4}[元圆圓万萬亿億镑]$|^港[币幣]$|^(?!CNY|RMB)[A-Z]{3}$/
  const TITLES = 'caption, legend, h1, h2, h3, h4, h5, h6, [class*=title], [colspan]'
  const INLINE = 'b, i, u, em, strong, font, small, sup, sub'
  const NO_PROSE = 'script, style, select, textarea, a, button'

  /** An amount with its unit states none. */
  const mayState = (text) => MAY_STATE.test(text.replace(AMOUNTS, ''))
  const isBefore = (a, b) => Boolean(a.compareDocumentPosition(b) & 4)
  /** {el, text} of all that can be read, in its order. */
  const linesOf = (root) => {
    const lines = []
    const walker = root.ownerDocument.createTreeWalker(root, NodeFilter.SHOW_TEXT)
    while (walker.nextNode()) {
      const { currentNode: node } = walker
      let el = node.parentElement
      if (!node.data.trim() || el.closest(NO_PROSE) || !robot.isShown(el)) continue
      while (el.matches(INLINE) && el.parentElement) el = el.parentElement
      const text = node.data.trim()
      const last = lines.at(-1)
      if (last?.el === el && !FIGURE.test(text) && !FIGURE.test(last.text)) last.text += ` ${text}`
      else lines.push({ el, node, text })
    }
    return lines
  }
  const hasControl = (el) => el?.matches('input, select') || el?.querySelector('input, select')
  /** The head of one column and the label of one value say nothing of the others. */
  const isOfOne = ({ el, text }, before, next, heads) => {
    const isHead = heads.has(el.closest('td, th'))
    if (STATES.test(text)) return ONLY_LABEL.test(text) && isHead
    const row = [...(el.closest('td, th')?.parentElement.cells ?? [])]
    const others = row.filter((cell) => !cell.contains(el))
    if (others.some((cell) => FIGURE.test(cell.innerText.trim())) || isHead) return true
    if (/[单單]\s*位\s*[:：为]/.test(text) && !/[)）][:：]?$/.test(text)) return false
    if (LONE_UNIT.test(text) && (FIGURE.test(before?.text ?? '') || hasControl(el))) return true
    const isLabel = el.matches('label, dt') || hasControl(el) || hasControl(el.nextElementSibling)
    return !el.matches(TITLES) && (isLabel || FIGURE.test(next?.text ?? ''))
  }
  /** Of a title its brackets alone, 还款明细（万元）; of a bare label its value too. */
  const statementOf = ({ el, text }, next) => {
    if (ONLY_LABEL.test(text)) {
      const value = hasControl(el) ? el : (el.closest('td, th') ?? el).nextElementSibling
      return `${text}：${value ? robot.valueIn(value) : (next?.text ?? '')}`
    }
    return (el.closest(TITLES) && /[(（][^(（\d]*[)）]$/.exec(text)?.[0]) || text
  }

  const tableOf = (el) => el.closest('table')
  /** How far up from the cell the statement holds, and whether for certain; null: it is of another
   * table. It holds for the smallest box around it that has figures. */
  const reachOf = ({ el, node, text }, cell, figures) => {
    const isOwn = (figure) => tableOf(figure.el) === tableOf(cell)
    let scope = el
    for (; !scope.contains(cell); scope = scope.parentElement) {
      const inside = figures.filter((figure) => scope.contains(figure.el))
      if (inside.length > 1 || inside.some((figure) => scope.contains(tableOf(figure.el))))
        return null
    }
    let far = 0
    for (let box = cell; box !== scope; box = box.parentElement) far++
    const others = figures.filter((f) => scope.contains(f.el) && tableOf(f.el) && !isOwn(f))
    const isAbove = isBefore(node, cell)
    const [from, to] = isAbove ? [node, cell] : [cell, node]
    const isApart = others.some((f) => isBefore(from, f.node) && isBefore(f.node, to))
    if (isAbove) return { far, isAbove, isSure: !isApart }
    const follows = (f) => scope.contains(f.el) && isBefore(node, f.node)
    const isNote = /^[(（*\s]*(备?注|说明|以上)/.test(text)
    if (others.some(follows) && !isNote) return null
    const mayBeTitle = !tableOf(cell) && !isNote && figures.some(follows)
    return { far, isAbove, isSure: !isApart && !mayBeTitle }
  }

  const statementsIn = (root, heads) => {
    if (!MAY_STATE.test(root.innerText)) return { statements: [] }
    const lines = linesOf(root)
    const isHead = ({ el }) => heads.some((head) => head.contains(el))
    const all = robot.listsIn(root).heads
    const statements = lines.flatMap((line, i) =>
      mayState(line.text) && !isHead(line) && !isOfOne(line, lines[i - 1], lines[i + 1], all)
        ? [{ ...line, text: statementOf(line, lines[i + 1]) }]
        : [],
    )
    const isFigure = ({ el, text }) =>
      FIGURE.test(text) && (/\./.test(text) || el.closest('td, dd'))
    return { statements, figures: lines.filter(isFigure) }
  }
  /** A function that gives [{text, isSure}] for a cell, the nearest first; the page around a frame
   * comes last. heads: of its columns. */
  robot.unitsAround = (heads = []) => {
    const known = new Map()
    const around = (cell) => {
      const root = robot.roots().find((one) => one.contains(cell))
      if (!root) return []
      if (!known.has(root)) known.set(root, statementsIn(root, heads))
      const { statements, figures } = known.get(root)
      const own = statements
        .filter(({ el }) => !cell.contains(el))
        .map((one, at) => ({ text: one.text, at, ...reachOf(one, cell, figures) }))
        .filter(({ far }) => far !== undefined)
        .sort(
          (a, b) => a.far - b.far || b.isAbove - a.isAbove || (a.at - b.at) * (a.isAbove ? -1 : 1),
        )
        .map(({ text, isSure }) => ({ text, isSure }))
      const { frameElement } = robot.windowOf(cell)
      return frameElement ? [...own, ...around(frameElement)] : own
    }
    return around
  }
  /** The unit that stands behind this one value, beside its field or in a cell of its own; or ''. */
  robot.unitBehind = (value) => {
    const next = (el) => el?.nextSibling?.textContent.trim() || el?.nextElementSibling?.textContent
    const texts = [next(value.querySelector('input')), next(value)]
    return texts.map((text) => text?.trim() ?? '').find((text) => LONE_UNIT.test(text)) ?? ''
  }
  /** The same of a row of a table, which may have columns for unit and currency. */
  robot.unitOfRow = (heads, cells) =>
    cells
      .filter((_, at) => ONLY_LABEL.test(heads[at].textContent.trim()))
      .map((cell) => cell.textContent.trim())
      .filter((text) => LONE_UNIT.test(text))
      .sort((a, b) => b.length - a.length)
      .join('')
})((window.__robot ??= {}))
