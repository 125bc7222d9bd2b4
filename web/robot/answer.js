// Whether a server's answer is good, and what it contains. Many servers answer an error with HTTP 200, so
// an answer is good only if something in it says so.
;((robot) => {
  const CODE =
    /^((ret|rtn|return|res|resp|response|result|rsp|err|error|status)?_?code|errno|ret|status)$/i
  const WORDS = /^(\w*(msg|message)|error|why)$/i
  const ENVELOPE = /^(sys_?)?head(er)?$|^meta$/i
  const GOOD_CODE = /^(0+|200|20000|ok|success|true)$/i
  const BAD_CODE = /^([45]\d\d|error|fail(ed|ure)?)$/i
  // These two match a whole message: 服务未找到 and 暂无访问权限 are neither.
  const SUCCESS = /^(ok|success(ful)?|(?!部分)[^不未没无非失]{0,8}成功)$/
  const NO_RECORDS = new RegExp(
    '^(?!.*(权|服务|用户|登录|会话|接口|路由))(查询成功)?' +
      '((暂时?)?(查?无|没有|(未|没有)(查询?|检索|搜索?|找)到).{0,8}(数据|记录|结果|信息)' +
      '|(查询)?(数据|记录|结果)(不存在|为空)|nodata)$',
  )
  const FAILURE = /繁忙|异常|失败|错误|出错|超时|维护|升级|权限|未授权|(未|请|请先|重新)登录/
  const SIGN_IN = /log[io]n|sign-?in|\/(sso|cas|o?auth\w*)\b/i
  const MESSAGE_MAX = 200

  const isObject = (value) => typeof value === 'object' && value !== null
  const parsed = (text) => {
    try {
      return JSON.parse(text)
    } catch {
      return undefined
    }
  }
  /** JSON, also as a script hands it to a function: show({"rows": []}). */
  const bodyOf = (text) => {
    const whole = parsed(text)
    if (whole !== undefined || !/^[^<([{]+\(/.test(text)) return whole
    return parsed(`[${text.slice(text.indexOf('(') + 1, text.lastIndexOf(')'))}]`)?.find(isObject)
  }
  /** [{list, around}]: the body's lists, each with the objects that it lies in, the nearest first. */
  const listsIn = (value, around = []) => {
    if (Array.isArray(value)) return [{ list: value, around }]
    return Object.entries(isObject(value) ? value : {})
      .filter(([key]) => !/err|stack|trace/i.test(key))
      .flatMap(([, inner]) => listsIn(inner, [value, ...around]))
  }
  /** What a body says about itself: {code, words, flag, hasContent}. */
  const envelopeOf = (body) => {
    const members = Object.entries(isObject(body) && !Array.isArray(body) ? body : {}).flatMap(
      ([key, value]) =>
        ENVELOPE.test(key) && isObject(value) ? Object.entries(value) : [[key, value]],
    )
    const said = members.filter(([, value]) => !isObject(value) && (value ?? '') !== '')
    // A record may have a status of its own, such as 逾期.
    const isCode = ([key, value]) =>
      CODE.test(key) && (key !== 'status' || Number.isInteger(value) || BAD_CODE.test(value))
    const codes = said.filter(isCode).map(([, value]) => String(value))
    const flag = said.find(
      ([key, value]) => /^(success|ok)$/.test(key) && /^(true|false)$/.test(value),
    )
    return {
      code: codes.find((code) => BAD_CODE.test(code)) ?? String(body?.code ?? codes[0] ?? ''),
      words: said.find(([key, value]) => WORDS.test(key) && typeof value === 'string')?.[1] ?? '',
      flag: flag && String(flag[1]) === 'true',
      hasContent: members.some(([, value]) => isObject(value) && Object.keys(value).length > 0),
    }
  }
  /** The pieces of text that a person would see of this markup. */
  const piecesOf = (text) =>
    text
      .replace(/<(script|style|title|noscript)\b[^]*?<\/\1>|<!--[^]*?-->/gi, '')
      .split(/<[^<>]*>|&#?\w+;/)
      .map((piece) => piece.trim())
      .filter(robot.plain)

  /** The addresses that have given lists, and the codes that came with rows: each system has its own. */
  const [dataPaths, goodCodes] = [new Set(), new Set()]
  const pathOf = (address) => address.split('?')[0]
  robot.hasGivenLists = (address) => dataPaths.has(pathOf(address))

  /** Takes a request as witness.js tells of it, and returns what robot.isGood needs. */
  robot.answerOf = ({ address, status, type, from = '', text: read }) => {
    const text = read ?? '{}'
    const body = bodyOf(text)
    const answer = { path: pathOf(address), status, lists: listsIn(body), ...envelopeOf(body) }
    Object.assign(answer, { content: body ?? text, isRead: read !== null })
    const isLed = !pathOf(from).endsWith(answer.path.replace(/^[./]+/, ''))
    answer.isSignIn = isLed && (SIGN_IN.test(pathOf(from)) || /type=\W?password/i.test(text))
    answer.hasRows = answer.lists.some(({ list }) => list.length > 0)
    if (answer.lists.length) dataPaths.add(answer.path)
    if (answer.hasRows && !FAILURE.test(answer.words)) goodCodes.add(answer.code)
    if (body !== undefined) return typeof body === 'string' ? { ...answer, words: body } : answer
    const isMarkup = /^\s*<(?!\?xml)/.test(text)
    const pieces = isMarkup ? piecesOf(text) : [text.trim()]
    const words = pieces.join(' ')
    return {
      ...answer,
      words: words.length < MESSAGE_MAX && !/^[{[]/.test(words) ? words : '',
      other: {
        pieces: isMarkup ? pieces : null,
        isTable: /<t[hd]\b[^]*<t[hd]\b/i.test(text),
        isPage: isMarkup && /<(!doctype|html|body)\b/i.test(text),
        isFrame: type === 'frame' && !/<(input|button|select)\b/i.test(text),
        isCutOff: /json|javascript/.test(type) && /^([{[][^]*[^}\]])?$/.test(text.trim()),
      },
    }
  }
  /** Markup is good once the page has shown it, which a later click may undo. */
  robot.noteShown = (answers) => {
    const open = answers.map(({ other }) => other).filter((one) => one?.pieces && !one.isShown)
    if (!open.length) return
    const texts = robot.documents().map((root) => root.textContent)
    const isThere = (piece) => texts.some((text) => text.includes(piece))
    for (const one of open) one.isShown = 2 * one.pieces.filter(isThere).length > one.pieces.length
  }

  /** An answer that is no JSON may be a table's markup, XML or a cipher text. A hidden frame shows its
   * own text, so a mere message there tells nothing. */
  const isOtherGood = ({ other, words, path, status }) => {
    if (other.isShown && other.isTable) return true
    if (FAILURE.test(words) || other.isCutOff) return false
    if (status === 204 || SUCCESS.test(robot.plain(words))) return true
    if (other.isShown) return !(other.isFrame && words)
    return !other.isPage && !dataPaths.has(path)
  }
  const isDataGood = ({ code, words, flag, hasContent, hasRows }) => {
    const said = robot.plain(words)
    if (flag === false || BAD_CODE.test(code)) return false
    if (hasRows || SUCCESS.test(said) || NO_RECORDS.test(said)) return true
    const isKnown = flag || GOOD_CODE.test(code) || (code !== '' && goodCodes.has(code))
    if (isKnown) return hasContent || !FAILURE.test(words)
    return code === '' ? hasContent || !words : code === '1' && !words
  }
  /** An answer that says that there are no records is good too. noneCodes: the flow's codes for that. A
   * code such as 500 serves real errors too, so its words must agree. */
  robot.isGood = (answer, noneCodes = []) => {
    const { status, words, isSignIn, other } = answer
    if (status === 0 || isSignIn) return false
    const code = answer.code || String(status)
    const agrees = !BAD_CODE.test(code) || !words || NO_RECORDS.test(robot.plain(words))
    if (noneCodes.includes(code) && agrees && !answer.hasRows) return true
    return status < 400 && (other ? isOtherGood(answer) : isDataGood(answer))
  }

  const TOTAL = /^(total_?(count|rows?|records?|elements|size|num)?|count|(row|record)_?count)$/i
  /** 1,000.00 is 1000, and 2026/03/01 is 2026-03-01. */
  const bare = (value) => robot.plain(String(value).replace(/(\.\d*?)0+$/, '$1'))
  /** Each value of a body or a text, with the names of the members that it stands among. */
  const valuesIn = (content, among = '', values = new Map()) => {
    if (isObject(content)) {
      const names = Array.isArray(content) ? among : Object.keys(content).join()
      for (const inner of Object.values(content)) valuesIn(inner, names, values)
    } else
      for (const piece of String(content).split(/[<>"'|\t\n]|&#?\w+;/))
        values.set(bare(piece), among)
    return values
  }
  /** {share, form}: how many of these texts the answer contains. The form tells two kinds of answer
   * apart, such as a loan with its borrower and a list of guarantors. It is the same for every loan. */
  robot.findIn = (answer, texts) => {
    const values = (answer.values ??= valuesIn(answer.content))
    const sought = texts.map(bare).filter(Boolean)
    const found = sought.filter((text) => values.has(text))
    const path = answer.path.replace(/[^/]*\d[^/]*/g, '')
    return { share: found.length / sought.length || 0, form: `${path} ${values.get(found[0])}` }
  }
  /** The share of the rows' texts that the list's records have, each in its place. */
  const likeness = (list, rows) => {
    const found = rows.flatMap((texts, at) => {
      const values = new Set(Object.values(list[at] ?? {}).map(bare))
      return texts.filter(bare).map((text) => values.has(bare(text)))
    })
    return found.filter(Boolean).length / found.length
  }
  /** A member `total` may also be the sum of a column, in yuan or in fen. */
  const isSumOf = (list, total) =>
    Object.keys(list[0]).some((key) => {
      const sum = list.reduce((so, record) => so + Number(record?.[key]), 0)
      return /\.\d/.test(list[0][key]) || sum >= 100 * list.length
        ? [sum, sum * 100].some((one) => Math.abs(one - total) < 0.5)
        : false
    })
  /** The number of rows that the answer states from which these rows of texts were drawn; undefined:
   * none is known. */
  robot.totalAmong = (answers, rows) => {
    const [own] = answers
      .flatMap(({ lists }) => lists)
      .filter(({ list }) => list.length >= rows.length && isObject(list[0]))
      .map((one) => ({ ...one, likeness: likeness(one.list, rows) }))
      .filter((one) => one.likeness > 0.5)
      .reverse()
      .sort((a, b) => b.likeness - a.likeness)
    const countsIn = (object) =>
      Object.entries(object)
        .filter(([key, value]) => TOTAL.test(key) && /^\d+$/.test(value))
        .map(([, value]) => Number(value))
        .filter((total) => !isSumOf(own.list, total))
    const counts = own?.around.map(countsIn).find((some) => some.length)
    return counts && Math.max(...counts)
  }
})((window.__robot ??= {}))
