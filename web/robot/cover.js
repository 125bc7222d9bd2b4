// Covers what says who somebody is before a picture is taken.
;((robot) => {
  const NUMBERS = /\d{17}[\dXx]|\b1\d{10}\b|\b[0-9A-Z]{18}\b|\b\d{12,19}\b/g
  const CLASS = '__robot_cover'
  /** Labels of what says who somebody is, or where; and of others that sound like them. */
  const ABOUT =
    /姓名|名称|户名|借款人|保证人|担保人|抵押人|出质人|法定代表人|法人|负责人|经营者|业主|被告|被申请人|当事人|联系人|配偶|客户$|地址|住所|住址|居住地|单位|企业|证件号|电话|手机|密码|口令/
  const NOT_ABOUT =
    /类型|类别|性质|种类|状态|方式|编号|原告|产品|系统|材料|文件|菜单|参数|代码|法院/
  /** An address; what is longer has values of its own. */
  const LONGEST = 100
  const isAbout = (label) => ABOUT.test(robot.simple(label)) && !NOT_ABOUT.test(robot.simple(label))

  const coverOf = (doc, box) => {
    const over = doc.createElement('div')
    over.className = CLASS
    const place = `left:${box.left - 1}px;top:${box.top - 1}px;width:${box.width + 2}px`
    over.style.cssText =
      `${place};height:${box.height + 2}px;` +
      'position:fixed;background:#8a939c;z-index:2147483647;pointer-events:none'
    return over
  }
  const boxesIn = (node, names) => {
    const text = node.data
    const found = [...text.matchAll(NUMBERS)].map((m) => [m.index, m.index + m[0].length])
    for (const name of names)
      for (let at = text.indexOf(name); at >= 0; at = text.indexOf(name, at + 1))
        found.push([at, at + name.length])
    return found.flatMap(([from, to]) => {
      const range = node.ownerDocument.createRange()
      range.setStart(node, from)
      range.setEnd(node, to)
      return [...range.getClientRects()]
    })
  }
  const textsOf = (doc) => {
    const walker = doc.createTreeWalker(doc.body, NodeFilter.SHOW_TEXT)
    const nodes = []
    while (walker.nextNode()) nodes.push(walker.currentNode)
    return nodes.filter((node) => !node.parentElement.closest('script, style'))
  }
  /** What its label or its column says to be about people, also before anything was read. */
  const labelled = (root) => {
    const values = robot
      .pairs(root)
      .filter(({ label, value }) => isAbout(label) && value.textContent.length < LONGEST)
      .map(({ value }) => value)
    const cells = robot
      .everyGrid(root)
      .flatMap(({ heads, rows }) =>
        heads.flatMap((head, at) => (isAbout(head.textContent) ? rows.map((row) => row[at]) : [])),
      )
    return [...values, ...cells]
  }
  const FIELDS = 'input:not([type=button], [type=submit], [type=radio], [type=checkbox]), textarea'
  const isTold = (el, names) =>
    el.value.match(NUMBERS) ||
    names.some((name) => el.value.includes(name)) ||
    (el.value && isAbout(`${robot.labelOf(el)} ${el.placeholder}`))

  /** {names}: of people, their addresses. Pictures are covered whole: they may be of a document. */
  robot.cover = ({ names, covered }) => {
    robot.isCovered = true
    robot.hideFrames(covered)
    for (const root of robot.documents()) {
      const doc = root.ownerDocument
      if (doc.body.tagName === 'FRAMESET') continue
      const fields = [...doc.querySelectorAll(FIELDS)].filter((el) => isTold(el, names))
      const pictures = [...doc.querySelectorAll('img, canvas')].filter((el) => el.clientWidth > 130)
      const boxes = [...new Set([...labelled(root), ...fields, ...pictures])]
        .filter(robot.isShown)
        .map((el) => el.getBoundingClientRect())
        .concat(textsOf(doc).flatMap((node) => boxesIn(node, names)))
      // All at once: each would make the browser lay out the page anew.
      doc.body.append(...boxes.map((box) => coverOf(doc, box)))
    }
    return {}
  }
  robot.uncover = () => {
    if (!robot.isCovered) return {}
    robot.isCovered = false
    robot.showFrames()
    for (const root of robot.documents())
      root.ownerDocument.querySelectorAll(`.${CLASS}`).forEach((el) => el.remove())
    return {}
  }
})((window.__robot ??= {}))
