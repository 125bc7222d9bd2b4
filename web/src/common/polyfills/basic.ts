// The polyfills that the borrower's phone UI needs. It omits core-js in order to start faster.
Blob.prototype.arrayBuffer ??= function (this: Blob) {
  return new Response(this).arrayBuffer()
}
Blob.prototype.text ??= function (this: Blob) {
  return new Response(this).text()
}
Blob.prototype.stream ??= function (this: Blob) {
  return new Response(this).body!
}

/**
 * Measures whether `gap` works in flex layouts. `@supports` cannot detect this, because browsers
 * supported the same property for grids earlier.
 */
const hasFlexGap = (): boolean => {
  const box = document.body.appendChild(document.createElement('div'))
  Object.assign(box.style, { display: 'flex', flexDirection: 'column', rowGap: '1px' })
  box.append(document.createElement('div'), document.createElement('div'))
  const has = box.scrollHeight === 1
  box.remove()
  return has
}
if (!hasFlexGap())
  void import('./flex-gap').then(({ installFlexGapPolyfill }) => installFlexGapPolyfill())

export {}
