// Is what a person looks at something that the bank's own flows read: a contract, its repayments, a
// customer's file? robot.models has those readings: {verb, as, names: [{name, words, type}], must, via},
// where via are the words of the tab behind which the bank's flow finds it.
;((robot) => {
  const LEAST_FOUND = 2
  const LEAST_OWN = 2
  const CODE = /^(?!36[05]$)[A-Z\d]{1,6}$/i

  const knows = (model, word) => model.names.some(({ words }) => robot.same(word, words) > 0)
  /** 电话 and 地址 stand in many tables; 催收日期 in one. */
  const isSure = (model, labels) => {
    const isOwn = (word) => !robot.models.some((other) => other !== model && knows(other, word))
    const saysTab = (word) => model.via.some((tab) => robot.plain(word).includes(robot.plain(tab)))
    return labels.filter(isOwn).length >= LEAST_OWN || labels.some(saysTab)
  }
  /** name → the word that is most like it, each word once. */
  const guess = (lacking, free) => {
    const ranked = lacking.length && free.length ? robot.likeliest(lacking, free) : []
    const best = ranked.map(([offer], at) => ({ ...offer, name: lacking[at].name }))
    const guesses = new Map()
    for (const { name, word, score } of best.sort((a, b) => b.score - a.score))
      if (score >= robot.LIKELY && ![...guesses.values()].includes(word)) guesses.set(name, word)
    return guesses
  }

  /** found: name → its offer. */
  const fitOf = (model, offers, found) => {
    if (found.size < LEAST_FOUND) return null
    const lacking = model.names.filter((name) => !found.has(name))
    const free = offers.filter((offer) => !offer.isMenu && ![...found.values()].includes(offer))
    const guesses = guess(lacking, free)
    if (2 * (found.size + guesses.size) < model.names.length) return null
    return { model, found, lacking, free, guesses }
  }
  const weightOf = ({ model, found, guesses }) =>
    (found.size + guesses.size / 2) ** 2 / model.names.length

  const describe = ({ model, found, lacking, free, guesses }) => {
    const names = model.names.filter((name) => found.has(name))
    const guessed = [...guesses.values()]
    const isCoded = (name) =>
      name.type === '代码' && found.get(name).values.some((v) => CODE.test(v))
    const labels = [...found.values()].map(({ word }) => word)
    return {
      as: model.as,
      isSure: isSure(model, [...labels, ...guessed]),
      found: names.map(({ name }) => name),
      same: robot.givenAmong(names.map((name) => [name.name, found.get(name).values[0]])),
      codes: names.filter(isCoded).map(({ name }) => name),
      guesses: Object.fromEntries(guesses),
      absent: lacking.map(({ name }) => name).filter((name) => !guesses.has(name)),
      unused: free.map(({ word }) => word).filter((w) => /^\D+$/.test(w) && !guessed.includes(w)),
    }
  }

  /** The bank's reading that fits best; null: none does. offers: [{word, values, isMenu}], labels or heads;
   * match: names → Map(name → its offer), as a robot would find them. found are the names that a robot
   * finds; guesses, those that a word of the page is like; absent, the rest; unused, the words that
   * no name takes; codes, names whose values want the system's list of codes. */
  robot.modelOf = (verb, offers, match) => {
    const [best] = robot.models
      .filter((model) => model.verb === verb)
      .map((model) => fitOf(model, offers, match(model.names)))
      .filter(Boolean)
      .sort((a, b) => weightOf(b) - weightOf(a))
    return best ? describe(best) : null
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
