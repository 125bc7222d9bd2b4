import { onMounted, onUnmounted } from 'vue'

type Keys = Record<string, (event: KeyboardEvent) => void>

/** Only these act again while they are held: they move, and decide nothing. */
const MOVES = /^([jk]|Arrow\w+)$/i
/** Safari says `isComposing` no more of the Enter that ends a composition, but still gives it the
 * key code of input methods. */
const isComposing = (event: KeyboardEvent) => event.isComposing || event.keyCode === 229

/** The keys 1 to 9, and 0 for the tenth. */
export const numberKeys = (choose: (place: number) => void): Keys =>
  Object.fromEntries([...'1234567890'].map((key, place) => [key, () => choose(place)]))

/** Would a letter go into this element? */
export const takesText = (at: EventTarget | null): boolean =>
  at instanceof HTMLElement &&
  at.matches('textarea, select, input:not([type=checkbox], [type=radio], [type=file])')

/** Single keys act once a press, and only while nobody types, no modifier is held and no dialogue
 * is open. */
export const useKeys = (keys: Keys): void => {
  const listen = (event: KeyboardEvent) => {
    const at = event.target as HTMLElement
    if (event.ctrlKey || event.metaKey || event.altKey || isComposing(event)) return
    if (document.querySelector('dialog[open]')) return // Escape closes it, and nothing else
    if (event.key !== 'Escape') {
      if (takesText(at)) return
      // Enter and blank already press the button that has the focus, blank also a tick.
      if (/^(BUTTON|A)$/.test(at.tagName) && /^(Enter| )$/.test(event.key)) return
      if (at.tagName === 'INPUT' && event.key === ' ') return
    }
    const act = keys[event.key] ?? keys[event.key.toLowerCase()]
    if (!act) return
    event.preventDefault()
    if (!event.repeat || MOVES.test(event.key)) act(event)
  }
  onMounted(() => addEventListener('keydown', listen))
  onUnmounted(() => removeEventListener('keydown', listen))
}

const swallow = (event: Event) => {
  event.preventDefault()
  event.stopImmediatePropagation()
}
const guardKey = (event: KeyboardEvent) => {
  const at = event.target as HTMLElement
  if (event.key === 'Enter' && (event.repeat || isComposing(event))) swallow(event)
  else if (event.key === ' ' && event.repeat && at.matches('button, input') && !takesText(at))
    swallow(event)
}
const guardClick = (event: MouseEvent) => {
  if (event.detail > 1 && (event.target as Element).closest('button:not([data-moves])'))
    swallow(event)
}

/** Browsers press a button, or send a form, for each repeat of a held key and for both halves of a
 * double click; by then another filing may stand under it. On a desk only the first counts, and
 * Enter of an input method not at all. A button that merely moves says so by `data-moves`. */
export const useSinglePresses = (): void => {
  onMounted(() => {
    addEventListener('keydown', guardKey, true)
    addEventListener('click', guardClick, true)
  })
  onUnmounted(() => {
    removeEventListener('keydown', guardKey, true)
    removeEventListener('click', guardClick, true)
  })
}
