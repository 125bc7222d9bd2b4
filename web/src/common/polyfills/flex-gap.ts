/**
 * Emulates `gap` between flex items with margins. The margins are set at run time and not by the
 * build, because no CSS selector can match an item that is next to plain text.
 */

type MarginSide = 'marginLeft' | 'marginRight' | 'marginTop'
type GapMargin = { item: HTMLElement; side: MarginSide; size: number; originalValue: string }

const isFlexItem = (node: Node): boolean => {
  if (!(node instanceof Element))
    return node.nodeType === Node.TEXT_NODE && !!node.nodeValue?.trim()
  const { display, position } = getComputedStyle(node)
  return display !== 'none' && position !== 'absolute' && position !== 'fixed'
}

/** Returns the margin to set, or none if the existing margin (such as `auto`) is wide enough. */
const marginNeededForGap = (node: Node | undefined, side: MarginSide, gap: string): GapMargin[] => {
  if (!(node instanceof Element)) return []
  const [item, size] = [node as HTMLElement, parseFloat(gap)]
  const isNeeded = parseFloat(getComputedStyle(item)[side]) < size
  return isNeeded ? [{ item, side, size, originalValue: item.style[side] }] : []
}

const gapMarginsOfChildren = (container: Element): GapMargin[] => {
  const { display, flexDirection, flexWrap, columnGap, rowGap } = getComputedStyle(container)
  if (!display.endsWith('flex') || !(parseFloat(columnGap) || parseFloat(rowGap))) return []
  const items = [...container.childNodes].filter(isFlexItem)
  const top = items.find((item) => item instanceof Element)?.getBoundingClientRect().bottom ?? 0
  return items.slice(1).flatMap((item, i) => {
    if (flexDirection === 'column') return marginNeededForGap(item, 'marginTop', rowGap)
    const isBelow =
      flexWrap === 'wrap' && item instanceof Element && item.getBoundingClientRect().top >= top
    const beside =
      items[i] instanceof Element
        ? marginNeededForGap(items[i], 'marginRight', columnGap)
        : marginNeededForGap(item, 'marginLeft', columnGap)
    return isBelow ? [...beside, ...marginNeededForGap(item, 'marginTop', rowGap)] : beside
  })
}

export const installFlexGapPolyfill = (): void => {
  let margins: GapMargin[] = []
  let isDue = false
  // Reads all sizes before it writes any margin, so that the page is laid out only twice.
  const updateMargins = () => {
    isDue = false
    for (const { item, side, originalValue } of margins) item.style[side] = originalValue
    margins = [...document.body.querySelectorAll('*')].flatMap(gapMarginsOfChildren)
    for (const { item, side, size } of margins) item.style[side] = `${size}px`
  }
  const scheduleUpdate = () => {
    if (!isDue) requestAnimationFrame(updateMargins)
    isDue = true
  }
  const changes = { childList: true, subtree: true, attributeFilter: ['class', 'open', 'hidden'] }
  new MutationObserver(scheduleUpdate).observe(document.body, changes)
  addEventListener('resize', scheduleUpdate)
  scheduleUpdate()
}
