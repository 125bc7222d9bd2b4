// What to click on, by its words; whether something is there; rows and announcements.
;((robot) => {
  const ACTS =
    'a, button, summary, label, input[type=button], input[type=submit], input[type=reset], ' +
    'input[type=image], [role=button], [role=link], [role=tab], [role=menuitem], [role=option], [onclick]'
  const NEVER = 'script, style, option, select, textarea, head, head *, noscript'
  const LEAST = 50
  // Nothing of these is ever clicked because it resembles something else.
  const HARMS = /删|撤|作废|注销|核销|冲正|清空|转账|付款|支付/
  const harms = (text) => HARMS.test(robot.plain(text)) // also 作 废
  robot.harms = harms
  const LONGEST = 80
  const LITERAL = 99 // above this score a text is one of the words
  const textOfBox = (box) =>
    robot
      .piecesOf(box)
      .map((piece) => piece.textContent)
      .join(' ')

  const hasOwnText = (el) =>
    [...el.childNodes].some((node) => node.nodeType === 3 && node.data.trim())
  const wordsOf = (el) => (el.tagName === 'INPUT' ? el.value || el.alt : el.textContent) || ''
  const isOff = (el) => el.disabled || el.getAttribute('aria-disabled') === 'true'

  /** A link to a file may show the folders before its name. */
  const fileNameIn = (text) => /\/([^/]+\.[a-z]{3,4})\s*$/i.exec(text)?.[1]

  /** All that bears one of the words, the best first. near: texts of the same row or box. */
  const bearers = (words, near = []) => {
    const found = []
    const selectors = robot.selectors(words)
    const wanted = near.map(robot.plain)
    const read = reader()
    const isMeant = (text) => !harms(text) || words.some(harms)
    for (const root of robot.roots()) {
      for (const el of root.querySelectorAll('*')) {
        if (el.matches(NEVER)) continue
        const acts = el.matches(ACTS)
        const isNamed = selectors.some((selector) => el.matches(selector))
        if (!isNamed && !acts && !hasOwnText(el)) continue
        const text = wordsOf(el)
        if (!isNamed && (text.length > LONGEST || !isMeant(text))) continue
        const says = Math.max(
          robot.score(text, words),
          robot.score(fileNameIn(text), words),
          robot.score(el.title || el.getAttribute('aria-label'), words),
        )
        const score = (isNamed ? 100 : says) + (acts ? 8 : 0)
        if (!isNamed && says < LEAST) continue
        const size = sizeAround(el, root, wanted, read)
        if (size === null) continue
        const isExact = hasCells(el, wanted)
        found.push({ el, score, size, isExact, isLiteral: isNamed || says > LITERAL })
      }
    }
    return found.sort((a, b) => byRow(a, b) || b.score - a.score)
  }
  /** Whether each text is a whole cell of the element's row. HT-1 is only a part of HT-1-2. */
  const hasCells = (el, wanted) => {
    const row = wanted.length > 0 && el.closest('tr, li, [role=row]')
    if (!row) return false
    const parts = robot.piecesOf(row).flatMap((piece) => [...piece.querySelectorAll('*')])
    const texts = parts.map((part) => robot.plain(part.textContent))
    return wanted.every((want) => !want || texts.includes(want))
  }
  const byRow = (a, b) => b.isExact - a.isExact || a.size - b.size
  /** The words of a box, worked out once: many things lie in the same ones. */
  const reader = (known = new Map()) => {
    return (box) => {
      if (!known.has(box)) known.set(box, robot.plain(textOfBox(box)))
      return known.get(box)
    }
  }
  const isLike = (a, b) => {
    if (a.tagName !== b.tagName || a.matches('td, th')) return false
    const shares = [...a.classList].some((name) => b.classList.contains(name))
    return shares || a.matches('tr, li') || a.classList.length + b.classList.length === 0
  }
  /** A row begins with what it is about; a cell or a foot that only has buttons does not. */
  const isRow = (box) => {
    if (box.matches('tr')) return true
    const parts = [box, ...box.querySelectorAll('*')].filter(hasOwnText)
    return looksActive(box) ? parts.length > 1 : parts.length > 0 && !looksActive(parts[0])
  }
  const DAY_OR_SUM = /(19|20)\d\d([-/.])\d\d?\2\d\d?|[\d,]+\.\d+/g
  const shapeOf = (code) => code.replace(/\d+/g, '9').replace(/[a-z]+/gi, 'a')
  /** Does the line name a thing of its own, as the wanted number names one? Behind a label only what
   * looks the same does: 电话：… is no contract. */
  const namesOther = (line, want) => {
    const text = (line.innerText ?? '').replace(DAY_OR_SUM, ' ')
    const codes = text.matchAll(/([:：]\s*)?([a-z\d][a-z\d-]*)/gi)
    return [...codes].some(([, label, code]) =>
      label ? shapeOf(code) === shapeOf(want) : 3 * code.length >= want.length,
    )
  }
  /** A record may have several lines: those up to the next that names another thing. Names of people
   * look like any other words, so that each line may be about another one. */
  const isOfRecord = (branch, lacking, read) => {
    const says = (line) => lacking.some((want) => read(line).includes(want))
    const numbers = lacking.filter((want) => /\d/.test(want))
    const isOther = (line) =>
      !says(line) && (!numbers.length || numbers.some((want) => namesOther(line, want)))
    for (let line = branch; line; line = line.previousElementSibling)
      if (says(line) || isOther(line)) return says(line)
    return ![...branch.parentElement.children].some(isOther)
  }
  /** How much text the smallest box around it has that says all that is wanted; null: none does, or it
   * stands in another row, whose button it is not. */
  const sizeAround = (el, root, wanted, read) => {
    if (!wanted.length) return 0
    for (let [box, branch] = [el, null]; box && root.contains(box); box = box.parentElement) {
      const lacking = branch ? wanted.filter((want) => !read(branch).includes(want)) : wanted
      if (lacking.every((want) => read(box).includes(want))) {
        const others = [...(branch ? box.children : [])].filter(
          (other) => other !== branch && lacking.some((want) => read(other).includes(want)),
        )
        const isLine = others.some((other) => isLike(other, branch)) && isRow(branch)
        return isLine && !isOfRecord(branch, lacking, read) ? null : read(box).length
      }
      branch = box
    }
    return null
  }

  /** A group of a menu that is folded: what stands before the hidden part opens it. */
  const unfold = (el) => {
    let hidden = null
    for (let box = el; box?.parentElement; box = box.parentElement)
      if (robot.windowOf(box).getComputedStyle(box).display === 'none') hidden = box
    const head = hidden?.previousElementSibling
    return head && robot.isShown(head) ? robot.pointOf(head) : null
  }

  const since = (key) => {
    const first = (window.__waited ??= {})
    first[key] ??= performance.now()
    return performance.now() - first[key]
  }
  /** A part of the page is still on its way: what is clicked now would be overtaken by it. */
  const isLoading = () =>
    robot
      .roots()
      .flatMap((root) => [
        ...root.querySelectorAll('[class*=spin], [class*=load], [class*=skeleton]'),
      ])
      .some((el) => /加载|载入|loading|请稍/i.test(el.textContent) && robot.isShown(el))

  /** What says only a part of the words, or is no button, may be taken once nothing better has come
   * for a while: pages build themselves piece by piece. */
  const isSure = (found, key) => {
    const waited = since(key)
    return waited > 2000 || (!isLoading() && (found.score >= 95 || waited > 500))
  }
  const looksActive = (el) =>
    el.matches(ACTS) || robot.windowOf(el).getComputedStyle(el).cursor === 'pointer'

  const candidates = ({ words, near, isButton, isStrict }) =>
    bearers(words, near)
      .filter((f) => !isStrict || (f.isLiteral && (f.isExact || !near?.length)))
      .filter((f) => (f.score >= 95 && !f.el.matches('td, th')) || looksActive(f.el))
      .filter((f) => !isButton || !f.el.closest('label'))

  /** A tab that is open already: another click would only make it load again. A link goes somewhere. */
  const isOpenTab = (el) =>
    !el.closest('a[href]') &&
    (el.getAttribute('aria-selected') === 'true' ||
      (/\btab/.test(el.className) && /\b(on|active|current|selected)\b/.test(el.className)))

  /** {words, near, isButton, isAgain, isStrict}: where to click; isButton: on no label of a box to tick;
   * isAgain: the same click brought nothing; isStrict: only on these very words, in a row that has
   * these very cells. */
  robot.click = ({ words, near, isButton, isAgain, isStrict, over }) => {
    // The table is there, and another click would only begin the wait for its timers anew.
    if (isAgain && robot.isTableInRound()) return {}
    const key = JSON.stringify([words, near])
    const found = candidates({ words, near, isButton, isStrict })
    if (found.length && !isSure(found[0], key)) return { again: true, missing: true }
    // Where the row that is meant cannot be used yet, one that only resembles it is no substitute.
    for (const { el } of found.filter((f) => f.isExact === found[0].isExact)) {
      const point = robot.isShown(el) && !isOff(el) && robot.pointOf(el)
      if (!point) continue
      delete window.__waited
      return isOpenTab(el) && !isAgain ? {} : { point }
    }
    // The head of a menu that the pointer opens may be a link to elsewhere.
    const folded = over ? [] : found.filter((f) => f.score >= 84 && !robot.isShown(f.el))
    for (const { el } of folded.slice(0, 3)) {
      const point = unfold(el)
      if (point) return { point, again: true }
    }
    return { again: true, missing: words.slice(0, 1) }
  }
  /** The head of a menu need not look as if it could be clicked on. */
  robot.headNamed = (words) => bearers(words).find((f) => f.score >= 95 && robot.isShown(f.el))?.el
  /** {words}: where the pointer has to rest for a menu to open. */
  robot.hover = ({ words }) => {
    const head = robot.headNamed(words)
    const point = head && robot.pointOf(head)
    return point
      ? { point: { ...point, isHover: true } }
      : { again: true, missing: words.slice(0, 1) }
  }
  /** A notice that lies over the page asks for nothing, has no table, and has one button: there. */
  robot.noticeButton = () => {
    const [root] = robot.roots()
    if (root === document.documentElement || root.querySelector('input, select, textarea, th'))
      return null
    if (robot.listsIn(root).heads.size) return null
    const buttons = [...root.querySelectorAll(ACTS)].filter(robot.isShown)
    return buttons.length === 1 && !harms(root.textContent) ? robot.pointOf(buttons[0]) : null
  }

  /** [{el, score, isExact}] of all that could be clicked on now, the best first. */
  robot.usable = (options) =>
    candidates(options).filter(({ el }) => robot.isShown(el) && !isOff(el))
  /** The one that a click would be made on now; for who records what a person does. */
  robot.wouldClick = (options) => robot.usable(options)[0]?.el
  robot.isThere = (options) => candidates(options).length > 0
  /** What acts when el is clicked: itself or what it lies in; null: only text. */
  robot.actorOf = (el) => el.closest(ACTS) ?? (looksActive(el) ? el : null)

  /** {words}: is there a button or link that says so? */
  robot.has = ({ words }) => ({
    seen: bearers(words).findIndex(
      (f) => f.score >= 95 && looksActive(f.el) && robot.isShown(f.el),
    ),
  })

  const textOf = (root) =>
    root.innerText +
    [...root.querySelectorAll('input[type=button], input[type=submit]')]
      .filter(robot.isShown)
      .map((el) => ` ${el.value}`)
      .join('')
  Object.assign(robot, { textOf, wordsOf, fileNameIn })
  /** {any: [words, …]}: which of them is there; -1: none. */
  robot.see = ({ any }) => {
    const roots = robot.documents()
    const text = robot.plain(roots.map(textOf).join(' '))
    return {
      seen: any.findIndex((words) => {
        const isThere = (css) =>
          roots.some((r) =>
            [...r.querySelectorAll(css)].some((el) => el.type === 'file' || robot.isShown(el)),
          )
        if (robot.selectors(words).some(isThere)) return true
        const plain = words.filter((w) => !w.startsWith('css=')).map(robot.plain)
        return plain.some((want) => want && text.includes(want))
      }),
    }
  }

  /** {words}: until one of them is there. */
  robot.wait = ({ words }) =>
    robot.see({ any: [words] }).seen >= 0 ? {} : { again: true, missing: true }

  /** {point}: there, whatever it is. */
  robot.at = ({ point }) => ({ point })

  const LOOKS_CHOSEN = /\b(selected|checked|current)\b/
  const looksChosen = (row) => row.ariaSelected === 'true' || LOOKS_CHOSEN.test(row.className)
  /** What a page changes to show that a row is chosen. */
  robot.lookOfRow = (row) => row.cloneNode().outerHTML
  const MARKS = 'input[type=radio], input[type=checkbox]'
  const markIn = (cells) => cells.map((cell) => cell.querySelector(MARKS)).find(Boolean)
  /** The rows of tables that say what is wanted: [{cells, row, grid}]. */
  const rowsSaying = (near, isStrict) => {
    const wanted = near.map(robot.plain)
    const rows = robot
      .roots()
      .flatMap(robot.grids)
      .flatMap((grid) => grid.rows.map((cells) => ({ cells, row: cells[0].parentElement, grid })))
      .filter(({ row }) => robot.isShown(row))
      .filter(({ row }) => wanted.every((want) => robot.plain(textOfBox(row)).includes(want)))
    const exact = rows.filter(({ row }) => hasCells(row, wanted))
    return exact.length || isStrict ? exact : rows
  }
  /** What chooses a row that shows no box to tick: the picture of a hidden one, else a plain cell. */
  const chooserOf = ({ cells, grid }) => {
    const mark = markIn(cells)
    if (mark) return mark.labels[0] ?? mark.nextElementSibling
    if (grid.rows.some(markIn)) return null
    return cells.find((cell) => !cell.querySelector(`${ACTS}, input`) && robot.pointOf(cell))
  }
  let pressed = null
  /** Clicks once, because a second click might undo the first. */
  const chooseRow = (near, isStrict) => {
    const [found] = rowsSaying(near, isStrict)
    if (!found) return { again: true, missing: true }
    const { row, cells } = found
    const wasPressed = pressed?.row === row
    const hasChanged = wasPressed && robot.lookOfRow(row) !== pressed.look
    if (markIn(cells)?.checked ?? (hasChanged || looksChosen(row))) {
      pressed = null
      return {}
    }
    const chooser = !wasPressed && chooserOf(found)
    const point = chooser && robot.pointOf(chooser)
    if (point) pressed = { row, look: robot.lookOfRow(row) }
    const why = '该行没有可用的选择框，单击也不能选中。该行有链接或按钮的，请改用 点击'
    return point ? { point, again: true } : { again: true, missing: [], why }
  }

  /** {near}: ticks the row that says it. */
  robot.tick = ({ near, isStrict }) => {
    const [wanted, read] = [near.map(robot.plain), reader()]
    const found = robot
      .roots()
      .flatMap((root) =>
        [...root.querySelectorAll(MARKS)].map((el) => ({
          el,
          size: sizeAround(el, root, wanted, read),
          isExact: hasCells(el, wanted),
        })),
      )
      .filter(({ el, size }) => size !== null && robot.isShown(el))
      .filter(({ isExact }) => isExact || !isStrict)
      .sort(byRow)
    if (!found.length) return chooseRow(near, isStrict)
    if (found[0].el.checked) return {}
    return { point: robot.pointOf(found[0].el) }
  }

  /** Reads an announcement to its end, promises what is asked for, and goes on by the button. */
  robot.agree = ({ words }) => {
    for (const root of robot.roots()) {
      for (const el of root.querySelectorAll('*'))
        if (el.scrollHeight > el.clientHeight + 8 && el.clientHeight > 40) {
          el.scrollTop = el.scrollHeight
          el.dispatchEvent(new Event('scroll'))
        }
      const open = [...root.querySelectorAll('input[type=checkbox]')].find(
        (el) =>
          !el.checked &&
          robot.isShown(el) &&
          /阅读|同意|承诺|知悉|保证|确认/.test((el.labels?.[0] ?? el.parentElement).textContent),
      )
      if (open) return { point: robot.pointOf(open), again: true }
    }
    return robot.click({ words, isButton: true })
  }
})((window.__robot ??= {}))
