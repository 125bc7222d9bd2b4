// Forms: which control belongs to which label, filling them as a person would, handing in files.
;((robot) => {
  const { FIELDS, textsBeside, labelBefore, aroundOf, written } = robot
  const LEAST = 50

  const isMark = (control) => control.type === 'radio' || control.type === 'checkbox'

  /** A list of courts may be switched off until their city is chosen. */
  const isOff = (control) =>
    control.disabled &&
    (control.tagName !== 'SELECT' || control.length > 1 || !/法院/.test(robot.labelOf(control)))

  /** The controls that can be seen, those of one label together. */
  const groups = () => {
    const found = []
    for (const root of robot.roots()) {
      for (const control of root.querySelectorAll(FIELDS)) {
        if (!robot.isShown(control) || isOff(control) || control.type === 'file') continue
        const own = isMark(control) ? [] : [...(control.labels ?? [])].map((l) => l.textContent)
        const label = own[0] ?? labelBefore(control)
        const last = found.at(-1)
        const belongs =
          last &&
          (control.type === 'radio'
            ? last.controls[0].name === control.name && last.controls[0].type === 'radio'
            : control.tagName === 'SELECT' &&
              last.controls[0].tagName === 'SELECT' &&
              last.controls[0].parentElement === control.parentElement)
        if (belongs) last.controls.push(control)
        else {
          const texts = [label, control.placeholder, control.title]
          texts.push(control.getAttribute('aria-label'))
          if (control.type === 'checkbox') texts.push(control.labels?.[0]?.textContent)
          found.push({ label, texts: texts.filter(Boolean), controls: [control] })
        }
      }
    }
    return found
  }

  /** Which group each field belongs to: the best matches first, none twice. */
  const match = (fields) => {
    const all = groups()
    const tries = fields.flatMap((field) =>
      all.map((group) => ({
        field,
        group,
        score: Math.max(
          ...group.texts.map((text) => robot.score(text, field.words)),
          ...robot.selectors(field.words).map((css) => (group.controls[0].matches(css) ? 101 : 0)),
        ),
      })),
    )
    const found = new Map()
    const taken = new Set()
    for (const { field, group, score } of tries.sort((a, b) => b.score - a.score)) {
      if (score < LEAST || found.has(field) || taken.has(group)) continue
      found.set(field, group)
      taken.add(group)
    }
    return { found, all, rest: all.filter((group) => !taken.has(group)) }
  }

  // --- filling ----------------------------------------------------------------------------------

  const tell = (el, ...names) => {
    const { Event } = robot.windowOf(el)
    for (const name of names) el.dispatchEvent(new Event(name, { bubbles: true }))
  }
  const put = (el, text) => {
    const { set } = Object.getOwnPropertyDescriptor(Object.getPrototypeOf(el), 'value')
    el.focus()
    set.call(el, text)
    tell(el, 'input', 'keyup', 'change')
  }
  const optionOf = (select, values) => {
    const scored = [...select.options]
      .filter((option) => option.value !== '')
      .map((option) => ({ option, score: robot.choice(option.text, values) }))
      .sort((a, b) => b.score - a.score)
    return scored[0]?.score >= LEAST ? scored[0].option : null
  }
  const setOption = (select, option) => {
    if (option.selected) return
    select.selectedIndex = option.index
    tell(select, 'input', 'change')
  }
  /** One list, or several of which each fills the next (lists.js). */
  const choose = (field, group, { all, rest, hints }) => {
    const values = field.value.split('|')
    const lists = robot.listsOf(group, all, rest, values)
    const end = robot.isChain(lists, values)
      ? robot.chooseBelow(lists, { values, hints })
      : chooseIn(lists[0], { values, hints })
    if (typeof end === 'string') return end
    robot.noteTyped(field.name, end, end.value)
    return 'done'
  }
  const chooseIn = (list, sought) => {
    const option = robot.wantedIn(list, sought, [])
    if (option) setOption(list, option)
    return option ? list : 'none'
  }
  /** What a draft was once given, and is wanted no more. */
  const clear = ([control]) => {
    if (control.type === 'checkbox') return mark([control], [''])
    if (!control.value || control.readOnly || isMark(control)) return 'done'
    if (control.tagName === 'SELECT') setOption(control, control.options[0])
    else put(control, '')
    return 'done'
  }
  const mark = (controls, values) => {
    if (controls[0].type === 'checkbox') {
      const wants = values[0] !== '' && values[0] !== '否'
      if (controls[0].checked !== wants) controls[0].click()
      return 'done'
    }
    const scored = controls
      .map((el) => ({
        el,
        score: robot.choice(el.labels?.[0]?.textContent ?? el.nextSibling?.textContent, values),
      }))
      .sort((a, b) => b.score - a.score)
    if (scored[0].score < LEAST) return 'none'
    if (!scored[0].el.checked) scored[0].el.click()
    return 'done'
  }
  const promisesList = (el) => el.getAttribute('role') === 'combobox' || el.hasAttribute('list')
  const isSearch = (el) =>
    promisesList(el) || (el.autocomplete === 'off' && /检索|搜索|选择|关键/.test(el.placeholder))
  const wordsBeside = (el) =>
    [...el.parentElement.querySelectorAll('*')].filter(
      (e) => !e.children.length && robot.plain(e.textContent) && robot.isShown(e),
    )
  /** What is typed may offer a list, and then counts only once it was clicked there. It stands as it
   * is where the page has done all that the typing began, and no list has come. */
  const search = (el, text) => {
    if (el.__picked === text) return 'done'
    if (el.__typed !== text) {
      el.__typed = text
      el.__beside = wordsBeside(el).length
      robot.willCause()
      put(el, text)
      return 'again'
    }
    const beside = wordsBeside(el)
    const offered = beside.find((e) => e.textContent.trim() === text)
    if (offered) {
      el.__picked = text
      return { point: robot.pointOf(offered) }
    }
    const mayOffer = promisesList(el) || beside.length > el.__beside || robot.isAwaiting()
    return mayOffer ? 'again' : 'plain'
  }
  /** A list that opens by a click and takes nothing that is typed; a calendar takes its day. */
  const isShut = (el, text) => {
    if (!el.readOnly || /^(19|20)\d\d\D?\d/.test(text)) return false
    const boxes = [el, el.parentElement, el.parentElement?.parentElement]
    return (
      el.matches('[role=combobox], [aria-haspopup]') ||
      /选择/.test(el.placeholder) ||
      boxes.some((box) => /(^|[-_\s])(select|dropdown)([-_\s]|$)/i.test(box?.className)) ||
      robot.windowOf(el).getComputedStyle(el).cursor === 'pointer'
    )
  }
  const OFFER_MS = 2000
  /** What says exactly this and can be clicked on now, wherever the page has put it. */
  const saying = (el, text) =>
    [...el.ownerDocument.querySelectorAll('body *')].filter(
      (e) => !e.children.length && e.textContent.trim() === text && robot.isShown(e),
    )
  /** Does the box of the control say what was picked? Some keep it beside a control that stays empty. */
  const showsPicked = (el, values) => {
    const { value, offered } = el.__chosen ?? {}
    const box = el.parentElement.parentElement
    return (
      values.includes(value) && saying(el, value).some((e) => e !== offered && box?.contains(e))
    )
  }
  /** Opens it by a click, and picks one of the values from what has come by that. */
  const pick = (el, values) => {
    const end = (how) => {
      delete el.__opened // the same form may ask for the next person
      return how
    }
    if (values.includes(el.value.trim()) || showsPicked(el, values)) return end('done')
    if (!el.__opened) {
      const point = robot.pointOf(el)
      const before = new Set(values.flatMap((value) => saying(el, value)))
      if (point) el.__opened = { before, at: performance.now() }
      return { point }
    }
    const { before, at, isPicked } = el.__opened
    const [offered] = values.flatMap((value) => saying(el, value)).filter((e) => !before.has(e))
    if (!offered || isPicked) return performance.now() - at < OFFER_MS ? 'again' : end('none')
    const point = robot.pointOf(offered)
    if (point) {
      el.__opened = { before, at: performance.now(), isPicked: true }
      el.__chosen = { value: offered.textContent.trim(), offered }
    }
    return { point }
  }
  const fillOne = (field, group, form) => {
    const { controls } = group
    const [control] = controls
    const values = field.value.split('|')
    if (field.isGone) return clear(controls)
    if (control.tagName === 'SELECT') return choose(field, group, form)
    if (isMark(control)) return mark(controls, values)
    if (!form.isStrict && isShut(control, field.value)) return pick(control, values)
    const { text, isLong, most } = written(field, control)
    if (isLong) return { fault: `最多${most}字，现有${text.length}字` }
    const fault = control.type === 'password' ? null : robot.unsendable(control, text)
    if (fault) return { fault }
    const end = !form.isStrict && isSearch(control) ? search(control, text) : 'plain'
    if (end !== 'plain') return end
    const isOwn = control.readOnly && control.value && field.type !== '日期'
    if (isOwn && field.type !== '金额') return 'done' // the site's own words
    robot.noteTyped(field.name, control, text)
    if (control.value === text || isOwn) return 'done'
    put(control, text)
    control.blur()
    return 'done'
  }

  /** {fields: [{name, words, value, type}], all}: all of them must be there, or (all: false) those
   * that this page asks for are filled, and what it also wants is told as unknown. isStrict: a text is
   * typed as it is, and no list is expected. */
  robot.fill = ({ fields, all, isStrict }) => {
    for (let known = -1; ;) {
      const { found, rest, all: groups } = match(fields)
      const form = { all: groups, rest, isStrict, hints: fields.map(({ value }) => value) }
      const missing = fields.filter((field) => !found.has(field)).map((field) => field.name)
      if (all && missing.length) {
        fillAll(
          [...found].filter(([, group]) => isChoice(group)),
          form,
        )
        return { again: true, missing }
      }
      let end = fillAll(found, form)
      // What is chosen may empty a field that was filled before it.
      if (!end.again && robot.changedTyped().length) end = fillAll(found, form)
      if (end.again) return end
      end.faults.push(...robot.changedTyped())
      if (!all && found.size > known && !end.faults.length) {
        known = found.size
        continue
      }
      return {
        filled: [...found.keys()].map((field) => field.name),
        unknown: all ? [] : rest.filter(isLacking).map((group) => group.label),
        faults: end.faults,
        ...([...found.values()].some(isPassword) && { hints: robot.willSignIn() }),
      }
    }
  }
  const isPassword = ({ controls }) => controls[0].type === 'password'
  /** What is chosen may bring further fields. */
  const isChoice = ({ controls: [el] }) =>
    el.tagName === 'SELECT' || el.type === 'radio' || isShut(el, '')
  const fillAll = (found, form) => {
    const faults = []
    const isLast = ([, group]) => isSearch(group.controls[0]) || group.controls.length > 1
    for (const [field, group] of [...found].sort((a, b) => isLast(a) - isLast(b))) {
      const end = fillOne(field, group, form)
      if (end === 'again') return { again: true, missing: [field.name] }
      if (end.point !== undefined) return { again: true, point: end.point }
      if (end === 'none') faults.push(`${field.name}：没有“${field.value}”这一项`)
      if (end.fault) faults.push(`${field.name}：${end.fault}`)
    }
    return { faults }
  }
  const isLacking = ({ controls: [el], label }) =>
    /[*＊]/.test(aroundOf(el)) && !isMark(el) && !el.value && robot.plain(label)

  /** For who records what a person fills in. */
  Object.assign(robot, { groups, match, optionOf, setOption, isSearch, isMark })

  // --- files ------------------------------------------------------------------------------------

  const rowOf = (input, words) => {
    for (let box = input.parentElement; box; box = box.parentElement) {
      const first = textsBeside(box, input, Node.DOCUMENT_POSITION_PRECEDING)
      if (first.length) return { row: box, score: robot.score(first.at(-1), words) }
    }
    return { row: null, score: 0 }
  }
  const slotOf = (words) =>
    robot
      .roots()
      .flatMap((root) => [...root.querySelectorAll('input[type=file]')])
      .map((input) => ({ input, ...rowOf(input, words) }))
      .sort((a, b) => b.score - a.score)[0]

  /** {words}: the element that takes the files. The only one of a page needs no words. */
  robot.slot = ({ words }) => {
    const best = slotOf(words)
    const count = robot.roots().flatMap((r) => [...r.querySelectorAll('input[type=file]')]).length
    if (!best || (best.score < LEAST && count > 1)) return { again: true, missing: true }
    return { element: best.input, takesMany: best.input.multiple }
  }
  /** {words, names}: sends what was chosen, and waits until the site has all of it. */
  robot.sent = ({ words, names }) => {
    const { input, row } = slotOf(words) ?? {}
    if (!row) return {}
    const text = row.textContent
    const isThere = names.every((name) => text.includes(name))
    if (isThere && !input.multiple) input.__sent = true // it is free for the next one
    if (isThere && !/检测中|上传中|扫描中|处理中/.test(text)) return {}
    const send = [...row.querySelectorAll('button, input[type=button], a')].find((el) =>
      /上传|发送/.test(robot.wordsOf(el)),
    )
    if (send && input.files.length && !input.__sent && !isThere) {
      input.__sent = true
      return { again: true, point: robot.pointOf(send) }
    }
    // A form that is sent as a whole shows nothing beside it.
    const isListed = names.some((name) => text.includes(name))
    return { again: Boolean(send) || isListed || robot.windowOf(input).__asking > 0, missing: true }
  }

  /** The picture beside a field: what a person has to read. */
  robot.picture = ({ words }) => {
    const { found } = match([{ name: '', words }])
    const [group] = found.values()
    for (let box = group?.controls[0].parentElement; box; box = box.parentElement) {
      box.querySelectorAll('img').forEach(robot.wantPicture)
      const picture = [...box.querySelectorAll('img, canvas, svg')].find(robot.isShown)
      if (picture && (picture.naturalWidth ?? 1) > 0) return { element: picture }
    }
    return { again: true, missing: true }
  }
})((window.__robot ??= {}))
