import { h, Text, type FunctionalComponent, type VNode } from 'vue'

/**
 * Matches the dates and amounts that the NoBreak component keeps on one line. To use the component,
 * wrap a text in `<NoBreak>…</NoBreak>`.
 */
const DATE_OR_AMOUNT =
  /(?:\d{4}年)?\d{1,2}月(?:\d{1,2}日)?(?: \d\d:\d\d)?|\d[\d,]*(?:\.\d+)?%?(?: ?(?:万元|元|天|份|次|处|件|个月|个|页|号))?/g

const wrapDatesAndAmounts = (node: VNode): (VNode | string)[] => {
  if (node.type !== Text || typeof node.children !== 'string') return [node]
  const text = node.children
  const pieces: (VNode | string)[] = []
  let at = 0
  for (const found of text.matchAll(DATE_OR_AMOUNT)) {
    pieces.push(text.slice(at, found.index), h('span', { class: 'nowrap' }, found[0]))
    at = found.index + found[0].length
  }
  return [...pieces, text.slice(at)]
}
export const NoBreak: FunctionalComponent = (_, { slots }) =>
  slots.default?.().flatMap(wrapDatesAndAmounts)
