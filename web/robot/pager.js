// What a page says about further rows of a table, and what turns to them.
;((robot) => {
  /** Does the text say that there are more pages than this one? undefined: it says nothing. */
  const saysMorePages = (text, page) => {
    const at = /第\s*(\d+)\s*[页/／]/.exec(text)
    const pages = /(?:共|[/／])\s*(\d+)\s*页/.exec(text)
    return pages ? Number(at?.[1] ?? page) < Number(pages[1]) : undefined
  }
  const ROWS =
    /(?<!(?:本页|当前?页|小计)\D{0,8})(?:共\s*[有计]?[:\s]*([\d,]+)\s*(条|记录|[笔项]\p{L}?)|总(?:记录|条|笔)数[:\s]*([\d,]+))/gu
  /** The numbers of rows that the text states. isPlain: it does not name what it counts, as 共 3 笔借据
   * does. */
  const countsIn = (text) =>
    [...text.matchAll(ROWS)].map(([, rows, unit, total]) => ({
      rows: Number((rows ?? total).replace(/,/g, '')),
      isPlain: !/[笔项]./.test(unit),
    }))
  /** The same for rows. Fewer than were read are those of something else. */
  const saysMoreRows = (counts, count) => {
    const most = Math.max(...counts.map(({ rows }) => rows))
    return most >= count ? most > count : undefined
  }
  const totalOf = (counts, count) => {
    const all = counts.filter(({ isPlain }) => isPlain).map(({ rows }) => rows)
    if (counts.some(({ rows }) => rows === count)) return count
    return all.length ? Math.max(...all) : undefined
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
  /** Some pagers have only the numbers of their pages. */
  const numberIn = (nodes, page) => {
    const all = nodes
      .flatMap((node) => [...(node.querySelectorAll?.(TURNS) ?? [])])
      .filter((el) => el.closest(PAGER) && robot.isShown(el))
    const [own, next] = [page, page + 1].map((n) =>
      all.find((el) => el.innerText.trim() === `${n}`),
    )
    return own && next && robot.actorOf(next) ? [next] : []
  }
  /** {more, total, button, isLast}: does the page say that the table goes on, how many rows does it
   * state, and what turns to the next page; isLast: that can not be used any more. A number of rows is
   * believed in the first words beside the table and where its pages are turned; elsewhere it may count
   * anything. */
  const pagerOf = (grid, others, next, { page, count }) => {
    let [morePages, more, total, isNear] = [undefined, undefined, undefined, true]
    for (const [far, nodes] of around(grid, others).entries()) {
      const text = robot.simple(nodes.map((node) => node.innerText ?? node.data).join(' '))
      const named = buttonsIn(nodes, next)
      const buttons = named.length ? named : numberIn(nodes, page)
      const counts = isNear || buttons.length || hasPager(nodes) ? countsIn(text) : []
      morePages ??= saysMorePages(text, page)
      more ??= morePages ?? saysMoreRows(counts, count)
      total ??= totalOf(counts, count)
      const button = more === false ? undefined : buttons.find((el) => !isOff(el))
      if (button) return { more, total, button }
      if (more === false || buttons.length) return { more: morePages, total, isLast: true }
      isNear &&= far === 0 || !text.trim()
    }
    return { more, total }
  }

  Object.assign(robot, { pagerOf })
})((window.__robot ??= {}))
