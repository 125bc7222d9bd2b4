import { ref, type Ref } from 'vue'
import type { SuitListRow } from './rows'

/** The heights in px of the bars that cover the top and the bottom of the window. */
const TOP = 110,
  BOTTOM = 90

/**
 * Tracks the highlighted row of a virtually scrolled list. `move` also scrolls that row into view.
 */
export const useRowCursor = (
  rows: Ref<SuitListRow[]>,
  rowHeight: number,
  tableBody: Ref<HTMLElement | undefined>,
) => {
  const cursor = ref(0)
  const move = (by: number) => {
    cursor.value = Math.max(0, Math.min(rows.value.length - 1, cursor.value + by))
    const drawn = tableBody.value?.querySelector('tr.cursor')?.getBoundingClientRect().top
    // The DOM has not been updated yet, so it still highlights the previous row. The new row's
    // position is measured from that row, because an expanded row shifts all rows below it.
    const at = (drawn ?? tableBody.value?.getBoundingClientRect().top ?? 0) + by * rowHeight
    if (at < TOP) scrollBy({ top: at - TOP })
    else if (at + rowHeight > innerHeight - BOTTOM)
      scrollBy({ top: at + rowHeight - innerHeight + BOTTOM })
  }
  return { cursor, move }
}
