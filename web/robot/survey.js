// Which names of a step the page lacks, and which of its own words they may go by (likely.js).
;((robot) => {
  const SURE = 95
  const LONGEST = 24
  const OFFERS_MAX = 80
  const SAMPLES = 3
  const STILL_MS = 1200
  const [BESIDE, OTHERS] = [1.3, 0.6] // weights: in the row that is meant; known as, or part of, another thing

  const everywhere = (css) => robot.roots().flatMap((root) => [...root.querySelectorAll(css)])
  const says = (text, { words }) => robot.score(text, words) >= SURE
  const isSelected = ({ words }) => robot.selectors(words).some((css) => everywhere(css).length)

  // --- what stands there: {word, values, weight, isLabel} -----------------------------------------

  /** A button that a person chooses is clicked on at once, and 发送催收函 is much like 催收记录. */
  const CHANGES = /发送|冻结|止付|扣划|扣收|销户|(提前|立即|确认|办理)(还款|放款|扣款|结清|缴费)/
  const SUBMITS = /[提递呈送]交|[报呈]送|送审|上报|(确认|确定|正式)(立案|起诉)/
  robot.submits = (word) => SUBMITS.test(robot.plain(word))
  robot.changes = (word) => robot.harms(word) || CHANGES.test(robot.plain(word))
  const buttons = (near = []) => {
    const actors = everywhere('body *').filter(
      (el) =>
        !el.matches('label, option') &&
        (el.matches('input') || [...el.childNodes].some((node) => node.data?.trim()) || el.title) &&
        (el.matches('input') ? /button|submit|image/.test(el.type) : robot.actorOf(el)),
    )
    return actors.map((el) => {
      const row = el.closest('tr, li, [role=row]') ?? el.parentElement.parentElement
      const isBeside = near.length > 0 && row?.textContent.includes(near[0])
      const isShown = robot.isShown(el)
      return {
        word: robot.wordsOf(el).trim() || el.title,
        weight: isBeside ? BESIDE : isShown ? 1 : 0.9,
        isShown,
        isLabel: el.matches('button, input'),
      }
    })
  }
  const boxOf = (controls) => ({
    values: controls[0].type === 'password' ? ['password'] : [],
    options: controls.flatMap((el) =>
      el.options ? [...el.options].map(({ text }) => text) : [el.labels?.[0]?.innerText.trim()],
    ),
    isLabel: true,
  })
  /** What stands before several boxes is their heading. */
  const boxes = () => {
    const groups = robot.groups()
    const isOwn = (text) => groups.filter(({ texts }) => texts.includes(text)).length === 1
    return groups.map(({ texts, controls }) => ({
      ...boxOf(controls),
      word: texts.find(isOwn) ?? '',
      texts,
      own: texts.filter(isOwn),
    }))
  }
  /** By its label, and by what it says itself while it is empty. */
  const boxWords = () => boxes().flatMap((box) => box.own.map((word) => ({ ...box, word })))
  const tables = (names = []) =>
    robot
      .roots()
      .flatMap(robot.gridsFor(names))
      .filter(({ el, rows }) => el.tagName === 'TABLE' || rows.length > 0)
  const columnsIn = ({ heads, above, rows }) =>
    heads.map((head, at) => {
      const isTwice = heads.filter((other) => other.textContent === head.textContent).length > 1
      return {
        word: ((isTwice && above?.[at].at(-1)?.textContent) || '') + robot.valueIn(head),
        values: rows.slice(0, SAMPLES).map((cells) => robot.textIn(cells[at])),
        isLabel: head.matches('th, td'),
      }
    })
  const cardOf = ({ value }) => value.closest('table, dl') ?? value.parentElement.parentElement
  /** Two tabs side by side look like a label and its value. */
  const isMenu = (pair) =>
    !/\d/.test(robot.valueOf(pair)) &&
    Boolean(robot.actorOf(pair.value.querySelector('a') ?? pair.value))
  const slots = () =>
    everywhere('input[type=file]').map((el) => ({ word: robot.labelBefore(el), isLabel: true }))

  // --- what is lacking: {lacking, offers} ---------------------------------------------------------

  const among = (names, offers) => {
    const isOf = (offer, name) => (offer.texts ?? [offer.word]).some((text) => says(text, name))
    return {
      lacking: names.filter((name) => !isSelected(name) && !offers.some((o) => isOf(o, name))),
      offers: offers.filter((offer) => !names.some((name) => isOf(offer, name))),
    }
  }
  /** A name whose label is there has a value that was not understood, which is told elsewhere. */
  const unread = (names, found, offers) => ({
    lacking: names.filter(
      (name) => !found.has(name) && !offers.some(({ word }) => robot.same(word, name.words) > 0),
    ),
    offers,
  })
  const LOOKS = {
    按钮: ({ names, near, hasFailed, mayNotSubmit, isFile }) => {
      const all = buttons(near)
      const isThere = (name) =>
        isSelected(name) ||
        all.some(({ word, isShown }) => says(word, name) && (isShown || !hasFailed)) ||
        says(robot.wouldClick({ words: name.words, near })?.textContent, name) ||
        (isFile && robot.filesFor({ words: name.words, isStrict: true }).length > 0)
      const shunsSubmit = mayNotSubmit && !robot.submits(names[0].name)
      const isHarmless = ({ word }) => !robot.changes(word) && !(shunsSubmit && robot.submits(word))
      return { lacking: names.some(isThere) ? [] : names, offers: all.filter(isHarmless) }
    },
    文字: ({ names, any }) => ({
      lacking: robot.see({ any: [any] }).seen >= 0 ? [] : names,
      offers: [
        ...buttons().filter((o) => o.isShown),
        ...boxWords(),
        ...tables().flatMap(columnsIn),
      ],
    }),
    输入框: ({ names }) => among(names, boxWords()),
    材料: ({ names }) => among(slots().length > 1 ? names : [], slots()),
    标签: ({ names }) => {
      const pairs = robot.roots().flatMap(robot.pairs)
      const found = robot.matchPairs(names, pairs)
      const free = pairs.filter((pair) => ![...found.values()].includes(pair))
      const cards = new Set([...found.values()].map(cardOf))
      const isKnown = 2 * found.size > names.length
      const offers = free
        .filter((pair) => !isMenu(pair))
        .map((pair) => ({
          word: pair.label,
          values: [robot.valueOf(pair)],
          isLabel: cards.has(cardOf(pair)),
          weight: isKnown && !cards.has(cardOf(pair)) ? OTHERS : 1,
        }))
      return unread(names, found, offers)
    },
    栏目: ({ names }) => {
      const [best, ...others] = tables(names)
        .map((grid) => ({ grid, found: robot.columnsOf(names, grid) }))
        .sort((a, b) => b.found.size - a.found.size)
      if (!best) return { lacking: names, offers: [] }
      const used = [...best.found.values()]
      const own = columnsIn(best.grid).filter((_, at) => !used.includes(at))
      const { lacking } = unread(names, best.found, own)
      const isThisOne = 2 * best.found.size > names.length
      const more = isThisOne ? [] : others.flatMap(({ grid }) => columnsIn(grid))
      return { lacking, offers: [...own, ...more] }
    },
  }

  // --- what may be written down -------------------------------------------------------------------

  const OF_SOMEBODY =
    /·|公司|[商车]行|[店厂社部馆场]$|[省市区县].*[路街村镇]|先生|女士|[您你]好|欢迎|:\s*\p{L}/u
  const SURNAMES =
    /^[王李张刘陈杨黄赵吴周徐孙马朱胡郭何林高罗郑梁谢宋唐许邓韩冯曹彭曾肖田董潘袁蔡蒋余于杜叶程魏苏吕丁任卢姚沈钟姜崔谭陆范汪廖石金韦贾夏付方邹熊白孟秦邱侯江尹薛闫段雷龙黎史陶贺毛郝顾龚邵万覃武钱戴严莫孔向常汤欧]/
  /** May it say who somebody is? What a screen calls things is known by its parts; any other word is
   * trusted only where it is built as a label. The rest of either must not begin as names do. */
  const isPrivate = ({ word, isLabel }, people) => {
    const text = robot.simple(word)
    if (OF_SOMEBODY.test(text) || people.some((one) => word.includes(one))) return true
    const strange = robot.strangeParts(text)
    const isName = (part) => (part.length > 1 && SURNAMES.test(part)) || /..的$/.test(part)
    if (strange.some(isName)) return true
    return strange.length === 1 && !isLabel
  }
  robot.isPrivate = isPrivate
  /** The title, without those of its parts that may name somebody or have a number. */
  robot.pageName = () =>
    document.title
      .split(/[-–—_|:：/\s]+/)
      .filter((word) => word && !/\p{Nd}/u.test(word) && !isPrivate({ word }, []))
      .join(' ')
  /** As a person would write it into the dictionary: without star, colon, unit or count. */
  const tidy = (word) =>
    word
      .replace(/[(（][^(（]*[\d元%％‰][^(（]*[)）]/g, '')
      .replace(/(?<![a-z])\s+|\s+(?![a-z])/gi, '')
      .replace(/^[^\p{L}\p{N}]+|[^\p{L}\p{N})）]+$/gu, '')
  /** Each word once, without those that have numbers. Codes count by what the system says they mean. */
  const usable = (offers, { known = [], codes = [], people = [] }) => {
    const others = new Set(known.map(robot.plain))
    const all = new Map()
    for (const offer of offers) {
      const word = tidy(offer.word)
      if (word.length < 2 || word.length > LONGEST || /\p{Nd}/u.test(word)) continue
      const meaning = (text) =>
        codes.find((row) => row.代码 === text && tidy(row.参数类别 ?? '') === word)
      const values = offer.values?.map((text) => meaning(text)?.含义 ?? text) ?? []
      const weight = (offer.weight ?? 1) * (others.has(robot.plain(word)) ? OTHERS : 1)
      if (all.get(word)?.weight >= weight) continue
      all.set(word, { ...offer, values, weight, said: word, isPrivate: isPrivate(offer, people) })
    }
    return [...all.values()].slice(0, OFFERS_MAX)
  }

  // --- lacks --------------------------------------------------------------------------------------

  const choiceOf = (name, { said, score, values, isPrivate }) => ({
    name,
    word: said,
    score,
    isLikely: score >= robot.LIKELY,
    isPrivate,
    sample: values.find((text) => text && text !== 'password')?.slice(0, LONGEST) ?? '',
  })
  const lacksOf = (asked) => {
    const { lacking, offers } = LOOKS[asked.sort](asked)
    return robot.likeliest(lacking, lacking.length ? usable(offers, asked) : []).map((all, at) => {
      const { name, words } = lacking[at]
      const fresh = all.filter(({ said }) => !words.includes(said))
      const parts = fresh.filter(({ word }) => robot.isPartOf(word, lacking[at]))
      const choices = fresh.filter((o) => !parts.includes(o)).map((offer) => choiceOf(name, offer))
      return { name, sort: asked.sort, choices, parts: parts.map(({ said }) => said) }
    })
  }
  /** A form asks for some of the names only, so that it is its boxes that lack a name. */
  const namelessOf = (asked) => {
    const { lacking, offers } = among(asked.names, boxes())
    const lacks = usable(offers, { people: asked.people }).map((offer) => {
      const choices = lacking
        .filter(({ words }) => !words.includes(offer.said))
        .map((name) => {
          const isOption = offer.options.some((text) => robot.choice(text, name.expected) >= SURE)
          const score = robot.likeness(offer.word, name, isOption ? name.expected : [])
          return {
            ...choiceOf(name.name, { ...offer, score }),
            sample: name.value.slice(0, LONGEST),
          }
        })
      return {
        word: offer.said,
        sort: '输入框',
        choices: choices.sort((a, b) => b.score - a.score),
      }
    })
    return { lacks, sure: asked.names.filter((n) => !lacking.includes(n)).map(({ name }) => name) }
  }
  /** A table that has its columns may still lack the button that leads to its further rows. */
  const nextPageOf = ({ names, next, ...asked }) => {
    const { missing } = robot.table({ names, least: 1, next: next.words })
    if (!missing?.includes?.(next.name)) return []
    return lacksOf({ ...asked, sort: '按钮', names: [next], hasFailed: true })
  }
  const isStill = () => {
    const text = robot.roots().map((root) => root.innerText.replace(/\d+(:\d\d)+/g, ''))
    return robot.standsFor('survey', text.join()) >= STILL_MS && !robot.isAwaiting()
  }

  /** {sort, names: [{name, words, type, expected}], …} → {lacks: [{name, sort, choices, parts}]}, the surest
   * first; parts: labels of parts of an amount, which are no choice; of sort 表单 {word} in place of {name}, and the names that are `sure`. isPatient: the page
   * may still be building itself. known: words of the dictionary; people: names not to be told. */
  robot.survey = (asked) => {
    const found = asked.sort === '表单' ? namelessOf(asked) : { lacks: lacksOf(asked) }
    if (asked.next) found.lacks.push(...nextPageOf(asked))
    if (asked.isPatient && found.lacks.length && !isStill()) return { again: true }
    found.lacks.sort((a, b) => (b.choices[0]?.score ?? 0) - (a.choices[0]?.score ?? 0))
    return { ...found, page: robot.pageName() }
  }
})((window.__robot ??= {}))
