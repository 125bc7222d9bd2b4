import { CURRENT_CAPTIONS, getDataOrThrow } from '../common/client'
import { useLoad, type LoadingState } from '../common/use-load'

const EVERY_S = 5
const AFTER_ERROR_S = 30

/**
 * Loads a page's data and polls for changes since the last response. `join` merges the changes into
 * the current data. Polling does not extend the session.
 */
export const usePolled = <T extends object>(
  path: string | (() => string),
  ask: () => Promise<{ data?: T; error?: unknown; response: Response }>,
  join: (shown: T, news: T) => T = (_, news) => news,
): LoadingState<T> => {
  const marks = new WeakMap<T, string | null>()
  const marked = (data: T, response: Response): T => {
    marks.set(data, response.headers.get('X-Mark'))
    return data
  }
  const loaded = useLoad(async () => {
    const call = ask()
    return marked(await getDataOrThrow(call), (await call).response)
  })

  const askNews = async (shown: T, mark: string) => {
    const url = typeof path === 'string' ? path : path()
    const answer = await fetch(`${url}${url.includes('?') ? '&' : '?'}since=${mark}`, {
      headers: { ...CURRENT_CAPTIONS, 'X-Unattended': '1' },
    })
    // Ignore an expired session here. The user's next action opens the sign-in.
    if (answer.status === 204 || answer.status === 401) return
    if (!answer.ok) return loaded.reload()
    const news = (await answer.json()) as T
    if (loaded.data.value === shown) loaded.data.value = marked(join(shown, news), answer)
  }
  // If the poll fails, reload everything. Only that reload's error is shown.
  const keepUp = async () => {
    const shown = loaded.data.value
    const mark = shown && marks.get(shown)
    if (mark) await askNews(shown, mark).catch(loaded.reload)
  }
  loaded.startPolling(EVERY_S, () => !loaded.error.value, keepUp)
  loaded.startPolling(AFTER_ERROR_S, () => !!loaded.error.value)
  return loaded
}
