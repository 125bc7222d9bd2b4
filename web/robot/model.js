// Is what a person looks at something that the bank's own flows read: a contract, its repayments, a
// customer's file? robot.models has those readings: {verb, as, names: [{name, words, type}], must, via},
// where via are the words of the tab behind which the bank's flow finds it.
;((robot) => {
  const LEAST_NAMES = 3
  const LEAST_OWN = 2
  /** So many words, or such a share of all, are not like the bank's names by chance. */
  const [MANY, MOST] = [7, 0.8]
  const CODE = /^(?!36[05]$)[A-Z\d]{1,6}$/i

  const knows = (model, word) => model.names.some(({ words }) => robot.same(word, words) > 0)
  /** 电话 and 地址 stand in many tables; 催收日期 in one. */
  const isSure = ({ model, found, guesses }) => {
    const labels = [...found.values()].map(({ word }) => word)
    const isOwn = (word) => !robot.models.some((other) => other !== model && knows(other, word))
    const saysTab = (word) => model.via.some((tab) => robot.plain(word).includes(robot.plain(tab)))
    const count = found.size + guesses.size
    const isAlike = guesses.size > found.size && count >= Math.min(MANY, MOST * model.names.length)
    return isAlike || labels.filter(isOwn).length >= LEAST_OWN || labels.some(saysTab)
  }
  /** name → the offer that is most like it, each offer once. */
  const guess = (absent, free) => {
    const isDivided = (name) => free.some(({ word }) => robot.isPartOf(word, name))
    const lacking = absent.filter((name) => !isDivided(name))
    const names = lacking.map((name) => ({ ...name, expected: robot.givenAs(name.name) }))
    const ranked = names.length && free.length ? robot.likeliest(names, free) : []
    const all = ranked.flatMap((offers, at) => offers.map((offer) => [lacking[at], offer]))
    const guesses = new Map()
    for (const [name, offer] of all.sort(([, a], [, b]) => b.score - a.score)) {
      const isTaken = guesses.has(name) || [...guesses.values()].some((o) => o.word === offer.word)
      if (offer.score >= robot.LIKELY && !isTaken) guesses.set(name, offer)
    }
    return guesses
  }

  /** found: name → its offer. */
  const fitOf = (model, offers, found) => {
    const least = Math.max(LEAST_NAMES, model.names.length / 2)
    if (offers.length < least) return null
    const lacking = model.names.filter((name) => !found.has(name))
    const free = offers.filter((offer) => !offer.isMenu && ![...found.values()].includes(offer))
    const guesses = guess(lacking, free)
    const isEnough = found.size >= model.names.length / 2 || found.size + guesses.size >= least
    return isEnough ? { model, found, free, guesses } : null
  }
  const weightOf = ({ model, found, guesses }) =>
    [...guesses.values()].reduce((sum, { score }) => sum + score / 100, found.size) ** 2 /
    model.names.length

  const describe = (fit, heading) => {
    const { model, found, free, guesses } = fit
    const offerOf = (name) => found.get(name) ?? guesses.get(name)
    const namesOf = (some) => model.names.filter(some).map(({ name }) => name)
    const guessed = [...guesses.values()].map(({ word }) => word)
    const isCoded = (name) =>
      name.type === '代码' && offerOf(name)?.values.some((v) => CODE.test(v))
    return {
      as: model.as,
      isSure: isSure(fit) || robot.same(heading, model.via) > 0,
      found: namesOf((name) => found.has(name)),
      same: robot.givenAmong(model.names.map((name) => [name.name, offerOf(name)?.values[0]])),
      codes: namesOf(isCoded),
      guesses: Object.fromEntries([...guesses].map(([{ name }, { word }]) => [name, word])),
      absent: namesOf((name) => !offerOf(name)),
      unused: free.map(({ word }) => word).filter((w) => /^\D+$/.test(w) && !guessed.includes(w)),
    }
  }

  const tabLike = (word, models) => {
    const [best, next] = models
      .map(({ via }) => ({ name: via[0], score: robot.likeness(word, { words: via }) }))
      .sort((a, b) => b.score - a.score)
    const standsOut = best?.score >= robot.LIKELY / 2 && best.score > 2 * next?.score
    return best?.score >= robot.LIKELY || standsOut ? [best.name] : []
  }
  /** Of the tabs behind which the bank's flows read, the names of those that these words are most like.
   * What the page then shows is a table or it is not, so that the two sorts do not compete. */
  robot.tabsLike = (word) =>
    ['读取', '读表'].flatMap((sort) =>
      tabLike(
        word,
        robot.models.filter(({ verb }) => verb === sort),
      ),
    )

  /** The bank's reading that fits best; null: none does. offers: [{word, values, isMenu}], labels or heads;
   * match: names → Map(name → its offer), as a robot would find them; heading: the words above them.
   * found are the names that a robot
   * finds; guesses, those that a word of the page is like; absent, the rest; unused, the words that
   * no name takes; codes, names whose values want the system's list of codes. */
  robot.modelOf = (verb, offers, match, heading = '') => {
    const [best] = robot.models
      .filter((model) => model.verb === verb)
      .map((model) => fitOf(model, offers, match(model.names)))
      .filter(Boolean)
      .sort((a, b) => weightOf(b) - weightOf(a))
    return best ? describe(best, heading) : null
  }

  /** Of these labels, those that a reading must not come back without: what the bank's flows demand, but
   * for what a loan in good standing or without a guarantor may rightly lack; else the first. */
  robot.mustAmong = (names) => {
    const needed = robot.models.flatMap(({ verb, must }) => (verb === '读取' ? must : []))
    const usual = names.filter((name) => !/逾期|欠|罚|复利|保证|担保|抵押|备注/.test(name))
    const must = usual.filter((name) => needed.includes(name))
    return must.length ? must : usual.slice(0, 1)
  }
})((window.__robot ??= {}))
