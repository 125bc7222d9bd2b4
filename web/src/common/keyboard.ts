import { onMounted, onUnmounted } from 'vue'

type ShortcutHandlers = Record<string, (event: KeyboardEvent) => void>

/** Only these navigation keys repeat while held down, because they change no data. */
const NAVIGATION_KEYS = /^([jk]|Arrow\w+)$/i
/**
 * Whether the key belongs to an input method. Safari clears `isComposing` for the Enter that ends a
 * composition, but still reports the input methods' key code, 229.
 */
const isImeComposing = (event: KeyboardEvent) => event.isComposing || event.keyCode === 229

/** Binds the keys 1 to 9 and 0 to the first ten choices of a list. */
export const digitShortcuts = (choose: (index: number) => void): ShortcutHandlers =>
  Object.fromEntries([...'1234567890'].map((key, index) => [key, () => choose(index)]))

/** Whether the element is a form field that consumes typed letters. */
export const isTextInput = (target: EventTarget | null): boolean =>
  target instanceof HTMLElement &&
  target.matches('textarea, select, input:not([type=checkbox], [type=radio], [type=file])')

/**
 * Registers single-key shortcuts. A shortcut fires once for each press, and only if no text field
 * has the focus, no modifier is held and no dialog is open.
 */
export const useKeyboardShortcuts = (keys: ShortcutHandlers): void => {
  const listen = (event: KeyboardEvent) => {
    const at = event.target as HTMLElement
    if (event.ctrlKey || event.metaKey || event.altKey || isImeComposing(event)) return
    if (document.querySelector('dialog[open]')) return // Escape only closes the dialog
    if (event.key !== 'Escape') {
      if (isTextInput(at)) return
      // Enter and Space already press the focused button, and Space also toggles a checkbox.
      if (/^(BUTTON|A)$/.test(at.tagName) && /^(Enter| )$/.test(event.key)) return
      if (at.tagName === 'INPUT' && event.key === ' ') return
    }
    const act = keys[event.key] ?? keys[event.key.toLowerCase()]
    if (!act) return
    event.preventDefault()
    if (!event.repeat || NAVIGATION_KEYS.test(event.key)) act(event)
  }
  onMounted(() => addEventListener('keydown', listen))
  onUnmounted(() => removeEventListener('keydown', listen))
}

const cancelEvent = (event: Event) => {
  event.preventDefault()
  event.stopImmediatePropagation()
}
const blockRepeatedKey = (event: KeyboardEvent) => {
  const at = event.target as HTMLElement
  if (event.key === 'Enter' && (event.repeat || isImeComposing(event))) cancelEvent(event)
  else if (event.key === ' ' && event.repeat && at.matches('button, input') && !isTextInput(at))
    cancelEvent(event)
}
const blockDoubleClick = (event: MouseEvent) => {
  if (event.detail > 1 && (event.target as Element).closest('button:not([data-moves])'))
    cancelEvent(event)
}

/**
 * Stops a held key or a double click from activating a button or form twice, which could act on the
 * next case by accident. The Enter that confirms an input method's text is blocked too. A button
 * that only navigates can allow double clicks with the attribute `data-moves`.
 */
export const useRepeatedPressGuard = (): void => {
  onMounted(() => {
    addEventListener('keydown', blockRepeatedKey, true)
    addEventListener('click', blockDoubleClick, true)
  })
  onUnmounted(() => {
    removeEventListener('keydown', blockRepeatedKey, true)
    removeEventListener('click', blockDoubleClick, true)
  })
}
