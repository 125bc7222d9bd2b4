import { getDataOrThrow } from '../common/client'
import { useLoad, type LoadingState } from '../common/use-load'

const EVERY_S = 5
const AFTER_ERROR_S = 30
/** A long answer delays the next poll, so that polling never loads more than this. */
const CHARACTERS_PER_MS = 50

/**
 * Loads a page's data, and then polls for changes since the last response. `merge` applies the
 * changes to the current data. Polling does not extend the session.
 */
export const usePolledData = <T extends object>(
  path: string | (() => string),
  fetchInitial: () => Promise<{ data?: T; error?: unknown; response: Response }>,
  merge: (shown: T, changes: T) => T = (_, changes) => changes,
): LoadingState<T> => {
  const marks = new WeakMap<T, string | null>()
  const marked = (data: T, response: Response): T => {
    marks.set(data, response.headers.get('X-Mark'))
    return data
  }
  const loaded = useLoad(async () => {
    const call = fetchInitial()
    return marked(await getDataOrThrow(call), (await call).response)
  })

  let nextPollAt = 0
  const fetchChanges = async (shown: T, mark: string) => {
    const url = typeof path === 'string' ? path : path()
    const answer = await fetch(`${url}${url.includes('?') ? '&' : '?'}since=${mark}`, {
      headers: { 'X-Unattended': '1' },
    })
    // Status 204 means no changes. An expired session (401) is ignored here, because the user's
    // next action opens the sign-in dialog.
    if (answer.status === 204 || answer.status === 401) return
    if (!answer.ok) return loaded.reload()
    const text = await answer.text()
    nextPollAt = Date.now() + text.length / CHARACTERS_PER_MS
    const changes = JSON.parse(text) as T
    if (loaded.data.value === shown) loaded.data.value = marked(merge(shown, changes), answer)
  }
  // If a poll fails, reload all the data. The user sees an error only if that reload fails too.
  const pollOnce = async () => {
    const shown = loaded.data.value
    const mark = shown && marks.get(shown)
    if (mark) await fetchChanges(shown, mark).catch(loaded.reload)
  }
  loaded.startPolling(EVERY_S, () => !loaded.error.value && Date.now() >= nextPollAt, pollOnce)
  loaded.startPolling(AFTER_ERROR_S, () => !!loaded.error.value)
  return loaded
}
