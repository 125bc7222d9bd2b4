// Names for what a person uses, as staff would write them into a flow: what was given a name, else the
// dictionary's, else the words on the screen, else a selector. Each is tried as a robot would go by it.
// Where several things of the dictionary are called so, the words on the screen are clearer.
;((robot) => {
  const SAME = 95
  const LONGEST = 30
  let [values, places] = [[], new Map()]
  /** dictionary: [[name, other name, …]]; values: [{name, value, type}] that a flow is given; models:
   * model.js; isFirst: this is the window that was there first. */
  robot.learn = ({ isFirst, ...what }) => {
    robot.isFirst = isFirst
    values = what.values
    robot.models = what.models ?? []
    places = new Map()
    for (const [line, words] of what.dictionary.entries())
      for (const [at, word] of words.entries()) {
        const said = robot.plain(word)
        places.set(said, [...(places.get(said) ?? []), { line, at, name: words[0], words }])
      }
  }

  const clean = (text) => (text ?? '').replace(/\s+/g, ' ').trim()
  const variable = (name) => `\${${name}}`

  /** What stands in the text is a value that the flow is given. */
  const given = (texts) =>
    values
      .filter(({ value }) => texts.some((text) => clean(text) === value))
      .map(({ name, value }) => ({ name: variable(name), words: [value] }))
  /** Those that know one of the texts, with or without its unit, as their first words if possible. */
  const inDictionary = (texts) => {
    const bare = (text) => text.replace(/[(（【[].*?[)）】\]]|[%‰]/g, '')
    const said = texts.flatMap((text) => [text, bare(text)]).map(robot.plain)
    const found = new Set(said.flatMap((text) => places.get(text) ?? []))
    return [...found].sort((a, b) => a.at - b.at)
  }
  /** The text with the flow's variables in place of their values: ${合同编号}借款合同.pdf. */
  const withVariables = (text) =>
    values
      .filter(({ value }) => value.length > 3)
      .reduce((said, { name, value }) => said.replaceAll(value, () => variable(name)), text)
  const onScreen = (texts) =>
    texts
      .map((text) => robot.fileNameIn(text ?? '') ?? text)
      .map((text) => clean(text).replace(/^[^\p{L}\p{N}]+|[^\p{L}\p{N}%‰)）]+$/gu, ''))
      .filter((text) => robot.plain(text) && !/[|$]/.test(text))
      .map((text) => ({ name: withVariables(text), words: [text] }))
      .filter(({ name }) => name.length <= LONGEST)
  /** Ids that are new on each page are no names. */
  const selectorsOf = (el) => {
    const { tagName, id, classList } = el
    const tag = tagName.toLowerCase()
    const names = [id && !/\d{3}/.test(id) && `#${CSS.escape(id)}`]
    if (el.getAttribute('name')) names.push(`${tag}[name="${el.getAttribute('name')}"]`)
    for (const name of classList) names.push(`${tag}.${CSS.escape(name)}`)
    return names
      .filter(Boolean)
      .map((css) => `css=${css}`)
      .map((name) => ({ name, words: [name] }))
  }

  const isGiven = (text) => values.find(({ value }) => value.length > 3 && value === text)
  /** read: [[name, text]]. {name: variable} of those that repeat a value that the flow is given. */
  robot.givenAmong = (read) => {
    const valueFor = (name, text) =>
      values.find((one) => one.name === name && one.value === text) ?? isGiven(text)
    const same = read.filter(([name, text]) => valueFor(name, text)).slice(0, 1)
    return Object.fromEntries(
      same.map(([name, text]) => [name, variable(valueFor(name, text).name)]),
    )
  }
  robot.givenAs = (name) => values.filter((one) => one.name === name).map(({ value }) => value)
  robot.isGiven = (text) => Boolean(isGiven(text.trim()))
  /** Entries of the dictionary that know the text: [{name, words}]. */
  robot.entriesFor = (text) => inDictionary([text])
  /** All that a robot looks for under a name. */
  robot.wordsFor = (name) => inDictionary([name]).find((one) => one.name === name)?.words ?? [name]

  /** All that a flow could call what says this text. */
  robot.namesFor = (text) => [...inDictionary([text]), ...onScreen([text])]

  /** The first name by which `finds` comes to it; null: none does. */
  robot.nameOf = (el, texts, finds) => {
    const said = texts.filter((text) => robot.plain(text))
    const known = inDictionary(said)
    const sure = known.filter(({ at }) => at === 0 || known.length === 1)
    // What stands before a field may be the page's heading, and its own name within it.
    const shown = onScreen([...said.filter((text) => inDictionary([text]).length), ...said])
    const all = [...given(said), ...sure, ...shown, ...known, ...selectorsOf(el)]
    return all.find(({ words }) => finds(words))?.name ?? null
  }

  const isSame = (a, b) =>
    Boolean(a && b) && (a.contains(b) || b.contains(a) || robot.areTwins(a, b))
  const wordsOf = (el) =>
    [el.tagName === 'INPUT' ? el.value || el.alt : el.innerText, el.title].concat(
      el.getAttribute('aria-label'),
      el.querySelector('img')?.alt,
    )

  /** Of the row or list entry around it, what says which one it is: a value that the flow is given,
   * else the shortest way to say it. */
  const rowTexts = (el) => {
    const row = el.closest('tr, li, [role=row]') ?? el.parentElement?.parentElement
    const cells = (row ? robot.piecesOf(row) : []).flatMap((piece) => [...piece.children])
    const texts = cells
      .filter((cell) => !cell.contains(el) && !robot.areTwins(cell, el))
      .map((cell) => clean(cell.innerText))
      .filter((text) => text.length > 1)
    return {
      given: values.filter(({ value }) => value.length > 3 && texts.includes(value)),
      texts: texts.filter((text) => text.length <= LONGEST),
    }
  }
  /** {name, near}: how a flow says to click on it. */
  robot.nameClick = (el) => {
    const row = rowTexts(el)
    for (const { name, value } of row.given) {
      const finds = (words) => isSame(robot.wouldClick({ words, near: [value] }), el)
      const found = robot.nameOf(el, wordsOf(el), finds)
      if (found) return { name: found, near: variable(name) }
    }
    const plain = robot.nameOf(el, wordsOf(el), (words) => isSame(robot.wouldClick({ words }), el))
    if (plain && !plain.startsWith('css=')) return { name: plain }
    for (const near of row.texts) {
      const finds = (words) => isSame(robot.wouldClick({ words, near: [near] }), el)
      const found = robot.nameOf(el, wordsOf(el), finds)
      if (found && !found.startsWith('css=')) return { name: found, near }
    }
    return plain ? { name: plain } : null
  }
  const DOWNLOADS = /下载|导出|保存|另存|获取|原件/
  /** {name, near, list, nth, count}: how a flow says to download the file of each row, where el is the nth
   * of such links; else undefined. The words of the link may be those of one loan's file. */
  robot.nameFiles = (el) => {
    const near = rowTexts(el.closest('tr') ?? el).given.slice(0, 1)
    const column = robot.headingOver(el)
    const isAction = !robot.saysFileName(el) && DOWNLOADS.test(wordsOf(el).join())
    const isListed = column !== undefined || el.closest('li') !== null
    const tries = isAction ? wordsOf(el) : [column, robot.saysFileName(el) && robot.FILE_NAME]
    for (const word of tries.filter(Boolean).map(clean)) {
      const [{ name = word, words = [word] } = {}] = isAction ? inDictionary([word]) : []
      const asked = { words, near: near.map(({ value }) => value) }
      const list = robot.listOf([[el]], { near: [] })
      const files = robot.filesFor({ ...asked, list: list && [list] })
      const nth = files.findIndex((copies) => copies.some((copy) => isSame(copy, el)))
      if (nth < 0 || (files.length < 2 && !isListed)) continue
      const place = asked.near.length ? { near: variable(near[0].name) } : { list }
      return { name, ...place, nth, count: files.length }
    }
  }
  /** Which row it is in, for who ticks it. */
  robot.nameRow = (el) => {
    const row = rowTexts(el)
    return row.given.length ? variable(row.given[0].name) : (row.texts[0] ?? null)
  }

  // --- fields -----------------------------------------------------------------------------------

  robot.nameField = (group) => {
    const finds = (words) => {
      const field = { name: '', words }
      return robot.match([field]).found.get(field)?.controls[0] === group.controls[0]
    }
    // Without a label of its own, the text before it may be anything, such as who is signed in.
    const [control] = group.controls
    const isApart = !control.labels?.length && !/[:：]\s*$/.test(group.label)
    const inside = isApart && /^\D+$/.test(control.placeholder ?? '') ? [control.placeholder] : []
    return robot.nameOf(control, [...inside, ...group.texts], finds)
  }
  /** However a person writes it: 100,000 or 100000.00, 2026/3/1 or 2026-03-01. */
  const isAlike = (type, a, b) => {
    const amount = (text) => Number(text.replace(/[,，]/g, ''))
    const date = (text) => text.replace(/\d+/g, (n) => n.padStart(2, '0')).replace(/\D/g, '')
    if (type === '金额') return amount(a) === amount(b)
    if (type === '日期') return date(a) === date(b)
    return a === b || (robot.plain(a) !== '' && robot.plain(a) === robot.plain(b))
  }
  /** Would a robot fill in what stands there from this value? */
  const isFrom = ({ value, type }, { controls }, text) => {
    if (controls[0].tagName === 'SELECT')
      return robot.optionOf(controls.at(-1), value.split('|'))?.text === text
    if (robot.isMark(controls[0])) return robot.score(text, value.split('|')) >= SAME
    return isAlike(type, robot.written({ value, type }, controls[0]).text, text)
  }
  /** {name, value} as a flow writes it: by a value that it is given, best one of the same name. from:
   * others of that name that say the same. */
  robot.nameFilled = (group, text) => {
    const given = values.filter((v) => text && isFrom(v, group, text))
    const known = inDictionary(group.texts.filter(Boolean)).map(({ name }) => name)
    const last = ({ name }) => name.split('.').at(-1)
    const name = given.map(last).find((one) => known.includes(one))
    if (name) {
      const [value, ...from] = given.filter((v) => last(v) === name).map((v) => variable(v.name))
      return { name, value, from }
    }
    const other = given.find(({ value }) => value.length > 3)
    const own = robot.nameField(group)
    return own && { name: own, value: other ? variable(other.name) : text }
  }
})((window.__robot ??= {}))
