import { onMounted, onUnmounted, watch } from 'vue'
import { getDataOrThrow } from '../../common/client'
import type { LoadingState } from '../../common/use-load'
import { bank } from '../api-client'
import type { TodoOverview } from '../menu-counts'

const KEYS_AT_ONCE = 5000
const SIGNS_OF_LIFE = ['keydown', 'pointerdown', 'wheel']

/**
 * Reports to the server which deadlines the user has seen, so that it sends no reminders for them.
 * Rows count as seen when the user loads them or interacts with the page, but not after a
 * background poll. Call the returned function before each reload that the user triggers.
 */
export const useSeenDeadlineReporting = ({
  data,
  error,
}: LoadingState<TodoOverview>): (() => void) => {
  let isAskedFor = true
  let lastReported = ''
  const reportSeenRows = async () => {
    // A row of several days shows only the first, so its items count once they are unfolded.
    const rows = (data.value?.duties ?? [])
      .flatMap((duty) => (duty.last_on ? (duty.loans ?? []) : [duty]))
      .filter((duty) => duty.level)
    const shown = JSON.stringify(rows.map((row) => [row.key, row.level, row.n, row.owner_id]))
    if (document.hidden || shown === lastReported) return
    lastReported = shown
    try {
      for (let at = 0; at < rows.length; at += KEYS_AT_ONCE) {
        const keys = rows.slice(at, at + KEYS_AT_ONCE).map((row) => row.key)
        await getDataOrThrow(bank.POST('/api/today/seen', { body: { keys } }))
      }
    } catch {
      lastReported = '' // so the user's next input sends the report again
    }
  }
  const touched = () => void reportSeenRows()
  watch([data, error], () => {
    if (isAskedFor && !error.value) void reportSeenRows()
    isAskedFor = false
  })
  onMounted(() => SIGNS_OF_LIFE.forEach((sign) => addEventListener(sign, touched)))
  onUnmounted(() => SIGNS_OF_LIFE.forEach((sign) => removeEventListener(sign, touched)))
  return () => void (isAskedFor = true)
}
