// The step that reads a table: its rows by the words of their columns, and whether they are all.
;((robot) => {
  const { textIn, lacking, matchColumns, gridsFor, said, pagerOf } = robot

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
    const all = robot.roots().flatMap(gridsFor(names))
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
})((window.__robot ??= {}))
