// Words on a screen beside those that a flow names. Runs in the pages that a robot opens, as all
// files of this folder do, in the order that src/robot/meson.build gives.
;((robot) => {
  const SIMPLE = new Map(robot.TRADITIONAL.match(/\S\S/g).map((pair) => [...pair]))
  const IS_TRADITIONAL = new RegExp(`[${[...SIMPLE.keys()].join('')}]`, 'g')
  /** In the characters that rules are written in: 號 is 号, and １ is 1. */
  const simple = (text) =>
    String(text ?? '')
      .normalize('NFKC')
      .replace(IS_TRADITIONAL, (one) => SIMPLE.get(one))
  const plain = (text) =>
    simple(text)
      .toLowerCase()
      .replace(/[^\p{L}\p{N}%‰]+/gu, '')
  /** As it stands, and without units: 贷款余额(元), 月利率‰. */
  const forms = (text) => {
    const whole = simple(text)
    return [
      plain(whole),
      plain(
        whole.replace(/\(.*?\)|\[.*?\]|【.*?】|[%‰]|(?<=[额息金费款/\s])[百千万亿]*元[:\s]*$/g, ''),
      ),
    ]
  }
  const pairs = (text) => Array.from(text).map((c, i, all) => c + (all[i + 1] ?? ''))
  const likeness = (a, b) => {
    const [x, y] = [pairs(a).slice(0, -1), new Set(pairs(b).slice(0, -1))]
    if (!x.length || !y.size) return 0
    return (2 * x.filter((two) => y.has(two)).length) / (x.length + y.size)
  }

  /** says: is the second text a part of the first? resembles: 0 to 70, for what is none. */
  const scoreBy = (says, resembles) => (text, words) => {
    const [whole, bare] = forms(text)
    if (!whole) return 0
    return Math.max(
      0,
      ...words.map((word, at) => {
        const want = plain(word)
        const order = at / 100
        if (!want) return 0
        if (whole === want || bare === want) return 100 - order
        if (says(whole, want)) return 88 - Math.min(36, 4 * (whole.length - want.length)) - order
        if (bare.length > 1 && says(want, bare))
          return 74 - Math.min(30, 5 * (want.length - bare.length)) - order
        return resembles(bare, want) - order
      }),
    )
  }
  /** How well the text says one of the words, the first ones a little better: 100 is the same, under
   * 50 is something else. */
  robot.score = scoreBy(
    (text, part) => text.includes(part),
    (a, b) => 70 * likeness(a, b),
  )
  const affirms = (text, part) =>
    text.includes(part) && !/[不非未无]$/.test(text.slice(0, text.indexOf(part)))
  /** The same for what a list offers, which must say it: another city's court resembles this one's by
   * its name, and 不同意 is no 同意. */
  robot.choice = scoreBy(affirms, () => 0)

  // Words that say the same in a label, and what a label may say besides.
  const SAME = [
    [/(手机|移动|联系|办公)?(手机号码?|电话号码?|手机|电话)|联系方式/g, '电话'],
    [/号码|编号|代号|编码/g, '号'],
    [/日期|时间/g, '日'],
    [/姓名|名称/g, '名'],
    [/金额|额度|数额/g, '额'],
    [/类型|类别|种类/g, '类'],
    [/(联系|通讯|通信)(地址|住址)|住所地?|住址/g, '地址'],
    [/复息/g, '复利'],
    [/^请(输入|选择|填写)|^(是否)|的/g, ''],
  ]
  const common = (text) => SAME.reduce((said, [from, to]) => said.replace(from, to), text)
  const OF_PERSON = /^(借款人|客户|申请人)(?=..)/
  const OF_LOAN = /^(贷款|借款|合同|当前)(?=..)/
  const bared = (text) => text.replace(OF_PERSON, '').replace(OF_LOAN, '')
  const isOfOther = (a, b) =>
    (OF_PERSON.test(a) && OF_LOAN.test(b)) || (OF_LOAN.test(a) && OF_PERSON.test(b))

  /** Whether a label names the same thing as one of the words: 0 where it only resembles one, since
   * what stands beside it would be believed. */
  robot.same = (label, words) => {
    const [whole, bare] = forms(label)
    if (!whole) return 0
    const said = common(bare)
    const scores = words.map((word, at) => {
      const want = plain(word)
      const order = at / 100
      if (!want) return 0
      if (whole === want || bare === want) return 100 - order
      if (said === common(want)) return 92 - order
      return bared(said) === bared(common(want)) && !isOfOther(said, common(want)) ? 84 - order : 0
    })
    return Math.max(0, ...scores)
  }
  /** The same for a name of a step. Where the step gives its label, no other counts. */
  robot.names = (text, { words, label }) =>
    label ? 100 * forms(text).includes(plain(label)) : robot.same(text, words)
  Object.assign(robot, { plain, simple })
  /** A name in a flow may be a selector: css=#code. */
  robot.selectors = (words) =>
    words.filter((w) => w.startsWith('css=')).map((w) => w.slice(4).trim())

  const WIDE = { ',': '，', ';': '；', ':': '：', '(': '（', ')': '）', '?': '？', '!': '！' }
  Object.assign(WIDE, { '<': '＜', '>': '＞', '&': '＆', "'": '’' })
  /** Running text as court sites want it: full-width marks, no commas within numbers. */
  robot.wide = (text) => {
    let open = false
    return text
      .replace(/(\d),(?=\d{3})/g, '$1')
      .replace(/"/g, () => {
        open = !open
        return open ? '“' : '”'
      })
      .replace(/[,;:()?!<>&']/g, (mark) => WIDE[mark])
  }
  /** 243941.40 (元) → 24.394140 (万元), by its digits. */
  robot.inTenThousands = (text) => {
    const [yuan, fen = ''] = text.split('.')
    const digits = yuan.padStart(5, '0') + fen.padEnd(2, '0')
    const at = digits.length - 6
    return `${digits.slice(0, at).replace(/^0+(?=\d)/, '')}.${digits.slice(at)}`
  }
})((window.__robot ??= {}))
