import { computed, onMounted, onUnmounted, ref, type Ref } from 'vue'
import { isPrinting } from '../../common/print'

/** The columns that may be left out, the most important first. Widths are in px, as in list.css. */
const OPTIONAL = { officer: 76, end: 200, no: 150, branch: 100, days: 74 }
/** The total width in px of the columns that are always shown: checkbox, amount and case number. */
const FIXED_PX = 44 + 118 + 196
const NAME_SHARE = 0.15

/**
 * Chooses the optional columns of the suit list that fit the window. A printout gets all columns.
 * CSS cannot make this choice, because an expanded row must know how many columns to span.
 */
export const useVisibleColumns = (stageColumnWidth: Ref<number>) => {
  const width = ref(0)
  const measureWidth = () => (width.value = document.querySelector('main .panel')?.clientWidth ?? 0)
  onMounted(() => (measureWidth(), addEventListener('resize', measureWidth)))
  onUnmounted(() => removeEventListener('resize', measureWidth))
  return computed(() => {
    let room = isPrinting.value
      ? Infinity
      : width.value * (1 - NAME_SHARE) - FIXED_PX - stageColumnWidth.value
    const fits = Object.entries(OPTIONAL).map(
      // A stage column of width 0 means that only loans are listed, and loans have no officer.
      ([key, px]) =>
        [key, (key !== 'officer' || stageColumnWidth.value > 0) && (room -= px) >= 0] as const,
    )
    const columns = 3 + Number(stageColumnWidth.value > 0) + fits.filter(([, is]) => is).length
    return { ...(Object.fromEntries(fits) as Record<keyof typeof OPTIONAL, boolean>), columns }
  })
}
