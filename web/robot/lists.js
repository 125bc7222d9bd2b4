// Lists of which each fills the next: province, city, court. Only the court is given. What belongs before
// it is inferred from its name or from the addresses in the same form, and else found by trying.
;((robot) => {
  const { plain } = robot
  const KEY = '__robot_lists'
  const MOMENT_MS = 150 // a page begins to load no later after a choice
  const EMPTY_MS = 1500 // so long a list may stay empty while nothing is seen to be on its way
  const LOAD_MS_MAX = 20000
  const KEPT_MS = 60000
  const TRIES_MAX = 6
  const PLACE =
    /^(请?选择)?(所在|所属|管辖)?(省份?|省市|地?市|城市|地区|区域|辖区|[高中]级(人民)?法院|[高中]院)$/

  // --- which court ------------------------------------------------------------------------------

  const isCourt = (text) => /法[院庭]/.test(text)
  /** 法院专递 is a way of sending. */
  const wantsCourt = ([value]) => /法[院庭]$/.test(value)
  const isOffer = (option) => option.value !== '' && !/请选择|加载|^$/.test(plain(option.text))
  const offersOf = (list) => [...list.options].filter(isOffer)
  /** Without its code, and without the word that lists often leave out. */
  const courtName = (text) =>
    plain(text.normalize('NFKC').replace(/\(\D?\d+\)|\[\D?\d+\]|^\s*\D?\d{2,}\W/g, '')).replace(
      '人民法',
      '法',
    )
  /** 云汀 of 云汀市 and of 山东省云汀市中级人民法院. */
  const placeName = (text) =>
    courtName(text)
      .replace(/[高中]级法院$|[高中]院$/, '')
      .replace(/^.+?(省|自治区)(?=..)/, '')
      .replace(/(?<=..)(省|市|地区|盟|自治州|(壮族|回族|维吾尔)?自治区)$/, '')
  const PROVINCE = /^.{2,8}?(省|自治区)/
  /** Is this place, which one of two names of a court has before the other, the one that is meant?
   * Two cities may each have a 鼓楼区. */
  const isMeant = (place, above, hints) => {
    const city = place.replace(PROVINCE, '')
    if (!city) return true
    if (!/(市|州|盟|地区)$/.test(city)) return false
    const names = above.map(placeName)
    if (!names.length || names.includes(placeName(city))) return true
    return hints.some((hint) => new RegExp(`${names.at(-1)}(省|.{0,3}自治区)?${city}`).test(hint))
  }
  /** The one offer that names this very court. One that resembles it, such as its branch, is another. */
  const courtIn = (list, value, above, hints) => {
    const wanted = courtName(value)
    const names = offersOf(list).map((option) => ({ option, name: courtName(option.text) }))
    // A district that is wanted without its city is in the one that the addresses name. Two characters
    // tell the city also in 北京市第一中级人民法院.
    const isBare = /区法院$/.test(wanted) && !/市|州|盟|地区/.test(wanted)
    const city = above.findLast((text) => /市|中级|中院/.test(text) && text !== '市辖区')
    const isNamed = (place) => hints.some((hint) => hint.includes(place))
    if (isBare && city && !isNamed(placeName(city).slice(0, 2))) return null
    const same = names.filter(({ name }) => name === wanted)
    const shorter = names.filter(({ name }) => {
      const [long, short] = name.length > wanted.length ? [name, wanted] : [wanted, name]
      const place = long.slice(0, long.length - short.length)
      const isKnown = long === wanted || !isBare || isNamed(place)
      return long.endsWith(short) && short.length > 2 && isKnown && isMeant(place, above, hints)
    })
    const found = same.length ? same : shorter
    return new Set(found.map(({ option }) => option.value)).size === 1 ? found[0].option : null
  }
  /** What is listed without what stands before it belongs to what the lists before it show. */
  const isBelow = (option, value, above) => {
    const before = plain(value).slice(0, Math.max(0, plain(value).indexOf(plain(option.text))))
    return (
      !before || above.map(plain).some((name) => before.includes(name) || name.includes(before))
    )
  }
  /** above: what is chosen in the lists before this one. */
  const wantedIn = (list, { values, hints }, above) => {
    if (wantsCourt(values))
      return values.map((value) => courtIn(list, value, above, hints)).find(Boolean)
    const option = robot.optionOf(list, values)
    const fits = option && (!above.length || values.some((value) => isBelow(option, value, above)))
    return fits ? option : null
  }

  // --- which way to try next --------------------------------------------------------------------

  /** The search outlives the page, which may load again after each choice. */
  const searchFor = ({ values }) => {
    const kept = JSON.parse(sessionStorage.getItem(KEY))
    const isOwn = kept?.value === values[0] && Date.now() - kept.chosenAt < KEPT_MS
    return isOwn ? kept : { value: values[0], chosenAt: 0, ways: [] }
  }
  /** 2: the value names it; 1: an address does. */
  const likelihood = (text, { values, hints }) => {
    const says = (one) => plain(one).includes(placeName(text))
    return values.some(says) ? 2 : Number(hints.some(says))
  }
  /** Adds the ways that the lists show now: {path, rank, tries}. Those below a likely one come next. */
  const noteWays = (ways, lists, path, sought) => {
    let rank = 0
    for (const [depth, list] of lists.slice(0, path.length + 1).entries()) {
      const offers = offersOf(list).map(({ text }) => text)
      const isEnd = !wantsCourt(sought.values) || offers.some(isCourt)
      if (list === lists.at(-1) && isEnd) break
      const inherited = rank / 10
      for (const text of offers) {
        const own = [...path.slice(0, depth), text]
        const way = ways.find((one) => String(one.path) === String(own))
        const fresh = { path: own, rank: likelihood(text, sought) + inherited, tries: 0 }
        if (!way) ways.push(fresh)
        if (text === path[depth]) {
          ;(way ?? fresh).tries = TRIES_MAX
          rank = fresh.rank
        }
      }
    }
  }
  /** {list, option} to choose next; undefined: all was tried. */
  const nextChoice = (ways, lists, path) => {
    const open = ways.filter(({ tries }) => tries < TRIES_MAX)
    for (const way of open.sort((a, b) => b.rank - a.rank || a.path.length - b.path.length)) {
      const depth = way.path.findIndex((text, i) => text !== path[i])
      const list = lists[depth]
      const option = list && offersOf(list).find(({ text }) => text === way.path[depth])
      way.tries = option ? way.tries + 1 : TRIES_MAX
      if (option) return { list, option }
    }
  }

  // --- choosing ---------------------------------------------------------------------------------

  const pathOf = (lists) => {
    const chosen = lists.map(
      ({ selectedOptions: [option] }) => option && isOffer(option) && option.text,
    )
    return chosen.slice(
      0,
      [...chosen, false].findIndex((text) => !text),
    )
  }
  /** A list may still show what belongs to the choice before. */
  const isLoading = (lists, path, chosenAt) => {
    const waited = Date.now() - chosenAt
    if (waited < MOMENT_MS) return true
    const next = lists[path.length]
    const isEmpty = next && !offersOf(next).length
    const isBusy = !robot.isSettled() || robot.isAwaiting() || robot.hasRequests()
    if (isBusy && (waited < LOAD_MS_MAX || isEmpty)) return true
    return isEmpty && robot.standsFor('lists', String(path)) < EMPTY_MS
  }
  /** {list, option} of the value. An intermediate court may stand in a list before the last one, which
   * must then show no other. */
  const findWanted = (lists, path, sought) => {
    for (let depth = Math.min(path.length, lists.length - 1); depth >= 0; depth--) {
      const [list, below] = lists.slice(depth)
      if (below && !wantsCourt(sought.values)) continue
      const option = wantedIn(list, sought, path.slice(0, depth))
      if (!option) continue
      if (!option.selected || path.length === depth + 1) return { list, option }
      const blank = [...below.options].find((one) => !isOffer(one))
      if (blank) return { list: below, option: blank }
    }
  }
  /** sought: {values, hints}. The list that shows the value at last; 'again'; 'none'. */
  robot.chooseBelow = (lists, sought) => {
    const search = searchFor(sought)
    const path = pathOf(lists)
    if (isLoading(lists, path, search.chosenAt)) return 'again'
    noteWays(search.ways, lists, path, sought)
    const { list, option } =
      findWanted(lists, path, sought) ?? nextChoice(search.ways, lists, path) ?? {}
    if (!option || option.selected) {
      sessionStorage.removeItem(KEY)
      return list ?? 'none'
    }
    sessionStorage.setItem(KEY, JSON.stringify({ ...search, chosenAt: Date.now() }))
    robot.willCause()
    robot.setOption(list, option)
    return 'again'
  }

  /** The lists of a group, behind those that stand before a court under labels of their own (省份, 城市).
   * free: the groups that no field is for. */
  robot.listsOf = (group, all, free, values) => {
    const lists = [...group.controls]
    for (let i = all.indexOf(group) - 1; i >= 0 && wantsCourt(values); i--) {
      const { controls, label } = all[i]
      if (controls[0].tagName !== 'SELECT' || !free.includes(all[i]) || !PLACE.test(plain(label)))
        break
      lists.unshift(...controls)
    }
    return lists
  }
  /** One list that stands alone may be a list of places, behind which the next one appears. */
  robot.isChain = (lists, values) =>
    lists.length > 1 ||
    (wantsCourt(values) && !offersOf(lists[0]).some(({ text }) => isCourt(text)))
  robot.wantedIn = wantedIn
})((window.__robot ??= {}))
