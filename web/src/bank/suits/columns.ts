import { computed, onMounted, onUnmounted, ref } from 'vue'
import { isPrinting } from '../../common/print'

/** Which columns there is room for. Here and not in the style, since an open row spans them all.
 * Paper gets each, and wraps. */
export const useColumns = () => {
  const width = ref(innerWidth)
  const look = () => (width.value = innerWidth)
  onMounted(() => addEventListener('resize', look))
  onUnmounted(() => removeEventListener('resize', look))
  return computed(() => {
    const room = isPrinting.value ? Infinity : width.value
    const branch = room > 1250,
      no = room > 1000,
      end = room > 700
    return { branch, no, end, columns: 3 + Number(branch) + 2 * Number(no) + Number(end) }
  })
}
