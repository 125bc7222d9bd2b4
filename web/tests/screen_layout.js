// Finds text that is printed over other text or cut to a few characters, and tables that run out of
// their frames.

/** Runs in the page. With `lengthens`, it looks a second time, with long names and with dates of an
 * earlier year. The texts are restored before the page's own scripts run again. */
const readLayout = (lengthens) => {
  const FEW_CHARACTERS = 7
  const SLACK_PX = 3
  const DESK_PX = 1024
  const found = new Map()
  const report = (kind, element, part) => {
    const place = [element.parentElement, element]
      .map((at) => [at.localName, ...[...at.classList].slice(0, 2)].join('.'))
      .join(' > ')
    if (!found.has(kind + place)) found.set(kind + place, { kind, place, part: part.slice(0, 80) })
  }
  const isShown = (element) =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) &&
    !element.closest('.sr, svg, select, textarea')
  const nodes = []
  for (
    const walk = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    walk.nextNode();
  )
    if (walk.currentNode.data.trim() && isShown(walk.currentNode.parentElement))
      nodes.push(walk.currentNode)

  /** The box to which an element is clipped, and its layer. One layer may cover another. */
  const frames = new Map()
  const frameOf = (element) => {
    if (element === document.body) return { left: -1e9, right: 1e9, top: -1e9, bottom: 1e9 }
    if (frames.has(element)) return frames.get(element)
    const { position, overflowX, display } = getComputedStyle(element)
    const frame = { ...frameOf(position === 'fixed' ? document.body : element.parentElement) }
    if (/absolute|fixed|sticky/.test(position)) frame.layer = element
    if (overflowX !== 'visible' && display !== 'inline') {
      const box = element.getBoundingClientRect()
      Object.assign(frame, intersect(frame, box), { cutter: /hidden|clip/.test(overflowX) && box })
    }
    frames.set(element, frame)
    return frame
  }
  const intersect = (a, b) => ({
    left: Math.max(a.left, b.left),
    right: Math.min(a.right, b.right),
    top: Math.max(a.top, b.top),
    bottom: Math.min(a.bottom, b.bottom),
  })

  const checkTexts = () => {
    const range = document.createRange()
    const lines = []
    frames.clear()
    for (const node of nodes) {
      const frame = frameOf(node.parentElement)
      const em = parseFloat(getComputedStyle(node.parentElement).fontSize)
      const { cutter, layer } = frame
      range.selectNodeContents(node)
      for (const line of range.getClientRects()) {
        const isCut = cutter && line.right > cutter.right + SLACK_PX
        if (isCut && cutter.width > SLACK_PX && cutter.width < FEW_CHARACTERS * em)
          report('cut text', node.parentElement, node.data)
        lines.push({ ...intersect(frame, line), node, layer, em })
      }
    }
    lines.sort((a, b) => a.top - b.top)
    for (const [i, a] of lines.entries())
      for (let k = i + 1; lines[k]?.top < a.bottom; k++) {
        const b = lines[k]
        const { left, right, top, bottom } = intersect(a, b)
        // A line's box is taller than its letters, so close lines overlap a little.
        const overlaps = right - left > SLACK_PX && bottom - top > 0.7 * Math.max(a.em, b.em)
        if (overlaps && a.node !== b.node && a.layer === b.layer)
          report('overprinted text', a.node.parentElement, `${a.node.data} | ${b.node.data}`)
      }
  }
  /** A table may scroll sideways in a narrow window, or in a frame that the keyboard can scroll. */
  const checkTable = (table) => {
    const { right } = table.getBoundingClientRect()
    for (let at = table.parentElement; at; at = at.parentElement) {
      const scrolls = /auto|scroll/.test(getComputedStyle(at).overflowX)
      if (scrolls && (innerWidth < DESK_PX || at.hasAttribute('tabindex'))) return
      if (!scrolls && !at.matches('.panel, section, main, body')) continue
      if (right > at.getBoundingClientRect().right + SLACK_PX)
        report('table out of its frame', table, table.rows[0]?.textContent ?? '')
      return
    }
  }
  const checkAll = () => {
    checkTexts()
    for (const table of document.querySelectorAll('table')) if (isShown(table)) checkTable(table)
  }

  checkAll()
  if (!lengthens) return [...found.values()]
  const texts = nodes.map((node) => node.data)
  for (const node of nodes) {
    const year = node.parentElement.closest('time, td, dt, dd') ? '2025年' : ''
    const longer = node.data
      .replace(/(?<=[市县区]\p{Script=Han}{2,8})(有限公司|店|经营部|合作社)/u, '农副产品加工销售$1')
      .replace(/(?<![年\d])\d+月\d+日/, `${year}$&`)
    if (longer !== node.data) node.data = longer
  }
  checkAll()
  for (const [i, node] of nodes.entries()) if (node.data !== texts[i]) node.data = texts[i]
  return [...found.values()]
}

/** A page may be caught while it adapts to a new size. So a finding counts only if it is still there
 * after the browser has drawn the page again, which a screenshot forces even on a stopped clock. */
export const layoutFindingsOn = async (page) => {
  const look = () => page.evaluate(readLayout, page.viewportSize().width >= 1024)
  const first = await look()
  if (!first.length) return []
  await page.screenshot({ clip: { x: 0, y: 0, width: 1, height: 1 }, caret: 'initial' })
  return (await look()).filter(({ place }) => first.some((one) => one.place === place))
}
