import { computed, onMounted, onUnmounted, ref, toValue, type MaybeRef, type Ref } from 'vue'
import { isPrinting } from './print'

/**
 * Virtual scrolling for a long table: selects the rows near the viewport. Rows have a fixed height,
 * two spacers replace the others, and the page itself scrolls. Printing includes all rows.
 */
export function useVirtualScroll<T>(
  rows: Ref<T[]>,
  rowHeight: MaybeRef<number>,
  tableBody: Ref<HTMLElement | undefined>,
  extraRows = 12,
) {
  const start = ref(0),
    fits = ref(40)
  const updateVisibleRange = () => {
    const top = tableBody.value?.getBoundingClientRect().top ?? 0
    start.value = Math.max(0, Math.floor(-top / toValue(rowHeight)) - extraRows)
    fits.value = Math.ceil(innerHeight / toValue(rowHeight)) + 2 * extraRows
  }
  onMounted(() => {
    updateVisibleRange()
    addEventListener('scroll', updateVisibleRange, { passive: true })
    addEventListener('resize', updateVisibleRange)
  })
  onUnmounted(() => {
    removeEventListener('scroll', updateVisibleRange)
    removeEventListener('resize', updateVisibleRange)
  })
  const first = computed(() => (isPrinting.value ? 0 : start.value))
  const last = computed(() =>
    isPrinting.value ? rows.value.length : Math.min(rows.value.length, start.value + fits.value),
  )
  return {
    first,
    shown: computed(() => rows.value.slice(first.value, last.value)),
    before: computed(() => first.value * toValue(rowHeight)),
    after: computed(() => (rows.value.length - last.value) * toValue(rowHeight)),
  }
}
