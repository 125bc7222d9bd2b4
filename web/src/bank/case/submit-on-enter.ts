/** Submits the form of a text area, unless an input method takes Enter to confirm its letters. */
export const submitOnEnter = (event: Event): void => {
  if ((event as KeyboardEvent).isComposing) return
  event.preventDefault()
  ;(event.target as HTMLTextAreaElement).form!.requestSubmit()
}
