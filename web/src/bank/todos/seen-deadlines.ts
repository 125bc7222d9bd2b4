import { onMounted, onUnmounted, watch } from 'vue'
import { getDataOrThrow } from '../../common/client'
import type { LoadingState } from '../../common/use-load'
import { bank } from '../client'
import type { Today } from '../today'

const KEYS_AT_ONCE = 5000
const SIGNS_OF_LIFE = ['keydown', 'pointerdown', 'wheel']

/**
 * Reports to the server which deadlines the user has seen, which suppresses their reminders. Rows
 * count as seen if the user requested them or interacts with the page. A background poll does not
 * count. Returns a function to call before each reload that the user triggers.
 */
export const useSeenDeadlines = ({ data, error }: LoadingState<Today>): (() => void) => {
  let isAskedFor = true
  let told = ''
  const look = async () => {
    const rows = data.value?.duties?.filter((duty) => duty.level) ?? []
    const shown = JSON.stringify(rows.map((row) => [row.key, row.level, row.n, row.owner_id]))
    if (document.hidden || shown === told) return
    told = shown
    try {
      for (let at = 0; at < rows.length; at += KEYS_AT_ONCE) {
        const keys = rows.slice(at, at + KEYS_AT_ONCE).map((row) => row.key)
        await getDataOrThrow(bank.POST('/api/today/seen', { body: { keys } }))
      }
    } catch {
      told = '' // the next interaction retries
    }
  }
  const touched = () => void look()
  watch([data, error], () => {
    if (isAskedFor && !error.value) void look()
    isAskedFor = false
  })
  onMounted(() => SIGNS_OF_LIFE.forEach((sign) => addEventListener(sign, touched)))
  onUnmounted(() => SIGNS_OF_LIFE.forEach((sign) => removeEventListener(sign, touched)))
  return () => void (isAskedFor = true)
}
