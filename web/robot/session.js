// What a page shows of a session: that somebody is signed in, or is not any more.
;((robot) => {
  const SIGNS_MAX = 24
  const LONGEST = 12
  /** These come and go with what a page happens to show. */
  const PASSING = /^(登录|确定|返回|下一页|下一步|查看|我知道了|贷款明细|调阅|下载)$/
  const OF_MENU = /工作台|个人中心|(贷后|贷款|合同|客户|系统)?管理|设置|配置|待办/
  const LOST =
    /(会话|登录|登陆)(状态|信息)?(已经?)?(超时|过期|失效)|被迫下线|自动退出|在(其他终端|其他地方|别处)登录/

  robot.shownText = () => robot.plain(robot.documents().map(robot.textOf).join(' '))

  /** A row with a number or a day is about some loan. */
  const isLasting = (el) => !/\d{4}/.test(el.closest('tr, [role=row]')?.innerText?.slice(0, 40))
  const wordsOn = (root) =>
    [...root.querySelectorAll('body *')]
      .map((el) => ({ el, text: robot.plain(el.matches('input') ? el.value : robot.ownText(el)) }))
      .filter(({ el, text }) => text && text.length <= LONGEST && !el.matches(robot.FIELDS))
      .filter(({ el }) => (el.matches('label') || robot.actorOf(el)) && robot.isShown(el))
      .filter(({ el }) => !robot.headsBefore(el).length) // else it is gone when the pointer is
      .map(({ el, text }) => ({ text, isLasting: isLasting(el) }))

  const isScreenWord = (word) => robot.strangeParts(word).join('') === ''
  /** Of an entry of a menu only the words that screens use are taken: the rest may be a name. */
  const screenWordsIn = (text) => {
    for (let from = 0; from < text.length; from++) {
      let to = from
      while (to + 2 <= text.length && isScreenWord(text.slice(to, to + 2))) to += 2
      if (to > from) return text.slice(from, to)
    }
    return ''
  }

  /** [{name, words}], the best first: what a flow could wait for to know that it is signed in, with all
   * that a robot would take for it. Only words of the dictionary and of menus, so no name of a person
   * and no date. */
  robot.signs = () => {
    const [all, seen] = [robot.documents().flatMap(wordsOn), robot.shownText()]
    const known = all.flatMap(({ text, isLasting }) => {
      const entries = robot.entriesFor(text)
      if (entries.some(({ name }) => name === '签退')) return [['签退', text]]
      if (!isLasting || entries.some(({ name }) => PASSING.test(name))) return []
      return entries.length ? [[entries.length === 1 ? entries[0].name : text, text]] : []
    })
    const first = known.filter(([name]) => name === '签退')
    const ofMenus = all
      .map(({ text, isLasting }) => isLasting && (OF_MENU.exec(text)?.[0] ?? screenWordsIn(text)))
      .filter((text) => text && !robot.entriesFor(text).some(({ name }) => PASSING.test(name)))
      .sort((a, b) => b.length - a.length)
    return [...new Set([...first.flat(), ...known.flat(), ...ofMenus])]
      .map((name) => ({ name, words: robot.wordsFor(name).map(robot.plain) }))
      .filter(({ words }) => words.some((word) => word && seen.includes(word)))
      .slice(0, SIGNS_MAX)
  }

  /** The words by which a text says that a session is over; undefined: it does not. */
  robot.lostIn = (text) => LOST.exec(text)?.[0]
})((window.__robot ??= {}))
