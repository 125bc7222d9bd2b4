// Frames of another address, as a portal shows its systems in. No script can look into one, so the program
// asks there by itself (src/robot/page_frames.h). A frame goes by its path: its number in each window from
// the top down, which both sides can count.
;((robot) => {
  const LARGE = 0.1 // of its window

  const pathOf = (win) => {
    if (win.parent === win) return ''
    const among = Array.from({ length: win.parent.length }, (_, i) => win.parent[i])
    return `${pathOf(win.parent)}/${among.indexOf(win)}`
  }
  const foreignIn = (roots) =>
    roots
      .flatMap((root) => [...root.querySelectorAll('frame, iframe')])
      .filter((el) => el.contentWindow && !el.contentDocument && robot.isShown(el))
  const allForeign = () => foreignIn(robot.documents().map((root) => root.ownerDocument))
  const areaOf = (el) => el.clientWidth * el.clientHeight

  robot.isLargeFrame = (el) => areaOf(el) >= LARGE * innerWidth * innerHeight
  robot.hasForeignFrames = () => window.length > 0 && allForeign().length > 0

  /** Who this is, and the frames in it that a person could use now, the largest first. named: the origin
   * that the page itself has given a large one. */
  robot.frames = () => {
    robot.uncover()
    const inner = foreignIn(robot.roots())
      .sort((a, b) => areaOf(b) - areaOf(a))
      .map((el) => ({
        path: pathOf(el.contentWindow),
        isLarge: robot.isLargeFrame(el),
        named: robot.isLargeFrame(el) ? URL.parse(el.src)?.origin : null,
      }))
    return { path: pathOf(window), origin: location.origin, inner }
  }
  /** A point or a box of the frame, as this window has it; null: something lies over it there. A box is
   * one of the whole page in the end (robot.keptBox). */
  robot.outOfFrame = (path, { x, y, ...rest }) => {
    const el = allForeign().find(({ contentWindow }) => pathOf(contentWindow) === path)
    if (!el) return null
    const { left, top } = el.getBoundingClientRect()
    const { paddingLeft, paddingTop } = robot.windowOf(el).getComputedStyle(el)
    x += left + el.clientLeft + parseFloat(paddingLeft)
    y += top + el.clientTop + parseFloat(paddingTop)
    if (el.ownerDocument.elementFromPoint(x, y) !== el) return null
    ;[x, y] = robot.inWindow(el, x, y)
    if (rest.width && window === window.top) [x, y] = [x + scrollX, y + scrollY]
    return { ...rest, x: Math.round(x), y: Math.round(y) }
  }

  let hidden = []
  /** For a picture: all but those, by their paths, that have covered what they show themselves. */
  robot.hideFrames = (covered = []) => {
    hidden = allForeign()
      .filter((el) => !covered.includes(pathOf(el.contentWindow)))
      .map((el) => [el, el.style.cssText])
    for (const [el] of hidden) el.style.setProperty('visibility', 'hidden', 'important')
  }
  robot.showFrames = () => {
    for (const [el, style] of hidden.splice(0)) el.style.cssText = style
  }
})((window.__robot ??= {}))
