// What is said about a field: its label, and hints of how a value has to be written there.
;((robot) => {
  const FIELDS =
    'input:not([type=hidden]):not([type=button]):not([type=submit]):not([type=reset])' +
    ':not([type=image]), select, textarea'
  const { DOCUMENT_POSITION_PRECEDING: BEFORE, DOCUMENT_POSITION_FOLLOWING: BEHIND } = Node

  /** Texts of the box that stand before (behind) the control and are no part of another one. */
  const textsBeside = (box, control, side) => {
    const found = []
    const walker = box.ownerDocument.createTreeWalker(box, NodeFilter.SHOW_TEXT)
    while (walker.nextNode()) {
      const { currentNode: node } = walker
      const parent = node.parentElement
      if (!(control.compareDocumentPosition(node) & side) || !robot.plain(node.data)) continue
      if (parent.closest('select, textarea, script, style, button')) continue
      const option = parent
        .closest('label')
        ?.querySelector('input[type=radio], input[type=checkbox]')
      if (!option) found.push(node.data.trim())
    }
    return found
  }
  const labelBefore = (control) => {
    let box = control.parentElement
    for (let up = 0; box && up < 6; up++, box = box.parentElement) {
      const texts = textsBeside(box, control, BEFORE)
      if (texts.length) return texts.at(-1)
    }
    return ''
  }
  const labelOf = (control) => control.labels?.[0]?.textContent ?? labelBefore(control)
  /** The largest box that has no other field. */
  const ownBox = (control) => {
    let box = control.parentElement
    while (box.parentElement && box.parentElement.querySelectorAll(FIELDS).length <= 1)
      box = box.parentElement
    return box
  }
  /** All that is said about it: hints of unit, form and length. */
  const aroundOf = (control) =>
    `${ownBox(control).textContent} ${control.placeholder ?? ''} ${labelBefore(control)}`

  const UNIT = /[(（[【/]\s*(人民币)?万元|(?<![\d一二三四五六七八九十百千]\s*)万元[\s:：*＊]*$/
  /** 以万元为单位, 按“万元”填写; not 请勿以万元填写. */
  const IN_UNIT = /(?<![不勿非别]要?)[以按][\s"“]*(人民币)?\s*万元/
  /** 单位：万元; else a unit in brackets or at the end of what names the field; else what stands directly
   * behind it. Sums that a hint gives as examples are no units. */
  const isInTenThousands = (control, around) => {
    const said = /单位\s*(?:[:：为是]\s*(?:人民币)?\s*(万元|元)|万元)/.exec(robot.simple(around))
    if (said) return said[1] !== '元'
    const names = [labelBefore(control), control.placeholder, control.title]
    names.push(...[...(control.labels ?? [])].map((label) => label.textContent))
    if (names.map(robot.simple).some((name) => UNIT.test(name) || IN_UNIT.test(name))) return true
    const behind = robot.simple(textsBeside(ownBox(control), control, BEHIND)[0])
    return /^[(（]?(人民币)?万元(?![\p{L}\p{N}])/u.test(behind) || IN_UNIT.test(behind)
  }

  /** Before a number: it says how few characters there may be, or how many there are by now. */
  const NO_MOST =
    /(不(得|能|应|可)?(少|低)于|至少|最少|(?<!不(得|能|应|可)?)[大多]于|已经?(输入|填写|写|有)?|当前|现有)[\s:：为]*$/
  const mostOf = (control, around) => {
    if (control.maxLength > 0) return control.maxLength
    const numbers = around.matchAll(/(\d{2,5})\s*个?(?:汉字|字符|字)(以上|起|\s*[-~—–至到]\s*\d)?/g)
    const limit = [...numbers].find(
      ({ index, 2: isLeast }) => !isLeast && !NO_MOST.test(around.slice(0, index)),
    )
    return limit ? Number(limit[1]) : Infinity
  }

  const dayAs = (text, around) => {
    if (/YYYYMMDD|(^|\D)(19|20)\d{6}(\D|$)/i.test(around)) return text.replace(/-/g, '')
    return /YYYY\/MM|(19|20)\d\d\/\d/i.test(around) ? text.replace(/-/g, '/') : text
  }
  /** {text, isLong, most}: the value as this field wants it. */
  robot.written = (field, control) => {
    const around = aroundOf(control)
    let text = field.value.replace(/\|其他$/, '') // which is for lists alone
    if (field.type === '日期') text = dayAs(text, around)
    if (field.type === '金额') {
      text = text.replace(/[,，]/g, '')
      if (isInTenThousands(control, around)) text = robot.inTenThousands(text)
    }
    if (control.tagName === 'TEXTAREA') text = robot.wide(text)
    const most = mostOf(control, around)
    return { text, isLong: text.length > most, most }
  }

  Object.assign(robot, { FIELDS, textsBeside, labelBefore, labelOf, aroundOf })
})((window.__robot ??= {}))
