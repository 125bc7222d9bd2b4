// A draft that a site keeps of a form in several steps. A robot knows its own by the site's number for it:
// defendants and amounts may as well be those of another suit, or of a draft that a person has begun.
;((robot) => {
  const STEP = /^(\w*(step|page|tab)\w*|p|t|_|r|rnd|random|ts|time(stamp)?|token|jsessionid)$/i
  const OF_DRAFT = /^(.*(draft|apply|case|sq|cg|aj).*)?(id|no|bh|xh)$/i
  const NUMBER_DIGITS_MIN = 3
  const CALM_MS = 500
  const LOAD_MS_MAX = 15000

  /** What may number a draft in an address or in a call such as edit('2031'). A last
   * part of one or two digits behind such a number counts the steps. */
  const marksIn = (text) => {
    const parts = [...text.matchAll(/(?:([\w-]+)=)?([\w-]*\d[\w-]*)(?![\w=-])/g)]
      .filter(([, name]) => !STEP.test(name ?? ''))
      .map(([, name, mark]) => ({ name, mark }))
    const last = parts.at(-1)
    if (parts.length > 1 && !last.name && /^\d\d?$/.test(last.mark)) parts.pop()
    return parts.map(({ mark }) => mark)
  }
  const ownPart = ({ pathname, search, hash }) => pathname + search + hash
  const fieldsIn = (root) => root.querySelectorAll(robot.FIELDS).length
  /** What a page asks for, by which it is known again. */
  const labelsOf = () => {
    const files = robot.roots().flatMap((root) => [...root.querySelectorAll('input[type=file]')])
    const labels = [...robot.groups().map(({ label }) => label), ...files.map(robot.labelOf)]
    return labels.map(robot.plain).filter(Boolean)
  }
  /** {known}: the `labels` of the form that is open, and its `marks` behind those that are known. */
  robot.draft = ({ known = [] }) => {
    const [root] = robot.documents().sort((a, b) => fieldsIn(b) - fieldsIn(a))
    const hidden = [...root.querySelectorAll('input[type=hidden]')]
      .filter(({ name, id }) => OF_DRAFT.test(name || id))
      .flatMap(({ value }) => marksIn(value))
    const marks = [...known, ...marksIn(ownPart(root.ownerDocument.location)), ...hidden]
    return { marks: [...new Set(marks)], labels: labelsOf() }
  }

  const ACTS = 'a, button, input[type=button], [onclick], [role=button]'
  /** What can be clicked on and says exactly one of the words. */
  const saying = (words) =>
    robot
      .roots()
      .flatMap((root) => [...root.querySelectorAll(ACTS)])
      .filter((el) => robot.score(robot.wordsOf(el) || el.title, words) > 95 && robot.isShown(el))
  const leadsTo = (el) => {
    const call = el.getAttribute('onclick') ?? ''
    const address = el.getAttribute('href') ?? ''
    if (/^javascript:|^#?$/i.test(address))
      return [call, address.replace(/void\s*\(?0/, ''), ...Object.values(el.dataset)].join(' ')
    return ownPart(new URL(address, el.baseURI))
  }
  /** Lists of drafts and of files often come after their page. */
  const isComplete = (about) => {
    const text = robot
      .documents()
      .map((root) => root.innerText)
      .join()
    return robot.standsFor(about, text) >= (robot.hasRequests() ? LOAD_MS_MAX : CALM_MS)
  }
  const WAIT = { again: true, missing: [] }

  /** {words, marks}: where to click to go on with this draft; else the `sign` of a page without it. */
  robot.ownDraft = ({ words, marks }) => {
    // A link has to tell its draft from the others, so that one of its marks is the draft's number.
    const isNumber = (mark) => mark.replace(/\D/g, '').length >= NUMBER_DIGITS_MIN
    const isOwn = (its) => its.some(isNumber) && its.every((mark) => marks.includes(mark))
    const own = saying(words).filter((el) => isOwn(marksIn(leadsTo(el))))
    if (own.length === 1) return { point: robot.pointOf(own[0]), isFound: true }
    return isComplete('drafts') ? { sign: saying(words).map(leadsTo).join() } : WAIT
  }
  /** {words}: a click on what says exactly so, if there is such a thing. */
  robot.clickIfThere = ({ words }) => {
    const [el] = saying(words).filter((one) => !one.disabled)
    return el ? { point: robot.pointOf(el) } : {}
  }
  /** {labels}: is this the page that asked for them? What was chosen may have brought more. */
  robot.isFirstStep = ({ labels }) => {
    const shown = labelsOf()
    const isIt = labels.every((label) => shown.includes(label))
    return isIt || isComplete('step') ? { isIt } : WAIT
  }

  /** The line of a list that the button is for; null: it is for more, such as the whole draft. */
  const lineOf = (button) => {
    const row = button.closest('tr, li')
    const isFile = /\.[a-z]{3,4}\b/i.test(button.parentElement.textContent)
    if (isFile) return button.parentElement
    return row && robot.plain(row.textContent) !== robot.plain(robot.wordsOf(button)) ? row : null
  }
  /** {words, yes, keep, gone}: where to click to take one more line out of the page's lists, and how many are
   * `left` before that. keep: texts of lines that stay; yes: of a dialog that asks whether one is sure.
   * gone: a text of an old line; where it stands although no button is found, `left` is not known. */
  robot.emptying = ({ words, yes, keep, gone }) => {
    const [top] = robot.roots()
    const asks = top !== document.documentElement && !fieldsIn(top) && saying(yes)[0]
    if (asks) return { point: robot.pointOf(asks), again: true }
    if (robot.isAwaiting() || !isComplete('emptying')) return WAIT
    const stays = (line) =>
      keep.some((text) => robot.plain(line.textContent).includes(robot.plain(text)))
    const buttons = saying(words).filter((el) => lineOf(el) && !stays(lineOf(el)))
    const shows = (root) => root.innerText.includes(gone)
    if (!buttons.length && gone && robot.roots().some(shows)) return {}
    return { left: buttons.length, ...(buttons.length && { point: robot.pointOf(buttons.at(-1)) }) }
  }
})((window.__robot ??= {}))
