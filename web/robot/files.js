// What a step that downloads clicks on: one link, or the link in each row of a list.
;((robot) => {
  const SURE = 95
  /** A flow says this for links that are the names of their files. */
  const FILE_NAME = '文件名称'
  const IS_FILE_NAME = /\.(pdf|ofd|jpe?g|png|tiff?|bmp|gif|docx?|xlsx?|zip)$/i
  const OF_FILES = /文件|附件|影像|资料|材料|名称/

  const tablesFor = (words = []) =>
    robot
      .roots()
      .flatMap(robot.gridsFor([{ words }]))
      .filter(({ el }) => el.tagName === 'TABLE')
  const columnOf = ({ heads }, words) =>
    heads.findIndex((head) => robot.same(head.textContent, words) > 0)
  const holds = ({ rows }, el) => {
    const pieces = el.closest('tr') ? robot.piecesOf(el.closest('tr')) : []
    return rows.some((cells) =>
      cells.some((c) => c.contains(el) || pieces.includes(c.parentElement)),
    )
  }
  const linksIn = (box) =>
    [...box.querySelectorAll('*')].filter((el) => robot.actorOf(el) === el && robot.isShown(el))
  const saysFileName = (el) => IS_FILE_NAME.test(el.textContent.trim())
  const signOf = (el) => `${robot.plain(robot.wordsOf(el))}|${el.title}`

  /** All that bears the words as well as the best does. A row that only resembles the one that is meant
   * may be of another loan, so one of those is enough. */
  const buttonsAmong = (found, { near }) => {
    const [best] = found
    const isAlike = ({ el, isExact }) =>
      signOf(el) === signOf(best.el) && (!near?.length || isExact || el === best.el)
    return found.filter(isAlike).map(({ el }) => el)
  }
  /** The links under a heading that says the words, else those that are names of files. */
  const namedLinks = ({ words, near = [] }, isInList) => {
    const isMeant = (cells) => near.every((text) => cells.map(robot.textIn).includes(text))
    const underHeading = tablesFor(words).flatMap((grid) => {
      const at = columnOf(grid, words)
      return at < 0 ? [] : grid.rows.filter(isMeant).flatMap((cells) => linksIn(cells[at]))
    })
    if (underHeading.length || near.length || !words.includes(FILE_NAME))
      return underHeading.filter(isInList)
    return robot.roots().flatMap(linksIn).filter(saysFileName).filter(isInList)
  }
  /** A link may have parts, and a copy in a fixed column. */
  const joinCopies = (links) => {
    const groups = []
    const isCopy = (a, b) => a.contains(b) || b.contains(a) || robot.areTwins(a, b)
    for (const link of links) {
      const group = groups.find((some) => some.some((other) => isCopy(other, link)))
      if (group) group.push(link)
      else groups.push([link])
    }
    return groups
  }
  const pathOf = (el) => (el ? `${pathOf(el.parentElement)} ${el.tagName}` : '')
  /** The largest box around the link that has none of the others. */
  const rowOf = ([link], groups) => {
    const others = groups.filter(([first]) => first !== link).flat()
    let row = link
    while (row.parentElement && !others.some((el) => row.parentElement.contains(el)))
      row = row.parentElement
    return row
  }
  /** For each file, the copies of its link. Rows are built alike; a bar of buttons that stands both above
   * and below a page says the same twice. */
  const filesFor = (asked) => {
    const lists =
      asked.list && tablesFor(asked.list).filter((one) => columnOf(one, asked.list) >= 0)
    const isInList = (el) => !lists || lists.some((grid) => holds(grid, el))
    const usable = robot.usable(asked).filter(({ el }) => isInList(el))
    const named = usable[0]?.score >= SURE ? [] : namedLinks(asked, isInList)
    const all = joinCopies(named.length ? named : buttonsAmong(usable, asked))
    if (lists || all.length < 2) return all
    const alike = all.filter((some) => some.some((el) => pathOf(el) === pathOf(all[0][0])))
    const rows = alike.map((some) => rowOf(some, alike))
    const isList = rows[0].matches('tr, li') || new Set(rows.map((row) => row.textContent)).size > 1
    return isList ? alike : alike.slice(0, 1)
  }

  /** A heading by which the table is known again: its own if possible, and one that speaks of files. */
  const headingOf = (grid, all) => {
    const wordsOf = ({ heads }) => heads.map((head) => head.textContent.trim())
    const others = all.filter(({ heads }) => robot.said(heads) !== robot.said(grid.heads))
    const rank = (word) =>
      2 * !others.some((other) => wordsOf(other).includes(word)) + OF_FILES.test(word)
    return wordsOf(grid)
      .filter((word, _, own) => robot.plain(word) && own.indexOf(word) === own.lastIndexOf(word))
      .sort((a, b) => rank(b) - rank(a))[0]
  }
  /** The heading of the table whose files these are. Rows that `near` picks out of others are no list. */
  const listOf = (files, { near }) => {
    const all = files.length ? tablesFor() : []
    const grid = all.find((one) => holds(one, files[0][0]))
    const isWhole = !near?.length || (files.length > 1 && files.length === grid?.rows.length)
    return grid && isWhole ? headingOf(grid, all) : undefined
  }
  const hasFurtherPage = (files, next) => {
    if (files.length < 2) return false
    const from = rowOf(files[0], files).parentElement
    const { more, button } = robot.pagerOf({ from, rows: files }, [], next, {
      page: 1,
      count: files.length,
    })
    return Boolean(more || button)
  }

  /** As robot.click, with {list, nth, next, isFirstOnly} → {point, count}: where to click for the nth
   * file of this page, from 0, and how many it has. Or {list}: the files are those of a table, which the
   * program reads page by page (whole.js) and names by this heading from then on. */
  robot.file = (asked) => {
    const { list, nth = 0, near, next, isFirstOnly } = asked
    const files = filesFor(asked)
    if (!list && !nth) {
      // A button may have to be waited for, or unfolded.
      const click =
        (!files.length || files[0].includes(robot.wouldClick(asked))) && robot.click(asked)
      if (click && (!click.point || click.again)) return click
      const heading = !isFirstOnly && listOf(files, asked)
      if (heading) return { list: heading }
      if (!isFirstOnly && !near?.length && hasFurtherPage(files, next))
        return { stop: '文件列表有多页且不是表格，机器人无法翻页：请改用批量下载，或人工下载' }
      if (click && files.length < 2) return { ...click, count: 1 }
    }
    for (const link of files[nth] ?? []) {
      const point = robot.pointOf(link)
      if (point) return { point, count: isFirstOnly ? 1 : files.length }
    }
    return { again: true, missing: asked.words.slice(0, 1) }
  }

  const headingOver = (el) => {
    const grid = tablesFor().find((one) => holds(one, el))
    const at = el.closest('td') && grid?.rows.flat().indexOf(el.closest('td'))
    return grid?.heads[at % grid.heads.length]?.textContent
  }

  /** For who looks for a step's names, or records what a person does. */
  Object.assign(robot, { filesFor, listOf, headingOver, saysFileName, FILE_NAME })
})((window.__robot ??= {}))
