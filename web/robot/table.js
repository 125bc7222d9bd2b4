// Tables: rows by the words of their columns, page after page.
;((robot) => {
  const { textIn, lacking, matchColumns } = robot

  // --- rows -------------------------------------------------------------------------------------

  /** Cells by row and column: a merged one stands at each place that it covers. */
  const spread = (rows) => {
    const full = rows.map(() => [])
    for (const [y, { cells }] of rows.entries()) {
      let x = 0
      for (const cell of cells) {
        while (full[y][x]) x++
        for (const line of full.slice(y, cell.rowSpan ? y + cell.rowSpan : undefined))
          for (let more = 0; more < cell.colSpan; more++) line[x + more] = cell
      }
    }
    return full
  }
  const isHead = (cells) => new Set(cells).size > 1 && cells.every((cell) => cell.tagName === 'TH')
  const isSum = ([first]) =>
    /^(本页|当页)?(合计|总计|小计|累计)/.test(robot.plain(first.textContent))
  /** A row of one cell is a remark, such as that there is nothing. */
  const isRow = (cells) =>
    new Set(cells).size > 1 && !cells.includes(undefined) && !isHead(cells) && !isSum(cells)
  /** A foot has fewer cells than there are heads: 共 30 条 in one, the buttons in another. */
  const isRecord = (cells, heads) =>
    cells.length === heads.length && new Set(cells).size >= new Set(heads).size
  const said = (cells) => cells.map((cell) => cell.textContent.trim()).join('|')

  /** Heads may stand in a table of their own, and have a place more, for the bar that scrolls. */
  const bodyOf = (heads, next) => {
    const all = next && robot.isShown(next) ? spread([...next.rows]) : []
    let at = all.findIndex(isHead)
    while (at >= 0 && all[at + 1] && isHead(all[at + 1])) at++
    const rows = all.slice(at + 1)
    const width = rows[0]?.length
    const isOwn = at < 0 || said(all[at]) === said(heads)
    const fit = isOwn && rows.every((cells) => cells.length === width)
    const isBar = heads.slice(width).every((head) => !head.textContent.trim())
    return fit && width <= heads.length && isBar ? rows : null
  }
  /** The parts of a table, each under its own rows of heads: {heads, above, rows}. above: for each
   * column the heads over its own. */
  const partsOf = (all) => {
    const parts = []
    for (const [y, cells] of all.entries()) {
      if (!isHead(cells)) parts.at(-1)?.rows.push(cells)
      else if (y > 0 && isHead(all[y - 1])) parts.at(-1).lines.push(cells)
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
  const gridsOf = (table, next) => {
    const parts = partsOf(spread([...table.rows]))
    if (!parts.length || !robot.isShown(table)) return []
    const body = parts[0].rows.length ? null : bodyOf(parts[0].heads, next)
    const el = body ? next : table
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
  /** {heads, rows of cells, el}; from: what stands beside it may turn its pages. */
  const grids = (root) => {
    const tables = [...root.querySelectorAll('table')]
    const boxes = [...root.querySelectorAll('div, ul')]
    return [...tables.flatMap((el, i) => gridsOf(el, tables[i + 1])), ...boxes.map(boxGrid)].filter(
      Boolean,
    )
  }

  const EMPTY =
    /暂无|查无|没有.{0,8}(数据|记录|结果|信息)|无(符合|匹配|相关|任何)?.{0,4}(数据|记录)|未(查询?|检索|搜索?|找)到|共\s*0\s*[条笔项页]/
  const EMPTY_MS = 1200
  /** It has no rows, and the page does not say that there are none. */
  const isBare = ({ el, rows }) =>
    !rows.length &&
    ![el, el.parentElement, el.parentElement?.parentElement].some((box) =>
      EMPTY.test(robot.simple(box?.innerText)),
    )
  /** A bare one is believed when no rows have come for a while. That while begins anew when rows or
   * words have stood there. */
  const isFilled = (grid) =>
    robot.standsFor('rows', `${isBare(grid)}|${said(grid.heads)}`) >= EMPTY_MS || !isBare(grid)
  const FIRST_ANSWER_MS = 15000 // some pages always keep a request open, to be told news
  /** Many tables say 暂无数据 until the request is answered that their page began with, and are
   * drawn a moment later. */
  const awaitsRows = ({ el, rows }) => {
    const win = robot.windowOf(el)
    const age = win.performance.now()
    if (age < FIRST_ANSWER_MS && robot.hasRequests()) win.__askingAt = age
    return !rows.length && age < win.__askingAt + EMPTY_MS
  }

  // --- pages ------------------------------------------------------------------------------------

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

  /** rival: another part of the same table that has the names as well. */
  const bestOf = (all, names) => {
    const [best, ...others] = all
      .map((grid) => ({ ...grid, ...matchColumns(names, grid) }))
      .sort((a, b) => b.found.size - a.found.size)
    const isRival = ({ el, from, found, rows, heads }) =>
      from === el &&
      el === best.el &&
      heads !== best.heads &&
      found.size === best.found.size &&
      rows.length > 0 &&
      !rows[0].includes(best.rows[0]?.[0])
    return best && { ...best, rival: others.find(isRival) }
  }
  const doubtOf = ({ twice, rival }) => {
    if (rival) return '表里有两行不同的表头，下面都有要读的栏目，看不出该读哪一段：请由人核对'
    if (!twice) return null
    return (
      `表里有两列都叫“${twice.label}”，看不出哪一列是${twice.name.name}：` +
      '上面另有表头的，请把两层连起来写进 words.yaml，如“实还本金”；没有的请由人核对'
    )
  }
  /** The same rows may be of another loan, or of the page before the click. */
  const staleOf = (grid, sought) => {
    const [at] = sought ? robot.columnsOf([sought], grid).values() : []
    const column = at === undefined ? [] : grid.rows.map((cells) => textIn(cells[at]))
    if (!grid.rows.length) return robot.stale([grid.el])
    return robot.stale(grid.rows.flat(), sought, { column: column.filter((t) => /\d/.test(t)) })
  }
  const othersThan = (best, all) =>
    all
      .filter(({ el }) => el.tagName === 'TABLE' && !best.el.contains(el))
      .filter(({ heads }) => said(heads) !== said(best.heads))
      .map(({ el }) => el)
  /** The rows by their names, and a sign by which this page is known again. */
  const readRows = ({ el, heads, rows, found, rivals, over, unfit, odd = [] }) => {
    const textOf = (cells, at, type) => {
      const text = textIn(cells[at])
      return type === '金额' && /\p{Nd}$/u.test(text) ? text + robot.unitOfRow(heads, cells) : text
    }
    const texts = (cells) =>
      Object.fromEntries([...found].map(([{ name, type }, at]) => [name, textOf(cells, at, type)]))
    const [, amount] = [...found].find(([{ type }]) => type === '金额') ?? []
    const around = rows[0]?.[amount] ? robot.unitsAround(heads)(rows[0][amount]) : []
    const all = rows.map(texts)
    const pager =
      robot
        .simple(el.parentElement.innerText)
        .match(/第\s*\d+\s*.{0,6}页/g)
        ?.join() ?? ''
    const sign = JSON.stringify([pager, all[0], all.at(-1), all.length])
    const others = rivals.map(({ name, label, above, at }) => ({
      name: name.name,
      label,
      above,
      texts: rows.map((cells) => textOf(cells, at, name.type)),
    }))
    const remarks = { unfit: [...unfit, ...odd], rivals: others }
    return { rows: all, heads: texts(heads), above: over, around, ...remarks, sign }
  }

  const FAILURE =
    /^[^如若]{0,8}(请求|加载|查询|系统|服务器?|网络|接口)(异常|失败|错误|出错|超时|繁忙)/
  /** The page says so in place of the rows. */
  const showsFailure = ({ el }) =>
    [el.tBodies?.[0], el.nextElementSibling].some(
      (box) => box && robot.isShown(box) && FAILURE.test(box.innerText.trim()),
    )
  /** Whether a failed request may be the reason for what the table shows (failure.js). isShort: the
   * page speaks of more rows, and does not lead to them. */
  const isSpoilt = (grid, read, { page, isShort }) => {
    const hasFailed = page === 1 ? robot.hasRequestFailed() : robot.hasClickFailed()
    if (!grid.rows.length) return showsFailure(grid) || (hasFailed && !robot.isAnsweredEmpty())
    const isOfOther = () =>
      robot.isUnchanged(grid.rows.flat()) || robot.wereReadBefore(said(grid.heads), read.rows)
    return hasFailed && (isShort || isOfOther())
  }
  /** The page may still send the request again by itself. */
  const refusal = () => {
    const why = '网页的数据请求失败，表格为空、不全或仍是之前的内容'
    return robot.isAwaiting() ? { again: true, missing: [], why } : { refused: why }
  }

  /** {names, least, next, seen, page, before}: the rows of this page and where the next one is. seen:
   * the sign of the page before, which may still stand there; page: from 1; before: rows so far;
   * sought: stale.js; isTrusting: failed requests do not count. `refused` says that one has spoilt the
   * table. */
  robot.table = ({ names, least, next, seen, page = 1, before = 0, sought, isTrusting }) => {
    const all = robot.roots().flatMap(grids)
    const best = bestOf(all, names)
    const lack = lacking(names, best?.found ?? new Map(), least, best?.unfit ?? [])
    if (lack) return lack
    const stale = page === 1 && staleOf(best, sought)
    if (stale) return stale
    if (doubtOf(best)) return { stop: doubtOf(best) }
    const why = robot.unfinished(robot.windowOf(best.el), isBare(best))
    if (why) return { again: true, missing: [], why }
    if (!isFilled(best) || awaitsRows(best)) return { again: true, missing: [] }
    const read = readRows(best)
    const isOld = read.sign === seen
    const so = isOld
      ? { page: page - 1, count: before }
      : { page, count: before + read.rows.length }
    const { more, button, isLast } = pagerOf(best, othersThan(best, all), next, so)
    const point = button ? robot.pointOf(button) : null
    // Rows that the page speaks of and nobody has seen are missing.
    const isCut = more && !isLast && (isOld || !point)
    const isShort = isOld ? !isLast || more : more && !point
    if (!isTrusting && isSpoilt(best, read, { page, isShort })) return refusal()
    if (isCut) return { again: true, missing: next.slice(0, 1) }
    if (isOld) return { again: true, missing: [] }
    robot.noteRows(said(best.heads), read.rows)
    return { ...read, next: point, page: robot.pageName() }
  }

  /** For who records what a person looks at. */
  Object.assign(robot, { grids })
})((window.__robot ??= {}))
