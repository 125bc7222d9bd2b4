// The only script that runs among the page's own. All others run in an isolated world, where no page can
// replace Map or Array.from, but where the page's timers, requests and alerts cannot be seen either: this
// one tells them by events (robot.overhear). It calls nothing that a page may have replaced since.
;(() => {
  // Unlike the window, `performance` keeps its listeners when a page writes its document anew.
  const { performance: line, CustomEvent, setTimeout: set, clearTimeout: clear, fetch } = window
  const { apply } = Reflect
  if (!line?.dispatchEvent || line.isWitnessed) return
  line.isWitnessed = true

  /** True: who listens wants to hear more of it. */
  const tell = (kind, detail) =>
    !line.dispatchEvent(new CustomEvent(`guzheng:${kind}`, { detail, cancelable: true }))

  window.setTimeout = function (_, ms) {
    set(() => tell('due', id), ms)
    const id = apply(set, window, arguments)
    tell('timer', { id, ms: +ms || 0 })
    return id
  }
  window.clearTimeout = (id) => {
    if (typeof id === 'number') tell('cleared', id)
    clear(id)
  }

  let requests = 0
  let answers = 0
  /** The status is 0 if no answer came. */
  const tellAsked = (id, status) => {
    answers++
    if (status === 0 || status >= 400) tell('failed', id)
    tell('asked', id)
  }
  line.addEventListener('guzheng:idle', (event) => answers < requests && event.preventDefault())
  const { stringify } = window.JSON ?? {}
  const { prototype: request } = XMLHttpRequest
  const { send } = request
  request.send = function () {
    const id = `request ${++requests}`
    if (tell('asking', id))
      this.addEventListener('load', () => {
        const text = this.responseType === 'json' ? stringify(this.response) : this.response
        if (typeof text === 'string') tell('answer', text)
      })
    this.addEventListener('loadend', () => tellAsked(id, this.status))
    return apply(send, this, arguments)
  }
  window.fetch = function () {
    const id = `request ${++requests}`
    const isWanted = tell('asking', id)
    const passOn = (answer) => {
      if (isWanted && /json|plain/.test(answer.headers.get('content-type')))
        answer
          .clone()
          .text()
          .then((text) => tell('answer', text), String)
      tellAsked(id, answer.type === 'opaque' ? 200 : answer.status)
      return answer
    }
    return apply(fetch, window, arguments).then(passOn, (error) => {
      tellAsked(id, 0)
      throw error
    })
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
