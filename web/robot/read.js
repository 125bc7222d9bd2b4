// Reading: values beside their labels, what a site finds wrong.
;((robot) => {
  const TYPED = /^(text|tel|number|date|month|datetime-local|email|url|search|textarea)$/
  const isMark = ({ type }) => type === 'radio' || type === 'checkbox'
  const markText = (el) => (el.labels?.[0] ?? el.nextSibling)?.textContent.trim() ?? ''
  /** Without the words on buttons, where it has others. */
  const wordsOf = (el) => {
    const buttons = [...el.querySelectorAll('button')].map((button) => button.innerText.trim())
    const rest = buttons.reduce((text, words) => text.replace(words, ''), el.innerText)
    return rest.trim() ? rest : el.innerText
  }
  const contentOf = (el, controls) => {
    const field = controls.find((c) => (TYPED.test(c.type) || c.options) && robot.isShown(c))
    if (field) return field.options ? (field.selectedOptions[0]?.text ?? '') : field.value
    const marks = controls.filter(isMark)
    const ticked = marks.filter((mark) => mark.checked)
    return marks.length > 1 ? ticked.map(markText).join('、') : wordsOf(el)
  }
  /** What a person reads there: what was typed or chosen, of several marks the ticked, else its words. */
  const CONTROLS = 'input, select, textarea, button'
  const textOf = (el) => {
    const controls = el.matches(CONTROLS) ? [el] : [...el.querySelectorAll(CONTROLS)]
    const text = controls.length ? contentOf(el, controls) : el.innerText
    return (text ?? '').replace(/\u00a0/g, ' ').trim()
  }

  /** Everything that looks like a label with its value. */
  const pairs = (root) => {
    const found = []
    const add = (label, value) => {
      if (value && robot.isShown(label)) found.push({ label: textOf(label), value })
    }
    const { heads, cells: listed } = robot.listsIn(root)
    for (const row of root.querySelectorAll('tr')) {
      if (listed.has(row.cells[0])) continue
      for (let i = 0; i + 1 < row.cells.length; i += 2) add(row.cells[i], row.cells[i + 1])
    }
    for (const term of root.querySelectorAll('dt')) add(term, term.nextElementSibling)
    for (const el of root.querySelectorAll('div, li, p, section')) {
      const [label, value, more] = el.children
      const isPair = value && !more && !label.children.length && label.textContent.length < 24
      if (isPair && !heads.has(el.closest('td, th'))) add(label, value)
    }
    for (const el of root.querySelectorAll('span, p, div, td, li')) {
      const said =
        !el.children.length &&
        /^([^：:，。]{2,16})[：:]\s*([^，。；]+)$/.exec(el.textContent.trim())
      if (said && robot.isShown(el)) found.push({ label: said[1], value: el, text: said[2] })
    }
    return found
  }

  const valueOf = ({ value, text = textOf(value) }) => text
  const AMOUNT =
    /^([-+−(¥\s]|人民币|RMB|CNY)*\d[\d,.\s]*\(?(人民币|[A-Z]{3}|港币|[^\d%‰]{0,3}[元圆万亿镑]整?(人民币)?)?\)?$/
  const RATE = /^([年月日](化|息)?(利率)?)?([百千万]分之)?\s*\d/
  /** Could a value of this sort be written so? What cannot is beside another label of that name. */
  const fits = (type, text) => {
    if (!text || /^[-—/]+$/.test(text)) return true
    if (type === '金额') return AMOUNT.test(robot.simple(text))
    if (type === '利率') return RATE.test(robot.simple(text))
    if (type === '日期') return (robot.simple(text).match(/\d/g) ?? []).length >= 6
    return type !== '代码' || !/^\d[\d,]*\.\d\d$/.test(text)
  }

  /** Which pair each name means: the best matches first, none twice. */
  const matchPairs = (names, all) => {
    const found = new Map()
    const taken = new Set()
    const tries = names
      .flatMap((name) =>
        all
          .filter((pair) => fits(name.type, valueOf(pair)))
          .map((pair) => ({ name, pair, score: robot.names(pair.label, name) })),
      )
      .filter((t) => t.score > 0)
    for (const { name, pair } of tries.sort((a, b) => b.score - a.score)) {
      if (found.has(name) || taken.has(pair)) continue
      found.set(name, pair)
      taken.add(pair)
    }
    return found
  }

  /** Free pairs that go by another word for the name, and may say something else. */
  const rivalsOf = (name, pair, free) =>
    free.filter((other) => {
      const isOther = robot.plain(other.label) !== robot.plain(pair.label)
      if (!isOther || !robot.names(other.label, name)) return false
      const text = valueOf(other)
      const isNested = other.value.contains(pair.value) || pair.value.contains(other.value)
      return (
        robot.plain(text) &&
        fits(name.type, text) &&
        !isHidden(text) &&
        !isNested &&
        !isUsable(other)
      )
    })
  /** A field of a search form, or the second of two tabs, says nothing about the loan. */
  const isUsable = ({ value }) =>
    [value, ...value.querySelectorAll('input, select')].some(
      (el) => el.matches('input, select') && !el.readOnly && !el.disabled,
    ) || Boolean(robot.actorOf(value.querySelector('a') ?? value))

  /** What is not there although it must be: names that have to be found, or too few of all. */
  const lacking = (names, found, least, unfit) => {
    const missing = names.filter((name) => !found.has(name))
    const isShort = found.size < least || missing.some((name) => name.must)
    if (!isShort) return null
    const told = missing.filter((name) => name.must || found.size < least)
    const odd = unfit.find((one) => told.some(({ name }) => name === one.name))
    const why = odd && `没有读懂${odd.name}：页面上写的是“${odd.text.slice(0, 40)}”`
    return { again: true, missing: told.map((n) => n.name), why }
  }

  /** What stands beside the label of a name that was not found, since it cannot be of its sort. */
  const unfitAmong = (free, names, found) =>
    names
      .filter((name) => !found.has(name))
      .flatMap(({ name, words, type }) =>
        free
          .filter((pair) => !fits(type, valueOf(pair)) && robot.same(pair.label, words) > 0)
          .slice(0, 1)
          .map((pair) => ({ name, label: pair.label, text: valueOf(pair) })),
      )

  const isHidden = (text) => /[*＊]{2}/.test(text)
  /** What shows a masked value: the sign beside it. */
  const eyeOf = (value) => {
    const box = value.querySelector('i, svg, img, button, a, [title]') ? value : value.parentElement
    return [...box.querySelectorAll('i, svg, img, button, a, [title]')].find(robot.isShown)
  }

  /** 154****9976 hides 15410499976, and no other person's. */
  const hides = (masked, text) => {
    const [first, last] = [masked.split(/[*＊]/)[0], masked.split(/[*＊]/).at(-1)]
    return text !== undefined && text.startsWith(first) && text.endsWith(last)
  }
  /** What was shown of masked values in this reading; they may be hidden again soon. */
  const shownIn = (turn) => {
    if (window.__shown?.turn !== turn) window.__shown = { turn, texts: {}, asked: new Set() }
    return window.__shown
  }

  /** Asks for one after the other without waiting for what was asked for before: each takes its time.
   * The sign is another one than before where the page has drawn itself anew. */
  const unmask = (masked, shown) => {
    const eye = masked.map(([, { value }]) => eyeOf(value)).find((e) => e && !shown.asked.has(e))
    if (!eye) return { again: true, missing: masked.map(([{ name }]) => name) }
    const point = robot.pointOf(eye)
    if (point) shown.asked.add(eye)
    shown.root = robot.roots()[0]
    return { again: true, point, isQuick: true }
  }

  /** {names: [{name, words, must, is}], least, reveal, turn}. must: no page without it will do; is:
   * nor one that says something else there. reveal: words of the reason for which masked values are
   * shown, where one is asked for. turn: another one for each reading. sought: stale.js. */
  robot.fields = ({ names, least, reveal, turn, sought }) => {
    const shown = shownIn(turn)
    if (reveal && shown.root && shown.root !== robot.roots()[0]) {
      const reason = robot.click({ words: reveal })
      if (reason.point && !reason.again) return { again: true, point: reason.point, isQuick: true }
    }
    const every = robot.roots().flatMap(pairs)
    const found = matchPairs(names, every)
    const used = new Set(found.values())
    const free = every.filter((pair) => !used.has(pair))
    const unfit = unfitAmong(free, names, found)
    const lack = lacking(names, found, least, unfit)
    if (lack) return lack
    const cells = [...used].map(({ value }) => value)
    const stale = !reveal && robot.stale(cells, sought, { pairs: every })
    if (stale) return stale
    const says = (name) =>
      [found.get(name), ...rivalsOf(name, found.get(name), free)].map(valueOf).includes(name.is)
    const other = names.find((name) => name.is && found.has(name) && !says(name))
    if (other) return { again: true, missing: [`${other.name} ${other.is}`] }
    for (const pair of used) if (!isHidden(valueOf(pair))) shown.texts[pair.label] = valueOf(pair)
    const masked = [...found].filter(
      ([, pair]) => isHidden(valueOf(pair)) && !hides(valueOf(pair), shown.texts[pair.label]),
    )
    if (reveal && masked.length) return unmask(masked, shown)
    const around = robot.unitsAround()
    const describe = ({ name, type }, pair) => {
      const field = { name, label: pair.label, text: shown.texts[pair.label] ?? valueOf(pair) }
      if (type !== '金额' || !/\p{Nd}$/u.test(field.text)) return field
      return {
        ...field,
        text: field.text + robot.unitBehind(pair.value),
        around: around(pair.value),
      }
    }
    const fields = [...found].map(([name, pair]) => describe(name, pair))
    const rivals = [...found].flatMap(([name, pair]) =>
      rivalsOf(name, pair, free).map((rival) => describe(name, rival)),
    )
    return { fields, rivals, unfit, page: robot.pageName() }
  }

  /** For tables, and for who records what a person looks at. */
  Object.assign(robot, {
    pairs,
    matchPairs,
    eyeOf,
    isHidden,
    fits,
    lacking,
    valueOf,
    valueIn: textOf,
  })

  const COMPLAINT =
    /不能|不可|不得|必须|须|请(?!求)|错误|不正确|不一致|无效|重复|超过|过长|已存在|未|缺少|格式|失败|非法|只能/
  robot.isComplaint = (text) => COMPLAINT.test(text)
  /** What the site says in red. */
  robot.faults = () => {
    const red = (el) => {
      const [r, g, b] = robot.windowOf(el).getComputedStyle(el).color.match(/\d+/g).map(Number)
      return r > 150 && g < 120 && b < 125 && r - Math.max(g, b) > 80
    }
    const texts = robot
      .roots()
      .flatMap((root) => [...root.querySelectorAll('div, span, p, font, td, li, em, i, b')])
      .filter(
        (el) => !el.children.length && robot.isShown(el) && !el.closest('a, button, h1, h2, h3'),
      )
      .map((el) => ({ el, text: el.textContent.trim() }))
      .filter(({ el, text }) => COMPLAINT.test(text) && text.length < 200 && red(el))
    return { faults: [...new Set(texts.map(({ text }) => text))] }
  }
  const ASKED_MS = 3000
  /** For how many milliseconds this text has stood there while nothing was on its way, as far as
   * somebody asked about it. */
  robot.standsFor = (about, text) => {
    const now = performance.now()
    const all = (window.__stands ??= {})
    const before = all[about]
    // It is asked every second or two while something is missing: what it said long before is of
    // another moment, though the page may look the same again.
    const isSame = robot.isSettled() && before?.text === text && now - before.asked < ASKED_MS
    all[about] = { text, since: isSame ? before.since : now, asked: now }
    return Math.round(now - all[about].since)
  }
  /** The page stands still, but is known to be about to change. */
  robot.stir = () => delete window.__stands?.page
  const calmFor = () => {
    const texts = robot.roots().map((root) => root.innerText)
    return robot.standsFor('page', texts.join())
  }
  /** An error page has whatever words its makers chose. A small frame may be a mere banner. */
  const isErrorPage = (win) =>
    win.performance.getEntriesByType('navigation')[0]?.responseStatus >= 500 &&
    (win === window || robot.isLargeFrame(win.frameElement))
  /** {lost, broken}: why something may not be there: nobody is signed in any more, or the site has
   * failed; in the whole window, or only in a part of it. */
  robot.trouble = ({ lost, broken }) => {
    const asksPassword = robot
      .roots()
      .some((r) => [...r.querySelectorAll('input[type=password]')].some(robot.isShown))
    return {
      calm: calmFor(),
      lost: asksPassword || robot.see({ any: [lost] }).seen >= 0,
      broken:
        robot.see({ any: [broken] }).seen >= 0 ||
        robot.documents().map(robot.windowOf).some(isErrorPage),
    }
  }
})((window.__robot ??= {}))
