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
  /** Many tables say 暂无数据 until their request is answered, and are drawn a moment later. */
  const awaitsRows = ({ el, rows }, { requests }) => {
    const win = robot.windowOf(el)
    const age = win.performance.now()
    if (requests.open) win.__askingAt = age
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
  /** The rows by their names. */
  const readRows = ({ heads, rows, found, rivals, over, unfit, odd = [] }) => {
    const textOf = (cells, at, type) => {
      const text = textIn(cells[at])
      return type === '金额' && /\p{Nd}$/u.test(text) ? text + robot.unitOfRow(heads, cells) : text
    }
    const texts = (cells) =>
      Object.fromEntries([...found].map(([{ name, type }, at]) => [name, textOf(cells, at, type)]))
    const [, amount] = [...found].find(([{ type }]) => type === '金额') ?? []
    const around = rows[0]?.[amount] ? robot.unitsAround(heads)(rows[0][amount]) : []
    const others = rivals.map(({ name, label, above, at }) => ({
      name: name.name,
      label,
      above,
      texts: rows.map((cells) => textOf(cells, at, name.type)),
    }))
    const remarks = { unfit: [...unfit, ...odd], rivals: others }
    return { rows: rows.map(texts), heads: texts(heads), above: over, around, ...remarks }
  }

  /** The grid with only these rows, which are among its own. */
  const partOf = (grid, names, rows) => {
    const from = rows.length ? grid.rows.indexOf(rows[0]) : Infinity
    const odd = (grid.odd ?? [])
      .filter(({ row }) => row > from)
      .map((one) => ({ ...one, row: one.row - from }))
    const part = { ...grid, rows, odd }
    return rows.length ? { ...part, ...matchColumns(names, part) } : { ...part, unfit: [] }
  }
  /** By this a page is known again. In a box that scrolls, the number of drawn rows varies. */
  const signOf = ({ el }, rows, view) => ({
    loadedAt: String(robot.windowOf(el).performance.timeOrigin),
    pager: String(robot.simple(el.parentElement.innerText).match(/第\s*\d+\s*.{0,6}页/g)),
    rows: JSON.stringify(
      view?.isOpenBelow ? rows.slice(0, 3) : [rows[0], rows.at(-1), rows.length],
    ),
  })
  /** A total may include rows that are no records: a sum, or a reversal across several columns. */
  const sparesIn = ({ rows, odd = [] }) =>
    odd.length +
    [...(rows[0]?.[0].closest('tbody')?.rows ?? [])].filter((row) =>
      /^(本页|当页)?[合总小累]计/.test(robot.plain(row.textContent)),
    ).length

  // --- whether the rows are all -----------------------------------------------------------------

  const FAILURE =
    /^[^如若]{0,8}(请求|加载|查询|系统|服务器?|网络|接口)(异常|失败|错误|出错|超时|繁忙|(正在)?维护)/
  /** What the page says in place of the rows, if that is a failure. */
  const shownFailure = ({ el }) =>
    [el.tBodies?.[0], el.nextElementSibling]
      .map((box) => box && robot.isShown(box) && FAILURE.exec(box.innerText.trim()))
      .find(Boolean)?.[0]
  const waitFor = (why) => ({ again: true, missing: [], why })
  /** A wait whose end makes the run read this loan again in a fresh page, and then stop. */
  const doubt = (why) => ({ ...waitFor(why), isDoubt: true })
  const BY_PERSON =
    '经人工核实该网页的数据随页面一并载入、不另发请求的，请在该步骤写明 数据随页面: 是'
  const NO_SIGN = `无法确认表格为空或已读完：机器人没有收到系统对本次查询的应答。请稍后重新开始；${BY_PERSON}`
  const OLD_ROWS = `表格仍是之前的内容：机器人没有收到含有这些行的应答。请稍后重新开始；${BY_PERSON}`
  const spoiltBy = (cause) =>
    `网页的数据请求失败（${cause}），表格为空、不全或仍是之前的内容。请稍后重新开始；` +
    '系统以该代码表示没有记录的，请在流程中写明 无记录代码；' +
    '该请求与表格无关的，请把它的地址写进流程的 无关请求'
  /** The answer where a request casts doubt on rows that prove nothing by themselves, else null. The page
   * may still send a failed request again. */
  const distrust = (cause, { open }) => {
    if (cause && !robot.isAwaiting()) return { refused: spoiltBy(cause) }
    return cause || open ? waitFor(spoiltBy(cause || open)) : null
  }
  /** The answer where nothing but silence says that a table has no rows, or no more, else null. */
  const doubtOfSilence = (places, good, { asksNothing, requests }) =>
    requests.isTrusted || asksNothing || robot.hasSign(places, good) ? null : doubt(NO_SIGN)
  /** The answer where a page's rows are none or old and lack their proof (proof.js), else null. */
  const doubtOfRows = (grid, rows, { isOld, isNewDocument }, asked) => {
    const { page, requests } = asked
    if (requests.isTrusted || (rows.length && !isOld)) return null
    const shown = !rows.length && shownFailure(grid)
    const spoilt = distrust(shown ? `网页提示“${shown}”` : requests.failure, requests)
    if (spoilt) return spoilt
    if (page === 1 && robot.awaitsTimers({ hasTable: true })) return waitFor('表格一直没有载入完')
    const good = requests.good.filter(({ isNew }) => isNew || page === 1)
    if (!rows.length) return doubtOfSilence(isNewDocument ? [grid.el] : [], good, asked)
    return robot.haveComeAgain(grid, rows, good, isNewDocument) ? null : doubt(OLD_ROWS)
  }
  /** The answer where a table ends before the rows that are stated, else null. */
  const shortOf = ({ more, total, button, isLast }, { count, spares }, { next, requests }) => {
    const isShort = total > count + (isLast ? spares : 0)
    if (!more && !isShort && !button) return null
    const numbers = isShort ? `共 ${total} 条，只读到 ${count} 条` : '还有未读到的页'
    const why = `表格不全：${numbers}。请稍后重新开始；仍不全的，请人工办理`
    if (requests.failure) return distrust(requests.failure, requests)
    return isLast
      ? { ...waitFor(why), short: why }
      : { again: true, missing: next.slice(0, 1), short: why }
  }
  const UNDRAWN = '表格不全：滚动后没有显示其余的行。请稍后重新开始；仍不全的，请人工办理'
  const UNREFRESHED = '网页定时刷新，等待结束时还没有刷新。请在该步骤写明更长的等待，如 最多: 30'

  /** What follows the rows that were read: {next, progress}, as robot.table has them, or the answer that says
   * why they are not all. at: how far the reading has come with these rows. */
  const sequelOf = (grid, others, view, at, asked) => {
    const pager = pagerOf(grid, others, asked.next, at)
    const total = pager.total ?? at.total
    if (view && (view.isOpenBelow || (!pager.button && total !== at.count)))
      return { next: null, progress: { ...at, anchor: robot.scrollOn(view) } }
    const next = pager.button && robot.pointOf(pager.button)
    if (next) return { next, progress: { ...at, page: at.page + 1, anchor: null } }
    const isSilent = asked.anchor && total !== at.count && !pager.isLast
    const unsure = isSilent && doubtOfSilence([grid.el], asked.requests.good, asked)
    return shortOf({ ...pager, total }, at, asked) ?? (unsure || { next: null })
  }
  /** The page was turned, and the rows of the page before still stand there. That is the end only where
   * nothing speaks of more, and only when the wait is over. */
  const endAtOldRows = (grid, others, asked) => {
    const { names, page, count, total, requests, isLate } = asked
    const pager = pagerOf(grid, others, asked.next, { page: page - 1, count })
    const stated = { ...pager, total: pager.total ?? total, button: null }
    const end = { ...readRows(partOf(grid, names, [])), next: null }
    return (
      distrust(requests.failure, requests) ??
      shortOf(stated, asked, asked) ??
      doubtOfSilence([grid.el], requests.good, asked) ??
      (isLate ? end : waitFor())
    )
  }
  const take = (grid, others, view, asked) => {
    const { seen, page, anchor, count, spares, total, requests } = asked
    const read = readRows(grid)
    const texts = grid.rows.map((cells) => cells.map(textIn))
    const at = {
      seen,
      page,
      count: count + read.rows.length,
      spares: spares + sparesIn(grid),
      total: (anchor || requests.isTrusted ? undefined : robot.answeredTotal(texts)) ?? total,
    }
    const sequel = sequelOf(grid, others, view, at, asked)
    if (sequel.again || sequel.refused) return sequel
    robot.noteRows(grid, { rows: read.rows, texts })
    return { ...read, ...sequel, page: robot.pageName() }
  }

  /** The first rows of a page. */
  const readPage = (grid, others, asked) => {
    const { names, seen, page, asksNothing, isLate } = asked
    const view = robot.viewOf(grid)
    if (view && !robot.showsTop(view)) return { ...waitFor(UNDRAWN), short: UNDRAWN }
    const sorted = view?.places.map(({ cells }) => cells)
    const drawn = view ? partOf(grid, names, sorted) : grid
    const { rows } = readRows(drawn)
    const sign = signOf(grid, rows, view)
    const isSame = sign.rows === seen?.rows
    // A pager may move on before its page has even asked for the rows.
    if (isSame && robot.isAwaiting() && !isLate) return waitFor()
    if (isSame && sign.pager === seen.pager) return endAtOldRows(grid, others, asked)
    const isOld = page === 1 ? robot.areOld(drawn, rows, asksNothing) : isSame
    const isNewDocument = sign.loadedAt !== seen?.loadedAt
    const unproven = doubtOfRows(drawn, rows, { isOld, isNewDocument }, asked)
    if (unproven) return unproven
    const isPart = view?.isOpenBelow || sorted?.some((cells, y) => cells !== grid.rows[y])
    return take(isPart ? drawn : grid, others, view, { ...asked, seen: sign })
  }
  /** The rows that scrolling has brought. At its end a box may load more, a moment later. */
  const readFurther = (grid, others, asked) => {
    const { names, anchor, requests, isLate } = asked
    const spoilt = distrust(requests.failure, requests)
    if (spoilt) return spoilt
    const view = robot.viewOf(grid)
    const rows = view && robot.rowsBelow(view, anchor)
    if (!rows) return { ...waitFor(UNDRAWN), short: UNDRAWN }
    if (!rows.length && robot.isAwaiting() && !isLate) return waitFor()
    const taken = take(partOf(grid, names, rows), others, rows.length ? view : null, asked)
    // A later step may look for one of the first rows.
    if (taken.rows && !taken.progress) view.box.scrollTo({ top: 0, behavior: 'instant' })
    return taken
  }
  const look = (best, all, asked) => {
    const { names, least, page, anchor, sought } = asked
    const lack = lacking(names, best?.found ?? new Map(), least, best?.unfit ?? [])
    if (lack) return { ...lack, hasColumns: best?.found.size >= least }
    const stale = page === 1 && !anchor && staleOf(best, sought)
    if (stale) return { ...stale, isDoubt: true }
    if (doubtOf(best)) return { stop: doubtOf(best) }
    const why = robot.unfinished(robot.windowOf(best.el), isBare(best))
    if (why) return waitFor(why)
    if (!isFilled(best) || awaitsRows(best, asked)) return waitFor('表格一直没有载入完')
    return (anchor ? readFurther : readPage)(best, othersThan(best, all), asked)
  }

  /** {names, least, next, sought (stale.js), noneCodes (answer.js), unrelated (failure.js)} → the rows that
   * are drawn now. If the table goes on, the program clicks on the point `next`, where there is one, and
   * asks again with the members of `progress`: page, from 1; count and spares, the rows so far; total, as
   * an answer states it; seen, the sign of the page; anchor (scroll.js).
   * isTrusting: requests do not count. asksNothing: the page's data comes with it. isLate: the wait is
   * over. isOptional: the flow would go on without the table, which neither a part of it nor silence must
   * make it do. `refused` says why the table is spoilt. */
  robot.table = (given) => {
    const asked = { page: 1, count: 0, spares: 0, ...given }
    const isFirst = asked.page === 1 && !asked.anchor
    const all = robot.roots().flatMap(gridsFor(asked.names))
    const best = bestOf(all, asked.names)
    const isThere = best?.found.size >= asked.least
    const isEmpty = isFirst && (isThere ? !best.rows.length : asked.isOptional)
    const requests = asked.isTrusting
      ? { isTrusted: true, good: [] }
      : robot.requests({ ...asked, isFirst, isEmpty })
    const answer = look(best, all, { ...asked, requests })
    if (isEmpty && !isThere && !asked.isTrusting) robot.awaitsTimers({ hasTable: false })
    if (!asked.isLate || !answer.again || (answer.hasColumns && isFirst)) return answer
    const cause = requests.failure ?? requests.open
    if (cause) return { refused: spoiltBy(cause) }
    if (robot.isInRound()) return { refused: UNREFRESHED }
    const absent =
      isEmpty && !isThere && doubtOfSilence(robot.roots(), requests.good, { ...asked, requests })
    if (absent || answer.isDoubt) return { refused: (absent || answer).why }
    const isPart = asked.isOptional && (isThere || !isFirst)
    return isPart
      ? { refused: answer.short ?? answer.why ?? '表格不全：其余的行没有显示。请稍后重新开始' }
      : answer
  }
})((window.__robot ??= {}))
