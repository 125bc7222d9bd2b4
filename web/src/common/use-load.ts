import { onUnmounted, ref, shallowRef, type Ref, type ShallowRef } from 'vue'

export interface LoadingState<T> {
  data: ShallowRef<T | undefined>
  /** The error message for the user. `data` keeps its previous value. */
  error: Ref<string>
  isLoading: Ref<boolean>
  reload: () => Promise<void>
  /**
   * Reloads the data every `everySeconds` while `shouldPoll` returns true. A poll is skipped while
   * the tab is hidden or a request is pending. If `poll` is given, it is called instead of
   * `reload`.
   */
  startPolling: (
    everySeconds: number,
    shouldPoll?: () => boolean,
    poll?: () => Promise<void>,
  ) => void
}

/** Loads a page's data at once, and again on `reload` or every `everySeconds` (0 means never). */
export const useLoad = <T>(fetchData: () => Promise<T>, everySeconds = 0): LoadingState<T> => {
  const data = shallowRef<T>()
  const error = ref('')
  const isLoading = ref(false)
  let latest = 0
  const reload = async () => {
    const requestNumber = ++latest
    isLoading.value = true
    try {
      const answer = await fetchData()
      if (requestNumber !== latest) return // a newer request has started meanwhile
      data.value = answer
      error.value = ''
    } catch (refused) {
      if (requestNumber === latest) error.value = (refused as Error).message
    } finally {
      if (requestNumber === latest) isLoading.value = false
    }
  }
  void reload()
  const startPolling = (seconds: number, shouldPoll = () => true, poll = reload) => {
    let isAsking = false
    const askIfDue = async () => {
      if (document.hidden || isLoading.value || isAsking || !shouldPoll()) return
      isAsking = true
      await poll().finally(() => (isAsking = false))
    }
    const timer = setInterval(() => void askIfDue(), seconds * 1000)
    onUnmounted(() => clearInterval(timer))
  }
  if (everySeconds > 0) startPolling(everySeconds)
  return { data, error, isLoading, reload, startPolling }
}
