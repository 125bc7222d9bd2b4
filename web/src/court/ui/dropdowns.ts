/**
 * Closes the open drop-down lists, except one that contains `clickedNode`. Returns true if any list
 * was closed.
 */
export const closeDropdowns = (clickedNode?: Node): boolean => {
  const open = [...document.querySelectorAll<HTMLDetailsElement>('details.floating[open]')]
  const toClose = open.filter((list) => !clickedNode || !list.contains(clickedNode))
  for (const list of toClose) list.open = false
  return toClose.length > 0
}
