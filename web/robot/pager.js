// What a page says about further rows of a table, and what turns to them.
;((robot) => {
  /** Does the text say that there are more pages than this one? undefined: it says nothing. */
  const saysMorePages = (text, page) => {
    const at = /第\s*(\d+)\s*[页/／]/.exec(text)
    const pages = /(?:共|[/／])\s*(\d+)\s*页/.exec(text)
    return pages ? Number(at?.[1] ?? page) < Number(pages[1]) : undefined
  }
  const ROWS = /(?<!(本页|当前?页|小计)\D{0,8})共\s*[有计]?\s*([\d,]+)\s*[条笔项]/g
  /** The same for rows. Fewer than were read are those of something else. */
  const saysMoreRows = (text, count) => {
    const all = [...text.matchAll(ROWS)].map(([, , rows]) => Number(rows.replace(/,/g, '')))
    const most = Math.max(...all)
    return most >= count ? most > count : undefined
  }

  const isNext = (el, next) => {
    const image = el.querySelector('img')
    const texts = [robot.wordsOf(el), el.title, el.getAttribute('aria-label')]
      .concat(image?.alt, image?.title)
      .map((text) => text?.trim())
      .filter(Boolean)
    if (texts.some((text) => robot.score(text, next) >= 84)) return true
    if (texts.some((text) => next.includes(text))) return robot.actorOf(el) === el // > or »
    const isIcon = /(^|[-_\s])next([-_\s]|$)/i.test(el.className) && !/jump/i.test(el.className)
    return isIcon && el.closest('[class*=pag], [id*=pag]') !== null
  }
  const isOff = (el) =>
    [el, el.closest('a, button, li')].some(
      (one) => one?.disabled || one?.ariaDisabled === 'true' || /disabled/.test(one?.className),
    )

  /** What stands beside the branch; where other tables do too, what is behind it up to the next. */
  const besideOf = (branch, others) => {
    const all = [...branch.parentElement.childNodes].filter((node) => node !== branch)
    const isOther = (node) => others.some((other) => node.contains(other))
    if (!all.some(isOther)) return all
    const behind = all.filter((node) => branch.compareDocumentPosition(node) & 4)
    const end = behind.findIndex(isOther)
    return end < 0 ? behind : behind.slice(0, end)
  }
  const TURNS = 'a, button, input[type=button], li, span'
  const buttonsIn = (nodes, next) =>
    nodes
      .filter((node) => node.nodeType === Node.ELEMENT_NODE)
      .flatMap((el) => [el, ...el.querySelectorAll(TURNS)])
      .filter((el) => el.matches(TURNS) && robot.isShown(el) && isNext(el, next))
  const isSeen = (node) =>
    node.nodeType === Node.TEXT_NODE || (node.nodeType === Node.ELEMENT_NODE && robot.isShown(node))
  /** What may speak of further pages, the nearest first: rows of the table that hold no data, then what
   * stands beside it and beside each box around it. */
  const around = ({ from, rows }, others) => {
    const own = new Set(rows.flat().map((cell) => cell.parentElement))
    const isRows = (node) => own.has(node) || (rows.length > 0 && node.contains(rows[0][0]))
    const ends = robot.roots()
    const found = [[...(from.rows ?? [])]]
    for (let box = from; !ends.includes(box) && !others.some((other) => box.contains(other));) {
      found.push(besideOf(box, others))
      box = box.parentElement
    }
    return found.map((nodes) => nodes.filter((node) => !isRows(node) && isSeen(node)))
  }
  const PAGER = '[class*=pager], [class*=pagi], [id*=pager], [id*=pagi]'
  const hasPager = (nodes) =>
    nodes.some((node) => node.matches?.(PAGER) || node.querySelector?.(PAGER))
  /** {more, button, isLast}: does the page say that the table goes on, and what turns to the next page;
   * isLast: that can not be used any more. A number of rows is believed in the first words beside the
   * table and where its pages are turned; elsewhere it may count anything. */
  const pagerOf = (grid, others, next, { page, count }) => {
    let [more, isNear] = [undefined, true]
    for (const [far, nodes] of around(grid, others).entries()) {
      const text = robot.simple(nodes.map((node) => node.innerText ?? node.data).join(' '))
      const buttons = buttonsIn(nodes, next)
      more ??= saysMorePages(text, page)
      if (isNear || buttons.length || hasPager(nodes)) more ??= saysMoreRows(text, count)
      const button = more === false ? undefined : buttons.find((el) => !isOff(el))
      if (more === false || buttons.length) return { more, button, isLast: !button }
      isNear &&= far === 0 || !text.trim()
    }
    return { more }
  }

  Object.assign(robot, { pagerOf })
})((window.__robot ??= {}))
