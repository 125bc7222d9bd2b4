// Menus that open while the pointer rests on their head. A person makes no click there, so the way of
// the pointer is kept, with what could be seen before each part of it.
;((robot) => {
  const TRAIL_MAX = 40
  const LONGEST = 16
  const GAP_PX = 24
  const DEPTH_MAX = 3

  const isSeen = (el) => robot.isShown(el) && el.getBoundingClientRect().right > 0
  const floats = (el) => /absolute|fixed/.test(robot.windowOf(el).getComputedStyle(el).position)
  const ENTRIES = 'a, li, dd, span, div, button, [onclick]'
  const seenNow = () =>
    new Set(robot.roots().flatMap((root) => [...root.querySelectorAll(ENTRIES)].filter(isSeen)))

  let [trail, seen] = [[], new Set()]
  /** What stands there by now was not opened by where the pointer goes next. */
  robot.restPointer = () => (seen = seenNow())
  robot.movePointer = (el) => {
    trail = [...trail.slice(1 - TRAIL_MAX), { el, before: seen }]
    robot.restPointer()
  }
  /** What a click opens is not opened by the pointer. */
  robot.forgetPointer = () => (trail = [])

  const touches = (a, b) => {
    const [x, y] = [a, b].map((el) => el.getBoundingClientRect())
    const gap = Math.max(x.left - y.right, y.left - x.right, x.top - y.bottom, y.top - x.bottom)
    return a.ownerDocument === b.ownerDocument && gap <= GAP_PX
  }
  const menuAround = (el) => {
    for (let box = el; box; box = box.parentElement) if (floats(box)) return box
    return null
  }
  const ownText = (el) =>
    [...el.childNodes]
      .map((node) => (node.nodeType === Node.TEXT_NODE ? node.data : ''))
      .join('')
      .trim()
  robot.ownText = ownText
  /** The one thing in the box that has words, the menu apart. */
  const headIn = (box, menu) => {
    const all = [box, ...box.querySelectorAll('*')].filter(
      (el) => !menu.contains(el) && robot.plain(ownText(el)) && isSeen(el),
    )
    return all.length === 1 && ownText(all[0]).length <= LONGEST ? all[0] : null
  }

  /** The head over which the pointer was when the menu around el came; null: it was there before. */
  const headOf = (el) => {
    const [entry, menu] = [el.closest(ENTRIES), menuAround(el)]
    if (!entry || !menu) return null
    const { el: over } =
      trail.findLast((step) => !menu.contains(step.el) && !step.before.has(entry)) ?? {}
    const head = over?.isConnected && headIn(over, menu)
    return head && touches(head.closest('li') ?? head, menu) ? head : null
  }

  /** Names of the heads over which the pointer has to go, the first one first, before el can be
   * clicked on. */
  robot.headsBefore = (el) => {
    const names = []
    for (let head = headOf(el); head && names.length < DEPTH_MAX; head = headOf(head)) {
      const finds = (words) => robot.headNamed(words) === head
      const name = robot.nameOf(head, [ownText(head)], finds)
      if (!name) break
      names.unshift(name)
    }
    return names
  }
})((window.__robot ??= {}))
