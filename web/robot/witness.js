// The only script that runs among the page's own. All others run in an isolated world, where no page can
// replace Map or Array.from, but where the page's timers, requests and alerts cannot be seen either: this
// one tells them by events (robot.overhear). It calls nothing that a page may have replaced since.
;(() => {
  // Unlike the window, `performance` keeps its listeners when a page writes its document anew.
  const { performance: line, CustomEvent, setTimeout: set, clearTimeout: clear, fetch } = window
  const { setInterval: repeat, queueMicrotask: soon } = window
  const { apply } = Reflect
  if (!line?.dispatchEvent || line.isWitnessed) return
  line.isWitnessed = true
  const now = line.now.bind(line)

  /** True: who listens wants to hear more of it. */
  const tell = (kind, detail) =>
    !line.dispatchEvent(new CustomEvent(`guzheng:${kind}`, { detail, cancelable: true }))

  // A heartbeat comes from a slow timer.
  const ROUTINE_MS = { timeout: 1000, interval: 200 }
  const PROMISES_DEEP = 40 // a library sends a request some promises after it was asked to
  let timer = ''
  const endTimerAfter = (promises) =>
    promises > 0 ? soon(() => endTimerAfter(promises - 1)) : (timer = '')
  const markTimer = (given, kind) => {
    const act = given[0]
    if (typeof act !== 'function' || !(given[1] >= ROUTINE_MS[kind])) return given
    given[0] = function () {
      timer = kind
      try {
        return apply(act, this, arguments)
      } finally {
        endTimerAfter(PROMISES_DEEP)
      }
    }
    return given
  }
  /** The timers that are set, by their ids: {ms, setAt, isInterval}. */
  const pending = { __proto__: null }
  window.setInterval = function (_, ms) {
    const id = apply(repeat, window, markTimer(arguments, 'interval'))
    pending[id] = { ms: +ms || 0, isInterval: true }
    return id
  }
  window.setTimeout = function (_, ms) {
    set(() => delete pending[id] && tell('due', id), ms)
    const id = apply(set, window, markTimer(arguments, 'timeout'))
    pending[id] = { ms: +ms || 0, setAt: now() }
    tell('timer', { id, ms: +ms || 0 })
    return id
  }
  window.clearTimeout = window.clearInterval = (id) => {
    delete pending[id]
    if (typeof id === 'number') tell('cleared', id)
    clear(id)
  }
  line.addEventListener('guzheng:timers', () => {
    for (const id in pending) {
      const { ms, setAt, isInterval } = pending[id]
      tell('pending', { ms, isInterval, leftMs: isInterval ? ms : setAt + ms - now() })
    }
  })

  const [TEXT_MAX, UNHEARD_MAX] = [2e6, 100]
  let requests = 0
  let answers = 0
  const unanswered = { __proto__: null }
  /** Requests that ended while nobody listened. */
  const unheard = []
  const begin = (address, body) => {
    const sent = typeof body === 'string' ? body : ''
    const hasForm = typeof body === 'object' && body !== null
    const request = { id: `request ${++requests}`, address: `${address}`, sent, hasForm, timer }
    unanswered[request.id] = request
    return { ...request, isWanted: tell('asking', request) }
  }
  /** came: {status, type, from}. The status is 0 if no answer came, and `from` is the address after all
   * redirections. An empty object stands for an answer that is very long or no text. */
  const tellEnded = (request, came, text) => {
    delete unanswered[request.id]
    if (request.isWanted && text) tell('answer', text)
    const ended = { ...request, ...came, text: text.length < TEXT_MAX ? text : '{}' }
    if (!tell('ended', ended) && unheard.length < UNHEARD_MAX) unheard[unheard.length] = ended
  }
  const tellAsked = ({ id }) => {
    answers++
    tell('asked', id)
  }
  line.addEventListener('guzheng:recall', () => {
    for (let i = 0; i < unheard.length; i++) tell('ended', unheard[i])
    unheard.length = 0
    for (const id in unanswered) tell('unanswered', unanswered[id])
  })
  line.addEventListener('guzheng:idle', (event) => answers < requests && event.preventDefault())
  const { stringify } = window.JSON ?? {}
  const { prototype: xhr } = XMLHttpRequest
  const { open, send } = xhr
  xhr.open = function (_, address) {
    this.__address = address
    return apply(open, this, arguments)
  }
  xhr.send = function (body) {
    const request = begin(this.__address, body)
    const onEnd = () => {
      const { status, response, responseURL: from } = this
      const isJson = this.responseType === 'json'
      const text = isJson && response !== null ? stringify(response) : (response ?? '')
      const type = isJson ? 'json' : this.getResponseHeader('content-type')
      tellEnded(request, { status, type, from }, typeof text === 'string' ? text : '{}')
      tellAsked(request)
    }
    this.addEventListener('loadend', onEnd, { once: true })
    return apply(send, this, arguments)
  }
  window.fetch = function (address, options) {
    const request = begin(address?.url ?? address, options?.body)
    const passOn = (answer) => {
      const status = answer.type === 'opaque' ? 200 : answer.status
      const type = answer.headers.get('content-type')
      const end = (text) => tellEnded(request, { status, type, from: answer.url }, text)
      if (/json|plain|html/.test(type))
        answer
          .clone()
          .text()
          .then(end, () => tellEnded(request, { status: 0 }, ''))
      else end('')
      tellAsked(request)
      return answer
    }
    return apply(fetch, window, arguments).then(passOn, (error) => {
      tellEnded(request, { status: 0 }, '')
      tellAsked(request)
      throw error
    })
  }

  // A new window needs its opener (deservesOpener in place.js), but the page expects no window back.
  const { open: openWindow } = window
  window.open = function (address, name, features) {
    if (!/noopener|noreferrer/i.test(features) || !tell('opening', `${address}`))
      return apply(openWindow, window, arguments)
    const others = `${features}`.replace(/(noopener|noreferrer)(\s*=\s*\w*)?[\s,]*/gi, '')
    apply(openWindow, window, [address, name, others])
    return null
  }

  const announce = (owner, name, kind) => {
    const act = owner[name]
    owner[name] = function (first) {
      tell(kind, `${first}`)
      return apply(act, owner, arguments)
    }
  }
  announce(window, 'alert', 'alert')
  announce(window.history, 'back', 'steps')
  announce(window.history, 'go', 'steps')
})()
