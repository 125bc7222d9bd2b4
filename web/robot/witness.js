// The only script that runs among the page's own. All others run in an isolated world, where no page can
// replace Map or Array.from, but where the page's timers, requests and alerts cannot be seen either: this
// one tells them by events (robot.overhear). It calls nothing that a page may have replaced since.
;(() => {
  // Unlike the window, `performance` keeps its listeners when a page writes its document anew.
  const { performance: line, CustomEvent, setTimeout: set, clearTimeout: clear, fetch } = window
  const { setInterval: repeat, queueMicrotask: soon, MutationObserver, TextDecoder } = window
  const { URL } = window
  const { apply } = Reflect
  if (!line?.dispatchEvent || line.isWitnessed) return
  line.isWitnessed = true
  const now = line.now.bind(line)
  const clock = () => line.timeOrigin + now() // the same in every frame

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
  let calls = 0 // of XMLHttpRequest and fetch, still unanswered
  const unanswered = { __proto__: null }
  /** Requests that ended while nobody listened. */
  const unheard = []
  /** isElement: a script or a frame asks. */
  const begin = (address, body, isElement = false) => {
    const sent = typeof body === 'string' ? body : ''
    const hasForm = typeof body === 'object' && body !== null
    const id = `request ${++requests}`
    const request = { id, address: `${address}`, sent, hasForm, timer, isElement, at: clock() }
    if (!isElement) calls++
    unanswered[id] = request
    return { ...request, isWanted: tell('asking', request) }
  }
  /** came: {status, type, from, isLoaded, isVoid}. The status is 0 if no answer came, and `from` is the
   * address after all redirections. isLoaded: a script or a frame has come that the finished page asked
   * for. isVoid: it was no request for data after all. The text is null if it cannot be read. */
  const tellEnded = (request, came, text) => {
    delete unanswered[request.id]
    if (request.isWanted && text) tell('answer', text)
    const read = text?.length < TEXT_MAX ? text : null
    const ended = { ...request, ...came, text: read, endedAt: clock() }
    if (!tell('ended', ended) && unheard.length < UNHEARD_MAX) unheard[unheard.length] = ended
  }
  const tellAsked = ({ id, isElement }) => {
    if (!isElement) calls--
    tell('asked', id)
  }
  /** A page that cancels from a slow timer has reached its own time limit. */
  const noteCancelled = (request) => timer || (request.cancelledAt = clock())
  line.addEventListener('guzheng:recall', () => {
    for (let i = 0; i < unheard.length; i++) tell('ended', unheard[i])
    unheard.length = 0
    for (const id in unanswered) tell('unanswered', unanswered[id])
  })
  line.addEventListener('guzheng:idle', (event) => calls > 0 && event.preventDefault())
  const { stringify } = window.JSON ?? {}
  const { prototype: xhr } = XMLHttpRequest
  const { open, send } = xhr
  xhr.open = function (_, address) {
    this.__address = address
    return apply(open, this, arguments)
  }
  const textOf = ({ responseType: kind, response }) => {
    if (response === null) return ''
    if (kind === 'json') return stringify(response)
    if (kind === 'arraybuffer') return new TextDecoder().decode(response)
    if (kind !== 'document') return kind === 'blob' ? null : response
    return `${response.body ? '' : '<?xml?>'}${response.documentElement.outerHTML}`
  }
  xhr.send = function (body) {
    const request = begin(this.__address, body)
    const onEnd = () => {
      const { status, responseURL: from } = this
      const type = this.responseType === 'json' ? 'json' : this.getResponseHeader('content-type')
      tellEnded(request, { status, type, from }, textOf(this))
      tellAsked(request)
    }
    this.addEventListener('abort', () => noteCancelled(request), { once: true })
    this.addEventListener('loadend', onEnd, { once: true })
    return apply(send, this, arguments)
  }
  const STREAM_OR_FILE = /event-stream|^(image|audio|video)\/|pdf|zip/
  window.fetch = function (address, options) {
    const request = begin(address?.url ?? address, options?.body)
    const signal = options?.signal ?? address?.signal
    const onAbort = () => signal.reason?.name === 'TimeoutError' || noteCancelled(request)
    signal?.addEventListener?.('abort', onAbort)
    const fail = () => tellEnded(request, { status: 0 }, '')
    const passOn = (answer) => {
      const isOpaque = answer.type === 'opaque'
      const type = answer.headers.get('content-type')
      const came = { status: isOpaque ? 200 : answer.status, type, from: answer.url }
      const end = (text) => tellEnded(request, came, text)
      const isLong = answer.headers.get('content-length') > 3 * TEXT_MAX
      if (isOpaque || isLong || STREAM_OR_FILE.test(type)) end(null)
      else answer.clone().text().then(end, fail)
      tellAsked(request)
      return answer
    }
    return apply(fetch, window, arguments).then(passOn, (error) => {
      fail()
      tellAsked(request)
      throw error
    })
  }

  // --- scripts and hidden frames that bring data --------------------------------------------------

  const CALLBACK = /[?&]\w*(?:callback|cb|jsonp)\w*=([a-z_$][\w$.]*)/i
  const isOwn = (address) => `${address}/`.startsWith(`${location.origin}/`)
  const isLate = () => document.readyState === 'complete'
  /** Of all that a page begins with, only an address with a number or a query may ask about a loan. */
  const mayBringData = (address) =>
    /^http/.test(address) && (isLate() || (isOwn(address) && /\/\/[^/]*\/.*[\d?]/.test(address)))
  const beginLoading = (el, address, body) =>
    (el.__request = { ...begin(address, body, true), isLate: isLate() })
  const endLoading = (el, came, text = '') => {
    const request = el.__request
    if (!request) return
    el.__request = null
    tellEnded(request, { isLoaded: request.isLate, ...came }, text)
    tellAsked(request)
  }

  /** Makes the function of this name, such as `grid.show`, note what a script calls it with. False: there
   * is no such function. */
  const overhearCallback = (name) => {
    const path = name.split('.')
    let owner = window
    for (let i = 0; i < path.length - 1; i++) owner = owner?.[path[i]]
    const act = owner?.[path[path.length - 1]]
    if (typeof act !== 'function') return false
    if (act.__isOverheard) return true
    const overheard = function (given) {
      const script = document.currentScript
      if (script?.__request) script.__given = typeof given === 'string' ? given : stringify(given)
      return apply(act, this, arguments)
    }
    owner[path[path.length - 1]] = overheard
    return (overheard.__isOverheard = true)
  }
  /** A script's text is read from its callback or from the browser's cache, never from the server. */
  const endScript = (script) => {
    const end = (text, from) => endLoading(script, { status: 200, type: 'javascript', from }, text)
    const endUnread = () => end(script.__hasCallback || script.__hasThrown ? '' : null)
    if (script.__given !== undefined) return end(script.__given)
    apply(fetch, window, [script.src, { cache: 'only-if-cached', mode: 'same-origin' }]).then(
      (kept) => kept.text().then((text) => end(text, kept.url), endUnread),
      endUnread,
    )
  }
  const watchScript = (script) => {
    const { src } = script
    if (script.__isWatched || /^[^?]*\.m?js(\?|$)/.test(src)) return
    script.__isWatched = true
    const callback = CALLBACK.exec(src)?.[1]
    script.__hasCallback = Boolean(callback) && overhearCallback(callback)
    if (!script.__hasCallback && !mayBringData(src)) return
    beginLoading(script, src)
    script.addEventListener('load', () => endScript(script))
    script.addEventListener('error', () => endLoading(script, { status: 0 }))
  }

  /** The frames that are loading, by their requests' ids. */
  const loadingFrames = { __proto__: null }
  const isHidden = (frame) =>
    frame.offsetWidth * frame.offsetHeight < 100 ||
    !frame.checkVisibility({ visibilityProperty: true })
  /** A frame without a table hands its data over in the scripts that speak to its parent. */
  const contentOf = ({ contentType, body, documentElement: root, scripts }) => {
    if (!/html|xml/.test(contentType)) return { type: contentType, text: body?.textContent ?? '' }
    let text = ''
    for (let i = 0; i < scripts.length; i++)
      if (/\b(parent|top)\s*[.[]/.test(scripts[i].text)) text += scripts[i].text
    return text && !root.querySelector('td')
      ? { type: 'javascript', text }
      : { type: 'frame', text: root?.outerHTML ?? '' }
  }
  /** A frame that the page removes from its callback never reports that it has loaded. */
  const endFrame = (frame, came) => {
    const { __request: request, __arrived: arrived } = frame
    if (!request) return
    delete loadingFrames[request.id]
    frame.__arrived = null
    const { type, text } = arrived ? contentOf(arrived.doc) : {}
    endLoading(frame, { status: arrived?.status ?? 0, type, from: arrived?.doc.URL, ...came }, text)
  }
  const cancelFrame = (frame) => {
    if (frame.__request) noteCancelled(frame.__request)
    endFrame(frame)
  }
  const watchFrame = (frame, address, body) => {
    cancelFrame(frame)
    if (frame.isConnected && isOwn(address) && mayBringData(address) && isHidden(frame))
      loadingFrames[beginLoading(frame, address, body).id] = frame
  }
  const onArrived = ({ target: frame, detail: status }) => {
    const doc = frame.contentDocument
    if (!frame.__request || frame.__arrived) watchFrame(frame, doc.URL)
    if (frame.__request) frame.__arrived = { doc, status }
  }
  const isFrame = (node) => node.localName === 'iframe' || node.localName === 'frame'
  const onLoad = ({ target }) => {
    if (isFrame(target) && target.contentDocument?.URL !== 'about:blank')
      endFrame(target, { isVoid: !isHidden(target) })
  }
  const onFormData = ({ target: form, formData }) => {
    const [frame] = document.getElementsByName(form.getAttribute('target') ?? '')
    const address = URL.parse(form.getAttribute('action') ?? '', document.baseURI)?.href
    if (frame && isFrame(frame)) watchFrame(frame, address, formData)
  }
  // Old systems have a file sent to a hidden frame, which then never loads.
  line.addEventListener('guzheng:downloaded', () => {
    for (const id in loadingFrames) endFrame(loadingFrames[id], { isVoid: true })
  })
  const onError = () => document.currentScript && (document.currentScript.__hasThrown = true)

  /** isParsed: the browser has built these nodes from the server's text, and no script has. */
  const onChanges = (records, isParsed) => {
    for (let i = 0; i < records.length; i++) {
      const { type, target, addedNodes } = records[i]
      const nodes = type === 'attributes' ? [target] : addedNodes
      for (let j = 0; j < nodes.length; j++) {
        const node = nodes[j]
        if (isParsed) node.__isServed = true
        // A script that was set by innerHTML never loads, and it is not `async`.
        if (node.localName === 'script' && node.src && (node.async || isParsed)) watchScript(node)
        else if (isFrame(node) && node.src) watchFrame(node, node.src)
      }
    }
    for (const id in loadingFrames)
      if (!loadingFrames[id].isConnected) cancelFrame(loadingFrames[id])
  }
  const witnessDocument = () => {
    const doc = document
    if (doc.__isWitnessed) return
    doc.__isWitnessed = true
    if (/^http/.test(doc.URL)) for (let i = 0; i < doc.all.length; i++) doc.all[i].__isServed = true
    const isParsing = () => doc.readyState === 'loading' && !doc.currentScript
    const changes = new MutationObserver((records) => onChanges(records, isParsing()))
    changes.observe(doc, { subtree: true, childList: true, attributeFilter: ['src'] })
    doc.addEventListener('readystatechange', () => onChanges(changes.takeRecords(), true), {
      once: true,
    })
    doc.addEventListener('load', onLoad, true)
    doc.addEventListener('formdata', onFormData, true)
    doc.addEventListener('guzheng:arrived', onArrived, true)
    doc.addEventListener('guzheng:served', (e) => e.target.__isServed && e.preventDefault(), true)
    window.addEventListener('error', onError)
    const detail = line.getEntriesByType('navigation')[0]?.responseStatus
    if (/^http/.test(doc.URL))
      window.frameElement?.dispatchEvent(new CustomEvent('guzheng:arrived', { detail }))
  }
  witnessDocument()
  // A new window or frame begins blank. It may keep that `window` for its first real document, and this
  // script then does not run again. The timer usually comes before the document's first element.
  if (document.URL === 'about:blank') {
    window.addEventListener('pagehide', () => set(witnessDocument), { once: true })
    window.addEventListener('pagehide', witnessDocument)
    window.addEventListener('DOMContentLoaded', witnessDocument)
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
