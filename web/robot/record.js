// Tells what a person does in a page, one line of the console for each act: it survives the page. Runs
// in every document; those in frames leave the work to the one around them. No password leaves it.
;((robot) => {
  const MARK = 'guzheng:record'
  const NEW_FRAME = 'guzheng:frame'
  const LOOK_MS = 300
  const say = console.debug.bind(console)
  const outermost = () => {
    let win = window
    try {
      while (win !== win.parent && win.parent.document) win = win.parent
    } catch {
      // of another site
    }
    return win
  }
  const home = outermost()
  const tell = (act, what = {}) =>
    say(MARK, JSON.stringify({ act, first: home.__robot.isFirst, ...what }))
  /** Where a thing is: the window's path; and its kind, the same for one in each row of a table, but a
   * field's is its own. */
  const placeOf = (el) => {
    const { location } = el.ownerDocument
    const tags = []
    for (let box = el; box; box = box.parentElement) tags.push(box.tagName)
    const fields = el.matches('input, select, textarea')
      ? el.ownerDocument.querySelectorAll(FIELDS)
      : []
    const kind = [location.pathname, ...tags, [...fields].indexOf(el)].join(' ')
    return { page: home.location.pathname, kind }
  }

  /** What the person did and no step can say. */
  const tellDropped = (verb, words, more) =>
    tell('dropped', { why: `${verb}“${(words ?? '').trim().slice(0, 30)}”`, ...more })

  const TYPED =
    /^(text|search|tel|email|url|number|password|textarea|date|month|time|datetime-local)$/

  // --- what a page is for -----------------------------------------------------------------------

  /** Fields that hid what was typed in them once: the eye beside one makes an ordinary field of it. */
  const hidden = new WeakSet()
  const SECRET = /密码|口令|passw|pass(?![a-z])|pwd/i
  /** Text before a field may also be a link, to where one changes the password. */
  const asksSecret = (label) =>
    /(密码|口令)$/.test(label) && !/修改|更改|重置|忘记|找回/.test(label)
  const isSecret = (el) => {
    if (el.type === 'password') hidden.add(el)
    const isNamed = () => SECRET.test([el.name, el.id, el.placeholder, el.ariaLabel].join())
    const isTyped = TYPED.test(el.type)
    return hidden.has(el) || (isTyped && (isNamed() || asksSecret(robot.plain(robot.labelOf(el)))))
  }
  const secretsIn = (root) => [...root.querySelectorAll('input')].filter(isSecret)
  /** A log-in: what is typed there is the account's. */
  const isSigningIn = () => robot.roots().some((root) => secretsIn(root).some(robot.isShown))
  const ACCOUNT = [
    [/密码|口令/, '密码'],
    [/机构|网点|支行/, '机构'],
    [/用户|账号|工号|柜员|操作员|登录名|邮箱|手机/, '用户'],
  ]
  const accountName = (control, texts) => {
    if (isSecret(control)) return '密码'
    const known = ACCOUNT.find(([words]) => texts.some((text) => words.test(text)))
    if (known) return known[1]
    // Where the page has words of its own: who it is comes last before the password, the branch before.
    const all = robot.groups().map(({ controls }) => controls[0])
    return ['用户', '机构'][all.findIndex(isSecret) - all.indexOf(control) - 1] ?? texts[0]
  }
  const isCaptcha = (texts) => texts.some((text) => /验证码|校验码|计算结果/.test(text))
  const tellSigns = () => !isSigningIn() && tell('signs', { signs: robot.signs() })
  const PROMISE = /阅读|同意|承诺|知悉|保证|确认/

  // --- clicks that did not count ----------------------------------------------------------------

  const isRefusal = (text) =>
    (robot.isComplaint(text) || /权限|繁忙|异常|不存在/.test(text)) && !/成功|注意/.test(text)
  const tellLost = (text) => {
    const words = robot.lostIn(text)
    if (words) tell('lost', { words, login: isSigningIn() })
  }
  const hearAlerts = (win) =>
    robot.overhear(win, 'alert', (text) =>
      robot.guard(() => {
        if (!typed.size && !isSigningIn() && isRefusal(text)) tell('undone')
        tellLost(text)
      }),
    )
  /** What stood there in red before the last click; null: a page came since. Red words of a page that
   * came back in place of the next one are news. */
  let red = null
  let isAnswer = true
  /** Red words of this page at the last click, which may stand until the next page comes. */
  let stood = []
  const cameBack = ({ document: { referrer }, location: { pathname } }) =>
    URL.canParse(referrer) && new URL(referrer).pathname === pathname
  const hearFaults = () => {
    if (!isAnswer || isSigningIn()) return
    const { faults } = robot.faults()
    red ??= cameBack(home) ? [] : faults
    if (faults.some((text) => !red.includes(text))) tell('undone', { isRed: true })
    else if (faults.length) tell('remark')
    red = faults
  }

  // --- fields -----------------------------------------------------------------------------------

  const typed = new Set()
  let promised = false

  const tellField = (control, text) => {
    const group = robot.groups().find(({ controls }) => controls.includes(control))
    const name = group && robot.nameField(group)
    if (!name) return tellDropped('填写', robot.labelOf(control))
    if (isSecret(control) || isSigningIn()) {
      const texts = [name, ...group.texts]
      if (isCaptcha(texts)) tell('captcha', { name })
      else tell('fill', { name, value: `\${账号.${accountName(control, texts)}}`, login: true })
    } else {
      tellSigns()
      look.isTold = false // the answer to a search may be what stood there before
      tell('fill', { ...robot.nameFilled(group, text.trim()), ...placeOf(control) })
    }
  }
  const tellTyped = () => {
    for (const control of typed) tellField(control, control.value)
    typed.clear()
  }
  const tellMark = (control) => {
    const label = control.labels?.[0]?.textContent ?? ''
    const isRow = control.closest('tr, [role=row]')?.cells?.length > 2 && !robot.plain(label)
    const isOnly = control.type === 'radio'
    if (isRow) tell('tick', { near: robot.nameRow(control), isOnly, ...robot.rowAround(control) })
    else if (control.type === 'radio')
      tellField(control, (label || control.nextSibling?.textContent || '').trim())
    else if (PROMISE.test(label)) promised = control.checked
    else tellField(control, control.checked ? '是' : '否')
  }
  const tellFiles = (control) => {
    const row = control.closest('tr, li, p') ?? control.parentElement
    const words = row.innerText.split(/\n|\t/).find((text) => robot.plain(text)) ?? ''
    const finds = (words) => robot.slot({ words }).element === control
    const slot = robot.nameOf(control, [words], finds)
    if (slot) tell('upload', { slot, files: [...control.files].map(({ name }) => name) })
  }

  /** The field that was pressed last, until something is typed there: what is clicked on elsewhere may
   * come to stand in it, as a day of a calendar. */
  let pressed = null
  const tellPicked = () => {
    const { field, before, clicks } = pressed ?? {}
    if (!field?.isConnected || !field.value || field.value === before) return
    pressed = null
    tell('picked', { clicks })
    tellField(field, field.value)
  }

  const onInput = ({ target, isTrusted }) => {
    if (entered !== null) hearNothing()
    hearFaults()
    isAnswer = false
    if (!isTrusted || !TYPED.test(target.type)) return
    if (target === pressed?.field) pressed = null
    typed.add(target)
  }
  const onChange = ({ target }) => {
    // A field that was typed in tells of it only when it is left, which a click on the button does.
    if (!TYPED.test(target.type)) {
      hearFaults()
      isAnswer = false
    }
    tellTyped()
    if (target.type === 'file') tellFiles(target)
    else if (target.tagName === 'SELECT') tellField(target, target.selectedOptions[0]?.text ?? '')
    else if (target.type === 'radio' || target.type === 'checkbox') tellMark(target)
  }

  // --- clicks -----------------------------------------------------------------------------------

  const FIELDS = 'select, option, textarea, input:not([type=button], [type=submit], [type=image])'
  /** What the last click may have unfolded, with what could be read before it: {entries, signs}. */
  let folded = null
  /** Since a masked value was to be shown: a dialog that is new may ask why. */
  let revealed = null

  /** The hidden entries of a menu that a click on its head unfolds: a robot does so by itself. */
  const foldedBelow = (head) => {
    for (let box = head, up = 0; box && up < 3; box = box.parentElement, up++) {
      const next = box.nextElementSibling
      if (next && !next.matches('script, style') && !robot.isShown(next))
        return [next, ...next.querySelectorAll('*')]
    }
    return []
  }
  /** A search also unfolds its result, but that has new rows or something to read. */
  const hasOnlyUnfolded = (entry, reads) =>
    folded?.entries.includes(entry) && signsOf(reads).every((sign) => folded.signs.includes(sign))
  /** Offered under a field in which one searches: what counts is what was chosen. */
  const searchedIn = (el) => {
    const { activeElement: field } = el.ownerDocument
    return field?.tagName === 'INPUT' && robot.isSearch(field) && field.parentElement.contains(el)
      ? field
      : null
  }
  const masked = (el) =>
    robot
      .roots()
      .flatMap(robot.pairs)
      .find(({ value }) => robot.isHidden(value.textContent) && robot.eyeOf(value)?.contains(el))
  const TURNS = /^([上下前后]一?页|[首末尾]页|跳转|go|\d{1,3}|[<>‹›«»]{0,2})$/i
  const PAGER = /第\s*\d+|共\s*\d+\s*[页条笔]|[下后]一?页/
  /** A robot that reads a table turns its pages by itself. */
  const turnsPage = (el) => {
    const text = (el.innerText || el.value || '').trim()
    if (!TURNS.test(robot.plain(text) || text)) return false
    if (el.closest('[class*=pager], [class*=pagin], [id*=pager], [id*=pagin]')) return true
    const box = el.parentElement.closest('table, div, p, ul')
    return text !== '' && !robot.rowAround(el).heads && PAGER.test(box?.innerText)
  }
  const isUpload = (el) =>
    /上传|选择文件|浏览/.test(el.innerText || el.value) &&
    el.closest('tr, li, p, div')?.querySelector('input[type=file]')
  const dialogOf = (el) => {
    const [root] = robot.roots(el.ownerDocument.defaultView)
    return root === el.ownerDocument.documentElement ? null : root
  }
  /** A notice that need not be there the next time. */
  const isNotice = (el) => {
    const root = dialogOf(el)
    return (
      root !== null &&
      !root.querySelector('input, select, textarea') &&
      root.querySelectorAll('button, input[type=button], a').length === 1
    )
  }

  /** Words on the tabs or entries of a menu beside it. */
  const besideOf = (el) => {
    if (el.matches('button, input')) return {}
    for (let box = el, up = 0; box.parentElement && up < 3; box = box.parentElement, up++) {
      const all = [...box.parentElement.children].filter(({ tagName }) => tagName === box.tagName)
      if (all.length > 1) return { says: el.innerText, beside: all.map((other) => other.innerText) }
    }
    return {}
  }

  const isHandingIn = (words) =>
    robot.submits(words) && !/被告|被申请人|当事人|查询|我|[待未已]/.test(words)

  const knownAs = (words) => {
    const names = robot.entriesFor(words).map(({ name }) => name)
    return names.length ? names : robot.tabsLike(words)
  }

  /** The last click, if it was on mere text, with what could be read before it. A page may act on such
   * a click, as on a whole row, and no robot would make it. */
  let onText = null
  const signsOf = (reads) => reads.map(({ verb, heads }) => `${verb} ${heads}`)
  const tellTextClick = (reads) => {
    if (!onText) return
    if (signsOf(reads).some((sign) => !onText.signs.includes(sign))) {
      tellDropped('点击', onText.words)
      onText = null
    } else if (onText.chosen) {
      tell('tick', onText.chosen)
      onText.chosen = null
    }
  }
  /** A list may have no boxes to tick, and mark the row that is clicked on. Only a row that a flow's value
   * names counts: a person also clicks on rows to keep the place. */
  const hearChoice = (el) => {
    const [click, row] = [onText, el.closest('tr')]
    const near = click && row && robot.nameRow(row)
    if (!near?.startsWith('${')) return
    const chosen = { near, isOnly: true, ...robot.rowAround(el) }
    robot.setTimeout(() => robot.lookOfRow(row) !== click.look && (click.chosen = chosen))
  }
  const LEAVE_MS = 1000
  const onLeave = () =>
    performance.now() - onText?.at < LEAVE_MS && tellDropped('点击', onText.words)

  const tellClick = (el) => {
    const actor = robot.actorOf(el)
    const words = robot.ownText(el)
    if (onText?.chosen) tellTextClick(robot.view())
    const look = el.closest('tr') && robot.lookOfRow(el.closest('tr'))
    onText = actor ? null : { words, look, signs: signsOf(robot.view()), at: performance.now() }
    if (!actor || actor.control || turnsPage(actor) || isUpload(actor)) return
    if (entered !== null) hearNothing()
    tellPicked()
    const field = searchedIn(el)
    if (field) {
      pressed = null
      typed.delete(field)
      tellField(field, el.innerText.trim())
      return
    }
    tellTyped()
    if (masked(el)) {
      revealed = { dialog: dialogOf(el) }
      tell('reveal')
      return
    }
    const how = robot.nameClick(actor)
    const files = robot.nameFiles(actor) // in case that a file comes
    if (!how) return tellDropped('点击', robot.wordsOf(actor), { files, ...robot.rowAround(actor) })
    hearFaults()
    isAnswer = true
    stood = robot.faults().faults
    if (pressed) pressed.clicks++
    const reads = robot.view(actor)
    tell('view', { reads })
    tellSigns()
    if (hasOnlyUnfolded(actor, reads)) tell('undone')
    tell('click', {
      ...how,
      files,
      ...robot.rowAround(actor),
      over: robot.headsBefore(actor),
      known: knownAs(robot.wordsOf(actor)),
      text: isSigningIn() ? robot.shownText() : undefined,
      ...placeOf(actor),
      ...besideOf(actor),
      login: isSigningIn(),
      agrees: promised || /同意|已阅读/.test(how.name),
      submits: isHandingIn(robot.wordsOf(actor)),
      changes: robot.changes(robot.wordsOf(actor)),
      isNotice: isNotice(actor),
      isReason: revealed !== null && dialogOf(actor) !== revealed.dialog,
    })
    promised = false
    revealed = null
    folded = { entries: foldedBelow(actor), signs: signsOf(reads) }
  }
  /** Once where it is a double click. */
  const onDown = (event) => {
    const [el] = event.composedPath()
    robot.roots().forEach(secretsIn) // before the eye beside one is pressed
    if (!event.isTrusted || event.button !== 0 || event.detail > 1) return
    if (!el.closest?.(FIELDS)) tellClick(el)
    else if (TYPED.test(el.type)) pressed = { field: el, before: el.value, clicks: 0 }
    robot.forgetPointer()
  }
  const onOver = (event) => robot.movePointer(event.composedPath()[0])
  /** A click by the keyboard has no press of the mouse before it. */
  const onClick = (event) => {
    const [el] = event.composedPath()
    if (!event.isTrusted || el.closest?.(FIELDS)) return
    if (event.detail === 0) tellClick(el)
    else hearChoice(el)
  }

  // --- Enter in place of a button ---------------------------------------------------------------

  /** The browser itself clicks on it. */
  const SENDS = 'button:not([type=button], [type=reset]), input[type=submit], input[type=image]'
  const LEADS_AWAY = /上一|返回|取消|关闭|重置|清空|清除|退出|删除|草稿|暂存/
  const isButton = (el) =>
    robot.isShown(el) &&
    robot.actorOf(el) === el &&
    !el.control &&
    !LEADS_AWAY.test(el.innerText || el.value)
  const buttonBehind = (field) => {
    for (let box = field.parentElement, up = 0; box && up < 5; box = box.parentElement, up++) {
      const all = [...box.querySelectorAll('*')].filter((el) => !el.closest(FIELDS) && isButton(el))
      const behind = all.find((el) => field.compareDocumentPosition(el) & 4)
      if (behind) return behind
    }
    return null
  }
  const pageText = () =>
    robot
      .roots()
      .map((root) => root.innerText)
      .join()
  /** What stood there when Enter was taken for a click on the button behind the field. */
  let entered = null
  const onKey = (event) => {
    const [field] = event.composedPath()
    if (event.key !== 'Enter' || event.isComposing || field.tagName !== 'INPUT') return
    if (!TYPED.test(field.type) || field.form?.querySelector(SENDS)) return
    const button = buttonBehind(field)
    if (!button) return
    tellClick(button)
    entered = pageText()
  }
  /** Enter did nothing. */
  const hearNothing = () => {
    if (entered === pageText() && !isSigningIn()) tell('undone')
    entered = null
  }

  // --- in every document ------------------------------------------------------------------------

  /** Told once it stands still, so that it is known also where the window is closed next. */
  const look = () => {
    tellPicked()
    if (document.title !== look.title && location.protocol.startsWith('http'))
      tell('page', { title: (look.title = document.title) })
    const sign = robot.roots().map((root) => root.innerText?.length)
    const isNew = String(sign) !== String(look.last)
    if (isNew) tellLost(robot.documents().map(robot.textOf).join('\n'))
    else if (!look.isTold) {
      const reads = robot.view()
      tellTextClick(reads)
      tell('view', { reads })
      tellSigns()
      robot.restPointer()
      if (isAnswer && robot.faults().faults.some((text) => !stood.includes(text))) tell('remark')
    }
    look.isTold = !isNew
    look.last = sign
  }
  /** Only the browser's own button counts: a page that goes back by itself does so for a robot too, and
   * leaves a mark for the page that comes. */
  const MARK_OF_PAGE = '__robot_goes_back'
  const hearBack = (win) => {
    if (win.origin === 'null') return // it may keep nothing
    const { performance, sessionStorage } = win
    const wasPage = sessionStorage.getItem(MARK_OF_PAGE) !== null
    sessionStorage.removeItem(MARK_OF_PAGE)
    const isBack = (one) => one.getEntriesByType('navigation')[0]?.type === 'back_forward'
    if (!wasPage && isBack(performance) && (win === home || !isBack(home.performance))) tell('back')
    robot.overhear(win, 'steps', () => sessionStorage.setItem(MARK_OF_PAGE, ''))
    win.navigation?.addEventListener('navigate', (event) => {
      const { navigationType, userInitiated, destination } = event
      const isWithin = navigationType === 'traverse' && destination.sameDocument
      if (isWithin && userInitiated && destination.index < win.navigation.currentEntry.index)
        tell('back')
    })
  }
  const listen = (win) => {
    const handlers = { input: onInput, change: onChange, focusout: tellTyped, mousedown: onDown }
    Object.assign(handlers, { click: onClick, keydown: onKey, mouseover: onOver })
    handlers.beforeunload = onLeave
    win.addEventListener('load', () => robot.guard(robot.restPointer))
    hearAlerts(win)
    hearBack(win)
    for (const [name, handler] of Object.entries(handlers))
      win.addEventListener(name, (event) => home.__robot.guard(() => handler(event)), true)
    win.addEventListener(NEW_FRAME, ({ target }) => listen(target.contentWindow), true)
  }
  if (window !== home) {
    // Each frame has an isolated world of its own, which sees nothing of the others but events.
    frameElement.dispatchEvent(new Event(NEW_FRAME))
    return
  }
  /** A fault of ours is no matter of the page's. */
  robot.guard = (act) => {
    try {
      act()
    } catch (error) {
      tell('fault', { why: String(error) })
    }
  }
  /** {name, words, isField}: may a flow begin here, with its first step in reach? What only goes by one
   * of its other names leads elsewhere. null: not yet. */
  robot.canBegin = ({ name, words, isField }) => {
    if (isSigningIn()) return false
    if (isField) {
      const [group] = robot.match([{ name, words }]).found.values()
      return (group && robot.nameField(group) === name) || null
    }
    const el = robot.wouldClick({ words })
    if (el) return robot.nameClick(el)?.name === name || null
    return Boolean(robot.headNamed(words) ?? robot.click({ words }).point) || null // or folded away
  }
  /** What stands there now was looked at and told. */
  robot.hasLooked = () => {
    const sign = robot.roots().map((root) => root.innerText?.length)
    return look.isTold && String(sign) === String(look.last)
  }
  listen(window)
  setInterval(() => document.readyState === 'complete' && robot.guard(look), LOOK_MS)
})((window.__robot ??= {}))
