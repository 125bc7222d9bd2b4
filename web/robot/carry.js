// What leaves the page for the program (src/robot/page_script_execution.c). Only JSON does: the element of an answer
// is kept here, for the program to give files to or to take a picture of.
;((robot) => {
  let kept = null
  const asJson = (_, value) => {
    if (!value?.ownerDocument)
      return typeof value === 'string' ? value.toWellFormed() : (value ?? null)
    kept = value
    return true
  }
  /** The answer of robot[name](...given). */
  robot.carry = async (name, given) =>
    JSON.parse(JSON.stringify(await robot[name](...given), asJson))

  robot.kept = () => (kept?.isConnected ? kept : null)
  /** Where the kept element stands in the whole page; null: it is gone. */
  robot.keptBox = () => {
    if (!robot.kept()) return null
    kept.scrollIntoView({ block: 'center', inline: 'center', behavior: 'instant' })
    const { left, top, width, height } = kept.getBoundingClientRect()
    // Around a frame of another address the scrolling is added by robot.outOfFrame.
    const [right, down] = window === window.top ? [scrollX, scrollY] : [0, 0]
    const [x, y] = robot.inWindow(kept, left + right, top + down)
    return { x, y, width, height, scale: 1 }
  }
  /** All that the kept field is to hold: these files behind those that it has not sent yet. null: it is
   * gone; false: it takes only one, and the browser would drop the others without a word. */
  robot.keptFiles = (paths) => {
    if (!robot.kept()) return null
    const waiting = kept.files.length && !kept.__sent ? (kept.__paths ?? []) : []
    const all = [...waiting, ...paths]
    delete kept.__sent
    return kept.multiple || all.length < 2 ? (kept.__paths = all) : false
  }
})((window.__robot ??= {}))
